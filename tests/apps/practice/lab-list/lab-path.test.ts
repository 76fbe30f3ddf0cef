import { expect, test } from 'vitest'
import { arrangeLabs, type LabRow } from '../../../../apps/practice/lab-list/lab-path.ts'

const tasks = [
  { id: 'send', tier: 'core' },
  { id: 'receive', tier: 'core' },
  { id: 'repair', tier: 'stretch' },
]
const labs = [
  { id: '00-hello', module: '01-a', graded: false },
  { id: 'first', module: '01-a' },
  { id: 'challenge', module: '01-a', graded: false, challengeOf: 'first' },
  { id: 'second', module: '08-b' },
  { id: 'extra', module: '08-b', graded: false },
  { id: 'elective', module: '09-c' },
  { id: 'own', module: 'relays', graded: false },
]
const done = { passed: ['send', 'receive'] }

const arrange = (work: Record<string, Partial<LabRow>>) =>
  arrangeLabs(labs.map((lab) => ({ graded: true, tasks, passed: [], ...lab, ...work[lab.id] }) as LabRow))

test('every lab is a stop on the path, a branch of one, or an elective', () => {
  expect(arrange({})).toMatchObject({
    core: [
      { id: '00-hello', branches: [] },
      { id: 'first', branches: [{ id: 'challenge' }] },
      { id: 'second', branches: [{ id: 'extra' }] },
    ],
    electives: [{ id: 'elective' }, { id: 'own' }],
  })
})

test.each([
  ['the warm-up on a first visit', {}, '00-hello'],
  ['the one after a lab whose core tasks pass', { first: done }, 'second'],
  ['the one edited last', { first: { editedAt: 1 }, elective: { editedAt: 2 } }, 'elective'],
  ['one that was started in the terminal', { second: { passed: ['send'] } }, 'second'],
])('the current lab is %s', (_, work, id) => {
  expect(arrange(work).current?.id).toBe(id)
})

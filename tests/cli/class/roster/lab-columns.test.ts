/** Tests which gradebook column receives a lab's grade, and when an existing entry is kept. */
import { expect, it } from 'vitest'
import { fixedGrades } from '../../../../cli/class/grades/fixed-grades.ts'
import type { ImportSheet, GradeColumn } from '../../../../cli/class/roster/import-sheet.ts'
import { platformEntries, gradeTargets } from '../../../../cli/class/roster/lab-columns.ts'
import { studentOf } from '../../support/class-data.ts'

const gossip = '03-gossip'
const swarm = '10-swarm'
const column = (name: string, isUsed = false): GradeColumn => ({ name, max: 10, isUsed })
const sheetOf = (platform: ImportSheet['platform'], ...marks: GradeColumn[]): ImportSheet => ({
  platform,
  header: [],
  rows: [],
  marks,
})

it.each<[what: string, sheet: ImportSheet, targets: string[]]>([
  ['the only column if it is unused', sheetOf('canvas', column('Task')), ['Task']],
  ["Moodle's only column even if it has grades", sheetOf('moodle', column('Grade', true)), ['Grade']],
  ['a new column if the only one has grades', sheetOf('canvas', column('Task', true)), ['new Peerlab gossip, swarm']],
  ['a new column if two are unused', sheetOf('canvas', column('A'), column('B')), ['new Peerlab gossip, swarm']],
  [
    'a new column with a Brightspace-style header',
    sheetOf('brightspace'),
    ['new Peerlab gossip and swarm Points Grade'],
  ],
  [
    'a new column if the only one belongs to another lab',
    sheetOf('moodle', column('Lab 10')),
    ['Lab 10', 'new Peerlab gossip'],
  ],
  [
    'a new column rather than one whose ID looks like a lab number',
    sheetOf('canvas', column('Lab(10)'), column('Lab 3 (77)')),
    ['Lab 3 (77)', 'new Peerlab swarm'],
  ],
  [
    'a new column rather than one whose metadata mentions a lab',
    sheetOf('canvas', column('A Points Grade <Category:Gossip>'), column('B [Total Pts: 9 swarm]')),
    ['new Peerlab gossip, swarm'],
  ],
])('writes grades to %s', (_, sheet, targets) => {
  expect(
    gradeTargets(sheet, [gossip, swarm]).map(({ column: { name }, isNew }) => (isNew ? `new ${name}` : name)),
  ).toEqual(targets)
})

it("a grade entered on the platform is kept unless one of the column's labs has submitted work or a manual grade", () => {
  const sheet = sheetOf('canvas', column('Quiz'), column('Gossip and swarm'))
  const entries = [
    ['ann', ['1', 'EX']],
    ['bob', ['1', '']],
  ] as const
  const entered = platformEntries({ ...sheet, entries }, [gossip, swarm])
  expect(entered.get('bob')).toEqual([])
  expect(platformEntries(sheet, [gossip]).size).toBe(0)
  const byHand = { student: 'ann', lab: swarm, points: 5, why: '', at: '' }
  const fixed = (isWork: boolean, manualGrades: (typeof byHand)[] = []) => {
    const work = [{ lab: gossip, labSubmission: undefined, isWork }]
    return Object.fromEntries(
      fixedGrades({ student: studentOf('ann'), work, manualGrades, entered: entered.get('ann')! }),
    )
  }
  const stays = { points: null, score: null, isGraded: false, entered: 'EX' }
  expect(fixed(false)).toEqual({ [gossip]: stays, [swarm]: stays })
  expect(fixed(true)).toEqual({})
  expect(fixed(false, [byHand])).toEqual({ [swarm]: { points: 5, score: 5, isGraded: true, byHand } })
})

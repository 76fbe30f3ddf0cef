/** A mark has a remark for each thing that its student might not expect, and no others. */
import { expect, it } from 'vitest'
import { compareNames, handInTimes } from '../../../../cli/class/marks/hand-in-times.ts'
import { marksOf, type Judged } from '../../../../cli/class/marks/marks.ts'
import { ownershipOf } from '../../../../cli/class/marks/ownership.ts'
import { dayMillis } from '../../../../cli/class/roster/moments.ts'
import type { HandIn } from '../../../../cli/class/submissions/hand-in.ts'
import type { TaskVerdict } from '../../../../cli/grading/report.ts'
import { gossip, reportOf } from '../../support/class.ts'
import { handInOf, studentOf, termsOf } from '../../support/class-data.ts'

interface Case extends Partial<Judged['terms']>, Pick<Judged, 'setMarks'> {
  /** Null: not judged. Default: the first task passes. */
  readonly verdicts?: readonly TaskVerdict[] | null
}

const passes = [{ task: 'deliver', status: 'passed' }] as const
const all = (status: TaskVerdict['status'], message?: string): TaskVerdict[] =>
  gossip.tasks.map(({ id }) => ({ task: id, status, ...(message !== undefined && { message }) }))
const onDay = (day: number): string => new Date(day * dayMillis).toISOString()
const absent = { files: [], trouble: 'no file', missing: 'absent' } as const
const untouched = { files: [], trouble: 'the starter', missing: 'untouched' } as const
const setMarks = [{ student: 'ann', lab: gossip.id, points: 5, why: 'shown', at: '' }]
const late = { due: 0, late: { share: 0.1, unit: dayMillis, most: 0.3 } }
const two = { labs: [gossip.id, 'next'] }
const ann = (more: Partial<HandIn> = {}): HandIn => handInOf('ann', more)

it.each<[what: string, handIns: HandIn[], how: Case, remarks: (string | RegExp)[]]>([
  ['is as expected', [ann()], {}, []],
  ['is missing', [], {}, ['nothing handed in']],
  ['is not due yet', [], { due: dayMillis, asOf: 0 }, [`no mark yet: work is due on ${onDay(1)}`]],
  ['is not judged yet', [ann()], { verdicts: null }, ['03-gossip: not judged yet, so no mark']],
  ['was renamed', [ann({ remarks: ['renamed'] })], {}, ['03-gossip: renamed']],
  ['has no file', [ann(absent)], { verdicts: null }, ['no mark yet: 03-gossip: no file']],
  ['has no file, and counts anyway', [ann(absent)], { anyway: true, verdicts: all('missing') }, ['03-gossip: no file']],
  [
    'is the starter',
    [ann(untouched), ann({ ...absent, lab: 'next' })],
    two,
    ['03-gossip: the starter', 'next: no file'],
  ],
  [
    'fails for one reason',
    [ann()],
    { verdicts: all('crashed', 'no class\nat all') },
    ['03-gossip: no task passed; no class'],
  ],
  ['fails without a message', [ann()], { verdicts: all('timed-out') }, ['03-gossip: no task passed; timed-out']],
  [
    'fails for several reasons',
    [ann()],
    {
      verdicts: [
        { task: 'deliver', status: 'failed', message: 'property  what happened is kept\nhappened  it stops\nwhy' },
      ],
    },
    ['03-gossip: no task passed; deliver: it stops'],
  ],
  [
    'has a mark by hand',
    [ann({ handedInAt: onDay(1) })],
    { ...late, setMarks, verdicts: all('failed') },
    ['03-gossip: 5 points, set by hand: shown'],
  ],
  [
    'is late',
    [ann({ handedInAt: onDay(2) })],
    late,
    ['handed in 2 days late (at 1970-01-03T00:00:00Z; it was due at 1970-01-01T00:00:00Z): 20 % of 10 points deducted'],
  ],
  [
    'is very late in two labs',
    [ann({ writtenAt: onDay(9) }), ann({ lab: 'next', writtenAt: onDay(9) })],
    { ...late, ...two, due: dayMillis },
    [/8 days late .*, by the dates of its files; it was due at 1970-01-02.*: 30 % of 20 points deducted, the maximum$/],
  ],
  ['is late without points', [ann({ handedInAt: onDay(2) })], { ...late, verdicts: all('failed') }, [/no task passed/]],
  [
    'replaces older work, and a copy of itself',
    [handInOf('ann 1'), handInOf('ann 2', { files: handInOf('ann 10').files }), handInOf('ann 10')],
    {},
    ['also handed in, but not counted: ann 1'],
  ],
  [
    'lacks a lab that an older one has',
    [
      handInOf('ann 1'),
      handInOf('ann 1', { lab: 'next' }),
      handInOf('ann 2'),
      handInOf('ann 2', { ...absent, lab: 'next' }),
    ],
    two,
    ['next: handed in before, as ann 1'],
  ],
])('a submission that %s', (_, handIns, { verdicts = passes, setMarks: byHand = [], ...more }, remarks) => {
  const owners = handIns.map(({ submission }) => [submission, ['ann']] as const)
  const terms = termsOf({ roster: [studentOf('ann')], owners, ...more })
  const report = () => (verdicts === null ? undefined : reportOf(gossip, verdicts))
  const dated = handIns.map((handIn) => ({ writtenAt: onDay(0), ...handIn }))
  const [mark] = marksOf({ terms, handIns: dated, setMarks: byHand, report, maxOf: () => 100 }).all
  expect(mark!.remarks).toEqual(
    remarks.map((each) => (typeof each === 'string' ? each : (expect.stringMatching(each) as string))),
  )
})

it('names are ordered by their numbers, and only equal names are equal', () => {
  const names = ['a 01', 'a 1', 'a 2', 'a 10', 'b']
  for (const [i, a] of names.entries())
    expect(names.map((b) => Math.sign(compareNames(a, b)))).toEqual(names.map((_, k) => Math.sign(i - k)))
})

it("the time in the roster belongs to a student's newest submission, and wins if the platform says the same", () => {
  const timesOf = (handedIn: number, ...handIns: HandIn[]) => {
    const owners = new Map(handIns.map(({ submission }) => [submission, [studentOf('ann', { handedIn })]]))
    const times = handInTimes(handIns, { owners, owned: new Map(), strangers: [] })
    return Object.fromEntries(Array.from(times, ([name, { at, from }]) => [name, `${from} ${at && at / dayMillis}`]))
  }
  const said = (name: string, day: number): HandIn => handInOf(name, { handedInAt: onDay(day) })
  expect(timesOf(2 * dayMillis, said('a', 2), said('b', 1))).toEqual({ a: 'roster 2', b: 'platform 1' })
  expect(timesOf(dayMillis, said('a', 2))).toEqual({ a: 'platform 2' })
  for (const names of ['ab', 'ba'])
    expect(timesOf(dayMillis, ...[...names].map((name) => handInOf(name)))).toEqual({ a: ' null', b: 'roster 1' })
  const written = [3, 2].map((day) => handInOf('a', { writtenAt: onDay(day) }))
  expect(timesOf(dayMillis, ...written, said('b', 4))).toEqual({ a: 'files 3', b: 'platform 4' })
})

it('a submission counts for its owners and their groups; one of an older state without owners may be anybody’s', () => {
  const students = [
    studentOf('ann', { group: 'red' }),
    studentOf('bob', { group: 'red' }),
    studentOf('cem'),
    studentOf('dan'),
  ]
  const owners = [
    ['x', ['ann', 'cem']],
    ['y', ['left the class']],
  ] as const
  const { owned, strangers } = ownershipOf({ owners }, ['x', 'y', 'z'], students)
  expect(Object.fromEntries(owned)).toEqual({ ann: ['x'], bob: ['x'], cem: ['x'] })
  expect(strangers).toEqual(['y', 'z'].map((name) => ({ name, perhaps: [] })))
})

it('in an older state without any owners, a submission is matched by its name', () => {
  const students = [studentOf('ann', { name: 'Ash' }), studentOf('bob', { name: 'Ash' })]
  const { owned, strangers } = ownershipOf({}, ['ANN', 'ash'], students)
  expect([...owned]).toEqual([['ann', ['ANN']]])
  expect(strangers).toEqual([{ name: 'ash', perhaps: students }])
})

it('the newest submission with work counts, and each lab has its source and its score after the penalty', () => {
  const markOf = (...handIns: HandIn[]) => {
    const owners = handIns.map(({ submission }) => [submission, ['ann']] as const)
    const terms = termsOf({ roster: [studentOf('ann')], owners, anyway: true, ...late, ...two })
    return marksOf({ terms, handIns, report: () => reportOf(gossip, passes), maxOf: () => 100 }).all[0]!
  }
  const newer = handInOf('b', { ...absent, lab: 'next', handedInAt: onDay(3) })
  expect(markOf(handInOf('a', { handedInAt: onDay(1) }), newer)).toMatchObject({
    ...{ submission: 'a', sources: ['a', 'b'], parts: [{ points: 10, score: 9 }, { score: 0 }] },
  })
  expect(markOf(newer).submission).toBe('b')
  expect(markOf(ann(untouched)).submission).toBeNull()
})

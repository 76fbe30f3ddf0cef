/** A grade must have a remark for everything that might surprise the student, and no others. */
import { expect, it } from 'vitest'
import { compareNames, submissionTimes } from '../../../../cli/class/grades/upload-times.ts'
import { computeGrades, type GradeInputs } from '../../../../cli/class/grades/compute-grades.ts'
import { findOwnership } from '../../../../cli/class/grades/ownership.ts'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import type { LabSubmission } from '../../../../cli/class/submissions/lab-submission.ts'
import type { TaskVerdict } from '../../../../cli/grading/report.ts'
import { gossip, reportOf } from '../../support/class.ts'
import { labSubmissionOf, studentOf, settingsOf } from '../../support/class-data.ts'

interface Case extends Partial<GradeInputs['settings']>, Pick<GradeInputs, 'manualGrades'> {
  /** Null means that the lab hasn't been graded. By default, the first task passes. */
  readonly verdicts?: readonly TaskVerdict[] | null
}

const passes = [{ task: 'deliver', status: 'passed' }] as const
const all = (status: TaskVerdict['status'], message?: string): TaskVerdict[] =>
  gossip.tasks.map(({ id }) => ({ task: id, status, ...(message !== undefined && { message }) }))
const onDay = (day: number): string => new Date(day * dayMs).toISOString()
const absent = { files: [], trouble: 'no file', missing: 'absent' } as const
const untouched = { files: [], trouble: 'the starter', missing: 'untouched' } as const
const manualGrades = [{ student: 'ann', lab: gossip.id, points: 5, why: 'shown', at: '' }]
const late = { due: 0, late: { share: 0.1, unit: dayMs, most: 0.3 } }
const two = { labs: [gossip.id, 'next'] }
const ann = (more: Partial<LabSubmission> = {}): LabSubmission => labSubmissionOf('ann', more)

it.each<[what: string, labSubmissions: LabSubmission[], options: Case, remarks: (string | RegExp)[]]>([
  ['has nothing unusual', [ann()], {}, []],
  ['is not graded yet', [ann()], { verdicts: null }, ['03-gossip: not graded yet']],
  ['has no file', [ann(absent)], { verdicts: all('missing') }, ['03-gossip: no file']],
  [
    'contains only starter code',
    [ann(untouched), ann({ ...absent, lab: 'next' })],
    two,
    ['03-gossip: the starter', 'next: no file'],
  ],
  [
    'fails for one reason',
    [ann()],
    { verdicts: all('crashed', 'no class\nat all') },
    ['03-gossip: no tasks passed (no class)'],
  ],
  ['fails without a message', [ann()], { verdicts: all('timed-out') }, ['03-gossip: no tasks passed (timed-out)']],
  [
    'fails for several reasons',
    [ann()],
    {
      verdicts: [
        { task: 'deliver', status: 'failed', message: 'property  what happened is kept\nhappened  it stops\nwhy' },
      ],
    },
    ['03-gossip: no tasks passed (deliver: it stops)'],
  ],
  [
    'has a manual grade',
    [ann({ handedInAt: onDay(1) })],
    { ...late, manualGrades, verdicts: all('failed') },
    ['03-gossip: manual grade of 5 points: shown'],
  ],
  [
    'reaches the maximum late penalty in two labs',
    [ann({ writtenAt: onDay(9) }), ann({ lab: 'next', writtenAt: onDay(9) })],
    { ...late, ...two, due: dayMs },
    [/8 days late .*, based on file dates; due 1970-01-02.*: 30% of 20 points deducted \(the maximum penalty\)$/],
  ],
  [
    'is late and earns no points',
    [ann({ handedInAt: onDay(2) })],
    { ...late, verdicts: all('failed') },
    [/no tasks passed/],
  ],
  [
    'supersedes older work and an identical copy',
    [
      labSubmissionOf('ann 1'),
      labSubmissionOf('ann 2', { files: labSubmissionOf('ann 10').files }),
      labSubmissionOf('ann 10'),
    ],
    {},
    ["other submissions that don't count: ann 1"],
  ],
  [
    'lacks a lab that an earlier submission has',
    [
      labSubmissionOf('ann 1'),
      labSubmissionOf('ann 1', { lab: 'next' }),
      labSubmissionOf('ann 2'),
      labSubmissionOf('ann 2', { ...absent, lab: 'next' }),
    ],
    two,
    ['next: graded from an earlier submission (ann 1)'],
  ],
])(
  'the grade has the expected remarks for a submission that %s',
  (_, labSubmissions, { verdicts = passes, manualGrades: byHand = [], ...more }, remarks) => {
    const owners = labSubmissions.map(({ submission }) => [submission, ['ann']] as const)
    const settings = settingsOf({ roster: [studentOf('ann')], owners, ...more })
    const report = () => (verdicts === null ? undefined : reportOf(gossip, verdicts))
    const dated = labSubmissions.map((labSubmission) => ({ writtenAt: onDay(0), ...labSubmission }))
    const [grade] = computeGrades({
      settings,
      labSubmissions: dated,
      manualGrades: byHand,
      report,
      findMaxPoints: () => 100,
    }).all
    expect(grade!.remarks).toEqual(
      remarks.map((each) => (typeof each === 'string' ? each : (expect.stringMatching(each) as string))),
    )
  },
)

it('compareNames orders numbers numerically and returns 0 only for identical names', () => {
  const names = ['a 01', 'a 1', 'a 2', 'a 10', 'b']
  for (const [i, a] of names.entries())
    expect(names.map((b) => Math.sign(compareNames(a, b)))).toEqual(names.map((_, k) => Math.sign(i - k)))
})

it("a student's newest submission gets its time from the roster, unless the platform's timestamp is later", () => {
  const timesOf = (handedIn: number, ...labSubmissions: LabSubmission[]) => {
    const owners = new Map(labSubmissions.map(({ submission }) => [submission, [studentOf('ann', { handedIn })]]))
    const times = submissionTimes(labSubmissions, { owners, owned: new Map(), unmatched: [] })
    return Object.fromEntries(Array.from(times, ([name, { at, from }]) => [name, `${from} ${at && at / dayMs}`]))
  }
  const submittedOn = (name: string, day: number): LabSubmission => labSubmissionOf(name, { handedInAt: onDay(day) })
  expect(timesOf(2 * dayMs, submittedOn('a', 2), submittedOn('b', 1))).toEqual({ a: 'roster 2', b: 'platform 1' })
  expect(timesOf(dayMs, submittedOn('a', 2))).toEqual({ a: 'platform 2' })
  for (const names of ['ab', 'ba'])
    expect(timesOf(dayMs, ...[...names].map((name) => labSubmissionOf(name)))).toEqual({ a: ' null', b: 'roster 1' })
  const written = [3, 2].map((day) => labSubmissionOf('a', { writtenAt: onDay(day) }))
  expect(timesOf(dayMs, ...written, submittedOn('b', 4))).toEqual({ a: 'files 3', b: 'platform 4' })
})

it("a joint submission gets the latest of its owners' times in the roster", () => {
  const students = [1, 3, 2].map((handedIn) => studentOf(`s${handedIn}`, { handedIn }))
  const ownership = { owners: new Map([['red', students]]), owned: new Map(), unmatched: [] }
  expect(submissionTimes([labSubmissionOf('red')], ownership).get('red')).toEqual({ at: 3, from: 'roster' })
})

it('assigns a submission to its owners and their groups, and leaves one with no known owner unmatched', () => {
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
  const { owned, unmatched } = findOwnership({ owners }, ['x', 'y', 'z'], students)
  expect(Object.fromEntries(owned)).toEqual({ ann: ['x'], bob: ['x'], cem: ['x'] })
  expect(unmatched).toEqual(['y', 'z'].map((name) => ({ name, candidates: [] })))
})

it('matches submissions by name if an earlier release stored no owners', () => {
  const students = [studentOf('ann', { name: 'Ash' }), studentOf('bob', { name: 'Ash' })]
  const { owned, unmatched } = findOwnership({}, ['ANN', 'ash'], students)
  expect([...owned]).toEqual([['ann', ['ANN']]])
  expect(unmatched).toEqual([{ name: 'ash', candidates: students }])
})

/** Tests the summary that `class grade` prints before it starts grading. */
import { expect, it } from 'vitest'
import { asFlag } from '../../../cli/class/spell-option.ts'
import { summarizeSubmissions } from '../../../cli/class/submission-summary.ts'
import { selectLabs } from '../../../cli/class/select-labs.ts'
import type { ClassOverview } from '../../../cli/class/class-overview.ts'
import type { StudentGrade } from '../../../cli/class/grades/student-grade.ts'
import type { LabSubmission } from '../../../cli/class/submissions/lab-submission.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { labSubmissionOf, markOf, studentOf, settingsOf } from '../support/class-data.ts'

const gradesOf = (...all: StudentGrade[]): ClassOverview['grades'] => ({ all, unmatched: [], messages: [] })
const selectionOf = (counts: { [lab: string]: number }) => ({
  manifests: [],
  studentCounts: new Map(Object.entries(counts)),
  unclear: [],
})

const summary = (overview: Partial<ClassOverview>): string[] =>
  summarizeSubmissions({
    ...settingsOf({ submissions: ['ann'] }),
    ...{
      labSubmissions: [labSubmissionOf('ann')],
      grades: gradesOf(markOf('ann')),
      counted: selectionOf({ '03-gossip': 1 }),
    },
    ...{
      labsSpecified: true,
      spell: asFlag,
      notRead: [],
      staffSubmissions: [],
      lacksZone: false,
      ...overview,
    },
  }).map(({ text, details = [] }) => [text, ...details].join(' '))

/** Returns the lines after the one that every summary starts with. */
const extraLines = (overview: Partial<ClassOverview>): string[] => summary(overview).slice(1)

it('counts each submission as a student if there is no roster', () => {
  expect(summary({})).toEqual([
    "Found 1 submission. There's no roster, so each submission counts as one student. Found work for 03-gossip (1 student).",
  ])
})

it("doesn't report starter code in a submission that only stands for another, missing lab", () => {
  expect(
    extraLines({
      labs: ['03-gossip', 'next'],
      labSubmissions: [labSubmissionOf('ann-2', { trouble: 'only the starter code', missing: 'untouched' })],
      grades: gradesOf(markOf('ann', { sources: ['ann-1', 'ann-2'] })),
    }),
  ).toEqual([])
})

it('mentions submission times only if there is a deadline', () => {
  const byFiles = (...late: number[]) =>
    gradesOf(markOf('bob', { late: 1 }), ...late.map((by) => markOf('ann', { handedInFrom: 'files', late: by })))
  expect(extraLines({ grades: byFiles(1) })).toEqual([])
  expect(extraLines({ grades: byFiles(), due: 0 })).toEqual([])
  expect(extraLines({ grades: byFiles(0, 0, 1), due: 0 })).toEqual(['Using file dates for 3 submission times.'])
})

it("the summary lists each submission problem once per lab, ignoring superseded submissions and labs that weren't submitted", () => {
  const trouble = 'too large'
  const labSubmissions = [
    ...[
      labSubmissionOf('ann', { trouble }),
      labSubmissionOf('bob', { trouble, missing: 'untouched' }),
      labSubmissionOf('old', { trouble }),
    ],
    ...[labSubmissionOf('cem', { trouble, missing: 'absent' }), labSubmissionOf('ann', { trouble, lab: 'next' })],
  ]
  expect(
    extraLines({
      labs: ['03-gossip', 'next'],
      labSubmissions,
      labs: ['03-gossip', 'next'],
      grades: gradesOf(...['ann', 'bob', 'cem'].map((id) => markOf(id, { sources: [id, id] }))),
    }),
  ).toEqual(['ann, 03-gossip', 'bob, 03-gossip', 'ann, next'].map((each) => `Nothing to grade: ${each}: too large`))
})

it.each<
  [work: { [lab: string]: string }, labsSpecified: boolean, studentCounts: { [lab: string]: number }, unclear: string[]]
>([
  [{}, false, { '00-hello': 0, '03-gossip': 0 }, []],
  [{ '03-gossip': 'a a b' }, false, { '03-gossip': 2 }, []],
  [{ '03-gossip': 'a b' }, true, { '00-hello': 0, '03-gossip': 2 }, []],
  [{ '00-hello': 'a', '03-gossip': 'a b' }, false, { '00-hello': 1, '03-gossip': 2 }, ['00-hello']],
  [{ '00-hello': 'a+b', '03-gossip': 'a b c' }, false, { '00-hello': 2, '03-gossip': 3 }, []],
])(
  'labs with submissions are selected, and those that at most half of the students submitted are flagged: %j (--labs given: %s)',
  (work, labsSpecified, studentCounts, unclear) => {
    const labSubmissions: LabSubmission[] = Object.entries(work).flatMap(([lab, names]) =>
      names
        .split(' ')
        .map((name) => labSubmissionOf(name, { lab, owners: name.split('+').map((id) => studentOf(id)) })),
    )
    const counted = selectLabs([...labSubmissions, labSubmissionOf('z', { lab: '00-hello', missing: 'untouched' })], {
      ...{ requested: ['hello', 'gossip'].map(findManifest), labsSpecified },
    })
    expect(Object.fromEntries(counted.studentCounts)).toEqual(studentCounts)
    expect(counted.unclear).toEqual(unclear)
    expect(counted.manifests.map(({ id }) => id)).toEqual(Object.keys(studentCounts))
  },
)

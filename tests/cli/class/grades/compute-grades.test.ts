/** Tests grades with multiple submissions, manual grades, extensions, and missing work. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { countedWork } from '../../../../cli/class/grades/counted-work.ts'
import type { ManualGrade } from '../../../../cli/class/grades/student-grade.ts'
import { computeGrades, type GradeInputs, type ClassGrades } from '../../../../cli/class/grades/compute-grades.ts'
import { formatDuration, formatPercent } from '../../../../cli/class/grades/lateness.ts'
import { renderClassPage } from '../../../../cli/class/outputs/class-page.ts'
import { binScores } from '../../../../cli/class/outputs/histogram.ts'
import { printQuestions } from '../../../../cli/class/questions.ts'
import { dayMs } from '../../../../cli/class/roster/timestamps.ts'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import type { Student } from '../../../../cli/class/roster/student.ts'
import { fillSheet } from '../../../../cli/class/outputs/fill-sheet.ts'
import type { LabSubmission } from '../../../../cli/class/submissions/lab-submission.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { captureOutput, reportOf } from '../../support/class.ts'
import { emptyTerm } from '../../support/class-data.ts'

const manifests = [findManifest('03-gossip'), findManifest('04-partitions')] as const
const labs = manifests.map(({ id }) => id)
const due = Date.UTC(2026, 10, 30)
const late = { share: 0.1, unit: dayMs, most: 0.5 }
const student = (id: string, more: Partial<Student> = {}): Student => ({
  ...{ id, name: '', email: '', group: '', submission: '' },
  ...more,
})

interface Submitted {
  readonly name: string
  /** The students who own the submission. Defaults to the student whose ID is `name`. */
  readonly owners?: readonly string[]
  /** The submission time, or the file time for each lab, in ms since 1970. */
  readonly at: number | readonly [number, number]
  /** The number of passing tasks for each lab, or undefined if the lab has no work. */
  readonly passed: readonly (number | undefined)[]
}

/** Returns the points for a lab's first `passed` tasks. */
const pointsOf = (lab: 0 | 1, passed: number): number =>
  manifests[lab].tasks.slice(0, passed).reduce((sum, { points }) => sum + points, 0)

function gradesFor(
  roster: readonly Student[],
  submitted: readonly Submitted[],
  { manualGrades = [], ...settings }: Partial<GradeInputs['settings']> & Pick<GradeInputs, 'manualGrades'> = {},
): ClassGrades {
  const passedOf = (name: string, lab: string) =>
    submitted.find((each) => each.name === name)!.passed[labs.indexOf(lab)]
  return computeGrades({
    settings: {
      ...{ labs, roster, due, late, submissions: submitted.map(({ name }) => name) },
      owners: submitted.map(({ name, owners = [name] }) => [name, owners]),
      ...settings,
    },
    labSubmissions: submitted.flatMap(({ name: submission, at, passed }) =>
      labs.map((lab, i) => ({
        ...{ submission, lab, files: [{ path: 'a.ts', text: submission }] },
        ...(typeof at === 'number'
          ? { handedInAt: new Date(at).toISOString() }
          : { writtenAt: new Date(at[i]!).toISOString() }),
        ...(passedOf(submission, lab) === undefined && {
          missing: passed.some((each) => each !== undefined) ? ('absent' as const) : ('untouched' as const),
          trouble: 'no work',
        }),
      })),
    ),
    manualGrades,
    report: (name, lab) => {
      const manifest = manifests[labs.indexOf(lab)]!
      const passed = manifest.tasks.slice(0, passedOf(name, lab))
      return reportOf(
        manifest,
        passed.map(({ id }) => ({ task: id, status: 'passed' })),
      )
    },
    findMaxPoints: () => 100,
  })
}

describe('several submissions from one student', () => {
  it('grades each lab from its best work, with its own late penalty', () => {
    const passed = fc.option(fc.nat(3), { nil: undefined })
    const submission = fc.record({ hours: fc.integer({ min: -50, max: 150 }), passed: fc.tuple(passed, passed) })
    const all = fc.uniqueArray(submission, { minLength: 1, maxLength: 5, selector: ({ hours }) => hours })
    const inRoster = fc.option(fc.integer({ min: 0, max: 200 }), { nil: undefined })
    fc.assert(
      fc.property(all, inRoster, (submissions, hours) => {
        const handedIn = hours === undefined ? undefined : due + hours * 3_600_000
        const submitted = submissions.map(({ hours, passed }, i) => ({
          ...{ name: `week ${i}`, owners: ['ann'], at: due + hours * 3_600_000, passed },
        }))
        const [newest, ...older] = submitted.toSorted((a, b) => b.at - a.at)
        // The timestamp in the roster refers to the newest submission, but the roster may be older than the download.
        const newestFirst = [{ ...newest!, at: Math.max(newest!.at, handedIn ?? 0) }, ...older]
        const penaltyAt = (at: number): number => Math.min(Math.ceil(Math.max(0, at - due) / dayMs), 5) / 10
        const counted = ([0, 1] as const).flatMap((i) =>
          newestFirst
            .flatMap(({ at, passed }) => (passed[i] === undefined ? [] : { at, points: pointsOf(i, passed[i]) }))
            .sort((a, b) => b.points * (1 - penaltyAt(b.at)) - a.points * (1 - penaltyAt(a.at)) || a.at - b.at)
            .slice(0, 1),
        )
        const score = counted.reduce((sum, each) => sum + each.points * (1 - penaltyAt(each.at)), 0)
        const points = counted.reduce((sum, each) => sum + each.points, 0)
        const [grade] = gradesFor([student('ann', handedIn === undefined ? {} : { handedIn })], submitted).all
        expect(grade!.points).toBe(points)
        expect(grade!.score).toBeCloseTo(score, 2)
        expect(points * (1 - grade!.penalty)).toBeCloseTo(score, 1)
      }),
      cases(100),
    )
  })

  it('uses the latest known submission time, regardless of row order', () => {
    const rows = ['ann,2026-11-29T10:00Z', 'ann,2026-12-02T10:00Z', 'ann,2026-12-01T10:00Z']
    for (const [i] of rows.entries()) {
      const { students } = parseRoster(['id,handed_in', ...rows.slice(i), ...rows.slice(0, i)].join('\n'), 'r.csv')
      const [grade] = gradesFor(students, [{ name: 'ann', at: due, passed: [1, 1] }]).all
      expect(grade).toMatchObject({ handedIn: Date.UTC(2026, 11, 2, 10), handedInFrom: 'roster', penalty: 0.3 })
    }
    for (const at of [[due, due + 1] as const, [due + 1, due] as const]) {
      const [grade] = gradesFor([student('ann')], [{ name: 'ann', at, passed: [1, 1] }]).all
      expect(grade).toMatchObject({ handedIn: due + 1, handedInFrom: 'files', late: 1 })
    }
    const group = [-1, 1, 0].map((days, i) => student(`member ${i}`, { group: 'red', handedIn: due + days * dayMs }))
    const owners = group.map(({ id }) => id)
    const { all } = gradesFor(group, [{ name: 'red', owners, at: due, passed: [1, 1] }])
    expect(all.map(({ penalty }) => penalty)).toEqual([0.1, 0.1, 0.1])
  })
})

it("counts a student's newest gradable submission, unless a newer submission is ambiguous", () => {
  const lab = labs[0]!
  const labSubmission = (submission: string, more: Partial<LabSubmission> = {}): LabSubmission => ({
    submission,
    lab,
    files: [],
    ...more,
  })
  const work = labSubmission('work')
  const broken = labSubmission('broken', { trouble: 'x' })
  const unclear = labSubmission('unclear', { trouble: 'x', missing: 'unclear' })
  const [absent, untouched] = (['absent', 'untouched'] as const).map((missing) =>
    labSubmission(missing, { trouble: 'x', missing }),
  ) as [LabSubmission, LabSubmission]
  const counted = (...all: LabSubmission[]) => {
    const { labSubmission: found, isWork } = countedWork(lab, [labSubmission('other', { lab: labs[1]! }), ...all])
    return [found?.submission, isWork]
  }
  for (const newer of [[], [absent], [untouched], [broken], [absent, broken, untouched]])
    expect(counted(...newer, work)).toEqual(['work', true])
  expect(counted(absent, unclear, work)).toEqual(['unclear', false])
  expect(counted(broken, unclear)).toEqual(['broken', true])
  expect(counted(absent, untouched)).toEqual(['untouched', false])
  expect(counted(absent)).toEqual(['absent', false])
  expect(counted()).toEqual([undefined, false])
})

it("suggests a class set command in which the student's ID is safely quoted for the shell", () => {
  onTestFinished(() => void (process.exitCode = undefined))
  for (const [id, written] of [
    ['ann@x.example', 'ann@x.example'],
    ['ann li', '"ann li"'],
    ['a; $(b) `c` "d"!', '"a; (b) c d"'],
  ] as const) {
    const { context, said } = captureOutput()
    printQuestions(context.out, gradesFor([student(id, { submission: 'lost' })], []), {
      folder: 'marks',
      anyway: false,
    })
    expect(said()).toContain(`npx peerlab class set ${written} 03-gossip POINTS --why "reviewed" --out marks\n`)
  }
})

it("if an earlier release didn't store the gradebook's existing grades, the export includes only students graded by Peerlab", () => {
  const canvas =
    'Student,ID,SIS Login ID,Section,Gossip (7)\n    Points Possible,,,,100\nAsh,ann,ann,1,\nElm,eve,eve,1,5\n'
  const { students, sheet } = parseRoster(canvas, 'r.csv')
  const { all } = gradesFor(students, [{ name: 'ann', at: due, passed: [1, undefined] }])
  const rowsIn = (own: typeof sheet) => fillSheet(own!, all).split('\r\n').slice(2, -1)
  expect(rowsIn(sheet)).toEqual(['Ash,ann,ann,1,10,', 'Elm,eve,eve,1,5,'])
  const { entries: _, ...older } = sheet!
  expect(rowsIn(older)).toEqual(['Ash,ann,ann,1,10,'])
})

it('withholds the total during an extension, unless every lab has a manual grade', () => {
  const byHand = (lab: string): ManualGrade => ({ student: 'ann', lab, points: 50, why: 'shown', at: '' })
  const submitted = [{ name: 'ann', at: due + 1, passed: [9, 1] }]
  const extended = [student('ann', { extension: { until: due + dayMs } })]
  const open = [[byHand(labs[0]!)], labs.map(byHand)].map((manualGrades) =>
    gradesFor(extended, submitted, { manualGrades, asOf: due }),
  )
  expect(open.map(({ all }) => all[0]!.score)).toEqual([null, 100])
})

it('withholds a grade during an extension, and before the deadline for a student with no work', () => {
  const until = due + dayMs
  const roster = [
    student('ann', { extension: { until } }),
    student('bob', { extension: { by: dayMs } }),
    student('cem'),
    student('dan'),
  ]
  const submitted = ['ann', 'bob', 'cem'].map((name) => ({ name, at: due, passed: [1, 1] }))
  const graded = (asOf: number) => gradesFor(roster, submitted, { asOf }).all.map(({ score }) => score !== null)
  expect(graded(due - 1)).toEqual([false, false, true, false])
  expect(graded(due)).toEqual([false, false, true, true])
  expect(graded(until - 1)).toEqual([false, false, true, true])
  expect(graded(until)).toEqual([true, true, true, true])
})

it('the summary page shows the median and mean of submitted work, and the mean including missing work', () => {
  const roster = ['none', 'one', 'two', 'three', 'by hand', 'open'].map((id) => student(id))
  const submitted = [
    { name: 'one', at: due, passed: [1, 0] },
    { name: 'two', at: due, passed: [99, 99] },
    { name: 'three', at: due, passed: [99, undefined] },
  ]
  const manualGrades = labs.map((lab) => ({ student: 'by hand', lab, points: 60, why: 'shown', at: '' }))
  const settings = {
    ...{ labs, roster, due, late, submissions: [] },
    shard: '1/1',
    gradedWith: { grader: '', key: null },
  }
  const all = gradesFor(roster, submitted, { manualGrades })
  const open = all.all.map((grade) => (grade.student.id === 'open' ? { ...grade, score: null } : grade))
  const page = renderClassPage({
    out: 'grades',
    term: emptyTerm(open),
    ...{ grades: { ...all, all: open }, rows: [], items: [], failures: [], similarities: [], settings },
  })
  expect(page).toMatch(/Nothing submitted \(0 points\):<\/span> none<\/p>/)
  const figures = [...page.matchAll(/<b>([^<]*)<\/b>([^<]*)<\/div>/g)].map(([, value, name]) => [name, value])
  const shares = [(pointsOf(0, 1) / 200) * 100, 100, 50, 60]
  const sum = shares.reduce((a, b) => a + b)
  expect(Object.fromEntries(figures)).toEqual({
    students: '6',
    submitted: '4',
    'not graded yet': '1',
    'median of submitted work': '55%',
    'mean of submitted work': `${Math.round(sum / 4)}%`,
    'mean, counting missing work as 0': `${Math.round(sum / 5)}%`,
  })
})

it('formatDuration() rounds up, formatPercent() keeps one decimal, and binScores() puts a boundary score in the higher bin', () => {
  const hour = 3_600_000
  const late = [hour - 1, hour, hour + 1, 47 * hour, 47 * hour + 1, 48 * hour, 48 * hour + 1]
  expect([1, 60_001, hour - 60_000].map(formatDuration)).toEqual(['1 minute', '2 minutes', '59 minutes'])
  expect(late.map(formatDuration)).toEqual(['1 hour', '1 hour', '2 hours', '47 hours', '2 days', '2 days', '3 days'])
  expect([0.125, 1 / 3].map(formatPercent)).toEqual(['12.5%', '33.3%'])
  const bins = binScores([0, 0.0999, 0.1, 0.3, 0.1 + 0.2, 0.9, 1, 1.2, -0.1])
  expect(bins).toEqual([3, 1, 0, 2, 0, 0, 0, 0, 0, 3])
})

it('the summary page shows per-task statistics, placeholders for ungraded tasks, and failure groups', () => {
  const settings = {
    ...{ labs, roster: null, due, late, submissions: [] },
    shard: '1/1',
    gradedWith: { grader: '', key: null },
  }
  const item = { ...{ lab: labs[0]!, title: 'Spread', max: 15 }, graded: 4, passed: 1, mean: 3.75 }
  const failure = { ...{ lab: labs[0]!, reason: 'it stops' }, status: 'failed' as const, submissions: ['ann'] }
  const page = renderClassPage({
    out: 'grades',
    term: emptyTerm([]),
    ...{ grades: { all: [], unmatched: [], counted: [], reviews: [] }, rows: [], similarities: [], settings },
    items: [
      { ...item, task: 'spread', share: 0.25, discrimination: -0.5 },
      { ...item, task: 'repair', graded: 0, passed: 0, share: null, mean: null, discrimination: null },
    ],
    failures: [
      { ...failure, task: 'spread' },
      { ...failure, task: null, status: 'crashed' },
    ],
  })
  const cells = [...page.matchAll(/<td[^>]*>([^]*?)<\/td>/g)].map(([, cell]) =>
    cell!
      .replace(/<[^>]*>/g, ' ')
      .replace(/\s+/g, ' ')
      .trim(),
  )
  expect([...page.matchAll(/width:(\d+)%/g)].map(([, width]) => width)).toEqual(['25', '0'])
  expect(cells.slice(1, 5)).toEqual(['Spread spread', '25% 1 of 4', '3.75 of 15', '-0.50'])
  expect(cells.slice(7, 10)).toEqual(['none 0 of 0', 'none of 15', 'n/a'])
  expect(cells.slice(10, 20)).toEqual([
    ...['1', `${labs[0]} spread`, 'failed', 'it stops', 'ann'],
    ...['1', `${labs[0]} all tasks`, 'crashed', 'it stops', 'ann'],
  ])
})

/** Marks of unusual classes: several submissions and times for one student, marks by hand, extensions, nothing handed in. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { countedWork } from '../../../../cli/class/marks/counted-work.ts'
import type { SetMark } from '../../../../cli/class/marks/mark.ts'
import { marksOf, type Judged, type Marks } from '../../../../cli/class/marks/marks.ts'
import { durationOf, percent } from '../../../../cli/class/marks/lateness.ts'
import { classPage } from '../../../../cli/class/outputs/class-page.ts'
import { gradebook } from '../../../../cli/class/outputs/gradebook.ts'
import { binsOf } from '../../../../cli/class/outputs/histogram.ts'
import { studentReport } from '../../../../cli/class/outputs/student-report.ts'
import { askOpen } from '../../../../cli/class/questions.ts'
import { dayMillis } from '../../../../cli/class/roster/moments.ts'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import type { Student } from '../../../../cli/class/roster/student.ts'
import { filledSheet } from '../../../../cli/class/outputs/fill-sheet.ts'
import type { HandIn } from '../../../../cli/class/submissions/hand-in.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { listening, reportOf } from '../../support/class.ts'

const manifests = [findManifest('03-gossip'), findManifest('04-partitions')] as const
const labs = manifests.map(({ id }) => id)
const due = Date.UTC(2026, 10, 30)
const late = { share: 0.1, unit: dayMillis, most: 0.5 }
const student = (id: string, more: Partial<Student> = {}): Student => ({
  ...{ id, name: '', email: '', group: '', submission: '' },
  ...more,
})

interface Submitted {
  readonly name: string
  /** Default: the same. */
  readonly owners?: readonly string[]
  /** When it was handed in, or when the files for each of the labs were written: in ms since 1970. */
  readonly at: number | readonly [number, number]
  /** For each of the labs how many tasks pass; undefined where there is no work for it. */
  readonly passed: readonly (number | undefined)[]
}

/** The points for so many tasks. */
const pointsOf = (lab: 0 | 1, passed: number): number =>
  manifests[lab].tasks.slice(0, passed).reduce((sum, { points }) => sum + points, 0)

function marks(
  roster: readonly Student[],
  submitted: readonly Submitted[],
  { setMarks = [], ...terms }: Partial<Judged['terms']> & Pick<Judged, 'setMarks'> = {},
): Marks {
  const passedOf = (name: string, lab: string) =>
    submitted.find((each) => each.name === name)!.passed[labs.indexOf(lab)]
  return marksOf({
    terms: {
      ...{ labs, roster, due, late, submissions: submitted.map(({ name }) => name) },
      owners: submitted.map(({ name, owners = [name] }) => [name, owners]),
      ...terms,
    },
    handIns: submitted.flatMap(({ name: submission, at, passed }) =>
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
    setMarks,
    report: (name, lab) => {
      const manifest = manifests[labs.indexOf(lab)]!
      const passed = manifest.tasks.slice(0, passedOf(name, lab))
      return reportOf(
        manifest,
        passed.map(({ id }) => ({ task: id, status: 'passed' })),
      )
    },
    maxOf: () => 100,
  })
}

describe('several submissions of one student', () => {
  it('count by the newest work for each lab, and each lab has its own late penalty', () => {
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
        // The roster knows when the newest one was handed in, and may be older than the download.
        const newestFirst = [{ ...newest!, at: Math.max(newest!.at, handedIn ?? 0) }, ...older]
        const counted = ([0, 1] as const).flatMap((i) => {
          const work = newestFirst.find((each) => each.passed[i] !== undefined)
          return work === undefined ? [] : [{ at: work.at, points: pointsOf(i, work.passed[i]!) }]
        })
        const penaltyAt = (at: number): number => Math.min(Math.ceil(Math.max(0, at - due) / dayMillis), 5) / 10
        const score = counted.reduce((sum, each) => sum + each.points * (1 - penaltyAt(each.at)), 0)
        const points = counted.reduce((sum, each) => sum + each.points, 0)
        const [mark] = marks([student('ann', handedIn === undefined ? {} : { handedIn })], submitted).all
        expect(mark!.points).toBe(points)
        expect(mark!.score).toBeCloseTo(score, 2)
        expect(points * (1 - mark!.penalty)).toBeCloseTo(score, 1)
      }),
      cases(100),
    )
  })

  it('have the latest time that anything says, in any order of its rows', () => {
    const rows = ['ann,2026-11-29T10:00Z', 'ann,2026-12-02T10:00Z', 'ann,2026-12-01T10:00Z']
    for (const [i] of rows.entries()) {
      const { students } = parseRoster(['id,handed_in', ...rows.slice(i), ...rows.slice(0, i)].join('\n'), 'r.csv')
      const [mark] = marks(students, [{ name: 'ann', at: due, passed: [1, 1] }]).all
      expect(mark).toMatchObject({ handedIn: Date.UTC(2026, 11, 2, 10), handedInFrom: 'roster', penalty: 0.3 })
    }
    for (const at of [[due, due + 1] as const, [due + 1, due] as const]) {
      const [mark] = marks([student('ann')], [{ name: 'ann', at, passed: [1, 1] }]).all
      expect(mark).toMatchObject({ handedIn: due + 1, handedInFrom: 'files', late: 1 })
    }
    const group = [-1, 1, 0].map((days, i) =>
      student(`member ${i}`, { group: 'red', handedIn: due + days * dayMillis }),
    )
    const owners = group.map(({ id }) => id)
    const { all } = marks(group, [{ name: 'red', owners, at: due, passed: [1, 1] }])
    expect(all.map(({ penalty }) => penalty)).toEqual([0.1, 0.1, 0.1])
  })
})

it('of several hand-ins the newest work counts, and none behind one that only a person can make out', () => {
  const lab = labs[0]!
  const handIn = (submission: string, more: Partial<HandIn> = {}): HandIn => ({ submission, lab, files: [], ...more })
  const work = handIn('work')
  const [broken, unclear] = [
    handIn('broken', { trouble: 'x' }),
    handIn('unclear', { trouble: 'x', missing: 'unclear' }),
  ]
  const [absent, untouched] = (['absent', 'untouched'] as const).map((missing) =>
    handIn(missing, { trouble: 'x', missing }),
  ) as [HandIn, HandIn]
  const counted = (...all: HandIn[]) => {
    const { handIn: found, isWork } = countedWork(lab, [handIn('other', { lab: labs[1]! }), ...all])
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

it('an instructor gets a command for who has no mark, in which no name does anything in a shell', () => {
  onTestFinished(() => void (process.exitCode = undefined))
  for (const [id, written] of [
    ['ann@x.example', 'ann@x.example'],
    ['ann li', '"ann li"'],
    ['a; $(b) `c` "d"!', '"a; (b) c d"'],
  ] as const) {
    const { context, said } = listening()
    askOpen(context.out, marks([student(id, { submission: 'lost' })], []), { folder: 'marks', anyway: false })
    expect(said()).toContain(`npx peerlab class set ${written} 03-gossip 0 --why "no code" --out marks\n`)
  }
})

it('a sheet of an older version, which did not keep its entries, has those whose work was graded', () => {
  const canvas =
    'Student,ID,SIS Login ID,Section,Gossip (7)\n    Points Possible,,,,100\nAsh,ann,ann,1,\nElm,eve,eve,1,5\n'
  const { students, sheet } = parseRoster(canvas, 'r.csv')
  const { all } = marks(students, [{ name: 'ann', at: due, passed: [1, undefined] }])
  const rowsIn = (own: typeof sheet) => filledSheet(own!, all).split('\r\n').slice(2, -1)
  expect(rowsIn(sheet)).toEqual(['Ash,ann,ann,1,10,', 'Elm,eve,eve,1,5,'])
  const { entries: _, ...older } = sheet!
  expect(rowsIn(older)).toEqual(['Ash,ann,ann,1,10,'])
})

it('a mark by hand loses nothing for lateness, and the other labs do', () => {
  const byHand = (lab: string): SetMark => ({ student: 'ann', lab, points: 50, why: 'shown', at: '' })
  const submitted = [{ name: 'ann', at: due + 1, passed: [9, 1] }]
  const score = (setMarks: readonly SetMark[]) => marks([student('ann')], submitted, { setMarks }).all[0]!.score
  const judged = pointsOf(1, 1) * 0.9
  expect(score([byHand(labs[0]!)])).toBe(50 + judged)
  expect(score(labs.map(byHand))).toBe(100)
  // For the other lab there is still time.
  const extended = [student('ann', { extension: { until: due + dayMillis } })]
  const open = [[byHand(labs[0]!)], labs.map(byHand)].map((setMarks) =>
    marks(extended, submitted, { setMarks, asOf: due }),
  )
  expect(open.map(({ all }) => all[0]!.score)).toEqual([null, 100])
  expect(score([{ ...byHand(labs[0]!), student: 'bob' }])).toBe(pointsOf(0, 9) * 0.9 + judged)
})

it('an extension leaves no mark until it ends, and a deadline none for who has handed in nothing', () => {
  const until = due + dayMillis
  const roster = [
    student('ann', { extension: { until } }),
    student('bob', { extension: { by: dayMillis } }),
    student('cem'),
    student('dan'),
  ]
  const submitted = ['ann', 'bob', 'cem'].map((name) => ({ name, at: due, passed: [1, 1] }))
  const graded = (asOf: number) => marks(roster, submitted, { asOf }).all.map(({ score }) => score !== null)
  expect(graded(due - 1)).toEqual([false, false, true, false])
  expect(graded(due)).toEqual([false, false, true, true])
  expect(graded(until - 1)).toEqual([false, false, true, true])
  expect(graded(until)).toEqual([true, true, true, true])
})

it('the page has the mean and the median of those who handed in, and the mean of everyone who has a mark', () => {
  const roster = ['none', 'one', 'two', 'three', 'by hand', 'open'].map((id) => student(id))
  const submitted = [
    { name: 'one', at: due, passed: [1, 0] },
    { name: 'two', at: due, passed: [99, 99] },
    { name: 'three', at: due, passed: [99, undefined] },
  ]
  const setMarks = labs.map((lab) => ({ student: 'by hand', lab, points: 60, why: 'shown', at: '' }))
  const terms = { ...{ labs, roster, due, late, submissions: [] }, shard: '1/1', judgedBy: { grader: '', key: null } }
  const all = marks(roster, submitted, { setMarks })
  const open = all.all.map((mark) => (mark.student.id === 'open' ? { ...mark, score: null } : mark))
  const page = classPage({
    ...{ marks: { ...all, all: open }, rows: [], items: [], failures: [], similarities: [], terms },
  })
  expect(page).toMatch(/Nothing handed in \(0 points\):<\/span> none<\/p>/)
  const figures = [...page.matchAll(/<b>([^<]*)<\/b>([^<]*)<\/div>/g)].map(([, value, name]) => [name, value])
  const shares = [(pointsOf(0, 1) / 200) * 100, 100, 50, 60]
  const sum = shares.reduce((a, b) => a + b)
  expect(Object.fromEntries(figures)).toEqual({
    students: '6',
    'handed in': '4',
    'no mark yet': '1',
    'median, only of those who handed in': '55 %',
    'mean, only of those who handed in': `${Math.round(sum / 4)} %`,
    'mean, with 0 for those who did not': `${Math.round(sum / 5)} %`,
  })
})

it('gradebook and report give the score, its maximum, and the points before the penalty', () => {
  const submitted = [{ name: 'ann', at: due + dayMillis / 4, passed: [1, 1] }]
  const { all } = marks([student('ann', { group: 'red' })], submitted)
  const points = pointsOf(0, 1) + pointsOf(1, 1)
  const [header, row] = gradebook(all, manifests)
    .split('\r\n')
    .map((line) => line.split(','))
  const cells = Object.fromEntries(header!.map((name, i) => [name, row![i]]))
  expect(cells).toMatchObject({
    ...{ id: 'ann', group: 'red', score: `${points * 0.9}`, max: '200', points: `${points}`, penalty: '0.1' },
    ...{ days_late: '0.25', handed_in: '2026-11-30T06:00:00.000Z', submission: 'ann', [labs[1]!]: `${pointsOf(1, 1)}` },
  })
  const report = studentReport(all[0]!)
  expect(report).toContain(`# ann: ${points * 0.9} of 200 points`)
  expect(report).toContain(`\n${pointsOf(0, 1)} of 100 points.`)
  expect(report).toContain('6 hours late')
})

it('words and bars round as marks do: lateness up, and what is exactly 10 % more is in the next bar', () => {
  const hour = 3_600_000
  const late = [1, hour, hour + 1, 47 * hour, 47 * hour + 1, 48 * hour, 48 * hour + 1]
  expect(late.map(durationOf)).toEqual(['1 hour', '1 hour', '2 hours', '47 hours', '2 days', '2 days', '3 days'])
  expect([0.125, 1 / 3].map(percent)).toEqual(['12.5 %', '33.3 %'])
  const bins = binsOf([0, 0.0999, 0.1, 0.3, 0.1 + 0.2, 0.9, 1, 1.2, -0.1])
  expect(bins).toEqual([3, 1, 0, 2, 0, 0, 0, 0, 0, 3])
})

it('the page has a bar and numbers for each task, words where nobody was judged, and what failed for whom', () => {
  const terms = {
    ...{ labs, roster: null, due, late, submissions: [] },
    shard: '1/1',
    judgedBy: { grader: '', key: null },
  }
  const item = { ...{ lab: labs[0]!, title: 'Spread', max: 15 }, judged: 4, passed: 1, mean: 3.75 }
  const failure = { ...{ lab: labs[0]!, what: 'it stops' }, status: 'failed' as const, who: ['ann'] }
  const page = classPage({
    ...{ marks: { all: [], strangers: [], counted: [] }, rows: [], similarities: [], terms },
    items: [
      { ...item, task: 'spread', share: 0.25, discrimination: -0.5 },
      { ...item, task: 'repair', judged: 0, passed: 0, share: null, mean: null, discrimination: null },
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
  expect(cells.slice(1, 5)).toEqual(['Spread spread', '25 % 1 of 4', '3.75 of 15', '-0.50'])
  expect(cells.slice(7, 10)).toEqual(['none 0 of 0', 'none of 15', 'undefined'])
  expect(cells.slice(10, 20)).toEqual([
    ...['1', `${labs[0]} spread`, 'failed', 'it stops', 'ann'],
    ...['1', `${labs[0]} all tasks`, 'crashed', 'it stops', 'ann'],
  ])
})

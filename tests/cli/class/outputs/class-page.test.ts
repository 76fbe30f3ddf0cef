/** Tests the HTML summary and the gradebook. */
import { parse } from 'csv-parse/sync'
import { expect, it } from 'vitest'
import type { StudentGrade } from '../../../../cli/class/grades/student-grade.ts'
import { renderClassPage, type PageData } from '../../../../cli/class/outputs/class-page.ts'
import { gradebookCsv } from '../../../../cli/class/outputs/gradebook.ts'
import type { LabReport } from '../../../../cli/grading/report.ts'
import { gossip, reportOf } from '../../support/class.ts'
import { markOf, range, studentOf, settingsOf, emptyTerm } from '../../support/class-data.ts'

const gradesOf = (...all: StudentGrade[]): PageData['grades'] => ({ all, unmatched: [], counted: [], reviews: [] })
const page = (data: Partial<PageData>): string =>
  renderClassPage({
    out: 'grades',
    grades: gradesOf(),
    rows: [],
    items: [],
    failures: [],
    similarities: [],
    settings: settingsOf(),
    term: emptyTerm(data.grades?.all ?? []),
    ...data,
  })
const sectionOf = (text: string, id: string): string => text.split(`<h2 id="${id}">`)[1]!.split('<h2')[0]!
const textOf = (markup: string): string =>
  markup
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
const tableOf = (markup: string): string[][] =>
  markup
    .split('<tr>')
    .slice(1)
    .map((row) => Array.from(row.matchAll(/<t[dh][^>]*>([^]*?)<\/t[dh]>/g), ([, cell]) => textOf(cell!)))

it('renders and links every section for an empty class, without empty lists or NaN', () => {
  const text = page({})
  const all = (pattern: RegExp): string[] => Array.from(text.matchAll(pattern), ([, id]) => id!)
  expect(all(/<a href="#(\w+)">\w/g)).toEqual(all(/<h2 id="(\w+)"/g))
  expect(all(/<div class="panel"><b>(\w+)</g)).toEqual(['0', '0', 'none', 'none', 'none'])
  expect(text).toContain('No failures.')
  expect(text.split('<body>')[1]).not.toMatch(/<ul>|class="warn"|more not shown|NaN/)
})

it('the histogram includes only students who submitted work, and the remaining students are listed by reason for exclusion', () => {
  const byHand = { student: '', lab: '', points: 1, why: '', at: '' }
  const part = { lab: '', points: 1, score: 1, max: 1, isGraded: true }
  const all = [
    ...[markOf('ann'), markOf('bob', { submission: null, score: 0, parts: [part] })],
    markOf('cem', { submission: null, score: null, question: 'whose?' }),
    markOf('dan', { submission: null, parts: [part, { ...part, byHand }] }),
  ]
  const scores = sectionOf(
    page({ grades: { all, unmatched: [{ name: 'x', candidates: [] }], counted: [], reviews: [] } }),
    'scores',
  )
  expect(scores).toContain('0 to 10%: 0, 10 to 20%: 2,')
  expect(textOf(scores)).toMatch(/Nothing submitted \(0 points\): bob Submissions that match no student: x$/)
})

it("shows each student's points, with their remarks and similarity on a row of their own", () => {
  const parts = [{ lab: 'a', points: 12, score: 10.8, max: 100, isGraded: true }]
  const student = studentOf('Ann', { name: 'Ann Ash', group: 'red' })
  const data = {
    grades: gradesOf(
      markOf('week 2', { student, parts, score: 10.806, remarks: ['late', 'renamed'] }),
      markOf('bob', { submission: null, score: null }),
    ),
    similarities: [
      {
        lab: '03-gossip',
        pairs: [],
        referenceSimilarity: new Map([['week 2', 0.256]]),
        hintShare: new Map([['week 2', 0.7]]),
      },
    ],
  }
  const section = sectionOf(page({ ...data, settings: settingsOf({ roster: [student] }) }), 'students')
  const table = tableOf(section)
  expect(table).toEqual([
    ['student', 'points'],
    ['Ann Ann Ash (group red)', '10.81 of 100'],
    ['late renamed Reference similarity: 26% in 03-gossip Matches the hints: 70% in 03-gossip'],
    ['bob', '–'],
    [''],
  ])
  expect(section).toMatch(/href="reports\/ann-[0-9a-f]{16}\.html"/)
})

it('the summary page shows at most 40 groups of similar failures with five student names each, and counts the rest', () => {
  const shown = (kinds: number, names: number): string => {
    const failure = {
      lab: 'a',
      task: 'b',
      status: 'failed' as const,
      reason: 'c',
      submissions: range(names).map(String),
    }
    return sectionOf(page({ failures: range(kinds).map(() => failure) }), 'failures')
  }
  const full = shown(40, 5)
  const over = shown(42, 7)
  expect(tableOf(full)).toHaveLength(41)
  expect(tableOf(over)).toHaveLength(41)
  expect(textOf(full)).toMatch(/ 0, 1, 2, 3, 4$/)
  expect(textOf(over)).toMatch(/ 0, 1, 2, 3, 4 and 2 more 2 more not shown\.$/)
})

it('lists each grader version, grading key, and sandbox protection once, in alphabetical order', () => {
  const report = (terms: object, inForce: string[]): LabReport => ({
    ...reportOf(gossip, []),
    ...{
      terms: { grader: '1', seeds: 'public' as const, ...terms },
      isolation: { inForce, missing: ['m'], doesNotHold: ['d'] },
    },
  })
  const rows = [{ submission: '', reports: [report({ grader: '2', key: 'abc' }, ['y']), report({}, ['y', 'x'])] }]
  const text = page({ rows, settings: settingsOf({ summary: ['Everyone was found.'] }) })
  expect(text).toContain('<li>Everyone was found.</li>')
  expect(Array.from(sectionOf(text, 'how').matchAll(/<(?:p|li)>([^<]+)</g), ([, line]) => line)).toEqual([
    ...['Grader version 1, public tests.', 'Grader version 2, public tests, key abc.'],
    ...['x', 'y', 'm', 'd'],
  ])
})

it("the gradebook has each task's points, the latest grading time, and empty cells for unknown values", () => {
  const next = { ...gossip, id: 'next' }
  const report = (day: string, passed: string): LabReport => ({
    ...reportOf(gossip, [{ task: passed, status: 'passed' }]),
    ...{ gradedAt: day, terms: { grader: '1.2', seeds: 'public and hidden' as const, key: 'abc' } },
  })
  const grades = [
    markOf('ann', { labs: [report('day 2', 'spread'), report('day 1', 'deliver')], remarks: ['a', 'b'] }),
    markOf('bob', { labs: [null, report('day 1', 'deliver')], handedInFrom: 'files' }),
    markOf('cem', { submission: null }),
  ]
  const [ann, bob, cem] = parse<Record<string, string>>(gradebookCsv(grades, [gossip, next]), { columns: true })
  const settings = { seeds: 'public and hidden', key: 'abc', grader: '1.2' }
  const [deliver, spread] = gossip.tasks.map(({ points }) => String(points))
  expect(ann).toMatchObject({ '03-gossip/deliver': '0', '03-gossip/spread': spread, 'next/deliver': deliver })
  expect(ann).toMatchObject({ graded_at: 'day 2', remarks: 'a; b', ...settings })
  expect(bob).toMatchObject({ '03-gossip/deliver': '', graded_at: 'day 1', handed_in_from: 'files', ...settings })
  expect(cem).toMatchObject({ submission: '', handed_in: '', graded_at: '', seeds: '', next: '' })
})

it('the gradebook leaves the tasks empty while their lab has no grade', () => {
  const graded = markOf('ann', { labs: [reportOf(gossip, [])] })
  const pending = { ...graded, parts: [{ ...graded.parts[0]!, points: null }] }
  expect(parse(gradebookCsv([pending], [gossip]), { columns: true })).toMatchObject([{ '03-gossip/deliver': '' }])
})

/** The fields of each report that its schema allows to be wrong: times, names, numbers of tasks, and what was printed. */
import { parse } from 'csv-parse/sync'
import { describe, expect, test } from 'vitest'
import { classroom50 } from '../../../../cli/grading/formats/classroom50.ts'
import { csv } from '../../../../cli/grading/formats/csv.ts'
import { exercism } from '../../../../cli/grading/formats/exercism.ts'
import { fitting } from '../../../../cli/grading/formats/fitting.ts'
import { forLog, type Environment, type Format } from '../../../../cli/grading/formats/format.ts'
import { githubClassroom } from '../../../../cli/grading/formats/github-classroom.ts'
import { gradescope } from '../../../../cli/grading/formats/gradescope.ts'
import { junit } from '../../../../cli/grading/formats/junit.ts'
import { prairielearn } from '../../../../cli/grading/formats/prairielearn.ts'
import { cutText, safeLine, safeText } from '../../../../shared/safe-text.ts'
import { isolationInWords, wholeOf } from '../../../../cli/grading/formats/tests-of.ts'
import type { LabReport } from '../../../../cli/grading/report.ts'
import { reportOf, sampleReport, samples } from './sample-reports.ts'

const commit = 'abcdef1'.padEnd(40, '0')
const environment = {
  ...{ CLASSROOM: 'c', ASSIGNMENT: 'a', ASSIGNMENT_TYPE: 'team', OWNER: 'ann', SUBMISSION_TAG: 'submit/a' },
  ...{
    COMMIT_URL: `https://a.invalid/commit/${commit}/`,
    RELEASE_URL: 'http://b.invalid',
    REVIEW_URL: 'https://c.invalid',
  },
}
const textOf = (format: Format, reports: readonly LabReport[], more: Environment = {}): string =>
  format.prepare({ ...environment, ...more }, 'ann')(reports).text
const jsonOf = (...args: Parameters<typeof textOf>) =>
  JSON.parse(textOf(...args)) as { readonly tests: readonly object[] }

const [passed, hidden, unloadable] = ['all passed', 'a hidden failure', 'a file that cannot be loaded'].map(
  (name) => samples[name]!,
) as [LabReport[], LabReport[], LabReport[]]
const mixed = [sampleReport(['passed', 'failed', 'crashed'], { output: 'hi', unexpected: ['more'] })]
const worth = (...points: readonly number[]): LabReport[] => [
  reportOf(points.map((max) => ({ ...passed[0]!.tasks[0]!, max, score: max }))),
]

describe('several labs as a whole', () => {
  test('have the sums, the last time, and what each printed', () => {
    const reports = ['2', '3', '1'].map((gradedAt, i) => ({
      ...passed[0]!,
      lab: `${i}`,
      gradedAt,
      output: ['a', '', 'b'][i]!,
    }))
    expect(wholeOf(reports)).toMatchObject({
      score: 63,
      max: 63,
      seconds: 4.5,
      gradedAt: '3',
      output: 'a\nb',
      measured: [{ name: '0: Packets per delivery' }, {}, {}],
    })
    expect(() => wholeOf([])).toThrow('reports is empty')
  })

  test('say that nothing ran only if every task is broken for the same reason', () => {
    const both = (status: 'missing' | 'failed', second: string) =>
      wholeOf([reportOf(unloadable[0]!.tasks.map((task, i) => ({ ...task, status, message: i === 0 ? 'a' : second })))])
        .nothingRan
    expect(both('missing', 'a')).toBe('missing\na')
    expect(both('missing', 'b')).toBeUndefined()
    expect(both('failed', 'a')).toBeUndefined()
  })

  test('have a message only for what did not pass', () => {
    const { message: _, ...silent } = mixed[0]!.tasks[2]!
    expect(
      wholeOf([reportOf([mixed[0]!.tasks[0]!, silent], { unexpected: ['a'] }), sampleReport([])]).tests.map(
        ({ message, isHidden }) => [message, isHidden],
      ),
    ).toEqual(
      ['', 'crashed', expect.stringMatching(/^not a task/), expect.stringMatching(/^missing\n/)].map(
        (message: unknown) => [message, false],
      ),
    )
    expect(isolationInWords({ inForce: [], missing: [], doesNotHold: ['a\nb', 'c'] })).toBe(
      'Isolation in force: none\nIt does not hold: a b; c',
    )
  })
})

describe('Classroom 50', () => {
  test('marks what passed, and without a time in the tag takes that of the grading', () => {
    expect(jsonOf(classroom50, mixed)).toMatchObject({
      datetime: '2026-06-01T14:33:11Z',
      tests: [true, false, false, false].map((is) => ({ passed: is })),
    })
    expect(jsonOf(classroom50, mixed)).not.toHaveProperty('submitted_by')
    for (const points of [0.5, -1]) expect(() => textOf(classroom50, worth(points))).toThrow('needs whole points')
  })

  test.each<[more: Environment, fields: object]>([
    [{ GITHUB_ACTOR: 'bob', GITHUB_ACTOR_ID: '42' }, { submitted_by: { username: 'bob', id: 42 } }],
    ...['-4', '4.5', ''].map((id): [Environment, object] => [
      { GITHUB_ACTOR: 'bob', GITHUB_ACTOR_ID: id },
      { submitted_by: { id: null } },
    ]),
    [{ SUBMISSION_TAG: 'submit/a-1234567-x' }, { commit: environment.COMMIT_URL }],
    [
      { SUBMISSION_TAG: 'submit/a-1234567', COMMIT_URL: `${environment.COMMIT_URL}more` },
      { submission: 'submit/a-1234567' },
    ],
    [{ SUBMISSION_TAG: 'submit/submit/2026-01-02T03-04-05Z' }, { datetime: '2026-06-01T14:33:11Z' }],
  ])('takes %j', (more, fields) => expect(jsonOf(classroom50, passed, more)).toMatchObject(fields))

  test.each<[more: Environment, says: string]>([
    [{ CLASSROOM: ' ' }, 'CLASSROOM is not set'],
    [{ OWNER: '' }, 'OWNER is not set'],
    [{ REVIEW_URL: 'see https://a.invalid' }, 'not an address'],
    [{ REVIEW_URL: 'https://a.invalid and more' }, 'not an address'],
    [{ SUBMISSION_TAG: 'submit/a-1234567' }, 'is for commit 1234567'],
  ])('refuses %j', (more, says) => expect(() => textOf(classroom50, passed, more)).toThrow(says))
})

test('GitHub Classroom has a row for each share of the points, and says all else in the first row of a task', () => {
  const report = reportOf([
    { ...mixed[0]!.tasks[1]!, max: 20 },
    { ...mixed[0]!.tasks[0]!, max: 20, score: 20 },
    { ...mixed[0]!.tasks[0]!, max: 10 },
  ])
  const rest = { message: '', test_code: '', duration: 0 }
  expect(jsonOf(githubClassroom, [report])).toMatchObject({
    status: 'fail',
    tests: [
      {
        name: 'Task 1',
        score: 0,
        duration: 250,
        message: expect.stringMatching(/^wrong/),
        test_code: expect.stringMatching(/^npx peerlab grade 03-gossip\nIsolation.*\nwrong/),
      },
      { name: 'Task 1 (2 of 2)', ...rest },
      { name: 'Task 0', score: 10, test_code: 'npx peerlab grade 03-gossip' },
      { name: 'Task 0 (2 of 2)', score: 10, ...rest },
      { name: 'Task 0', score: 10 },
    ],
  })
  expect([passed, unloadable].map((reports) => jsonOf(githubClassroom, reports))).toMatchObject([
    { status: 'pass' },
    { status: 'error' },
  ])
  expect([worth(399, 1), worth(400, 1)].map((reports) => jsonOf(githubClassroom, reports).tests.length)).toEqual([
    400, 2,
  ])
})

test('Gradescope has what was printed, the terms, and a tag for a hidden network', () => {
  expect(jsonOf(gradescope, hidden)).toMatchObject({
    output: 'Graded in public and hidden networks.',
    extra_data: { key: '0123abcd', graded_at: hidden[0]!.gradedAt },
    tests: [
      { status: 'passed', tags: ['passed'], extra_data: { task: 'task-0' } },
      { status: 'failed', tags: ['failed', 'hidden-network'] },
    ],
  })
  expect(jsonOf(gradescope, hidden)).not.toHaveProperty('leaderboard')
  expect(jsonOf(gradescope, mixed)).toMatchObject({ output: 'The code printed:\nhi\n\nGraded in public networks.' })
})

test('PrairieLearn has the share of the points, which is 0 where there are none', () => {
  expect([mixed, worth(0), unloadable].map((reports) => jsonOf(prairielearn, reports))).toMatchObject([
    { score: 10 / 33, message: expect.stringMatching(/^10 of 33 points\n\nGraded/), format_errors: [], images: [] },
    { score: 0, gradable: true },
    { score: 0, format_errors: [expect.stringContaining('Unexpected')] },
  ])
})

test('Exercism numbers the tasks of the manifest, and has what was printed at the first', () => {
  const { tests } = jsonOf(exercism, mixed)
  expect(tests).toMatchObject([
    {
      status: 'pass',
      message: null,
      output: 'hi',
      task_id: 1,
      test_code: expect.stringMatching(/^\/\/ task-0: Task 0\n\/\/ Isolation/),
    },
    { status: 'fail', message: expect.stringMatching(/^wrong/), output: null, task_id: 2 },
    ...[{ status: 'error' }, { status: 'error' }],
  ])
  expect(tests[3]).not.toHaveProperty('task_id')
  expect([passed, hidden].map((reports) => jsonOf(exercism, reports))).toMatchObject([
    { status: 'pass', message: null },
    { status: 'fail', tests: [{ output: null }, {}] },
  ])
})

test('JUnit has the points as properties, and output only if there is some', () => {
  expect(textOf(junit, mixed)).toMatch(/name="score" value="10"[^]*name="max" value="33"[^]*<system-out>hi</)
  expect(textOf(junit, hidden)).toMatch(/<\/testcase>\n {2}<\/testsuite>/)
})

test('CSV marks a failure in a hidden network, and has the terms', () => {
  expect(parse(textOf(csv, hidden), { columns: true })).toMatchObject([
    { not_passed: '03-gossip:task-1 failed (hidden)', key: '0123abcd' },
  ])
})

test('messages are cut to half until the report fits, but not to less than 8 letters', () => {
  const lengthWithin = (most: number): number =>
    fitting(mixed, most, ({ tests }) => tests[1]!.message, { message: 32, output: 32 }).length
  expect([34, 33, 10].map(lengthWithin)).toEqual([32, 16, 8])
  expect(() => lengthWithin(9)).toThrow('more than 9 bytes')
})

test('a log gets the messages without commands for the runner', () => {
  const report = reportOf([mixed[0]!.tasks[0]!, { ...mixed[0]!.tasks[1]!, message: '\x1b[1m  ::a:: b\n: c' }])
  expect(forLog(report)).toEqual({
    ...report,
    tasks: [report.tasks[0], { ...report.tasks[1], message: '  :\u2060:a:: b\n: c' }],
  })
})

test('text keeps its line breaks and its length where it may', () => {
  expect(safeText('a\rb\r\nc')).toBe('a\nb\nc')
  expect(safeLine(' a \n b ')).toBe('a b')
  expect(safeText('\x1b]0;title\x1b\\a\x1b[1 qb')).toBe('ab')
  expect(cutText('abcde', 5)).toBe('abcde')
  expect(cutText('abcdef', 5)).toBe('a […]')
  expect(cutText('😀bcdef', 4, '…')).toBe('😀b…')
  expect(cutText('abc', 2)).toBe(' [')
})

/** Validates each format against its platform's schema, because a rejected report would cost a student their grade. */
import { describe, expect, test } from 'vitest'
import { csvReport } from '../../../../cli/grading/formats/csv.ts'
import { sanitizeForLog } from '../../../../cli/grading/formats/format.ts'
import { findFormat, formats } from '../../../../cli/grading/formats/registry.ts'
import { renderWithinLimit } from '../../../../cli/grading/formats/size-limit.ts'
import { describeIsolation, summarizeReports } from '../../../../cli/grading/formats/summary.ts'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import type { LabReport, Status } from '../../../../cli/grading/report.ts'
import { safeLine, safeText, truncateText } from '../../../../shared/safe-text.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { call } from '../../support/peerlab.ts'
import { classroom50Environment } from './classroom50-environment.ts'
import { validateJunit } from './junit-shape.ts'
import { nastyReport, reportOf, sampleReport, samples, twoLabs } from './sample-reports.ts'
import { jsonFormats, validateReport } from './schemas.ts'

const render = (format: string, reports: readonly LabReport[], environment = {}) =>
  findFormat(format).prepare({ ...classroom50Environment, ...environment }, '/submissions/ada')(reports)
const jsonOf = (...args: Parameters<typeof render>) => JSON.parse(render(...args).text)
const labsFor = (format: string) => (findFormat(format).isForOneLab ? twoLabs.slice(0, 1) : twoLabs)

/** Builds a report of tasks that are worth these points. A task with negative points fails. */
function reportWorth(...points: readonly number[]): LabReport {
  const { tasks } = sampleReport(points.map((max) => (max < 0 ? 'failed' : 'passed')))
  return reportOf(tasks.map((task, i) => ({ ...task, max: Math.abs(points[i]!), score: Math.max(0, points[i]!) })))
}

/** Builds a report of failing tests whose messages each contain `length` three-byte characters. */
function largeReport(tests: number, length: number): LabReport {
  const { tasks } = sampleReport(Array<Status>(tests).fill('failed'))
  return reportOf(tasks.map((task, i) => ({ ...task, message: `${i} ${'€'.repeat(length)}` })))
}

test('each format has every result of two labs', async () => {
  const sections = formats.map(({ id }) => {
    const { text } = render(id, labsFor(id))
    if (!jsonFormats.includes(id)) return `# ${id}\n${text.replaceAll('\r\n', '␍\n')}`
    const { tests, ...fields } = JSON.parse(text)
    const fieldLines = Object.entries(fields).map(([name, value]) => `${name}: ${JSON.stringify(value)}`)
    return [`# ${id}`, ...fieldLines, ...tests.map((each) => `- ${JSON.stringify(each)}`), ''].join('\n')
  })
  await expect(sections.join('\n')).toMatchFileSnapshot('snapshots/two-labs.txt')
})

describe.each([...jsonFormats, 'junit'])('a report for %s', (format) => {
  function expectValid(reports: readonly LabReport[]): void {
    const { text } = render(format, reports)
    if (format === 'junit') return void expect(validateJunit(text)).toEqual([])
    const report = JSON.parse(text, (_key, value) => {
      if (typeof value === 'string') expect(value).not.toMatch(/[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069]/u)
      return value
    })
    expect(validateReport(format, report)).toEqual([])
    expect(text.isWellFormed()).toBe(true)
  }

  test.each(Object.entries({ ...samples, 'every result': labsFor(format) }))('is valid for %s', (_, reports) => {
    expectValid(reports)
  })

  test('is valid and has no control characters, even with adversarial text', async () => {
    await fc.assert(
      fc.property(nastyReport, (report) => expectValid([report])),
      cases(40),
    )
  })
})

const loadError = 'crashed\ngossip.ts:1:1: Unexpected "}"'
const noTasks = "missing\nthe lab's manifest has no tasks"

test.each([
  ['all passed', 'pass', null, 1],
  ['none passed', 'fail', null, 0],
  ['a file that cannot be loaded', 'error', loadError, 0],
  ['zero tests', 'error', noTasks, 0],
])('a report with %s has the status "%s", and is gradable unless nothing ran', (sample, status, message, score) => {
  const reports = samples[sample]!
  const errors = message === null ? [] : [message]
  expect(jsonOf('exercism', reports)).toMatchObject({ status, message })
  expect(jsonOf('github-classroom', reports).status).toBe(status)
  expect(jsonOf('prairielearn', reports)).toMatchObject({ gradable: message === null, score, format_errors: errors })
  expect(render('junit', reports).text).not.toContain('system-out')
  const { output, leaderboard } = jsonOf('gradescope', reports)
  expect([output, leaderboard]).toEqual([[...errors, 'Graded with public tests.'].join('\n\n'), undefined])
})

test('a summary has a load error only if all tasks are missing or crashed, with the same message', () => {
  const errorOf = (status: Status, ...messages: string[]) =>
    summarizeReports([reportOf(messages.map((message) => ({ ...twoLabs[0]!.tasks[0]!, status, message })))]).loadError
  expect(errorOf('missing', 'a', 'a')).toBe('missing\na')
  expect(errorOf('missing', 'a', 'b')).toBeUndefined()
  expect(errorOf('failed', 'a', 'a')).toBeUndefined()
  expect(() => summarizeReports([])).toThrow('reports is empty')
})

test('says so if no protection is active', () => {
  expect(describeIsolation({ inForce: [], missing: [], doesNotHold: ['a\nb', 'c'] })).toBe(
    'Active protections: none\nNot protected against: a b; c',
  )
})

test.each([
  ['classroom50', 1000, 10 * 1024 * 1024],
  ['prairielearn', 400, 1_000_000],
  // Linux limits the size of an environment variable.
  ['github-classroom', 100, 128 * 1024],
])('a long %s report keeps all %i tests within %i bytes', (format, count, maxBytes) => {
  const { text, stepOutput = text } = render(format, [largeReport(count, 4000)])
  expect(Buffer.byteLength(stepOutput)).toBeLessThanOrEqual(maxBytes)
  expect(JSON.parse(text).tests).toHaveLength(count)
})

test('an oversized report is shortened by repeatedly halving its messages, down to a minimum of 8 characters', () => {
  const lengthWithin = (maxBytes: number): number =>
    renderWithinLimit(twoLabs, maxBytes, ({ tests }) => tests[1]!.message, { message: 32, output: 32 }).length
  expect([34, 33, 10].map(lengthWithin)).toEqual([32, 16, 8])
  expect(() => lengthWithin(9)).toThrow('limit of 9 bytes')
})

describe('Classroom 50', () => {
  const commit = `${classroom50Environment.COMMIT_URL}/more`
  test.each<[environment: object, fields: object]>([
    [{ GITHUB_ACTOR: undefined }, { submitted_by: undefined }],
    ...['-4', '4.5', ''].map((id) => [{ GITHUB_ACTOR_ID: id }, { submitted_by: { username: 'ada', id: null } }]),
    [{ SUBMISSION_TAG: 'submit/a-1234567-x', OWNER: 'Ada' }, { datetime: '2026-06-01T14:33:11Z' }],
    [{ SUBMISSION_TAG: 'submit/submit/2026-01-02T03-04-05Z' }, { datetime: '2026-06-01T14:33:11Z' }],
    [{ SUBMISSION_TAG: 'submit/a-1234567', COMMIT_URL: commit, OWNER: undefined }, { commit }],
    [{ ASSIGNMENT_TYPE: 'team', USERNAME: undefined }, { owner: 'ada' }],
  ])('accepts the environment %j', (environment, fields) => {
    const report = jsonOf('classroom50', samples['all passed']!, environment)
    expect(Object.fromEntries(Object.keys(fields).map((name) => [name, report[name]]))).toEqual(fields)
  })

  const required = ['CLASSROOM', 'ASSIGNMENT', 'ASSIGNMENT_TYPE', 'SUBMISSION_TAG', 'COMMIT_URL', 'RELEASE_URL']
  test.each<[environment: object, error: string]>([
    ...required.map((name) => [{ [name]: ' ' }, `${name} is not set`]),
    [{ REVIEW_URL: undefined }, 'REVIEW_URL is not set'],
    [{ OWNER: '', USERNAME: undefined }, 'OWNER is not set'],
    [{ OWNER: 'eve' }, 'OWNER is "eve", but USERNAME is "ada"'],
    [{ ASSIGNMENT_TYPE: 'pair' }, 'ASSIGNMENT_TYPE is "pair"'],
    [{ SUBMISSION_TAG: 'v1' }, 'must start with submit'],
    [{ SUBMISSION_TAG: 'submit/a-fffffff' }, 'for commit fffffff, but COMMIT_URL is for a1b2c3d'],
    [{ RELEASE_URL: 'javascript:alert(1)' }, "RELEASE_URL isn't a valid URL"],
    [{ REVIEW_URL: 'see https://a.invalid' }, "REVIEW_URL isn't a valid URL"],
    [{ REVIEW_URL: 'https://a.invalid and more' }, "REVIEW_URL isn't a valid URL"],
  ])('rejects the environment %j before grading', (environment, error) => {
    expect(() => findFormat('classroom50').prepare({ ...classroom50Environment, ...environment }, '')).toThrow(error)
  })

  test.each([0.5, -1])('rejects a task that is worth %d points', (max) => {
    const report = reportOf([{ ...twoLabs[0]!.tasks[0]!, max, score: max }])
    expect(() => render('classroom50', [report])).toThrow('requires a non-negative integer')
  })
})

describe('GitHub Classroom', () => {
  test('writes the step output as one line of base64', () => {
    const { text, stepOutput } = render('github-classroom', twoLabs)
    expect(stepOutput).toBe(`result=${Buffer.from(JSON.stringify(JSON.parse(text))).toString('base64')}`)
  })

  test('the share of passing rows gives the score of the whole course', () => {
    const graded = readManifests().filter((manifest) => manifest.graded)
    const reports = graded.map(({ tasks }) => reportWorth(...tasks.map(({ points }, i) => (i % 3 ? points : -points))))
    const { tests, max_score: maxScore } = jsonOf('github-classroom', reports)
    const points = reports.reduce((sum, { score }) => sum + score, 0)
    expect((tests.filter(({ status }) => status === 'pass').length / tests.length) * maxScore).toBeCloseTo(points, 9)
  })

  test('splits tasks into at most 500 rows', () => {
    const rowCount = (...points: number[]) => jsonOf('github-classroom', [reportWorth(...points)]).tests.length
    expect([rowCount(499, 1), rowCount(500, 1)]).toEqual([500, 2])
  })

  test('escapes lines that GitHub Actions would run as workflow commands, in the report and in the log', () => {
    const [passed, failed] = sampleReport(['passed', 'failed']).tasks
    const report = reportOf([{ ...failed!, message: '\x1b[1m  ::a:: b\n: c\n##[group]d' }, passed!])
    const message = '  :\u2060:a:: b\n: c\n##\u2060[group]d'
    expect(jsonOf('github-classroom', [report]).tests[0].message).toBe(`incorrect behavior\n${message}`)
    expect(sanitizeForLog(report)).toEqual({ ...report, tasks: [{ ...failed, message }, passed] })
  })
})

test('PrairieLearn gives a lab without points a score of 0', () => {
  expect(jsonOf('prairielearn', [reportWorth(0)])).toMatchObject({ score: 0, gradable: true })
})

test('Exercism gets at most 500 characters of console output, and no half of a character', () => {
  const outputOf = (output: string) => jsonOf('exercism', [sampleReport(['passed'], { output })]).tests[0].output
  const notice = '\nOutput was truncated. Please limit to 500 chars'
  expect(['', 'x'.repeat(501), `x${'😀'.repeat(400)}`].map(outputOf)).toEqual([
    null,
    'x'.repeat(452) + notice,
    `x${'😀'.repeat(225)}${notice}`,
  ])
})

test('a CSV report has the task columns of all submissions, and no formulas', () => {
  const csv = csvReport([
    { id: '=cmd()', reports: [sampleReport(['passed'])] },
    { id: 'bob', reports: [sampleReport(['failed', 'passed'])] },
  ])
  expect(csv.split('\r\n').map((row) => row.split(',', 6).join())).toEqual([
    'id,score,max,03-gossip:task-0,03-gossip:task-1,not_passed',
    "'=cmd(),10,10,10,,",
    'bob,11,21,0,11,03-gossip:task-0 failed',
    '',
  ])
})

test('normalizes line breaks, strips escape sequences, and truncates only text that exceeds the limit', () => {
  expect(safeText('a\rb\r\nc')).toBe('a\nb\nc')
  expect(safeLine(' a \n b ')).toBe('a b')
  expect(safeText('\x1b]0;title\x1b\\a\x1b[1 qb')).toBe('ab')
  expect(truncateText('abcde', 5)).toBe('abcde')
  expect(truncateText('abcdef', 5)).toBe('a […]')
  expect(truncateText('😀bcdef', 4, '…')).toBe('😀b…')
  expect(truncateText('abc', 2)).toBe(' [')
})

test('the help for peerlab grade mentions every format', async () => {
  const { stdout } = await call(['grade', '--help'])
  expect(formats.filter(({ id }) => !stdout.includes(id))).toEqual([])
})

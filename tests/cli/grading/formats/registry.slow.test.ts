/** Validates each format against its platform's schema, because a rejected report would cost a student their grade. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { LabReport, Status } from '../../../../cli/grading/report.ts'
import { csvReport } from '../../../../cli/grading/formats/csv.ts'
import { findFormat, formats } from '../../../../cli/grading/formats/registry.ts'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { classroom50Environment } from './classroom50-environment.ts'
import { validateJunit, testCases } from './junit-shape.ts'
import { nastyReport, reportOf, sampleReport, samples, twoLabs } from './sample-reports.ts'
import { validateReport, jsonFormats, type JsonFormat } from './schemas.ts'

function write(format: string, reports: readonly LabReport[]): string {
  return findFormat(format).prepare(classroom50Environment, '/submissions/ada')(reports).text
}

/** The fields that these tests read. The schemas cover the rest. */
interface ParsedReport {
  readonly status: string
  readonly score: number
  readonly gradable: boolean
  readonly message: string | null
  readonly output: string
  readonly datetime: string
  readonly graded_at: string
  readonly leaderboard?: readonly object[]
  readonly tests: readonly { readonly [field: string]: string & number & string[] & { isolation: string } }[]
}

/** Parses a report, and merges the rows that the GitHub Classroom format splits a task into. */
function parsedReport(format: string, reports: readonly LabReport[]): ParsedReport {
  const result = JSON.parse(write(format, reports)) as ParsedReport
  const isContinuation = ({ name = '' }: { readonly [field: string]: string }): boolean => / \(\d+ of \d+\)$/.test(name)
  const tests = result.tests.flatMap((test, i) => {
    const next = result.tests.slice(i + 1).findIndex((each) => !isContinuation(each))
    const parts = format !== 'github-classroom' ? 1 : next < 0 ? result.tests.length - i : next + 1
    return isContinuation(test) ? [] : [parts === 1 ? test : { ...test, score: (test['score'] ?? 0) * parts }]
  })
  return { ...result, tests } as ParsedReport
}

const multiLabFormats = jsonFormats.filter((format) => findFormat(format).isForOneLab !== true)

describe.each(jsonFormats)('a report for %s', (format) => {
  it.each(Object.entries(samples))("the report matches the platform's schema: %s", (_what, reports) => {
    expect(validateReport(format, parsedReport(format, reports))).toEqual([])
  })

  it('matches the schema and contains no control characters, even with adversarial text', () => {
    const check = (report: LabReport): void => {
      const text = write(format, [report])
      expect(validateReport(format, JSON.parse(text))).toEqual([])
      expect(text.isWellFormed()).toBe(true)
      JSON.parse(text, (_key, value: unknown) => {
        if (typeof value === 'string') expect(value).not.toMatch(/[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069]/u)
        return value
      })
    }
    fc.assert(fc.property(nastyReport, check), cases(100))
  })

  it('lists the tasks in manifest order, followed by unexpected tasks', () => {
    const { tests } = parsedReport(format, [sampleReport(['passed', 'missing'], { unexpected: ['free-points'] })])
    const names = tests.map((test) => test['test-name'] ?? test['name'])
    expect(names).toEqual(['Task 0', 'Task 1', 'free-points'])
  })

  it('awards points only for passing tasks', () => {
    const { tests } = parsedReport(format, samples['a mixture']!)
    if (format === 'exercism')
      return expect(tests.map(({ status }) => status)).toEqual(['pass', 'fail', 'error', 'error', 'error'])
    expect(tests.map((test) => test['score'] ?? test['points'])).toEqual([10, 0, 0, 0, 0])
  })

  it('distinguishes incorrect behavior, timeouts, crashes, and missing tasks', () => {
    const { tests } = parsedReport(format, samples['a mixture']!)
    const messages = tests.slice(1).map((test) => String(test['message'] ?? test['output']))
    expect(messages.map((message) => message.split('\n')[0])).toEqual([
      'incorrect behavior',
      'timed out',
      'crashed',
      'missing',
    ])
  })

  it('lists the active sandbox protections', () => {
    expect(write(format, samples['a mixture']!)).toContain('Active protections: a process of its own')
  })

  it('labels a hidden test failure without revealing its seed', () => {
    const text = write(format, samples['a hidden failure']!)
    expect(text).toContain('occurred in a hidden test')
    expect(text).not.toMatch(/seed=|"seed"/)
  })

  it("doesn't pass a lab that has no tests", () => {
    const result = parsedReport(format, samples['zero tests']!)
    const passes = result.tests.filter((test) =>
      [test['passed'], test['status']].some((is) => is === true || is === 'pass' || is === 'passed'),
    )
    expect(passes).toEqual([])
    if (format === 'exercism' || format === 'github-classroom') expect(result.status).toBe('error')
    if (format === 'prairielearn') expect(result.gradable).toBe(false)
  })
})

describe.each(multiLabFormats)('a multi-lab report for %s', (format) => {
  it('matches the schema and prefixes each test name with its lab', () => {
    const result = parsedReport(format, twoLabs)
    expect(validateReport(format, result)).toEqual([])
    expect(result.tests.map((test) => test['test-name'] ?? test['name'])).toEqual([
      '03-gossip: Task 0',
      '03-gossip: Task 1',
      '07-dht: Task 0',
    ])
  })
})

/** Reports with a single defect, which verify that the schemas are strict enough to be useful. */
const broken: readonly (readonly [JsonFormat, string, (report: ParsedReport & { [key: string]: unknown }) => void])[] =
  [
    ['classroom50', 'an unknown field', (report) => void (report['isolation'] = '')],
    ['classroom50', 'a fractional score', (report) => void Object.assign(report, { score: 0.5 })],
    ['classroom50', 'milliseconds', (report) => void Object.assign(report, { datetime: '2026-06-01T14:33:11.123Z' })],
    ['classroom50', 'no tests', (report) => void Object.assign(report, { tests: [] })],
    ['classroom50', 'a multiline test name', (report) => void Object.assign(report.tests[0]!, { 'test-name': 'a\nb' })],
    ['github-classroom', 'an invalid status', (report) => void Object.assign(report, { status: 'passed' })],
    ['github-classroom', 'no message', (report) => void Reflect.deleteProperty(report.tests[0]!, 'message')],
    ['gradescope', 'no score', (report) => void Reflect.deleteProperty(report, 'score')],
    ['gradescope', 'a hidden test', (report) => void Object.assign(report.tests[0]!, { visibility: 'hidden' })],
    ['gradescope', 'an invalid test status', (report) => void Object.assign(report.tests[0]!, { status: 'error' })],
    ['prairielearn', 'a score above 1', (report) => void Object.assign(report, { score: 10 })],
    [
      'prairielearn',
      'a test without max_points',
      (report) => void Reflect.deleteProperty(report.tests[0]!, 'max_points'),
    ],
    [
      'prairielearn',
      'an ungradable result without a reason',
      (report) => void Object.assign(report, { gradable: false }),
    ],
    ['exercism', 'too much output', (report) => void Object.assign(report.tests[0]!, { output: 'x'.repeat(501) })],
    ['exercism', 'an error without a message', (report) => void Object.assign(report, { status: 'error' })],
    [
      'exercism',
      'a failed test without a message',
      (report) => void Object.assign(report.tests[1]!, { message: null }),
    ],
  ]

it.each(broken)('the %s schema rejects %s', (format, _what, damage) => {
  const report = parsedReport(format, samples['a mixture']!) as ParsedReport & { [key: string]: unknown }
  expect(validateReport(format, report)).toEqual([])
  damage(report)
  expect(validateReport(format, report)).not.toEqual([])
})

describe('Classroom 50', () => {
  it('fits every test of a large report within the 10 MiB limit', () => {
    const report = parsedReport('classroom50', [largeReport(4000, 4000)])
    expect(validateReport('classroom50', report)).toEqual([])
    expect(report.tests).toHaveLength(4000)
    expect(Buffer.byteLength(JSON.stringify(report, null, 2))).toBeLessThanOrEqual(10 * 1024 * 1024)
  })

  it("takes the submission time from the git tag, so that regrading doesn't change that time", () => {
    const { datetime, graded_at } = parsedReport('classroom50', samples['all passed']!)
    expect({ datetime, graded_at }).toEqual({ datetime: '2026-06-01T14:32:05Z', graded_at: '2026-06-01T14:33:11Z' })
  })
})

describe('GitHub Classroom', () => {
  it('writes the step output as one line of base64', () => {
    const { text, stepOutput } = findFormat('github-classroom').prepare({}, '')(samples['a mixture']!)
    const [, base64] = /^result=([A-Za-z0-9+/]+=*)$/.exec(stepOutput!)!
    expect(JSON.parse(Buffer.from(base64!, 'base64').toString())).toEqual(JSON.parse(text))
  })

  it("the report includes every test and stays within Linux's size limit for an environment variable", () => {
    const { text, stepOutput } = findFormat('github-classroom').prepare({}, '')([largeReport(100, 4000)])
    expect(stepOutput!.length).toBeLessThan(128 * 1024)
    expect((JSON.parse(text) as ParsedReport).tests).toHaveLength(100)
    const tooMany = (): unknown => findFormat('github-classroom').prepare({}, '')([largeReport(1000, 1)])
    expect(tooMany).toThrow(/limit of 90000 bytes/)
  })

  it('the score is the same whether GitHub Classroom counts the passing tests or adds up their points', () => {
    const report = sampleReport(['passed', 'passed', 'failed'])
    const tasks = report.tasks.map((task, i) => ({ ...task, max: [50, 45, 5][i]!, score: [50, 45, 0][i]! }))
    const { tests, max_score: maxScore } = JSON.parse(write('github-classroom', [reportOf(tasks)])) as {
      readonly max_score: number
      readonly tests: readonly { readonly status: string; readonly score: number; readonly test_code: string }[]
    }
    expect((tests.filter(({ status }) => status === 'pass').length / tests.length) * maxScore).toBe(95)
    expect(tests.reduce((sum, { score }) => sum + score, 0)).toBe(95)
    expect(tests.at(-1)!.test_code).toContain('happened  something else') // This is the only detail that the reporter shows for a failure.
  })

  it('gives the correct score from the count of passing tests when grading the whole course', () => {
    const graded = readManifests().filter((manifest) => manifest.graded)
    const reports = graded.map(({ tasks }) => {
      const all = sampleReport(tasks.map((_, i): Status => (i % 3 === 0 ? 'failed' : 'passed'))).tasks
      return reportOf(
        all.map((task, i) => ({
          ...task,
          max: tasks[i]!.points,
          score: task.status === 'passed' ? tasks[i]!.points : 0,
        })),
      )
    })
    const { tests, max_score: maxScore } = JSON.parse(write('github-classroom', reports)) as {
      readonly max_score: number
      readonly tests: readonly { readonly status: string }[]
    }
    const points = reports.reduce((sum, { score }) => sum + score, 0)
    expect((tests.filter(({ status }) => status === 'pass').length / tests.length) * maxScore).toBeCloseTo(points, 9)
  })

  it('escapes lines that GitHub Actions would run as workflow commands', () => {
    const tasks = sampleReport(['failed']).tasks.map((task) => ({
      ...task,
      message: 'a\n::error::b\n  ::add-mask::c\n##[group]d',
    }))
    const message = String(parsedReport('github-classroom', [reportOf(tasks)]).tests[0]!['message'])
    expect(message).toContain('error')
    expect(message).not.toMatch(/^\s*::|##\[/m)
  })
})

describe('Gradescope', () => {
  it('puts metrics on the leaderboard in ascending order', () => {
    expect(parsedReport('gradescope', samples['all passed']!).leaderboard).toEqual([
      { name: 'Packets per delivery', value: 4.25, order: 'asc' },
    ])
    expect(parsedReport('gradescope', samples['none passed']!).leaderboard).toBeUndefined()
  })
})

/** Builds a report of failing tests whose messages each contain `length` three-byte characters. */
function largeReport(tests: number, length: number): LabReport {
  const { tasks } = sampleReport(Array<Status>(tests).fill('failed'))
  return reportOf(tasks.map((task, i) => ({ ...task, message: `${i} ${'€'.repeat(length)}` })))
}

describe('PrairieLearn', () => {
  it('fits every task of a long report within the 1 MB limit', () => {
    const text = write('prairielearn', [largeReport(400, 8000)])
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(1_000_000)
    expect((JSON.parse(text) as ParsedReport).tests).toHaveLength(400)
  })

  it('marks a file that fails to load as not gradable, and an incorrect solution as gradable', () => {
    expect(parsedReport('prairielearn', samples['a file that cannot be loaded']!).gradable).toBe(false)
    expect(parsedReport('prairielearn', samples['none passed']!).gradable).toBe(true)
    expect(parsedReport('prairielearn', samples['a mixture']!).score).toBeCloseTo(10 / 60)
  })
})

describe('Exercism', () => {
  it('an Exercism report truncates console output to 500 characters and says that it was truncated', () => {
    const { tests } = parsedReport('exercism', [sampleReport(['passed'], { output: '😀'.repeat(400) })])
    expect(String(tests[0]!['output'])).toMatch(/^😀+\nOutput was truncated/u)
    const [first] = parsedReport('exercism', [sampleReport(['passed'], { output: 'x'.repeat(2000) })]).tests
    expect(first!['output']).toHaveLength(500)
  })

  it('uses the top-level error status only if no test ran', () => {
    expect(parsedReport('exercism', samples['a file that cannot be loaded']!)).toMatchObject({
      status: 'error',
      message: 'crashed\ngossip.ts:1:1: Unexpected "}"',
    })
    expect(parsedReport('exercism', samples['a mixture']!)).toMatchObject({ status: 'fail', message: null })
    expect(parsedReport('exercism', samples['all passed']!)).toMatchObject({ status: 'pass', message: null })
  })
})

describe('JUnit XML', () => {
  it.each([...Object.entries(samples), ['two labs', twoLabs] as const])(
    'the JUnit XML report is valid: %s',
    (_what, reports) => {
      expect(validateJunit(write('junit', reports))).toEqual([])
    },
  )

  it('the JUnit XML report is valid even with adversarial text', () => {
    const check = (report: LabReport): void => {
      expect(validateJunit(write('junit', [report]))).toEqual([])
    }
    fc.assert(fc.property(nastyReport, check), cases(100))
  })

  it('uses <failure> for incorrect behavior and <error> for other problems', () => {
    const children = testCases(write('junit', samples['a mixture']!)).map(
      ({ failure, error }) => failure?.['@']?.['type' as never] ?? error?.['@']?.['type' as never] ?? 'passed',
    )
    expect(children).toEqual(['passed', 'failed', 'timed-out', 'crashed', 'missing'])
    expect(testCases(write('junit', samples['zero tests']!))[0]!.error).toBeDefined()
  })

  it.each([
    ['an incorrect count', (xml: string) => xml.replace('failures="1"', 'failures="0"')],
    ['a missing failure element', (xml: string) => xml.replace(/<failure.*?<\/failure>/s, '')],
    ['an unclosed element', (xml: string) => xml.replace('</testsuite>', '')],
    ['an invalid character', (xml: string) => xml.replace('Task 0', 'Task \u0001')],
  ])('fails validation with %s', (_what, damage) => {
    const xml = write('junit', samples['a mixture']!)
    expect(validateJunit(damage(xml))).not.toEqual([])
  })
})

describe('CSV', () => {
  it("writes a row named after the submission's directory, with a column for each task", () => {
    expect(write('csv', samples['a mixture']!).split('\r\n')).toEqual([
      'id,score,max,03-gossip:task-0,03-gossip:task-1,03-gossip:task-2,03-gossip:task-3,03-gossip:task-4,not_passed,graded_at,seeds,key,grader,isolation',
      'ada,10,60,10,0,0,0,0,03-gossip:task-1 failed; 03-gossip:task-2 timed-out; 03-gossip:task-3 crashed; 03-gossip:task-4 missing,' +
        '2026-06-01T14:33:11.123Z,public,,0.1.0,Active protections: a process of its own. ' +
        'Unavailable protections: a user of its own. Not protected against: timing',
      '',
    ])
  })

  it('includes the task columns of all submissions and lists unexpected tasks', () => {
    const csv = csvReport([
      { id: '=cmd()', reports: [sampleReport(['passed'], { unexpected: ['free-points'] })] },
      { id: 'bob', reports: twoLabs },
    ])
    const [header, first, second] = csv.split('\r\n')
    expect(header).toMatch(/^id,score,max,03-gossip:task-0,03-gossip:task-1,07-dht:task-0,not_passed,/)
    expect(first).toMatch(/^'=cmd\(\),10,10,10,,,03-gossip:free-points unexpected,/)
    expect(second).toMatch(/^bob,10,31,10,0,0,03-gossip:task-1 timed-out; 07-dht:task-0 crashed,/)
  })
})

it('the help for peerlab grade mentions every format', () => {
  const help = readFileSync(new URL('../../../../cli/commands/grade.ts', import.meta.url), 'utf8')
  for (const { id } of formats) expect(help).toContain(id)
})

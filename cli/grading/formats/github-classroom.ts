import { renderWithinLimit } from './size-limit.ts'
import { escapeWorkflowCommands, jsonText, type Format } from './format.ts'
import type { Test, ReportSummary } from './summary.ts'

/**
 * The format for GitHub Classroom's grading reporter, which older workflows still use. A step outputs base64-encoded
 * JSON as `result`, and the reporter reads it from an environment variable and prints it to the workflow log.
 *
 * The reporter's notice sums the points, but its table counts passing tests. To make the two agree, we split each task
 * into rows worth the greatest common divisor of all tasks' points. For a failed test, the reporter shows only the name
 * and `test_code`.
 */
export const githubClassroom: Format = {
  id: 'github-classroom',
  title: 'GitHub Classroom grading reporter: JSON, plus a result= line in the GITHUB_OUTPUT file',
  fileName: 'result.json',
  hasStepOutput: true,
  prepare: () => (reports) => {
    const json = renderWithinLimit(reports, maxBytes, (summary) => JSON.stringify(toResult(summary)))
    const stepOutput = `result=${Buffer.from(json).toString('base64')}`
    return { text: jsonText(JSON.parse(json)), stepOutput }
  },
}

/**
 * The whole course needs 500 rows. Beyond this limit, we keep the log short by writing one row per task, so only the
 * notice reflects the points.
 */
const maxRows = 500

/** The JSON is base64-encoded into an environment variable, which Linux limits to 128 KiB. */
const maxBytes = 90_000

function toResult({ tests, max, loadError, isolation }: ReportSummary): object {
  const allPassed = tests.every(({ status }) => status === 'passed')
  const common = tests.reduce((divisor, test) => gcd(divisor, test.max), 0)
  const pointsPerRow = max / common > maxRows ? max : common
  return {
    version: 1,
    status: loadError !== undefined ? 'error' : allPassed ? 'pass' : 'fail',
    max_score: max,
    tests: tests.flatMap((test, i) => toRows(test, pointsPerRow, i > 0 ? '' : isolation)),
  }
}

function toRows(test: Test, pointsPerRow: number, isolation: string): object[] {
  const parts = Math.max(1, Math.round(test.max / pointsPerRow) || 0)
  const message = escapeWorkflowCommands(test.message)
  // The format has no field for sandbox details, so they go in `test_code`.
  const testCodeLines = [`npx peerlab grade ${test.lab}`, isolation.replaceAll('\n', '. '), message].filter(
    (text) => text !== '',
  )
  return Array.from({ length: parts }, (_, part) => ({
    name: part === 0 ? test.name : `${test.name} (${part + 1} of ${parts})`,
    status: statusOf(test),
    score: test.score / parts,
    message: part === 0 ? message : '',
    test_code: part === 0 ? testCodeLines.join('\n') : '',
    filename: '',
    line_no: 0,
    duration: part === 0 ? Math.round(test.seconds * 1000) : 0, // ms
  }))
}

/** Never returns `error`, because the reporter omits the name of a test with that status. */
function statusOf({ status }: Test): 'pass' | 'fail' {
  return status === 'passed' ? 'pass' : 'fail'
}

function gcd(a: number, b: number): number {
  return b === 0 ? a : gcd(b, a % b)
}

import { fitting } from './fitting.ts'
import { forActionsLog, jsonText, type Format } from './format.ts'
import type { Test, Whole } from './tests-of.ts'

/**
 * The reporter of GitHub Classroom, which old workflows still have: a step gives the JSON in base64 as its output
 * `result`, and the reporter reads it from the environment and prints it into the log of the workflow.
 *
 * Its notice adds up the points, and its table counts the tests that passed. So a task is there once for each share of
 * points that all tasks have in common, and both say the same. Of a test that failed it shows the name and `test_code`.
 */
export const githubClassroom: Format = {
  id: 'github-classroom',
  title: "GitHub Classroom's grading reporter: the JSON, and result= in the file that GITHUB_OUTPUT names",
  fileName: 'result.json',
  hasStepOutput: true,
  prepare: () => (reports) => {
    const json = fitting(reports, atMost, (whole) => JSON.stringify(resultOf(whole)))
    const stepOutput = `result=${Buffer.from(json).toString('base64')}`
    return { text: jsonText(JSON.parse(json)), stepOutput }
  },
}

/**
 * All labs of the course together need 240. Points that have less in common are not worth a longer log: then each task is
 * there once, and only the notice has the points.
 */
const mostRows = 400

/** In bytes of JSON. In base64 it goes through an environment variable, and Linux takes at most 128 KiB in one. */
const atMost = 90_000

function resultOf({ tests, max, nothingRan, isolation }: Whole): object {
  const allPassed = tests.every(({ status }) => status === 'passed')
  const common = tests.reduce((divisor, test) => greatestDivisor(divisor, test.max), 0)
  const share = max / common > mostRows ? max : common
  return {
    version: 1,
    status: nothingRan !== undefined ? 'error' : allPassed ? 'pass' : 'fail',
    max_score: max,
    tests: tests.flatMap((test, i) => testsOf(test, share, i > 0 ? '' : isolation)),
  }
}

function testsOf(test: Test, share: number, isolation: string): object[] {
  const parts = Math.max(1, Math.round(test.max / share) || 0)
  const message = forActionsLog(test.message)
  // The format has no place for the isolation.
  const shown = [`npx peerlab grade ${test.lab}`, isolation.replaceAll('\n', '. '), message].filter(
    (text) => text !== '',
  )
  return Array.from({ length: parts }, (_, part) => ({
    name: part === 0 ? test.name : `${test.name} (${part + 1} of ${parts})`,
    status: statusOf(test),
    score: test.score / parts,
    message: part === 0 ? message : '',
    test_code: part === 0 ? shown.join('\n') : '',
    filename: '',
    line_no: 0,
    duration: part === 0 ? Math.round(test.seconds * 1000) : 0, // ms
  }))
}

/** Never `error`: of such a test the reporter leaves out the name. */
function statusOf({ status }: Test): 'pass' | 'fail' {
  return status === 'passed' ? 'pass' : 'fail'
}

function greatestDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestDivisor(b, a % b)
}

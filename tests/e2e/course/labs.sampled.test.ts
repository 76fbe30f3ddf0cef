/** `module check` on our labs, except for the solutions that tests/e2e/browser/labs-* grade in the sandbox. */
import { describe, expect, test } from 'vitest'
import { Grader } from '../../../cli/grading/grader.ts'
import { mistakesOf, validDesignsOf } from '../../../cli/grading/lab/contract-of.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { checkCourse } from '../../../cli/labs/course/check-course.ts'
import { checkMistake } from '../../../cli/labs/course/check-edits.ts'
import { patchedSolution, solutionText } from '../../../cli/labs/starter/solution-text.ts'
import { peerlab } from '../../cli/support/peerlab.ts'
import { findFailures } from '../../support/find-failures.ts'
import { isRelease } from '../../support/sample.ts'

const skipped = ['solution', 'mistakes', 'designs', ...(isRelease ? [] : (['steps', 'rewrites'] as const))] as const

test('"module check 00-hello" passes, and grades every kind of solution', async () => {
  const { code, stdout } = await peerlab(['module', 'check', '00-hello'])
  expect(stdout).toMatch(/reference solution earns[^]*one at a time[^]*is caught[^]*valid design[^]*0 ms timer/)
  expect(code, stdout).toBe(0)
})

test.each(readManifests())('$id: "module check" finds no problem', async (lab) => {
  const findings = await Array.fromAsync(checkCourse([lab], skipped))
  expect(findings.filter(({ problem }) => problem !== undefined)).toEqual([])
  expect(findings.length).toBeGreaterThan(5)
})

// A push leaves out the sandbox and the soak tests, each of which can triple the time.
describe.skipIf(isRelease).each(readManifests())('$id', (lab) => {
  test('the reference solution passes the short tests of every task', async () => {
    const sources = Object.fromEntries(lab.files.map((file) => [file, solutionText(lab.id, file)]))
    expect(await findFailures(lab, sources, 'short')).toEqual([])
  })

  test('the first known-wrong solution is caught', async () => {
    const { problem } = await checkMistake(lab, (await mistakesOf(lab.id))[0], new Grader())
    expect(problem).toBeUndefined()
  })

  test('every patch applies to the reference solution', async () => {
    for (const mistake of await mistakesOf(lab.id)) patchedSolution(lab.id, lab.files, mistake, 'mistakes.ts')
    for (const design of await validDesignsOf(lab.id)) patchedSolution(lab.id, lab.files, design, 'valid-designs.ts')
  })
})

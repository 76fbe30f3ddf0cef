/** A grader failure must never be recorded as a student's grade. */
import { expect, test, vi } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { ClassRuns, type RunResult } from '../support/class-runs.ts'
import { writeFiles } from '../support/class.ts'
import { restoreAfterEach } from '../support/fakes.ts'

restoreAfterEach()

/** Adds a correct submission from Bob, and grades the class with the real grader. */
function grade(runs: ClassRuns): Promise<RunResult> {
  copyDirectory(foldersOf('00-hello').solution, runs.path('in/bob'))
  const request = { submissions: runs.path('in'), out: runs.out, labs: '00-hello', jobs: '1' }
  return runs.run(async (context) => gradeClass(context, await planGrading(request)))
}

const taskOf = (runs: ClassRuns, id: string) => JSON.parse(runs.read(`reports/${id}.json`)).labs[0]?.tasks[0]

test("gives 0 points to a file that overflows the bundler's stack, without affecting later submissions", async () => {
  const runs = new ClassRuns()
  writeFiles(runs.path('in'), { 'ann/hello.ts': `export const Hello = (a) => ${'- '.repeat(10_000)}a` })
  await grade(runs)
  expect([taskOf(runs, 'ann'), taskOf(runs, 'bob')]).toMatchObject([
    { status: 'crashed', message: expect.stringContaining("can't bundle hello.ts: Not enough stack space") },
    { status: 'passed' },
  ])
})

test('assigns no grade if the grader cannot run, and tries again on the next run', async () => {
  const runs = new ClassRuns()
  vi.stubEnv('TMPDIR', runs.path('nowhere'))
  expect(await grade(runs)).toEqual({
    exitCode: 3,
    output: expect.stringContaining("1 lab submission couldn't be graded on this machine"),
  })
  expect(runs.scores).toEqual({ bob: '' })
  vi.unstubAllEnvs()
  await grade(runs)
  expect(taskOf(runs, 'bob')).toMatchObject({ status: 'passed' })
})

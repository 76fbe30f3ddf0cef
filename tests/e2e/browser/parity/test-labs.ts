/** Grades a lab's code once in the sandbox, and compares the browsers and Vitest with that result. */
import { afterAll, describe, expect, test, vi } from 'vitest'
import { Grader } from '../../../../cli/grading/grader.ts'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { passedTasks } from '../../../../cli/grading/report.ts'
import { checkMistake } from '../../../../cli/labs/course/check-edits.ts'
import { StudentWorkspace, taskResults } from '../../../cli/vitest/student-workspace.ts'
import { memoize } from '../../../support/memoize.ts'
import { hasWebKit } from '../../support/webkit.ts'
import { gradeInSandbox, useChromium, useWebKit } from './graders.ts'
import { submissionsOf, type Submission } from './submissions.ts'

/** These send more data than a task allows before its checks can judge them. */
const overLimit = ['01-download/asks-for-all-at-once']

/**
 * Every lab's solution passes in the sandbox and in Chromium. These are also graded elsewhere, and between them they use
 * timers, bytes, cryptography, an incident, the student's own runs, and a challenge.
 */
const representatives = [
  '00-hello',
  '03-gossip',
  '04-partitions-challenge',
  '06c-wire',
  '11-records',
  '15-design',
  '16a-late-blocks',
]

/** Tests one share of the labs, so that several files can split the work. */
export async function testLabs(share: number, shares: number): Promise<void> {
  // These tests grade whole labs, so the browser tests' timeout is too short.
  vi.setConfig({ testTimeout: 900_000 })
  const all = await Promise.all(readManifests().map(submissionsOf))
  const labs = all.toSorted((a, b) => b.mistakes.length - a.mistakes.length).filter((_, i) => i % shares === share - 1)
  const few = labs.filter(({ lab }) => representatives.includes(lab.id))
  const grader = new Grader({ concurrency: 1 })
  const grade = memoize((submission: Submission) => gradeInSandbox(grader, submission))
  afterAll(() => grader.close())

  describe.each(labs)('sandbox: $lab.id', ({ lab, starter, solution, designs, mistakes }) => {
    test('the starter gets a verdict in every task, and earns no points if the lab is required', async () => {
      const { tasks, score } = await grade(starter)
      expect(tasks.filter(({ status }) => status !== 'passed' && status !== 'failed')).toEqual([])
      expect(tasks.map(({ status }) => status)).toContain('failed')
      // The scorecard relies on this to skip an untouched lab.
      if (lab.optional !== true) expect(score).toBe(0)
    })

    test.each([solution, ...designs])('$name passes every task', async (submission) => {
      const report = await grade(submission)
      const failure = report.tasks.find(({ status }) => status !== 'passed')
      expect(passedTasks(report), failure?.message).toEqual(submission.tasks)
    })

    test.each(mistakes)('$name fails $mistake.task with the expected message', async (submission) => {
      const { mistake } = submission
      const { outcomes, tasks } = await grade(submission)
      const { status } = outcomes[mistake.task]
      if (overLimit.includes(`${lab.id}/${mistake.name}`)) {
        expect(status).toBe('error')
        expect((await checkMistake(lab, mistake, grader)).problem).toBeUndefined()
      } else {
        expect(status, tasks[0].message).toBeOneOf(['failed', 'crashed', 'missing'])
        expect(tasks[0].message).toMatch(mistake.says)
      }
    })
  })

  describe('Chromium agrees with the sandbox', () => {
    const chromium = useChromium()

    async function expectAgreement(submission: Submission): Promise<void> {
      expect(await chromium.outcomes(submission), submission.name).toEqual((await grade(submission)).outcomes)
    }

    // Both sides run the same checks, so a sample is enough, except where the way that they run the code matters.
    describe.each(labs)('$lab.id', ({ lab, solution, designs, mistakes }) => {
      const sampledDesigns = representatives.includes(lab.id) ? designs.slice(0, 1) : []
      test.each([solution, ...sampledDesigns])('on $name', expectAgreement)

      test.each([...Map.groupBy(mistakes, ({ mistake }) => mistake.task)])(
        'on the first known-wrong solution of %s, and on those that crash or reach a limit',
        async (task, submissions) => {
          for (const submission of submissions) {
            const { status, rule } = (await grade(submission)).outcomes[task]
            if (submission === submissions[0] || status !== 'failed' || rule === 'run/settles')
              await expectAgreement(submission)
          }
        },
      )
    })
  })

  describe.runIf(hasWebKit)('WebKit', () => {
    const webkit = useWebKit()

    test.each(few)('$lab.id: the solution passes every task', async ({ solution }) => {
      expect(await webkit.passedTasks(solution)).toEqual(solution.tasks)
    })
  })

  describe.each(labs)('Vitest: $lab.id', ({ lab: { id }, starter, solution }) => {
    test('the starter passes the same tasks as in the sandbox', async () => {
      expect(await new StudentWorkspace(id).runTasks(id)).toEqual(taskResults(id, passedTasks(await grade(starter))))
    })

    test.runIf(representatives.includes(id))('the solution passes every task', async () => {
      const workspace = new StudentWorkspace(id)
      workspace.solve(id)
      expect(await workspace.runTasks(id)).toEqual(taskResults(id, solution.tasks))
    })
  })
}

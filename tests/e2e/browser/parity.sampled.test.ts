/** A student who only has a browser must get the grader's verdicts, so both check the same submissions here. */
import { fromLink, Run } from '@peerlab/engine'
import { asReplayed, SubjectRecorder, substituteWith } from '@peerlab/engine/judging'
import { afterAll, describe, expect, test } from 'vitest'
import { Grader } from '../../../cli/grading/grader.ts'
import { loadScript } from '../../../cli/grading/lab/load-script.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { passedTasks } from '../../../cli/grading/report.ts'
import { solutionText } from '../../../cli/labs/starter/solution-text.ts'
import { dirWith } from '../../cli/support/class.ts'
import { memoize } from '../../support/memoize.ts'
import { isRelease, sample } from '../../support/sample.ts'
import { hasWebKit } from '../support/webkit.ts'
import { gradeInSandbox, useChromium, useWebKit } from './parity/graders.ts'
import { ownCases } from './parity/own-cases.ts'
import { replayCases } from './parity/replay-cases.ts'
import { submissionOf, submissionsOf, type Submission } from './parity/submissions.ts'

const runsWebKit = isRelease && hasWebKit

const own = sample(ownCases, (_, i) => i % 4 === 0).map(
  ({ name, lab: id = '00-hello', top = '', perNode = '', helpers, ...expected }, index) => {
    const lab = findManifest(id)
    const main = `${solutionText(id, lab.files[0]).replace('this.#host = host', `$&; ${perNode}`)};\n${top}`
    // One task shows how the code is treated, but WebKit can only run them all, so it gets one case from a longer lab.
    const isInWebKit = runsWebKit && (id === '00-hello' || index === 0)
    const tasks = isInWebKit ? undefined : [lab.tasks[0].id]
    return { ...submissionOf(lab, name, { [lab.files[0]]: main, ...helpers }, tasks), ...expected, isInWebKit }
  },
)

const grader = new Grader({ concurrency: 1 })
const grade = memoize((submission: Submission) => gradeInSandbox(grader, submission))
afterAll(() => grader.close())

/** Runs a spec as `peerlab run` does, and records the calls into the code. */
async function replayInProcess({ lab, files }, spec) {
  const createSubject = await loadScript(dirWith(files), lab.files[0])
  const { subject, operations } = new SubjectRecorder(await createSubject(spec), { keepOperations: true })
  const run = new Run(spec, { substitute: substituteWith(asReplayed(subject, spec), { class: lab.exports[0] }) })
  run.finish()
  return { operations, fingerprint: run.session.simulation.fingerprint }
}

describe('Chromium agrees with the sandbox', () => {
  const chromium = useChromium()

  test.each(own)('$lab.id: $name', async (submission) => {
    const task = submission.tasks[0]
    const outcome = (await grade(submission)).outcomes[task]
    expect(await chromium.outcomes({ ...submission, tasks: [task] })).toEqual({ [task]: outcome })
    expect(outcome.status === 'passed').toBe(submission.earnsPoints)
    expect(outcome.status === 'error').toBe(submission.endsInError === true)
  })

  // The release tests do this for every lab, in labs-*.
  test.skipIf(isRelease).each(['00-hello', '04-partitions-challenge'])(
    '%s: the solution passes, and the first known-wrong solution fails',
    async (id) => {
      const { solution, mistakes } = await submissionsOf(findManifest(id))
      for (const submission of [solution, mistakes[0]]) {
        const report = await grade(submission)
        expect(await chromium.outcomes(submission), submission.name).toEqual(report.outcomes)
        expect(passedTasks(report), submission.name).toEqual(submission === solution ? solution.tasks : [])
      }
    },
  )

  test.each(sample(replayCases, (_, i) => i === 1))(
    'the replay of $name is the run that the grader judged',
    async ({ task, changes, flags }) => {
      const lab = findManifest('03-gossip')
      const source = changes.reduce((text, change) => text.replaceAll(...change), solutionText(lab.id, 'gossip.ts'))
      const submission = submissionOf(lab, '', { 'gossip.ts': source }, [task])
      let judged
      const { outcomes } = await gradeInSandbox(grader, submission, (_, run) => (judged = run.operations))
      expect(await chromium.outcomes(submission)).toEqual(outcomes)

      const spec = fromLink(outcomes[task].replay)
      expect({ together: spec.together, mergesTimers: spec.mergesTimers }).toEqual(flags)
      const { operations } = await replayInProcess(submission, spec)
      expect(operations.slice(0, judged.length)).toEqual(judged)

      // Beyond 64 nodes, the seed decides which of them share a copy.
      for (const each of [spec, { ...spec, actions: undefined, parameters: { style: 'gossip', size: 100 } }])
        expect(await chromium.fingerprint(submission, each)).toBe((await replayInProcess(submission, each)).fingerprint)
    },
  )
})

describe.runIf(runsWebKit)('WebKit agrees with the sandbox', () => {
  const webkit = useWebKit()

  test.each(own.filter(({ isInWebKit }) => isInWebKit))('$lab.id: $name', async (submission) => {
    expect(await webkit.passedTasks(submission)).toEqual(passedTasks(await grade(submission)))
  })
})

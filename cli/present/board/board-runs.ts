/** Makes the runs behind the lab board's diagrams. They belong in a worker, whose exit stops the grader. */
import type { FailureDiagram, Mistake } from '@peerlab/engine/judging'
import type { SubmittedFiles } from '../../../compiler/labs/lab-code.ts'
import type { RuleExample } from '../../../stage/board/rule-cards.ts'
import type { CodePreview, FailingTask } from '../../../stage/protocol/lab-board.ts'
import { Grader } from '../../grading/grader.ts'
import { mistakesOf } from '../../grading/lab/contract-of.ts'
import { findManifest, type Manifest } from '../../grading/lab/manifest.ts'
import type { TaskVerdict } from '../../grading/report.ts'
import { callTimeoutMs } from '../../labs/lab-checker.ts'
import { patchedSolution } from '../../labs/starter/solution-text.ts'
import { writeUpload } from '../workers/write-upload.ts'
import { toPreview } from './code-preview.ts'

const totalTimeoutMs = 60_000
const grader = new Grader({ concurrency: 1 })
const mistakeRuns = new Map<string, TaskVerdict | undefined>()

/** Runs the lab's known-wrong solutions, starting with the task's own, until one breaks the rule. */
export async function findExample(lab: string, { task, rule }: FailingTask): Promise<RuleExample | undefined> {
  const mistakes = (await mistakesOf(lab)).toSorted((a, b) => Number(b.task === task) - Number(a.task === task))
  // A run can fail to settle for different reasons in each task, so its example has to come from the same one.
  const candidates = rule === 'run/settles' ? mistakes.map((mistake) => ({ ...mistake, task })) : mistakes
  for (const mistake of candidates) {
    const { details, diagram } = (await runMistake(lab, mistake)) ?? {}
    if (details === undefined || details.rule !== rule || diagram === undefined) continue
    // A title that starts with a function's name keeps its case.
    const requirement = details.explanation.property?.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase())
    return { requirement, diagram: withoutSpoilers(diagram) }
  }
  return undefined
}

/** Returns the ID of the rule that the known-wrong solution with this name breaks. */
export async function findBrokenRule(lab: string, name: string): Promise<string | undefined> {
  const mistake = (await mistakesOf(lab)).find((each) => each.name === name)!
  return (await runMistake(lab, mistake))?.details?.rule
}

export async function previewCode(lab: string, files: SubmittedFiles): Promise<CodePreview> {
  const manifest = findManifest(lab)
  return toPreview(manifest, files, await findFirstFailure(manifest, files))
}

export function mistakeFiles({ id, files }: Manifest, mistake: Mistake): SubmittedFiles {
  const patched = patchedSolution(id, files, mistake, 'mistakes.ts')
  return Object.fromEntries(Array.from(patched, ([name, { text }]) => [name, text]))
}

/** Each known-wrong solution runs only once per task. */
async function runMistake(lab: string, mistake: Mistake): Promise<TaskVerdict | undefined> {
  const manifest = findManifest(lab)
  const tasks = manifest.tasks.filter(({ id }) => id === mistake.task)
  const key = `${lab} ${mistake.name} ${mistake.task}`
  if (!mistakeRuns.has(key))
    mistakeRuns.set(key, await findFirstFailure({ ...manifest, tasks }, mistakeFiles(manifest, mistake)))
  return mistakeRuns.get(key)
}

/** Resolves to undefined if all of the manifest's tasks pass. */
async function findFirstFailure(manifest: Manifest, files: SubmittedFiles): Promise<TaskVerdict | undefined> {
  using folder = writeUpload(files)
  const found = new AbortController()
  let failure: TaskVerdict | undefined
  const report = await grader.grade(manifest, {
    folder: folder.path,
    diagrams: true,
    stopOnSandboxLoss: true,
    timeout: callTimeoutMs,
    totalTimeout: totalTimeoutMs,
    signal: found.signal,
    onVerdict: (verdict) => {
      if (verdict.status === 'passed') return
      failure ??= verdict
      if (verdict.task !== manifest.tasks.at(-1)!.id) found.abort()
    },
  })
  // Code that doesn't load has a report, but no verdicts.
  const failedTask = report.tasks.find(({ status }) => status !== 'passed')
  return failure ?? (failedTask && { ...failedTask, task: failedTask.id })
}

/** Keeps what the run did. The other fields name the solution's lines and variables, or suggest the fix. */
function withoutSpoilers({ sentence, headline, setting, comparison, figure }: FailureDiagram): FailureDiagram {
  const text = { sentence, setting, ...(headline !== undefined && { headline }), ...(comparison && { comparison }) }
  if (figure === undefined) return text
  if (figure.kind !== 'sequence') return { ...text, figure }
  return { ...text, figure: { ...figure, events: figure.events.map(({ change: _change, ...event }) => event) } }
}

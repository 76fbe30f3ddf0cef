/** Grades edited copies of a lab's reference solution: the known-wrong ones must fail, and the valid ones must pass. */
import {
  formatExplanation,
  hasPlace,
  toExplanation,
  type Finding,
  type Mistake,
  type Rewrite,
  type ValidDesign,
  type Verdict,
} from '@peerlab/engine/judging'
import type { Grader } from '../../grading/grader.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { withOrigins, type DerivedFiles } from '../starter/derived-file.ts'
import { patchedSolution, solutionText } from '../starter/solution-text.ts'
import { commandLabels, findTimeout, gradeDerived, judgeLab, withLoadedCode } from './grade-derived.ts'

export async function checkMistake(
  manifest: Manifest,
  mistake: Mistake,
  grader: Grader,
): Promise<{ readonly problem: string | undefined; readonly warning?: string | undefined }> {
  const { id } = manifest
  const { task, says } = mistake
  const advice = `Update its changes in solutions/${id}/mistakes.ts.`
  let files: DerivedFiles
  try {
    files = patchedSolution(id, manifest.files, mistake, 'mistakes.ts')
  } catch (error) {
    return { problem: `${(error as Error).message}\n${advice}` }
  }
  const timeout = await findTimeout(manifest, files, grader, task)
  if (timeout !== undefined)
    return { problem: says.test(timeout) ? undefined : `task ${task} doesn't finish: ${timeout}` }
  const verdicts = await gradeDerived(manifest, files, task)
  if (typeof verdicts === 'string') return { problem: `${verdicts}\n${advice}` }
  const [verdict] = verdicts
  if (verdict === undefined) return { problem: `the lab has no checks for task ${task}` }
  if (verdict.status === 'passed') return { problem: `task ${task} passes despite the bug` }
  const explanation = toExplanation(verdict.finding, { lab: id, task })
  if (says.test(formatExplanation(explanation))) return { problem: undefined, warning: checkPlace(verdict.finding) }
  const details = withOrigins(formatExplanation(explanation, commandLabels), files)
  return { problem: `the failure message from ${task} doesn't match the "says" pattern: ${details}` }
}

/** Returns advice for the author if a failure gives students nothing to look at. */
function checkPlace(finding: Finding): string | undefined {
  if (hasPlace(finding)) return undefined
  return (
    `the failure of "${finding.property}" has no place in the run, so students get no diagram and no line.\n` +
    'Write the property with each(), or add ...stalledAt(evidence, node, { message }) to its violation.'
  )
}

export async function checkValidDesign(
  manifest: Manifest,
  design: ValidDesign,
  grader: Grader,
): Promise<string | undefined> {
  const { id } = manifest
  const advice = `Update its changes in solutions/${id}/valid-designs.ts.`
  let files: DerivedFiles
  try {
    files = patchedSolution(id, manifest.files, design, 'valid-designs.ts')
  } catch (error) {
    return `${(error as Error).message}\n${advice}`
  }
  const timeout = await findTimeout(manifest, files, grader)
  if (timeout !== undefined) return `it doesn't finish: ${timeout}`
  const verdicts = await gradeDerived(manifest, files)
  if (typeof verdicts === 'string') return `${verdicts}\n${advice}`
  return describeFailure(manifest, verdicts, 'Loosen the check, or state its rule in the task and remove this design.')
}

/** Call this only if the reference solution passes, because this doesn't try it in the sandbox first. */
export async function checkRewrite(manifest: Manifest, rewrite: Rewrite): Promise<string | undefined> {
  const texts = manifest.files.map((file) => [file, solutionText(manifest.id, file)] as const)
  const verdicts = await withLoadedCode(manifest, texts, (load) =>
    judgeLab(manifest, async (options) => rewrite.apply(await load(options))),
  )
  return describeFailure(manifest, verdicts, rewrite.advice)
}

function describeFailure({ id }: Manifest, verdicts: readonly Verdict[], advice: string): string | undefined {
  const failed = verdicts.find((verdict) => verdict.status !== 'passed')
  if (failed === undefined) return undefined
  const message = formatExplanation(toExplanation(failed.finding, { lab: id }), commandLabels)
  return `task ${failed.task} fails:\n${message}\n${advice}`
}

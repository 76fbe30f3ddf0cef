import type { RunSpec } from '@peerlab/engine'
import { UsageError } from '../../shared/failure.ts'

/** Expands the lab's name to its full ID, and throws if the lab doesn't belong to this scenario. */
export async function resolveLab(spec: RunSpec): Promise<RunSpec> {
  if (spec.lab === undefined) return spec
  const { requireLab } = await import('../../labs/resolve-lab.ts')
  const { id, scenario, choosesRuns } = requireLab(spec.lab)
  if (choosesRuns) {
    throw new UsageError(
      `Lab ${id} can't be used with --lab, because its code selects runs instead of implementing a protocol.`,
      `To check it, run: npx peerlab lab check ${id}`,
    )
  }
  if (scenario === spec.scenario) return { ...spec, lab: id }
  throw new UsageError(
    `Lab ${id} doesn't work with scenario "${spec.scenario}".`,
    `Use "${scenario}" instead: npx peerlab run ${scenario} --seed ${spec.seed} --lab ${id}`,
  )
}

/** Whether the run uses a lab in which some task hasn't passed a check on the current code. */
export async function hasOpenTasks({ lab }: RunSpec): Promise<boolean> {
  if (lab === undefined) return false
  const { findManifest } = await import('../../grading/lab/manifest.ts')
  const { isComplete } = await import('../../labs/next-step.ts')
  const { outdatedPasses } = await import('../../labs/outdated.ts')
  const { ProgressFile } = await import('../../labs/progress.ts')
  const manifest = findManifest(lab)
  const progress = new ProgressFile().bestOf(lab)
  return !isComplete(manifest, progress) || outdatedPasses(manifest, progress) !== undefined
}

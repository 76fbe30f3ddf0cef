import type { RunSpec } from '@peerlab/engine'
import { WrongUse } from '../../shared/failure.ts'

/** The lab's full id; it must be one of this scenario. */
export async function withLab(spec: RunSpec): Promise<RunSpec> {
  if (spec.lab === undefined) return spec
  const { namedLab } = await import('../../labs/asked-lab.ts')
  const { id, scenario, choosesRuns } = namedLab(spec.lab)
  if (choosesRuns) {
    throw new WrongUse(
      `The code of lab ${id} does not run in a scenario: it chooses runs.`,
      `To check them: npx peerlab lab check ${id}`,
    )
  }
  if (scenario === spec.scenario) return { ...spec, lab: id }
  throw new WrongUse(
    `The code of lab ${id} does not run in ${spec.scenario}.`,
    `It runs in ${scenario}: npx peerlab run ${scenario} --seed ${spec.seed} --lab ${id}`,
  )
}

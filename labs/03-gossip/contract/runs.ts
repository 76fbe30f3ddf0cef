/** The runs that the tasks and the search share. */
import type { RunSpec } from '@peerlab/engine'
import { act } from '@peerlab/engine/judging'

export function run(seed: number, parameters: { readonly [name: string]: unknown }): RunSpec {
  return { scenario: 'gossip', seed, parameters: { repairRounds: 0, ...parameters } }
}

/**
 * Publishes from the given nodes in turn. Using several rumors catches code that handles only the first one correctly.
 */
export function withPublishers(spec: RunSpec, nodes: readonly number[], interval = 1000): RunSpec {
  const { parameters } = spec
  return {
    ...spec,
    parameters: { ...parameters, rumors: 0 },
    actions: nodes.map((node, i) => act(interval * i, 'publish', { node })),
  }
}

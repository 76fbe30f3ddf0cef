/** The runs that the tasks and the search share. */
import type { RunSpec } from '@peerlab/engine'

/** Places each item on one node and queries all items equally often, so that walks are long. */
export function run(seed: number, parameters: { readonly [name: string]: unknown }): RunSpec {
  const defaults = { size: 16, items: 10, copies: 1, popularity: 0, walkers: 3, searches: 3, interval: 3000 }
  return { scenario: 'search', seed, parameters: { way: 'walkers', ...defaults, ...parameters } }
}

/**
 * Counts the synchronous rounds needed to reach every node in a complete graph.
 * Push: Pittel, "On spreading a rumor", 1987 (log2 n + ln n + O(1)).
 * Push-pull: Karp et al., "Randomized rumor spreading", 2000.
 * The expected values are means from an independent Monte Carlo simulation of this exact model.
 */
import { test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectPublished, isFull, onlyInFull, seeds } from './results.ts'

function rounds(size: number, seed: number, style: { readonly [name: string]: unknown }): number {
  const parameters = { size, topology: 'complete', fanout: 1, timing: 'rounds', ...style }
  return finished('gossip', seed, parameters).world.measures()['rounds']!
}

const sizes = [
  { size: 1000, push: 18.04, pushPull: 9.15, sampled: 50 },
  { size: 10_000, push: 23.76, pushPull: 11.61, sampled: 6 },
  { size: 100_000, push: 29.18, pushPull: 13.97, sampled: 0 },
]
onlyInFull(...['push', 'push-pull'].map((style) => `${style} rounds, n = 100000`))

for (const { size, push, pushPull, sampled } of sizes.filter((each) => isFull || each.sampled > 0)) {
  test(`push reaches ${size} nodes in ${push} rounds (Pittel 1987)`, () => {
    const measured = seeds(200, sampled).map((seed) => rounds(size, seed, { style: 'rumor', stop: 'never' }))
    expectPublished(
      { quantity: `push rounds, n = ${size}`, source: 'Pittel 1987', published: push, tolerance: 0.3 },
      measured,
    )
  })

  test(`push-pull reaches ${size} nodes in ${pushPull} rounds (Karp et al. 2000)`, () => {
    const measured = seeds(200, sampled).map((seed) => rounds(size, seed, { style: 'push-pull' }))
    expectPublished(
      { quantity: `push-pull rounds, n = ${size}`, source: 'Karp et al. 2000', published: pushPull, tolerance: 0.15 },
      measured,
    )
  })
}

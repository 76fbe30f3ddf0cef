/**
 * Measures the surviving viewers' mean loss when 2% of viewers fail at once and the overlay isn't repaired. It compares
 * one binary tree (Chu, Rao, and Zhang, "A case for end system multicast", 2000) with 16 interior-node-disjoint trees
 * of fanout 16 (Castro et al., "SplitStream", SOSP 2003).
 *
 * The source never fails. It has one child in the binary tree and 16 per stripe. With one child per stripe, each path
 * would have one more viewer on it.
 */
import { expect, test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectPublished, seeds } from './results.ts'

const source = 'Monte Carlo simulation of SplitStream trees'

/** Streams a single frame, produced after the failures. */
const singleFrame = { failures: 0.02, failAt: 0, latency: 1, jitter: 0, buffer: 40, duration: 1040 }

function runs(parameters: object, seeds: readonly number[]): { loss: number; resting: number; most: number }[] {
  return seeds.map((seed) => {
    const run = finished('live-stream', seed, { ...singleFrame, ...parameters })
    const { loss, resting } = run.world.measures() as { loss: number; resting: number }
    const { screens } = run.world.overview!() as unknown as { screens: (readonly number[] | null)[] }
    const missing = screens.slice(1).flatMap((each) => (each === null ? [] : [each.length]))
    return { loss, resting, most: Math.max(...missing) }
  })
}

test('a binary tree of 4,095 viewers loses 18.3% of the stream, and half of its viewers upload nothing', () => {
  const results = runs({ way: 'tree', size: 4096 }, seeds(1500, 10))
  const quantity = 'live stream, 2% of viewers fail: loss in a binary tree'
  expectPublished(
    { quantity, source, published: 0.183, tolerance: 0.01 },
    results.map(({ loss }) => loss),
  )
  const [idle] = runs({ way: 'tree', size: 4096, failures: 0 }, [0])
  const resting = 'live stream: viewers in a binary tree that upload nothing'
  expectPublished({ quantity: resting, source, published: 0.5, tolerance: 0.001 }, [idle!.resting])
})

test('viewers lose 3.9% of a stream that is striped across 16 trees, and no viewer loses a whole frame', () => {
  const results = runs({ way: 'stripes', size: 4097, sourceFanout: 16 }, seeds(100, 5))
  const quantity = 'live stream, 2% of viewers fail: loss in 16 trees'
  expectPublished(
    { quantity, source, published: 0.039, tolerance: 0.01 },
    results.map(({ loss }) => loss),
  )
  expect(Math.max(...results.map(({ most }) => most))).toBeLessThan(16)
})

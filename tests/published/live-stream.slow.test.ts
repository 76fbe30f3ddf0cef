/**
 * A live stream when 2 % of the viewers fail at once and nobody repairs, the mean over those who are left. One binary tree,
 * as in Chu, Rao, Zhang, "A case for end system multicast", 2000; and 16 stripes in 16 trees with fan-out 16, each viewer
 * an inner node of one, as in Castro et al., "SplitStream", SOSP 2003. The source itself does not fail. It sends the tree
 * once, and each stripe to 16 viewers; if it sends each stripe only once too, there is one more viewer on the way.
 */
import { Run } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { expectPublished, seeds } from './results.ts'

const source = 'Monte Carlo on the trees of SplitStream'

/** One picture, made after the failures. */
const once = { failures: 0.02, failAt: 0, latency: 1, jitter: 0, buffer: 40, duration: 1040 }

function runs(parameters: object, seeds: readonly number[]): { loss: number; resting: number; most: number }[] {
  return seeds.map((seed) => {
    const run = new Run({ scenario: 'live-stream', seed, parameters: { ...once, ...parameters } })
    run.finish()
    const { loss, resting } = run.world.measures() as { loss: number; resting: number }
    const { screens } = run.world.overview!() as unknown as { screens: (readonly number[] | null)[] }
    const missing = screens.slice(1).flatMap((each) => (each === null ? [] : [each.length]))
    return { loss, resting, most: Math.max(...missing) }
  })
}

test('one tree of 4,095 viewers loses 18.3 % of the stream, and half of them upload nothing', () => {
  const seen = runs({ way: 'tree', size: 4096 }, seeds(1500, 10))
  const quantity = 'live stream, 2 % of the viewers fail: loss in a binary tree'
  expectPublished(
    { quantity, source, published: 0.183, tolerance: 0.01 },
    seen.map(({ loss }) => loss),
  )
  const [idle] = runs({ way: 'tree', size: 4096, failures: 0 }, [0])
  const resting = 'live stream: viewers of a binary tree who upload nothing'
  expectPublished({ quantity: resting, source, published: 0.5, tolerance: 0.001 }, [idle!.resting])
})

test('sixteen thin trees lose 3.9 %, and nobody loses the whole picture', () => {
  const seen = runs({ way: 'stripes', size: 4097, sourceFanout: 16 }, seeds(100, 5))
  const quantity = 'live stream, 2 % of the viewers fail: loss in 16 trees'
  expectPublished(
    { quantity, source, published: 0.039, tolerance: 0.01 },
    seen.map(({ loss }) => loss),
  )
  expect(Math.max(...seen.map(({ most }) => most))).toBeLessThan(16)
})

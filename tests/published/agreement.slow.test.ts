/** Agreement by asking around, and payments over channels that nobody can look into. */
import { deriveStream } from '@peerlab/engine'
import { runSnowball } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import { measured, sharedRun } from '../support/scenario-runs.ts'
import { expectPublished, isFull, onlyInFull, seeds } from './results.ts'

test.each([
  [100, 26],
  [1000, 30],
  [10_000, 35],
])('Snowball: %d nodes that toss a coin first decide in round %d', (size, published) => {
  const quantity = `Snowball, n = ${size}: mean round of decision`
  // In a large network the time until chance tips it varies much.
  if (size > 1000 && !isFull) return onlyInFull(quantity)
  const runs = seeds(100, 20).map((seed) => runSnowball({ size }, deriveStream(seed, 'snowball')))
  expect(runs.every(({ isUnanimous }) => isUnanimous)).toBe(true)
  expectPublished(
    { quantity, source: 'model of Avalanche, 2019; K = 20, α = 15, β = 20', published, tolerance: 2 },
    runs.map(({ meanRound }) => meanRound),
  )
})

test('payments of half a channel over four channels arrive once in sixteen times', () => {
  const shares = seeds(200, 12).map((seed) => measured(sharedRun('payment-channels', seed, { attempts: 1 }), 'first'))
  const quantity = 'success rate of a payment of half the channel capacity over 4 hops'
  const source = '(1 − 1/2)⁴; uniform balances as in Pickhardt and Richter 2021'
  expectPublished({ quantity, source, published: 1 / 16, tolerance: 0.01 }, shares)
})

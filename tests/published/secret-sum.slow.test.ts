/**
 * Sums over secrets by additive shares: everybody gives a share to everybody and tells its partial sum, and one member who
 * drops out between the two takes the sum along. Counted, and 1 - 0.99^n.
 */
import { test } from 'vitest'
import { finished, measured, sharedRun } from '../support/scenario-runs.ts'
import { expectExact, expectProbability, isFull } from './results.ts'

test('ten members find the sum of their secrets with 90 shares and 90 partial sums', () => {
  const run = finished('secret-sum', 1, { size: 10, dropout: 0, rounds: 1 })
  const secrets = (run.world.overview!() as { readonly secrets: readonly number[] }).secrets
  const isExact = measured(run, 'sum') === secrets.reduce((sum, secret) => sum + secret, 0)
  expectExact(
    { quantity: 'sum over the secrets of 10 members, by additive shares', source: '2 n (n - 1)' },
    { messages: measured(run, 'messages'), isExact },
    { messages: 180, isExact: true },
  )
})

test('of 100 members somebody is missing in most rounds, and the sum with them', () => {
  const rounds = isFull ? 3000 : 15
  const parameters = { size: 100, dropout: 0.01, rounds }
  const lost = Math.round(rounds * measured(sharedRun('secret-sum', 1, parameters), 'lost'))
  expectProbability(
    {
      quantity: 'sum over secrets, 100 members, 1 % drop out: rounds without a sum',
      source: '1 - 0.99^100',
      published: 0.634,
      seeds: 1,
    },
    Array.from({ length: rounds }, (_, round) => (round < lost ? 1 : 0)),
  )
})

/** Tests secret sharing and how secure aggregation handles dropouts. */
import { deriveStream } from '@peerlab/engine'
import { combineShares, splitSecret } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../../support/scenario-runs.ts'

const runWith = (parameters: object = {}, actions: ReturnType<typeof act>[] = []) =>
  finished('secret-sum', 2, { dropout: 0, rounds: 3, ...parameters }, actions)
const modulus = 101
const randomAt = (draw: number) => deriveStream(draw, 'shares')

test.each([
  { count: 5, needed: 5 },
  { count: 6, needed: 4 },
  { count: 6, needed: 1 },
])('with $needed-of-$count secret sharing, adding the shares of two secrets yields shares of their sum', (given) => {
  const sharing = { ...given, modulus }
  const mine = splitSecret(30, sharing, randomAt(1))
  const yours = splitSecret(45, sharing, randomAt(2))
  const sums = mine.map((share, index) => [index, (share + yours[index]!) % modulus] as const).reverse()
  expect(combineShares(new Map(sums.slice(0, given.needed)), sharing)).toBe(75)
  expect(combineShares(new Map(sums.slice(1, given.needed)), sharing)).toBeUndefined()
})

test('a single share is uniformly distributed regardless of the secret when the threshold requires more shares', () => {
  for (const needed of [2, 3]) {
    for (const secret of [0, 6]) {
      const counts = new Array<number>(7).fill(0)
      for (let draw = 0; draw < 1400; draw++)
        counts[splitSecret(secret, { count: 3, needed, modulus: 7 }, randomAt(draw))[needed - 2]!]!++
      expect(Math.min(...counts)).toBeGreaterThan(150)
    }
  }
})

test('computes the correct total with one share and one partial sum per ordered pair of members', () => {
  const run = runWith({ rounds: 1 })
  const salaries = Array.from({ length: 6 }, (_, node) => (run.world.inspect(node) as { secret: number }).secret)
  expect(measured(run, 'sum')).toBe(salaries.reduce((sum, each) => sum + each, 0))
  expect(measured(run, 'messages')).toBe(2 * 6 * 5)
})

test('a round fails when one member drops out under additive sharing, but not under sharing with a two-thirds threshold', () => {
  const crash = [act(400, 'crash', { node: 3 })]
  expect(measured(runWith({}, crash), 'lost')).toBe(1)
  const sums = [[], crash].map((actions) => measured(runWith({ needed: 'two-thirds', rounds: 1 }, actions), 'sum'))
  expect(sums[1]).toBe(sums[0]) // The member distributed its shares before it crashed.
  expect(measured(runWith({ needed: 'two-thirds' }, crash), 'sum')).toBeLessThan(sums[0]!)
  expect(measured(runWith({}, [...crash, act(1300, 'restart', { node: 3 })]), 'lost')).toBeCloseTo(2 / 3)
})

test('ignores malformed shares and partial sums', () => {
  const malformed = [
    { type: 'share', round: 0, value: -1 },
    { type: 'share', round: 0, value: 0.5 },
    { type: 'partial-sum', round: 0, value: 5 },
    { type: 'partial-sum', round: 0, value: 5, without: [9] },
    { type: 'share', round: 7, value: 5 },
  ].map((message) => act(900, 'inject', { from: 1, to: 2, message }))
  expect(measured(runWith({}, malformed), 'lost')).toBe(0)
})

import { expect, test } from 'vitest'
import { deriveStream } from '@peerlab/engine'
import { doubleSpendOdds, selfishRevenue } from '@peerlab/engine/measures'
import { isMined, publicBlocks } from '../../../slides/13-chains/figures/forged-branch.ts'
import { leakingSide } from '../../../slides/13-chains/figures/leaking-side.ts'
import { PrivateFork } from '../../../slides/13-chains/figures/private-fork.ts'
import { Purchase } from '../../../slides/13-chains/figures/purchase.ts'
import { race, reorgHeight } from '../../../slides/13-chains/figures/secret-race.ts'

test.each([1, 2, 6])('races against %i confirmations succeed as often as the formula says', (confirmations) => {
  const random = deriveStream(1)
  const heights = Array.from({ length: 4000 }, () => reorgHeight(race(random, 0.3, 40), confirmations))
  const wins = heights.filter((height) => height >= 0).length / heights.length
  expect(Math.abs(wins - doubleSpendOdds({ share: 0.3, confirmations }))).toBeLessThan(0.02)
})

test('both public blocks have a proof of work', () => {
  expect(publicBlocks.map(isMined)).toEqual([true, true])
})

test('publishing a longer branch before the merchant ships steals nothing', () => {
  const purchase = new Purchase(0)
  purchase.fork.mine('yours')
  purchase.publish()
  expect(purchase.outcome).toBe('too early')
})

test('a pool that publishes when a race leaves it one ahead earns what Eyal and Sirer predict', () => {
  const random = deriveStream(1)
  const fork = new PrivateFork()
  for (let i = 0; i < 3000; i++) {
    const isRacing = fork.tips.yours !== fork.tips.public
    fork.mine(random.chance(0.4) ? 'yours' : 'public')
    if (fork.lead < 0) fork.abandon()
    else if (isRacing && fork.lead === 1) fork.publish()
  }
  const { rewards } = fork
  expect(rewards.filter((branch) => branch === 'yours').length / rewards.length).toBeCloseTo(selfishRevenue(0.4, 0), 1)
})

test.each([
  [13, 7],
  [10, 21],
])('%i of 20 validators finalize on day %i, as in the finality scenario', (voters, day) => {
  expect(leakingSide(voters, day - 1).isFinal).toBe(false)
  expect(leakingSide(voters, day).isFinal).toBe(true)
})

test('the leak stops once a side is final', () => {
  expect(leakingSide(13, 21)).toEqual(leakingSide(13, 7))
})

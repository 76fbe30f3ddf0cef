/** Checks formulas against exhaustive enumeration or against the values printed in their sources. */
import { deriveStream } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { poissonDurability, repairTraffic } from '../../../engine/measures/coded-storage.ts'
import { allocateReplicas } from '../../../engine/measures/copy-placement.ts'
import { estimateBotnetSize, rendezvousFraction } from '../../../engine/measures/domain-list.ts'
import { firstSpyOdds, memberSpyOdds } from '../../../engine/measures/first-spy.ts'
import {
  finalResidue,
  flashCrowdTime,
  honestAnswerOdds,
  logistic,
  logisticTime,
  steadySwarmTime,
} from '../../../engine/measures/formulas.ts'
import { epochsToFinality, leakedStake, votingShare } from '../../../engine/measures/inactivity-leak.ts'
import { doubleSpendOdds, selfishRevenue, whitePaperOdds } from '../../../engine/measures/mining-odds.ts'
import { adaptiveReplication } from '../../../engine/measures/quorum-odds.ts'
import { framesPerHour } from '../../../engine/measures/radio.ts'
import { recordSurvival } from '../../../engine/measures/record-odds.ts'
import { runSnowball } from '../../../engine/measures/snowball.ts'
import { WeightedChoice } from '../../../engine/measures/weighted-choice.ts'
import { cases, fc } from '../../support/fast-check.ts'

const range = (length: number): number[] => Array.from({ length }, (_, i) => i)

/** Returns the fraction of `count`-element subsets of `total` items that include one of the first `marked` items. */
function shareWithMarked(total: number, marked: number, count: number): number {
  const subsets = range(2 ** total).filter((subset) => range(total).filter((i) => (subset >> i) & 1).length === count)
  return subsets.filter((subset) => (subset & (2 ** marked - 1)) > 0).length / subsets.length
}

test('the odds of sampling a marked item without replacement match exhaustive enumeration', () => {
  for (const total of [1, 3, 6]) {
    for (const marked of range(total + 1)) {
      for (const count of range(total + 1)) {
        const share = shareWithMarked(total, marked, count)
        expect(honestAnswerOdds(total, total - marked, count)).toBeCloseTo(share, 12)
        if (count > 0) expect(rendezvousFraction({ names: total, tried: count }, marked, 1)).toBeCloseTo(share, 12)
      }
    }
  }
  expect(rendezvousFraction({ names: 5, tried: 2 }, 2, 2)).toBeCloseTo(1 - 0.3 ** 2, 12)
  expect(estimateBotnetSize({ names: 50_000, tried: 500 }, 100, 7_000)).toBe(7000)
  for (const wrong of [
    { names: 5, tried: 6 },
    { names: 5, tried: 0 },
  ])
    expect(() => rendezvousFraction(wrong, 1, 1)).toThrow()
  expect(recordSurvival(0.25, 2)).toBeCloseTo(1 - 0.75 ** 2, 12)
})

test('double-spend probabilities match the tables by Nakamoto and Rosenfeld', () => {
  const printed = [1, 0.2045873, 0.0509779, 0.0131722, 0.0034552, 0.0009137]
  for (const [confirmations, odds] of printed.entries()) {
    expect(whitePaperOdds({ share: 0.1, confirmations })).toBeCloseTo(odds, 7)
  }
  const counted = [1, 0.2, 0.056, 0.01712, 0.00546]
  for (const [confirmations, odds] of counted.entries()) {
    expect(doubleSpendOdds({ share: 0.1, confirmations })).toBeCloseTo(odds, 5)
  }
  // An attacker that gives up early succeeds less often, and one with half the hash rate always succeeds.
  expect(doubleSpendOdds({ share: 0.1, confirmations: 2, patience: 3 })).toBeLessThan(0.056)
  expect(whitePaperOdds({ share: 0.5, confirmations: 9 })).toBe(1)
})

test("selfish mining becomes profitable at Eyal and Sirer's threshold", () => {
  for (const reach of [0, 0.25, 0.5, 1]) {
    const threshold = (1 - reach) / (3 - 2 * reach)
    expect(selfishRevenue(threshold, reach)).toBeCloseTo(threshold, 12)
    expect(selfishRevenue(threshold + 0.05, reach)).toBeGreaterThan(threshold + 0.05)
  }
})

test('finality resumes once the inactivity leak reduces the offline stake to less than half of the online stake', () => {
  expect(leakedStake(2 ** 12.5)).toBeCloseTo(1 / Math.E, 12)
  expect(votingShare(0, 9)).toBe(1)
  expect(votingShare(1, 9)).toBe(0)
  expect(votingShare(0.5, 0)).toBe(0.5)
  expect(votingShare(0.5, 2 ** 12.5)).toBeCloseTo(1 / (1 + 1 / Math.E), 12)
  expect(epochsToFinality(1 / 3)).toBe(0)
  expect(epochsToFinality(1)).toEqual(Infinity)
  for (const away of [0.34, 0.5, 0.7, 0.9]) {
    const counted = Math.floor(32 * leakedStake(epochsToFinality(away)) - 0.75 + 1e-9)
    const share = (ether: number): number => (1 - away) / (1 - away + (away * ether) / 32)
    expect(share(counted)).toBeGreaterThanOrEqual(2 / 3 - 1e-9)
    expect(share(counted + 1)).toBeLessThan(2 / 3)
  }
})

test('logisticTime() is the inverse of logistic(), and finalResidue() solves the equation for the fraction of nodes that a rumor misses', () => {
  expect(logistic(0.01, 2, 0)).toBeCloseTo(0.01, 12)
  for (const share of [0.1, 0.5, 0.99]) expect(logistic(0.01, 2, logisticTime(0.01, 2, share))).toBeCloseTo(share, 12)
  for (const calls of [1.5, 2, 3]) {
    const residue = finalResidue(calls)
    expect(residue).toBeLessThan(1)
    expect(residue).toBeCloseTo(Math.exp(-calls * (1 - residue)), 9)
  }
})

test('flashCrowdTime(), steadySwarmTime(), and framesPerHour() match worked examples', () => {
  expect([1, 2, 3, 4, 7, 8].map((peers) => flashCrowdTime(peers, 10))).toEqual([1, 1.1, 1.1, 1.2, 1.2, 1.3])
  expect(steadySwarmTime({ upload: 0.1, download: 1, seedsFor: 4 })).toBe(6)
  expect(steadySwarmTime({ upload: 0.1, download: 0.5, seedsFor: 9 })).toBe(2)
  expect(framesPerHour(1000, 0.01)).toBe(36)
  expect(framesPerHour(1001, 0.01)).toBe(35)
})

test("the first-spy estimator's success probability matches the series formula for degree 2, and the limiting cases of no spies and all spies", () => {
  // On a line, two links lead to uninformed nodes and k lead to the spy: 1/3 + 2/3 · 1/4 + 2/3 · 2/4 · 1/5 + …
  let odds = 0
  let unheard = 1
  for (let k = 1; k < 60; k++) [odds, unheard] = [odds + unheard / (2 + k), (unheard * 2) / (2 + k)]
  expect(firstSpyOdds(2)).toBeCloseTo(odds, 10)
  expect(memberSpyOdds(0)).toBe(0)
  expect(memberSpyOdds(1)).toBe(1)
  expect(memberSpyOdds(0.5)).toEqual(Math.log(2))
})

test('erasure-coded durability matches the Poisson CDF, and repair traffic matches its closed form', () => {
  const poisson = (mean: number, most: number): number => {
    const terms = range(most + 1).map(
      (k) => (mean ** k * Math.exp(-mean)) / range(k).reduce((all, i) => all * (i + 1), 1),
    )
    return terms.reduce((sum, term) => sum + term, 0)
  }
  expect(poissonDurability({ needed: 1, total: 2 }, 0.1)).toBeCloseTo(0.9825, 4)
  for (const needed of [1, 4, 10])
    expect(poissonDurability({ needed, total: 10 }, 0.3)).toBeCloseTo(poisson(3, 10 - needed), 12)
  expect(repairTraffic({ needed: 2, total: 8, repairAt: 4, lifetime: 10 })).toBeCloseTo(6 / (20 * Math.log(2)), 12)
})

test("allocateReplicas() gives every item at least one replica, and rounds each item's proportional share by less than one replica", async () => {
  const demand = fc.array(fc.integer({ min: 1, max: 50 }), { minLength: 1, maxLength: 8 })
  await fc.assert(
    fc.property(fc.constantFrom('equal', 'demand', 'root'), demand, fc.nat(60), (rule, wanted, more) => {
      const total = wanted.length + more
      const copies = allocateReplicas(rule, wanted, total)
      const weights = wanted.map((each) => (rule === 'equal' ? 1 : rule === 'demand' ? each : Math.sqrt(each)))
      const fair = weights.map((weight) => (total * weight) / weights.reduce((a, b) => a + b))
      expect(copies.reduce((a, b) => a + b)).toBe(total)
      expect(Math.min(...copies)).toBeGreaterThanOrEqual(1)
      if (Math.min(...fair) < 1) return
      const missing = copies.map((count, i) => fair[i]! - count)
      expect(Math.max(...missing) - Math.min(...missing)).toBeLessThanOrEqual(1 + 1e-9)
    }),
    cases(200),
  )
})

test('WeightedChoice samples in proportion to weight and never picks a zero-weight item', () => {
  const choice = new WeightedChoice([0, 1, 0, 3, 0])
  const at = (next: number): number => choice.draw({ next: () => next } as Parameters<typeof choice.draw>[0])
  expect([0, 0.2499, 0.25, 0.9999].map(at)).toEqual([1, 1, 3, 3])
  expect(() => new WeightedChoice([0, 0])).toThrow('add up to 0')
})

test('Snowball reaches a unanimous decision, on average fewer than 20 rounds after the earliest possible round', () => {
  for (const confidence of [5, 20]) {
    const { meanRound, isUnanimous } = runSnowball({ size: 100, confidence }, deriveStream(1, 'snowball'))
    expect(isUnanimous).toBe(true)
    expect(meanRound).toBeGreaterThanOrEqual(confidence)
    expect(meanRound).toBeLessThan(confidence + 20)
  }
})

test('adaptive replication verifies a volunteer less often after ten correct results, but always verifies a faulty volunteer', () => {
  const checked = (errors: number, answers: number): number => adaptiveReplication(errors, answers).checked * answers
  expect(checked(0, 10)).toBeCloseTo(10, 12)
  expect(checked(0, 11)).toBeCloseTo(10.1, 12)
  expect(checked(0, 12)).toBeCloseTo(10.1 + 0.9 / 10 + 0.1 / 11, 12)
  expect(adaptiveReplication(1, 50)).toEqual({ checked: 1, wrong: 0 })
})

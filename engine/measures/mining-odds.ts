import { checkInteger, checkNumber } from '../core/validation.ts'
import { exp, pow } from '../core/deterministic-math.ts'

/** The parameters of a double-spend attempt. */
export interface DoubleSpendModel {
  /** The attacker's share of the hash rate. Must be less than 0.5. */
  readonly share: number
  /** The number of confirmations that the merchant waits for. */
  readonly confirmations: number
  /** The number of blocks that the attacker pre-mines before paying. Defaults to 1. */
  readonly headStart?: number
  /** The attacker gives up when it falls this many blocks behind. By default, it never gives up. */
  readonly patience?: number
}

/**
 * Returns the probability that the attacker's branch overtakes the public chain after the merchant delivers.
 *
 * The number of blocks that the attacker mines while honest miners find `confirmations` blocks has a negative binomial
 * distribution. Closing the remaining gap is a gambler's ruin problem. With a head start of 1, this matches Rosenfeld,
 * "Analysis of hashrate-based double-spending", 2014.
 */
export function doubleSpendOdds(situation: DoubleSpendModel): number {
  const { share, confirmations, headStart = 1, patience = Infinity } = situation
  checkNumber('share', share, { min: 0, max: 0.499_999 })
  checkInteger('confirmations', confirmations, { min: 0, max: 100 })
  let odds = 0
  let probabilityOfK = pow(1 - share, confirmations)
  let remainingProbability = 1
  for (let k = 0; remainingProbability > 1e-15 && k < 10_000; k++) {
    odds +=
      probabilityOfK * catchUpOdds(share, confirmations - headStart - k + 1, patience + headStart + k - confirmations)
    remainingProbability -= probabilityOfK
    probabilityOfK *= (share * (confirmations + k)) / (k + 1)
  }
  return odds
}

/** The probability of gaining `up` blocks before losing `down` blocks (gambler's ruin). */
function catchUpOdds(share: number, up: number, down: number): number {
  if (up <= 0) return 1
  if (down <= 0) return 0
  const ratio = share / (1 - share)
  const fall = down === Infinity ? 0 : power(ratio, up + down)
  return (power(ratio, up) - fall) / (1 - fall)
}

/**
 * Returns the double-spend probability as calculated in the Bitcoin white paper (Nakamoto 2008, section 11). The paper
 * assumes that honest blocks always take the mean time, which makes the attacker's block count Poisson distributed and
 * underestimates the merchant's risk.
 *
 * @param confirmations From 0 to 700.
 */
export function whitePaperOdds({ share, confirmations }: DoubleSpendModel): number {
  checkNumber('share', share, { min: 0, max: 1 })
  checkInteger('confirmations', confirmations, { min: 0, max: 700 })
  if (share >= 0.5) return 1 // An attacker with most of the hash rate always catches up eventually.
  const ratio = share / (1 - share)
  const mean = confirmations * ratio
  let odds = 1
  let probability = exp(-mean)
  for (let k = 0; k <= confirmations; k++) {
    odds -= probability * (1 - power(ratio, confirmations - k))
    probability *= mean / (k + 1)
  }
  return odds
}

/**
 * Returns a selfish pool's long-run share of the blocks in the main chain (Eyal and Sirer 2014, equation 8).
 *
 * @param share The pool's share of the hash rate (α), from 0 to 0.5.
 * @param reach The fraction of honest miners that receive the pool's block first in a tie (γ).
 */
export function selfishRevenue(share: number, reach: number): number {
  checkNumber('share', share, { min: 0, max: 0.5 })
  checkNumber('reach', reach, { min: 0, max: 1 })
  const a = share
  const b = 1 - share
  return (a * b * b * (4 * a + reach * (1 - 2 * a)) - a * a * a) / (1 - a * (1 + (2 - a) * a))
}

function power(base: number, exponent: number): number {
  let result = 1
  for (let i = 0; i < exponent; i++) result *= base
  return result
}

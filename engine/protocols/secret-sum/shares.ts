import { checkInteger } from '../../core/validation.ts'
import type { Random } from '../../core/random.ts'

/** The parameters of a secret sharing scheme. Fewer than `needed` shares reveal nothing about the secret. */
export interface Sharing {
  /** The total number of shares. */
  readonly count: number
  /**
   * The reconstruction threshold. We use additive sharing if it equals `count`, and Shamir's scheme (1979) otherwise.
   */
  readonly needed: number
  /** A prime from `count` + 1 to 2^26. The upper limit keeps products exact in floating point. */
  readonly modulus: number
}

export function checkSharing({ count, needed, modulus }: Sharing): void {
  checkInteger('modulus', modulus, { min: 2, max: 2 ** 26 })
  checkInteger('count', count, { min: 1, max: modulus - 1 })
  checkInteger('needed', needed, { min: 1, max: count })
}

/**
 * Splits a secret from 0 to modulus - 1 into shares. Adding two sharings element by element gives a sharing of the sum.
 */
export function splitSecret(secret: number, sharing: Sharing, random: Random): number[] {
  const { count, needed, modulus } = sharing
  const draws = Array.from({ length: needed - 1 }, () => random.integer(modulus))
  if (needed === count) return [draws.reduce((rest, draw) => (rest - draw + modulus) % modulus, secret), ...draws]
  // Use Horner's rule to evaluate a random polynomial whose constant term is the secret.
  return Array.from({ length: count }, (_, index) =>
    [secret, ...draws].reduceRight((sum, coefficient) => (sum * (index + 1) + coefficient) % modulus, 0),
  )
}

/** Reconstructs the secret, or returns undefined if there are too few shares. */
export function combineShares(shares: ReadonlyMap<number, number>, sharing: Sharing): number | undefined {
  const { count, needed, modulus } = sharing
  if (shares.size < needed) return undefined
  const used = [...shares].slice(0, needed)
  if (needed === count) return used.reduce((sum, [, share]) => (sum + share) % modulus, 0)
  // Lagrange interpolation at 0.
  return used.reduce((sum, [index, share]) => {
    let numerator = 1
    let denominator = 1
    for (const [other] of used) {
      if (other === index) continue
      numerator = (numerator * (other + 1)) % modulus
      denominator = (denominator * (other - index + modulus)) % modulus
    }
    return (sum + ((share * numerator) % modulus) * inverse(denominator, modulus)) % modulus
  }, 0)
}

/** Computes the modular inverse as x^(p - 2), by Fermat's little theorem. */
function inverse(value: number, modulus: number): number {
  let result = 1
  for (let power = modulus - 2, square = value; power > 0; power = Math.floor(power / 2)) {
    if (power % 2 === 1) result = (result * square) % modulus
    square = (square * square) % modulus
  }
  return result
}

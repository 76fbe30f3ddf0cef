import { checkInteger } from '../core/validation.ts'
import type { Random } from '../core/random.ts'

export interface SnowballOptions {
  /** The number of nodes, at least 2. Each node starts with one of two colors, chosen at random. */
  readonly size: number
  /** The number of nodes to poll in each round. Defaults to 20. */
  readonly sample?: number
  /** The number of matching responses that make a poll succeed. Must be more than half of `sample`. Defaults to 15. */
  readonly majority?: number
  /** A node decides after this many consecutive polls succeed with the same color. Defaults to 20. */
  readonly confidence?: number
}

export interface SnowballResult {
  /** The mean round in which a node decides, counting from 1. */
  readonly meanRound: number
  /** Whether all nodes decided on the same color. */
  readonly isUnanimous: boolean
}

/**
 * Simulates Snowball, the leaderless consensus protocol behind Avalanche, in synchronous rounds and without faults. In
 * each round, a node polls a fresh random sample and prefers the color that has won most of its polls so far. Random
 * fluctuations break the initial tie, and the rest of the network follows.
 *
 * See "Scalable and probabilistic leaderless BFT consensus through metastability", 2019.
 */
export function runSnowball(
  { size, sample = 20, majority = 15, confidence = 20 }: SnowballOptions,
  random: Random,
): SnowballResult {
  checkInteger('size', size, { min: 2, max: 1_000_000 })
  checkInteger('sample', sample, { min: 1, max: 1000 })
  checkInteger('majority', majority, { min: Math.floor(sample / 2) + 1, max: sample })
  checkInteger('confidence', confidence, { min: 1, max: 1000 })
  let colors = Uint8Array.from({ length: size }, () => random.integer(2))
  const wins = [new Uint32Array(size), new Uint32Array(size)] as const
  const lastWinner = new Uint8Array(size)
  const streak = new Uint32Array(size)
  let round = 0
  let decided = 0
  let sum = 0
  while (decided < size) {
    round++
    const next = colors.slice()
    for (let node = 0; node < size; node++) {
      if (streak[node]! >= confidence) continue
      let ones = 0
      for (let i = 0; i < sample; i++) ones += colors[random.integer(size)]!
      const winner = ones >= majority ? 1 : sample - ones >= majority ? 0 : undefined
      if (winner === undefined) {
        streak[node] = 0
        continue
      }
      wins[winner][node]!++
      if (wins[winner][node]! > wins[winner === 1 ? 0 : 1][node]!) next[node] = winner
      streak[node] = lastWinner[node] === winner ? streak[node]! + 1 : 1
      lastWinner[node] = winner
      if (streak[node]! < confidence) continue
      decided++
      sum += round
    }
    colors = next
  }
  return { meanRound: sum / size, isUnanimous: colors.every((color) => color === colors[0]) }
}

import { mean } from '../../core/statistics.ts'

/** The 97.5th percentile of Student's t distribution, for 1 to 10 degrees of freedom. */
const tQuantiles = [12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228]

/** Half the width of the 95% confidence interval for the mean. It's infinite if there are fewer than two values. */
export function marginOfError(values: readonly number[]): number {
  const freedom = values.length - 1
  if (freedom < 1) return Infinity
  // For more degrees of freedom than the table covers, this series approximation is accurate to three decimal places.
  const t = tQuantiles[freedom - 1] ?? 1.96 + 2.372 / freedom + 3.07 / (freedom * freedom)
  const average = mean(values)
  return t * Math.sqrt(mean(values.map((value) => (value - average) * (value - average))) / freedom)
}

/** A paired t-test at 95% confidence. Both lists hold one value per seed, in the same order. */
export function isClearlyHigher(own: readonly number[], other: readonly number[]): boolean {
  const differences = own.map((value, i) => value - other[i]!)
  return mean(differences) > marginOfError(differences)
}

export interface Rank {
  /**
   * The player's rank, starting at 1. A new rank begins only where every player above clearly beats every player below.
   */
  readonly place: number
  /**
   * The range of leaderboard positions that the player could hold, given how many players are clearly better and how
   * many are clearly worse.
   */
  readonly places: readonly [from: number, to: number]
}

/** @param sorted each player's values per seed, sorted by their mean from highest to lowest */
export function toRanks(sorted: readonly (readonly number[])[]): readonly Rank[] {
  const wins = sorted.map((own) => sorted.map((other) => isClearlyHigher(own, other)))
  let place = 1
  let lastTied = 0
  return wins.map((own, i) => {
    if (i > lastTied) place = i + 1
    lastTied = Math.max(lastTied, own.lastIndexOf(false))
    const better = wins.filter((other) => other[i]).length
    const worse = own.filter(Boolean).length
    return { place, places: [1 + better, sorted.length - worse] }
  })
}

/** Finds the exam rows that may hold another student's answers. */
import type { GradedAnswer } from '../term/scored-assignment.ts'

/** Every question has at least five equally likely answers. */
const guessRate = 1 / 5
/** A match must be so good that chance would give an honest class at most this many like it. */
const maxChanceMatches = 0.01

export interface Misfit {
  /** The index of the row whose key fits better. */
  readonly owner: number
  /** The number of answers that are right on the row's own key, and on that one. */
  readonly ownFit: number
  readonly fit: number
}

/**
 * Returns a misfit for each row that gets at most half of its own key right, but nearly fits another. Six answers fit one
 * of 200 keys by chance too often, so we also weigh whether the rows are adjacent, and whether the other row has moved too.
 *
 * @param rows in the order of the answers template
 */
export function findMisfits(rows: readonly (readonly GradedAnswer[])[]): (Misfit | undefined)[] {
  const countFit = (row: number, key: number): number =>
    rows[row]!.filter(({ given }, i) => given === rows[key]?.[i]?.expected).length
  const isWeak = rows.map((answers, row) => countFit(row, row) <= answers.length / 2)
  const weakRows = isWeak.filter(Boolean).length
  return rows.map(({ length: questions }, row) => {
    if (!isWeak[row]) return undefined
    const ownFit = countFit(row, row)
    const candidates = rows.flatMap((_, owner) => {
      const fit = countFit(row, owner)
      if (fit < questions - 2 || fit < ownFit + 2) return []
      const isAdjacent = Math.abs(owner - row) === 1
      // After a swap, the owner's row has this student's answers. After a shift, it has the next student's.
      const otherFit = Math.max(countFit(owner, row), isAdjacent ? countFit(owner, 2 * owner - row) : 0)
      const chanceOfPair = isWeak[owner] ? chanceOf(fit + otherFit, 2 * questions) : 1
      const comparisons = weakRows * (isAdjacent ? 2 : rows.length - 1)
      return { owner, ownFit, fit, chanceMatches: comparisons * Math.min(chanceOf(fit, questions), chanceOfPair) }
    })
    const [best] = candidates.sort((a, b) => a.chanceMatches - b.chanceMatches)
    return best !== undefined && best.chanceMatches <= maxChanceMatches ? best : undefined
  })
}

/** The probability of guessing at least `right` answers. */
function chanceOf(right: number, questions: number): number {
  if (right <= 0) return 1
  if (right > questions) return 0
  return guessRate * chanceOf(right - 1, questions - 1) + (1 - guessRate) * chanceOf(right, questions - 1)
}

/** Finds the platform's columns for the grades that aren't labs: exams, imported grades, and the term's. */
import { listLabIds } from '../../grading/lab/manifest.ts'
import { normalizeHeader } from './column-names.ts'

/** These stand in for a lab's ID. No assignment can have their names, because a class file allows no parentheses. */
export const termGradeName = '(term grade)'
export const letterGradeName = '(letter grade)'

/** Holds the column of a renamed or removed assignment, so that no lab takes it. */
export const formerGradeName = '(former grade)'

export type ChosenColumns = readonly (readonly [grade: string, column: string])[]

/** Returns a grade's key in `columns`. A key that's short for one of the class's labs stays so. */
export function columnKey(grade: string, labs: readonly string[]): string {
  if (grade === termGradeName) return 'grade'
  if (grade === letterGradeName) return 'letter'
  return labs.some((lab) => lab !== grade && lab.includes(grade)) ? `${grade} assignment` : grade
}

/** Returns a header without the platform's additions, so that `Talk (101)` becomes `talk`. */
export function columnTitle(header: string): string {
  return normalizeHeader(header.replace(/\s*(?:\(\d+\)|\[Total Pts.*|(?:Points|Text) Grade.*)$/i, ''))
}

/** For example, the topic of `06a-multiaddr` is `multiaddr`. */
export function topicOf(id: string): string {
  return id.replace(/^\w+-/, '')
}

/** Names a grade in a column's header. An assignment named `design` must not get the same header as `15-design`. */
export function labelOf(grade: string): string {
  const ids = listLabIds()
  if (ids.includes(grade)) return topicOf(grade)
  return ids.some((id) => normalizeHeader(topicOf(id)) === normalizeHeader(grade)) ? `${grade} assignment` : grade
}

/**
 * Gives a grade the one free column that has its name, or that our import created for it. Unlike a lab's, the name has
 * to match completely, because "final" would otherwise take "Final project".
 *
 * @param earlierNames what to look for if no column has the current name, latest first
 */
export function claimColumn(
  chosen: ChosenColumns,
  headers: readonly string[],
  name: string,
  earlierNames: readonly string[] = [],
): ChosenColumns {
  if (chosen.some(([grade]) => grade === name)) return chosen
  const free = headers.filter((header) => !chosen.some(([, column]) => column === header))
  const titles = [name, ...earlierNames].map(labelOf).flatMap((label) => [`Peerlab ${label}`, label])
  for (const title of titles) {
    const [only, ...others] = free.filter((header) => columnTitle(header) === normalizeHeader(title))
    if (only !== undefined && others.length === 0) return [...chosen, [name, only]]
  }
  return chosen
}

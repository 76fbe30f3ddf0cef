import { formatNames } from '../../shared/format-names.ts'
import { formatNumber } from '../../shared/format.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import { isSameScore } from '../grades/points.ts'
import type { GradeRow } from '../grades/student-grade.ts'
import { displayName } from '../roster/student.ts'
import type { PastScore, StudentHistory } from './history.ts'

type Scores = Pick<StudentHistory, 'score' | 'labScores' | 'maxima'>

export function scoresOf({ score, parts }: GradeRow): Scores {
  const labScores = Object.fromEntries(parts.map((part) => [part.lab, part.score]))
  return { score, labScores, maxima: Object.fromEntries(parts.map((part) => [part.lab, part.max])) }
}

export function scoreIn(scores: Scores | undefined, lab: string): PastScore {
  return { score: scores?.labScores[lab] ?? null, max: scores?.maxima?.[lab] }
}

/** Whether the percentage is the same, even if the maximum has changed. */
export function isUnchanged({ score, max }: PastScore, to: PastScore): boolean {
  return isSameScore(score && max && to.max ? score * (to.max / max) : score, to.score)
}

/** Adds the score's maximum if it differs from the other one. */
export function formatScore({ score, max }: PastScore, otherMax?: number): string {
  if (score === null) return 'no grade'
  return max && otherMax && max !== otherMax ? `${formatNumber(score)} of ${formatNumber(max)}` : formatNumber(score)
}

/**
 * Returns a line for every student whose grade differs from the previous gradebook.
 *
 * @param ignored new assignments and labs, which give every student a first grade
 */
export function gradeChanges(
  previous: ReadonlyMap<string, Scores>,
  grades: readonly GradeRow[],
  ignored: readonly string[] = [],
): string[] {
  const others: string[] = []
  const changes = grades.flatMap((grade) => {
    const before = previous.get(grade.student.id)
    if (before === undefined) return []
    const after = scoresOf(grade)
    const labs = [...new Set([...Object.keys(before.labScores), ...Object.keys(after.labScores)])]
    const changed = labs.filter((lab) => !isUnchanged(scoreIn(before, lab), scoreIn(after, lab)))
    if (ignored.length > 0 && changed.every((lab) => ignored.includes(lab))) {
      if (before.score !== after.score) others.push(displayName(grade.student))
      return []
    }
    const changedLabs = changed.map((lab) => `${lab}: ${formatChange(scoreIn(before, lab), scoreIn(after, lab))}`)
    const name = safeLine(displayName(grade.student), 100)
    if (before.score === after.score) return changedLabs.length === 0 ? [] : [`  ${name}, ${changedLabs.join(', ')}`]
    const details = labs.length > 1 && changedLabs.length > 0 ? ` (${changedLabs.join(', ')})` : ''
    return [`  ${name}: ${formatChange(before, after)}${details}`]
  })
  if (changes.length === 0) return []
  const note = `With the first grades for ${ignored.join(', ')}, the term grade also changed for ${formatNames(others)}.`
  return ['Grades that changed:', ...changes, ...(others.length === 0 ? [] : [note])]
}

function formatChange(from: PastScore, to: PastScore): string {
  return `${formatScore(from, to.max)} → ${formatScore(to, from.max)}`
}

/**
 * Returns the labs and assignments that have their first grades. One that the last run graded doesn't count, even if the
 * platform's entries left every student without a score.
 */
export function newlyGraded(
  previous: ReadonlyMap<string, StudentHistory>,
  grades: readonly GradeRow[],
  labs: readonly string[],
): string[] {
  const wasGraded = (name: string): boolean =>
    [...previous.values()].some(
      ({ labScores: { [name]: score }, exported }) =>
        score !== undefined &&
        (score !== null || labs.includes(name) || exported.some((each) => each.labs.includes(name))),
    )
  const graded = grades.flatMap(({ parts }) => parts.flatMap(({ lab, score }) => (score === null ? [] : lab)))
  return [...new Set(graded)].filter((name) => !wasGraded(name))
}

import { formatNumber } from '../../shared/format.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import { isSameScore } from '../grades/points.ts'
import type { GradeRow } from '../term/term-reviews.ts'
import { displayName } from '../roster/student.ts'
import type { StudentHistory } from './history.ts'

type Scores = Pick<StudentHistory, 'score' | 'labScores'>

export function scoresOf({ score, parts }: GradeRow): Scores {
  return { score, labScores: Object.fromEntries(parts.map((part) => [part.lab, part.score])) }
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
  const changes = grades.flatMap((grade) => {
    const before = previous.get(grade.student.id)
    if (before === undefined) return []
    const after = scoresOf(grade)
    const labs = [...new Set([...Object.keys(before.labScores), ...Object.keys(after.labScores)])]
    const scoresIn = (lab: string) => [before.labScores[lab] ?? null, after.labScores[lab] ?? null] as const
    const changed = labs.filter((lab) => !isSameScore(...scoresIn(lab)))
    if (ignored.length > 0 && changed.every((lab) => ignored.includes(lab))) return []
    const changedLabs = changed.map((lab) => `${lab}: ${formatChange(...scoresIn(lab))}`)
    const name = safeLine(displayName(grade.student), 100)
    if (before.score === after.score) return changedLabs.length === 0 ? [] : [`  ${name}, ${changedLabs.join(', ')}`]
    const details = labs.length > 1 && changedLabs.length > 0 ? ` (${changedLabs.join(', ')})` : ''
    return [`  ${name}: ${formatChange(before.score, after.score)}${details}`]
  })
  return changes.length === 0 ? [] : ['Grades that changed:', ...changes]
}

function formatChange(from: number | null, to: number | null): string {
  return [from, to].map((score) => (score === null ? 'no grade' : formatNumber(score))).join(' → ')
}

/** Returns the labs and assignments that have their first grades. */
export function newlyGraded(previous: ReadonlyMap<string, Scores>, grades: readonly GradeRow[]): string[] {
  const listGraded = (all: readonly Scores[]): Set<string> =>
    new Set(all.flatMap(({ labScores }) => Object.keys(labScores).filter((lab) => labScores[lab] !== null)))
  const before = listGraded([...previous.values()])
  return [...listGraded(grades.map(scoresOf))].filter((lab) => !before.has(lab))
}

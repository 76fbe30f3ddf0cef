import { formatNumber } from '../../shared/format.ts'
import { isSameScore } from '../grades/points.ts'
import { isSkipped, type GradeRow } from '../grades/student-grade.ts'
import { ask, note, type Message } from '../messages/message.ts'
import type { StoredTerm } from '../term/assignment.ts'
import type { PastScore, StudentHistory } from './history.ts'

type Scores = Pick<StudentHistory, 'score' | 'labScores' | 'maxima'>

/** A withheld grade keeps its last score, so that we can say what the answer has changed. */
export function scoresOf({ score, isWithheld, ...row }: GradeRow, before?: Scores): Scores {
  const parts = row.parts.filter((part) => !isSkipped(part))
  const scores = parts.map((part) => [part.lab, part.isWithheld ? scoreIn(before, part.lab) : part] as const)
  return {
    score: isWithheld ? (before?.score ?? null) : score,
    labScores: Object.fromEntries(scores.map(([lab, each]) => [lab, each.score])),
    maxima: Object.fromEntries(scores.map(([lab, each], i) => [lab, each.max ?? parts[i]!.max])),
  }
}

export function scoreIn(scores: Scores | undefined, lab: string): PastScore {
  return { score: scores?.labScores[lab] ?? null, max: scores?.maxima?.[lab] }
}

/** Whether the percentage is the same, even if the maximum has changed. */
function isUnchanged({ score, max }: PastScore, to: PastScore): boolean {
  return isSameScore(score && max && to.max ? score * (to.max / max) : score, to.score)
}

/** Adds the score's maximum if it differs from the other one. */
export function formatScore({ score, max }: PastScore, otherMax?: number): string {
  if (score === null) return 'no grade'
  return max && otherMax && max !== otherMax ? `${formatNumber(score)} of ${formatNumber(max)}` : formatNumber(score)
}

/**
 * Lists every student whose grade differs from the previous gradebook.
 *
 * @param ignored new assignments and labs, which give every student a first grade
 */
export function gradeChanges(
  previous: ReadonlyMap<string, Scores>,
  grades: readonly GradeRow[],
  ignored: readonly string[] = [],
): Message[] {
  return grades.flatMap((grade) => {
    const { student } = grade
    const before = previous.get(student.id)
    if (before === undefined) return []
    const after = scoresOf(grade, before)
    const labs = [...new Set([...Object.keys(before.labScores), ...Object.keys(after.labScores)])]
    const changed = labs.filter((lab) => !isUnchanged(scoreIn(before, lab), scoreIn(after, lab)))
    if (ignored.length > 0 && changed.every((lab) => ignored.includes(lab))) return []
    const ofLabs = changed.map((lab) => `${lab}: ${formatChange(scoreIn(before, lab), scoreIn(after, lab))}`).join(', ')
    const ofTotal = `${formatChange(before, after)}${labs.length > 1 && ofLabs !== '' ? ` (${ofLabs})` : ''}`
    const detail = before.score === after.score ? ofLabs : ofTotal
    return detail === '' ? [] : note('Grades that changed:', { student, details: [detail] })
  })
}

/** Asks about each lab grade that differs from the one that the student had before the key changed. */
export function askAboutKeyChange({ settings, history }: StoredTerm, rows: readonly GradeRow[]): Message[] {
  const { formerKey } = history
  if (formerKey === undefined) return []
  const topic = {
    kind: 'key change',
    text: 'These grades differ from those that the students had before the key for the hidden tests changed.',
    fix: `If you didn't mean to change the key, grade again ${formerKey === 'none' ? 'without a key' : `with key ${formerKey}`}.`,
    keep: 'To accept the new grades',
  }
  const previous = new Map(history.students)
  return rows.flatMap(({ student, parts }) =>
    parts.flatMap((part) => {
      const { lab, score } = part
      const before = scoreIn(previous.get(student.id), lab)
      if (!settings.labs.includes(lab) || before.score === null || score === null || isUnchanged(before, part))
        return []
      const details = [`${lab}: ${formatChange(before, part)}`]
      return ask(topic, { student, grades: [lab], details, facts: [formerKey, settings.gradedWith.key, details] })
    }),
  )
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

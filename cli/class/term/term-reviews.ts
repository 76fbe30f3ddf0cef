/** Finds the grades that went down, that are lower than the student's work earns, or that differ within a group. */
import { formatCount, formatNumber } from '../../shared/format.ts'
import { formatNames } from '../../shared/format-names.ts'
import { isSameScore } from '../grades/points.ts'
import type { Review } from '../grades/reviews.ts'
import type { GradeRow, LabGrade, StudentGrade } from '../grades/student-grade.ts'
import { formatScore, isUnchanged, scoreIn } from '../history/grade-changes.ts'
import type { PastScore, StudentHistory } from '../history/history.ts'
import { displayName, studentDeadline, type Student } from '../roster/student.ts'
import type { LabSubmission } from '../submissions/lab-submission.ts'
import type { Assignment } from './assignment.ts'
import type { GradedAssignment } from './lab-grades.ts'
import type { ScoredAssignment } from './scored-assignment.ts'
import { findTermGrade, type AssignmentGrade, type TermResults } from './term-results.ts'

export function review(student: Student, grade: LabGrade, reason: string): Review {
  return { student, lab: grade.lab, grade, reasons: [reason], isQuestion: false }
}

/** What the review list has to remember about a student from one run to the next. */
type Decreases = Pick<StudentHistory, 'loweredFrom' | 'lateDays' | 'formerLateDays'>

/**
 * Finds the previous score of each grade that went down. A decrease is remembered until one of the student's grades
 * changes again or is set manually, so that repeating a command doesn't take it off the list.
 *
 * @param intended the labs whose decreases to leave out
 */
export function findDecreases({ parts }: GradeRow, before?: StudentHistory, intended: string[] = []): Decreases {
  const isRepeat = parts.every(
    (part) => before?.labScores[part.lab] !== undefined && isUnchanged(scoreIn(before, part.lab), part),
  )
  const loweredFrom: Record<string, PastScore> = {}
  for (const { lab, score, max, byHand } of parts) {
    if (score !== null && intended.includes(lab)) continue
    const last = before?.labScores[lab]
    // A grade can be withheld for a while, and then come back lower.
    const remembered = last === null || (isRepeat && byHand === undefined) ? before?.loweredFrom?.[lab] : undefined
    const previous = remembered ?? scoreIn(before, lab)
    const isLower = (score ?? 0) / max < (previous.score ?? 0) / (previous.max ?? max)
    if (isLower && !isUnchanged(previous, { score, max })) loweredFrom[lab] = previous
  }
  const spent = parts.flatMap(({ lab, lateDays }) => (lateDays === undefined ? [] : [[lab, lateDays] as const]))
  const formerLateDays = isRepeat ? before?.formerLateDays : before?.lateDays
  return {
    loweredFrom,
    ...(spent.length > 0 && { lateDays: Object.fromEntries(spent) }),
    ...(formerLateDays && { formerLateDays }),
  }
}

/** Decides which of a student's times to list. A new one stays listed until the next lab is graded. */
export function trackTimeReviews(
  { student, parts }: StudentGrade,
  reviews: readonly Review[],
  before: StudentHistory | undefined,
): StudentHistory['timeReviews'] {
  const keys = reviews.filter((each) => each.student.id === student.id).flatMap(({ timeKey }) => timeKey ?? [])
  if (keys.length === 0) return undefined
  const known = before?.timeReviews ?? {}
  const isRepeat = parts.every(({ lab }) => before?.labScores[lab] !== undefined)
  return Object.fromEntries(keys.map((key) => [key, known[key] === undefined || (known[key] && isRepeat)]))
}

export function reviewDecreases(row: GradeRow, before: StudentHistory | undefined, term: TermResults): Review[] {
  const { loweredFrom = {}, formerLateDays = {} } = findDecreases(row, before)
  const previous = new Map(Object.entries(loweredFrom))
  return row.parts
    .filter(({ lab, score }) => score !== null && previous.has(lab))
    .map((part) => {
      const { assignments } = findTermGrade(term, row.student)
      const changes = assignments.flatMap((grade, i): LateDayChange[] => {
        const { kind, labs } = term.assignments[i]!
        const gained = grade.lateDays - Math.max(...labs.map((lab) => formerLateDays[lab] ?? 0))
        return kind === 'labs' ? [{ ...grade, labs, gained }] : []
      })
      const cause = isSetByHand(part) ? '' : explainLostDays(part, changes)
      const from = formatScore(previous.get(part.lab)!, part.max)
      return review(row.student, part, `the grade went down from ${from}${cause}`)
    })
}

interface LateDayChange extends AssignmentGrade {
  readonly labs: readonly string[]
  /** Negative if the assignment has fewer late days than before. */
  readonly gained: number
}

function explainLostDays({ lab }: LabGrade, changes: readonly LateDayChange[]): string {
  const own = changes.find(({ labs }) => labs.includes(lab))
  if (own === undefined || own.gained >= 0) return ''
  const days = formatCount(-own.gained, 'late days')
  if (own.isDropped) return `, because ${own.name} is now dropped and gives back ${days}`
  const receivers = changes.filter(({ gained }) => gained > 0).map(({ name }) => name)
  if (receivers.length === 0) return `, because ${own.name} lost ${days}`
  return `, because ${days} moved to ${receivers.join(', ')}, which is better for the term grade`
}

function isSetByHand({ byHand, isFromPlatform }: LabGrade): boolean {
  return byHand !== undefined || isFromPlatform === true
}

/** @param automatic the same student's grades without manual grades and the platform's */
export function reviewOverrides({ student, parts }: GradeRow, automatic: GradeRow): Review[] {
  return parts.flatMap((part) => {
    const automaticPart = automatic.parts.find(({ lab }) => lab === part.lab)
    const earned = automaticPart?.score ?? 0
    if (part.score === null || part.score > earned || isSameScore(part.score, earned)) return []
    // A manual grade elsewhere can draw a late day away from this lab, which only helps the student.
    if (!isSetByHand(part) && (automaticPart?.lateDays ?? 0) > (part.lateDays ?? 0)) return []
    return review(student, part, `the grade was set by hand, but the stored work earns ${formatNumber(earned)} points`)
  })
}

export function reviewAbsences({ student, parts }: GradeRow, assignments: readonly Assignment[]): Review[] {
  const missed = assignments.filter(
    (each) => each.kind === 'exam' && each.scores?.some((score) => score.student === student.id && score.isAbsent),
  )
  return parts
    .filter(
      ({ lab, score, byHand }) => score !== null && byHand === undefined && missed.some(({ name }) => name === lab),
    )
    .map((part) => review(student, part, 'the exam has no answers from this student'))
}

export function reviewConflicts({ student, parts }: GradeRow, assignments: readonly ScoredAssignment[]): Review[] {
  return assignments.flatMap(({ name, conflicts = [] }) => {
    const part = parts.find(({ lab }) => lab === name)!
    const own = conflicts.filter((conflict) => conflict.student === student.id && part.score === null)
    return own.map(({ message }) => review(student, part, message))
  })
}

/** One student's grade for one lab, with their deadline before any late days. */
interface MemberGrade {
  readonly student: Student
  readonly part: LabGrade
  readonly deadline: number
  readonly upload: LabSubmission | undefined
  readonly versions: readonly LabSubmission[]
}

/** Compares the members of each group, and the partners who submitted together without one. */
export function reviewGroups({ assignment: { settings }, grades }: GradedAssignment): Review[] {
  return settings.labs.flatMap((_, i) => {
    const all = grades.all.flatMap(({ student, parts }): MemberGrade[] => {
      const deadline = studentDeadline(student, settings.due, undefined) ?? 0
      const { upload, versions = [] } = grades.work!.get(student.id)![i]!
      return parts[i]!.score === null ? [] : [{ student, part: parts[i]!, deadline, upload, versions }]
    })
    const byGroup = Map.groupBy(all, ({ student }) => student.group)
    const byUpload = Map.groupBy(all, ({ upload }) => upload)
    return all.flatMap((own) => {
      const teammates = own.student.group === '' ? [] : byGroup.get(own.student.group)!
      return reviewMember(own, [...teammates, ...own.versions.flatMap((each) => byUpload.get(each) ?? [])])
    })
  })
}

function reviewMember(own: MemberGrade, members: readonly MemberGrade[]): Review[] {
  const better = members.find((other) => other.part.score! > own.part.score! && !isAheadByLateDays(other, own))
  if (better === undefined) return []
  const { student, part, deadline } = better
  const cause = isSetByHand(part) ? ', set by hand' : deadline > own.deadline ? ', with a later deadline' : ''
  const isTeammate = student.group !== '' && student.group === own.student.group
  const tie = isTeammate ? `is also in group ${student.group}` : 'shares an upload with this student'
  const reason = `${displayName(student)}, who ${tie}, has ${formatNumber(part.score!)} points`
  return [review(own.student, own.part, reason + cause)]
}

/** Each member spends their own late days, so that difference is intended. An extension for one may be an oversight. */
function isAheadByLateDays(better: MemberGrade, own: MemberGrade): boolean {
  if (isSetByHand(better.part) || isSetByHand(own.part) || better.deadline > own.deadline) return false
  return (better.part.lateDays ?? 0) > (own.part.lateDays ?? 0)
}

/** Up to this many students with the same doubt get an entry each, even if they're most of the class. */
const maxSeparateEntries = 3

/** Gives the students with the same doubt one entry, unless there are few of them, or at most `maxSeparate`. */
export function sayOnce(reviews: readonly Review[], maxSeparate: number): readonly Review[] {
  const [first] = reviews
  const names = [...new Set(reviews.map(({ student }) => displayName(student)))]
  if (first === undefined || names.length <= Math.max(maxSeparateEntries, maxSeparate)) return reviews
  const reasons = [...first.reasons, `these students need the same check: ${formatNames(names.slice(1), Infinity)}`]
  return [{ ...first, reasons, ...(first.timeKey && { timeKey: `${first.timeKey} ${names.length}` }) }]
}

/** Groups the reviews by student and lab. */
export function groupReviews(reviews: readonly Review[]): Review[][] {
  return [...Map.groupBy(reviews, ({ student, lab }) => JSON.stringify([student.id, lab])).values()]
}

/** Joins one grade's reviews into one entry. */
export function mergeReviews(all: readonly Review[]): Review {
  const low = all.find((each) => each.timeKey === undefined)
  const timeKey = all.find((each) => each.timeKey !== undefined)?.timeKey
  const explained = all.filter(({ resubmissionExplains }) => resubmissionExplains !== undefined)
  return {
    ...(low ?? all[0]!),
    ...(timeKey !== undefined && { timeKey, mayBeTooLow: low !== undefined || all.some((each) => each.mayBeTooLow) }),
    ...(all.some(({ mayBeTooHigh }) => mayBeTooHigh) && { mayBeTooHigh: true }),
    reasons: all.flatMap(({ reasons }) => reasons),
    isQuestion: all.some(({ isQuestion }) => isQuestion),
    withdraw: all.find(({ withdraw }) => withdraw !== undefined)?.withdraw,
    ...(explained.length > 0 && { resubmissionExplains: explained.length === all.length ? 'all' : 'some' }),
  }
}

import { sum } from '@peerlab/engine/measures'
import type { LabReport } from '../../grading/report.ts'
import type { Student } from '../roster/student.ts'
import type { SubmissionTime } from '../submissions/lab-submission.ts'
import { roundToHundredths, totalPoints } from './points.ts'

/**
 * A grade that the instructor set with `class set`. It survives regrading. Stored as JSON, so the field names must not
 * change.
 */
export interface ManualGrade {
  /** The student's ID. */
  readonly student: string
  readonly lab: string
  /** Late penalties don't apply to these points. */
  readonly points: number
  /** The maximum when the grade was given. Class state 1 may lack it. Default: the current one. */
  readonly outOf?: number | undefined
  readonly why: string
  /** When the grade was set, as ISO 8601 in UTC. */
  readonly at: string
}

/** Converts a manual grade to another maximum, so that it keeps its percentage. */
export function onScale({ outOf, ...grade }: ManualGrade, max: number): ManualGrade {
  return outOf ? { ...grade, points: Number(((grade.points * max) / outOf).toPrecision(12)) } : grade
}

/** In class state 1, a manual grade may have kept its points when its assignment's maximum fell below them. */
export function hasLostScale({ points, outOf = Infinity }: ManualGrade): boolean {
  return points > outOf
}

/** A student's grade for one lab. It's part of the JSON report, so the field names must not change. */
export interface LabGrade {
  readonly lab: string
  /** The points from the grader or the manual grade, or null if there's no grade yet. */
  readonly points: number | null
  /** The points after the late penalty, rounded to two decimal places. */
  readonly score: number | null
  readonly max: number
  /** Set if the lab is left out of the total. */
  readonly isExtra?: true
  /** Whether the lab has work or a manual grade. If not, we never overwrite the platform's grade. */
  readonly isGraded: boolean
  readonly byHand?: ManualGrade | undefined
  /** The platform's entry, such as `EX` or a number, for a student who has no work. It decides the score. */
  readonly entered?: string
  /** Set if `score` comes from a grade that the instructor entered on the platform. */
  readonly isFromPlatform?: true
  /** Set if the grade is empty because of an open question. */
  readonly isWithheld?: true
  /** The free late days that the student spends on the lab's assignment. Absent if there are none. */
  readonly lateDays?: number
}

/** A student's overall grade. It's written out as the JSON report, so the field names must not change. */
export interface StudentGrade {
  readonly student: Student
  /** The newest submission that counts, or null if there's none. */
  readonly submission: string | null
  /**
   * The submission that each lab was graded from, which may be an older one. Empty if the student has no submission.
   */
  readonly sources: readonly string[]
  /** The grader's reports, in the order of the class's labs. Null for a lab that hasn't been graded. */
  readonly labs: readonly (LabReport | null)[]
  /** The grade for each lab, in the order of the class's labs. */
  readonly parts: readonly LabGrade[]
  /** When the newest work that counts was submitted, in ms since 1970, or null if that's unknown. */
  readonly handedIn: number | null
  readonly handedInFrom: SubmissionTime['from']
  /**
   * How long after the student's own deadline their most overdue lab was submitted, in ms. 0 if all labs are on time.
   */
  readonly late: number
  /** The late penalty, from 0 to 1. If it differs between labs, this is the mean, weighted by their points. */
  readonly penalty: number
  /** The total for all but the extra labs, or null if any of them has no grade yet. */
  readonly points: number | null
  /** The points after the late penalty, rounded to two decimal places. */
  readonly score: number | null
  readonly max: number
  /** Set if the grade is empty until the instructor answers a question. Has no final period. */
  readonly question?: string | undefined
  /** Set if the student has no grade because they're excused and have no work. */
  readonly isExcused?: true | undefined
  readonly remarks: readonly string[]
}

/** A student's total, and their grade for each lab, exam, and imported assignment. */
export interface GradeRow extends Pick<StudentGrade, 'student' | 'score' | 'parts'> {
  /** Whether the total is empty because of an open question. */
  readonly isWithheld?: boolean
}

export function addUp(parts: readonly LabGrade[]): Pick<StudentGrade, 'points' | 'score' | 'max'> {
  const counted = parts.filter(({ isExtra }) => !isExtra)
  return {
    points: totalPoints(counted.map(({ points }) => points)),
    score: totalPoints(counted.map(({ score }) => score)),
    max: sum(counted.map(({ max }) => max)),
  }
}

/** False if every lab is an extra one. */
export function hasTotal(parts: readonly LabGrade[]): boolean {
  return parts.length === 0 || parts.some(({ isExtra }) => !isExtra)
}

/** Whether it's an extra lab that the student didn't attempt, which their report leaves out. */
export function isSkipped({ isExtra, isGraded }: LabGrade): boolean {
  return isExtra === true && !isGraded
}

/** Returns text such as `80 of 100 points`, or undefined if there's no grade yet. Without a total, it lists the labs. */
export function describePoints({ score, max, parts }: StudentGrade, unit = ' points'): string | undefined {
  if (hasTotal(parts)) return score === null ? undefined : `${roundToHundredths(score)} of ${max}${unit}`
  const graded = parts.filter((part) => part.isGraded && part.score !== null)
  return graded.map((part) => `${part.score} of ${part.max}${unit} in ${part.lab}`).join(', ') || undefined
}

import type { LabReport } from '../../grading/report.ts'
import type { Student } from '../roster/student.ts'
import type { HandInTime } from '../submissions/hand-in.ts'

/** A mark that the instructor has set by hand. It stays, however often the class is graded. */
export interface SetMark {
  /** The student's id. */
  readonly student: string
  readonly lab: string
  /** Nothing is taken off for lateness. */
  readonly points: number
  readonly why: string
  /** When it was set, as ISO 8601 in UTC. */
  readonly at: string
}

/** What a student gets for one lab. */
export interface LabMark {
  readonly lab: string
  /** As judged, or as set by hand; null = there is no mark yet. */
  readonly points: number | null
  /** What counts: the points without the penalty for lateness, to hundredths. */
  readonly score: number | null
  readonly max: number
  /** There is work for this lab, or the mark is set by hand. Only then a mark that a platform has is replaced. */
  readonly isGraded: boolean
  readonly byHand?: SetMark
  /** What the platform has for a student without work, such as `EX`: it stays, and there is no other mark. */
  readonly entered?: string
}

/** What a student gets, and why. */
export interface Mark {
  readonly student: Student
  /** The newest submission that counts; null = none. */
  readonly submission: string | null
  /** For each lab, the submission that it was judged from: an older one, where that alone has something for it. Empty if none has. */
  readonly sources: readonly string[]
  /** In the order of the class's labs; null = this lab was not judged (yet). */
  readonly labs: readonly (LabReport | null)[]
  /** In the same order. */
  readonly parts: readonly LabMark[]
  /** When the newest work that counts was handed in, in ms since 1970; null where it is not known. */
  readonly handedIn: number | null
  readonly handedInFrom: HandInTime['from']
  /** How late the latest lab is, in ms after the student's own deadline for it, or 0 if all are on time. */
  readonly late: number
  /** The late penalty, from 0 to 1. If it differs between labs, this is the mean, weighted by their points. */
  readonly penalty: number
  /** Of all labs; null while one of them has no mark. */
  readonly points: number | null
  /** What counts: the points without the penalty, to hundredths. */
  readonly score: number | null
  readonly max: number
  /** Why there is no mark, where only the instructor can sort it out: a sentence without its full stop. */
  readonly question?: string
  readonly remarks: readonly string[]
}

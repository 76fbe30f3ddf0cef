import type { Student } from '../roster/student.ts'
import type { LateRule } from '../grades/late-rule.ts'

/** Every assignment of a class, and every student's weighted grade so far. */
export interface TermResults {
  /** Whether a class file declares the assignments. If not, each is named after its labs and weighted by its points. */
  readonly isDeclared: boolean
  /** The IANA time zone to show times in. */
  readonly timeZone: string
  readonly assignments: readonly AssignmentSummary[]
  /** In the order of `ClassGrades.all`. */
  readonly students: readonly TermGrade[]
}

export interface AssignmentSummary {
  readonly name: string
  readonly kind: 'labs' | 'exam' | 'imported'
  /** The labs that it grades or, for an exam, asks about. */
  readonly labs: readonly string[]
  /** Relative to the other assignments' weights, which don't have to add up to 100. */
  readonly weight: number
  /** The deadline before extensions, in ms since 1970. */
  readonly due: number | null
  readonly late: LateRule | null
  /** False until its download, answers, or grades have been read. */
  readonly isGraded: boolean
}

export interface TermGrade {
  readonly student: Student
  /** In the order of the term's assignments. */
  readonly assignments: readonly AssignmentGrade[]
  /** The weighted mean of the graded assignments, from 0 to 100 with two decimal places. Null if they have no weight. */
  readonly grade: number | null
  /** The total weight of the assignments that `grade` includes. */
  readonly gradedWeight: number
}

export interface AssignmentGrade {
  readonly name: string
  readonly status: 'graded' | 'pending' | 'excused'
  /** The points after late penalties. Null unless the status is `graded`. */
  readonly score: number | null
  readonly max: number
  /** `score` as a percentage of `max`, not rounded. */
  readonly percent: number | null
  /** The student's own deadline, in ms since 1970. */
  readonly deadline: number | null
  /** When the work that counts was submitted, in ms since 1970. */
  readonly submittedAt: number | null
  /** The late penalty, from 0 to 1. */
  readonly penalty: number
  /** Untrusted text, without final periods. */
  readonly remarks: readonly string[]
}

import type { ManualGrade } from '../grades/student-grade.ts'
import type { Student } from '../roster/student.ts'
import type { RemovedAssignment } from '../term/scored-assignment.ts'
import type { LetterGrade } from '../term/term-rules.ts'

/** What we wrote in earlier runs, and who and what has left the class since. */
export interface ClassHistory {
  /** Each student's history, keyed by their ID in the current roster. */
  readonly students: readonly (readonly [id: string, history: StudentHistory])[]
  /** Those who match no row of the current roster. We restore their records if they come back. */
  readonly formerStudents: readonly StudentRecord[]
  /** Latest first. Optional in class state 3. */
  readonly removedAssignments?: readonly RemovedAssignment[]
  /** Each scale that we've uploaded letters with. */
  readonly letterScales?: readonly (readonly LetterGrade[])[]
  /** The output files of the last run, relative to the results directory, so that we can delete stale ones. */
  readonly written: readonly string[]
  /** The SHA-256 of each file as we wrote it, keyed by its path in the results directory. */
  readonly fileHashes: { readonly [path: string]: string }
}

export interface StudentHistory {
  /** The total in the latest gradebook, or null if the student had no grade. */
  readonly score: number | null
  /** Not rounded, so that they can be converted to a new scale. */
  readonly labScores: { readonly [lab: string]: number | null }
  /** What each of those scores is out of. In class state 3, a lab may have none. */
  readonly maxima?: { readonly [lab: string]: number }
  /** The previous scores of the grades that went down, for the review list. */
  readonly loweredFrom?: { readonly [lab: string]: PastScore }
  /** When each manual grade was set or removed, in ISO 8601. Optional in class state 3. */
  readonly manualEdits?: { readonly [lab: string]: readonly string[] } | undefined
  /** The late days in the latest gradebook. Absent if the student spent none. */
  readonly lateDays?: { readonly [lab: string]: number }
  /** `lateDays` before the student's grades last changed, which shows where a day has moved. */
  readonly formerLateDays?: { readonly [lab: string]: number }
  /** The keys of the last run's reviews of submission times, and whether it listed each one. */
  readonly timeReviews?: { readonly [key: string]: boolean } | undefined
  readonly exported: readonly ExportedGrades[]
  /** Fingerprints of the feedback comments that we wrote for the platform. */
  readonly comments: readonly string[]
}

export interface PastScore {
  readonly score: number | null
  /** Default: the current maximum. */
  readonly max?: number | undefined
}

/** The values that we're allowed to overwrite in one cell of the platform's gradebook. */
export interface ExportedGrades {
  readonly column: string
  readonly labs: readonly string[]
  /**
   * The values, oldest first. There can be several because we can't tell which of our exports the instructor has
   * imported.
   */
  readonly values: readonly string[]
  /** Set if the last run had no grade for the cell. */
  readonly isWithheld?: true
  /** Only a worksheet's cell has this. Optional in class state 3. */
  readonly offered?: OfferedRows
}

/** The rows that we've written for a student since their row in Moodle's worksheet last changed. */
export interface OfferedRows {
  /** Identifies that state of the worksheet's row. */
  readonly shown: string
  /** Each distinct grade, with its remark. */
  readonly versions: readonly string[]
}

export interface StudentRecord {
  readonly student: Student
  readonly manualGrades: readonly ManualGrade[]
  readonly history: StudentHistory | undefined
}

export const emptyHistory: ClassHistory = { students: [], formerStudents: [], written: [], fileHashes: {} }

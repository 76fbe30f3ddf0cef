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
  /** The answers to the questions that aren't about a student. Like the next two, it's optional in class state 3. */
  readonly answers?: readonly StoredAnswer[] | undefined
  /** The keys of the last run's notes, which we don't print again. */
  readonly seenNotes?: readonly string[] | undefined
  /** The stamp that each file to upload had when we listed it in full, by its path. */
  readonly announced?: { readonly versions: { readonly [path: string]: string } } | undefined
  /** The ID of the key before it changed, or `none`. It stays until a run withholds no grade. */
  readonly formerKey?: string | undefined
}

/** The instructor's word that a grade is right as it is. */
export interface StoredAnswer {
  /** The ID that the question had. */
  readonly id: string
  /** A lab or another grade. Empty if the question isn't about a student, or if the answer holds for all their grades. */
  readonly grade: string
  /** The digest of the question's facts. */
  readonly facts: string
}

export interface StudentHistory {
  /** The total in the latest gradebook, or null if the student had no grade. */
  readonly score: number | null
  /** Not rounded, so that they can be converted to a new scale. */
  readonly labScores: { readonly [lab: string]: number | null }
  /** What each of those scores is out of. In class state 3, a lab may have none. */
  readonly maxima?: { readonly [lab: string]: number }
  /** When each manual grade was set or removed, in ISO 8601. Optional in class state 3. */
  readonly manualEdits?: { readonly [lab: string]: readonly string[] } | undefined
  /** Optional in class state 3. */
  readonly answers?: readonly StoredAnswer[] | undefined
  readonly exported: readonly ExportedGrades[]
}

export interface PastScore {
  readonly score: number | null
  /** Default: the current maximum. */
  readonly max?: number | undefined
}

/** What we've written for one cell of the platform's gradebook. */
export interface ExportedGrades {
  readonly column: string
  readonly labs: readonly string[]
  /** Those of our values that an export could still show, oldest first. We can't tell which the instructor has imported. */
  readonly values: readonly string[]
  /**
   * Those of them that we may overwrite, besides the last: the one that the export showed, and any from before a manual
   * grade. Like `seen`, it's optional in class state 3.
   */
  readonly replaceable?: readonly string[]
  /** The other values that the cell has had, or that we've had for it. */
  readonly seen?: readonly string[]
  /** Like `edits`, it's optional in class state 3. */
  readonly offered?: OfferedRows
  readonly edits?: CellEdits
}

/** What the instructor has entered in a cell, as far as the exports have shown it. */
export interface CellEdits {
  /** Oldest first. An empty one means that the cell no longer had an edit. */
  readonly entries: readonly string[]
  /** Set if the last one is a step back, which an older export would show too. */
  readonly isReversal?: true
}

/** The rows that we've written for a student since the last export. */
export interface OfferedRows {
  /** Identifies that state of the export's row. */
  readonly shown: string
  /** Each distinct grade. */
  readonly versions: readonly string[]
}

export interface StudentRecord {
  readonly student: Student
  readonly manualGrades: readonly ManualGrade[]
  readonly history: StudentHistory | undefined
}

export const noHistory: StudentHistory = { score: null, labScores: {}, exported: [] }

export const emptyHistory: ClassHistory = { students: [], formerStudents: [], written: [], fileHashes: {} }

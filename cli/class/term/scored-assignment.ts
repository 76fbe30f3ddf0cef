/** Exams and imported grades, and what they share with lab assignments. The field names are stored as JSON. */
import type { ExamQuestion } from '../../../course/labs/exam/question.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import type { Student } from '../roster/student.ts'

export interface AssignmentBase {
  readonly name: string
  /** The labs that it grades or, for an exam, asks about. A lab is graded in only one assignment. */
  readonly labs: readonly string[]
  /** Default: its maximum points. */
  readonly weight?: number
  /** The IDs of the students whose weighted grade leaves this assignment out. */
  readonly excused?: readonly string[]
  /** What the files last said about each student whose identity is now in question, by `identityKey`. */
  readonly heldInputs?: { readonly [student: string]: AssignmentInputs } | undefined
}

/** What an assignment's entry and files say about one student. */
export interface AssignmentInputs {
  readonly points?: number | undefined
  readonly isExcused?: true | undefined
  readonly extension?: Student['extension'] | undefined
  readonly group?: string | undefined
  readonly handedIn?: number | undefined
  readonly status?: Student['status'] | undefined
  readonly submission?: string | undefined
}

/** An assignment whose scores come from CSV files of exam answers or of grades. */
export interface ScoredAssignment extends AssignmentBase {
  readonly kind: 'exam' | 'imported'
  readonly max: number
  /** Null until one of the files exists. */
  readonly scores: readonly Score[] | null
  /** The files that were read or, until one exists, all that the class file lists. Optional in class state 3. */
  readonly source?: string | readonly string[]
  /** Those of the files that had answers or grades. Optional in class state 3. */
  readonly filledSources?: readonly string[]
  /** Rows that disagree with each other or with a student's sheet. These students have no score. */
  readonly conflicts?: readonly RowConflict[]
  /** The class file's `formerly`: the assignment's previous name, or `none` if it's new. */
  readonly formerly?: string | undefined
  /** The names that it had in earlier runs, latest first. */
  readonly earlierNames?: readonly string[]
  /** The name of an exam's directory in `frozen-sheets`, which a rename doesn't change. Default: derived from `name`. */
  readonly sheets?: string
  /** The names of the stored assignments that this one might be. While it's set, the assignment has no scores. */
  readonly mightBe?: readonly string[]
  /** The platform's gradebook, from its own roster or the class's. */
  readonly sheet?: ImportSheet | undefined
  /** Whether students may see an exam's keys, and which of their answers were wrong. */
  readonly isReleased?: true | undefined
  /** What counts instead of the scores, by student ID: an entry on the platform, or nothing while it's in doubt. It isn't stored. */
  readonly outcomes?: ReadonlyMap<string, ScoredOutcome>
}

export interface RowConflict {
  /** The student's ID. */
  readonly student: string
  /** Sentences for the instructor, with the files and the lines. */
  readonly message: string
}

export interface ScoredOutcome {
  /** Null if there's no grade yet. */
  readonly score: number | null
  /** Without final periods. */
  readonly remarks: readonly string[]
}

/** An exam or imported assignment that the class file no longer has. We keep it in case it returns. */
export interface RemovedAssignment extends ScoredAssignment {
  /** What its manual grades are stored under. It differs from `name` once another assignment has taken that. */
  readonly gradesKey: string
}

export interface Score {
  /** The student's ID. */
  readonly student: string
  readonly points: number
  /** Set if the score is 0 because an exam's answers have no row for the student. */
  readonly isAbsent?: boolean
  /** Without final periods. */
  readonly remarks?: readonly string[]
  /** How an exam's score came about. Optional in class state 3. */
  readonly breakdown?: ExamScore
}

export interface ExamScore {
  /** The code of the sheet that it was graded against. */
  readonly code: string
  readonly points: number
  /** One point per question, plus the why question's points if the examiner graded it. */
  readonly max: number
  readonly answers: readonly GradedAnswer[]
  readonly why?: number
}

export interface GradedAnswer {
  readonly kind: ExamQuestion['kind']
  /** The answer as we read it. Empty if there's none. */
  readonly given: string
  readonly expected: string
  readonly isCorrect: boolean
}

export function listSources({ source = [] }: ScoredAssignment): readonly string[] {
  return typeof source === 'string' ? [source] : source
}

export function findBreakdown({ scores }: ScoredAssignment, studentId: string): ExamScore | undefined {
  return scores?.find(({ student }) => student === studentId)?.breakdown
}

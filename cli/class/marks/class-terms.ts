import type { LateRule } from '../roster/moments.ts'
import type { Student } from '../roster/student.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'

/** Options that decide marks, as they were typed; paths are absolute. */
export interface RememberedOptions {
  readonly submissions: string
  readonly labs?: string
  readonly key?: string
  readonly roster?: string
  readonly columns?: string
  readonly encoding?: string
  readonly dateOrder?: string
  readonly timeZone?: string
  readonly due?: string
  readonly late?: string
  readonly lateMax?: string
}

/** The deadline that some labs were graded under in an earlier run. */
export interface LabDeadline extends Pick<ClassTerms, 'labs' | 'due' | 'late'> {
  /** The roster rows of the students who had an extension. */
  readonly extended: readonly Student[]
}

/** By what a class is graded. All shards of a class have the same, but for their own number. */
export interface ClassTerms {
  /** The labs, in the order of the course. */
  readonly labs: readonly string[]
  /** Null where there is no roster: then every submission is a student. */
  readonly roster: readonly Student[] | null
  /** In ms since 1970. */
  readonly due: number | null
  readonly late: LateRule | null
  /** For the labs that `due`, `late`, and the roster's extensions don't apply to. Earlier releases have none. */
  readonly otherDeadlines?: readonly LabDeadline[]
  /** All submissions that were there, of every shard. */
  readonly submissions: readonly string[]
  /** Whose they are, by the ids of students. Left out by older versions, and without a roster. */
  readonly owners?: readonly (readonly [submission: string, ids: readonly string[]])[]
  /** Where the platform takes marks in the form of its roster. */
  readonly sheet?: ImportSheet
  /** Submissions that belong to nobody for sure, with the ids of those whose they may be. Left out by older versions. */
  readonly unsure?: readonly (readonly [submission: string, ids: readonly string[]])[]
  /** What is open counts as nothing handed in, because the instructor has said so. */
  readonly anyway?: boolean
  /** When the submissions were read, in ms since 1970: whose extension was running then has no mark yet. */
  readonly asOf?: number
  /** By submission, what the path of a file begins with that the platform gives back to the same student. */
  readonly returns?: readonly (readonly [submission: string, to: string])[]
  /** The options of the command, for when it is repeated without them. */
  readonly asked?: RememberedOptions
  /** Who was matched, as sentences. Left out by older versions. */
  readonly account?: readonly string[]
  /** Which part of the class this is: `2/5`; `1/1` = all of it. */
  readonly shard: string
  /** The version of all code that decides marks, and which key; null = public networks only. */
  readonly judgedBy: { readonly grader: string; readonly key: string | null }
}

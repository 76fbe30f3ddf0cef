import type { Revisions } from '../../grading/lab/revisions.ts'
import { formatArgument } from '../../shared/format.ts'
import type { SavedOptions } from '../grade-options.ts'
import type { Message } from '../messages/message.ts'
import type { LateRule } from './late-rule.ts'
import type { Student } from '../roster/student.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import type { TermRules } from '../term/term-rules.ts'

/**
 * The settings that a class or one of its assignments is graded under. They're identical for all of its shards, apart
 * from `shard`. Only an assignment's `due` and `late` affect grades. A class's are those of its latest run's flags.
 *
 * This is stored as JSON, so its field names must not change.
 */
export interface ClassSettings {
  /** The lab IDs, in course order. */
  readonly labs: readonly string[]
  /** The labs that are graded, but left out of the total. A class file has weights instead. */
  readonly extraLabs?: readonly string[]
  /** Null if there's no roster, in which case each submission counts as one student. */
  readonly roster: readonly Student[] | null
  /** The deadline, in ms since 1970. */
  readonly due: number | null
  readonly late: LateRule | null
  /** The IANA time zone to show times in. Default: UTC. */
  readonly timeZone?: string | undefined
  /**
   * Whether the assignments are weighted into a term grade, in which case each has its own directory and its own file for
   * the platform. If not, the results add up the labs' points.
   */
  readonly hasTermGrade?: boolean
  /** The path of the class file, if there is one. */
  readonly classFile?: string
  /** The paths of the CSV files that every run reads. Optional in class state 3. */
  readonly inputs?: readonly string[]
  /** The class file's drops, late days, and letters. Absent if it has none. */
  readonly rules?: TermRules | undefined
  /** The names of all submissions, across every shard. */
  readonly submissions: readonly string[]
  /** The IDs of each submission's students. Absent without a roster, and optional in class state 3. */
  readonly owners?: readonly (readonly [submission: string, ids: readonly string[]])[]
  /**
   * Set if the roster is a gradebook export that the platform can import again with our grades filled in. The class's
   * own is for the term grade, if it has one.
   */
  readonly sheet?: ImportSheet
  /** The platform's columns that have appeared while one that our import creates has been missing. */
  readonly newColumns?: readonly string[] | undefined
  /** Unmatched submissions, with the IDs of the students that each might belong to. Optional in class state 3. */
  readonly unsure?: readonly (readonly [submission: string, ids: readonly string[]])[]
  /** Whether the instructor used --anyway, which treats ambiguous work as not submitted. */
  readonly anyway?: boolean
  /** When the submissions were read, in ms since 1970. Students whose extension hadn't expired get no grade yet. */
  readonly asOf?: number
  /** The time of that run, whatever `--as-of` says. Optional in class state 3. */
  readonly readAt?: number
  /**
   * For each submission, the path prefix that makes the platform deliver a feedback file to the student who submitted
   * it.
   */
  readonly returns?: readonly (readonly [submission: string, to: string])[]
  /** The command-line options, which we reuse if a later run omits them. */
  readonly savedOptions?: Partial<SavedOptions>
  /** Set if flags gave the deadlines, and 23:59 was read as the end of that day. Optional in class state 3. */
  readonly includesLastMinute?: true
  /** The questions and notes that only reading the files can show. Optional in class state 3. */
  readonly messages?: readonly Message[]
  /** Whether the run was meant to prepare oral exams. Optional in class state 3. */
  readonly oralExams?: boolean
  /** The revisions of the labs that this class was given. Optional in class state 3. */
  readonly revisions?: Revisions
  /** The shard, such as `2/5`, or `1/1` for an unsharded class. */
  readonly shard: string
  /** The digest of the grading code and the ID of the key. The key is null if only the public tests ran. */
  readonly gradedWith: { readonly grader: string; readonly key: string | null }
}

export function keyIdOf({ gradedWith }: ClassSettings): string {
  return gradedWith.key ?? 'none'
}

/** Returns the command that grades a class again. Without a class file, it reuses the last run's options. */
export function gradeCommand({ classFile, savedOptions }: ClassSettings, folder: string): string {
  const source = classFile ?? savedOptions?.submissions ?? 'SUBMISSIONS'
  return `npx peerlab class grade ${formatArgument(source)} --out ${formatArgument(folder)}`
}

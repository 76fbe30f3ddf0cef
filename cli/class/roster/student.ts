import { addDays } from './time-zones.ts'
import { dayMs } from './timestamps.ts'

/** A row of the roster. Stored as JSON, so the field names must not change. */
export interface Student {
  readonly id: string
  readonly name: string
  readonly email: string
  /** The name of the student's group. Empty if the student works alone. */
  readonly group: string
  /** What the roster has in place of a group, such as a dash. */
  readonly soloMark?: string | undefined
  /** The directory, archive, or file that the instructor assigned to this student. If it's empty, we match by name. */
  readonly submission: string
  /** The roster's `seed` cell, which replaces the seeds that the student's IDs would assign. Empty if any seed counts. */
  readonly seeds?: readonly number[]
  /** Other identifiers, such as a login or a student number. */
  readonly also?: readonly string[]
  /** The platform's numeric user ID, which appears in the names of downloaded files. */
  readonly number?: string
  /**
   * A personal deadline, either `by` ms after the class's deadline or at the timestamp `until`. `isExact` marks a
   * duration in hours, which daylight saving doesn't stretch. `isEarly` marks a date from the roster's `due` column,
   * which applies even though it's before the class's.
   */
  readonly extension?:
    | { readonly by: number; readonly isExact?: true }
    | { readonly until: number; readonly isEarly?: true }
  /** The time of the student's newest submission according to the platform, in ms since 1970. */
  readonly handedIn?: number
  readonly timeCell?: TimeCell
  /** The state of the student's submission, according to Moodle's worksheet. */
  readonly status?: 'submitted' | 'draft' | 'reopened'
  /** The roster's `formerly` cell: the student's previous ID, email address, or name, or `none` for a new student. */
  readonly formerly?: string
  /** Set if the `formerly` cell ends with "confirmed", which vouches for what the other files say about the student. */
  readonly isConfirmed?: true
  /** How earlier rosters identified the student, latest first. */
  readonly earlierRows?: readonly EarlierRow[]
  /** The students of an earlier roster that this one might be. While it's set, the student gets no grades. */
  readonly mightBe?: readonly (Identity & Pick<Student, 'earlierRows'>)[]
  /** Set along with `mightBe` if we know who the student is, but other files may still confuse them with another. */
  readonly hold?: Hold
}

/** The roster's cell that a submission time was read from. */
export interface TimeCell {
  /** Empty if the cell is blank. */
  readonly text: string
  /** Whether the platform wrote it, rather than the instructor. */
  readonly isExported: boolean
  /** Set if the platform wrote it, and the instructor's own `handed_in` cell in that row is blank. */
  readonly hasBlankOverride?: true
  /** If the student has several rows, as in a form's responses, the earliest time in them, in ms since 1970. */
  readonly firstResponseAt?: number
}

export interface Hold {
  /** The student's ID in the stored class. Absent if they're new. */
  readonly formerId?: string
  /** The places whose input for the student differs from the stored one. Empty if only another student's does. */
  readonly changes: readonly string[]
}

export type Identity = Pick<Student, 'id' | 'name' | 'email' | 'also' | 'number'>

export interface EarlierRow extends Identity {
  /** Higher for a row that was replaced in a later run, which shows who was the last to have an ID or a name. */
  readonly generation: number
}

/** Returns a label such as `Ann Ash (annash)`. The ID distinguishes students who have the same name. */
export function displayName({ id, name }: Pick<Student, 'id' | 'name'>): string {
  return name === '' || name === id ? id : `${name} (${id})`
}

export function studentWithId(id: string): Student {
  return { id, name: '', email: '', group: '', submission: '' }
}

/** Without a roster, each submission counts as one student. */
export function listStudents(settings: {
  readonly roster: readonly Student[] | null
  readonly submissions: readonly string[]
}): readonly Student[] {
  return settings.roster ?? settings.submissions.map((submission) => ({ ...studentWithId(submission), submission }))
}

/**
 * Returns the student's deadline in ms since 1970, or null if there's none. An extension never shortens it.
 *
 * @param zone the class's IANA time zone, or undefined for UTC
 */
export function studentDeadline(
  { extension }: Pick<Student, 'extension'>,
  due: number | null,
  zone: string | undefined,
): number | null {
  if (extension === undefined) return due
  if ('until' in extension) return due === null || extension.isEarly ? extension.until : Math.max(extension.until, due)
  if (due === null) return null
  return extension.isExact ? due + extension.by : addDays(due, extension.by / dayMs, zone)
}

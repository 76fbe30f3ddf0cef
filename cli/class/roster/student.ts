/** A row of the roster. Stored as JSON, so the field names must not change. */
export interface Student {
  readonly id: string
  readonly name: string
  readonly email: string
  /** The name of the student's group. Empty if the student works alone. */
  readonly group: string
  /** The directory, archive, or file that the instructor assigned to this student. If it's empty, we match by name. */
  readonly submission: string
  /** Other identifiers, such as a login or a student number. */
  readonly also?: readonly string[]
  /** The platform's numeric user ID, which appears in the names of downloaded files. */
  readonly number?: string
  /**
   * A personal deadline, either `by` ms after the class's deadline or at the timestamp `until`. `isEarly` marks a date
   * from the roster's `due` column, which applies even though it's before the class's.
   */
  readonly extension?: { readonly by: number } | { readonly until: number; readonly isEarly?: true }
  /** The time of the student's newest submission according to the platform, in ms since 1970. */
  readonly handedIn?: number
  /** The state of the student's submission, according to Moodle's worksheet. */
  readonly status?: 'submitted' | 'draft' | 'reopened'
}

/** Returns a label such as `Ann Ash (annash)`. The ID distinguishes students who have the same name. */
export function displayName({ id, name }: Pick<Student, 'id' | 'name'>): string {
  return name === '' || name === id ? id : `${name} (${id})`
}

export function studentWithId(id: string): Student {
  return { id, name: '', email: '', group: '', submission: '' }
}

/** Without a roster, each submission counts as one student. */
export function listStudents(terms: {
  readonly roster: readonly Student[] | null
  readonly submissions: readonly string[]
}): readonly Student[] {
  return terms.roster ?? terms.submissions.map((submission) => ({ ...studentWithId(submission), submission }))
}

/** Returns the student's deadline in ms since 1970, or null if there's none. An extension never shortens it. */
export function studentDeadline({ extension }: Pick<Student, 'extension'>, due: number | null): number | null {
  if (extension === undefined) return due
  if ('by' in extension) return due === null ? null : due + extension.by
  return due === null || extension.isEarly ? extension.until : Math.max(extension.until, due)
}

/** Who takes the class, as a row of the roster says. */
export interface Student {
  readonly id: string
  readonly name: string
  readonly email: string
  /** Empty for who works alone. */
  readonly group: string
  /** What was handed in, as the instructor names it: a folder, an archive or a file. Empty = the student's own names. */
  readonly submission: string
  /** What else platforms call them: a login, a number. */
  readonly also?: readonly string[]
  /** The platform's own number for them, which is in the names of its downloads. */
  readonly number?: string
  /** Their own deadline: so much later than the others' in ms, or at this moment. */
  readonly extension?: { readonly by: number } | { readonly until: number }
  /** When their newest submission was handed in, as the platform says, in ms since 1970. */
  readonly handedIn?: number
  /** The state of the student's submission, according to Moodle's worksheet. */
  readonly status?: 'submitted' | 'draft' | 'reopened'
}

/** `Ann Ash (annash)`: the name, and what tells two of the same name apart. */
export function calledAs({ id, name }: Pick<Student, 'id' | 'name'>): string {
  return name === '' || name === id ? id : `${name} (${id})`
}

export function studentWithId(id: string): Student {
  return { id, name: '', email: '', group: '', submission: '' }
}

/** Without a roster, each submission counts as one student. */
export function studentsOf(terms: {
  readonly roster: readonly Student[] | null
  readonly submissions: readonly string[]
}): readonly Student[] {
  return terms.roster ?? terms.submissions.map((submission) => ({ ...studentWithId(submission), submission }))
}

/** When a student's work is due, in ms since 1970; null = never. */
export function deadlineOf({ extension }: Pick<Student, 'extension'>, due: number | null): number | null {
  if (extension === undefined) return due
  if ('until' in extension) return extension.until
  return due === null ? null : due + extension.by
}

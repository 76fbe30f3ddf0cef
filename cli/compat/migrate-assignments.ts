import type { ClassTerms } from '../class/grades/class-terms.ts'
import type { Student } from '../class/roster/student.ts'
import { classWideSheet } from '../class/roster/assignment-roster.ts'
import {
  nameAfterLabs,
  toAssignmentTerms,
  type AssignmentTerms,
  type LabAssignment,
  type StoredTerm,
} from '../class/term/assignment.ts'
import type { StoredClass } from '../class/history/history.ts'
import { withUploads } from '../class/history/versions.ts'

/** Releases without assignments stored the last run's deadline in the terms, and one of these for each other deadline. */
interface LabDeadline extends Pick<ClassTerms, 'labs' | 'due' | 'late'> {
  /** The roster rows of the students who had an extension. */
  readonly extended: readonly Student[]
}

type LegacyTerms = ClassTerms & { readonly otherDeadlines?: readonly LabDeadline[] }

/** Converts a class from a release without assignments. Each of its deadlines becomes one. */
export function migrateAssignments(stored: StoredClass<LegacyTerms>): StoredTerm {
  const { otherDeadlines = [], ...terms } = stored.terms
  const { origins } = stored.history
  const toAssignment = (labs: readonly string[], rules: AssignmentTerms): LabAssignment => {
    const counted = terms.labs.filter((lab) => labs.includes(lab))
    const ownTerms = toAssignmentTerms({ ...rules, labs: counted })
    return { kind: 'labs', name: nameAfterLabs(labs), labs, terms: ownTerms, origins, isOmitted: counted.length === 0 }
  }
  const allLabs = new Set([...terms.labs, ...stored.labSubmissions.map(({ lab }) => lab)])
  const currentLabs = [...allLabs].filter((lab) => !otherDeadlines.some(({ labs }) => labs.includes(lab)))
  const assignments = [
    ...otherDeadlines.toReversed().map((deadline) => toAssignment(deadline.labs, withDeadline(terms, deadline))),
    toAssignment(currentLabs, terms),
  ]
  const downloads = new Map(origins.map(({ submission, download }) => [submission, download]))
  return {
    ...stored,
    terms: { ...terms, timeZone: terms.asked?.timeZone },
    assignments: assignments.filter(({ labs }) => labs.length > 0),
    labSubmissions: withUploads(stored.labSubmissions, terms, (submission) => downloads.get(submission)),
  }
}

/** The stored roster and its open questions are about the last run's assignment, so they don't apply to this one. */
function withDeadline({ sheet, ...terms }: ClassTerms, { due, late, extended }: LabDeadline): AssignmentTerms {
  const roster = terms.roster?.map(({ extension: _extension, status: _status, ...student }): Student => {
    const extension = extended.find(({ id, name }) => id === student.id && name === student.name)?.extension
    return { ...student, submission: '', ...(extension && { extension }) }
  })
  const shared = classWideSheet(sheet)
  return { ...terms, due, late, roster: roster ?? null, unsure: [], ...(shared && { sheet: shared }) }
}

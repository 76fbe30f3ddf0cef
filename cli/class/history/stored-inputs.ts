/** Remembers what the class's files said about each student, so that we notice if a reused ID redirects it. */
import { identityKey } from '../roster/identity.ts'
import { listStudents, type Student } from '../roster/student.ts'
import type { Assignment, StoredTerm } from '../term/assignment.ts'
import type { AssignmentBase, AssignmentInputs } from '../term/scored-assignment.ts'

/** Returns what a lab assignment's roster row says about its student. */
export function rowInputs({ extension, group, handedIn, status, submission }: Student): AssignmentInputs {
  return { extension, group: group || undefined, handedIn, status, submission: submission || undefined }
}

/** Adds the inputs of every student whose identity is settled to each assignment's `heldInputs`. */
export function withHeldInputs(term: StoredTerm): StoredTerm {
  const settled = listStudents(term.settings).filter(({ mightBe }) => mightBe === undefined)
  const assignments = term.assignments.map((assignment) => {
    const inputs = settled.map((student) => [identityKey(student), storedInputs(assignment, student.id)] as const)
    return { ...assignment, heldInputs: { ...assignment.heldInputs, ...Object.fromEntries(inputs) } }
  })
  return { ...term, assignments }
}

/** Keeps only the inputs of the students that an open question is about. */
export function keepHeldInputs<Update extends AssignmentBase>(assignment: Update, roster: readonly Student[]): Update {
  const candidates = new Set(roster.flatMap(({ mightBe = [] }) => mightBe.map(identityKey)))
  const kept = Object.entries(assignment.heldInputs ?? {}).filter(([key]) => candidates.has(key))
  return { ...assignment, heldInputs: kept.length === 0 ? undefined : Object.fromEntries(kept) }
}

function storedInputs(assignment: Assignment, id: string): AssignmentInputs {
  const isExcused = assignment.excused?.includes(id) || undefined
  if (assignment.kind !== 'labs') {
    return { isExcused, points: assignment.scores?.find(({ student }) => student === id)?.points }
  }
  const row = assignment.settings.roster?.find((student) => student.id === id)
  return { isExcused, ...(row && rowInputs(row)) }
}

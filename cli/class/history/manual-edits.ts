/** Records each change to a manual grade, so that a merge can tell a later change from a competing one. */
import { safeLine } from '../../../shared/safe-text.ts'
import { formatArgument } from '../../shared/format.ts'
import { onScale, type ManualGrade } from '../grades/student-grade.ts'
import { quoteStudentId } from '../shell-quote.ts'
import { scoredAssignments, type StoredTerm } from '../term/assignment.ts'
import { noHistory, type StudentHistory } from './history.ts'

export interface ManualEdit {
  readonly student: string
  readonly lab: string
  /** Undefined to remove the manual grade. */
  readonly grade: ManualGrade | undefined
  /** The times of this change and of those that it supersedes, in addition to the ones already stored. */
  readonly times: readonly string[]
}

export function applyManualEdit(stored: StoredTerm, edit: ManualEdit): StoredTerm {
  const { student, lab, grade } = edit
  const before = stored.manualGrades.find((each) => each.student === student && each.lab === lab)
  const students = new Map(stored.history.students)
  const history = students.get(student) ?? noHistory
  const times = [...new Set([...listEdits(lab, before, history), ...edit.times])].sort()
  students.set(student, { ...history, manualEdits: { ...history.manualEdits, [lab]: times } })
  return {
    ...stored,
    manualGrades: [...stored.manualGrades.filter((each) => each !== before), ...(grade ? [grade] : [])],
    history: { ...stored.history, students: [...students] },
  }
}

/** Returns the command that makes this edit in a results directory, on the scale that the assignment has there. */
export function setGradeCommand(
  { folder, stored }: { readonly folder: string; readonly stored: StoredTerm },
  { student, lab, grade }: Omit<ManualEdit, 'times'>,
): string {
  const max = scoredAssignments(stored).find(({ name }) => name === lab)?.max
  const scaled = grade && max !== undefined ? onScale(grade, max) : grade
  const points = scaled ? `${scaled.points} --why ${formatArgument(safeLine(scaled.why, Infinity))}` : 'none'
  return `npx peerlab class set ${quoteStudentId(student)} ${formatArgument(lab)} ${points} --out ${formatArgument(folder)}`
}

/** Includes the time of the current grade, because class state 3 may lack the list of edits. */
export function listEdits(lab: string, grade: ManualGrade | undefined, history: StudentHistory | undefined): string[] {
  return [...(new Map(Object.entries(history?.manualEdits ?? {})).get(lab) ?? []), ...(grade ? [grade.at] : [])]
}

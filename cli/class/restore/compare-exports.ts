/** A restore keeps the record of what we wrote for the platform only for the student IDs that the backup has. */
import { formatNumber } from '../../shared/format.ts'
import { isSameScore } from '../grades/points.ts'
import { scoreIn } from '../history/grade-changes.ts'
import { displayName, listStudents } from '../roster/student.ts'
import { scoredAssignments } from '../term/assignment.ts'
import type { Change, ClassPair } from './class-pair.ts'

export interface ForgottenExports {
  /** Our grades, which will look like the instructor's edits. */
  readonly written: readonly Change[]
  /** The instructor's edits of exams and imported grades, which only count in a cell that we've written to. */
  readonly edited: readonly Change[]
}

export function compareExports({ current, saved, followStudent, followAssignment }: ClassPair): ForgottenExports {
  const restored = new Map(saved.history.students)
  const histories = new Map(current.history.students)
  const savedIds = new Map(listStudents(saved.settings).map((each) => [followStudent(each).id, each.id]))
  const written: Change[] = []
  const edited: Change[] = []
  for (const student of listStudents(current.settings).filter(({ id }) => !restored.has(id))) {
    const history = histories.get(student.id)
    const savedCells = restored.get(savedIds.get(student.id) ?? student.id)?.exported ?? []
    const remembered = savedCells.flatMap(({ labs }) => labs).map(followAssignment)
    for (const { labs, values } of history?.exported ?? []) {
      const label = `${displayName(student)}, ${labs.join(' and ')}`
      const assignment = scoredAssignments(current).find(({ name }) => labs.includes(name))
      // An edit on the platform empties the cell's values.
      if (values.length > 0) {
        written.push({ text: `${label}: ${[...new Set(values)].join(' or ')}` })
      } else if (assignment !== undefined && !remembered.includes(assignment.name)) {
        const { score } = scoreIn(history, assignment.name)
        const isOwn = (each: { readonly student: string }): boolean => each.student === student.id
        const manual = current.manualGrades.find((each) => isOwn(each) && each.lab === assignment.name)
        const unedited = (manual ?? assignment.scores?.find(isOwn))?.points ?? null
        if (!isSameScore(score, unedited)) edited.push({ text: `${label}: ${describeEdit(score)}` })
      }
    }
  }
  return { written, edited }
}

function describeEdit(score: number | null): string {
  return score === null
    ? 'the status on the platform no longer counts, so to excuse the student, list them under "excused" in the class file'
    : `your edit on the platform (${formatNumber(score)}) no longer counts, so use "class set" after the commands below`
}

/** A restore keeps the record of what we wrote for the platform only for the student IDs that the backup has. */
import { formatScore, scoreIn } from '../history/grade-changes.ts'
import { displayName, listStudents } from '../roster/student.ts'
import { scoredAssignments } from '../term/assignment.ts'
import type { Change, ClassPair } from './class-pair.ts'

export interface ForgottenExports {
  /** Our grades, which will look like the instructor's edits. */
  readonly written: readonly Change[]
  /** The instructor's edits of exams and imported grades, which only count in a cell that we've written to. */
  readonly edited: readonly Change[]
}

export function compareExports({ current, saved }: ClassPair): ForgottenExports {
  const restored = new Map(saved.history.students)
  const histories = new Map(current.history.students)
  const written: Change[] = []
  const edited: Change[] = []
  for (const student of listStudents(current.settings).filter(({ id }) => !restored.has(id))) {
    const history = histories.get(student.id)
    for (const { labs, values } of history?.exported ?? []) {
      const label = `${displayName(student)}, ${labs.join(' and ')}`
      const assignment = scoredAssignments(current).find(({ name }) => labs.includes(name))
      // An edit on the platform empties the cell's values.
      if (values.length > 0) {
        written.push({ text: `${label}: ${[...new Set(values)].join(' or ')}` })
      } else if (assignment !== undefined) {
        const score = formatScore(scoreIn(history, assignment.name))
        edited.push({
          text: `${label}: your edit on the platform (${score}) no longer counts, so use "class set" after you grade`,
        })
      }
    }
  }
  return { written, edited }
}

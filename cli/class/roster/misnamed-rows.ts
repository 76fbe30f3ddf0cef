import { ask, type Message, type Topic } from '../messages/message.ts'
import { formerRows, indexStudents } from './identity.ts'
import { nameWords } from './name-keys.ts'
import { displayName, type Student } from './student.ts'

const topic: Topic = {
  kind: 'misnamed row',
  text: "A row has one student's ID, but its name is more like another's.",
  fix: 'Correct its ID or name, and grade again.',
  keep: 'To go by the ID',
}

/** @param place the file and the line */
export type CheckName = (owner: Student, cells: readonly string[], place: string, grade: string) => Message[]

/**
 * Returns a function that asks about a row of grades or answers whose name shares more words with another student's than
 * with its owner's. Any other name may be a nickname.
 *
 * @param hasRow whether a student has a row of their own, so that only the owner's grade is in doubt
 */
export function nameChecker(students: readonly Student[], hasRow: (id: string) => boolean): CheckName {
  const byWord = indexStudents(students, ({ name }) => nameWords(name))
  return (owner, cells, place, grade) =>
    cells.flatMap((cell) => {
      const words = cell.includes('@') || /\d/.test(cell) ? [] : nameWords(cell)
      const countShared = ({ name }: Student): number => nameWords(name).filter((word) => words.includes(word)).length
      const own = Math.max(...[owner, ...formerRows(owner)].map(countShared))
      if (own === words.length || owner.name === '' || [owner.id, ...(owner.also ?? [])].includes(cell)) return []
      const others = [...new Set(words.flatMap((word) => byWord.get(word) ?? []))].filter(
        (each) => countShared(each) > own,
      )
      if (others.length === 0) return []
      const details = [`${place} has "${cell}" with the ID of ${displayName(owner)}`]
      const affected = [owner, ...others.filter(({ id }) => !hasRow(id))]
      return affected.map((student) => ask(topic, { subject: grade, student, grades: [grade], facts: cell, details }))
    })
}

import { UsageError } from '../../shared/failure.ts'
import { formatNames } from '../../shared/format-names.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { quote } from '../../shared/yaml-file.ts'
import { foldCase, nameWords } from '../roster/name-keys.ts'
import { displayName, type Student } from '../roster/student.ts'

/**
 * Returns the student with this ID, email address, login, or full name, or else the members of the group with this
 * name. Throws if several students match, and returns none if nobody does.
 */
export function lookUpStudents(name: string, students: readonly Student[]): Student[] {
  const exact = students.filter(({ id }) => id === name)
  if (exact.length > 0 || name === '') return exact
  // Spreadsheets drop leading zeros.
  const normalize = (text: string): string => foldCase(text).replace(/^0+(?=\d+$)/, '')
  const sortWords = (text: string): string => nameWords(text).sort().join(' ')
  const found = students.filter(
    ({ id, email, also = [], name: fullName }) =>
      [id, email, ...also].map(normalize).includes(normalize(name)) ||
      (fullName !== '' && sortWords(fullName) === sortWords(name)),
  )
  if (found.length > 1)
    throw new UsageError(`${quote(name)} matches ${formatNames(found.map(displayName))}.`, "Use the student's ID.")
  return found.length === 1 ? found : students.filter(({ group }) => foldCase(group) === foldCase(name))
}

/** Like {@link lookUpStudents}, but also throws if nobody matches. */
export function requireStudents(name: string, students: readonly Student[]): Student[] {
  const found = lookUpStudents(name, students)
  if (found.length > 0) return found
  const known = students.flatMap(({ id, group }) => (group === '' ? id : [id, group]))
  throw new UsageError(
    `The roster has no student or group ${quote(name)}.${didYouMean(name, known)}`,
    'Use an ID from the roster. If the student has left the class, remove this entry.',
  )
}

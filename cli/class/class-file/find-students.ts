import { UsageError } from '../../shared/failure.ts'
import { formatNames } from '../../shared/format-names.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { quote } from '../../shared/yaml-file.ts'
import { formerlyKnownAs, identityKey, isKnownAs } from '../roster/identity.ts'
import { foldCase } from '../roster/name-keys.ts'
import { displayName, type Student } from '../roster/student.ts'

/**
 * Returns the student with this ID, email address, login, or full name, or else the members of the group with this
 * name, or else the student who used to be known by it. Throws if several students match, and returns none if nobody does.
 */
export function lookUpStudents(name: string, students: readonly Student[]): Student[] {
  const exact = students.filter(({ id }) => id === name)
  if (exact.length > 0 || name === '') return exact
  const current = students.filter((student) => isKnownAs(student, name))
  const members = students.filter(({ group }) => foldCase(group) === foldCase(name))
  if (current.length === 0 && members.length > 0) return members
  const found = current.length > 0 ? current : formerlyKnownAs(name, students)
  // Students whose identity is in question get no grades, so it doesn't matter which of them is meant.
  if (found.length <= 1 || found.every(({ mightBe }) => mightBe !== undefined)) return found
  throw new UsageError(`${quote(name)} matches ${formatNames(found.map(displayName))}.`, "Use the student's ID.")
}

/**
 * Like {@link lookUpStudents}, but also throws if nobody matches.
 *
 * @param remembered the students of earlier rosters, so that the error can say who has left
 */
export function requireStudents(name: string, students: readonly Student[], remembered: readonly Student[]): Student[] {
  const found = lookUpStudents(name, students)
  if (found.length > 0) return found
  const departed = remembered.find((student) => isKnownAs(student, name)) ?? formerlyKnownAs(name, remembered)[0]
  if (departed !== undefined) {
    const unclear = students.filter(({ mightBe }) => mightBe?.map(identityKey).includes(identityKey(departed)))
    if (unclear.length > 0) return unclear
    throw new UsageError(
      `${quote(displayName(departed))} is no longer on the roster.`,
      `If they were renamed, enter ${quote(departed.id)} in a "formerly" column in their new row. If they have left the class, remove this entry.`,
    )
  }
  const known = students.flatMap(({ id, group }) => (group === '' ? id : [id, group]))
  throw new UsageError(
    `The roster has no student or group ${quote(name)}.${didYouMean(name, known)}`,
    'Use an ID from the roster. If the student has left the class, remove this entry.',
  )
}

/** Tells a middle name that the roster lacks from another person's name that contains a student's. */
import { listLabIds } from '../../grading/lab/manifest.ts'
import { formerRows } from '../roster/identity.ts'
import { nameKey, nameWords } from '../roster/name-keys.ts'
import type { Student } from '../roster/student.ts'
import { hasName, type Claim, type Matches } from './match-students.ts'
import type { Owner } from './platform-names.ts'

/** Stands for any identifier that the roster has for a student. */
const onRoster = ''

/** Capitalized words, as in `Mary Ann Ash` or `Ash, Mary Ann`. */
const fullName = /^\p{Lu}[\p{L}\p{M}'’.-]*(?:,? \p{Lu}[\p{L}\p{M}'’.-]*)+$/u

/** What people add to the name of a second upload, as in `Ann Ash Final`. */
const versionWords = [
  ...['final', 'late', 'latest', 'new', 'old', 'copy', 'backup', 'draft', 'first', 'second', 'again', 'version'],
  ...['attempt', 'submission', 'resubmission', 'resubmit', 'resubmitted', 'fix', 'fixed', 'correction', 'corrected'],
  ...['revision', 'revised', 'update', 'updated', 'lab', 'week', 'homework', 'assignment'],
]

/**
 * Makes a match by a similar name uncertain if the student also has a submission under another name, because one
 * person's uploads all have the same one.
 */
export function doubtSimilarNames(matches: Matches, claims: readonly Claim[], students: readonly Student[]): Matches {
  const owners = new Map(matches.owners)
  const unsure = new Map(matches.unsure)
  const byOwners = Map.groupBy(claims, ({ name }) => matches.owners.get(name)?.join('\n'))
  for (const student of students) {
    const own = (byOwners.get(student.id) ?? []).filter((claim) => claim.owners.length === 1)
    if (own.length < 2) continue
    const spellings = own.map((claim) => spellingOf(claim.owners[0]!, student))
    if (new Set(spellings.filter((each) => each !== undefined)).size < 2) continue
    for (const [i, { name }] of own.entries()) {
      const isChosen = matches.files.has(name)
      if (isChosen || spellings[i] === undefined || spellings[i] === onRoster) continue
      owners.delete(name)
      unsure.set(name, [student.id])
    }
  }
  return { ...matches, owners, unsure }
}

/** Returns undefined if the owner isn't a person's name, as with a directory `Ann Ash Final` or `lab-ann-ash`. */
function spellingOf({ identifiers, person, number }: Owner, student: Student): string | undefined {
  const texts = [...identifiers.flat(), ...(person === undefined ? [] : [person])]
  const isKnown = [student, ...formerRows(student)].some((row) => texts.some((text) => hasName(row, text)))
  if (isKnown || (number !== undefined && number === student.number)) return onRoster
  const labels = [...versionWords, ...listLabIds().flatMap((id) => nameWords(id))]
  const isLabel = (word: string): boolean => labels.includes(word) && !nameWords(student.name).includes(word)
  const name = person ?? texts.find((text) => fullName.test(text) && !nameWords(text).some(isLabel))
  return name === undefined ? undefined : nameKey(name)
}

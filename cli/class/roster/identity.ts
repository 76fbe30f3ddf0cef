import { foldCase, nameWords } from './name-keys.ts'
import { studentWithId, type Identity, type Student } from './student.ts'

/** Whether this value of `formerly` declares a student or an assignment to be new. */
export function meansNew(formerly: string | undefined): boolean {
  return formerly?.toLowerCase() === 'none'
}

export function identityKey({ id, name, email }: Identity): string {
  return JSON.stringify([id, name, email])
}

export function toIdentity({ id, name, email, also, number }: Identity): Identity {
  return { id, name, email, ...(also && { also }), ...(number !== undefined && { number }) }
}

/** Ignores case, and the leading zeros that spreadsheets drop. */
export function normalizeId(id: string): string {
  return foldCase(id).replace(/^0+(?=\d+$)/, '')
}

/** Whether the text is this student's ID, email address, login, or full name. */
export function isKnownAs({ id, email, also = [], name }: Identity, text: string): boolean {
  const isName = name !== '' && sortedName(name) === sortedName(text)
  return isName || [id, email, ...also].map(normalizeId).includes(normalizeId(text))
}

/** Gives `Ann Ash` and `Ash, Ann` the same key. */
export function sortedName(name: string): string {
  return nameWords(name).sort().join(' ')
}

/** Returns a row for each identity that the student used to have, latest first. Older files still use these. */
export function formerRows({ formerly, earlierRows = [] }: Student): Student[] {
  const rows = earlierRows.map((identity) => ({ ...studentWithId(identity.id), ...toIdentity(identity) }))
  if (formerly === undefined || meansNew(formerly) || rows.some((row) => isKnownAs(row, formerly))) return rows
  return [...rows, { ...studentWithId(formerly), name: formerly.includes(' ') ? formerly : '' }]
}

/** Returns the students who were the last to have this ID, email address, login, or full name. */
export function formerlyKnownAs(text: string, students: readonly Student[]): Student[] {
  const generationOf = (student: Student): number => {
    const { earlierRows = [], mightBe = [] } = student
    const matches = (identity: Identity): boolean => isKnownAs(identity, text)
    if (mightBe.some(matches)) return Infinity
    const rows = [...earlierRows, ...mightBe.flatMap((candidate) => candidate.earlierRows ?? [])].filter(matches)
    const [newest] = rows.sort((a, b) => b.generation - a.generation)
    return newest?.generation ?? (formerRows(student).some(matches) ? Infinity : -Infinity)
  }
  const found = students.filter((student) => generationOf(student) > -Infinity)
  const latest = Math.max(...found.map(generationOf))
  return found.filter((student) => generationOf(student) === latest)
}

/** Copies what we know about a student's past to their row in another roster. */
export function withPastOf({ formerly, earlierRows, mightBe }: Partial<Student>, row: Student): Student {
  const { formerly: _formerly, earlierRows: _earlierRows, mightBe: _mightBe, ...rest } = row
  return { ...rest, ...(formerly && { formerly }), ...(earlierRows && { earlierRows }), ...(mightBe && { mightBe }) }
}

/** Returns the students who have each key. An empty key matches nobody. */
export function indexStudents(
  students: readonly Student[],
  keysOf: (student: Student) => readonly string[],
): Map<string, Student[]> {
  const pairs = students.flatMap((student) => [...new Set(keysOf(student))].map((key) => ({ key, student })))
  const groups = Map.groupBy(
    pairs.filter(({ key }) => key !== ''),
    ({ key }) => key,
  )
  return new Map(Array.from(groups, ([key, own]) => [key, own.map(({ student }) => student)]))
}

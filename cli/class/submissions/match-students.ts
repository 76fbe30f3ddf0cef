import type { Student } from '../roster/student.ts'
import { indexStudents } from '../roster/identity.ts'
import {
  foldCase,
  transliteratedWords,
  groupKey,
  joinWords,
  nameKey,
  nameRotations,
  spellings,
  nameWords,
} from '../roster/name-keys.ts'
import type { Owner } from './platform-names.ts'

/** A submission and the owners that its name or metadata claims. A group's submission can list several. */
export interface Claim {
  readonly name: string
  /** Paths from the download that the roster's "submission" column may use instead of the name. */
  readonly paths?: readonly string[]
  readonly owners: readonly Owner[]
}

/** Each submission appears in either `owners` or `unsure`. */
export interface Matches {
  /** The IDs of the students that each submission definitely belongs to: one student, or members of one group. */
  readonly owners: ReadonlyMap<string, readonly string[]>
  /** The IDs of the students that match each remaining submission equally well. Empty if no student matches. */
  readonly unsure: ReadonlyMap<string, readonly string[]>
  /** The files that the roster selects within each submission, normalized with {@link pathKey}. */
  readonly files: ReadonlyMap<string, readonly string[]>
}

/** Extra identifiers from the roster's unmapped columns, keyed by student ID. */
export type Aliases = ReadonlyMap<string, readonly string[]>

/**
 * Matches submissions to students. The roster's `submission` column takes precedence. Otherwise, we try an exact match,
 * then one that ignores case, accents, and name order, and finally a substring match, because platforms add groups,
 * logins, and numbers around the name. We never guess between two students.
 */
export function matchStudents(claims: readonly Claim[], students: readonly Student[], aliases?: Aliases): Matches {
  const assigned = rosterAssignments(claims, students)
  const settled = new Set([...assigned.values()].flatMap((each) => each.students))
  const numbers = new Set(claims.flatMap((claim) => claim.owners.flatMap(({ number }) => number ?? [])))
  const indexWith = (subset: readonly Student[]): StudentIndex => new StudentIndex(subset, numbers, aliases)
  const index = indexWith(students.filter((student) => !settled.has(student)))
  // If the roster selects an upload that is named after the student, other uploads with that name still belong to that
  // student.
  const selectedUploadOwners = indexWith(
    claims.flatMap(({ name, owners: named }) =>
      (assigned.get(name)?.students ?? []).filter(
        (student) => isChosenBy(student, name) && named.some((owner) => indexWith([student]).find(owner).isSure),
      ),
    ),
  )
  const find = (owner: Owner): NameMatch => {
    const found = index.find(owner)
    return found.students.length > 0 ? found : selectedUploadOwners.find(owner)
  }
  const owners = new Map<string, readonly string[]>()
  const unsure = new Map<string, readonly string[]>()
  for (const { name, owners: named } of claims) {
    const fromRoster = assigned.get(name)?.students
    const found = fromRoster === undefined ? named.map(find) : [{ students: fromRoster, isSure: true }]
    const recognized = found.filter((each) => each.students.length > 0)
    const isSure = recognized.length > 0 && recognized.every((each) => each.isSure)
    const ids = new Set(recognized.flatMap((each) => each.students.map(({ id }) => id)))
    ;(isSure ? owners : unsure).set(name, [...ids])
  }
  const files = new Map([...assigned].map(([name, each]) => [name, each.files] as const))
  return { owners, unsure, files }
}

/** Matches submissions of which we know only the names. */
export function matchNames(names: readonly string[], students: readonly Student[]): Matches {
  return matchStudents(
    names.map((name) => ({ name, owners: [{ identifiers: [[name]] }] })),
    students,
  )
}

/** Whether a student's `submission` cell names this submission or a file in it. */
export function isChosenBy({ submission }: Student, name: string): boolean {
  return `${pathKey(submission)}/`.startsWith(`${pathKey(name)}/`)
}

interface RosterAssignment {
  readonly students: Student[]
  readonly files: string[]
}

/** Returns the students and files that the roster's `submission` column assigns to each submission. */
function rosterAssignments(
  claims: readonly Claim[],
  students: readonly Student[],
): ReadonlyMap<string, RosterAssignment> {
  const byPath = new Map<string, string[]>()
  for (const { name, paths = [] } of claims) {
    for (const path of new Set([name, ...paths].map(pathKey))) byPath.getOrInsert(path, []).push(name)
  }
  const all = new Map<string, RosterAssignment>()
  for (const student of students) {
    const parts = pathKey(student.submission).split('/')
    const length = parts.findLastIndex((_, i) => byPath.has(parts.slice(0, i + 1).join('/'))) + 1
    const named =
      length === 0 ? matchPartialName(student.submission, claims) : byPath.get(parts.slice(0, length).join('/'))!
    for (const name of named) {
      const assigned = all.getOrInsert(name, { students: [], files: [] })
      assigned.students.push(student)
      if (length > 0 && length < parts.length) assigned.files.push(parts.slice(length).join('/'))
    }
  }
  return all
}

/**
 * Matches a fragment of a submission's name, such as the number `5176650`, if exactly one submission contains that
 * fragment.
 */
function matchPartialName(part: string, claims: readonly Claim[]): string[] {
  const words = ` ${nameWords(part).join(' ')} `
  const found = words === '  ' ? [] : claims.filter(({ name }) => ` ${nameWords(name).join(' ')} `.includes(words))
  return found.length === 1 ? [found[0]!.name] : []
}

/** Normalizes a path, so that `./Ann Ash/` and `Ann Ash.zip` both become `ann ash`. */
export function pathKey(path: string): string {
  return foldCase(path)
    .replaceAll('\\', '/')
    .replace(/^(?:\.\/)+|\/+$/g, '')
    .replace(/\.zip$/, '')
}

/** A normalization function and the student fields that it applies to. */
interface Comparison {
  readonly key: (name: string) => string
  readonly namesOf: (student: Student) => readonly string[]
}

const addressesOf = ({ email }: Student): string[] => [email, email.split('@')[0]!]

/** The comparisons for text that could be any of a student's identifiers, ordered from strict to tolerant. */
const anyName: readonly Comparison[] = [
  { key: (name) => name, namesOf: ({ id, group }) => [id, group] },
  { key: foldCase, namesOf: ({ id, group }) => [id, group] },
  { key: foldCase, namesOf: (student) => [student.name, ...addressesOf(student), ...(student.also ?? [])] },
  { key: nameKey, namesOf: ({ id, name, group, also = [] }) => [id, ...also, ...nameRotations(name), group] },
  { key: groupKey, namesOf: ({ group }) => [group] },
]

/**
 * The comparisons for text that's known to be a real name, which must not match a similar login. We use the ID if the
 * roster has no name.
 */
const personsName: readonly Comparison[] = [
  { key: foldCase, namesOf: ({ name, id, group }) => [name || id, group] },
  { key: nameKey, namesOf: ({ name, id, group }) => [...nameRotations(name || id), group] },
]

interface NameIndex {
  readonly whole: readonly { readonly key: Comparison['key']; readonly students: StudentsByKey }[]
  /** For substring matching, keyed by normalized spelling. */
  readonly parts: StudentsByKey
}

type StudentsByKey = ReadonlyMap<string, readonly Student[]>

const maxNameWords = 8

/** The students that a name matches. The match is certain if they're one student or members of one group. */
interface NameMatch {
  readonly students: readonly Student[]
  readonly isSure: boolean
}

class StudentIndex {
  readonly #students: readonly Student[]
  readonly #anyName: NameIndex
  readonly #personsName: NameIndex
  /** Students by platform user ID. Empty unless the roster's IDs overlap with the download's. */
  readonly #numbers: ReadonlyMap<string, Student>

  /** @param numbers the platform user IDs that appear in this download */
  constructor(students: readonly Student[], numbers: ReadonlySet<string>, aliases: Aliases = new Map()) {
    this.#students = students
    const known = students.flatMap((student) => (student.number ? [[student.number, student] as const] : []))
    this.#numbers = new Map(known.some(([number]) => numbers.has(number)) ? known : [])
    const indexBy = (comparisons: readonly Comparison[], partsOf: Comparison['namesOf']): NameIndex => ({
      whole: comparisons.map(({ key, namesOf }) => ({
        key,
        students: indexStudents(students, (each) => namesOf(each).map(key)),
      })),
      parts: indexStudents(students, (student) => partsOf(student).flatMap(spellings)),
    })
    const namesOf = ({ name, id }: Student): string[] => nameRotations(name || id)
    const identifiersOf = ({ id, also = [] }: Student): string[] => [id, ...also, ...(aliases.get(id) ?? [])]
    const labelsOf = (each: Student): string[] => [...namesOf(each), ...identifiersOf(each), ...addressesOf(each)]
    this.#anyName = indexBy(anyName, labelsOf)
    this.#personsName = indexBy(personsName, namesOf)
  }

  /**
   * Returns the students that match every recognized identifier. If the identifiers conflict, returns all matches as
   * uncertain.
   */
  find({ identifiers, person, number }: Owner): NameMatch {
    const byIdentifiers = identifiers.map((variants) => this.#findIn(this.#anyName, variants))
    const byName = person === undefined ? [] : [this.#findIn(this.#personsName, [person])]
    const all = [...byIdentifiers, ...byName].filter((each) => each.length > 0)
    const [first = [], ...others] = all
    const named = first.filter((one) => others.every((other) => other.some((each) => teamKey(each) === teamKey(one))))
    if (person !== undefined && number !== undefined && this.#numbers.size > 0) {
      return this.#findByPlatformId(number, person, named)
    }
    return { students: named.length > 0 ? named : all.flat(), isSure: new Set(named.map(teamKey)).size === 1 }
  }

  /**
   * Matches by platform user ID, but only if the name agrees, because a group's ID can equal a student's. With
   * anonymous grading, the name is just "Participant 5176644".
   */
  #findByPlatformId(number: string, person: string, named: readonly Student[]): NameMatch {
    const student = this.#numbers.get(number)
    if (student !== undefined) {
      const isTheirs = named.includes(student) || hasName(student, person) || hasName(student, person + number)
      if (isTheirs || student.name === '') return { students: [student], isSure: true }
    }
    const group = named.filter((each) => each.group !== '' && groupKey(each.group) === groupKey(person))
    if (group.length > 0) return { students: group, isSure: new Set(group.map(teamKey)).size === 1 }
    return { students: named, isSure: false } // The name matches, but the user ID doesn't.
  }

  /** Tries each spelling in order, from the strictest comparison to the most tolerant, and returns the first match. */
  #findIn({ whole, parts }: NameIndex, variants: readonly string[]): readonly Student[] {
    for (const spelling of variants) {
      for (const { key, students } of whole) {
        const named = students.get(key(spelling))
        if (named !== undefined) return named
      }
    }
    return this.#findBySubstring(variants[0] ?? '', parts)
  }

  /** Finds the students whose names occur in the text, dropping any match that's contained in a longer one. */
  #findBySubstring(text: string, parts: StudentsByKey): readonly Student[] {
    const covered = new Map<Student, Set<number>>()
    for (const words of [nameWords(text), transliteratedWords(text)]) {
      for (let start = 0; start < words.length; start++) {
        for (let end = start + 1; end <= Math.min(words.length, start + maxNameWords); end++) {
          const part = joinWords(words.slice(start, end))
          if (!isDistinctive(part, end === words.length)) continue
          for (const student of parts.get(part) ?? []) {
            const positions = covered.getOrInsert(student, new Set())
            for (let at = start; at < end; at++) positions.add(at)
          }
        }
      }
    }
    if (covered.size === 0) return this.#findByWords(nameWords(text))
    return [...covered].flatMap(([student, positions]) => {
      const isShadowed = [...covered.values()].some(
        (other) => other.size > positions.size && positions.isSubsetOf(other),
      )
      return isShadowed ? [] : [student]
    })
  }

  /**
   * Matches `Maria García` with María José García López, or vice versa. The shorter name must have at least two words,
   * all of which appear in the longer name.
   */
  #findByWords(all: readonly string[]): readonly Student[] {
    const words = new Set(all.filter((word) => !/^\d+$/.test(word)))
    if (words.size < 2) return []
    return this.#students.filter(({ name }) => {
      const studentWords = new Set(nameWords(name))
      return studentWords.size > 1 && (studentWords.isSubsetOf(words) || words.isSubsetOf(studentWords))
    })
  }
}

/** Short words and small numbers, such as the 3 in `lab-3`, occur in too many names to identify a student. */
function isDistinctive(part: string, isEnd: boolean): boolean {
  return /^\d+$/.test(part) ? part.length > 3 : part.length > 2 || isEnd
}

export function hasName(student: Student, name: string): boolean {
  return anyName.some(({ key, namesOf }) => namesOf(student).some((identifier) => key(identifier) === key(name)))
}

/** A submission counts for a whole group, so the members of a group are interchangeable. */
function teamKey({ id, group }: Student): string {
  return group === '' ? `alone ${id}` : `group ${group}`
}

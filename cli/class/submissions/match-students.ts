import type { Student } from '../roster/student.ts'
import { fold, germanWordsOf, groupKey, joined, letters, ordersOf, spellings, wordsOf } from '../roster/name-keys.ts'
import type { Owner } from './platform-names.ts'

/** A submission, and whom it says that it belongs to: one for each of a group, where it names them. */
export interface Claim {
  readonly name: string
  /** What else an instructor may call it in the roster: as the download has it, with its path. */
  readonly paths?: readonly string[]
  readonly owners: readonly Owner[]
}

/** Each submission is in one of the two. */
export interface Matches {
  /** The ids of those to whom a submission belongs for sure: one student, or several of one group. */
  readonly owners: ReadonlyMap<string, readonly string[]>
  /** The ids of those between whom nothing decides; empty where nobody has such a name. */
  readonly unsure: ReadonlyMap<string, readonly string[]>
  /** By submission, the files in it that the roster names: by their paths, as {@link pathKey} has them. */
  readonly files: ReadonlyMap<string, readonly string[]>
}

/** By the ids of students: what else the roster says of them, in columns that nobody has explained. */
export type Clues = ReadonlyMap<string, readonly string[]>

/**
 * Finds the students of submissions. What the roster says in the column `submission` counts before all else. Then names are
 * compared as they are; without regard to case, accents and the order of first and last names; and in the end as a part of
 * the submission's name, because platforms put groups, logins and numbers around it. It never chooses between two students.
 */
export function matchStudents(claims: readonly Claim[], students: readonly Student[], clues?: Clues): Matches {
  const said = saidInRoster(claims, students)
  const settled = new Set([...said.values()].flatMap((each) => each.students))
  const numbers = claims.flatMap((claim) => claim.owners.flatMap(({ number }) => number ?? []))
  const indexWith = (some: readonly Student[]): StudentIndex =>
    new StudentIndex(some, { clues, numbers: new Set(numbers) })
  const index = indexWith(students.filter((student) => !settled.has(student)))
  // If the roster picks an upload that already has the student's name, the other uploads with that name are still theirs.
  const choosers = indexWith(
    claims.flatMap(({ name, owners: named }) =>
      (said.get(name)?.students ?? []).filter(
        (student) => isChosenBy(student, name) && named.some((owner) => indexWith([student]).find(owner).isSure),
      ),
    ),
  )
  const find = (owner: Owner): Found => {
    const found = index.find(owner)
    return found.students.length > 0 ? found : choosers.find(owner)
  }
  const [owners, unsure] = [new Map<string, readonly string[]>(), new Map<string, readonly string[]>()]
  for (const { name, owners: named } of claims) {
    const own = said.get(name)?.students
    const found = own === undefined ? named.map(find) : [{ students: own, isSure: true }]
    const meant = found.filter((each) => each.students.length > 0)
    const isSure = meant.length > 0 && meant.every((each) => each.isSure)
    const ids = new Set(meant.flatMap((each) => each.students.map(({ id }) => id)))
    ;(isSure ? owners : unsure).set(name, [...ids])
  }
  const files = new Map([...said].map(([name, each]) => [name, each.files] as const))
  return { owners, unsure, files }
}

/** Whether a student's `submission` cell names this submission or a file in it. */
export function isChosenBy({ submission }: Student, name: string): boolean {
  return `${pathKey(submission)}/`.startsWith(`${pathKey(name)}/`)
}

interface Said {
  readonly students: Student[]
  readonly files: string[]
}

/** By submission: to whom the column `submission` gives it, or a file in it. */
function saidInRoster(claims: readonly Claim[], students: readonly Student[]): ReadonlyMap<string, Said> {
  const byPath = new Map<string, string[]>()
  for (const { name, paths = [] } of claims) {
    for (const path of new Set([name, ...paths].map(pathKey))) byPath.set(path, [...(byPath.get(path) ?? []), name])
  }
  const all = new Map<string, Said>()
  for (const student of students) {
    const parts = pathKey(student.submission).split('/')
    const length = parts.findLastIndex((_, i) => byPath.has(parts.slice(0, i + 1).join('/'))) + 1
    const named = length === 0 ? partlyNamed(student.submission, claims) : byPath.get(parts.slice(0, length).join('/'))!
    for (const name of named) {
      const said = all.get(name) ?? { students: [], files: [] }
      all.set(name, said)
      said.students.push(student)
      if (length > 0 && length < parts.length) said.files.push(parts.slice(length).join('/'))
    }
  }
  return all
}

/** The number alone, `5176650`, where only one submission has it. */
function partlyNamed(part: string, claims: readonly Claim[]): string[] {
  const words = ` ${wordsOf(part).join(' ')} `
  const found = words === '  ' ? [] : claims.filter(({ name }) => ` ${wordsOf(name).join(' ')} `.includes(words))
  return found.length === 1 ? [found[0]!.name] : []
}

/** `./Ann Ash/` and `Ann Ash.zip` are `ann ash`. */
export function pathKey(path: string): string {
  return fold(path)
    .replaceAll('\\', '/')
    .replace(/^(?:\.\/)+|\/+$/g, '')
    .replace(/\.zip$/, '')
}

/** A way to compare names, and the names that students have in it. */
interface Comparison {
  readonly key: (name: string) => string
  readonly namesOf: (student: Student) => readonly string[]
}

const addressesOf = ({ email }: Student): string[] => [email, email.split('@')[0]!]

/** For a text that may be any of somebody's names. */
const anyName: readonly Comparison[] = [
  { key: (name) => name, namesOf: ({ id, group }) => [id, group] },
  { key: fold, namesOf: ({ id, group }) => [id, group] },
  { key: fold, namesOf: (student) => [student.name, ...addressesOf(student), ...(student.also ?? [])] },
  { key: letters, namesOf: ({ id, name, group, also = [] }) => [id, ...also, ...ordersOf(name), group] },
  { key: groupKey, namesOf: ({ group }) => [group] },
]

/** For what is a person's name for sure, and no login that looks like it. Where the roster has none, the id may be it. */
const personsName: readonly Comparison[] = [
  { key: fold, namesOf: ({ name, id, group }) => [name || id, group] },
  { key: letters, namesOf: ({ name, id, group }) => [...ordersOf(name || id), group] },
]

interface Index {
  readonly key: Comparison['key']
  readonly students: ReadonlyMap<string, ReadonlySet<Student>>
}

/** More words than this in a row are no name. */
const longestName = 8

/** Whom a submission's name means, and whether that is one student, or several of one group. */
interface Found {
  readonly students: readonly Student[]
  readonly isSure: boolean
}

interface IndexOptions {
  readonly clues: Clues | undefined
  /** The platform's numbers that this download has. */
  readonly numbers: ReadonlySet<string>
}

class StudentIndex {
  readonly #students: readonly Student[]
  readonly #anyName: readonly Index[]
  readonly #personsName: readonly Index[]
  /** Parts of longer names, by their letters. */
  readonly #parts: { readonly anyName: Index['students']; readonly personsName: Index['students'] }
  /** By the platform's own numbers, where the roster has them, and they are those of this download. */
  readonly #numbers: ReadonlyMap<string, Student>

  constructor(students: readonly Student[], { clues = new Map(), numbers }: IndexOptions) {
    this.#students = students
    const known = students.flatMap((student) => (student.number ? [[student.number, student] as const] : []))
    this.#numbers = new Map(known.some(([number]) => numbers.has(number)) ? known : [])
    this.#anyName = anyName.map((comparison) => indexOf(comparison, students))
    this.#personsName = personsName.map((comparison) => indexOf(comparison, students))
    const namesOf = ({ name, id }: Student): string[] => ordersOf(name || id)
    const cluesOf = ({ id }: Student): readonly string[] => clues.get(id) ?? []
    this.#parts = {
      personsName: partsOf(students, namesOf),
      anyName: partsOf(students, (student) => [
        ...[...namesOf(student), student.id, ...addressesOf(student), ...(student.also ?? []), ...cluesOf(student)],
      ]),
    }
  }

  /** Those whom all facts mean that mean anybody. Where the facts contradict each other, all of them, and none for sure. */
  find({ facts, person, number }: Owner): Found {
    const byFacts = facts.map((spelled) => firstIn(this.#anyName, spelled) ?? this.#within(spelled[0] ?? '', 'anyName'))
    const byName =
      person === undefined ? [] : [firstIn(this.#personsName, [person]) ?? this.#within(person, 'personsName')]
    const all = [...byFacts, ...byName].filter((each) => each.length > 0)
    const [first = [], ...others] = all
    const named = first.filter((one) => others.every((other) => other.some((each) => unitOf(each) === unitOf(one))))
    if (person !== undefined && number !== undefined && this.#numbers.size > 0) {
      return this.#numbered(number, person, named)
    }
    return { students: named.length > 0 ? named : all.flat(), isSure: new Set(named.map(unitOf)).size === 1 }
  }

  /**
   * Who has the number, if the name is theirs too. Groups have numbers of their own, which may be those of students; and
   * where work is marked without names, all that there is is "Participant 5176644".
   */
  #numbered(number: string, person: string, named: readonly Student[]): Found {
    const student = this.#numbers.get(number)
    if (student !== undefined) {
      const isTheirs = named.includes(student) || isCalled(student, person) || isCalled(student, person + number)
      if (isTheirs || student.name === '') return { students: [student], isSure: true }
    }
    const group = named.filter((each) => each.group !== '' && groupKey(each.group) === groupKey(person))
    if (group.length > 0) return { students: group, isSure: new Set(group.map(unitOf)).size === 1 }
    return { students: named, isSure: false } // Somebody of this name has another number.
  }

  /** Students whose names are a part of a longer one: those that explain most of it. */
  #within(text: string, kind: 'anyName' | 'personsName'): readonly Student[] {
    const covered = new Map<Student, Set<number>>()
    for (const words of [wordsOf(text), germanWordsOf(text)]) {
      for (let start = 0; start < words.length; start++) {
        for (let end = start + 1; end <= Math.min(words.length, start + longestName); end++) {
          const part = joined(words.slice(start, end))
          if (!isTelling(part, end === words.length)) continue
          for (const student of this.#parts[kind].get(part) ?? []) {
            const places = covered.get(student) ?? new Set()
            covered.set(student, places)
            for (let at = start; at < end; at++) places.add(at)
          }
        }
      }
    }
    if (covered.size === 0) return this.#byWords(wordsOf(text))
    return [...covered].flatMap(([student, places]) => {
      const isLess = [...covered.values()].some((other) => other.size > places.size && isWithin(places, other))
      return isLess ? [] : [student]
    })
  }

  /** `Maria García` for María José García López, and the other way round: two words at least, and none that is wrong. */
  #byWords(all: readonly string[]): readonly Student[] {
    const words = new Set(all.filter((word) => !/^\d+$/.test(word)))
    if (words.size < 2) return []
    return this.#students.filter(({ name }) => {
      const own = new Set(wordsOf(name))
      return own.size > 1 && (isWithin(own, words) || isWithin(words, own))
    })
  }
}

/** Short words and small numbers stand in many names: `lab-3`. */
function isTelling(part: string, isEnd: boolean): boolean {
  return /^\d+$/.test(part) ? part.length > 3 : part.length > 2 || isEnd
}

function partsOf(students: readonly Student[], namesOf: Comparison['namesOf']): Index['students'] {
  const parts = new Map<string, Set<Student>>()
  for (const student of students) {
    for (const part of new Set(namesOf(student).flatMap(spellings))) {
      parts.set(part, (parts.get(part) ?? new Set()).add(student))
    }
  }
  return parts
}

function indexOf({ key, namesOf }: Comparison, students: readonly Student[]): Index {
  const index = new Map<string, Set<Student>>()
  for (const student of students) {
    for (const name of new Set(namesOf(student).map(key))) {
      if (name !== '') index.set(name, (index.get(name) ?? new Set()).add(student))
    }
  }
  return { key, students: index }
}

/** Whom the first spelling means that means anybody, compared in the strictest way in which it does. */
function firstIn(indexes: readonly Index[], spelled: readonly string[]): readonly Student[] | undefined {
  for (const spelling of spelled) {
    for (const { key, students } of indexes) {
      const named = students.get(key(spelling))
      if (named !== undefined) return [...named]
    }
  }
  return undefined
}

function isCalled(student: Student, name: string): boolean {
  return anyName.some(({ key, namesOf }) => namesOf(student).some((own) => key(own) === key(name)))
}

/** One submission counts for all of a group, so any of its members will do. */
function unitOf({ id, group }: Student): string {
  return group === '' ? `alone ${id}` : `group ${group}`
}

function isWithin<T>(part: ReadonlySet<T>, whole: ReadonlySet<T>): boolean {
  return [...part].every((each) => whole.has(each))
}

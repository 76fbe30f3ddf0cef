import type { ClassTerms } from './class-terms.ts'
import type { Student } from '../roster/student.ts'
import { matchStudents } from '../submissions/match-students.ts'

/** A submission that belongs to nobody for sure. */
export interface Stranger {
  readonly name: string
  /** Those between whom nothing decides; empty where nobody has such a name, so that it may be anybody's. */
  readonly perhaps: readonly Student[]
}

export interface Ownership {
  /** By the ids of students: all submissions that may count for them, those of their group included. */
  readonly owned: ReadonlyMap<string, readonly string[]>
  /** By submission: whose name it has. */
  readonly owners: ReadonlyMap<string, readonly Student[]>
  readonly strangers: readonly Stranger[]
}

/** Whose the submissions are: as it was found when they were read, or by their names alone. */
export function ownershipOf(
  { owners: found, unsure }: Pick<ClassTerms, 'owners' | 'unsure'>,
  names: readonly string[],
  students: readonly Student[],
): Ownership {
  const matches = found === undefined ? matchStudents(names.map(asClaim), students) : undefined
  const ids = matches?.owners ?? new Map(found)
  const byId = new Map(students.map((student) => [student.id, student]))
  const named = (all: readonly string[]): Student[] => all.flatMap((id) => byId.get(id) ?? [])
  const owned = new Map<string, string[]>()
  const owners = new Map<string, readonly Student[]>()
  for (const name of names) {
    const own = named(ids.get(name) ?? [])
    if (own.length === 0) continue
    owners.set(name, own)
    const groups = new Set(own.map(({ group }) => group).filter((group) => group !== ''))
    const all = groups.size === 0 ? own : students.filter((each) => groups.has(each.group) || own.includes(each))
    for (const { id } of all) owned.set(id, [...(owned.get(id) ?? []), name])
  }
  const without = names.filter((name) => !owners.has(name)).map((name) => [name, []] as const)
  const open = matches === undefined ? (unsure ?? without) : [...matches.unsure]
  return { owned, owners, strangers: open.map(([name, perhaps]) => ({ name, perhaps: named(perhaps) })) }
}

function asClaim(name: string) {
  return { name, owners: [{ facts: [[name]] }] }
}

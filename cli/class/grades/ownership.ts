import { fullLine, safeLine } from '../../../shared/safe-text.ts'
import type { ClassSettings } from './class-settings.ts'
import { displayName, listStudents, type Student } from '../roster/student.ts'
import { ownerFinder } from '../history/follow-students.ts'
import { uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { matchNames } from '../submissions/match-students.ts'
import type { SubmissionIndex } from '../term/assignment.ts'

/** A submission that we couldn't match to a student with certainty. */
export interface UnmatchedSubmission {
  readonly name: string
  /**
   * The students who match the submission equally well. Empty if none match, in which case it could belong to anyone.
   */
  readonly candidates: readonly Student[]
}

export function describeUnmatched({ name, candidates }: UnmatchedSubmission): string {
  const shown = `"${fullLine(name)}"`
  if (candidates.length === 0) return `${shown}: no student in the roster has this name`
  return `${shown}: could belong to ${candidates.map((student) => safeLine(displayName(student), 100)).join(' or ')}`
}

export interface Ownership {
  /** The submissions that might count for each student, including their group's, keyed by student ID. */
  readonly owned: ReadonlyMap<string, readonly string[]>
  /** The students that each submission was matched to, keyed by submission. */
  readonly owners: ReadonlyMap<string, readonly Student[]>
  readonly unmatched: readonly UnmatchedSubmission[]
}

/** Uses the matches that were stored when the submissions were read, or matches by name if there are none. */
export function findOwnership(
  settings: SubmissionIndex & Pick<ClassSettings, 'roster'>,
  names = settings.submissions,
  students = listStudents(settings),
): Ownership {
  const { owners: found, unsure } = settings
  const matches = found === undefined ? matchNames(names, students) : undefined
  const ids = matches?.owners ?? new Map(found)
  const byId = new Map(students.map((student) => [student.id, student]))
  const studentsWithIds = (all: readonly string[]): Student[] => all.flatMap((id) => byId.get(id) ?? [])
  const owned = new Map<string, string[]>()
  const owners = new Map<string, readonly Student[]>()
  for (const name of names) {
    const matched = studentsWithIds(ids.get(name) ?? [])
    if (matched.length === 0) continue
    owners.set(name, matched)
    const groups = new Set(matched.map(({ group }) => group).filter((group) => group !== ''))
    const all =
      groups.size === 0 ? matched : students.filter((each) => groups.has(each.group) || matched.includes(each))
    for (const { id } of all) owned.getOrInsert(id, []).push(name)
  }
  const ownerless = names.filter((name) => !owners.has(name)).map((name) => [name, []] as const)
  const unresolved = matches === undefined ? (unsure ?? ownerless) : [...matches.unsure]
  return {
    owned,
    owners,
    unmatched: unresolved.map(([name, candidates]) => ({ name, candidates: studentsWithIds(candidates) })),
  }
}

/** Lists the submissions that have one of the labs, except those whose owners have all left the roster. */
export function indexSubmissions(
  work: readonly LabSubmission[],
  { labs, roster }: Pick<ClassSettings, 'labs' | 'roster'>,
): SubmissionIndex {
  const findOwners = ownerFinder(roster ?? [])
  const byName = new Map(work.filter(({ lab }) => labs.includes(lab)).map((each) => [uploadName(each), each]))
  const uploads = [...byName]
    .map(([name, each]) => ({ ...each, name, ids: findOwners(each).map(({ id }) => id) }))
    .filter(({ owners = [], ids }) => roster === null || owners.length === 0 || ids.length > 0)
  return {
    submissions: uploads.map(({ name }) => name),
    returns: uploads.flatMap(({ name, returnTo }) => (returnTo === undefined ? [] : [[name, returnTo]])),
    ...(roster !== null && {
      owners: uploads.filter(({ ids }) => ids.length > 0).map(({ name, ids }) => [name, ids]),
      unsure: uploads.filter(({ ids }) => ids.length === 0).map(({ name, candidates = [] }) => [name, candidates]),
    }),
  }
}

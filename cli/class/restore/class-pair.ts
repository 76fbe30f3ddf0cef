import { identityKey } from '../roster/identity.ts'
import { listRecords, moveRecords, studentFinder } from '../history/follow-students.ts'
import type { Student } from '../roster/student.ts'
import { scoredAssignments, type StoredTerm } from '../term/assignment.ts'

/** A class and its backup. Either one can be the newer, because a restore can undo another restore. */
export interface ClassPair {
  /** The results directory. */
  readonly folder: string
  /** The class as it was before the restore. */
  readonly current: StoredTerm
  readonly saved: StoredTerm
  /** Returns the current row of one of the backup's students, or the same row if there's none. */
  readonly followStudent: (saved: Student) => Student
  /** Returns the current name of one of the backup's labs, exams, or imported assignments, unless another has taken it. */
  readonly followAssignment: (saved: string) => string | undefined
}

/** Something that a restore changes, and that grading the instructor's files again won't change back. */
export interface Change {
  /** Untrusted text, without a final period. */
  readonly text: string
  /** The options for `class grade` that change it back. */
  readonly options?: string | undefined
  /** The command that changes it back, once the class has been graded again. */
  readonly command?: string | undefined
}

/** Follows renames, so that a new ID or name doesn't look like a changed grade. */
export function pairClasses(folder: string, current: StoredTerm, saved: StoredTerm): ClassPair {
  return {
    folder,
    current,
    saved,
    followStudent: studentFollower(current, saved),
    followAssignment: assignmentFollower(current, saved),
  }
}

function studentFollower(current: StoredTerm, saved: StoredTerm): ClassPair['followStudent'] {
  const students = listRecords(current).map(({ student }) => student)
  if (current.settings.roster === null || saved.settings.roster === null) {
    const renamed = new Map(moveRecords(saved, current.settings).renamed.map(({ before, after }) => [before.id, after]))
    return (student) => renamed.get(student.id) ?? students.findLast(({ id }) => id === student.id) ?? student
  }
  const findCurrent = studentFinder(students)
  const findSaved = studentFinder(listRecords(saved).map(({ student }) => student))
  const bySavedRow = new Map(students.map((each) => [identityKey(findSaved(each) ?? each), each]))
  return (student) => findCurrent(student) ?? bySavedRow.get(identityKey(student)) ?? student
}

function assignmentFollower(current: StoredTerm, saved: StoredTerm): ClassPair['followAssignment'] {
  const undone = findRenames(current, saved).map(([from, to]) => [to, from] as const)
  const renames = new Map([...undone, ...findRenames(saved, current)])
  const taken = new Set(renames.values())
  return (name) => renames.get(name) ?? (taken.has(name) ? undefined : name)
}

/** Returns the exams and imported assignments that have another name in the later class. */
export function findRenames(earlier: StoredTerm, later: StoredTerm): (readonly [from: string, to: string])[] {
  const known = listNames(earlier)
  return listNames(later)
    .filter((names) => !known.some((each) => each.join() === names.join()))
    .flatMap(([to, ...former]) => {
      const from = former.find((name) => known.some(([each]) => each === name))
      return from === undefined ? [] : [[from, to!] as const]
    })
}

/** Lists the names that each assignment's manual grades have been stored under, latest first. */
function listNames(term: StoredTerm): string[][] {
  const declared = scoredAssignments(term).map((each) => ({ ...each, gradesKey: each.name }))
  return [...declared, ...(term.history.removedAssignments ?? [])].map(({ gradesKey, name, earlierNames = [] }) => [
    ...new Set([gradesKey, name, ...earlierNames]),
  ])
}

import { assignedSeed } from '@peerlab/engine/judging'
import type { Manifest } from '../grading/lab/manifest.ts'
import { findOwnership } from './grades/ownership.ts'
import { formerRows } from './roster/identity.ts'
import type { Student } from './roster/student.ts'
import { uploadName, type LabSubmission } from './submissions/lab-submission.ts'
import { activeAssignments, type StoredTerm } from './term/assignment.ts'

/** Returns the seeds in the student's `seed` cell, or else those of their current and former IDs. None means any. */
export function studentSeeds(student: Student): readonly number[] {
  return student.seeds ?? [...new Set([student, ...formerRows(student)].map(({ id }) => assignedSeed(id)))]
}

/**
 * Returns a function that finds the seeds that a submission may use, which for a group are those of all its members.
 * It returns undefined if any seed will do, because the lab or the roster assigns none, or the student isn't known.
 */
export function createSeedLookup(
  term: Pick<StoredTerm, 'assignments'>,
): (manifest: Manifest, work: LabSubmission) => readonly number[] | undefined {
  const assignments = activeAssignments(term).map(({ settings }) => ({
    labs: settings.labs,
    students: settings.roster ?? [],
    owned: findOwnership(settings).owned,
  }))
  return ({ assignsSeed }, work) => {
    if (assignsSeed !== true) return undefined
    const { students = [], owned } = assignments.find(({ labs }) => labs.includes(work.lab)) ?? {}
    const owners = students.filter(({ id }) => owned?.get(id)?.includes(uploadName(work)))
    const seeds = owners.map(studentSeeds)
    if (seeds.length === 0 || seeds.some(({ length }) => length === 0)) return undefined
    return [...new Set(seeds.flat())].sort((a, b) => a - b)
  }
}

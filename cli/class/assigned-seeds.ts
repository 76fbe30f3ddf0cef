import { assignedSeed } from '@peerlab/engine/judging'
import type { Manifest } from '../grading/lab/manifest.ts'
import { findOwnership } from './grades/ownership.ts'
import { uploadName, type LabSubmission } from './submissions/lab-submission.ts'
import { activeAssignments, type StoredTerm } from './term/assignment.ts'

/**
 * Returns a function that finds the seeds that a submission may use, which for a group are those of all its members.
 * It returns undefined if any seed will do, because the lab assigns none or the student isn't known.
 */
export function createSeedLookup(
  term: Pick<StoredTerm, 'assignments'>,
): (manifest: Manifest, work: LabSubmission) => readonly number[] | undefined {
  const assignments = activeAssignments(term).map(({ terms }) => ({
    labs: terms.labs,
    owned: findOwnership(terms, terms.submissions, terms.roster ?? []).owned,
  }))
  return ({ assignsSeed }, work) => {
    if (assignsSeed !== true) return undefined
    const owned = assignments.find(({ labs }) => labs.includes(work.lab))?.owned ?? []
    const seeds = [...owned].filter(([, names]) => names.includes(uploadName(work))).map(([id]) => assignedSeed(id))
    return seeds.length === 0 ? undefined : seeds.sort((a, b) => a - b)
  }
}

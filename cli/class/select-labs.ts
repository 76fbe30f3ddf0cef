import type { Manifest } from '../grading/lab/manifest.ts'
import { uploadName, type LabSubmission } from './submissions/lab-submission.ts'

/** The labs to grade, and the evidence for choosing them. */
export interface LabSelection {
  readonly manifests: readonly Manifest[]
  /** The number of students with work for each lab, in course order. */
  readonly studentCounts: ReadonlyMap<string, number>
  /** Labs that at most half of the students worked on, and that the instructor hasn't confirmed. */
  readonly unclear: readonly string[]
}

interface SelectOptions {
  readonly requested: readonly Manifest[]
  /** Whether the instructor chose the labs with --labs. */
  readonly labsSpecified: boolean
  /** Labs that were graded in the previous run, which the instructor doesn't need to confirm again. */
  readonly settled?: readonly string[]
}

/**
 * Selects the labs given with --labs, or else every lab that has work. Unmodified starter code isn't work, so
 * submitting the whole repository doesn't add labs. We flag a lab that at most half of the students worked on, because
 * we can't tell whether it was optional practice or most students failed to submit it.
 */
export function selectLabs(
  labSubmissions: readonly LabSubmission[],
  { requested, labsSpecified, settled = [] }: SelectOptions,
): LabSelection {
  const work = labSubmissions.filter(({ missing }) => missing === undefined)
  const countStudents = (labWork: readonly LabSubmission[]): number =>
    new Set(labWork.flatMap((each) => (each.owners?.length ? each.owners.map(({ id }) => id) : uploadName(each)))).size
  const byLab = Map.groupBy(work, ({ lab }) => lab)
  const withWork = requested.filter(({ id }) => countStudents(byLab.get(id) ?? []) > 0)
  const manifests = labsSpecified || withWork.length === 0 ? requested : withWork
  const studentCounts = new Map(manifests.map(({ id }) => [id, countStudents(byLab.get(id) ?? [])]))
  const total = countStudents(work)
  const uncommon = [...studentCounts]
    .filter(([id, count]) => count * 2 <= total && !settled.includes(id))
    .map(([id]) => id)
  return { manifests, studentCounts, unclear: labsSpecified || total === 0 ? [] : uncommon }
}

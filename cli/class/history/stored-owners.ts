/** Keeps each upload with the student who made it, even after its name has stopped matching them. */
import { displayName, type Student } from '../roster/student.ts'
import { codeKey, uploadName, type LabSubmission, type Owner } from '../submissions/lab-submission.ts'
import type { StoredTerm } from '../term/assignment.ts'
import { ownerFinder } from './follow-students.ts'

/**
 * Corrects a download's matches by name with what earlier runs knew. An upload that matches nobody keeps its stored
 * owners. If its name has passed to another student, stored code stays with its owners, and new code gets a name of its
 * own, so that the two don't count as versions of each other.
 */
export function withStoredOwners(
  work: readonly LabSubmission[],
  earlier: StoredTerm | undefined,
  roster: readonly Student[],
): LabSubmission[] {
  const findOwners = ownerFinder(roster)
  const unlisted = earlier?.uploads.filter(({ state }) => state === 'unlisted') ?? []
  const storedByName = Map.groupBy([...unlisted, ...(earlier?.labSubmissions ?? [])], uploadName)
  // A similar name only matches a student until they have an upload under their own.
  const isContested = ({ candidates = [] }: LabSubmission): boolean =>
    candidates.length === 1 && work.some(({ owners }) => owners?.some(({ id }) => id === candidates[0]))
  const correct = (name: string, all: readonly LabSubmission[]): Partial<LabSubmission> => {
    const found = all.filter(({ missing }) => missing === undefined)
    const own = found.length > 0 ? found : all
    const copies = storedByName.get(name)?.filter(({ lab }) => own.some((each) => each.lab === lab)) ?? []
    const { owners: before = [] } = copies.at(-1) ?? {}
    const followed = findOwners({ owners: before })
    const matched = findOwners(all[0]!)
    if (matched.length + followed.length === 0) return { owners: before }
    // The roster's "submission" column takes precedence, even when the instructor clears or changes a cell.
    if ([...matched, ...before, ...followed].some(({ submission }) => submission !== '')) return {}
    if (matched.length === 0) return isContested(all[0]!) ? {} : { owners: before }
    if (!hasChangedHands(before, followed, matched)) return {}
    const isStored = own.some((each) => copies.some((copy) => codeKey(copy) === codeKey(each)))
    return isStored ? { owners: before } : { submission: `${name} from ${displayName(matched[0]!)}` }
  }
  const corrections = new Map([...Map.groupBy(work, uploadName)].map(([name, all]) => [name, correct(name, all)]))
  return work.map((each) => ({ ...each, ...corrections.get(uploadName(each)) }))
}

/** Without a rename or a reused ID, a different match is a correction, as when the right student joins the roster. */
function hasChangedHands(before: readonly Owner[], followed: Student[], matched: Student[]): boolean {
  if (before.length === 0 || matched.some((student) => followed.includes(student))) return false
  const isRenamed = ({ earlierRows, mightBe }: Student): boolean => (earlierRows ?? mightBe) !== undefined
  if (followed.length > 0) return followed.some(isRenamed)
  return matched.some((student) => isRenamed(student) || before.some(({ id }) => id === student.id))
}

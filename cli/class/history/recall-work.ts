/** Adds what the downloads can no longer tell us: the work that has gone from them, and when a file was first dated. */
import type { Student } from '../roster/student.ts'
import { codeKey, type LabSubmission } from '../submissions/lab-submission.ts'
import { ownerFinder } from './follow-students.ts'

/** What a declaration says about the stored work. By default, neither is true of any. */
export interface StoredWorkRules {
  /** Whether it's from a download that is part of the assignment but isn't read again, so that nothing replaces it. */
  readonly isFromEarlierDownload?: ((work: LabSubmission) => boolean) | undefined
  /** Whether it's from a download that is no longer part of the assignment. */
  readonly isUnlisted?: ((work: LabSubmission) => boolean) | undefined
}

interface RecallInputs extends StoredWorkRules {
  /** The assignment's stored versions, oldest first. */
  readonly stored: readonly LabSubmission[]
  readonly roster: readonly Student[]
}

/**
 * Returns an assignment's versions, oldest first. A download replaces the stored copy of everything that it has, wherever
 * it is now, so its times and owners are always those of the files.
 *
 * @param listed the work in the assignment's downloads, in their order
 */
export function recallWork(listed: readonly LabSubmission[], inputs: RecallInputs): LabSubmission[] {
  const { stored, roster, isFromEarlierDownload = () => false, isUnlisted = () => false } = inputs
  const findOwners = ownerFinder(roster)
  const haveSameOwner = (a: LabSubmission, b: LabSubmission): boolean =>
    a.submission === b.submission || findOwners(a).some((owner) => findOwners(b).includes(owner))
  const listedByCode = Map.groupBy(listed, codeKey)
  const storedByCode = Map.groupBy(stored, codeKey)
  const copiesIn = (byCode: typeof listedByCode, work: LabSubmission): LabSubmission[] =>
    byCode.get(codeKey(work))?.filter((copy) => haveSameOwner(copy, work)) ?? []

  const replaceable = stored.filter((work) => !isFromEarlierDownload(work))
  const reread = findRereadWork(replaceable, listed)
  const isIntact = hasAllCode(listed, [...reread].filter(isListedCode))
  // If a file still has its date, or no code is gone, it has passed to another student, who hasn't just copied it.
  const hasMoved = (work: LabSubmission): boolean => {
    const gained = listedByCode.get(codeKey(work))?.filter((copy) => copiesIn(storedByCode, copy).length === 0) ?? []
    return gained.some(({ writtenAt }) => writtenAt === work.writtenAt || (isIntact && !work.isArchived))
  }
  const isReplaced = (work: LabSubmission): boolean => {
    const copies = copiesIn(listedByCode, work)
    if (copies.length > 0) return !isFromEarlierDownload(work) && copies.some((copy) => isSameUpload(copy, work))
    // The instructor can answer a question about an upload by deleting or renaming it.
    const isUnmatched = roster.length > 0 && (work.owners ?? []).length === 0
    const isEmpty = work.missing !== undefined && work.challenge === undefined
    return reread.has(work) && (isUnmatched || isEmpty || hasMoved(work))
  }
  const replaced = new Set(stored.filter((work) => isUnlisted(work) || isReplaced(work)))
  const archived = stored.filter((work) => !replaced.has(work)).map((work) => ({ ...work, isArchived: true as const }))
  const current = listed.map((work) => {
    const own = copiesIn(storedByCode, work)
    const moved = storedByCode.get(codeKey(work))?.filter((copy) => !isTimed(copy) && replaced.has(copy)) ?? []
    const isGone = (copy: LabSubmission): boolean => copiesIn(listedByCode, copy).length === 0
    return withFirstTime(work, copiesIn(listedByCode, work), own.length > 0 ? own : moved.filter(isGone))
  })
  return [...archived, ...current]
}

/** Whether two copies of a lab's code came with the same code for the other labs. If not, the student submitted twice. */
export function isSameUpload({ upload: a = {} }: LabSubmission, { upload: b = {} }: LabSubmission): boolean {
  return Object.entries(a).every(([lab, hash]) => (b[lab] ?? hash) === hash)
}

/** Returns the stored work whose download is still listed, which we recognize by its path or by some of its code. */
function findRereadWork(stored: readonly LabSubmission[], listed: readonly LabSubmission[]): Set<LabSubmission> {
  const code = new Set(listed.filter(isListedCode).map(codeKey))
  const found = [...listed, ...stored.filter((work) => code.has(codeKey(work)))]
  const downloads = new Set(found.map(({ download }) => download))
  return new Set(stored.filter(({ download }) => downloads.has(download)))
}

function isListedCode({ missing, isArchived }: LabSubmission): boolean {
  return missing === undefined && !isArchived
}

function hasAllCode(listed: readonly LabSubmission[], stored: readonly LabSubmission[]): boolean {
  const byCode = Map.groupBy(listed, codeKey)
  return [...Map.groupBy(stored, codeKey)].every(([code, copies]) => copies.length <= (byCode.get(code)?.length ?? 0))
}

/**
 * Copying a file changes its date, so the date never replaces an earlier one, or a time that a roster or a platform gave
 * for the same code.
 *
 * @param listed the student's copies of this code in the downloads, including this one
 * @param stored those in the database
 */
function withFirstTime(
  work: LabSubmission,
  listed: readonly LabSubmission[],
  stored: readonly LabSubmission[],
): LabSubmission {
  const challenge = work.challenge ?? stored.findLast((copy) => copy.challenge !== undefined)?.challenge
  const complete = { ...work, ...(challenge && { challenge }) }
  if (work.firstSubmitted === undefined || isTimed(work)) return complete
  const timeOf = ({ firstSubmitted }: LabSubmission): number => firstSubmitted?.at ?? Infinity
  // A stored time may be the very one that another of the listed rosters has corrected.
  const known = listed.some(isTimed) ? stored.filter((copy) => !isTimed(copy)) : stored
  const earliest = [work, ...known].reduce((a, b) => (timeOf(b) < timeOf(a) ? b : a))
  const first = listed.slice(0, listed.indexOf(work)).find(isTimed) ?? (known.every(isTimed) ? known[0] : undefined)
  return { ...complete, firstSubmitted: (first ?? earliest).firstSubmitted! }
}

function isTimed({ firstSubmitted }: LabSubmission): boolean {
  return firstSubmitted?.from === 'roster' || firstSubmitted?.from === 'platform'
}

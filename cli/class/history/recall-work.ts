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
  const isNewToOwner = (work: LabSubmission): boolean => copiesIn(storedByCode, work).every((copy) => copy.isDisputed)
  const acquired = listed.filter((work) => !work.missing && storedByCode.has(codeKey(work)) && isNewToOwner(work))
  // Students can submit the same code, so only a date that no other upload had shows that it's the same file.
  const hasMoved = (work: LabSubmission): boolean =>
    acquired.some((copy) => haveSameDate(copy, work) && codeKey(copy) === codeKey(work)) &&
    stored.every((other) => !haveSameDate(other, work) || haveSameOwner(other, work))
  // Misnamed uploads look just like resubmissions of each other's code. An owner who is in question may have any upload.
  const isSwapped = (work: LabSubmission): boolean =>
    acquired.some((each) => each.lab === work.lab && (haveSameOwner(each, work) || findOwners(work).length === 0)) &&
    acquired.map(codeKey).includes(codeKey(work))
  const isReplaced = (work: LabSubmission): boolean => {
    const copies = copiesIn(listedByCode, work)
    if (copies.length > 0) return !isFromEarlierDownload(work) && copies.some((copy) => isSameUpload(copy, work))
    // The instructor can answer a question about an upload by deleting or renaming it.
    const isUnmatched = roster.length > 0 && (work.owners ?? []).length === 0
    const isEmpty = work.missing !== undefined && work.challenge === undefined
    return reread.has(work) && (isUnmatched || isEmpty || hasMoved(work))
  }
  // The roster is the last download's, and its time is that of a student's newest upload there.
  const findRosterTimes = (work: LabSubmission): number[] => {
    if (!reread.has(work) || work.download !== listed.at(-1)?.download || work.handedInAt !== undefined) return []
    const isOwn = (other: LabSubmission): boolean => other.download === work.download && haveSameOwner(other, work)
    const storedTimes = new Set(stored.filter(isOwn).flatMap(({ firstSubmitted }) => firstSubmitted?.at ?? []))
    return listed.some(isOwn) || storedTimes.size > 1 ? [] : findOwners(work).flatMap(({ handedIn }) => handedIn ?? [])
  }
  const archive = (work: LabSubmission): LabSubmission => {
    const isUnanswered = roster.length > 0 && findOwners(work).every(({ submission }) => submission === '')
    const isDisputed = isUnanswered && (work.isDisputed === true || (reread.has(work) && isSwapped(work)))
    const at = Math.max(...findRosterTimes(work))
    return { ...work, isArchived: true, isDisputed, ...(at > -Infinity && { firstSubmitted: { at, from: 'roster' } }) }
  }
  const replaced = new Set(stored.filter((work) => isUnlisted(work) || isReplaced(work)))
  const current = listed.map((work) => {
    const own = copiesIn(storedByCode, work)
    const moved = storedByCode.get(codeKey(work))?.filter((copy) => !isTimed(copy) && replaced.has(copy)) ?? []
    const isGone = (copy: LabSubmission): boolean => copiesIn(listedByCode, copy).length === 0
    return withFirstTime(work, copiesIn(listedByCode, work), own.length > 0 ? own : moved.filter(isGone))
  })
  return [...stored.filter((work) => !replaced.has(work)).map(archive), ...current]
}

/** Whether two copies of a lab's code came with the same code for the other labs. If not, the student submitted twice. */
export function isSameUpload({ upload: a = {} }: LabSubmission, { upload: b = {} }: LabSubmission): boolean {
  return Object.entries(a).every(([lab, hash]) => (b[lab] ?? hash) === hash)
}

/** Returns the stored work whose download is still listed, which we recognize by its path or by some of its code. */
function findRereadWork(stored: readonly LabSubmission[], listed: readonly LabSubmission[]): Set<LabSubmission> {
  const code = new Set(listed.filter(({ missing }) => missing === undefined).map(codeKey))
  const found = [...listed, ...stored.filter((work) => code.has(codeKey(work)))]
  const downloads = new Set(found.map(({ download }) => download))
  return new Set(stored.filter(({ download }) => downloads.has(download)))
}

function haveSameDate({ writtenAt, handedInAt: date = writtenAt }: LabSubmission, other: LabSubmission): boolean {
  return date !== undefined && date === (other.handedInAt ?? other.writtenAt)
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

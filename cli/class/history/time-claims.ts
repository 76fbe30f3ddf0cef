/** A roster has one time per student, so two of their uploads can come with the same one. This decides whose it is. */
import { contentHash, type LabSubmission } from '../submissions/lab-submission.ts'
import { haveSameTime, isInDoubt, isTyped, mayBeSameUpload, timeOf } from '../submissions/upload.ts'

/** Downloads whose file dates are closer than this may have been unpacked in one sitting, long after they were made. */
const sittingMs = 3_600_000

/** Whether the roster's time for an upload belongs to a different one, which won't give it up. */
export function hasTakenTime(upload: LabSubmission, others: readonly LabSubmission[]): boolean {
  return others.some((each) => holdsTimeOf(each, upload) && !hasBorrowedTime(each, upload))
}

/** Whether we've stored the roster's time for an upload as the time of a different one. */
export function holdsTimeOf(holder: LabSubmission, upload: LabSubmission): boolean {
  if (!haveSameTime(holder, upload) || isInDoubt(holder)) return false
  const hasGainedId = holder.platformId === undefined && upload.platformId !== undefined
  if (hasGainedId && contentHash(holder) === contentHash(upload)) return false
  // We ask the instructor to repair what we can't read, and another grader may prefer another of the same files.
  const wasUnreadable = holder.missing === 'unclear' || (holder.missing === 'absent' && holder.skipped !== undefined)
  const isAlternative = holder.alternatives?.includes(contentHash(upload)) === true
  const isReread = wasUnreadable || isAlternative || isRearranged(holder, upload)
  return isReread ? holder.platformId !== upload.platformId : !mayBeSameUpload(holder, upload)
}

/** Whether an upload has only code that the holder had, as when we've now found a helper that had moved. */
function isRearranged(holder: LabSubmission, upload: LabSubmission): boolean {
  if (upload.files.length === 0 || contentHash(holder) === contentHash(upload)) return false
  const hasCodeOf = (a: LabSubmission, b: LabSubmission): boolean =>
    b.files.every(({ text }) => a.files.some((file) => file.text === text))
  // We didn't store a helper from outside the main file's directory, but listed it as skipped.
  const mayAddSkipped =
    holder.skipped !== undefined && Date.parse(upload.writtenAt ?? '') <= (holder.receipt?.readAt ?? 0)
  return hasCodeOf(holder, upload) || (mayAddSkipped && holder.files.length > 0 && hasCodeOf(upload, holder))
}

/** Returns a borrowed time. */
export function withFormerTime(holder: LabSubmission): LabSubmission {
  const { at, former } = timeOf(holder)
  if (at === null || former === undefined) return holder
  return { ...holder, firstSubmitted: { ...former, rejectedAt: at } }
}

/** Whether an upload's time arrived before its code, so that we took it for the holder's new time. */
function hasBorrowedTime(holder: LabSubmission, upload: LabSubmission): boolean {
  const { at, former } = timeOf(holder)
  if (at === null || former === undefined || (former.at ?? 0) >= at) return false
  // The instructor has cleared that time.
  if (timeOf(holder).isExported && isTyped(former)) return false
  // A download from after that time would already have had the new code.
  const { copiedAt = 0 } = holder
  return copiedAt < at || (upload.copiedAt ?? 0) < copiedAt + sittingMs
}

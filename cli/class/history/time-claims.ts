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
  const isReread = wasUnreadable || holder.alternatives?.includes(contentHash(upload)) === true
  return isReread ? holder.platformId !== upload.platformId : !mayBeSameUpload(holder, upload)
}

/** Returns a borrowed time. */
export function withFormerTime(holder: LabSubmission): LabSubmission {
  const { at, former } = timeOf(holder)
  if (at === null || former === undefined) return holder
  return { ...holder, firstSubmitted: { ...former, rejectedAt: at } }
}

/** Whether an upload's time arrived before its code, so that we took it for the holder's new time. */
function hasBorrowedTime(holder: LabSubmission, upload: LabSubmission): boolean {
  const { at, former, isExported, inheritedAt } = timeOf(holder)
  if (at === null || former === undefined || (former.at ?? 0) >= at) return false
  // The instructor has cleared that time, or `recordUploads` took it from an upload that may have lacked a helper.
  if ((isExported && isTyped(former)) || former.at === inheritedAt) return false
  // A download from after that time would already have had the new code.
  const { copiedAt = 0 } = holder
  return copiedAt < at || (upload.copiedAt ?? 0) < copiedAt + sittingMs
}

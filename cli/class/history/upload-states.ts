/** Decides which of an assignment's uploads count, by giving each one a state. */
import { labCodeHasher } from '../grades/lab-code.ts'
import { measureLateness, type DeadlineSettings } from '../grades/lateness.ts'
import type { Student } from '../roster/student.ts'
import {
  codeKey,
  isGradable,
  type LabSubmission,
  type SubmissionTime,
  type UploadState,
} from '../submissions/lab-submission.ts'
import {
  hasGivenTime,
  isCopy,
  isGiven,
  isInDoubt,
  isTyped,
  mayBeSameUpload,
  timeOf,
  type TimedUpload,
} from '../submissions/upload.ts'
import { ownerFinder } from './follow-students.ts'
import { holdsTimeOf } from './time-claims.ts'

export interface StateInputs {
  readonly roster: readonly Student[]
  /** The uploads as the last run left them. */
  readonly stored: readonly LabSubmission[]
  /** The listed uploads whose code we knew, but only from other students. */
  readonly acquired: readonly LabSubmission[]
  /** The downloads that this run has read again, under their stored paths. */
  readonly reread: ReadonlySet<string | undefined>
  /** Has the same value for all of one student's uploads. */
  readonly ownerOf: (upload: LabSubmission) => string
  readonly deadline: DeadlineSettings & { readonly freeDays: number }
}

/** Whether an upload takes no part in the grade. It stays that way until a listed download has it again. */
export function isSetAside({ state }: LabSubmission): boolean {
  return state === 'unlisted' || state === 'moved' || state === 'replaced'
}

/** @param uploads one student's, for one lab, in the order in which we first saw them */
export function withStates(uploads: readonly LabSubmission[], inputs: StateInputs): LabSubmission[] {
  const placed = uploads.map((upload) => ({ ...upload, state: stateByPlace(upload, uploads, inputs) }))
  return placed.map((upload) => ({ ...upload, state: stateByTime(upload, placed, inputs) ?? upload.state }))
}

/** Returns one student's uploads that need grading, with the time that counts and the time that the files have. */
export function countedUploads(uploads: readonly LabSubmission[]): LabSubmission[] {
  const counted = uploads.filter((upload) => !isSetAside(upload))
  const listed = counted.filter(({ isArchived }) => !isArchived)
  const latest = shownTimes(listed.length > 0 ? listed : uploads.filter(({ state }) => state !== 'unlisted')).at(-1)
  const hasStaleFiles = listed.some((each) => isInDoubt(each) || hasRejectedTime(each))
  return counted.map((upload) => {
    if (upload.firstSubmitted === undefined) return upload
    const listedTime = findListedTime(upload, listed)
    const { firstSubmitted, receipt } = findTimeSource(upload, counted) ?? upload
    const isOverwritten = listedTime === undefined
    return { ...upload, firstSubmitted, receipt, shownTime: listedTime ?? latest, isOverwritten, hasStaleFiles }
  })
}

/** Returns the time that this run's files have for an upload's code, or undefined if they don't have the code. */
export function findListedTime(upload: LabSubmission, own: readonly LabSubmission[]): SubmissionTime | undefined {
  const hash = labCodeHasher()
  const copies = own.filter((each) => !each.isArchived && (each === upload || hash(each) === hash(upload)))
  const times = shownTimes(copies)
  return times.find(isGiven) ?? times[0]
}

function hasRejectedTime(upload: LabSubmission): boolean {
  return upload.shownTime !== undefined && upload.shownTime.at === timeOf(upload).rejectedAt
}

/** Earliest first. */
function shownTimes(uploads: readonly LabSubmission[]): SubmissionTime[] {
  return uploads.flatMap(({ shownTime }) => shownTime ?? []).sort((a, b) => (a.at ?? 0) - (b.at ?? 0))
}

/** A typed time overrides all that Moodle has exported for the same code, and any given time overrides a file date. */
function findTimeSource(upload: LabSubmission, counted: readonly LabSubmission[]): LabSubmission | undefined {
  if (timeOf(upload).isExported && !isInDoubt(upload))
    return counted.findLast((each) => isTyped(timeOf(each)) && !isInDoubt(each) && mayBeSameUpload(upload, each))
  if (hasGivenTime(upload)) return undefined
  const copies = counted.filter((each) => each.state !== 'untimed' && codeKey(each) === codeKey(upload))
  const original = copies.find((each) => timeOf(each).from !== '')
  return original !== undefined && hasGivenTime(original) ? original : undefined
}

function stateByPlace(upload: LabSubmission, own: readonly LabSubmission[], inputs: StateInputs): UploadState {
  const { roster, reread } = inputs
  if (!upload.isArchived) return 'listed'
  const isStillOwn = own.some((each) => !each.isArchived && codeKey(each) === codeKey(upload))
  if (upload.state === 'moved' && isStillOwn) return 'gone'
  if (isSetAside(upload)) return upload.state!
  const isUnanswered = roster.length > 0 && ownerFinder(roster)(upload).every(({ submission }) => submission === '')
  if (upload.state === 'disputed' && isUnanswered && !isStillOwn) return 'disputed'
  if (!reread.has(upload.download)) return 'gone'
  // The instructor can answer a question about an upload by deleting or renaming it.
  const isUnmatched = roster.length > 0 && (upload.owners ?? []).length === 0
  const isEmpty = upload.missing !== undefined && upload.challenge === undefined
  if (isUnmatched || isEmpty) return 'replaced'
  if (isStillOwn) return 'gone'
  // A copy from an earlier download has another file date.
  const copies = own.filter((each) => each === upload || isCopy(upload, each))
  if (copies.some((each) => hasMoved(each, inputs))) return 'moved'
  return isUnanswered && isSwapped(upload, inputs) ? 'disputed' : 'gone'
}

/** Students can submit the same code, so only a date that no other student's upload had shows that it's the same file. */
function hasMoved(upload: LabSubmission, { stored, acquired, ownerOf }: StateInputs): boolean {
  const date = upload.handedInAt ?? upload.writtenAt
  const hasDate = (other: LabSubmission): boolean =>
    date !== undefined && date === (other.handedInAt ?? other.writtenAt)
  const isUnique = stored.every((other) => !hasDate(other) || isSetAside(other) || ownerOf(other) === ownerOf(upload))
  return isUnique && acquired.some((copy) => hasDate(copy) && codeKey(copy) === codeKey(upload))
}

/** Misnamed uploads look just like resubmissions of each other's code. */
function isSwapped(upload: LabSubmission, { acquired, ownerOf }: StateInputs): boolean {
  const hasOtherCode = acquired.some((each) => each.lab === upload.lab && ownerOf(each) === ownerOf(upload))
  return hasOtherCode && acquired.map(codeKey).includes(codeKey(upload))
}

/** Returns undefined unless the upload came with another one's time, and that still matters. */
function stateByTime(upload: LabSubmission, own: LabSubmission[], inputs: StateInputs): UploadState | undefined {
  if (!hasGivenTime(upload) || !isInDoubt(upload)) return undefined
  if (isSetAside(upload) || upload.state === 'disputed' || !isGradable(upload)) return undefined
  if (own.some((each) => each.state === 'moved' && holdsTimeOf(each, upload))) return undefined
  const timed = own.filter(hasGivenTime).filter((each) => !isSetAside(each) && !isInDoubt(each))
  const { at } = upload.firstSubmitted
  const hash = labCodeHasher()
  if (timed.some((each) => hash(each) === hash(upload) && each.firstSubmitted.at <= at)) return undefined
  const isLater = (each: LabSubmission): boolean => upload.isArchived ?? own.indexOf(each) > own.indexOf(upload)
  if (timed.some((each) => isLater(each) && mayBeSameUpload(each, upload))) return 'replaced'
  return canChangePenalty(upload, inputs) ? 'untimed' : undefined
}

function canChangePenalty(upload: TimedUpload, { roster, deadline }: StateInputs): boolean {
  const time = upload.firstSubmitted
  const { latest: readAt = 0 } = time
  // When the instructor tries out a term in advance, the date of the run says nothing about its uploads.
  const latest = { ...time, at: readAt > time.at ? readAt : Date.UTC(9999) }
  const owners = ownerFinder(roster)(upload)
  const team = roster.filter((row) => owners.some((each) => each === row || (row.group && each.group === row.group)))
  return team.some(
    (row) =>
      measureLateness(row, time, deadline, deadline.freeDays).penalty < measureLateness(row, latest, deadline).penalty,
  )
}

/** Adds a run's uploads to the stored ones. It can change an upload's time, but it never removes one. */
import type { Student } from '../roster/student.ts'
import { contentHash, type LabSubmission, type SubmissionTime } from '../submissions/lab-submission.ts'
import {
  formerTimes,
  hasGivenTime,
  haveSameTime,
  isCopy,
  isInDoubt,
  isTyped,
  mayBeSameUpload,
  timeOf,
} from '../submissions/upload.ts'
import { isInPlace, matchUploads, type MatchInputs } from './match-uploads.ts'
import { hasTakenTime, holdsTimeOf, withFormerTime } from './time-claims.ts'

export interface RecordOptions extends Pick<MatchInputs, 'isElsewhere'> {
  /** Whether the instructor has yet to say who its owner is. */
  readonly isInQuestion: (upload: LabSubmission) => boolean
  /** Whether the last run read an upload before its time, which therefore says nothing about that code. */
  readonly isDraft: (upload: LabSubmission) => boolean
  /** In ms since 1970. */
  readonly now: number
}

/**
 * Returns one student's uploads of one lab, in the order in which we first saw them. An upload has a record for each
 * download that has it.
 *
 * @param downloaded what the downloads have now, in their order
 */
export function recordUploads(
  earlier: readonly LabSubmission[],
  downloaded: readonly LabSubmission[],
  options: RecordOptions,
): LabSubmission[] {
  const stored = undoClearedTimes(earlier, downloaded, options).map((each) =>
    releaseDraftsTime(each, downloaded, options),
  )
  const listed = downloaded.map((shown) => withoutRejectedTime(shown, stored))
  const records = matchUploads({ stored, listed, isElsewhere: options.isElsewhere })
  let uploads = stored.map((upload) => archive(upload, options))
  for (const shown of listed) {
    const record = records.get(shown)
    const known = record ?? uploads.findLast((each) => isCopy(each, shown))
    const original = known ?? uploads.findLast((each) => mayBeSameUpload(each, shown))
    let upload = original === undefined ? withTimeBeforeRepair(shown, stored) : withHistoryOf(original, shown)

    const isNewTime = known === undefined || !haveSameTime(known, shown)
    const claimsTime = isNewTime && timeOf(shown).from === 'roster'
    if (isVouchedFor(shown, stored)) upload = withoutDoubt(upload)
    else if (claimsTime && hasTakenTime(shown, uploads)) upload = withDoubt(upload, options.now)
    else if (claimsTime && uploads.some((each) => holdsTimeOf(each, shown))) {
      uploads = uploads.map((each) => (holdsTimeOf(each, shown) ? withFormerTime(each) : each))
      upload = { ...upload, firstSubmitted: { ...timeOf(upload), inheritedAt: options.now } }
    }

    if (record !== undefined) uploads[stored.indexOf(record)] = { ...upload, receipt: record.receipt }
    else uploads.push(options.isInQuestion(shown) ? { ...upload, isProvisional: true } : upload)
  }
  const timed = listed.filter(hasGivenTime).flatMap((shown) => records.get(shown) ?? [])
  return correctCopies(uploads, stored, timed, options)
}

/** Applies a corrected time to the only upload that the student has, after it has gone from the roster's download. */
export function correctGoneUpload(uploads: LabSubmission[], row: Student | undefined): LabSubmission[] {
  const [first] = uploads
  if (first === undefined || row === undefined) return uploads
  const isOnlyUpload = uploads.every((each) => each.isArchived && each.handedInAt === undefined && isCopy(each, first))
  return isOnlyUpload ? uploads.map((each) => withTimeInRow(each, row)) : uploads
}

function withTimeInRow(gone: LabSubmission, { handedIn, timeCell }: Student): LabSubmission {
  const { uncorrectedTime } = gone
  if (handedIn !== undefined && !timeCell?.isExported) {
    const time: SubmissionTime = { at: handedIn, from: 'roster', ...timeCell }
    const corrected = withHistoryOf(gone, { ...gone, firstSubmitted: time, shownTime: time })
    return { ...corrected, uncorrectedTime: uncorrectedTime ?? timeOf(gone) }
  }
  if (uncorrectedTime === undefined) return gone
  const isCleared = timeCell !== undefined
  const firstSubmitted = isCleared ? uncorrectedTime : timeOf(gone)
  return { ...gone, firstSubmitted, shownTime: uncorrectedTime, uncorrectedTime: undefined }
}

/** If a typed time has been cleared, its upload and that upload's deleted copies get back the time that they had before. */
function undoClearedTimes(
  stored: readonly LabSubmission[],
  downloaded: readonly LabSubmission[],
  { isElsewhere }: RecordOptions,
): LabSubmission[] {
  return stored.map((upload) => {
    const records = upload.isArchived && !isElsewhere(upload) ? stored.filter((each) => isCopy(upload, each)) : [upload]
    const shown = downloaded.find((each) => records.some((record) => isClearedIn(each, record)))
    if (shown === undefined) return upload
    const typed = timeOf(upload)
    const before = formerTimes(typed).find((time) => !isTyped(time)) ?? timeOf(shown)
    if (timeOf(shown).hasBlankOverride) return { ...upload, firstSubmitted: before }
    // It may have been lost by accident, as in a new export, so we keep it to ask about.
    return { ...upload, firstSubmitted: { ...before, former: typed } }
  })
}

/** A missing row clears nothing, because a roster may list only the students who resubmitted. */
function isClearedIn(shown: LabSubmission, record: LabSubmission): boolean {
  if (record.isArchived || !isInPlace(record, shown) || !mayBeSameUpload(record, shown)) return false
  if (!isTyped(timeOf(record))) return false
  if (timeOf(shown).isExported) return true
  const wasFilledIn = record.shownTime !== undefined && isTyped(record.shownTime)
  return wasFilledIn && shown.shownTime?.text === '' && !isInDoubt(record)
}

/** A draft still counts, but without a source for its time, it doesn't put the code that follows it in doubt. */
function releaseDraftsTime(
  upload: LabSubmission,
  downloaded: readonly LabSubmission[],
  { isDraft }: RecordOptions,
): LabSubmission {
  if (!isDraft(upload) || !downloaded.some((shown) => holdsTimeOf(upload, shown) && hasTakenTime(shown, [upload])))
    return upload
  return { ...upload, firstSubmitted: { at: timeOf(upload).at, from: '' } }
}

/** An unchanged upload keeps its time if its roster now has the time of a later one, or one that was overruled. */
function withoutRejectedTime(shown: LabSubmission, stored: readonly LabSubmission[]): LabSubmission {
  const record = stored.find((each) => !each.isArchived && isInPlace(each, shown) && mayBeSameUpload(each, shown))
  if (record?.firstSubmitted === undefined || isInDoubt(record)) return shown
  const before = record.firstSubmitted
  const { at } = timeOf(shown)
  if (at === null) return shown
  const isLaterUploads = at > (before.at ?? 0) && hasTakenTime(shown, stored)
  return isLaterUploads || at === before.rejectedAt
    ? { ...shown, firstSubmitted: { ...before, rejectedAt: at } }
    : shown
}

/** Every record counts as archived until one of this run's uploads matches it. */
function archive(upload: LabSubmission, { isInQuestion }: RecordOptions): LabSubmission {
  if (upload.isArchived) return upload
  return { ...upload, isArchived: true, ...(isInQuestion(upload) && { isProvisionallyArchived: true }) }
}

/** A moved helper may be newer than the upload that we stored without it, so a question compares their times. */
function withTimeBeforeRepair(shown: LabSubmission, stored: readonly LabSubmission[]): LabSubmission {
  const hash = shown.unrepaired?.[shown.lab]?.hash ?? ''
  const readings = stored.filter((old) => shown.alternatives?.includes(contentHash(old)))
  const unrepaired = readings.findLast((old) => contentHash(old) === hash || old.alternatives?.includes(hash))
  const former = unrepaired?.firstSubmitted
  return former?.at ? { ...shown, firstSubmitted: { ...timeOf(shown), former, inheritedAt: former.at } } : shown
}

/** @param original the upload as we last saw it, or else the last upload of the same code */
function withHistoryOf(original: LabSubmission, shown: LabSubmission): LabSubmission {
  const { challenge } = original
  return { ...(challenge && { challenge }), ...shown, firstSubmitted: nextTime(original, shown) }
}

function nextTime(original: LabSubmission, shown: LabSubmission): SubmissionTime {
  const before = original.firstSubmitted
  const time = timeOf(shown)
  if (before === undefined) return time
  if (haveSameTime(original, shown)) return { ...before, ...time }
  if (hasGivenTime(shown)) return { ...time, former: before }
  // Copying a file changes its date, so the date never replaces an earlier one, or a time that we were given.
  const isEarlier = (before.at ?? Infinity) <= (time.at ?? Infinity)
  return isEarlier || hasGivenTime(original) ? before : time
}

/** The instructor accepts an upload by naming it. A cell that was already there says nothing about new code. */
function isVouchedFor({ owners = [] }: LabSubmission, stored: readonly LabSubmission[]): boolean {
  const earlierCells = stored.flatMap((each) => each.owners ?? []).map(({ submission }) => submission)
  return owners.some(({ submission }) => submission !== '' && !earlierCells.includes(submission))
}

function withDoubt(upload: LabSubmission, now: number): LabSubmission {
  if (upload.handedInAt !== undefined) return upload
  const latest = Math.max(now, upload.copiedAt ?? 0)
  return { ...upload, firstSubmitted: { ...timeOf(upload), latest } }
}

export function withoutDoubt(upload: LabSubmission): LabSubmission {
  return { ...upload, firstSubmitted: { ...timeOf(upload), latest: undefined } }
}

/**
 * Applies a correction to the upload's copies whose download or row has been deleted.
 *
 * @param uploads has each stored record's new version at the same index
 * @param timed the stored records that this run has a time for
 */
function correctCopies(
  uploads: readonly LabSubmission[],
  stored: readonly LabSubmission[],
  timed: readonly LabSubmission[],
  { isElsewhere }: RecordOptions,
): LabSubmission[] {
  return uploads.map((upload, i) => {
    const before = stored[i]
    if (before === undefined || timed.includes(before) || isElsewhere(upload)) return upload
    const copy = timed.find((record) => isCopy(before, record))
    const corrected = copy && uploads[stored.indexOf(copy)]
    return corrected === undefined ? upload : { ...upload, firstSubmitted: corrected.firstSubmitted }
  })
}

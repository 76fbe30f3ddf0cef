/** Finds the doubtful times that grading today's files alone wouldn't reveal. We can't tell a slip from a resubmission. */
import { setTimeOption, uploadId } from '../history/upload-ids.ts'
import { dayMs, isSameMinute } from '../roster/timestamps.ts'
import { uploadName, type LabSubmission, type SubmissionTime } from '../submissions/lab-submission.ts'
import { isFlaggedLate } from '../submissions/platform-names.ts'
import { formerTimes, isGiven, isTyped, timeOf, unknownTime } from '../submissions/upload.ts'
import { describeTimes, fileDateMark, markFileDate } from '../term/format-time.ts'
import type { ClassSettings } from './class-settings.ts'
import { mayHaveGainedHelper } from './lab-program.ts'

export interface TimeNote {
  /**
   * The time that counts has replaced an earlier one (`changed`) or an earlier file date (`predated`), is after the run
   * that read the code (`future`), keeps a better version from counting (`overwritten`), can't be checked because the
   * files have another upload's time (`stale`), first came with another upload (`inherited`), is before the deadline
   * although the platform marks the upload as late (`flagged`), or costs points although it's only a file date (`undated`).
   */
  readonly kind: 'changed' | 'predated' | 'future' | 'overwritten' | 'stale' | 'inherited' | 'flagged' | 'undated'
  readonly work: LabSubmission
  /** The time that counts, in ms since 1970. */
  readonly at: number
  /** The time in the files, the replaced time, the time at which we read the code, or the deadline. */
  readonly otherAt: number
}

export interface NoteInputs {
  /** The versions of one lab that can count for a student. */
  readonly versions: readonly LabSubmission[]
  readonly labTime: (work: LabSubmission) => SubmissionTime
  readonly scoreAt: (work: LabSubmission, time: SubmissionTime, lateDays: number) => number
  readonly settings: Pick<ClassSettings, 'due' | 'late' | 'rules' | 'asOf' | 'timeZone'>
  /** Whether the whole assignment goes by file dates, which the run's summary says once. */
  readonly usesFileDates: boolean
}

/** Whether file dates make more of an assignment's uploads late than have a time from a roster or a platform. */
export function reliesOnFileDates(times: readonly SubmissionTime[], due: number | null): boolean {
  const late = times.filter(({ at, from }) => from === 'files' && at! > (due ?? 0))
  return late.length > times.filter(isGiven).length
}

/** Tries every number of late days, because a time that saves one can raise another assignment's grade. */
export function findTimeNotes(inputs: NoteInputs): TimeNote[] {
  const { late, rules } = inputs.settings
  if (late === null || inputs.versions.every((work) => isUndisputed(work, inputs.labTime(work)))) return []
  const budgets = Array.from({ length: (rules?.freeDays ?? 0) + 1 }, (_, days) => days)
  const notes = budgets.flatMap((days) => findNotesWith(days, inputs))
  return [...new Map(notes.map((note) => [noteKey(note), note])).values()]
}

/** Has the same value in every run that makes the same note. */
export function noteKey({ kind, work, at, otherAt }: TimeNote): string {
  // If the instructor types a time that still doesn't count, they have to hear about it again.
  const isTypedIn = work.shownTime !== undefined && isTyped(work.shownTime)
  return [kind, uploadId(work), at, otherAt, isTypedIn].join(' ')
}

/** Tells the instructor what we found, and then how to change it. */
export function describeTimeNote({ kind, work, at, otherAt }: TimeNote, timeZone: string | undefined): string[] {
  const [otherTime, ownTime] = describeTimes(otherAt, at, timeZone)
  const time = ownTime + markFileDate(timeOf(work))
  if (kind === 'flagged' && hasLateStatus(work)) {
    return [
      `Moodle marks "${uploadName(work)}" as late, but it counts as submitted at ${time}, which is on time`,
      "the worksheet's times are in the time zone of your Moodle profile, so check that it's the class's",
      `if that time is wrong, grade again with ${setTimeOption(work)}`,
    ]
  }
  if (kind === 'flagged') {
    const step = work.isArchived
      ? `grade again with ${setTimeOption(work)}`
      : "update the time in the assignment's roster"
    return [
      `Canvas marks "${uploadName(work)}" as late, but it counts as submitted at ${time}, which is on time`,
      `if that's wrong, ${step}`,
    ]
  }
  const { former, inheritedAt } = timeOf(work)
  const isTimeBeforeRepair = former?.at === otherAt && inheritedAt === otherAt
  const isFormerTime = kind === 'changed' || kind === 'predated' || (kind === 'inherited' && isTimeBeforeRepair)
  // A file's date may only be that of a download, so we leave the time for the instructor to fill in.
  const isFileDate = kind === 'predated' || (kind === 'inherited' && former?.from === 'files')
  const restoreStep = `grade again with ${setTimeOption(work, isFileDate ? undefined : otherAt, timeZone)}`
  if (isFormerTime && mayHaveGainedHelper(work)) {
    const contrast = isTimeBeforeRepair ? 'but its code is also stored without its helper, at' : 'instead of'
    return [
      `"${uploadName(work)}" counts as submitted at ${time}, ${contrast} ${otherTime}${isFileDate ? fileDateMark : ''}`,
      "Peerlab can't tell whether the student added a helper or only the time changed",
      `if the first upload already had every helper, ${restoreStep}`,
    ]
  }
  if (kind === 'inherited') {
    return [
      `"${uploadName(work)}" counts as submitted at ${time}, but that time first came with an earlier upload`,
      `if this code was submitted later, grade again with ${setTimeOption(work)}`,
    ]
  }
  if (kind === 'predated') {
    return [
      `"${uploadName(work)}" counts as submitted at ${time}, but the same code had a file date of ${otherTime}`,
      `if the student also submitted this code earlier, ${restoreStep}`,
    ]
  }
  if (kind === 'changed') {
    return [
      `the time of "${uploadName(work)}" changed from ${otherTime} to ${time}, but its code didn't`,
      `if the first time was right for this code, ${restoreStep}`,
    ]
  }
  if (kind === 'undated') {
    return [
      `"${uploadName(work)}" counts as submitted at ${time}, but copying or downloading can change that date`,
      `to correct or confirm that time, grade again with ${setTimeOption(work)}`,
    ]
  }
  if (kind === 'stale') {
    return [
      `"${uploadName(work)}" counts as submitted at ${time}, as recorded earlier, but the files say ${otherTime}${markFileDate(work.shownTime)}`,
      `to correct or confirm that time, grade again with ${setTimeOption(work)}`,
    ]
  }
  const finding =
    kind === 'future'
      ? `"${uploadName(work)}" counts as submitted at ${time}, but Peerlab had read it by ${otherTime}`
      : `an overwritten version of "${uploadName(work)}" would earn more, but counts as submitted at ${time}`
  return [finding, `if it was submitted earlier, grade again with ${setTimeOption(work)}`]
}

function isUndisputed(work: LabSubmission, time: SubmissionTime): boolean {
  const hasHistory = time.former !== undefined || time.inheritedAt !== undefined
  const isFuture = (time.at ?? 0) > (work.receipt?.readAt ?? Infinity)
  const isDoubtful = hasHistory || isFuture || time.from === 'files'
  return !work.isOverwritten && !work.hasStaleFiles && !isDoubtful && !isMarkedLate(work)
}

function isMarkedLate(work: LabSubmission): boolean {
  return isFlaggedLate(uploadName(work)) || hasLateStatus(work)
}

/** The latest worksheet decides, because an extension removes the note, and class state 3 may lack it. */
function hasLateStatus(work: LabSubmission): boolean {
  const time = timeOf(work)
  return (work.shownTime?.at === time.at ? work.shownTime : time).isFlaggedLate === true
}

function findNotesWith(lateDays: number, inputs: NoteInputs): TimeNote[] {
  const { versions, labTime, scoreAt, settings, usesFileDates } = inputs
  const scores = versions.map((work) => scoreAt(work, labTime(work), lateDays))
  const best = Math.max(...scores)
  const winner = versions[scores.indexOf(best)]
  // A stale time doesn't show that the code had been submitted by then.
  const backed = versions.filter((work) => !work.hasStaleFiles || work.shownTime?.at === labTime(work).at)
  const bestBacked = Math.max(0, ...backed.map((work) => scoreAt(work, labTime(work), lateDays)))
  return versions.flatMap((work) => {
    const time = labTime(work)
    const { at } = time
    const { shownTime = time } = work
    if (at === null) return []
    const couldWin = scoreAt(work, unknownTime, lateDays) > best
    // We take the instructor's word, unless their time has yet to come.
    const readAt = (time.setWhile === undefined ? work.receipt?.readAt : settings.asOf) ?? at
    // A date without a time means the end of that day, which may not be over yet.
    const isFuture = at > readAt + dayMs || scoreAt(work, { ...time, at: readAt }, lateDays) > best
    const notes: TimeNote[] = couldWin && isFuture ? [{ kind: 'future', work, at, otherAt: readAt }] : []
    if (time.setWhile !== undefined) return notes

    const better = formerTimes(time).filter((each) => each.latest === undefined && scoreAt(work, each, lateDays) > best)
    const given = better.find(isGiven)
    const fileDate = better.find(({ from }) => from === 'files')?.at ?? undefined
    if (given !== undefined) notes.push({ kind: 'changed', work, at, otherAt: given.at })
    else if (fileDate !== undefined) notes.push({ kind: 'predated', work, at, otherAt: fileDate })

    // A file's date is only when it was downloaded, and an upload can't be later than the one that replaced it.
    const mayBeEarlier = time.from === 'files' || (shownTime.at ?? at) < at
    if (work.isOverwritten && couldWin && mayBeEarlier && notes.length === 0)
      notes.push({ kind: 'overwritten', work, at, otherAt: shownTime.at ?? at })

    if (time.from === 'files' && !usesFileDates && couldWin && notes.length === 0)
      notes.push({ kind: 'undated', work, at, otherAt: at })

    if (work === winner && best > bestBacked) notes.push({ kind: 'stale', work, at, otherAt: shownTime.at ?? at })

    const { inheritedAt = at } = time
    if (work === winner && scoreAt(work, { ...time, at: inheritedAt }, lateDays) < best)
      notes.push({ kind: 'inherited', work, at, otherAt: inheritedAt })

    const { due } = settings
    const isFlagged = isMarkedLate(work) && time === work.firstSubmitted && isGiven(time)
    // Moodle counts the seconds after 23:59, but we allow that whole minute.
    const isLastMinute = hasLateStatus(work) && at !== due && isSameMinute(at, due)
    if (work === winner && isFlagged && !isLastMinute && due !== null && at <= due)
      notes.push({ kind: 'flagged', work, at, otherAt: due })
    return notes
  })
}

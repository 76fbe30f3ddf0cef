/** Finds the doubtful times that grading today's files alone wouldn't reveal. We can't tell a slip from a resubmission. */
import { setTimeOption, uploadId } from '../history/upload-ids.ts'
import { dayMs } from '../roster/timestamps.ts'
import { uploadName, type LabSubmission, type SubmissionTime } from '../submissions/lab-submission.ts'
import { isFlaggedLate } from '../submissions/platform-names.ts'
import { formerTimes, isGiven, isTyped, timeOf, unknownTime } from '../submissions/upload.ts'
import { describeTimes, markFileDate } from '../term/format-time.ts'
import type { ClassSettings } from './class-settings.ts'

/** A time that a late penalty depends on, and that may be wrong. */
export interface TimeDoubt {
  readonly kind: string
  /** Has the same value in every run that has the same doubt. */
  readonly facts: string
  /** What we found, and then how to change it. */
  readonly details: readonly string[]
}

interface Finding {
  /**
   * The time that counts has replaced an earlier one (`changed`) or an earlier file date (`predated`), is after the run
   * that read the code (`future`), keeps a better version from counting (`overwritten`), can't be checked because the
   * files have another upload's time (`stale`), first came with another upload (`inherited`), is before the deadline
   * although Canvas marks the upload as late (`flagged`), or costs points although it's only a file date (`undated`).
   */
  readonly kind: 'changed' | 'predated' | 'future' | 'overwritten' | 'stale' | 'inherited' | 'flagged' | 'undated'
  readonly work: LabSubmission
  /** The time that counts, in ms since 1970. */
  readonly at: number
  /** The time in the files, the replaced time, the time at which we read the code, or the deadline. */
  readonly otherAt: number
}

export interface TimeInputs {
  /** The versions of one lab that can count for a student. */
  readonly versions: readonly LabSubmission[]
  readonly labTime: (work: LabSubmission) => SubmissionTime
  readonly scoreAt: (work: LabSubmission, time: SubmissionTime, lateDays: number) => number
  readonly settings: Pick<ClassSettings, 'due' | 'late' | 'rules' | 'asOf' | 'timeZone'>
}

/** Tries every number of late days, because a time that saves one can raise another assignment's grade. */
export function findTimeDoubts(inputs: TimeInputs): TimeDoubt[] {
  const { late, rules, timeZone } = inputs.settings
  if (late === null || inputs.versions.every((work) => isUndisputed(work, inputs.labTime(work)))) return []
  const budgets = Array.from({ length: (rules?.freeDays ?? 0) + 1 }, (_, days) => days)
  const findings = budgets.flatMap((days) => findWith(days, inputs))
  const distinct = new Map(findings.map((finding) => [factsOf(finding), finding]))
  return Array.from(distinct, ([facts, finding]) => ({
    kind: finding.kind,
    facts,
    details: describeFinding(finding, timeZone),
  }))
}

function factsOf({ kind, work, at, otherAt }: Finding): string {
  // If the instructor types a time that still doesn't count, they have to hear about it again.
  const isTypedIn = work.shownTime !== undefined && isTyped(work.shownTime)
  return [kind, uploadId(work), at, kind === 'future' ? '' : otherAt, isTypedIn].join(' ')
}

/** Tells the instructor what we found, and then how to change it. */
function describeFinding({ kind, work, at, otherAt }: Finding, timeZone: string | undefined): string[] {
  const [other, own] = describeTimes(otherAt, at, timeZone)
  const contrasts = {
    changed: `an earlier run had ${other} for it`,
    predated: `an earlier run had it with a file date of ${other}`,
    future: `Peerlab had read it by ${other}`,
    overwritten: 'it has been overwritten since, and would earn more if it was earlier',
    stale: `the files say ${other}${markFileDate(work.shownTime)}`,
    inherited: 'that time first came with an earlier upload',
    flagged: 'Canvas marks it as late',
    undated: 'copying or downloading can change that date',
  }
  // A file's date may only be that of a download, so we leave such a time for the instructor to fill in.
  const option = setTimeOption(work, kind === 'changed' ? otherAt : undefined, timeZone)
  return [
    `"${uploadName(work)}" counts as submitted at ${own}${markFileDate(timeOf(work))}, but ${contrasts[kind]}`,
    `to correct that time, grade again with ${option}`,
  ]
}

function isUndisputed(work: LabSubmission, time: SubmissionTime): boolean {
  const hasHistory = time.former !== undefined || time.inheritedAt !== undefined
  const isFuture = (time.at ?? 0) > (work.receipt?.readAt ?? Infinity)
  const isDoubtful = hasHistory || isFuture || time.from === 'files'
  return !work.isOverwritten && !work.hasStaleFiles && !isDoubtful && !isFlaggedLate(uploadName(work))
}

function findWith(lateDays: number, inputs: TimeInputs): Finding[] {
  const { versions, labTime, scoreAt, settings } = inputs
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
    const findings: Finding[] = couldWin && isFuture ? [{ kind: 'future', work, at, otherAt: readAt }] : []
    // In class state 3, a time that overrules the files may lack `setWhile`, but it has no cell of its own.
    if (
      time.setWhile !== undefined ||
      (time.rejectedAt !== undefined && time.from === 'roster' && time.text === undefined)
    )
      return findings

    const better = formerTimes(time).filter((each) => each.latest === undefined && scoreAt(work, each, lateDays) > best)
    const given = better.find(isGiven)
    const fileDate = better.find(({ from }) => from === 'files')?.at ?? undefined
    if (given !== undefined) findings.push({ kind: 'changed', work, at, otherAt: given.at })
    else if (fileDate !== undefined) findings.push({ kind: 'predated', work, at, otherAt: fileDate })

    // A file's date is only when it was downloaded, and an upload can't be later than the one that replaced it.
    const mayBeEarlier = time.from === 'files' || (shownTime.at ?? at) < at
    if (work.isOverwritten && couldWin && mayBeEarlier && findings.length === 0)
      findings.push({ kind: 'overwritten', work, at, otherAt: shownTime.at ?? at })

    if (time.from === 'files' && couldWin && findings.length === 0)
      findings.push({ kind: 'undated', work, at, otherAt: at })

    if (work === winner && best > bestBacked) findings.push({ kind: 'stale', work, at, otherAt: shownTime.at ?? at })

    const { inheritedAt = at } = time
    if (work === winner && scoreAt(work, { ...time, at: inheritedAt }, lateDays) < best)
      findings.push({ kind: 'inherited', work, at, otherAt: inheritedAt })

    const { due } = settings
    const isFlagged = isFlaggedLate(uploadName(work)) && time === work.firstSubmitted && isGiven(time)
    if (work === winner && isFlagged && due !== null && at <= due)
      findings.push({ kind: 'flagged', work, at, otherAt: due })
    return findings
  })
}

/** Finds the late penalties that depend on a time of day, or on which upload a time belongs to. */
import { setTimeOption, uploadId } from '../history/upload-ids.ts'
import { displayName, type Student } from '../roster/student.ts'
import { addDays } from '../roster/time-zones.ts'
import { isDateOnly } from '../roster/timestamps.ts'
import { contentHash, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { isGiven } from '../submissions/upload.ts'
import { describeTime } from '../term/format-time.ts'
import type { TimeDoubt, TimeInputs } from './time-doubts.ts'

interface Inputs extends TimeInputs {
  /** Returns the student and the upload's other owners. */
  readonly findSubmitters: (work: LabSubmission) => readonly Student[]
}

export function findAssumptions(inputs: Inputs): TimeDoubt[] {
  if (inputs.settings.late === null) return []
  return [...new Set(inputs.versions)].flatMap((work) => {
    const { at, setWhile } = inputs.labTime(work)
    if (at === null || setWhile !== undefined) return []
    const findings = [
      checkFileDate(work, at, inputs),
      checkTimeOfDay(work, at, inputs),
      checkVersions(work, at, inputs) ?? checkResponses(work, at, inputs),
    ]
    return findings.flatMap((each) => (each ? { ...each, facts: `${each.kind} ${uploadId(work)} ${at}` } : []))
  })
}

type Finding = Omit<TimeDoubt, 'facts'> | undefined

/** A roster has one time for each student, which goes to their newest upload, even if that's only a report. */
function checkFileDate(work: LabSubmission, at: number, inputs: Inputs): Finding {
  const { labTime, findSubmitters, settings } = inputs
  // The comparison with today's files covers an overwritten upload.
  const hasFileDate = (each: LabSubmission): boolean => labTime(each).from === 'files' && !each.isOverwritten
  const submitter = findSubmitters(work).toSorted((a, b) => (b.handedIn ?? 0) - (a.handedIn ?? 0))[0]!
  const { handedIn = 0 } = submitter
  if (!hasFileDate(work) || handedIn <= at) return undefined
  // An upload can't be later than the run that read it.
  const retime = (each: LabSubmission): number | undefined =>
    hasFileDate(each) ? Math.min(handedIn, each.receipt?.readAt ?? handedIn) : undefined
  if (!changesBest(work, retime, inputs)) return undefined
  const details = [
    `"${uploadName(work)}" counts as submitted at its file date, ${describeTime(at, settings.timeZone)}, ` +
      `but the roster has ${describeTime(handedIn, settings.timeZone)} for ${displayName(submitter)}, which would cost points`,
    `if that's this code's time, and not another upload's, grade again with ${setTimeOption(work, handedIn, settings.timeZone)}`,
  ]
  return { kind: 'file date', details }
}

function checkTimeOfDay(work: LabSubmission, at: number, inputs: Inputs): Finding {
  const { text = '' } = inputs.labTime(work)
  if (!isDateOnly(text)) return undefined
  const startOfDay = addDays(at, -1, inputs.settings.timeZone) + 1
  if (!wouldGain(work, startOfDay, inputs)) return undefined
  const details = [
    `the roster has only a date, "${text}", which counts as the end of that day, but an earlier time would cost fewer points`,
    "add the time of day in the assignment's roster, and grade again",
  ]
  return { kind: 'time of day', details }
}

/** A form puts all of a student's files in one submission, which gets the time of their last response. */
function checkVersions(work: LabSubmission, at: number, inputs: Inputs): Finding {
  const { versions, labTime, settings } = inputs
  const isStored = (hash: string): boolean =>
    versions.some((each) => contentHash(each) === hash && isGiven(labTime(each)) && labTime(each).at! < at)
  const other = work.passedOver?.find(({ hash }) => !isStored(hash))
  if (other === undefined || labTime(work).from === 'platform' || !wouldGain(work, 0, inputs)) return undefined
  const details = [
    `"${uploadName(work)}" counts as submitted at ${describeTime(at, settings.timeZone)}, which costs points, ` +
      'but it has several versions of this lab, and one may have been submitted earlier',
    `to grade another, put its time in the assignment's roster, with a "submission" such as ${uploadName(work)}/${other.path}`,
  ]
  return { kind: 'version', details }
}

/** If a student has an upload without a time, their earlier response is more likely that one's. */
function checkResponses(work: LabSubmission, at: number, inputs: Inputs): Finding {
  const { versions, labTime, settings } = inputs
  const times = versions.map(labTime)
  const [first] = versions.flatMap(({ shownTime }) => shownTime?.firstResponseAt ?? [])
  if (first === undefined || times.some((time) => isGiven(time) && time.at <= first)) return undefined
  const isLikeliest = !isGiven(labTime(work)) || times.every(isGiven)
  if (!isLikeliest || first >= at || !wouldGain(work, first, inputs)) return undefined
  const details = [
    `"${uploadName(work)}" counts as submitted at ${describeTime(at, settings.timeZone)}, ` +
      `but the roster also has a row at ${describeTime(first, settings.timeZone)}, which would cost fewer points`,
    `if that's the time of this code, grade again with ${setTimeOption(work, first, settings.timeZone)}`,
  ]
  return { kind: 'response', details }
}

function wouldGain(work: LabSubmission, earlierAt: number, inputs: Inputs): boolean {
  return changesBest(work, (each) => (each === work ? earlierAt : undefined), inputs)
}

/** Whether other times would change the grade, with any number of late days, and `work` is the best in either case. */
function changesBest(
  work: LabSubmission,
  retime: (version: LabSubmission) => number | undefined,
  { versions, labTime, scoreAt, settings }: Inputs,
): boolean {
  const budgets = Array.from({ length: (settings.rules?.freeDays ?? 0) + 1 }, (_, days) => days)
  return budgets.some((days) => {
    const actual = versions.map((each) => scoreAt(each, labTime(each), days))
    const other = versions.map((each) =>
      scoreAt(each, { ...labTime(each), at: retime(each) ?? labTime(each).at }, days),
    )
    const higher = Math.max(...actual) > Math.max(...other) ? actual : other
    return Math.max(...actual) !== Math.max(...other) && versions[higher.indexOf(Math.max(...higher))] === work
  })
}

/** An upload is a fact: who submitted which code, when, and under which ID on the platform. */
import { codeKey, contentHash, type LabSubmission, type SubmissionTime } from './lab-submission.ts'

/** A time from a roster or a platform, rather than from a file's date. */
export type GivenTime = SubmissionTime & { readonly at: number }

export type TimedUpload = LabSubmission & { readonly firstSubmitted: GivenTime }

export const unknownTime: SubmissionTime = { at: null, from: '' }

/** Copying and unpacking overwrite file dates, so a difference smaller than this doesn't show which file is newer. */
export const fileDateToleranceMs = 60_000

/** Whether two of a student's uploads agree in everything but their times, including their code for other labs. */
export function mayBeSameUpload(stored: LabSubmission, shown: LabSubmission): boolean {
  const changed = Object.entries(stored.upload ?? {}).filter(([lab, hash]) => (shown.upload?.[lab] ?? hash) !== hash)
  const hasSameLabs = changed.every(([lab, hash]) => shown.unrepaired?.[lab]?.hash.slice(0, 8) === hash)
  const hasSameId = shown.platformId !== undefined && shown.platformId === stored.platformId
  const unrepaired = shown.unrepaired?.[stored.lab]
  const isRepaired = unrepaired?.hash === contentHash(stored) && (unrepaired.hasHelpers || hasSameId)
  return hasSameLabs && mayHaveSameId(stored, shown) && (isRepaired || codeKey(stored) === codeKey(shown))
}

function mayHaveSameId(stored: LabSubmission, shown: LabSubmission): boolean {
  if (shown.platformId === undefined) return true
  if (stored.platformId !== undefined) return stored.platformId === shown.platformId
  // The class state may have the ID only as part of this path.
  return stored.returnTo === undefined || stored.returnTo === shown.returnTo
}

export function isCopy(stored: LabSubmission, shown: LabSubmission): boolean {
  return mayBeSameUpload(stored, shown) && haveSameTime(stored, shown)
}

/** An upload from class state 1 may have no time. */
export function timeOf({ firstSubmitted = unknownTime }: LabSubmission): SubmissionTime {
  return firstSubmitted
}

export function hasGivenTime(upload: LabSubmission): upload is TimedUpload {
  return isGiven(timeOf(upload))
}

export function isGiven(time: SubmissionTime): time is GivenTime {
  return time.from === 'roster' || time.from === 'platform'
}

export function isTyped({ from, isExported }: SubmissionTime): boolean {
  return from === 'roster' && isExported === false
}

/** Returns the times that one has replaced, latest first. */
export function formerTimes({ former }: SubmissionTime): SubmissionTime[] {
  return former === undefined ? [] : [former, ...formerTimes(former)]
}

/** Whether it came with another upload's time. */
export function isInDoubt(upload: LabSubmission): boolean {
  return timeOf(upload).latest !== undefined
}

/** Whether the instructor has set a version's time, and its code hasn't left the files since. */
export function isConfirmed(version: LabSubmission): boolean {
  const { setWhile } = timeOf(version)
  return setWhile === 'gone' || (setWhile === 'listed' && !version.isOverwritten)
}

/** Compares given times. A cell that hasn't changed is the same time, even if the class's time zone has. */
export function haveSameTime(a: LabSubmission, b: LabSubmission): boolean {
  if (!hasGivenTime(a) || !hasGivenTime(b)) return false
  const { at, text } = a.firstSubmitted
  return at === b.firstSubmitted.at || (text !== undefined && text === b.firstSubmitted.text)
}

/** An upload is a fact: who submitted which code, when, and under which ID on the platform. */
import { codeKey, type LabSubmission } from './lab-submission.ts'

/** Copying and unpacking overwrite file dates, so a difference smaller than this doesn't show which file is newer. */
export const fileDateToleranceMs = 60_000

/** Whether two of a student's uploads agree in everything but their times, including their code for other labs. */
export function mayBeSameUpload(stored: LabSubmission, shown: LabSubmission): boolean {
  const hasSameLabs = Object.entries(stored.upload ?? {}).every(([lab, hash]) => (shown.upload?.[lab] ?? hash) === hash)
  return hasSameLabs && mayHaveSameId(stored, shown) && codeKey(stored) === codeKey(shown)
}

function mayHaveSameId(stored: LabSubmission, shown: LabSubmission): boolean {
  if (shown.platformId === undefined) return true
  if (stored.platformId !== undefined) return stored.platformId === shown.platformId
  // Earlier releases stored the ID only as part of this path.
  return stored.returnTo === undefined || stored.returnTo === shown.returnTo
}

/** Whether its time comes from a roster or a platform, rather than from its files. */
export function hasGivenTime({ firstSubmitted }: LabSubmission): boolean {
  return firstSubmitted?.from === 'roster' || firstSubmitted?.from === 'platform'
}

/** Compares given times. A cell that hasn't changed is the same time, even if the class's time zone has. */
export function haveSameTime(a: LabSubmission, b: LabSubmission): boolean {
  if (!hasGivenTime(a) || !hasGivenTime(b)) return false
  const { at, text } = a.firstSubmitted!
  return at === b.firstSubmitted!.at || (text !== undefined && text === b.firstSubmitted!.text)
}

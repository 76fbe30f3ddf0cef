/** Decides which of the uploads in a run's downloads we have seen before. */
import type { LabSubmission } from '../submissions/lab-submission.ts'
import { hasGivenTime, haveSameTime, isCopy, isInDoubt, mayBeSameUpload, timeOf } from '../submissions/upload.ts'
import { hasTakenTime } from './time-claims.ts'

/** One student's uploads of one lab. */
export interface MatchInputs {
  readonly stored: readonly LabSubmission[]
  readonly listed: readonly LabSubmission[]
  /** Whether a stored upload is in a download that this run doesn't read, so that nothing can correct it. */
  readonly isElsewhere: (upload: LabSubmission) => boolean
}

/** Compares a stored record with a listed upload that has the same code. */
type Rule = (record: LabSubmission, shown: LabSubmission, inputs: MatchInputs) => boolean

/** The most certain rule comes first. */
const rules: readonly Rule[] = [isUnchanged, isCorrected, isMoved, hasLostTime, isMovedAndEdited, isCorrectedById]

/** Returns the stored record of each listed upload that isn't new. No two uploads get the same record. */
export function matchUploads(inputs: MatchInputs): Map<LabSubmission, LabSubmission> {
  const records = new Map<LabSubmission, LabSubmission>()
  const unmatched = new Set(inputs.stored)
  for (const rule of rules) {
    for (const shown of inputs.listed) {
      if (records.has(shown)) continue
      const reachable = [...unmatched].filter((each) => isInPlace(each, shown) || !inputs.isElsewhere(each))
      const record = reachable.findLast((each) => mayBeSameUpload(each, shown) && rule(each, shown, inputs))
      if (record === undefined) continue
      records.set(shown, record)
      unmatched.delete(record)
    }
  }
  return records
}

export function isInPlace(record: LabSubmission, shown: LabSubmission): boolean {
  return record.download === shown.download
}

function isUnchanged(record: LabSubmission, shown: LabSubmission): boolean {
  return isInPlace(record, shown) && haveSameTime(record, shown)
}

function isCorrected(record: LabSubmission, shown: LabSubmission, inputs: MatchInputs): boolean {
  return isInPlace(record, shown) && correctsTime(record, shown, inputs)
}

function isMoved(record: LabSubmission, shown: LabSubmission, inputs: MatchInputs): boolean {
  return mayHaveMoved(record, inputs) && haveSameTime(record, shown)
}

function hasLostTime(record: LabSubmission, shown: LabSubmission): boolean {
  return isInPlace(record, shown) && !hasGivenTime(shown)
}

function isMovedAndEdited(record: LabSubmission, shown: LabSubmission, inputs: MatchInputs): boolean {
  return mayHaveMoved(record, inputs) && (!hasGivenTime(shown) || correctsTime(record, shown, inputs))
}

/** The platform's ID identifies an upload in any download. */
function isCorrectedById(record: LabSubmission, shown: LabSubmission, inputs: MatchInputs): boolean {
  return record.platformId !== undefined && correctsTime(record, shown, inputs)
}

/** A download may have been renamed since the last run, and class state 1 may lack an upload's download. */
function mayHaveMoved(record: LabSubmission, { listed }: MatchInputs): boolean {
  if (record.download === undefined) return true
  return !record.isArchived && !listed.some((shown) => isInPlace(record, shown))
}

/** Whether a different time replaces the record's, rather than showing that the student uploaded the code again. */
function correctsTime(record: LabSubmission, shown: LabSubmission, { stored }: MatchInputs): boolean {
  if (!hasGivenTime(shown) || haveSameTime(record, shown) || hasTakenTime(shown, stored)) return false
  if (!isInPlace(record, shown) && stored.some((each) => isCopy(each, shown))) return false
  // If other code has come in between, the student has gone back to this version.
  const isLatest = stored.every((each) => each.isArchived) ? record === stored.at(-1) : !record.isArchived
  if (!isLatest) return false
  if (!hasGivenTime(record) || isInDoubt(record)) return true
  return !timeOf(shown).isExported
}

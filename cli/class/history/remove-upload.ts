/** Removes one upload from a stored class. It works without the instructor's files, and grades nothing. */
import { codeKey, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { isInDoubt } from '../submissions/upload.ts'
import { arrangeVersions } from '../submissions/versions.ts'
import { labAssignments, type StoredTerm } from '../term/assignment.ts'
import { withoutDoubt } from './record-uploads.ts'
import { holdsTimeOf } from './time-claims.ts'
import { countedUploads, isSetAside, withStates, type StateInputs } from './upload-states.ts'

export type StoredWork = Pick<StoredTerm, 'uploads' | 'labSubmissions'>

/**
 * Chooses the student's versions of the lab again, from their other uploads.
 *
 * @param records the upload's record from each download that has had it
 */
export function withoutUpload(stored: StoredTerm, records: readonly LabSubmission[]): StoredWork {
  const isOwn = (work: LabSubmission): boolean =>
    records.some((record) => record.lab === work.lab && ownerOf(record) === ownerOf(work))
  const remaining = stored.uploads.filter((each) => isOwn(each) && !records.includes(each))
  const own = withStates(releaseTime(records, remaining), stateInputs(stored, records[0]!.lab))

  const digests = new Map(stored.labSubmissions.filter(isOwn).map((each) => [codeKey(each), each.digest]))
  const counted = countedUploads(own).sort((a, b) => downloadPosition(a) - downloadPosition(b))
  const versions = arrangeVersions(counted).map((each) => ({ ...each, digest: digests.get(codeKey(each)) }))
  return {
    uploads: stored.uploads
      .filter((each) => !records.includes(each))
      .map((each) => own[remaining.indexOf(each)] ?? each),
    labSubmissions: [...stored.labSubmissions.filter((each) => !isOwn(each)), ...versions],
  }
}

/** If the removed upload held a roster's time, the next upload that came with that time gets it. */
function releaseTime(removed: readonly LabSubmission[], remaining: readonly LabSubmission[]): LabSubmission[] {
  const uploads = [...remaining]
  for (const [i, upload] of remaining.entries()) {
    const holdsItsTime = (other: LabSubmission): boolean => holdsTimeOf(other, upload)
    if (!isInDoubt(upload) || isSetAside(upload)) continue
    if (removed.some(holdsItsTime) && !uploads.some(holdsItsTime)) uploads[i] = withoutDoubt(upload)
  }
  return uploads
}

/** Describes a run that reads no download. */
function stateInputs(term: StoredTerm, lab: string): StateInputs {
  const { settings } = labAssignments(term).find(({ labs }) => labs.includes(lab)) ?? term
  const { timeZone, rules } = term.settings
  return {
    roster: settings.roster ?? [],
    stored: term.uploads,
    acquired: [],
    reread: new Set(),
    ownerOf,
    deadline: { ...settings, timeZone, freeDays: rules?.freeDays ?? 0 },
  }
}

function ownerOf(work: LabSubmission): string {
  return work.owners?.[0]?.id ?? `/${uploadName(work)}`
}

function downloadPosition({ isArchived, downloadIndex = 0 }: LabSubmission): number {
  return isArchived ? -1 : downloadIndex
}

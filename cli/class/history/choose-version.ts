import { findManifest } from '../../grading/lab/manifest.ts'
import { contentHash, type LabSubmission, type SubmittedFile } from '../submissions/lab-submission.ts'
import { isStarterText } from '../../grading/lab/is-starter-text.ts'

/** Why we keep grading the stored version of a lab, even though a newer download has a submission from its owner. */
export type KeepReason = 'absent' | 'unclear' | 'unusable' | 'older'

/** Copying a directory sets file times in arbitrary order, so a smaller difference doesn't show which file is newer. */
const fileTimeToleranceMs = 60_000

/** Returns undefined if the downloaded version should replace the stored one. */
export function reasonToKeep(stored: LabSubmission, downloaded: LabSubmission): KeepReason | undefined {
  if (stored.trouble !== undefined || contentHash(stored) === contentHash(downloaded)) return undefined
  if (stored.undecided !== undefined && downloaded.trouble === undefined) return undefined
  // Early releases stored unmodified starter code as if it were the student's work.
  const isStarter = ({ text }: SubmittedFile): boolean => isStarterText(text, findManifest(stored.lab))
  if (downloaded.missing === 'untouched' && stored.files.every(isStarter)) return undefined
  if (downloaded.missing === 'unclear') return 'unclear'
  if (downloaded.missing !== undefined) return 'absent'
  if (downloaded.trouble !== undefined) return 'unusable'
  return isOlder(downloaded, stored) ? 'older' : undefined
}

/**
 * Records which versions the downloaded version replaces, so that we recognize them if an old download is graded again.
 */
export function withReplacedVersions(stored: LabSubmission | undefined, downloaded: LabSubmission): LabSubmission {
  const isNewVersion =
    stored !== undefined && stored.trouble === undefined && contentHash(stored) !== contentHash(downloaded)
  const replaces = [...(stored?.replaces ?? []), ...(isNewVersion ? [versionOf(stored)] : [])]
  return replaces.length === 0 ? downloaded : { ...downloaded, replaces }
}

/** Records the possible work in a download whose version of the lab lost to the stored one. */
export function withSkippedDownload(stored: LabSubmission, downloaded: LabSubmission | undefined): LabSubmission {
  if (downloaded === undefined || stored.replaces?.includes(versionOf(downloaded)) === true) return stored
  const { missing, trouble = [], skipped = [] } = downloaded
  const reasons = [missing === undefined || missing === 'unclear' ? trouble : [], skipped].flat()
  if (reasons.length === 0) return stored
  const added = reasons.map((reason) => `in a later download, ${reason}`)
  return { ...stored, skipped: [...new Set([...(stored.skipped ?? []), ...added])] }
}

/**
 * Chooses the version of a lab's challenge separately from the lab's, because an upload may contain either one alone.
 *
 * @param chosen the version of the lab that counts
 */
export function withNewestChallenge(
  chosen: LabSubmission,
  stored: LabSubmission,
  downloaded: LabSubmission | undefined,
): LabSubmission {
  const before = stored.challenge
  const after = downloaded?.challenge
  const keepsStored =
    after === undefined ||
    (before !== undefined &&
      before.trouble === undefined &&
      (after.trouble !== undefined || isOlder({ ...downloaded!, ...after }, { ...stored, ...before })))
  const challenge = keepsStored ? before : after
  return challenge === undefined ? chosen : { ...chosen, challenge }
}

function isOlder(a: LabSubmission, b: LabSubmission): boolean {
  if (a.handedInAt !== undefined && b.handedInAt !== undefined && a.handedInAt !== b.handedInAt) {
    return Date.parse(a.handedInAt) < Date.parse(b.handedInAt)
  }
  // The download still contains the stored version, but another candidate has won.
  if (a.alternatives?.includes(contentHash(b)) === true) return false
  if (b.replaces?.includes(versionOf(a)) === true) return true
  if (a.writtenAt === undefined || b.writtenAt === undefined) return false
  return Date.parse(a.writtenAt) < Date.parse(b.writtenAt) - fileTimeToleranceMs
}

/** Includes the file's modification time, because resubmitting earlier code counts as a new version. */
function versionOf(labSubmission: LabSubmission): string {
  return `${contentHash(labSubmission)} ${labSubmission.writtenAt ?? ''}`
}

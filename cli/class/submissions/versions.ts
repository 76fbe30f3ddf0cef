/** Keeps every version of a student's code with the time that it was submitted, so that the best one can count. */
import { isStarterText } from '../../grading/lab/is-starter-text.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import { contentHash, isGradable, workKey, type LabSubmission, type SubmittedFile } from './lab-submission.ts'
import { fileDateToleranceMs } from './upload.ts'

/**
 * Returns each submission's newest version of each lab, and the others under names of their own. An untimed upload
 * is never the newest, because we only grade it to see whether its time matters.
 *
 * @param work in the order of its downloads
 */
export function arrangeVersions(work: readonly LabSubmission[]): LabSubmission[] {
  return [...Map.groupBy(work, workKey).values()].flatMap((all) => {
    const versions = all.filter(({ state }) => state !== 'untimed')
    const untimed = firstOfEach(all.filter(({ state }) => state === 'untimed')).map(asVersion)
    if (versions.length === 0) return untimed
    const newest = versions.reduce(chooseNewer)
    const earlier = newest.trouble === undefined ? firstOfEach([newest, ...versions.filter(isGradable)]) : []
    return [newest, ...earlier.filter((each) => each !== newest).map(asVersion), ...untimed]
  })
}

/** The inverse of {@link arrangeVersions}. */
export function listVersions(arranged: readonly LabSubmission[]): LabSubmission[] {
  const earlier = arranged.flatMap(({ supersededBy, ...work }) =>
    supersededBy === undefined ? [] : { ...work, submission: supersededBy },
  )
  return [...earlier, ...arranged.filter(({ supersededBy }) => supersededBy === undefined)]
}

/** Whether a version stays the newest, even though a later download has the same submission. */
function staysNewest(earlier: LabSubmission, later: LabSubmission): boolean {
  if (earlier.trouble !== undefined || contentHash(earlier) === contentHash(later)) return false
  if (earlier.undecided !== undefined && later.trouble === undefined) return false
  // Class state 1 may have unmodified starter code, stored as if it were the student's work.
  const isStarter = ({ text }: SubmittedFile): boolean => isStarterText(text, findManifest(earlier.lab))
  if (later.missing === 'untouched' && earlier.files.every(isStarter)) return false
  return later.missing !== undefined || later.trouble !== undefined || (!later.isChosen && isOlder(later, earlier))
}

/** Chooses the lab and its challenge separately, because an upload may contain either one alone. */
function chooseNewer(earlier: LabSubmission, later: LabSubmission): LabSubmission {
  const newer = staysNewest(earlier, later) ? withSkippedDownload(earlier, later) : later
  const { challenge } = hasNewerChallenge(later, earlier) ? later : earlier
  return challenge === undefined ? newer : { ...newer, challenge }
}

/** Records the possible work in a later download whose version of the lab has lost. */
function withSkippedDownload(work: LabSubmission, { missing, trouble, skipped = [] }: LabSubmission): LabSubmission {
  const reasons = [missing === undefined || missing === 'unclear' ? (trouble ?? []) : [], skipped].flat()
  if (reasons.length === 0) return work
  const added = reasons.map((reason) => `in a later download, ${reason}`)
  return { ...work, skipped: [...new Set([...(work.skipped ?? []), ...added])] }
}

function hasNewerChallenge(later: LabSubmission, earlier: LabSubmission): boolean {
  if (later.challenge === undefined) return false
  if (earlier.challenge === undefined || earlier.challenge.trouble !== undefined) return true
  if (later.challenge.trouble !== undefined) return false
  return !isOlder({ ...later, ...later.challenge }, { ...earlier, ...earlier.challenge })
}

function isOlder(a: LabSubmission, b: LabSubmission): boolean {
  if (a.handedInAt !== undefined && b.handedInAt !== undefined && a.handedInAt !== b.handedInAt) {
    return Date.parse(a.handedInAt) < Date.parse(b.handedInAt)
  }
  // The download still contains the other version, but another candidate has won.
  if (a.alternatives?.includes(contentHash(b)) === true) return false
  if (a.writtenAt === undefined || b.writtenAt === undefined) return false
  return Date.parse(a.writtenAt) < Date.parse(b.writtenAt) - fileDateToleranceMs
}

/** Of the versions with the same code, only the one that was submitted first matters. */
function firstOfEach(versions: readonly LabSubmission[]): LabSubmission[] {
  const time = ({ firstSubmitted }: LabSubmission): number => firstSubmitted?.at ?? 0
  const oldestFirst = versions.toSorted((a, b) => time(a) - time(b))
  return [...Map.groupBy(oldestFirst, contentHash).values()].map((copies) => copies[0]!)
}

function asVersion(work: LabSubmission): LabSubmission {
  const label = `${work.state === 'untimed' ? 'untimed version' : 'version'} ${contentHash(work).slice(0, 8)}`
  return { ...work, submission: `${work.submission} (${label})`, supersededBy: work.submission }
}

import { challengeFor } from '../../grading/challenge.ts'
import { CompilerUnavailable } from '../../grading/lab-program.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { chooseWork, type ChosenWork, type NoWork, type PublicTests } from '../../grading/submission/choose-work.ts'
import { messageWithoutPaths } from '../../../course/labs/submission/code-file.ts'
import { scanSubmission } from '../../grading/submission/entries.ts'
import type { Scan } from '../../../course/labs/submission/scan.ts'
import type { Submission } from './find-submissions.ts'
import { contentHash, type LabSubmission } from './lab-submission.ts'
import { pathKey } from './match-students.ts'

export interface ReadOptions {
  /** The files that the roster selects, normalized with `pathKey`. */
  readonly chosen?: readonly string[] | undefined
  /** Without this, a lab with several candidates stays `undecided`. */
  readonly publicTests?: PublicTests
  readonly anyway?: boolean | undefined
  /** Whether the assignment has no other lab that a chosen file could be for. Default: whether we read only one. */
  readonly isOnlyLab?: boolean
  readonly onScan?: (scan: Scan) => void
}

const notCompared: PublicTests = () => Promise.reject(new Error("its versions haven't been compared yet"))

/** Reads a submission's code for each lab. Problems with the submission are reported in `trouble` rather than thrown. */
export async function readLabSubmissions(
  { name, root }: Pick<Submission, 'name' | 'root'>,
  manifests: readonly Manifest[],
  { chosen = [], publicTests = notCompared, anyway, isOnlyLab = manifests.length === 1, onScan }: ReadOptions = {},
): Promise<LabSubmission[]> {
  const scan = await scanSubmission(root)
  onScan?.(scan)
  const selected = [...scan.files, ...scan.courseFiles].filter(({ path }) => chosen.includes(pathKey(path)))
  const choose = (manifest: Manifest, isOnly: boolean): Promise<ChosenWork | NoWork> =>
    chooseWork(scan, manifest, publicTests, { selected, isOnlyLab: isOnly, anyway }).catch((error: unknown) => ({
      missing: 'unclear',
      reason: `couldn't read the submission: ${messageWithoutPaths(error)}`,
    }))
  const labSubmissions: LabSubmission[] = []
  for (const manifest of manifests) {
    const work = toStoredWork(manifest.id, await choose(manifest, isOnlyLab), scan)
    const challengeLab = challengeFor(manifest.id)
    const challenge = challengeLab && toStoredChallenge(challengeLab.id, await choose(challengeLab, false))
    labSubmissions.push({ submission: name, lab: manifest.id, ...work, ...(challenge && { challenge }) })
  }
  return labSubmissions
}

function toStoredWork(lab: string, work: ChosenWork | NoWork, scan: Scan): Omit<LabSubmission, 'submission' | 'lab'> {
  if (work.missing !== undefined) {
    // The file date tells us whether a damaged archive is newer than the student's other uploads.
    const date = scan.damagedAt !== undefined && { writtenAt: new Date(scan.damagedAt).toISOString() }
    return { files: [], trouble: work.reason, missing: work.missing, ...date, ...skippedIn(work) }
  }
  const { candidate, alternatives, remarks, error } = work
  const before = alternatives.find(({ main, moved }) => main === candidate.main && moved.size < candidate.moved.size)
  const hashedPaths = before?.files.map(({ path }) => before.main.folder + path) ?? []
  const hasHelpers = candidate.moved.values().every(({ path }) => hashedPaths.includes(path))
  const passedOver = alternatives.flatMap((other) => {
    const file = other.isStarter ? undefined : other.used.find((each) => !candidate.used.includes(each))
    return file === undefined ? [] : { path: file.path, hash: contentHash(other) }
  })
  return {
    files: candidate.files,
    writtenAt: new Date(candidate.writtenAt).toISOString(),
    ...(remarks.length > 0 && { remarks }),
    ...skippedIn(work),
    ...(alternatives.length > 0 && { alternatives: alternatives.map(contentHash) }),
    ...(passedOver.length > 0 && { passedOver }),
    ...(before && { unrepaired: { [lab]: { hash: contentHash(before), hasHelpers } } }),
    ...(error && { undecided: error instanceof CompilerUnavailable ? `${error.message} ${error.fix}` : error.message }),
  }
}

/** Returns undefined if the student hasn't attempted the challenge. */
function toStoredChallenge(lab: string, work: ChosenWork | NoWork): LabSubmission['challenge'] {
  if (work.missing !== undefined) return work.isAttempted && { lab, files: [], trouble: work.reason }
  const { files, writtenAt } = work.candidate
  return {
    lab,
    files,
    writtenAt: new Date(writtenAt).toISOString(),
    ...skippedIn(work),
    ...(work.error && { undecided: work.error.message }),
  }
}

function skippedIn({ skipped = [] }: ChosenWork | NoWork): Pick<LabSubmission, 'skipped'> {
  return skipped.length === 0 ? {} : { skipped }
}

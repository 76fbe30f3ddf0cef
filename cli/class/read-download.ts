import { UsageError } from '../shared/failure.ts'
import { challengeFor } from '../grading/challenge.ts'
import { readManifests, type Manifest } from '../grading/lab/manifest.ts'
import type { PublicTests } from '../grading/submission/choose-work.ts'
import type { Scan } from '../../course/labs/submission/scan.ts'
import { isInShard, type Shard } from '../shared/batch/shard.ts'
import { compareCandidates, type CompareOptions } from './compare-candidates.ts'
import { selectLabs } from './select-labs.ts'
import type { DownloadFindings } from './class-overview.ts'
import { withStoredOwners } from './history/stored-owners.ts'
import { hasOffset, offsetOf, type DateOptions } from './roster/timestamps.ts'
import type { Roster } from './roster/roster.ts'
import type { TimeProblem } from './roster/roster-times.ts'
import { doubtSimilarNames } from './submissions/contested-names.ts'
import { askAboutOwners } from './submissions/disputed-owners.ts'
import { findSubmissions, matchPeople, type Submission } from './submissions/find-submissions.ts'
import { hashUpload, toOwner, uploadName, type LabSubmission } from './submissions/lab-submission.ts'
import { findOtherWork, type OtherWork } from './submissions/other-work.ts'
import { canvasFileId } from './submissions/platform-names.ts'
import { readLabSubmissions, type ReadOptions } from './submissions/read-lab-submissions.ts'
import { platformTimeProblems, withPlatformTime, withTimes } from './submissions/submission-times.ts'
import type { AssignmentRules, StoredTerm } from './term/assignment.ts'

/** A download whose submissions have been read and matched to students, but not graded yet. */
export interface ReadDownload {
  readonly path: string
  readonly settings: AssignmentRules
  readonly labSubmissions: readonly LabSubmission[]
  readonly findings: DownloadFindings
  readonly timeProblems: readonly TimeProblem[]
  /** Edited files of the labs that weren't requested. */
  readonly otherWork: readonly OtherWork[]
}

export interface DownloadOptions extends Pick<AssignmentRules, 'due' | 'late' | 'anyway'>, DateOptions {
  readonly manifests: readonly Manifest[]
  /** Whether the instructor chose the labs. If not, we skip labs that have no work. */
  readonly labsSpecified: boolean
  readonly roster: Roster | undefined
  readonly dueOffsetMs?: DownloadFindings['dueOffsetMs']
  /** The class that is already in the results directory, if any. */
  readonly earlier?: StoredTerm | undefined
  /** How to run the public tests. Without this, no code runs, and labs with several candidates stay `undecided`. */
  readonly compare?: (CompareOptions & { readonly shard: Shard }) | undefined
}

/** Finds the submissions in a platform's download, reads their code for each lab, and matches them to students. */
export async function readDownload(path: string, options: DownloadOptions): Promise<ReadDownload> {
  const { manifests: requested, labsSpecified, roster, due, late, zone, anyway, earlier } = options
  const challenges = requested.flatMap(({ id }) => challengeFor(id) ?? [])
  const found = await findSubmissions(path, { manifests: [...requested, ...challenges], people: roster ?? null })
  if (found.submissions.length === 0) {
    throw new UsageError(
      `No submissions found in ${path}.`,
      "Use your platform's download. Each submission must be a directory, a ZIP archive, or a file named after the student, such as ada_gossip.ts.",
    )
  }
  const byName = roster && doubtSimilarNames(matchPeople(found.submissions, roster), found.submissions, roster.students)
  const staffIds = new Set(roster?.others.map(({ id }) => id))
  const isStaff = ({ name }: Submission): boolean => byName?.owners.get(name)?.every((id) => staffIds.has(id)) === true
  const fromStudents = found.submissions.filter((submission) => !isStaff(submission))
  const { allWork, otherWork } = await readWork(fromStudents, byName?.files, options)
  const workByName = Map.groupBy(allWork, uploadName)
  const matched = fromStudents.flatMap(({ name, returnTo, submittedAt, paths = [] }) => {
    const own = workByName.get(name) ?? []
    const origin = {
      download: path,
      returnTo,
      upload: hashUpload(own),
      unrepaired: Object.fromEntries(own.flatMap(({ unrepaired = {} }) => Object.entries(unrepaired))),
      platformId: submittedAt ?? canvasFileId(paths),
      copiedAt: Math.max(0, ...own.flatMap(({ writtenAt }) => writtenAt ?? []).map(Date.parse)),
      owners: roster?.students.filter(({ id }) => byName?.owners.get(name)?.includes(id)).map(toOwner) ?? [],
      candidates: byName?.unsure.get(name) ?? [],
      ...(byName?.files.get(name)?.[0] !== undefined && { isChosen: true as const }),
    }
    return own.map((work) => ({ ...work, ...origin }))
  })
  const { labSubmissions: stored = [], settings: { labs: settled = [] } = {} } = earlier ?? {}
  const work = withStoredOwners(matched, earlier, roster?.students ?? [])

  const earlierWork = stored.filter(({ lab }) => requested.some(({ id }) => id === lab))
  const counted = selectLabs([...work, ...earlierWork], { requested, labsSpecified, settled })
  const settings = {
    labs: counted.manifests.map(({ id }) => id),
    roster: roster?.students ?? null,
    due,
    late,
    ...(roster?.sheet && { sheet: roster.sheet }),
    ...(anyway === true && { anyway }),
  }
  const dated = new Set(roster?.students.filter(({ handedIn }) => handedIn !== undefined).map(({ id }) => id))
  const fileNameProblems = fromStudents.flatMap((submission) => {
    const undated = (byName?.owners.get(submission.name) ?? [submission.name]).filter((id) => !dated.has(id))
    return platformTimeProblems(submission, undated, options)
  })
  const hasLocalTimes = fromStudents.some(({ submittedAt }) => submittedAt !== undefined && !hasOffset(submittedAt))
  const countedWork = work.filter(({ lab }) => settings.labs.includes(lab))
  return {
    path,
    settings,
    labSubmissions: withTimes(countedWork, settings),
    otherWork,
    timeProblems: [...(roster?.timeProblems ?? []), ...fileNameProblems],
    findings: {
      counted,
      labsSpecified,
      messages: [
        ...(roster?.messages ?? []),
        ...(roster && byName ? askAboutOwners(fromStudents, byName, roster, settings.labs) : []),
      ],
      lacksZone: zone === undefined && (roster?.lacksZone === true || hasLocalTimes),
      dueOffsetMs: options.dueOffsetMs,
      platformOffsetsMs: [...new Set(fromStudents.flatMap(({ submittedAt = '' }) => offsetOf(submittedAt) ?? []))],
      notRead: found.notRead.map(({ name }) => name),
      drafts: found.drafts,
      flaggedLate: fromStudents.filter(({ isLate }) => isLate).map(({ name }) => name),
      staffSubmissions: found.submissions.filter(isStaff).map(({ name }) => name),
    },
  }
}

/** @param chosenFiles the files that the roster selects in each submission */
async function readWork(
  submissions: readonly Submission[],
  chosenFiles: ReadonlyMap<string, readonly string[]> | undefined,
  { manifests, anyway, compare, zone, order }: DownloadOptions,
): Promise<{ readonly allWork: LabSubmission[]; readonly otherWork: OtherWork[] }> {
  const otherLabs = readManifests().filter(({ id, graded }) => graded && !manifests.some((each) => each.id === id))
  const allWork: LabSubmission[] = []
  const otherWork: OtherWork[] = []
  const read = async (submission: Submission, extra: ReadOptions, labs = manifests): Promise<LabSubmission[]> => {
    const options = { ...extra, chosen: chosenFiles?.get(submission.name), anyway, isOnlyLab: manifests.length === 1 }
    const work = await readLabSubmissions(submission, labs, options)
    return work.map((each) => withPlatformTime(each, submission, { zone, order }))
  }
  // Read the submissions one at a time, so that only one submission's archives are in memory.
  for (const submission of submissions) {
    const onScan = (scan: Scan): void => {
      otherWork.push(...findOtherWork(submission.name, scan, otherLabs))
    }
    allWork.push(...(await read(submission, { onScan })))
  }
  if (compare === undefined) return { allWork, otherWork }

  const inShard = new Map(submissions.filter((_, i) => isInShard(compare.shard, i)).map((each) => [each.name, each]))
  const readAgain = async ({ submission, lab }: LabSubmission, publicTests: PublicTests): Promise<LabSubmission> => {
    const labs = manifests.filter(({ id }) => id === lab)
    return (await read(inShard.get(submission)!, { publicTests }, labs))[0]!
  }
  const ownWork = allWork.filter(({ submission }) => inShard.has(submission))
  const decided = await compareCandidates(ownWork, readAgain, compare)
  return { allWork: allWork.map((work) => decided.get(work) ?? work), otherWork }
}

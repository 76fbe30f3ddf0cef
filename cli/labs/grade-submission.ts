import { existsSync, mkdtempSync, realpathSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { describeScoreSeed } from '../../course/labs/incident-seed.ts'
import { unknownDigest } from '../../course/labs/passes.ts'
import { isFile } from '../../shared/list-files.ts'
import { fullLine } from '../../shared/safe-text.ts'
import { challengeFor, challengeResult } from '../grading/challenge.ts'
import type { Grader, Submission } from '../grading/grader.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { writeFiles } from '../grading/languages/compiler.ts'
import type { SourceFile } from '../grading/languages/index.ts'
import { passedTasks, type LabReport } from '../grading/report.ts'
import { chooseWork, type ChosenWork, type NoWork, type PublicTests } from '../grading/submission/choose-work.ts'
import { diskFile, diskFolder, scanSubmission } from '../grading/submission/entries.ts'
import { tryRemoveFolder } from '../shared/remove-folder.ts'
import { labLanguage } from './languages/lab-language.ts'
import { translateFailure } from './languages/translate.ts'
import { trackDigest } from './outdated.ts'
import type { ProgressFile } from './progress.ts'
import { atChallengeRevision, revisionsOf } from '../grading/lab/revisions.ts'

/** The instructor has to decide which code to grade. The message has no final period. */
export class UnclearSubmission extends Error {}

export interface Graders {
  readonly grader: Grader
  /** Has no key. It chooses among candidates, so that the hidden tests only ever run on one of them. */
  readonly publicGrader: Grader
  /** Set if students grade their own work. It records the results, and a lab's own files win over any copies. */
  readonly progress?: ProgressFile | undefined
}

/**
 * Finds the work on a lab in a directory or a ZIP file, and grades it.
 *
 * @throws {@link UnclearSubmission} instead of guessing
 */
export async function gradeSubmission(
  graders: Graders,
  manifest: Manifest,
  submission: Submission,
): Promise<LabReport> {
  const record = trackProgress(graders, manifest, submission.folder)
  const { work, grade } = await findWork(graders, manifest, submission)
  const report = record(work, await grade())
  if (work.missing !== undefined) return report
  const statesSeed = graders.progress !== undefined && manifest.assignsSeed && submission.assignedSeeds === undefined
  const notes = [
    ...(statesSeed && report.score > 0 ? [describeScoreSeed(work.candidate.main.textOrEmpty)] : []),
    ...(work.remarks.length > 0 ? [`Note: ${fullLine(work.remarks.join('; '))}.`] : []),
    ...describeCopy(graders, manifest, work),
  ]
  return notes.length === 0 ? report : { ...report, languageNote: notes.join(' ') }
}

/**
 * Adds the result of a lab's challenge to its report, if the student has attempted it.
 *
 * @param labFolder the directory that the lab was graded from
 */
export async function withChallenge(
  report: LabReport,
  graders: Graders,
  labFolder: string,
  manifest: Manifest,
): Promise<LabReport> {
  const latest = challengeFor(manifest.id)
  if (latest === undefined) return report
  const challenge = atChallengeRevision(latest, manifest)
  const folder = await findAttempt(challenge, labFolder)
  if (folder === undefined) return report
  const record = trackProgress(graders, challenge, folder)
  const { work, grade } = await findWork(graders, challenge, { folder })
  const grading = grade().then((each) => record(work, each))
  const note = [report.languageNote ?? [], describeCopy(graders, challenge, work)].flat().join(' ')
  return { ...report, ...(note && { languageNote: note }), challenge: await challengeResult(challenge.id, grading) }
}

export type MissingWork = 'absent' | 'untouched'

/** Returns undefined if a directory may have work on the lab or its challenge. This runs no code. */
export async function findMissingWork(manifest: Manifest, folder: string): Promise<MissingWork | undefined> {
  const { missing } = await workIn(folder, manifest, skipTests)
  if (missing === undefined || missing === 'unclear') return undefined
  const challenge = challengeFor(manifest.id)
  const attempt = challenge && (await findAttempt(challenge, folder))
  return attempt === undefined ? missing : undefined
}

/** Returns the directory with an attempt at a challenge, which is either the lab's own or next to it. */
async function findAttempt(challenge: Manifest, labFolder: string): Promise<string | undefined> {
  const sibling = basename(labFolder) === challenge.challengeOf ? [join(dirname(labFolder), challenge.id)] : []
  for (const folder of [labFolder, ...sibling]) {
    const work = await workIn(folder, challenge, skipTests)
    if (work.missing === undefined || work.isAttempted === true) return folder
  }
  return undefined
}

/** The tests only choose among versions of the work, so we can tell whether there is any without them. */
const skipTests: PublicTests = async () => []

/** Ctrl+C exits without running `finally` blocks. */
const tempDirs = new Set<string>()
process.on('exit', () => tempDirs.forEach((dir) => tryRemoveFolder(dir)))

/** Writes the files to a temporary directory, which lasts until `use` settles. */
export async function withTemporaryCopy<T>(
  files: readonly SourceFile[],
  use: (folder: string) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-work-'))
  tempDirs.add(folder)
  try {
    writeFiles(folder, files)
    return await use(folder)
  } finally {
    tryRemoveFolder(folder)
    tempDirs.delete(folder)
  }
}

/** Grades a copy of the files in a temporary directory, and words the failures for their language. */
export async function gradeFiles(
  grader: Grader,
  manifest: Manifest,
  files: readonly SourceFile[],
  options: Omit<Submission, 'folder'> = {},
): Promise<LabReport> {
  const report = await withTemporaryCopy(files, (folder) => grader.grade(manifest, { ...options, folder }))
  const tasks = report.tasks.map((task) => translateFailure(task, manifest, report.language ?? 'ts'))
  return { ...report, tasks }
}

/** @param grader must have no key */
export function publicTestsOf(grader: Grader): PublicTests {
  return async (manifest, files) => passedTasks(await gradeFiles(grader, manifest, files))
}

interface FoundWork {
  readonly work: ChosenWork | NoWork
  readonly grade: () => Promise<LabReport>
}

async function findWork(
  { grader, publicGrader, progress }: Graders,
  manifest: Manifest,
  submission: Submission,
): Promise<FoundWork> {
  const reports = new Map<readonly SourceFile[], LabReport>()
  const publicTests: PublicTests = async (_, files) => {
    reports.set(files, await gradeFiles(publicGrader, manifest, files, submission))
    return passedTasks(reports.get(files)!)
  }
  const work = await workIn(submission.folder, manifest, publicTests, progress !== undefined)
  // Without a key, the public tests that chose among the candidates are already the winner's grade.
  const tested = grader === publicGrader && work.missing === undefined ? reports.get(work.candidate.files) : undefined
  return { work, grade: async () => tested ?? (await gradeWork(grader, manifest, work, submission)) }
}

/**
 * Call this before reading a student's own lab, and the returned function with its grade. A grade for an earlier
 * revision isn't recorded, because it would replace their progress on the current one.
 */
function trackProgress({ progress }: Graders, manifest: Manifest, folder: string): RecordGrade {
  if (progress === undefined || manifest.revision !== revisionsOf()[manifest.id]) return (_, report) => report
  const readDigest = trackDigest(folder, manifest)
  return (work, report) => {
    progress.record(manifest.id, passedTasks(report), isCheckedCode(work, manifest) ? readDigest() : unknownDigest)
    return report
  }
}

type RecordGrade = (work: ChosenWork | NoWork, report: LabReport) => LabReport

/** Tells students what to submit if their grade isn't for the lab's own files. */
function describeCopy({ progress }: Graders, manifest: Manifest, work: ChosenWork | NoWork): string[] {
  if (progress === undefined || work.missing !== undefined || isCheckedCode(work, manifest)) return []
  const paths = new Set(work.candidate.used.map(({ path }) => path))
  return [`To get this result for ${manifest.id}, submit ${fullLine(new Intl.ListFormat('en').format(paths))}.`]
}

/** Whether this is the code that `lab check` would run. */
function isCheckedCode(work: ChosenWork | NoWork, manifest: Manifest): boolean {
  const candidate = work.missing === undefined ? work.candidate : work.starter
  return candidate?.language === labLanguage(manifest) && candidate.isInPlace
}

async function workIn(
  folder: string,
  manifest: Manifest,
  publicTests: PublicTests,
  prefersInPlace = false,
): Promise<ChosenWork | NoWork> {
  if (!existsSync(folder)) return { missing: 'absent', reason: `${basename(folder)} doesn't exist` }
  const root = isFile(folder) ? diskFile(realpathSync(folder), basename(folder)) : diskFolder(folder)
  return chooseWork(await scanSubmission(root), manifest, publicTests, { prefersInPlace })
}

async function gradeWork(
  grader: Grader,
  manifest: Manifest,
  work: ChosenWork | NoWork,
  submission: Submission,
): Promise<LabReport> {
  if (work.missing === 'unclear') throw new UnclearSubmission(work.reason)
  if (work.missing !== undefined) {
    if (work.starter !== undefined) return gradeFiles(grader, manifest, work.starter.files, submission)
    // Without even a starter, the grader reports which file is missing, but it can only list a directory.
    if (!isFile(submission.folder)) return grader.grade(manifest, submission)
    const report = await gradeFiles(grader, manifest, [], submission)
    return { ...report, tasks: report.tasks.map((task) => ({ ...task, message: fullLine(work.reason) })) }
  }
  if (work.error !== undefined) throw work.error
  return gradeFiles(grader, manifest, work.candidate.files, submission)
}

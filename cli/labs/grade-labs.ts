import { existsSync, realpathSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { assignedSeed } from '@peerlab/engine/judging'
import { withoutOptional } from '../../course/labs/manifest.ts'
import { isArchive } from '../../course/labs/submission/entry.ts'
import { exitOnSignals } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { exitCodes, UsageError } from '../shared/failure.ts'
import { formatArgument } from '../shared/format.ts'
import { escapeWorkflowCommands, sanitizeForLog } from '../grading/formats/format.ts'
import { platformStudents } from '../grading/formats/platform-students.ts'
import { formats } from '../grading/formats/registry.ts'
import { createReportFile } from '../grading/formats/report-file.ts'
import { ProgressFile } from './progress.ts'
import { requireLab } from './resolve-lab.ts'
import { foldersOf, labsFolder } from '../grading/lab/lab-folders.ts'
import { matchLab, readManifests, type Manifest } from '../grading/lab/manifest.ts'
import { Grader } from '../grading/grader.ts'
import { readKey } from '../grading/key.ts'
import { toPublishedReport, type LabReport, type TaskVerdict } from '../grading/report.ts'
import { atRevision, parseRevision } from '../grading/lab/revisions.ts'
import { showIsolation, showReport, showTotal, showUnfinished } from './show-report.ts'
import { findMissingWork, gradeSubmission, withChallenge } from './grade-submission.ts'
import { describeRecovery } from './deleted-files.ts'
import { describeNextStep } from './next-step.ts'
import { reportNotGraded } from './report-not-graded.ts'
import { showFirstFailure, showScorecard, type LabResult } from './scorecard.ts'
import type { Output } from '../shared/output.ts'
import { projectRoot } from '../shared/project.ts'

export interface GradeOptions {
  readonly submission?: string
  readonly json?: boolean
  /** The ID of one of the report {@link formats}. */
  readonly format?: string
  /** The file or directory to write the report to. */
  readonly out?: string
  /** The path of the instructor's key, which adds hidden tests. */
  readonly key?: string
  /** The ID from which the student's assigned seed is derived. */
  readonly student?: string
  /** An earlier revision of a lab, such as `16g-on-call=1`. */
  readonly revision?: string
  /** Whether to also generate questions about a run of the code, with answers. */
  readonly questions?: boolean
}

/** Implements `peerlab grade`, which grades the labs one at a time and prints the scores. */
export async function gradeLabs(
  context: Context,
  labs: readonly string[],
  { submission, json = false, format, out, key, student, revision, questions = false }: GradeOptions,
): Promise<void> {
  const named = new Map(labs.map(labToGrade).map((manifest) => [manifest.id, manifest]))
  const available = named.size > 0 ? [...named.values()] : readManifests().filter(({ graded }) => graded)
  const revisions = parseRevision(revision)
  const manifests = (named.size > 0 ? available : withoutOptional(available)).map((each) => atRevision(each, revisions))
  const folder = submission === undefined ? undefined : requireSubmission(submission)
  const reportOptions = { format, out, json, key, submission: folder ?? labsFolder, labs: manifests.length }
  const file = createReportFile({ ...reportOptions, environment: process.env })
  const assignedSeeds = findAssignedSeeds(context, manifests, student, format)
  const printsResults = !json && (file === undefined || file.path !== undefined)
  const isForTerminal = !json && file === undefined
  const hasScorecard = named.size === 0 && isForTerminal
  const isOwnWork = folder === undefined && file === undefined && key === undefined
  const grader = new Grader(key === undefined ? {} : { key: readKey(key) })
  const publicGrader = key === undefined ? grader : new Grader()
  const graders = { grader, publicGrader, progress: isOwnWork ? new ProgressFile() : undefined }

  const gradeLab = async (manifest: Manifest): Promise<LabResult> => {
    const labFolder = folder ?? foldersOf(manifest.id).work
    const missing = isForTerminal ? await findMissingWork(manifest, labFolder) : undefined
    if (hasScorecard && missing === 'untouched' && revision === undefined && starterEarnsNothing(manifest))
      return { manifest, missing }
    const report = await withProgress(context.err, manifest, async (onVerdict) => {
      const own = await gradeSubmission(graders, manifest, { folder: labFolder, questions, assignedSeeds, onVerdict })
      // The platforms' report formats have no field for a medal.
      return file === undefined ? await withChallenge(own, graders, labFolder, manifest) : own
    })
    const hasRun = report.tasks.some(({ status }) => status !== 'missing' && status !== 'crashed')
    // A scorecard also lists the installed labs that were never copied to this workspace.
    const needsRecovery = isForTerminal && isOwnWork && !hasRun && (!hasScorecard || existsSync(labFolder))
    return { manifest, missing, report, recovery: needsRecovery ? describeRecovery(manifest) : undefined }
  }

  const results: LabResult[] = []
  exitOnSignals()
  try {
    for (const manifest of manifests) {
      const result = await gradeLab(manifest).catch((error: unknown): LabResult => ({
        manifest,
        error: error as Error,
      }))
      results.push(result)
      const { report, missing, recovery } = result
      if (report === undefined) continue
      if (hasScorecard) showFirstFailure(context, result)
      else if (isForTerminal) showReport(context, report, { isBrief: missing !== undefined || recovery !== undefined })
      else if (printsResults) showReport(context, sanitizeForLog(report))
      else if (!json && report.languageNote !== undefined) context.err.line(escapeWorkflowCommands(report.languageNote))
    }
  } finally {
    for (const each of new Set([grader, publicGrader])) await each.close()
  }

  const reports = results.flatMap(({ report }) => report ?? [])
  for (const { id } of printsResults ? available.filter((lab) => !manifests.some((each) => each.id === lab.id)) : [])
    context.out.line(`${id} is optional, so it isn't in the total. To grade it, run: npx peerlab grade ${id}`)
  if (printsResults && reports[0] !== undefined)
    showIsolation(context, reports[0], { isBrief: isForTerminal && key === undefined })
  if (hasScorecard) showScorecard(context, results)
  if (results.some(({ error }) => error !== undefined)) return reportNotGraded(context, results, file)
  file?.write(reports, context)
  if (json) context.out.line(JSON.stringify(reports.map(toPublishedReport), null, 2))
  const recoveries = results.flatMap(({ recovery }) => recovery ?? [])
  if (recoveries.length > 0) context.out.line(recoveries.join('\n'))
  else if (hasScorecard && isOwnWork) context.out.line(describeNextStep(readManifests(), new ProgressFile()))
  else if (printsResults && isOwnWork) showUnfinished(context, reports)
  if (printsResults && manifests.length > 1) showTotal(context, manifests, reports)
  process.exitCode = allPass(results) || file?.failsWithTasks === false ? exitCodes.done : exitCodes.checksFailed
}

/** Our tests ensure this for the course's required labs. Any other starter has to be graded. */
function starterEarnsNothing({ id, optional }: Manifest): boolean {
  return foldersOf(id).root === projectRoot && optional !== true
}

/** Failing to earn a medal only fails the command if the user requested nothing but challenges. */
function allPass(results: readonly LabResult[]): boolean {
  const required = results.filter(({ manifest }) => manifest.challengeOf === undefined)
  const counted = required.length > 0 ? required : results
  return counted.every(({ report }) => report?.tasks.every(({ status }) => status === 'passed'))
}

/** In a terminal, counts the finished tasks on a line that it erases afterward. */
async function withProgress(
  err: Output,
  { id, tasks }: Manifest,
  grade: (onVerdict: (verdict: TaskVerdict) => void) => Promise<LabReport>,
): Promise<LabReport> {
  const finished = new Set<string>()
  const redraw = (text: string): void => {
    if (err.isLive) err.write(`\r${text}\u001b[K`)
  }
  if (err.isTerminal && !err.isLive) err.line(`Grading ${id} …`)
  redraw(`Grading ${id} …`)
  try {
    return await grade(({ task }) => {
      finished.add(task)
      redraw(`Grading ${id} … ${finished.size} of ${tasks.length}`)
    })
  } finally {
    redraw('')
  }
}

/** Returns undefined if any seed will do. */
function findAssignedSeeds(
  { err }: Context,
  manifests: readonly Manifest[],
  student: string | undefined,
  format: string | undefined,
): number[] | undefined {
  if (student?.trim() === '') throw new UsageError('--student is empty.', "Use the student's ID from your roster.")
  const lab = manifests.find(({ assignsSeed }) => assignsSeed)
  if (lab === undefined) return undefined
  const students = student === undefined ? platformStudents(format ?? '', process.env) : [student]
  if (students.length > 0) return students.map(assignedSeed)
  if (format !== undefined) err.line(`Accepting any seed in ${lab.id}. Add --student to require the assigned one.`)
  return undefined
}

/**
 * Accepts a lab's name or its path, as shell completion produces it. A path outside the labs directory is probably a
 * submission.
 */
function labToGrade(text: string): Manifest {
  if (/[\\/.]/.test(text) && existsSync(text) && !isInLabs(resolve(text))) {
    const isFile = statSync(text).isFile()
    const submission = isFile && !isArchive({ name: text, kind: 'file' }) ? dirname(text) : text
    throw new UsageError(
      `${text} is a ${isFile ? 'file' : 'directory'} outside ${labsFolder}.`,
      `To grade ${isFile ? 'it' : 'the files in it'}, use --submission ${formatArgument(submission)}`,
    )
  }
  // npm reads --format as short for one of its own options, and leaves no trace of it but the value.
  if (formats.some(({ id }) => id === text) && matchLab(readManifests(), text) === undefined) {
    throw new UsageError(
      `"${text}" is a report format, not a lab.`,
      `Use --format ${text}. If npm kept that option, repeat your command with "--" right after the script's name.`,
    )
  }
  return requireLab(text)
}

function isInLabs(path: string): boolean {
  if (!existsSync(labsFolder) || dirname(path) === path) return false
  return realpathSync(path) === realpathSync(labsFolder) || isInLabs(dirname(path))
}

function requireSubmission(submission: string): string {
  const path = resolve(submission)
  if (!existsSync(path))
    throw new UsageError(
      `${path} doesn't exist.`,
      "Set --submission to the directory or ZIP file that contains the lab's files, as in --submission solutions.",
    )
  if (!statSync(path).isDirectory() && !isArchive({ name: path, kind: 'file' }))
    throw new UsageError(
      `${path} isn't a directory or a ZIP file.`,
      'Set --submission to the directory that contains it.',
    )
  return path
}

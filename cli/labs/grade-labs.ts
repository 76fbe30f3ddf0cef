import { existsSync, realpathSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { assignedSeed } from '@peerlab/engine/judging'
import { exitOnSignals } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { ExecutionError, exitCodes, inputRequiredError, UsageError } from '../shared/failure.ts'
import { escapeWorkflowCommands, sanitizeForLog } from '../grading/formats/format.ts'
import { platformStudents } from '../grading/formats/platform-students.ts'
import { createReportFile } from '../grading/formats/report-file.ts'
import { fullLine } from '../../shared/safe-text.ts'
import { ProgressFile } from './progress.ts'
import { requireLab } from './resolve-lab.ts'
import { foldersOf, labsFolder } from '../grading/lab/lab-folders.ts'
import { readManifests, withoutOptional, type Manifest } from '../grading/lab/manifest.ts'
import { Grader } from '../grading/grader.ts'
import { CompilerUnavailable } from '../grading/lab-program.ts'
import { languageNames, type CompiledLanguage } from '../grading/languages/index.ts'
import { readKey } from '../grading/key.ts'
import { toPublishedReport, type LabReport } from '../grading/report.ts'
import { atRevision, parseRevision } from '../grading/lab/revisions.ts'
import { showIsolation, showReport, showTotal } from './show-report.ts'
import { gradeSubmission, UnclearSubmission, withChallenge } from './grade-submission.ts'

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
  const folder = submission === undefined ? undefined : requireDirectory(submission)
  const reportOptions = { format, out, json, key, submission: folder ?? labsFolder, labs: manifests.length }
  const file = createReportFile({ ...reportOptions, environment: process.env })
  const assignedSeeds = findAssignedSeeds(context, manifests, student, format)
  const printsResults = !json && (file === undefined || file.path !== undefined)
  const grader = new Grader(key === undefined ? {} : { key: readKey(key) })
  const publicGrader = key === undefined ? grader : new Grader()
  const graders = { grader, publicGrader }
  const unclear: string[] = []
  const reports: LabReport[] = []
  const errors: string[] = []
  const compilerErrors: CompilerUnavailable[] = []
  exitOnSignals()
  try {
    for (const manifest of manifests) {
      if (context.err.isLive) context.err.write(`\rGrading ${manifest.id} …`)
      const labFolder = folder ?? foldersOf(manifest.id).work
      const report = await gradeSubmission(graders, manifest, { folder: labFolder, questions, assignedSeeds })
        // The platforms' report formats have no field for a medal.
        .then((own) => (file === undefined ? withChallenge(own, graders, labFolder, manifest) : own))
        .catch((error: unknown) => error as Error)
      if (context.err.isLive) context.err.write('\r\u001b[K')
      if (report instanceof UnclearSubmission) {
        unclear.push(escapeWorkflowCommands(`${manifest.id} wasn't graded: ${fullLine(report.message)}.`))
        continue
      }
      if (report instanceof Error) {
        errors.push(`Couldn't grade ${manifest.id} on this machine: ${fullLine(report.message).replace(/\.$/, '')}.`)
        if (report instanceof CompilerUnavailable) compilerErrors.push(report)
        continue
      }
      reports.push(report)
      if (folder === undefined && file === undefined && key === undefined) new ProgressFile().record(report)
      if (printsResults) showReport(context, file === undefined ? report : sanitizeForLog(report))
      else if (!json && report.languageNote !== undefined) context.err.line(escapeWorkflowCommands(report.languageNote))
    }
  } finally {
    for (const each of new Set([grader, publicGrader])) await each.close()
  }
  for (const { id } of printsResults ? available.filter((lab) => !manifests.some((each) => each.id === lab.id)) : [])
    context.out.line(`${id} is optional, so it isn't in the total. To grade it, run: npx peerlab grade ${id}`)
  if (printsResults && reports[0] !== undefined) showIsolation(context, reports[0])
  if (errors.length > 0) {
    const fixes = new Set(compilerErrors.map(({ fix }) => fix!))
    const language = compilerErrors.map((error) => error.unsupportedLanguage).find((each) => each !== undefined)
    if (file !== undefined && language !== undefined) {
      const message = explainUnsupported(language)
      // The platforms discard the report of a command that fails.
      if (file.writeNotGraded(message)) return context.err.line([...errors, ...fixes, message].join('\n'))
      fixes.add(message)
    }
    const advice = [...fixes].join('\n') || 'Try again, and if the error persists, review the submission manually.'
    throw new ExecutionError([...errors, ...unclear].join('\n'), `No grade or report was produced. ${advice}`)
  }
  if (unclear.length > 0) {
    const message = [...unclear, unclearAdvice].join('\n')
    if (file?.writeNotGraded(message) === true) return context.err.line(message)
    throw inputRequiredError(unclear.join('\n'), unclearAdvice)
  }
  file?.write(reports, context)
  if (json) context.out.line(JSON.stringify(reports.map(toPublishedReport), null, 2))
  else if (printsResults && reports.length > 1) showTotal(context, reports)
  // Failing to earn a medal only fails the command if the user requested nothing but challenges.
  const required = reports.filter((_, i) => manifests[i]!.challengeOf === undefined)
  const allPassed = (required.length > 0 ? required : reports).every(({ tasks }) =>
    tasks.every(({ status }) => status === 'passed'),
  )
  process.exitCode = allPassed || file?.failsWithTasks === false ? exitCodes.done : exitCodes.checksFailed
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

const unclearAdvice =
  'Students: submit only the version that should count, as source files or a ZIP archive.\n' +
  'Instructors: copy that version to its own directory, and pass it to "npx peerlab grade --submission".'

/** Addresses both the student and the instructor, because they may be reading the same report or log. */
function explainUnsupported(language: CompiledLanguage): string {
  const name = languageNames[language]
  return (
    `This submission wasn't graded, because the autograder isn't set up to compile ${name}. Your code wasn't checked.\n` +
    `Students: ask your instructor to enable ${name} and grade it again, or submit the lab in TypeScript.\n` +
    `Instructors: export the autograder with --lang ${language}, or see "Rust and Go" in Peerlab's docs/autograders.md.`
  )
}

/**
 * Accepts a lab's name or its path, as shell completion produces it. A path outside the labs directory is probably a
 * submission.
 */
function labToGrade(text: string): Manifest {
  const folder = resolve(text)
  const isPath = /[\\/]/.test(text) && existsSync(folder)
  if (isPath && realpathSync(dirname(folder)) !== realpathSync(labsFolder)) {
    throw new UsageError(
      `${text} is a directory outside ${labsFolder}.`,
      `To grade the files in it, use --submission ${text}`,
    )
  }
  return requireLab(text)
}

function requireDirectory(submission: string): string {
  const folder = resolve(submission)
  if (!existsSync(folder))
    throw new UsageError(
      `The directory ${folder} doesn't exist.`,
      "Set --submission to the directory that contains the lab's files.",
    )
  if (!statSync(folder).isDirectory()) {
    throw new UsageError(
      `${folder} is a file, but --submission requires a directory.`,
      'Use the directory that contains it.',
    )
  }
  return folder
}

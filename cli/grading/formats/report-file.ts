import { accessSync, appendFileSync, constants, lstatSync, mkdirSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import type { Context } from '../../shared/context.ts'
import { hasDirectorySuffix, OutputFile } from '../../shared/output-file.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import type { LabReport } from '../report.ts'
import { jsonText, type Environment, type Format, type Writer } from './format.ts'
import { findFormat } from './registry.ts'

export interface ReportRequest {
  readonly format: Format
  /** The value of `--out`, which is a file or a directory. If it's undefined, we use the platform's default path. */
  readonly out: string | undefined
  /** The submission's directory. */
  readonly submission: string
  /** The number of labs in the report. */
  readonly labs: number
  readonly environment: Environment
  /** The path of the grading key, which the report must not overwrite. */
  readonly key?: string | undefined
}

/** Validates the report options. Returns undefined if the user didn't request a report. */
export function createReportFile({
  format,
  out,
  json,
  ...rest
}: Omit<ReportRequest, 'format'> & { readonly format: string | undefined; readonly json: boolean }):
  | ReportFile
  | undefined {
  if (format === undefined) {
    if (out === undefined) return undefined
    throw new UsageError('--out requires --format.', 'Add a format, as in: --format junit --out report.xml')
  }
  if (json) throw new UsageError("You can't combine --json with --format.", 'Remove one of the two options.')
  return new ReportFile({ format: findFormat(format), out, ...rest })
}

/** The destination of a report, which is a file or stdout. */
export class ReportFile {
  /** Undefined for stdout. */
  readonly path: string | undefined
  /** Whether a failed task should also fail the command. */
  readonly failsWithTasks: boolean
  readonly #write: Writer
  readonly #notGraded: Format['notGraded']
  readonly #stepOutput: string | undefined
  /** Whether we're using the platform's default path rather than `--out`. */
  readonly #usesDefaultPath: boolean = false

  /** Validates the environment and the destination, so that we fail before spending time on grading. */
  constructor({ format, out, submission, labs, environment, key }: ReportRequest) {
    if (format.isForOneLab === true && labs !== 1) {
      throw new UsageError(
        `The ${format.id} format supports only one lab per report, but you selected ${labs}.`,
        'Specify a single lab, such as 03-gossip.',
      )
    }
    this.failsWithTasks = format.failsWithTasks === true
    this.#write = format.prepare(environment, submission)
    this.#notGraded = format.notGraded
    this.#stepOutput = environment['GITHUB_OUTPUT'] === '' ? undefined : environment['GITHUB_OUTPUT']
    if (this.#stepOutput !== undefined && format.hasStepOutput === true) checkStepOutput(this.#stepOutput)
    this.path = resolveReportPath(format, out, environment)
    if (this.path === undefined) return
    if (format.createsDirectory === true) createDirectory(dirname(this.path))
    checkDirectory(dirname(this.path))
    this.#usesDefaultPath = out === undefined
    this.#prepare(this.path).check([key])
  }

  /** Writes the report atomically. */
  write(reports: readonly LabReport[], { out }: Pick<Context, 'out'>): void {
    const { text, companion, stepOutput } = this.#write(reports)
    if (companion !== undefined && this.#usesDefaultPath)
      this.#prepare(join(dirname(this.path!), companion.name)).write(companion.text)
    if (this.path === undefined) out.write(text)
    else this.#prepare(this.path).write(text)
    if (stepOutput !== undefined && this.#stepOutput !== undefined) appendFileSync(this.#stepOutput, `${stepOutput}\n`)
  }

  /** Tells the student why there's no grade. Returns false if the format has no report for that. */
  writeNotGraded(message: string): boolean {
    if (this.#notGraded === undefined || this.path === undefined) return false
    this.#prepare(this.path).write(jsonText(this.#notGraded(message)))
    return true
  }

  #prepare(path: string): OutputFile {
    // The default path may be in the student's checkout, where a symlink could make us overwrite another file.
    if (this.#usesDefaultPath && lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true) rmSync(path)
    return new OutputFile(path, { option: '--out', example: basename(path) })
  }
}

function checkStepOutput(path: string): void {
  try {
    if (!statSync(path).isDirectory()) return accessSync(path, constants.W_OK)
  } catch {
    // Fall through to the error below.
  }
  throw new ExecutionError(
    `GITHUB_OUTPUT must be a writable file, but it's set to ${path}`,
    "GitHub Actions sets this variable for each step. If you're running elsewhere, unset it.",
  )
}

function resolveReportPath(
  { defaultPath, fileName }: Format,
  out: string | undefined,
  environment: Environment,
): string | undefined {
  if (out === undefined) return defaultPath === undefined ? undefined : resolve(defaultPath(environment))
  const isDirectory = hasDirectorySuffix(out) || statSync(out, { throwIfNoEntry: false })?.isDirectory() === true
  return resolve(isDirectory ? join(out, fileName) : out)
}

/**
 * Deliberately not recursive. The grading platform creates the parent directories, so if they're missing, we aren't
 * running on that platform.
 */
function createDirectory(dir: string): void {
  try {
    mkdirSync(dir)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    // OutputFile reports missing parents and permission errors with a friendlier message.
    if (code !== 'EEXIST' && code !== 'ENOENT' && code !== 'EACCES' && code !== 'EROFS' && code !== 'EPERM') throw error
  }
}

/** Handles the one case that {@link OutputFile} doesn't have a message for. */
function checkDirectory(dir: string): void {
  if (statSync(dir, { throwIfNoEntry: false })?.isFile() !== true) return
  throw new ExecutionError(
    `Couldn't write the report, because ${dir} is a file rather than a directory.`,
    'Rename the file, or choose another path with --out.',
  )
}

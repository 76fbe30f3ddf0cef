import { accessSync, constants, existsSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, extname, join, parse, resolve } from 'node:path'
import { ExecutionError, UsageError } from './failure.ts'
import { quoteArgument } from './format.ts'
import { temporaryPathFor, writeAtomically, type WriteOptions } from '../../shared/write-atomically.ts'
import { explainSystemError } from './system-failure.ts'
import { protectUserFiles } from './protect-files.ts'

/** The option that specified the file, for use in error messages. */
export interface OutputOption {
  /** A flag such as `--out`, or a description of a positional argument. */
  readonly option: string
  /** An example file name. */
  readonly example: string
}

/** Whether the path ends in a separator, `.`, or `..`. `resolve()` drops all three, so pass the path as it was typed. */
export function hasDirectorySuffix(path: string, platform = process.platform): boolean {
  return (platform === 'win32' ? /[\\/]\.{0,2}$/ : /\/\.{0,2}$/).test(path)
}

/** Throws a UsageError if the path of a file to create is a directory, or is spelled like one. It writes nothing. */
export function checkFileName(typedPath: string, { option, example }: OutputOption): void {
  const flag = option.startsWith('--') ? `${option} ` : ''
  const path = resolve(typedPath)
  if (isDirectory(path)) {
    throw new UsageError(
      `${option} must be a file, but ${path} is a directory.`,
      `Add a file name, such as ${flag}${suggestFile(join(path, example), extname(example))}`,
    )
  }
  if (!hasDirectorySuffix(typedPath)) return
  throw new UsageError(
    `${option} must be a file, but "${typedPath}" is a directory path.`,
    `Use a file name, such as ${flag}${suggestFile(path, extname(example))}`,
  )
}

/** An output file that's written atomically. */
export class OutputFile {
  readonly path: string
  readonly #typedPath: string
  readonly #source: OutputOption

  constructor(path: string, source: OutputOption = { option: '--out', example: 'slides.pdf' }) {
    this.path = resolve(path)
    this.#typedPath = path
    this.#source = source
  }

  /**
   * Throws if the file can't or mustn't be written. Call it before doing the work.
   *
   * @param others The other files that the command reads or writes.
   */
  check(others: readonly (string | undefined)[] = []): void {
    checkFileName(this.#typedPath, this.#source)
    const { option } = this.#source
    const folder = dirname(this.path)
    if (!existsSync(folder)) {
      throw new UsageError(
        `The directory for ${option} doesn't exist: ${folder}`,
        'Create it first, or choose a different path.',
      )
    }
    const stats = statSync(this.path, { throwIfNoEntry: false })
    try {
      if (stats !== undefined) accessSync(this.path, constants.W_OK)
      if (stats?.isFile() !== false) {
        const probe = temporaryPathFor(this.#target())
        writeFileSync(probe, '')
        rmSync(probe)
      }
    } catch (error) {
      throw this.#writeError(error)
    }
    protectUserFiles(option, this.path, others)
  }

  /** Writes the file. On failure, this throws and leaves any existing content unchanged. */
  write(data: Uint8Array | string, options?: WriteOptions): void {
    const stats = statSync(this.path, { throwIfNoEntry: false })
    try {
      // Write to a device or pipe directly, because a rename would replace it with a regular file.
      if (stats?.isFile() === false) writeFileSync(this.path, data)
      else writeAtomically(this.#target(), data, options)
    } catch (error) {
      throw this.#writeError(error)
    }
  }

  /** Resolves symbolic links, so that we replace the target instead of the link. */
  #target(): string {
    return existsSync(this.path) ? realpathSync(this.path) : this.path
  }

  #writeError(cause: unknown): ExecutionError {
    const detail = cause instanceof Error ? cause.message : String(cause)
    const reason = explainSystemError(detail)?.reason ?? detail.replace(/, \w+ '.*/, '')
    const message = `Couldn't write ${this.path}: ${reason}.`
    return new ExecutionError(
      message,
      `Free up disk space, or choose a different path with ${this.#source.option}.`,
      cause,
    )
  }
}

/** Picks an unused name in the nearest directory that exists, so that pasting it succeeds and overwrites nothing. */
function suggestFile(path: string, extension: string): string {
  let dir = dirname(path)
  while (!isDirectory(dir) && dir !== dirname(dir)) dir = dirname(dir)
  const stem = join(dir, parse(path).name)
  let file = stem + extension
  for (let copy = 2; existsSync(file); copy++) file = `${stem}-${copy}${extension}`
  return quoteArgument(file)
}

function isDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory()
}

import { accessSync, constants, existsSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { CouldNotRun, WrongUse } from './failure.ts'
import { temporaryPathFor, writeAtomically } from '../../shared/write-atomically.ts'
import { systemFailureIn } from './system-failure.ts'
import { protectUserFiles } from './protect-files.ts'

/** How people named the file, for what they are told. */
export interface AskedFor {
  readonly option: string
  /** What such a file may be called. */
  readonly example: string
}

/** A file that is written whole or not at all. */
export class OutputFile {
  readonly path: string
  readonly #asked: AskedFor

  constructor(path: string, asked: AskedFor = { option: '--output', example: 'slides.pdf' }) {
    this.path = resolve(path)
    this.#asked = asked
  }

  /**
   * Throws if the file can't or mustn't be written. Call it before doing the work.
   *
   * @param others The other files that the command reads or writes.
   */
  check(others: readonly (string | undefined)[] = []): void {
    const { option, example } = this.#asked
    const folder = dirname(this.path)
    if (!existsSync(folder)) {
      throw new WrongUse(`${option} names a folder that does not exist: ${folder}`, 'Create it first, or name another.')
    }
    const found = statSync(this.path, { throwIfNoEntry: false })
    if (found?.isDirectory() === true) {
      throw new WrongUse(
        `${option} names a folder: ${this.path}`,
        `Name a file in it, for example: ${option} "${join(this.path, example)}"`,
      )
    }
    try {
      if (found !== undefined) accessSync(this.path, constants.W_OK)
      if (found?.isFile() !== false) {
        const probe = temporaryPathFor(this.#target())
        writeFileSync(probe, '')
        rmSync(probe)
      }
    } catch (error) {
      throw this.#refusal(error)
    }
    protectUserFiles(option, this.path, others)
  }

  /** Writes it. Throws if that fails; then what was there is there still. */
  write(data: Uint8Array | string): void {
    const found = statSync(this.path, { throwIfNoEntry: false })
    try {
      // A device or a pipe is not to be replaced by a file.
      if (found?.isFile() === false) writeFileSync(this.path, data)
      else writeAtomically(this.#target(), data)
    } catch (error) {
      throw this.#refusal(error)
    }
  }

  /** A link stays a link. */
  #target(): string {
    return existsSync(this.path) ? realpathSync(this.path) : this.path
  }

  #refusal(cause: unknown): CouldNotRun {
    const why = cause instanceof Error ? cause.message : String(cause)
    const reason = systemFailureIn(why)?.reason ?? why.replace(/, \w+ '.*/, '')
    const message = `${this.path} could not be written: ${reason}.`
    return new CouldNotRun(message, `Free some space, or choose another place with ${this.#asked.option}.`, cause)
  }
}

import { engineVersion } from '@peerlab/engine'
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  realpathSync,
  statSync,
  writeSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { CouldNotRun, WrongUse } from '../../shared/failure.ts'
import { readText } from '../../../shared/read-text.ts'
import { systemFailureIn } from '../../shared/system-failure.ts'
import { eachLine, LineTooLong } from './lines.ts'
import { Lock } from '../../shared/batch/lock.ts'
import type { Plan } from './plan.ts'
import { isBeginningOfLine, isFailed, readRecord } from './record.ts'
import { isInShard, type Shard } from '../../shared/batch/shard.ts'
import { Troubles } from './troubles.ts'

/** What was in a file when a sweep took it up. */
export interface Found {
  /** One bit a run: whether its line is there. */
  readonly done: Uint8Array
  /** How many runs are there. */
  readonly runs: number
  readonly failed: Troubles
  /** The length in bytes of all whole lines. */
  readonly end: number
  /** How many bytes of a line that was never finished stand behind them. */
  readonly torn: number
  /** Lines are appended in UTF-8, so this file has to be written anew before. */
  readonly isUtf16?: boolean
}

/** Writes to a place of an open file; like `writeSync`, it may write less than all. */
export type WriteAt = (file: number, bytes: Uint8Array, offset: number, length: number, place: number) => number

/** A sweep's file, locked: one line a run, of which there are whole ones only, whatever happens. */
export class ResultFile {
  readonly path: string
  readonly lock: Lock
  readonly #write: WriteAt
  #file: number | undefined
  #end = 0

  private constructor(path: string, lock: Lock, write: WriteAt) {
    this.path = path
    this.lock = lock
    this.#write = write
  }

  /** Locks the file, which need not be there yet, and changes nothing else. `write` is there for tests. */
  static lock(path: string, onLost: () => void, write: WriteAt = writeSync): ResultFile {
    const real = checkPath(path)
    try {
      return new ResultFile(real, Lock.take(real, { work: 'sweep', onLost }), write)
    } catch (error) {
      throw error instanceof CouldNotRun ? error : notWritten(real, error)
    }
  }

  /** Reads which runs are there already. Throws, with the line, where the file is not this sweep's, and when stopped. */
  async find(plan: Plan, shard: Shard, signal?: AbortSignal): Promise<Found> {
    const done = new Uint8Array(Math.ceil(plan.runs / 8))
    const failed = new Troubles()
    if (!existsSync(this.path)) return { done, runs: 0, failed, end: 0, torn: 0 }
    let runs = 0
    const keep = (text: string, line: number): void => {
      const record = readRecord(text)
      if (record === undefined) throw this.#noSuchFile(line)
      if (record.version !== plan.version) throw this.#otherVersion(line, record.version, plan)
      const run = plan.find(record)
      if (typeof run === 'string') throw this.#otherSweep(line, run)
      if (!isInShard(shard, run))
        throw this.#otherSweep(line, `is of another shard than ${shard.number}/${shard.count}`)
      if (hasBit(done, run)) return
      setBit(done, run)
      runs++
      if (isFailed(record)) failed.add(plan.run(run), record.error)
    }
    const tail = await this.#eachLine(keep, signal)
    // A machine that lost its power may leave zeros where it had meant to write.
    if (!isBeginningOfLine(tail.text.replace(/\0+$/, ''))) throw this.#noSuchFile(undefined)
    return { done, runs, failed, end: tail.start, torn: tail.length, isUtf16: tail.isUtf16 }
  }

  /** Makes it ready for lines behind those that were found; what stands behind them is cut away. */
  open({ end, isUtf16 = false }: Found): void {
    try {
      if (isUtf16) writeAtomically(this.path, readText(this.path))
      this.#file = openSync(this.path, constants.O_RDWR | constants.O_CREAT, 0o666)
      if (fstatSync(this.#file).size > end) ftruncateSync(this.#file, end)
      this.#end = end
    } catch (error) {
      throw notWritten(this.path, error)
    }
  }

  /** Throws, and leaves no half of it, if there is no room for the line. */
  append(line: string): void {
    const bytes = Buffer.from(`${line}\n`)
    try {
      for (let written = 0; written < bytes.length;) {
        written += this.#write(this.#file!, bytes, written, bytes.length - written, this.#end + written)
      }
    } catch (error) {
      ftruncateSync(this.#file!, this.#end)
      throw notWritten(this.path, error)
    }
    this.#end += bytes.length
  }

  /** Gives the file back. May be called at any time. */
  close(): void {
    if (this.#file !== undefined) {
      const file = this.#file
      this.#file = undefined
      try {
        fsyncSync(file)
      } finally {
        closeSync(file)
      }
    }
    this.lock.release()
  }

  async #eachLine(keep: (text: string, line: number) => void, signal: AbortSignal | undefined) {
    try {
      return await eachLine(this.path, keep, signal)
    } catch (error) {
      if (error instanceof LineTooLong) throw this.#noSuchFile(undefined)
      throw error
    }
  }

  #noSuchFile(line: number | undefined): WrongUse {
    const where = line === undefined ? '' : ` (line ${line})`
    return new WrongUse(`${this.path} is not a sweep file${where}, so it was not changed.`, otherFile)
  }

  #otherVersion(line: number, version: string, plan: Plan): WrongUse {
    const isOtherFile = plan.spec.own !== undefined && version.startsWith(`${engineVersion}+`)
    return new WrongUse(
      isOtherFile
        ? `${this.path} has runs of an earlier version of the scenario ${plan.scenario.id} (line ${line}).`
        : `${this.path} was made with version ${version} of the engine (line ${line}); this is ${plan.version}.`,
      `A file cannot contain runs of two versions, so it was not changed. ${otherFile}`,
    )
  }

  #otherSweep(line: number, how: string): WrongUse {
    return new WrongUse(
      `${this.path} belongs to another sweep: the run of line ${line} ${how}, which is not part of this sweep.`,
      `It was not changed. ${otherFile}`,
    )
  }
}

const otherFile = 'Name another file with --out.'

export function hasBit(bits: Uint8Array, place: number): boolean {
  return (bits[place >> 3]! & (1 << (place & 7))) !== 0
}

function setBit(bits: Uint8Array, place: number): void {
  bits[place >> 3]! |= 1 << (place & 7)
}

/** The file itself, so that it has one lock whichever link leads to it. */
function checkPath(given: string): string {
  const path = resolve(given)
  const folder = dirname(path)
  if (!existsSync(folder)) {
    throw new WrongUse(`--out names a folder that does not exist: ${folder}`, 'Create it first, or name another.')
  }
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) return join(realpathSync(folder), basename(path))
  if (found.isDirectory()) {
    const example = join(path, 'sweep.jsonl')
    throw new WrongUse(`--out names a folder: ${path}`, `Name a file in it, for example: --out "${example}"`)
  }
  if (!found.isFile()) {
    throw new WrongUse(
      `--out names a device or a pipe: ${path}`,
      'A sweep needs a normal file, which it can read again.',
    )
  }
  try {
    accessSync(path, constants.R_OK | constants.W_OK)
  } catch (error) {
    throw notWritten(path, error)
  }
  return realpathSync(path)
}

function notWritten(path: string, cause: unknown): CouldNotRun {
  const why = cause instanceof Error ? cause.message : String(cause)
  const reason = systemFailureIn(why)?.reason ?? why.replace(/, \w+( '.*|$)/, '')
  return new CouldNotRun(
    `${path} could not be written: ${reason}.`,
    'Free some space, or choose another place with --out. Runs already in the file are kept.',
    cause,
  )
}

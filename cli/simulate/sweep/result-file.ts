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
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { appendLine } from '../../../shared/append-only-file.ts'
import { generatedFile } from '../../../shared/file-limits.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { readText } from '../../../shared/read-text.ts'
import { explainSystemError } from '../../shared/system-failure.ts'
import { haveSameRuns } from '../run/same-runs.ts'
import { forEachLine, LineTooLong } from './lines.ts'
import { Lock } from '../../shared/batch/lock.ts'
import type { SweepPlan } from './plan.ts'
import { isRecordPrefix, isFailed, readRecord } from './record.ts'
import { isInShard, type Shard } from '../../shared/batch/shard.ts'
import { FailureTally } from './failure-tally.ts'

/** The existing contents of a results file when a sweep starts or resumes. */
export interface ExistingRuns {
  /** A bitset of the runs that are already in the file. */
  readonly done: Uint8Array
  /** Number of runs that are already in the file. */
  readonly runs: number
  readonly failed: FailureTally
  /** The total length of all complete lines, in bytes. */
  readonly end: number
  /** The length of the incomplete last line, in bytes. */
  readonly partialLineBytes: number
  /** We append UTF-8, so a UTF-16 file has to be converted first. */
  readonly isUtf16?: boolean
}

/**
 * A locked results file with one line per run. Partial lines are removed, even after a failed write or a crash. Users
 * concatenate these files and load them into other tools, so the version is in every line instead of in a header.
 */
export class ResultFile {
  readonly path: string
  readonly lock: Lock
  #file: number | undefined

  private constructor(path: string, lock: Lock) {
    this.path = path
    this.lock = lock
  }

  /** Locks the file without creating or modifying it. */
  static lock(path: string, onLost: () => void): ResultFile {
    const realPath = resolveOutputPath(path)
    try {
      return new ResultFile(realPath, Lock.acquire(realPath, { operation: 'sweep', onLost }))
    } catch (error) {
      throw error instanceof ExecutionError ? error : writeError(realPath, error)
    }
  }

  /** Scans for completed runs. Throws if the signal aborts or if a line belongs to a different sweep. */
  async scan(plan: SweepPlan, shard: Shard, signal?: AbortSignal): Promise<ExistingRuns> {
    const done = new Uint8Array(Math.ceil(plan.runs / 8))
    const failed = new FailureTally()
    if (!existsSync(this.path)) return { done, runs: 0, failed, end: 0, partialLineBytes: 0 }
    let runs = 0
    const onLine = (text: string, line: number): void => {
      const record = readRecord(text)
      if (record === undefined) throw this.#notSweepFileError(line)
      if (!haveSameRuns(record.version, plan.version)) throw this.#versionMismatchError(line, record.version, plan)
      const run = plan.find(record)
      if (typeof run === 'string') throw this.#sweepMismatchError(line, run)
      if (!isInShard(shard, run))
        throw this.#sweepMismatchError(line, `is outside shard ${shard.number}/${shard.count}`)
      if (hasBit(done, run)) return
      setBit(done, run)
      runs++
      if (isFailed(record)) failed.add(plan.run(run), record.error)
    }
    const tail = await this.#readLines(onLine, signal)
    // After a power failure, the unwritten end of a file can be filled with zeros.
    if (!isRecordPrefix(tail.text.replace(/\0+$/, ''))) throw this.#notSweepFileError(undefined)
    return { done, runs, failed, end: tail.start, partialLineBytes: tail.length, isUtf16: tail.isUtf16 }
  }

  /** Opens the file for appending, truncating anything after the last complete line. */
  open({ end, isUtf16 = false }: ExistingRuns): void {
    try {
      if (isUtf16) writeAtomically(this.path, readText(this.path, generatedFile))
      this.#file = openSync(this.path, constants.O_RDWR | constants.O_CREAT, 0o666)
      if (fstatSync(this.#file).size > end) ftruncateSync(this.#file, end)
    } catch (error) {
      throw writeError(this.path, error)
    }
  }

  /** If the write fails, for example on a full disk, this removes the partial line and throws. */
  append(line: string): void {
    try {
      appendLine(this.path, line)
    } catch (error) {
      throw writeError(this.path, error)
    }
  }

  /** Flushes the file and releases the lock. Safe to call at any time. */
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

  async #readLines(onLine: (text: string, line: number) => void, signal: AbortSignal | undefined) {
    try {
      return await forEachLine(this.path, onLine, signal)
    } catch (error) {
      if (error instanceof LineTooLong) throw this.#notSweepFileError(undefined)
      throw error
    }
  }

  #notSweepFileError(line: number | undefined): UsageError {
    const location = line === undefined ? '' : ` (line ${line})`
    return new UsageError(
      `${this.path} is not a sweep file${location}, so Peerlab won't modify it.`,
      chooseOtherFileHint,
    )
  }

  #versionMismatchError(line: number, version: string, plan: SweepPlan): UsageError {
    const [engine, hash] = version.split('+')
    const isScenarioChange =
      plan.spec.customScenario !== undefined && hash !== undefined && haveSameRuns(engine!, engineVersion)
    return new UsageError(
      isScenarioChange
        ? `${this.path} contains runs from an earlier version of scenario "${plan.scenario.id}" (line ${line}).`
        : `${this.path} was created with engine version ${version} (line ${line}), but you have ${plan.version}.`,
      `The file wasn't modified, because it can't mix runs from two versions. ${chooseOtherFileHint}`,
    )
  }

  #sweepMismatchError(line: number, mismatch: string): UsageError {
    return new UsageError(
      `${this.path} belongs to a different sweep: the run on line ${line} ${mismatch}.`,
      `The file wasn't modified. ${chooseOtherFileHint}`,
    )
  }
}

const chooseOtherFileHint = 'Choose a different file with --out.'

export function hasBit(bits: Uint8Array, position: number): boolean {
  return (bits[position >> 3]! & (1 << (position & 7))) !== 0
}

function setBit(bits: Uint8Array, position: number): void {
  bits[position >> 3]! |= 1 << (position & 7)
}

/** Resolves symlinks, so that every path to the file shares one lock. */
function resolveOutputPath(requestedPath: string): string {
  const path = resolve(requestedPath)
  const folder = dirname(path)
  if (!existsSync(folder)) {
    throw new UsageError(
      `The directory for --out doesn't exist: ${folder}`,
      'Create it first, or choose a different path.',
    )
  }
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats === undefined) return join(realpathSync(folder), basename(path))
  if (!stats.isFile()) {
    throw new UsageError(
      `--out must be a regular file, but ${path} is a device or a pipe.`,
      'A sweep reads its results back in order to resume, so choose a regular file.',
    )
  }
  try {
    accessSync(path, constants.R_OK | constants.W_OK)
  } catch (error) {
    throw writeError(path, error)
  }
  return realpathSync(path)
}

function writeError(path: string, cause: unknown): ExecutionError {
  const detail = cause instanceof Error ? cause.message : String(cause)
  const reason = explainSystemError(detail)?.reason ?? detail.replace(/, \w+( '.*|$)/, '')
  return new ExecutionError(
    `Couldn't write ${path}: ${reason}.`,
    'Free up disk space, or choose a different location with --out. The runs already in the file are safe.',
    cause,
  )
}

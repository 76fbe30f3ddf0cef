import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { appendLine } from '../../shared/append-only-file.ts'
import { megabyte } from '../../shared/file-limits.ts'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { maxComputers } from '../board/session-board.ts'
import { RejectedRequestError } from '../http/parse-request.ts'
import type { Submission } from '../protocol/submissions.ts'
import { identify, withoutPlaceholder } from './identity.ts'
import { logFormat, readRecords, type LogEntry, type Start } from './log-records.ts'

export interface Version extends Pick<LogEntry, 'lab' | 'submittedAt' | 'files'> {
  /** Starts at 1 for each submitter and lab. */
  readonly version: number
  /** The same for everyone who submits this code. */
  readonly digest: string
}

/** One person on one computer. A claimed name or ID never leads to another computer's work. */
export interface Submitter extends Pick<LogEntry, 'computer' | 'person' | 'name' | 'id'> {
  readonly versions: Version[]
}

interface Usage {
  readonly versions: number
  readonly files: number
  readonly bytes: number
}

/** The workshop's limits keep its download within what `class grade` can open. */
export const storageLimits = {
  computer: { versions: 100, files: 1000, bytes: 2 * megabyte },
  workshop: { versions: 10_000, files: 50_000, bytes: 100 * megabyte },
} as const satisfies Record<string, Usage>

const unused: Usage = { versions: 0, files: 0, bytes: 0 }

function addUsage(usage: Usage | undefined, entry: LogEntry): Usage {
  const before = usage ?? unused
  const fileCount = Object.values(entry.files).flatMap(Object.keys).length
  const bytes = Buffer.byteLength(JSON.stringify(entry))
  return { versions: before.versions + 1, files: before.files + fileCount, bytes: before.bytes + bytes }
}

/**
 * Every version that a workshop has received. Unlike a session's log, this one is synced on every write, and is never
 * compacted, because rewriting everyone's code would stall the slides.
 */
export class SubmissionLog {
  /** In the order of their first submissions. */
  readonly submitters: Submitter[] = []
  /** Oldest first. */
  readonly starts: Start[]
  readonly skippedLines: number
  readonly #file: string
  /** What the file should have, so that we can write it again if it's deleted. */
  readonly #records: (Start | LogEntry)[]
  readonly #unsavedStarts: Start[] = []
  /** Each computer's users are latest first. */
  readonly #computers = new Map<string, Usage & { readonly users: readonly Submitter[] }>()
  #total = unused
  #lastWrite: Promise<unknown> = Promise.resolve()

  /**
   * @param file the one that we append to, which needn't exist
   * @param others the same workshop's other files, which we only read
   * @throws If a file exists but can't be read.
   */
  constructor(file: string, others: readonly string[] = []) {
    const own = readRecords(file)
    const all = [...others.map(readRecords), own]
    this.#file = file
    this.#records = [...own.starts, ...own.entries]
    this.skippedLines = all.reduce((sum, each) => sum + each.skippedLines, 0)
    this.starts = all.flatMap(({ starts }) => starts).sort((a, b) => a.startedAt.localeCompare(b.startedAt))
    const entries = all.flatMap((each) => each.entries).sort((a, b) => a.submittedAt.localeCompare(b.submittedAt))
    for (const entry of entries) this.#apply(entry)
  }

  /** Returns the person who submitted from the computer last. */
  latestOn(computer: string): Submitter | undefined {
    return this.#computers.get(computer)?.users[0]
  }

  /** The start is saved by {@link flush}, or else with the next submission. */
  addStart(start: Start): void {
    this.starts.push(start)
    this.#unsavedStarts.push(start)
  }

  /** @throws The file system's error. */
  flush(): void {
    if (!existsSync(this.#file)) {
      const lines = [logFormat, ...this.#records].map((each) => `${JSON.stringify(each)}\n`)
      writeAtomically(this.#file, lines.join(''), { mode: 0o600 })
    }
    for (const start of [...this.#unsavedStarts]) {
      this.#append(start)
      this.#unsavedStarts.shift()
    }
  }

  /**
   * Resolves once the code is on the disk. Code that the submitter has sent before keeps its first version. Resolves to
   * undefined, and stores nothing, if the submission needs a `change`.
   *
   * @throws {@link RejectedRequestError} if the name is unusable or a limit is reached, or else the file system's error
   */
  add(received: Pick<LogEntry, 'computer' | 'lab' | 'submittedAt'>, sent: Submission): Promise<Version | undefined> {
    const write = this.#lastWrite.then(() => this.#write(received, sent))
    this.#lastWrite = write.catch(() => undefined)
    return write
  }

  async #write(...[received, sent]: Parameters<SubmissionLog['add']>): Promise<Version | undefined> {
    const { users = [] } = this.#computers.get(received.computer) ?? {}
    const [latest] = users
    const digest = digestOf(sent.files)
    const sameCode = latest?.versions.find((each) => each.digest === digest)
    const identity = identify(sent, users, sameCode !== undefined)
    if (identity === undefined) return undefined
    const entry = { ...received, ...identity, files: sent.files }
    const isUnchanged = (['person', 'name', 'id'] as const).every((field) => latest?.[field] === identity[field])
    const repeated = isUnchanged ? sameCode : undefined
    if (repeated === undefined) this.#checkLimits(entry)
    this.flush()
    if (repeated === undefined) this.#append(entry)
    await syncToDisk(this.#file)
    return repeated ?? this.#apply(entry)
  }

  #append(record: Start | LogEntry): void {
    appendLine(this.#file, JSON.stringify(record))
    this.#records.push(record)
  }

  #checkLimits(entry: LogEntry): void {
    for (const scope of ['computer', 'workshop'] as const) {
      const usage = addUsage(scope === 'workshop' ? this.#total : this.#computers.get(entry.computer), entry)
      const limits = storageLimits[scope]
      const unit = (['versions', 'files', 'bytes'] as const).find((each) => usage[each] > limits[each])
      if (unit === undefined) continue
      const limit = unit === 'bytes' ? `${limits.bytes / megabyte} MB` : `${limits[unit].toLocaleString('en')} ${unit}`
      throw new RejectedRequestError(`This ${scope} has reached its limit for submissions (${limit}).`)
    }
    if (this.#find(entry) === undefined && this.submitters.length >= maxComputers)
      throw new RejectedRequestError(`The workshop is full (limit: ${maxComputers} participants).`)
  }

  #find({ computer, person }: LogEntry): Submitter | undefined {
    return this.#computers.get(computer)?.users.find((each) => each.person === person)
  }

  #apply(entry: LogEntry): Version {
    const { computer, person, name, id, lab, submittedAt, files } = entry
    const known = this.#find(entry)
    const submitter = Object.assign(known ?? { computer, person, versions: [] as Version[] }, {
      name,
      id: withoutPlaceholder(id),
    })
    if (known === undefined) this.submitters.push(submitter)
    const usage = this.#computers.get(computer)
    const users = [submitter, ...(usage?.users.filter((each) => each !== submitter) ?? [])]
    this.#computers.set(computer, { ...addUsage(usage, entry), users })
    this.#total = addUsage(this.#total, entry)

    const digest = digestOf(files)
    const earlier = submitter.versions.filter((each) => each.lab === lab)
    const repeated = earlier.find((each) => each.digest === digest)
    if (repeated !== undefined) return repeated
    const version = { lab, version: earlier.length + 1, submittedAt, digest, files }
    submitter.versions.push(version)
    return version
  }
}

/** Ignores the order of the files and their line endings. */
function digestOf(filesByLab: Submission['files']): string {
  const files = Object.entries(filesByLab).flatMap(([lab, texts]) =>
    Object.entries(texts).map(([path, text]) => JSON.stringify([lab, path, text.replaceAll('\r\n', '\n')])),
  )
  return hash('sha256', files.sort().join(), 'base64url')
}

/** A new file only survives a power failure if its directory is synced too, which Windows doesn't support. */
async function syncToDisk(path: string): Promise<void> {
  await using file = await open(path, 'r+')
  await file.sync()
  if (process.platform === 'win32') return
  await using directory = await open(dirname(path))
  await directory.sync()
}

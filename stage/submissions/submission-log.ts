import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname } from 'node:path'
import * as v from 'valibot'
import { appendLine, parseJsonLine, readLog } from '../../shared/append-only-file.ts'
import { megabyte } from '../../shared/file-limits.ts'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { maxComputers } from '../board/session-board.ts'
import { RejectedRequestError } from '../http/parse-request.ts'
import type { Submission } from '../protocol/submissions.ts'
import { filesSchema, findFileProblem } from './submitted-files.ts'

const format = { peerlab: 'submissions', version: 1 } as const

const entrySchema = v.pipe(
  v.object({
    /** A hash of the computer's secret ID. */
    computer: v.string(),
    name: v.string(),
    id: v.string(),
    lab: v.string(),
    submittedAt: v.pipe(v.string(), v.isoTimestamp()),
    files: filesSchema,
  }),
  v.check(({ lab, files }) => findFileProblem(lab, files) === undefined),
)

export type LogEntry = v.InferOutput<typeof entrySchema>

export interface Version extends Pick<LogEntry, 'lab' | 'submittedAt' | 'files'> {
  /** Starts at 1 for each participant and lab. */
  readonly version: number
  /** The same for everyone who submits this code. */
  readonly digest: string
}

/** One name on one computer. A claimed name or ID never leads to another computer's work. */
export interface Participant {
  /** In order of first submission, starting at 1. */
  readonly number: number
  readonly computer: string
  name: string
  id: string
  readonly versions: Version[]
}

interface Usage {
  readonly versions: number
  readonly files: number
  readonly bytes: number
}

/** The session's limits keep its download within what `class grade` can open. */
export const storageLimits = {
  computer: { versions: 100, files: 1000, bytes: 2 * megabyte },
  session: { versions: 10_000, files: 50_000, bytes: 100 * megabyte },
} as const satisfies Record<string, Usage>

const unused: Usage = { versions: 0, files: 0, bytes: 0 }

function addUsage(usage: Usage | undefined, { files }: LogEntry, bytes: number): Usage {
  const before = usage ?? unused
  const fileCount = Object.values(files).flatMap(Object.keys).length
  return { versions: before.versions + 1, files: before.files + fileCount, bytes: before.bytes + bytes }
}

export const submissionsFileOf = (sessionFile: string): string => sessionFile.replace(/(?:\.jsonl)?$/, '.submissions')

/**
 * Every version that a session has received. Unlike the session's own log, this one is synced on every write, and is
 * never compacted, because rewriting everyone's code would stall the slides.
 */
export class SubmissionLog {
  readonly participants = new Map<string, Participant>()
  /** The number of lines that we couldn't load. A crash can tear the last one, which then has no receipt. */
  readonly skippedLines: number = 0
  readonly #file: string
  readonly #entries: LogEntry[] = []
  readonly #computers = new Map<string, Usage & { readonly latest: Participant }>()
  #total = unused
  #lastWrite: Promise<unknown> = Promise.resolve()

  /** @throws If the file exists but can't be read. */
  constructor(file: string) {
    this.#file = file
    for (const line of readLog(file, format)?.lines ?? []) {
      const parsed = v.safeParse(entrySchema, parseJsonLine(line))
      if (parsed.success) this.#apply(parsed.output, Buffer.byteLength(line))
      else if (line.trim() !== '') this.skippedLines++
    }
  }

  /** Returns the participant with this name, or else the one who submitted from the computer last. */
  find(computer: string, name?: string): Participant | undefined {
    if (name === undefined) return this.#computers.get(computer)?.latest
    return this.participants.get(keyOf({ computer, name }))
  }

  /**
   * Resolves once the entry is on the disk. Code that the participant has submitted before keeps its first version.
   *
   * @throws {@link RejectedRequestError} if a limit is reached, or else the file system's error
   */
  add(entry: LogEntry): Promise<Version> {
    const write = this.#lastWrite.then(() => this.#write(entry))
    this.#lastWrite = write.catch(() => undefined)
    return write
  }

  async #write(entry: LogEntry): Promise<Version> {
    const latest = this.find(entry.computer)
    const isSamePerson = latest?.name === entry.name && latest.id === entry.id
    const digest = digestOf(entry.files)
    const repeated = isSamePerson ? latest.versions.find((each) => each.digest === digest) : undefined
    const line = JSON.stringify(entry)
    const bytes = Buffer.byteLength(line)
    if (repeated === undefined) this.#checkLimits(entry, bytes)
    const added = repeated === undefined ? [entry] : []
    if (!existsSync(this.#file)) {
      const lines = [format, ...this.#entries, ...added].map((each) => `${JSON.stringify(each)}\n`)
      writeAtomically(this.#file, lines.join(''), { mode: 0o600 })
    } else if (repeated === undefined) appendLine(this.#file, line)
    await syncToDisk(this.#file)
    return repeated ?? this.#apply(entry, bytes)
  }

  #checkLimits(entry: LogEntry, bytes: number): void {
    const { computer, name } = entry
    for (const scope of ['computer', 'session'] as const) {
      const usage = addUsage(scope === 'session' ? this.#total : this.#computers.get(computer), entry, bytes)
      const limits = storageLimits[scope]
      const unit = (['versions', 'files', 'bytes'] as const).find((each) => usage[each] > limits[each])
      if (unit === undefined) continue
      const limit = unit === 'bytes' ? `${limits.bytes / megabyte} MB` : `${limits[unit].toLocaleString('en')} ${unit}`
      throw new RejectedRequestError(`This ${scope} has reached its limit for submissions (${limit}).`)
    }
    if (this.find(computer, name) === undefined && this.participants.size >= maxComputers)
      throw new RejectedRequestError(`The session is full (limit: ${maxComputers} participants).`)
  }

  #apply(entry: LogEntry, bytes: number): Version {
    const { computer, name, id, lab, submittedAt, files } = entry
    const number = this.participants.size + 1
    const participant = this.find(computer, name) ?? { number, computer, name, id, versions: [] }
    this.participants.set(keyOf(entry), participant)
    participant.name = name
    participant.id = id
    this.#computers.set(computer, { ...addUsage(this.#computers.get(computer), entry, bytes), latest: participant })
    this.#total = addUsage(this.#total, entry, bytes)
    this.#entries.push(entry)

    const digest = digestOf(files)
    const earlier = participant.versions.filter((each) => each.lab === lab)
    const repeated = earlier.find((each) => each.digest === digest)
    if (repeated !== undefined) return repeated
    const version = { lab, version: earlier.length + 1, submittedAt, digest, files }
    participant.versions.push(version)
    return version
  }
}

function keyOf({ computer, name }: Pick<LogEntry, 'computer' | 'name'>): string {
  return `${computer} ${name.toLowerCase()}`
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

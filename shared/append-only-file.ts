/** Files that grow by one line per record: saved sessions, sweep results, and the live network's logs. */
import { closeSync, existsSync, fstatSync, openSync, readSync, truncateSync, writeSync } from 'node:fs'
import { decodeText } from './decode-text.ts'
import { generatedFile } from './file-limits.ts'
import { readBytes } from './read-text.ts'
import { writeAtomically } from './write-atomically.ts'

/** The version marker in a log's first line, which is a JSON object. */
export interface LogFormat {
  /** What the file holds, such as "room". */
  readonly peerlab: string
  readonly version: number
}

export interface SavedLog {
  /** Undefined if the first line isn't a header of the expected kind. That line is then the first of `lines`. */
  readonly header: LogFormat | undefined
  /** The last one is whatever follows the final newline, so it's empty unless a write was torn. */
  readonly lines: readonly string[]
}

/** A log is compacted once it has grown by this much, or by its compacted size if that's larger. */
const minGrowthChars = 1_000_000

/**
 * Returns undefined if the file doesn't exist.
 *
 * @throws If the file can't be read, or if its version is newer than the format's.
 */
export function readLog(path: string, format: LogFormat): SavedLog | undefined {
  if (!existsSync(path)) return undefined
  // A crash can tear a character, which doesn't put the rest of the log in a code page.
  const lines = decodeText(readBytes(path, generatedFile), path, 'utf-8').text.split(/\r?\n/)
  const header = parseJsonLine(lines[0]!) as LogFormat | null | undefined
  if (header?.peerlab !== format.peerlab || typeof header.version !== 'number') return { header: undefined, lines }
  if (header.version > format.version) throw new Error(`a newer Peerlab saved it (format ${header.version})`)
  return { header, lines: lines.slice(1) }
}

/** Returns undefined for a line that isn't JSON, such as one that a crash has torn. */
export function parseJsonLine(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}

/**
 * Appends all of a line or none of it. Only a crash can leave part of one, and the next record then starts on a new line.
 *
 * @throws The file system's error.
 */
export function appendLine(path: string, line: string): void {
  const file = openSync(path, 'a+')
  try {
    const { size } = fstatSync(file)
    const bytes = Buffer.from(`${isAtLineStart(file, size) ? '' : '\n'}${line}\n`)
    try {
      for (let written = 0; written < bytes.length;) written += writeSync(file, bytes, written, bytes.length - written)
    } catch (error) {
      // Windows can't truncate through a descriptor that was opened for appending.
      truncateSync(path, size)
      throw error
    }
  } finally {
    closeSync(file)
  }
}

/**
 * Logs the changes to some state in memory. Whenever the file may not match that state (at first, after a failed write,
 * or if it was deleted), it's replaced atomically instead of appended to, so it never has a gap.
 *
 * If {@link readLog} returned lines that the owner can't parse, it must keep them, in its snapshot or in a copy.
 */
export class ChangeLog {
  readonly path: string
  readonly #snapshot: () => readonly [header: LogFormat, lines: readonly string[]]
  #isCurrent = false
  #charsUntilCompaction = 0

  /** @param snapshot describes the whole state, including the change that's being appended */
  constructor(path: string, snapshot: () => readonly [header: LogFormat, lines: readonly string[]]) {
    this.path = path
    this.#snapshot = snapshot
  }

  /** @throws The file system's error. The next successful write then saves this change too. */
  append(line: string): void {
    if (this.#needsRewrite()) return this.#rewrite()
    this.#isCurrent = false
    appendLine(this.path, line)
    this.#isCurrent = true
    this.#charsUntilCompaction -= line.length
    if (this.#charsUntilCompaction < 0) this.#compact()
  }

  /** Saves whatever the file lacks. @throws The file system's error. */
  flush(): void {
    if (this.#needsRewrite()) this.#rewrite()
  }

  /** Call this if the state has changed in a way that no appended line describes. */
  invalidate(): void {
    this.#isCurrent = false
  }

  #needsRewrite(): boolean {
    return !this.#isCurrent || !existsSync(this.path)
  }

  #compact(): void {
    try {
      this.#rewrite()
    } catch {
      // The log is still complete, so we can try again later.
      this.#charsUntilCompaction = minGrowthChars
    }
  }

  #rewrite(): void {
    const [header, lines] = this.#snapshot()
    const text = [JSON.stringify(header), ...lines, ''].join('\n')
    writeAtomically(this.path, text, { mode: 0o600 })
    this.#isCurrent = true
    this.#charsUntilCompaction = Math.max(minGrowthChars, text.length)
  }
}

function isAtLineStart(file: number, position: number): boolean {
  const previous = Buffer.from('\n')
  if (position > 0) readSync(file, previous, 0, 1, position - 1)
  return previous.toString() === '\n'
}

import { randomBytes } from 'node:crypto'
import { ChangeLog, parseJsonLine, readLog } from '../../shared/append-only-file.ts'
import { messageOf } from '../../shared/contain.ts'
import { inferSlideIds, renumberSlides, type NamedSlide } from './renumber-slides.ts'
import type { Branding } from '../protocol/summary.ts'
import { isValidRow, upgradeValue } from './valid-row.ts'

/** The first line of a session file. */
export interface Header {
  readonly peerlab: 'room'
  /** Format 1 has no `slides`. Format 3 adds a question's `kind`. {@link Store.useSlides} upgrades a file. */
  readonly version: 1 | 2 | 3
  /** The slide ids. A slide number in any row is a one-based index into this list. */
  readonly slides?: readonly string[]
  /** The session's unique ID. */
  readonly id: string
  /** The start time, in ISO 8601 format. */
  readonly began: string
  readonly branding?: Branding | undefined
}

/** One log record. A null value deletes the row. */
type Line = readonly [table: string, key: string, value: unknown]

const format = { peerlab: 'room', version: 3 } as const

/**
 * Key-value tables of JSON data, persisted as an append-only log. Each change is one line, so a crash loses at most the
 * line being written. Without a file, the tables live only in memory.
 */
export class Store {
  #header: Header
  /** Why an existing file couldn't be loaded. The store then stays in memory and never touches that file. */
  readonly problem: string | undefined
  /** Lines that we couldn't load. They stay in the file so that the user can repair them. */
  readonly skippedLines: string[] = []
  readonly #tables = new Map<string, Table<unknown>>()
  #log: ChangeLog | undefined
  readonly #onWriteError: (error: Error) => void
  #hasUnsavedChanges = false

  /**
   * @param file loaded if it exists, and otherwise created on the first change
   * @param onWriteError called when writes start to fail. The file is incomplete until a later write succeeds.
   */
  constructor(file?: string, onWriteError: (error: Error) => void = () => {}) {
    this.#onWriteError = onWriteError
    const { header, lines = [], problem } = file === undefined ? {} : readSaved(file)
    this.problem = problem
    if (file !== undefined && problem === undefined)
      this.#log = new ChangeLog(file, () => [
        this.#header,
        [...this.#rows().map((row) => JSON.stringify(row)), ...this.skippedLines],
      ])
    this.#header = header ?? {
      ...format,
      slides: [],
      id: randomBytes(9).toString('base64url'),
      began: new Date().toISOString(),
    }
    for (const text of lines) {
      const saved = parseJsonLine(text)
      const line: Line | undefined = isLine(saved) ? [saved[0], saved[1], upgradeValue(...saved)] : undefined
      if (line !== undefined && isValidRow(...line)) this.#replay(line)
      else if (text.trim() !== '') this.skippedLines.push(text)
    }
  }

  /** Loads a file without ever writing to it, which is safe while a server is using it. */
  static snapshot(file: string): Store {
    const store = new Store(file)
    store.#log = undefined
    return store
  }

  get header(): Header {
    return this.#header
  }

  /**
   * Adapts the session to the slides that are now being presented, so that everything stays with its slide. Call this
   * before using the tables. The file keeps its old numbering until the next change rewrites it as a whole.
   */
  useSlides(slides: readonly NamedSlide[], branding?: Branding): void {
    const saved = this.#rows()
    const savedIds = this.#header.slides ?? inferSlideIds(saved, slides)
    const { rows, ids } = renumberSlides(saved, savedIds, slides)
    for (const [name, key] of saved) this.#replay([name, key, null])
    for (const row of rows) this.#replay(row)
    this.#header = { ...this.#header, ...format, slides: ids, branding }
    this.#log?.invalidate()
  }

  /** The log file's path, or undefined if the store is only in memory. The file is created on the first change. */
  get file(): string | undefined {
    return this.#log?.path
  }

  /** Values must be replaced rather than mutated, because only `set` and `delete` write to the log. */
  table<Value>(name: string): Map<string, Value> {
    const table = this.#tables.getOrInsertComputed(
      name,
      () => new Table((key, value) => this.#write([name, key, value])),
    )
    return table as Map<string, unknown> as Map<string, Value>
  }

  /** Saves the changes whose writes failed, if there are any. Returns the error if it fails again. */
  flush(): Error | undefined {
    try {
      if (this.#hasUnsavedChanges) this.#log?.flush()
      this.#hasUnsavedChanges = false
      return undefined
    } catch (error) {
      return error as Error
    }
  }

  #rows(): readonly Line[] {
    return [...this.#tables].flatMap(([name, table]) => Array.from(table, (row): Line => [name, ...row]))
  }

  #replay([name, key, value]: Line): void {
    this.table(name)
    this.#tables.get(name)!.load(key, value)
  }

  #write(line: Line): void {
    try {
      this.#log?.append(JSON.stringify(line))
      this.#hasUnsavedChanges = false
    } catch (error) {
      if (!this.#hasUnsavedChanges) this.#onWriteError(error as Error)
      this.#hasUnsavedChanges = true
    }
  }
}

class Table<Value> extends Map<string, Value> {
  readonly #onChange: (key: string, value: Value | null) => void

  constructor(onChange: (key: string, value: Value | null) => void) {
    super()
    this.#onChange = onChange
  }

  /** Applies a record from the log without appending the record to the log again. */
  load(key: string, value: Value | null): void {
    if (value === null) super.delete(key)
    else super.set(key, value)
  }

  override set(key: string, value: Value): this {
    super.set(key, value)
    this.#onChange(key, value)
    return this
  }

  override delete(key: string): boolean {
    const existed = super.delete(key)
    if (existed) this.#onChange(key, null)
    return existed
  }

  override clear(): void {
    for (const key of [...this.keys()]) this.delete(key)
  }
}

interface Saved {
  readonly header?: Header
  readonly lines?: readonly string[]
  readonly problem?: string
}

/** Empty if the file doesn't exist yet. */
function readSaved(file: string): Saved {
  try {
    const saved = readLog(file, format)
    if (saved === undefined) return {}
    const { header, lines } = saved
    return isHeader(header) ? { header, lines } : { problem: 'its first line is damaged' }
  } catch (error) {
    return { problem: messageOf(error) }
  }
}

function isHeader(value: unknown): value is Header {
  const { peerlab, version, id, began, slides } = (value ?? {}) as Partial<Header>
  const hasSlides = Array.isArray(slides) && slides.every((slide) => typeof slide === 'string')
  const isKnownFormat = version === 1 ? slides === undefined : (version === 2 || version === 3) && hasSlides
  return peerlab === 'room' && isKnownFormat && typeof id === 'string' && typeof began === 'string'
}

function isLine(value: unknown): value is Line {
  return Array.isArray(value) && value.length === 3 && typeof value[0] === 'string' && typeof value[1] === 'string'
}

import { randomBytes } from 'node:crypto'
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { writeAtomically } from '../shared/write-atomically.ts'
import { messageOf } from './contain.ts'
import { isValidRow } from './valid-row.ts'

/** The first line of a file. */
export interface Header {
  readonly peerlab: 'room'
  readonly version: 1
  /** A new one for each room. */
  readonly id: string
  /** As an ISO 8601 date. */
  readonly began: string
}

/** A row of a table, or null where it was deleted. */
type Line = readonly [table: string, key: string, value: unknown]

/** In characters: a file that has grown by this much is written again without its outdated lines. */
const maxGrowth = 4_000_000

/**
 * Tables of plain data, kept in a file. Each change is a line of its own at the end of it, so a crash loses at most the line
 * that is being written. Without a file, the tables are in memory only.
 */
export class Store {
  readonly header: Header
  /** Why an existing file couldn't be loaded. The store then stays in memory and never touches that file. */
  readonly problem: string | undefined
  /** Lines that we couldn't load. They stay in the file, because somebody may want to repair them. */
  readonly skippedLines: string[] = []
  readonly #tables = new Map<string, Table<unknown>>()
  #file: string | undefined
  readonly #onTrouble: (error: Error) => void
  /** Characters since the file was written as a whole. Infinity: the file is missing or incomplete. */
  #growth = Infinity
  #isTroubled = false

  /**
   * @param file is continued where it has a room, and otherwise made with the first change
   * @param onTrouble is called once, with the first error of the disk: the file is incomplete until a later change can be saved
   */
  constructor(file?: string, onTrouble: (error: Error) => void = () => {}) {
    this.#onTrouble = onTrouble
    const { header, lines = [], problem } = file === undefined ? {} : readSaved(file)
    this.problem = problem
    this.#file = problem === undefined ? file : undefined
    this.header = header ?? {
      peerlab: 'room',
      version: 1,
      id: randomBytes(9).toString('base64url'),
      began: new Date().toISOString(),
    }
    if (header === undefined) return
    for (const text of lines) {
      const line = parseLine(text)
      if (isLine(line) && isValidRow(...line)) this.#read(line)
      else if (text.trim() !== '') this.skippedLines.push(text)
    }
    this.#growth = 0
  }

  /** Loads a file without ever writing to it, which is safe while a server is using it. */
  static snapshot(file: string): Store {
    const store = new Store(file)
    store.#file = undefined
    return store
  }

  /** Undefined if the store is only in memory. The file is created with the first change. */
  get file(): string | undefined {
    return this.#file
  }

  /** Its values are plain data: they are replaced, and never changed in place. */
  table<Value>(name: string): Map<string, Value> {
    let table = this.#tables.get(name)
    if (table === undefined) {
      table = new Table((key, value) => this.#write([name, key, value]))
      this.#tables.set(name, table)
    }
    return table as Map<string, unknown> as Map<string, Value>
  }

  #read([name, key, value]: Line): void {
    this.table(name)
    this.#tables.get(name)!.load(key, value)
  }

  #write(line: Line): void {
    if (this.#file === undefined) return
    try {
      if (this.#growth === Infinity || !existsSync(this.#file)) return this.#writeAll(this.#file)
      // The line end comes first: after a line that was cut off, the next one is whole again.
      const text = `\n${JSON.stringify(line)}`
      appendFileSync(this.#file, text)
      this.#growth += text.length
    } catch (error) {
      if (!this.#isTroubled) this.#onTrouble(error as Error)
      this.#isTroubled = true
      this.#growth = Infinity
      return
    }
    if (this.#growth > maxGrowth) this.#compact(this.#file)
  }

  #compact(file: string): void {
    try {
      this.#writeAll(file)
    } catch {
      // The old file has everything. It is only longer than it needs to be.
      this.#growth = 0
    }
  }

  /** The old file stays until the new one is complete. */
  #writeAll(file: string): void {
    const rows = [...this.#tables].flatMap(([name, table]) => Array.from(table, (row): Line => [name, ...row]))
    const lines = [this.header, ...rows].map((row) => JSON.stringify(row))
    writeAtomically(file, [...lines, ...this.skippedLines].join('\n'), { mode: 0o600 })
    this.#growth = 0
  }
}

class Table<Value> extends Map<string, Value> {
  readonly #onChange: (key: string, value: Value | null) => void

  constructor(onChange: (key: string, value: Value | null) => void) {
    super()
    this.#onChange = onChange
  }

  /** Takes over what the file says. */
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
    const isKnown = super.delete(key)
    if (isKnown) this.#onChange(key, null)
    return isKnown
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
  if (!existsSync(file)) return {}
  try {
    // TextDecoder drops the byte order mark that some editors add.
    const [first = '', ...lines] = new TextDecoder().decode(readFileSync(file)).split('\n')
    const header = parseLine(first)
    if (isHeader(header)) return { header, lines }
    const { peerlab, version } = (header ?? {}) as { readonly peerlab?: unknown; readonly version?: unknown }
    const isNewer = peerlab === 'room' && typeof version === 'number' && version > 1
    return { problem: isNewer ? `a newer Peerlab saved it (format ${version})` : 'its first line is damaged' }
  } catch (error) {
    return { problem: messageOf(error) }
  }
}

/** Undefined for a line that isn't JSON, such as one that a crash cut off. */
function parseLine(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

function isHeader(value: unknown): value is Header {
  const { peerlab, version, id, began } = (value ?? {}) as Partial<Header>
  return peerlab === 'room' && version === 1 && typeof id === 'string' && typeof began === 'string'
}

function isLine(value: unknown): value is Line {
  return Array.isArray(value) && value.length === 3 && typeof value[0] === 'string' && typeof value[1] === 'string'
}

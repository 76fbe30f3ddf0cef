import {
  Pacemaker,
  sha256,
  type Address,
  type Command,
  type Host,
  type Message,
  type PacemakerOptions,
  type Protocol,
} from '@peerlab/engine/lab'

// ── Given: what is stored, and what goes over the wire ──────────────────────────────────────────────────────────────

/** A write. Of each key a replica keeps one: the one that counts most. */
export interface StoreEntry {
  readonly key: string
  /** null = deleted. The entry stays, for else a replica that was away would bring the value back. */
  readonly value: string | null
  /** A counter, not a clock: one more than that of the write in whose place it comes. The first write of a key has 1. */
  readonly time: number
  /** The replica that took the write. */
  readonly writer: Address
}

/** The command that writes. */
export interface Put extends Command {
  readonly type: 'put'
  readonly key: string
  /** null = delete. */
  readonly value: string | null
}

/** The digest of all entries in one range; see {@link isInRange}. */
export interface RangeDigest {
  readonly prefix: string
  readonly digest: string
}

/** "These are my digests. Where are yours others?" */
export interface Compare extends Message {
  readonly type: 'compare'
  readonly ranges: readonly RangeDigest[]
}

/** "This is all that I have in this range. What do I lack?" */
export interface Range extends Message {
  readonly type: 'range'
  readonly prefix: string
  readonly entries: readonly StoreEntry[]
}

/** "You lack these." */
export interface Entries extends Message {
  readonly type: 'entries'
  readonly entries: readonly StoreEntry[]
}

export type StoreMessage = Compare | Range | Entries

/** The time between two beats, for the Pacemaker, and: */
export interface StoreOptions extends PacemakerOptions {
  /** A range with at most so many entries is sent; one with more is split. */
  readonly rangeSize: number
}

// ── Given: small helpers ────────────────────────────────────────────────────────────────────────────────────────────

export const hexDigits = [...'0123456789abcdef']

/** Sixteen hexadecimal digits. The same text has the same ones; two texts have others, but for one chance in 2^64. */
export function hash(text: string): string {
  const bytes = new Uint8Array(2 * text.length)
  for (let i = 0; i < text.length; i++) {
    bytes[2 * i] = text.charCodeAt(i) >> 8
    bytes[2 * i + 1] = text.charCodeAt(i)
  }
  return Array.from(sha256(bytes).subarray(0, 8), (byte) => byte.toString(16).padStart(2, '0')).join('')
}

/** Eight hexadecimal digits for a key, quickly (FNV-1a). They spread keys evenly; anybody could make two keys collide. */
function placeOf(key: string): string {
  let place = 0x811c9dc5
  for (let i = 0; i < key.length; i++) place = Math.imul(place ^ key.charCodeAt(i), 0x01000193)
  return (place >>> 0).toString(16).padStart(8, '0')
}

/** A range is all keys whose place begins with the prefix: '' is everything, and one digit more makes sixteen parts. */
export function isInRange({ key }: StoreEntry, prefix: string): boolean {
  return prefix === '' || placeOf(key).startsWith(prefix)
}

/** What a replica that has `held` would take up from `offered`. */
export function newTo(held: readonly StoreEntry[], offered: readonly StoreEntry[]): StoreEntry[] {
  const known = new Map(held.map((entry) => [entry.key, entry]))
  return merge(held, offered).filter(({ key, value, time, writer }) => {
    const other = known.get(key)
    return other?.value !== value || other.time !== time || other.writer !== writer
  })
}

/** Whether a message has the form that its type says: a stranger can send anything. */
function isWellFormed(message: Message): message is StoreMessage {
  const { type } = message
  const { ranges } = message as Partial<Compare>
  const { prefix, entries } = message as Partial<Range>
  if (type === 'compare') return Array.isArray(ranges) && ranges.every(isRangeDigest)
  const isRange = type === 'range' && typeof prefix === 'string'
  return (isRange || type === 'entries') && Array.isArray(entries) && entries.every(isStoreEntry)
}

function isRangeDigest(range: Partial<RangeDigest> | null): boolean {
  return typeof range?.prefix === 'string' && typeof range.digest === 'string'
}

function isStoreEntry(entry: Partial<StoreEntry> | null): boolean {
  const isValue = typeof entry?.value === 'string' || entry?.value === null
  const areNumbers = Number.isSafeInteger(entry?.time) && Number.isSafeInteger(entry?.writer)
  return typeof entry?.key === 'string' && isValue && areNumbers
}

// ── Yours: which write counts, how a store is summed up, and what a replica keeps ───────────────────────────────────

/** Two stores as one: of each key the entry that counts. */
export function merge(mine: readonly StoreEntry[], theirs: readonly StoreEntry[]): StoreEntry[] {
  const merged = new Map(mine.map((entry) => [entry.key, entry]))
  for (const entry of theirs) {
    const other = merged.get(entry.key)
    if (other === undefined || countsMore(entry, other)) merged.set(entry.key, entry)
  }
  return [...merged.values()]
}

/** Of two different writes of a key one always does, whoever compares them. */
function countsMore(a: StoreEntry, b: StoreEntry): boolean {
  if (a.time !== b.time) return a.time > b.time
  if (a.writer !== b.writer) return a.writer > b.writer
  return JSON.stringify(a.value) > JSON.stringify(b.value)
}

/** A short text that is the same for the same entries, in whatever order, and another one for others. */
export function digest(entries: readonly StoreEntry[]): string {
  const texts = entries.map(({ key, value, time, writer }) => JSON.stringify([key, value, time, writer]))
  return hash(texts.sort().join())
}

export class AntiEntropy implements Protocol<StoreMessage, Put> {
  readonly #host: Host<StoreMessage>
  readonly #options: StoreOptions
  readonly #pacemaker: Pacemaker
  /** All that this replica has: one entry for each key. */
  #entries: readonly StoreEntry[] = []

  constructor(host: Host<StoreMessage>, options: StoreOptions) {
    this.#host = host
    this.#options = options
    this.#pacemaker = new Pacemaker(host, 'beat', options)
  }

  onStart(): void {
    this.#pacemaker.start()
    const { storage } = this.#host
    this.#learn(storage.keys().map((key) => storage.get(key) as unknown as StoreEntry))
  }

  onCommand({ key, value }: Put): void {
    const time = (this.#find(key)?.time ?? 0) + 1
    const entry = { key, value, time, writer: this.#host.address }
    this.#keep(entry)
    this.#host.report('written', entry)
  }

  /** What others have sent, or the disk has kept. */
  #learn(entries: readonly StoreEntry[]): void {
    for (const entry of newTo(this.#entries, entries)) {
      const before = this.#find(entry.key)
      this.#keep(entry)
      this.#host.report('learned', { ...entry })
      // Whoever knew of the other write would have written at a later time.
      if (before?.time === entry.time) this.#host.report('overwritten', { ...before })
    }
  }

  #find(key: string): StoreEntry | undefined {
    return this.#entries.find((entry) => entry.key === key)
  }

  /** On disk first: who reports a write as written promises that a crash does not lose it. */
  #keep(entry: StoreEntry): void {
    this.#host.storage.set(entry.key, { ...entry })
    this.#entries = merge(this.#entries, [entry])
  }

  /** A neighbor has this digest of a range. Where this replica has another one, they have to find out why. */
  #compare(peer: Address, { prefix, digest: theirs }: RangeDigest): void {
    const mine = this.#inRange(prefix)
    if (digest(mine) === theirs) return
    if (mine.length <= this.#options.rangeSize) {
      this.#host.send(peer, { type: 'range', prefix, entries: mine })
    } else {
      const parts = hexDigits.map((digit) => prefix + digit)
      const ranges = parts.map((part) => ({ prefix: part, digest: digest(this.#inRange(part)) }))
      this.#host.send(peer, { type: 'compare', ranges })
    }
  }

  // ── Given: who talks with whom, and when ──────────────────────────────────────────────────────────────────────────

  /** On each beat a random neighbor gets the digest of everything. */
  onTimer(): void {
    const { neighbors, random } = this.#host
    const everything = { prefix: '', digest: digest(this.#entries) }
    if (neighbors.length > 0) this.#host.send(random.pick(neighbors), { type: 'compare', ranges: [everything] })
    this.#pacemaker.next(true)
  }

  onMessage(from: Address, message: StoreMessage): void {
    if (!isWellFormed(message)) {
      this.#host.report('malformed', { type: String((message as Message).type) })
    } else if (message.type === 'compare') {
      for (const range of message.ranges) this.#compare(from, range)
    } else {
      this.#learn(message.entries)
      if (message.type === 'range') this.#complete(from, message)
    }
  }

  /** Whoever sends all that it has of a range gets what it lacks there. */
  #complete(peer: Address, { prefix, entries }: Range): void {
    const lacking = newTo(entries, this.#inRange(prefix))
    if (lacking.length > 0) this.#host.send(peer, { type: 'entries', entries: lacking })
  }

  #inRange(prefix: string): StoreEntry[] {
    return this.#entries.filter((entry) => isInRange(entry, prefix))
  }
}

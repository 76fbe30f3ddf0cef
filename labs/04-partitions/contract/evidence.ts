import { address, listOf, orNull, record, text, whole, type TracedEvent, type TracedReport } from '@peerlab/engine'
import { isNewer, isStoreEntry, type StoreEntry } from '@peerlab/engine/protocols'
import { fieldsOf, show, type Evidence, type OutputShapes } from '@peerlab/engine/judging'

const anyText = text(Infinity)
const entryShape = record({ key: anyText, value: orNull(anyText), time: whole(1), writer: address })

export const shapes: OutputShapes = {
  messages: {
    compare: { ranges: listOf(record({ prefix: anyText, digest: anyText }), 0, Infinity) },
    range: { prefix: anyText, entries: listOf(entryShape, 0, Infinity) },
    entries: { entries: listOf(entryShape, 0, Infinity) },
  },
  reports: { written: entryShape, learned: entryShape },
}

/** The newest entry for each key. */
export type Entries = ReadonlyMap<string, StoreEntry>

/** A replica's report that it has stored an entry. */
export interface Claim {
  readonly report: TracedReport
  readonly entry: StoreEntry
  /** The replica's previous entry for this key, if it has reported one since it last started. */
  readonly before: StoreEntry | undefined
  /** Whether the entry has a legitimate origin: a write command, a received packet, or the replica's own storage. */
  readonly isLegitimate: boolean
}

/** A write command that a replica received. */
export interface Write {
  readonly event: TracedEvent
  readonly key: string
  readonly value: string | null
  /** The replica's last reported entry for this key, including reports from before a restart. */
  readonly known: StoreEntry | undefined
}

/** The writes and reports extracted from a run's trace. */
export interface StoreEvidence extends Evidence {
  readonly writes: readonly Write[]
  readonly claims: readonly Claim[]
  /** For each restart, the entries that the replica had reported earlier and should therefore have persisted. */
  readonly restarts: readonly { readonly event: TracedEvent; readonly had: Entries }[]
  /** Returns a replica's entries at the end of the run. */
  held(node: number): Entries
  /** The winning acknowledged write for each key. */
  readonly latest: Entries
  /** Returns the first event that delivered this entry to the replica. */
  firstDelivery(node: number, entry: StoreEntry): TracedEvent | undefined
}

export function storeEvidence(evidence: Evidence): StoreEvidence {
  const { trace, reportedBy } = evidence
  const writes: Write[] = []
  const claims: Claim[] = []
  const restarts: { event: TracedEvent; had: Entries }[] = []
  const held = new Map<number, Map<string, StoreEntry>>()
  const disks = new Map<number, Map<string, StoreEntry>>()
  const deliveries = new Map<string, TracedEvent>()
  const stored = new Set<string>()
  const latest = new Map<string, StoreEntry>()
  for (const event of trace.events()) {
    const { kind, node, subject } = event
    const disk = getOrCreate(disks, node, () => new Map<string, StoreEntry>())
    if (kind === 'restart') {
      restarts.push({ event, had: new Map(disk) })
      held.delete(node)
    }
    for (const entry of kind === 'message' ? entriesIn(subject) : []) {
      getOrCreate(deliveries, `${node} ${serialize(entry)}`, () => event)
    }
    if (kind === 'command') {
      const { key, value } = subject as { readonly key: string; readonly value: string | null }
      writes.push({ event, key, value, known: disk.get(key) })
    }
    const nodeEntries = getOrCreate(held, node, () => new Map<string, StoreEntry>())
    for (const report of reportedBy(event.number)) {
      const { detail, event: reportType } = report
      if ((reportType !== 'written' && reportType !== 'learned') || !isStoreEntry(detail)) continue
      const entry = detail as StoreEntry
      const { key } = entry
      const copy = `${node} ${serialize(entry)}`
      const isLegitimate = reportType === 'written' ? kind === 'command' : stored.has(copy) || deliveries.has(copy)
      stored.add(copy)
      claims.push({ report, entry, before: nodeEntries.get(key), isLegitimate })
      nodeEntries.set(key, entry)
      disk.set(key, entry)
      const other = latest.get(key)
      if (reportType === 'written' && (other === undefined || isNewer(entry, other))) latest.set(key, entry)
    }
  }
  return {
    ...evidence,
    writes,
    claims,
    restarts,
    held: (node) => held.get(node) ?? new Map(),
    latest,
    firstDelivery: (node, entry) => deliveries.get(`${node} ${serialize(entry)}`),
  }
}

/** Returns the entries that a replica had reported by the end of an event. */
export function findStore({ claims }: StoreEvidence, node: number, event: number): Entries {
  const own = claims.filter(({ report }) => report.node === node && report.cause <= event)
  return new Map(own.map(({ entry }) => [entry.key, entry]))
}

/** Returns the valid entries in a message, if it has any. */
export function entriesIn(message: unknown): readonly StoreEntry[] {
  const { entries } = fieldsOf(message)
  return Array.isArray(entries) ? entries.filter(isStoreEntry) : []
}

/** The lab allows any safe integer as a time, whereas the engine's replicas stop at 2^48. */
export function isEntry(value: unknown): value is StoreEntry {
  const fields = fieldsOf(value)
  return Number.isSafeInteger(fields.time) && isStoreEntry({ ...fields, time: 1 })
}

export function isSame(a: unknown, b: unknown): boolean {
  return a === b || (a !== undefined && b !== undefined && serialize(a) === serialize(b))
}

/** Formats an entry as `coin 3 = "p7" (time 2, writer 5)`, and any other value as it is. */
export function formatEntry(entry: unknown): string {
  if (!isEntry(entry)) return show(entry)
  return `${formatKey(entry.key)} = ${show(entry.value)} (time ${entry.time}, writer ${entry.writer})`
}

export function formatKey(key: string): string {
  return key.trim() === '' ? show(key) : key
}

function serialize(entry: unknown): string {
  const { key, value, time, writer } = fieldsOf(entry)
  return JSON.stringify({ key, value, time, writer })
}

function getOrCreate<K, V>(map: Map<K, V>, key: K, make: () => V): V {
  const found = map.get(key) ?? make()
  map.set(key, found)
  return found
}

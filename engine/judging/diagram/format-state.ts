/** Writes parts of a node's state on one line. */
import { plural } from '../format.ts'
import { isCollection } from '../history/find-item.ts'
import { isSameState } from '../history/read-fields.ts'
import type { StateCollection, StateValue } from '../subject/node-state.ts'
import { shortenIds, truncate } from './labels.ts'

export type Entry = StateCollection['entries'][number]

interface StateFormat {
  /** About how many characters there's room for. */
  readonly length?: number
  /** If a record has any of these properties, its others are left out. */
  readonly properties?: readonly string[]
}

const lineLength = 40
const maxTextLength = 24
/** Longer text is usually an encoded key, which its start identifies. */
const prefixLength = 10
const maxProperties = 8

/** A collection that doesn't fit becomes its size, and a record keeps the properties that fit. */
export function formatState(
  value: StateValue | undefined,
  { length = lineLength, properties = [] }: StateFormat = {},
): string {
  if (!isCollection(value)) return formatScalar(value)
  const { kind, size, entries } = value
  const count = formatSize(value)
  if (size > maxProperties || entries.length < size) return count
  const format = (entry: Entry): string => formatEntry(value, entry, { length: length - 2, properties })
  if (kind !== 'object') {
    const text = entries.map(format).join(', ')
    if (size > 0 && measure(text) + 2 > length) return count
    return kind === 'array' ? `[${text}]` : `{${text}}`
  }
  const wanted = findProperties(value, properties)
  const isWhole = entries.every((entry) => wanted.includes(entry))
  if (wanted.length > 0) return `{${wanted.map(format).join(', ')}${isWhole ? '' : ', …'}}`
  const parts: string[] = []
  for (const part of entries.filter(isReadable).map(format))
    if (measure([...parts, part].join(', ')) + 2 <= length) parts.push(part)
  return `{${(parts.length < size ? [...parts, '…'] : parts).join(', ')}}`
}

/** Searches a record and the records inside it. */
function findProperties(value: StateValue, names: readonly string[]): Entry[] {
  if (!isCollection(value) || value.kind !== 'object') return []
  const found = value.entries.flatMap((entry): Entry[] =>
    names.includes(entry[0] as string) ? [entry] : findProperties(entry[1], names),
  )
  // In a table of similar records, a property means nothing without its key.
  return new Map(found).size === found.length ? found : []
}

/** Writes a member, or a key with as much of its value as is worth reading. */
export function formatEntry(collection: StateCollection, [key, value]: Entry, format: StateFormat): string {
  if (isList(collection)) return formatState(value, format)
  const label = formatKey(collection, key)
  const { length = lineLength } = format
  // A record often repeats the key that it's stored under.
  const rest = isCollection(value) && value.kind === 'object' ? omitIdentity(value, key) : value
  // A nested map's only entry is worth a longer line.
  const isSingleton = isCollection(value) && value.kind === 'map' && value.size === 1
  const text = formatState(rest, { ...format, length: isSingleton ? length : length - measure(label) - 2 })
  if (collection.kind === 'map' && isCollection(rest) && text === formatSize(rest)) return `${label} (with ${text})`
  return isBytes(value) || text === '{…}' ? label : `${label}: ${text}`
}

function formatSize({ size }: StateCollection): string {
  return plural(size, 'entry', 'entries')
}

function omitIdentity(record: StateCollection, key: StateValue): StateCollection {
  const entries = record.entries.filter(([name, value]) => value !== key || (name !== 'id' && name !== 'key'))
  return entries.length === 0
    ? record
    : { ...record, entries, size: record.size - record.entries.length + entries.length }
}

/** Says what differs, as in `added "m0"` or `node 3: deadline 500 → 900`. */
export function describeChanges(before: StateValue, after: StateValue, properties: readonly string[] = []): string {
  if (!isCollection(before) || !isCollection(after) || before.kind !== after.kind) {
    const [old, current] = [before, after].map((value) => formatState(value, { length: lineLength / 2 }))
    return old === current ? 'changed' : `${old} → ${current}`
  }
  const summary = before.size === after.size ? 'changed' : `now ${formatSize(after)}`
  // An entry that's missing from a truncated snapshot may still exist.
  if ([before, after].some(({ size, entries }) => entries.length < size)) return summary
  const wanted = findProperties(after, properties)
  const previous = new Map(findProperties(before, properties))
  const describeProperty = ([key, value]: Entry): string => {
    const old = previous.get(key)
    const change = old === undefined ? formatState(value) : describeChanges(old, value)
    return `${key as string} ${isSameState(old, value) ? `still ${formatState(value)}` : change}`
  }
  if (wanted.length > 0) return wanted.map(describeProperty).join(', ')
  const changes = listChanges(before, after, properties)
  if (changes.length === 0) return summary
  if (changes.length === 1 || measure(changes.join(', ')) <= lineLength) return changes.join(', ')
  return before.size === after.size || changes.length === 2 ? `${changes[0]}, …` : summary
}

function listChanges(before: StateCollection, after: StateCollection, properties: readonly string[]): string[] {
  const old = indexEntries(before)
  const current = indexEntries(after)
  const format = { length: lineLength - 'removed '.length, properties }
  const changes = [...current].flatMap(([id, entry]) => {
    const [key, value] = entry
    const previous = old.get(id)?.[1]
    if (previous === undefined) return `added ${formatEntry(after, entry, format)}`
    if (isSameState(previous, value)) return []
    const separator = isCollection(value) || after.kind === 'map' ? ': ' : ' '
    return (
      formatKey(after, key) + separator + describeChanges(previous, value, properties) + describeGrowth(previous, value)
    )
  })
  for (const [id, [key, value]] of old)
    if (!current.has(id)) changes.push(`removed ${formatEntry(before, [key, value], format)}`)
  return changes
}

/** The size of a nested collection is often what the code compares with a limit or a quorum. */
function describeGrowth(before: StateValue, after: StateValue): string {
  if (!isCollection(before) || !isCollection(after) || after.kind === 'object') return ''
  return before.size > 0 && after.size === before.size + 1 ? ` (now ${after.size})` : ''
}

/** Returns a text's length once the diagram has abbreviated its IDs and named its addresses. */
function measure(text: string): number {
  return shortenIds(text).replace(/\d{10,}/g, 'node 0').length
}

function isReadable([key, value]: Entry): boolean {
  return key !== 'type' && key !== 'payload' && !isBytes(value)
}

function isBytes(value: StateValue): boolean {
  return typeof value === 'object' && value?.kind === 'text' && value.text.startsWith('Uint8Array')
}

function indexEntries(collection: StateCollection): Map<string, Entry> {
  return new Map(collection.entries.map((entry) => [JSON.stringify(entry[isList(collection) ? 1 : 0]), entry]))
}

export function isList({ kind }: StateCollection): boolean {
  return kind === 'array' || kind === 'set'
}

function formatKey({ kind }: StateCollection, key: StateValue): string {
  return kind === 'object' && typeof key === 'string' ? key : formatState(key)
}

function formatScalar(value: Exclude<StateValue, StateCollection> | undefined): string {
  if (typeof value === 'number') return formatNumber(value)
  // A hash stays whole here, because all of a diagram's IDs are abbreviated together.
  if (typeof value === 'string')
    return JSON.stringify(
      value.length <= maxTextLength || shortenIds(value).length <= prefixLength ? value : truncate(value, prefixLength),
    )
  if (typeof value !== 'object' || value === null) return String(value)
  return truncate(value.text.replace(/^Uint8Array\(\d+\) (\w{6}).+/, '$1…'), maxTextLength)
}

/** A large number with a fraction is usually a time, which a diagram's axis rounds too. */
function formatNumber(value: number): string {
  if (Math.abs(value) >= 100) return String(Math.round(value))
  return String(Number(Math.abs(value) < 1 ? value.toPrecision(3) : value.toFixed(2)))
}

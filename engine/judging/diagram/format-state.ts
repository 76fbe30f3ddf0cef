/** Writes parts of a node's state on one line. */
import { isCollection } from '../history/find-item.ts'
import { isSameState } from '../history/read-fields.ts'
import type { StateCollection, StateValue } from '../subject/node-state.ts'
import { truncate } from './labels.ts'

type Entry = StateCollection['entries'][number]

/** Rates how much a part of the state has to do with a failure. 0 means nothing. */
export type Relevance = (part: StateValue) => number

const maxDepth = 3
/** A collection stops listing entries once it has this many characters. */
const targetLength = 44
const maxProperties = 5
const maxTextLength = 36

/** If a collection is too long, its most relevant entries are shown, in their original order. */
export function formatState(value: StateValue | undefined, relevance: Relevance = () => 0, depth = 0): string {
  if (!isCollection(value)) return formatScalar(value)
  const { kind, size, entries } = value
  const rate = ([key, item]: Entry): number => relevance(item) + (isList(value) ? 0 : 2 * relevance(key))
  const isRecord = kind === 'object' && size <= maxProperties
  const texts = new Map<Entry, string>()
  const ranked = depth < maxDepth ? entries.map((entry) => ({ entry, rating: rate(entry) })) : []
  for (const { entry } of ranked.sort((a, b) => b.rating - a.rating)) {
    if (!isRecord && [...texts.values()].join(', ').length >= targetLength) break
    const label = isList(value) ? '' : `${formatKey(value, entry[0])}: `
    texts.set(entry, label + formatState(entry[1], relevance, depth + 1))
  }
  const parts = entries.flatMap((entry) => texts.get(entry) ?? [])
  if (parts.length < size) parts.push(parts.length === 0 ? '…' : `… ${size - parts.length} more`)
  return kind === 'array' ? `[${parts.join(', ')}]` : `{${parts.join(', ')}}`
}

/** Lists what differs, as in `added "m0"` or `node 3 › deadline 500 → 900`. */
export function listChanges(before: StateValue, after: StateValue): string[] {
  if (isSameState(before, after)) return []
  const replaced = [`${formatState(before)} → ${formatState(after)}`]
  if (!isCollection(before) || !isCollection(after) || before.kind !== after.kind) return replaced
  // An entry that's missing from a truncated snapshot may still exist.
  if ([before, after].some(({ size, entries }) => entries.length < size))
    return [before.size === after.size ? 'changed' : `size ${before.size} → ${after.size}`]
  const old = indexEntries(before)
  const current = indexEntries(after)
  const describe = ([key, value]: Entry): string =>
    isList(after) ? formatState(value) : `${formatKey(after, key)}: ${formatState(value)}`
  const changes = [...current].flatMap(([id, entry]) => {
    const previous = old.get(id)
    if (previous === undefined) return `added ${describe(entry)}`
    const inner = listChanges(previous[1], entry[1])
    const separator = isCollection(entry[1]) ? ' › ' : ' '
    return inner.length === 0 ? [] : formatKey(after, entry[0]) + separator + inner.join(', ')
  })
  for (const [id, entry] of old) if (!current.has(id)) changes.push(`removed ${describe(entry)}`)
  return changes.length > 0 ? changes : replaced
}

function indexEntries(collection: StateCollection): Map<string, Entry> {
  return new Map(collection.entries.map((entry) => [JSON.stringify(entry[isList(collection) ? 1 : 0]), entry]))
}

function isList({ kind }: StateCollection): boolean {
  return kind === 'array' || kind === 'set'
}

function formatKey({ kind }: StateCollection, key: StateValue): string {
  return kind === 'object' && typeof key === 'string' ? key : formatState(key)
}

function formatScalar(value: Exclude<StateValue, StateCollection> | undefined): string {
  if (typeof value === 'number') return String(Number(Math.abs(value) < 1 ? value.toPrecision(3) : value.toFixed(2)))
  // A hash stays whole here, because all of a diagram's IDs are abbreviated together.
  if (typeof value === 'string')
    return JSON.stringify(/^[\da-f]{1,64}$/.test(value) ? value : truncate(value, maxTextLength))
  if (typeof value !== 'object' || value === null) return String(value)
  return truncate(value.text.replace(/^Uint8Array\(\d+\) (\w{6}).+/, '$1…'), maxTextLength)
}

/** Looks for an item in a snapshot of a node's state, without knowing how the student has organized it. */
import type { NodeLookup } from '../../core/substitute.ts'
import type { Item } from '../diagram/focus.ts'
import { storageName, type NodeState, type StateCollection, type StateValue } from '../subject/node-state.ts'

/** What one of a node's fields has about an item. */
export interface Holding {
  /** How often the item occurs in the field. */
  readonly count: number
  /** Whether the item is one of the field's own keys or members, as opposed to part of a nested value. */
  readonly isDirect: boolean
  /** What's stored with the item, if it occurs once. */
  readonly value: StateValue | undefined
  /** Whether the snapshot left out part of the field, so that `count` may be too low. */
  readonly isPartial: boolean
}

export type Holdings = ReadonlyMap<string, Holding>

/** @param role The name of the property that has the value, `member` for a key or a member, or '' for a map's value. */
type Matcher = (value: StateValue, role: string) => boolean

/** Returns a holding for each field and module-level variable, and one for the node's storage. */
export function findItem({ fields, variables, storage }: NodeState, item: Item, nodeOf: NodeLookup): Holdings {
  const path = Object.entries(item).map(([noun, wanted]) => createMatcher(noun, wanted, nodeOf))
  const holdings = new Map<string, Holding>()
  for (const [name, value] of [...fields.entries, ...variables.entries, [storageName, storage] as const])
    if (typeof name === 'string') holdings.set(name, searchPath(name, value, path))
  return holdings
}

/** Each matcher searches what's stored with the previous one's match. */
function searchPath(name: string, root: StateValue, [matches, ...rest]: readonly Matcher[]): Holding {
  const outer = searchField(name, root, matches!)
  if (rest.length === 0) return outer
  const inner = searchPath('', outer.value ?? null, rest)
  return { ...inner, isPartial: outer.isPartial || outer.count > 1 }
}

export function createMatcher(noun: string, wanted: string | number, nodeOf: NodeLookup): Matcher {
  if (noun === 'node')
    return (value) => splitKey(value).some((part) => /^\d{8,}$/.test(part) && nodeOf(Number(part)) === wanted)
  if (typeof wanted === 'string') return (value) => value === wanted || splitKey(value).includes(wanted)
  // A number could just as well be a counter or a time, so it only counts where an identifier would be.
  const roles = ['member', 'id', 'index', noun]
  return (value, role) => roles.includes(role) && (value === wanted || value === String(wanted))
}

/** Splits a composite key, such as `entry/7`, and separates a byte array's digits from its type. */
function splitKey(value: StateValue): string[] {
  if (typeof value !== 'object' || value === null) return String(value).split(/[/:|,]/)
  return value.kind === 'text' ? value.text.split(' ') : []
}

function searchField(name: string, root: StateValue, matches: Matcher): Holding {
  const found: { readonly depth: number; readonly value?: StateValue }[] = []
  let isPartial = false
  const visit = (collection: StateCollection, depth: number): void => {
    const { kind, size, entries } = collection
    const isList = kind === 'array' || kind === 'set'
    if (entries.length < size) isPartial = true
    for (const [key, value] of entries) {
      if (!isList && matches(key, 'member')) found.push({ depth, value })
      else if (isCollection(value)) visit(value, depth + 1)
      else if (kind !== 'object' && matches(value, isList ? 'member' : '')) found.push({ depth })
      else if (kind === 'object' && matches(value, key as string)) found.push({ depth, value: collection })
    }
  }
  if (isCollection(root)) visit(root, 0)
  else if (matches(root, name.replace('#', ''))) found.push({ depth: 0 })
  const value = found.length === 1 ? found[0]!.value : undefined
  return { count: found.length, isDirect: found.some(({ depth }) => depth === 0), value, isPartial }
}

export function isCollection(value: StateValue | undefined): value is StateCollection {
  return typeof value === 'object' && value !== null && value.kind !== 'text'
}

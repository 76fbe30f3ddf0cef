/** Recognizes the messages, reports, and timers that are about one item, such as block 3, in any protocol. */
import { firstDifference, type Data } from '../../core/data.ts'
import type { Item } from '../diagram/focus.ts'
import { findIdField } from '../diagram/labels.ts'
import { fieldsOf, type AnyFields } from '../queries.ts'

/** Whether a value has some of an item's fields, and contradicts none. Everything is about an item with no fields. */
export function isAbout(value: unknown, item: AnyFields): boolean {
  const matches = Object.entries(item).flatMap(([name, wanted]) => {
    const found = findValues(value, name)
    return found.length === 0 ? [] : found.some((each) => firstDifference(wanted, each) === undefined)
  })
  return matches.length === 0 ? Object.keys(item).length === 0 : !matches.includes(false)
}

/** Looks at any depth, and also in a list with the plural name, so that `block` finds `blocks: [3, 4]`. */
function findValues(value: unknown, name: string): (Data | undefined)[] {
  if (ArrayBuffer.isView(value)) return []
  return Object.entries(fieldsOf(value)).flatMap(([key, inner]) => {
    if (key === name) return [inner]
    const members = key === `${name}s` && Array.isArray(inner) ? (inner as Data[]) : []
    return [...members, ...findValues(inner, name)]
  })
}

/** Whether a timer's name includes a value, as `block/3` and `b3` include 3, but `block/13` doesn't. */
export function isNamedAfter(timerName: string, value: unknown): boolean {
  if (typeof value === 'string') return timerName.includes(value)
  return timerName.match(/\d+/g)?.includes(String(value)) ?? false
}

/**
 * Returns what to look for in a node's state, or undefined if no single field identifies the item.
 *
 * @param type The noun for an item whose field is just called `id`.
 */
export function toStateItem(item: AnyFields, type = 'id'): Item | undefined {
  const scalars = Object.keys(item).filter((name) => ['string', 'number'].includes(typeof item[name]))
  const name = scalars.length === 1 ? scalars[0] : findIdField(item)
  return name === undefined ? undefined : { [name === 'id' ? type : name]: item[name] as string | number }
}

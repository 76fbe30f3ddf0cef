/** Short labels for messages, reports, and long values. */
import { maxAddress } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import type { Millis } from '../../core/time.ts'
import { unwrap } from '../../measures/why.ts'
import { ms, plural } from '../format.ts'
import { fieldsOf } from '../queries.ts'
import { formatValue } from '../subject/show.ts'
import type { Item } from './focus.ts'

const identifyingFields = ['id', 'key', 'piece', 'index', 'part', 'number', 'name']
const plumbingFields = [
  'requestId',
  'replyTo',
  'sender',
  'payload',
  'signature',
  'nonce',
  'token',
  'circuit',
  'digest',
  'hash',
]
const maxDetails = 2
const maxListed = 4
const secondsFrom: Millis = 100_000

interface Label {
  readonly label: string
  readonly detail?: string
}

type Field = [name: string, value: unknown]

/**
 * Splits a message into its name, such as `rumor m0`, and other fields.
 *
 * @param shown The names of those fields. The default is the first few that are easy to read.
 */
export function labelOf(message: Message | string, shown?: readonly string[]): Label {
  return typeof message === 'string' ? { label: message } : labelFields(unwrap(message), shown)
}

function labelFields(message: Message, shown: readonly string[] | undefined): Label {
  const { type, ...fields } = fieldsOf(message)
  const idField = findIdField(fields)
  const label = truncate(idField === undefined ? brief(type) : `${brief(type)} ${brief(fields[idField])}`, 40)
  const own = Object.entries(fields).filter(([name]) => name !== idField)
  const details = selectFields(own, shown).map((field) => labelField(field, type))
  return details.length === 0 ? { label } : { label, detail: details.join(', ') }
}

function selectFields(own: readonly Field[], shown: readonly string[] | undefined): Field[] {
  if (shown !== undefined) {
    const all = [...own, ...own.flatMap(listNestedFields)]
    return shown.map((wanted) => all.find(([name]) => name === wanted)).filter((field) => field !== undefined)
  }
  // A nested object is too long for an arrow, but its numbers, such as a record's sequence, tell messages apart.
  const readable = own
    .filter(isReadable)
    .flatMap((field) =>
      isRecord(field[1]) ? listNestedFields(field).filter(([, value]) => typeof value === 'number') : [field],
    )
  // An opaque message, such as an onion cell, has only its size to show.
  if (own.length === 1 && isOpaqueBody(own[0]!)) return [...own]
  const scalars = readable.filter(([, value]) => !Array.isArray(value))
  return (scalars.length > 0 ? scalars : readable).slice(0, maxDetails)
}

/** Whether a message has a field, at a depth that its label can show. */
export function hasField(message: Message, name: string): boolean {
  return selectFields(Object.entries(unwrap(message)), [name]).length > 0
}

/** Returns the fields of an object, or of a list's only object. */
function listNestedFields([, value]: Field): Field[] {
  const inner: unknown = Array.isArray(value) && value.length === 1 ? value[0] : value
  return isRecord(inner) ? Object.entries(inner) : []
}

function isOpaqueBody(field: Field): field is [string, Uint8Array] {
  const [name, value] = field
  return name === 'bytes' && value instanceof Uint8Array
}

function isReadable([name, value]: Field): boolean {
  const sample: unknown = Array.isArray(value) ? value[0] : value
  const isHash = typeof sample === 'string' && shortenIds(sample) !== sample
  // In a part, `of` only makes sense right after the part's number.
  return !plumbingFields.includes(name) && name !== 'of' && !ArrayBuffer.isView(sample) && !isHash
}

/** Avoids repeating the message's type, as in `peers, peers [node 2]`. */
function labelField(field: Field, type: unknown): string {
  if (isOpaqueBody(field)) return plural(field[1].length, 'byte')
  const [name, value] = field
  if (Array.isArray(value) && (isRecord(value[0]) || value.length > maxListed))
    return name === type || value.length === 1 ? plural(value.length, 'item') : `${value.length} ${truncate(name, 20)}`
  return name === type || name === 'peer' ? brief(value) : `${truncate(name, 20)} ${brief(value)}`
}

/** Returns the name of the field that says which item a message is about. */
export function findIdField(fields: { readonly [name: string]: unknown }): string | undefined {
  return identifyingFields.find((name) => ['string', 'number'].includes(typeof fields[name]))
}

/** Returns the item that a message, a command, or a report is about. */
export function identifyFields(fields: { readonly [name: string]: unknown }): Item | undefined {
  const name = findIdField(fields)
  return name === undefined ? undefined : { [name]: fields[name] as string | number }
}

function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !ArrayBuffer.isView(value)
}

/** Describes a command or a report on one line. */
export function summaryOf(name: string, fields: unknown, shown?: readonly string[]): string {
  const { peer, piece } = fieldsOf(fields)
  // In `banned 12`, the piece would read as the peer.
  if (shown === undefined && peer !== undefined && piece !== undefined && name !== 'piece')
    return `${truncate(name, 20)} (${brief(peer)}, piece ${brief(piece)})`
  const { label, detail } = labelFields({ ...fieldsOf(fields), type: name }, shown)
  return detail === undefined || (label !== name && shown === undefined) ? label : `${label} (${detail})`
}

export function timerLabel(name: unknown): string {
  return `timer ${quoteTimer(name)}`
}

/** A request's timer is named after its random ID, whose first digits are enough to tell timers apart. */
export function quoteTimer(name: unknown): string {
  return `"${truncate(String(name).replace(/^(request\/\d{4})\d+/, '$1…'), 40)}"`
}

/** Formats a time in the unit that a diagram's axis uses for it. */
export function formatClock(time: Millis): string {
  if (time < secondsFrom) return ms(time < 10 ? time : Math.round(time))
  return time < 10_000_000 ? `${Number((time / 1000).toFixed(1))} s` : `${Number((time / 3_600_000).toFixed(1))} h`
}

/** Like {@link formatClock}, but keeps fractions of a millisecond. */
export function formatTimerTime(time: Millis): string {
  return time < secondsFrom ? ms(time) : formatClock(time)
}

/** Drops a string's quotes, unless it would then look like another type. */
function brief(value: unknown): string {
  if (typeof value === 'string' && /^(?!true$|false$|null$)(?=.*[a-z])[\w/-]+$/i.test(value))
    return truncate(shortenIds(value), 20)
  const isNested = Array.isArray(value) && typeof value[0] === 'object'
  if (isNested) return `(${value.length})`
  const text = formatValue(value, { depth: 1, entriesPerCollection: maxListed, entries: maxListed, characters: 20 })
  return value instanceof Uint8Array ? text.replace(/^\S+ (\w{6})\w+…?/, '$1…') : text
}

/** Matches 8, 16, 20, or 32 bytes, which are the sizes of IDs, keys, and hashes. */
const longHex = /\b(?=\d*[a-f])(?:[\da-f]{16}|[\da-f]{32}|[\da-f]{40}|[\da-f]{64})\b…?/g
const shownDigits = 6

/**
 * Abbreviates long hexadecimal IDs. IDs that start alike also keep the bytes at which they first differ, so different
 * IDs never look the same.
 *
 * @param context All of the text that the reader sees along with `text`.
 */
export function shortenIds(text: string, context = text): string {
  const ids = [...new Set(context.match(longHex))].filter((id) => !id.endsWith('…'))
  return text.replace(longHex, (id) => {
    const prefix = id.slice(0, shownDigits)
    const similar = id.endsWith('…') ? [] : ids.filter((other) => other !== id && other.startsWith(prefix))
    if (similar.some((other) => other.length !== id.length)) return id
    const bytes = similar.map((other) => id.split('').findIndex((digit, i) => digit !== other[i]) >> 1)
    const keepsDigit = (i: number): boolean => i < shownDigits || bytes.includes(i >> 1)
    return id.replace(/./g, (digit, i: number) => (keepsDigit(i) ? digit : '…')).replace(/…+/g, '…')
  })
}

const limits = [maxAddress, Number.MAX_SAFE_INTEGER]

/** Abbreviates integers of 14 to 16 digits, and keeps their last digits so that an off-by-one error stays visible. */
export function shortenNonces(text: string): string {
  return text.replace(/(?<![\w.])(\d{4})\d{8,10}(\d\d)\b/g, (digits, first: string, last: string) =>
    limits.includes(Number(digits)) ? digits : `${first}…${last}`,
  )
}

export function truncate(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1)}…`
}

/** Short labels for messages, reports, and long values. */
import type { Message } from '../../core/data.ts'
import type { Millis } from '../../core/time.ts'
import { ms } from '../format.ts'
import { fieldsOf } from '../queries.ts'
import { formatValue } from '../subject/show.ts'

const identifyingFields = ['id', 'key', 'piece', 'index', 'part', 'number', 'name']
const plumbingFields = ['requestId', 'replyTo', 'sender', 'payload', 'signature']
const maxDetails = 3

/** Splits a message into its name, such as `rumor m0`, and its most informative other fields. */
export function labelOf(message: Message | string): { readonly label: string; readonly detail?: string } {
  if (typeof message === 'string') return { label: message }
  const { type, ...fields } = fieldsOf(unwrap(message))
  const idField = identifyingFields.find((name) => ['string', 'number'].includes(typeof fields[name]))
  const label = truncate(idField === undefined ? brief(type) : `${brief(type)} ${brief(fields[idField])}`, 40)
  const details = Object.entries(fields)
    .filter(([name]) => name !== idField && !plumbingFields.includes(name))
    .slice(0, maxDetails)
    .map(([name, value]) => `${truncate(name, 20)} ${brief(value)}`)
  return details.length === 0 ? { label } : { label, detail: details.join(', ') }
}

/** Returns the message inside an envelope, such as a relay's `circuit-data`, or else the message itself. */
export function unwrap(message: Message): Message {
  const inner = fieldsOf(message)['message']
  return typeof fieldsOf(inner)['type'] === 'string' ? (inner as Message) : message
}

/** Describes a command or a report on one line. */
export function summaryOf(name: string, fields: unknown): string {
  const { label, detail } = labelOf({ ...fieldsOf(fields), type: name })
  return detail === undefined || label !== name ? label : `${label} (${detail})`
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
  if (time < 100_000) return ms(time)
  return time < 10_000_000 ? `${Number((time / 1000).toFixed(1))} s` : `${Number((time / 3_600_000).toFixed(1))} h`
}

/** Drops a string's quotes, unless it would then look like another type. */
function brief(value: unknown): string {
  if (typeof value === 'string' && /^(?!true$|false$|null$)(?=.*[a-z])[\w/-]+$/i.test(value))
    return truncate(shortenIds(value), 20)
  const isNested = Array.isArray(value) && typeof value[0] === 'object'
  if (isNested) return `(${value.length})`
  const text = formatValue(value, { depth: 1, entriesPerCollection: 3, entries: 3, characters: 20 })
  return value instanceof Uint8Array ? text.replace(/^\S+ (\w{6})\w+…?/, '$1…') : text
}

/** Matches 8, 16, 20, or 32 bytes, which are the sizes of IDs, keys, and hashes. */
const longHex = /\b(?=\d*[a-f])(?:[\da-f]{16}|[\da-f]{32}|[\da-f]{40}|[\da-f]{64})\b…?/g
const shownDigits = 6
/** An encoding that a check marks with "(hex)" isn't an ID, so it's shown in full up to this length. */
const maxEncodingDigits = 32

/**
 * Abbreviates long hexadecimal IDs. IDs that start alike also keep the bytes at which they first differ, so different
 * IDs never look the same.
 *
 * @param context All of the text that the reader sees along with `text`.
 */
export function shortenIds(text: string, context = text): string {
  if (/\bat (?:offset|byte) \d/.test(context)) return text // The reader has to count bytes.
  const ids = [...new Set(context.match(longHex))].filter((id) => !id.endsWith('…'))
  return text.replace(longHex, (id) => {
    if (id.length <= maxEncodingDigits && context.includes(`${id} (hex)`)) return id
    const prefix = id.slice(0, shownDigits)
    const similar = id.endsWith('…') ? [] : ids.filter((other) => other !== id && other.startsWith(prefix))
    if (similar.some((other) => other.length !== id.length)) return id
    const bytes = similar.map((other) => id.split('').findIndex((digit, i) => digit !== other[i]) >> 1)
    const keepsDigit = (i: number): boolean => i < shownDigits || bytes.includes(i >> 1)
    return id.replace(/./g, (digit, i: number) => (keepsDigit(i) ? digit : '…')).replace(/…+/g, '…')
  })
}

/** Abbreviates random numbers, and keeps their last digits so that an off-by-one error stays visible. */
export function shortenNonces(text: string, context = text): string {
  const nonces = new Set(context.match(/(?<=\b(?:nonce|token|circuit|requestId|replyTo)[:,]? )\d{12,}/g))
  return text.replace(/\d{12,}/g, (digits) =>
    nonces.has(digits) ? `${digits.slice(0, 4)}…${digits.slice(-2)}` : digits,
  )
}

export function truncate(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1)}…`
}

import type { EventLog, EventName, RawEvent } from './event-log.ts'
import { hasAt } from './name-table.ts'

const encoder = new TextEncoder()
const quote = 0x22
const backslash = 0x5c
const brace = 0x7d
const zero = 0x30
// The literal text before and after the event type's number.
const typePrefix = encoder.encode('{"type":')
const peerIdPrefix = encoder.encode(',"peerID":"')
const timestampPrefix = encoder.encode('","timestamp":')
/** Maps the event type's digit to the literal text that precedes the payload's first value. */
const payloadPrefixes: { readonly [digit: number]: { readonly field: EventName; readonly text: Uint8Array } } = {
  [zero + 2]: payloadPrefix('duplicateMessage', 'messageID'),
  [zero + 3]: payloadPrefix('deliverMessage', 'messageID'),
  [zero + 6]: payloadPrefix('recvRPC', 'receivedFrom'),
  [zero + 7]: payloadPrefix('sendRPC', 'sendTo'),
  [zero + 8]: payloadPrefix('dropRPC', 'sendTo'),
}
const receivedFromPrefix = encoder.encode(',"receivedFrom":"')
const topicPrefix = encoder.encode(',"topic":"')

/**
 * A fast path for the most frequent lines, if they're formatted exactly as go-libp2p-pubsub writes them. It works on
 * bytes, because decoding each line and parsing each RPC's contents would dominate the reading time.
 *
 * Returns undefined for any other line.
 */
export function readEventLine(line: Uint8Array, { peers, messages, topics }: EventLog): RawEvent | undefined {
  const type = payloadPrefixes[line[typePrefix.length]!]
  if (type === undefined || line[line.length - 1] !== brace) return undefined
  const nodeStart = typePrefix.length + 1 + peerIdPrefix.length
  if (!hasAt(line, 0, typePrefix) || !hasAt(line, typePrefix.length + 1, peerIdPrefix)) return undefined
  const nodeEnd = endOfString(line, nodeStart)
  if (nodeEnd < 0 || !hasAt(line, nodeEnd, timestampPrefix)) return undefined
  const timeStart = nodeEnd + timestampPrefix.length
  const timeEnd = endOfDigits(line, timeStart)
  if (timeEnd - timeStart < 10 || !hasAt(line, timeEnd, type.text)) return undefined
  const nameStart = timeEnd + type.text.length
  const nameEnd = endOfString(line, nameStart)
  if (nameEnd < 0) return undefined
  // An RPC starts with a peer ID, and we ignore its contents. Other events start with a message ID, followed by more
  // fields.
  const isRpc = type.field.endsWith('RPC')
  let peerStart = isRpc ? nameStart : 0
  let peerEnd = nameEnd
  let at = nameEnd + 1
  while (!isRpc && line[at] !== brace) {
    const isPeer = hasAt(line, at, receivedFromPrefix)
    if (!isPeer && !hasAt(line, at, topicPrefix)) return undefined
    const start = at + (isPeer ? receivedFromPrefix : topicPrefix).length
    const end = endOfString(line, start)
    if (end < 0) return undefined
    if (!isPeer) topics.ofText(line, start, end)
    else {
      peerStart = start
      peerEnd = end
    }
    at = end + 1
  }
  if (!isRpc && at !== line.length - 2) return undefined
  return {
    field: type.field,
    seconds: parseDigits(line, timeStart, timeEnd - 9),
    nanoseconds: parseDigits(line, timeEnd - 9, timeEnd),
    node: peers.ofText(line, nodeStart, nodeEnd),
    peer: peerStart > 0 ? peers.ofText(line, peerStart, peerEnd) : -1,
    message: isRpc ? -1 : messages.ofText(line, nameStart, nameEnd),
  }
}

function payloadPrefix(field: EventName, name: string): (typeof payloadPrefixes)[number] {
  return { field, text: encoder.encode(`,"${field}":{"${name}":"`) }
}

/** Returns the offset of the closing quote, or -1 if there isn't one or the string contains an escape. */
function endOfString(line: Uint8Array, from: number): number {
  for (let end = from; end < line.length && line[end] !== backslash; end++) if (line[end] === quote) return end
  return -1
}

function endOfDigits(line: Uint8Array, from: number): number {
  let end = from
  while (line[end]! >= zero && line[end]! <= zero + 9) end++
  return end
}

function parseDigits(line: Uint8Array, from: number, to: number): number {
  let number = 0
  for (let i = from; i < to; i++) number = 10 * number + line[i]! - zero
  return number
}

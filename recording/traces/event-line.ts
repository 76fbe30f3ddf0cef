import type { EventLog, EventName, RawEvent } from './event-log.ts'
import { hasAt } from './name-table.ts'

const encoder = new TextEncoder()
const [quote, backslash, brace, zero] = [0x22, 0x5c, 0x7d, 0x30]
/** In front of the type's number, and behind it. */
const [head, node] = [encoder.encode('{"type":'), encoder.encode(',"peerID":"')]
const time = encoder.encode('","timestamp":')
/** By the digit of the type's number: what stands in front of the first name. */
const fields: { readonly [digit: number]: { readonly field: EventName; readonly text: Uint8Array } } = {
  [zero + 2]: beginningOf('duplicateMessage', 'messageID'),
  [zero + 3]: beginningOf('deliverMessage', 'messageID'),
  [zero + 6]: beginningOf('recvRPC', 'receivedFrom'),
  [zero + 7]: beginningOf('sendRPC', 'sendTo'),
  [zero + 8]: beginningOf('dropRPC', 'sendTo'),
}
const [receivedFrom, topicOf] = [encoder.encode(',"receivedFrom":"'), encoder.encode(',"topic":"')]

/**
 * A fast path for the most frequent lines, if they're formatted exactly as go-libp2p-pubsub writes them. It works on
 * bytes, because decoding each line and parsing each RPC's contents would dominate the reading time.
 *
 * Returns undefined for any other line.
 */
export function readEventLine(line: Uint8Array, { peers, messages, topics }: EventLog): RawEvent | undefined {
  const type = fields[line[head.length]!]
  if (type === undefined || line[line.length - 1] !== brace) return undefined
  const nodeStart = head.length + 1 + node.length
  if (!hasAt(line, 0, head) || !hasAt(line, head.length + 1, node)) return undefined
  const nodeEnd = endOfName(line, nodeStart)
  if (nodeEnd < 0 || !hasAt(line, nodeEnd, time)) return undefined
  const timeStart = nodeEnd + time.length
  const timeEnd = endOfDigits(line, timeStart)
  if (timeEnd - timeStart < 10 || !hasAt(line, timeEnd, type.text)) return undefined
  const nameStart = timeEnd + type.text.length
  const nameEnd = endOfName(line, nameStart)
  if (nameEnd < 0) return undefined
  // An RPC names a peer first, and what it carried does not count. The others name a message, and then more.
  const isRpc = type.field.endsWith('RPC')
  let peerStart = isRpc ? nameStart : 0
  let peerEnd = nameEnd
  let at = nameEnd + 1
  while (!isRpc && line[at] !== brace) {
    const isPeer = hasAt(line, at, receivedFrom)
    if (!isPeer && !hasAt(line, at, topicOf)) return undefined
    const start = at + (isPeer ? receivedFrom : topicOf).length
    const end = endOfName(line, start)
    if (end < 0) return undefined
    if (!isPeer) topics.ofText(line, start, end)
    else [peerStart, peerEnd] = [start, end]
    at = end + 1
  }
  if (!isRpc && at !== line.length - 2) return undefined
  return {
    field: type.field,
    seconds: numberIn(line, timeStart, timeEnd - 9),
    nanoseconds: numberIn(line, timeEnd - 9, timeEnd),
    node: peers.ofText(line, nodeStart, nodeEnd),
    peer: peerStart > 0 ? peers.ofText(line, peerStart, peerEnd) : -1,
    message: isRpc ? -1 : messages.ofText(line, nameStart, nameEnd),
  }
}

function beginningOf(field: EventName, name: string): (typeof fields)[number] {
  return { field, text: encoder.encode(`,"${field}":{"${name}":"`) }
}

/** The place of the quote behind a name; -1 if there is none, or if characters in front of it are escaped. */
function endOfName(line: Uint8Array, from: number): number {
  for (let end = from; end < line.length && line[end] !== backslash; end++) if (line[end] === quote) return end
  return -1
}

function endOfDigits(line: Uint8Array, from: number): number {
  let end = from
  while (line[end]! >= zero && line[end]! <= zero + 9) end++
  return end
}

function numberIn(line: Uint8Array, from: number, to: number): number {
  let number = 0
  for (let i = from; i < to; i++) number = 10 * number + line[i]! - zero
  return number
}

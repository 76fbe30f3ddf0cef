/** The messages of multistream-select: https://github.com/libp2p/specs/tree/master/connections */
import { utf8ToBytes } from '../../core/utf8.ts'
import { bytesToAscii, prefixed, type ByteQueue } from './byte-queue.ts'
import { ProtocolViolation } from './pipe.ts'

export const protocolIds = {
  multistream: '/multistream/1.0.0',
  yamux: '/yamux/1.0.0',
  ping: '/ipfs/ping/1.0.0',
  identify: '/ipfs/id/1.0.0',
} as const

/** js-libp2p's limit. */
const maxLineBytes = 1024

/** Encodes a multistream-select message. It adds the varint length and the newline. */
export function encodeLine(text: string): Uint8Array {
  return prefixed(utf8ToBytes(`${text}\n`))
}

/**
 * Removes one multistream-select message, and returns its text without the newline. If the message is incomplete, it
 * removes nothing and returns undefined.
 *
 * @throws `ProtocolViolation` if the message has no newline, or has more than 1,024 bytes
 */
export function takeLine(input: ByteQueue): string | undefined {
  const line = input.takePrefixed()
  const leastLength = line?.length ?? input.length - 1
  if (leastLength > maxLineBytes) throw new ProtocolViolation('a multistream-select message is too long')
  if (line === undefined) return undefined
  const text = bytesToAscii(line)
  if (!text.endsWith('\n')) throw new ProtocolViolation('a multistream-select message has no newline')
  return text.slice(0, -1)
}

/** The protobuf message of identify: https://github.com/libp2p/specs/tree/master/identify */
import { decodeVarint, encodeVarint, maxVarintBytes } from '../../core/varint.ts'
import { concatBytes, utf8ToBytes } from '../../crypto/hash.ts'
import { ByteQueue, bytesToAscii, prefixed } from './byte-queue.ts'

/** What a peer says about itself. Any field can be absent, and addresses are binary multiaddrs. */
export type IdentifyMessage = {
  publicKey?: Uint8Array
  listenAddresses?: Uint8Array[]
  protocols?: string[]
  /** The address at which the sender sees the receiver. */
  observedAddress?: Uint8Array
  agent?: string
  signedRecord?: Uint8Array
}

const fields = { publicKey: 1, listenAddresses: 2, protocols: 3, observedAddress: 4, agent: 6, signedRecord: 8 }
const wireTypes = { varint: 0, fixed64: 1, lengthDelimited: 2, fixed32: 5 }

/** Encodes the message as protobuf, without a length prefix. */
export function encodeIdentify(message: IdentifyMessage): Uint8Array {
  const parts: Uint8Array[] = []
  for (const [name, field] of Object.entries(fields)) {
    for (const value of [message[name as keyof IdentifyMessage] ?? []].flat()) {
      parts.push(encodeVarint((field << 3) | wireTypes.lengthDelimited))
      parts.push(prefixed(typeof value === 'string' ? utf8ToBytes(value) : value))
    }
  }
  return concatBytes(...parts)
}

/**
 * Decodes one message, without its length prefix. The result has only the fields that the message has, so an empty list
 * is absent. Returns undefined if the bytes aren't valid protobuf.
 */
export function decodeIdentify(bytes: Uint8Array): IdentifyMessage | undefined {
  const input = new ByteQueue()
  input.push(bytes)
  const message: IdentifyMessage = {}
  while (input.length > 0) {
    const tag = decodeVarint(input.peek(Math.min(input.length, maxVarintBytes)), 0)
    if ('reason' in tag) return undefined
    input.take(tag.end)
    const wireType = tag.value & 7
    const value = takeValue(input, wireType)
    if (value === undefined) return undefined
    if (wireType === wireTypes.lengthDelimited) addField(message, tag.value >>> 3, value)
  }
  return message
}

function takeValue(input: ByteQueue, wireType: number): Uint8Array | undefined {
  if (wireType === wireTypes.lengthDelimited) return input.takePrefixed()
  let size = 0
  if (wireType === wireTypes.varint) size = input.peek().findIndex((byte) => byte < 128) + 1
  if (wireType === wireTypes.fixed32) size = 4
  if (wireType === wireTypes.fixed64) size = 8
  return size > 0 && size <= input.length ? input.take(size) : undefined
}

function addField(message: IdentifyMessage, field: number, value: Uint8Array): void {
  if (field === fields.publicKey) message.publicKey = value
  if (field === fields.listenAddresses) message.listenAddresses = [...(message.listenAddresses ?? []), value]
  if (field === fields.protocols) message.protocols = [...(message.protocols ?? []), bytesToAscii(value)]
  if (field === fields.observedAddress) message.observedAddress = value
  if (field === fields.agent) message.agent = bytesToAscii(value)
  if (field === fields.signedRecord) message.signedRecord = value
}

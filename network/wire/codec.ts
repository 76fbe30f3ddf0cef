/**
 * The encoding on all real connections: a subset of CBOR (RFC 8949), with a 4-byte big-endian length prefix on byte
 * streams.
 *
 * We reject anything that our encoder wouldn't produce, so a received message always equals the one that was sent. This
 * isn't the RFC's deterministic encoding: object keys keep their order, as in the simulator, and floats take 64 bits.
 */
import { copyData, describe, NotPlainData, type Data, type Message } from '@peerlab/engine'
import { concatBytes } from '@noble/hashes/utils.js'
import { decode, encode, Token, Type, type DecodeOptions, type EncodeOptions } from 'cborg'

/** Matches the engine's size limit for a single value. */
export const maxMessageBytes = 1 << 20

const lengthBytes = 4

/** A frame with no body, used to warm up a stream. It's never delivered as a message. */
export const emptyFrame: Uint8Array = new Uint8Array(lengthBytes)

/** Thrown when the bytes received on a connection aren't a valid message. */
export class MalformedFrame extends Error {
  override readonly name = 'MalformedFrame'
}

/** Like the simulator, throws {@link NotPlainData} for an invalid message. Throws a RangeError if it's too large. */
export function encodeMessage(message: Message, maxBytes = maxMessageBytes): Uint8Array {
  const body = encode(copyMessage(message), encodeOptions)
  if (body.length > maxBytes) {
    throw new RangeError(
      `a message of type ${describe(message.type)} is ${body.length} bytes, but the limit on real connections is ` +
        `${maxBytes}, so split it into smaller messages`,
    )
  }
  return body
}

/** Like {@link encodeMessage}, but for a byte stream. */
export function encodeFrame(message: Message): Uint8Array {
  return withLengthPrefix(encodeMessage(message))
}

export function withLengthPrefix(body: Uint8Array): Uint8Array {
  const frame = new Uint8Array(lengthBytes + body.length)
  new DataView(frame.buffer).setUint32(0, body.length)
  frame.set(body, lengthBytes)
  return frame
}

/** Strips the length prefix. */
export function frameBody(frame: Uint8Array): Uint8Array {
  return frame.subarray(lengthBytes)
}

/** Decodes a frame body. Throws {@link MalformedFrame} for anything that {@link encodeFrame} wouldn't produce. */
export function decodeMessage(body: Uint8Array): Message {
  let message: Message
  let reencoded: Uint8Array
  try {
    message = copyMessage(decodeData(body) as Message)
    reencoded = encode(message, encodeOptions)
  } catch (error) {
    throw new MalformedFrame((error as Error).message, { cause: error })
  }
  // This also catches invalid UTF-8, which decodes to replacement characters.
  if (reencoded.length !== body.length || reencoded.some((byte, i) => byte !== body[i]))
    throw new MalformedFrame("the message isn't canonically encoded")
  return message
}

/** Decodes plain data, without checking its size or that the encoding is canonical. */
export function decodeData(bytes: Uint8Array): Data {
  // A Node.js Buffer would yield byte strings that share its memory.
  const view = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)
  return mapsToObjects(decode(view, decodeOptions))
}

/** Reassembles frame bodies from a byte stream, regardless of chunk boundaries. */
export class FrameReader {
  readonly #maxBytes: number
  #buffer: Uint8Array = new Uint8Array(0)

  constructor(maxBytes = maxMessageBytes) {
    this.#maxBytes = maxBytes
  }

  /**
   * Yields every body that this chunk completes. Throws {@link MalformedFrame} if a length exceeds the limit. The
   * framing can't recover from that, so the caller has to drop the stream.
   */
  *push(chunk: Uint8Array): Generator<Uint8Array> {
    this.#buffer = this.#buffer.length === 0 ? chunk : concatBytes(this.#buffer, chunk)
    while (this.#buffer.length >= lengthBytes) {
      const { buffer, byteOffset } = this.#buffer
      const length = new DataView(buffer, byteOffset).getUint32(0)
      if (length > this.#maxBytes) {
        throw new MalformedFrame(`a frame of ${length} bytes exceeds the limit of ${this.#maxBytes}`)
      }
      const end = lengthBytes + length
      if (this.#buffer.length < end) return
      const body = this.#buffer.subarray(lengthBytes, end)
      this.#buffer = this.#buffer.subarray(end)
      yield body
    }
  }
}

/** Validates and copies a message by the simulator's rules. The encoder additionally rejects lone surrogates. */
function copyMessage(message: Message): Message {
  const copy = copyData(message, 'message')
  if (typeof (copy as Partial<Message> | null)?.type === 'string') return copy
  throw new NotPlainData(`message must be an object with a string type, but got ${describe(message)}`)
}

const encodeOptions: EncodeOptions = {
  float64: true,
  mapSorter: () => 0,
  typeEncoders: {
    // -0 is the only integer that a CBOR integer can't represent.
    number: (value: number) => (Object.is(value, -0) ? new Token(Type.float, -0) : null),
    string: (value: string) => {
      if (value.isWellFormed()) return null
      throw new NotPlainData(
        `message contains ${describe(value)}, which has a lone surrogate and can't be encoded as UTF-8`,
      )
    },
  },
}

const decodeOptions: DecodeOptions = {
  strict: true,
  allowIndefinite: false,
  allowUndefined: false,
  allowInfinity: false,
  allowNaN: false,
  allowBigInt: false,
  rejectDuplicateMapKeys: true,
  // Decoding to objects would treat __proto__ specially and coerce numeric keys to strings.
  useMaps: true,
}

function mapsToObjects(value: unknown): Data {
  if (Array.isArray(value)) return value.map(mapsToObjects)
  if (!(value instanceof Map)) return value as Data
  const result: { [key: string]: Data } = {}
  for (const [key, item] of value as Map<unknown, unknown>) {
    if (typeof key !== 'string') throw new MalformedFrame(`keys must be strings, but got ${describe(key)}`)
    if (key === '__proto__') throw new MalformedFrame("__proto__ isn't allowed as a key")
    result[key] = mapsToObjects(item)
  }
  return result
}

import { bytesToHex } from '../../crypto/hash.ts'
import { ByteQueue } from '../../layers/wire/byte-queue.ts'
import { decodeIdentify } from '../../layers/wire/identify.ts'
import { protocolIds, takeLine } from '../../layers/wire/multistream.ts'
import { ProtocolViolation } from '../../layers/wire/pipe.ts'
import { frameFlags, frameTypes, type YamuxFrame } from '../../layers/wire/yamux.ts'
import { readFrames } from './session.ts'

export interface DecodedEntry {
  /** Absent before Yamux starts, and for bytes that can't be decoded. */
  readonly frame?: YamuxFrame
  /** The messages that this entry completes, in printable ASCII. */
  readonly contents: readonly string[]
}

interface Channel {
  readonly input: ByteQueue
  protocol?: string
}

export const pingBytes = 32

/** Decodes what one side of a connection sends, for people to read. */
export class ConversationDecoder {
  readonly #connection: Channel = { input: new ByteQueue() }
  readonly #streams = new Map<number, Channel>()

  /** Returns the entries that this chunk completes. Invalid bytes become an entry too. */
  push(chunk: Uint8Array): DecodedEntry[] {
    const connection = this.#connection
    const entries: DecodedEntry[] = []
    connection.input.push(chunk)
    try {
      const contents = takeMessages(connection)
      if (contents.length > 0) entries.push({ contents })
      if (connection.protocol === protocolIds.yamux)
        readFrames(connection.input, (frame) => entries.push({ frame, contents: this.#describe(frame) }))
    } catch (error) {
      if (!(error instanceof ProtocolViolation)) throw error
      connection.input.take()
      entries.push({ contents: [`undecodable: ${error.message}`] })
    }
    return entries
  }

  #describe({ type, flags, id, length, body }: YamuxFrame): string[] {
    if (type === frameTypes.PING) return ['keep-alive']
    if (type === frameTypes.GO_AWAY || flags & frameFlags.RST) return [`code ${length}`]
    if (type === frameTypes.WINDOW_UPDATE) return length > 0 ? [`${length} bytes of credit`] : []
    const stream = this.#streams.get(id) ?? { input: new ByteQueue() }
    this.#streams.set(id, stream)
    stream.input.push(body)
    const contents = takeMessages(stream)
    return contents.length === 0 && length > 0 ? [`${length} bytes of an incomplete message`] : contents
  }
}

function takeMessages(channel: Channel): string[] {
  const texts: string[] = []
  for (let text = takeMessage(channel); text !== undefined; text = takeMessage(channel))
    texts.push(text.replace(/[^ -~]/g, '?'))
  return texts
}

function takeMessage(channel: Channel): string | undefined {
  const { input, protocol } = channel
  if (protocol === protocolIds.yamux) return undefined
  if (protocol === protocolIds.ping)
    return input.length < pingBytes ? undefined : `ping ${bytesToHex(input.take(pingBytes)).slice(0, 8)}`
  if (protocol === protocolIds.identify) {
    const bytes = input.takePrefixed()
    return bytes && describeIdentify(bytes)
  }
  const line = takeLine(input)
  if (line !== undefined) channel.protocol = line
  return line
}

function describeIdentify(bytes: Uint8Array): string {
  const message = decodeIdentify(bytes)
  if (message === undefined) return 'invalid protobuf'
  const count = message.protocols?.length ?? 0
  return `identify: ${message.publicKey ? 'key' : 'no key'}, ${count} ${count === 1 ? 'protocol' : 'protocols'}`
}

/** Returns the whole frames at the start of the bytes. Throws a `ProtocolViolation` at an invalid header. */
export function decodeFrames(bytes: Uint8Array): YamuxFrame[] {
  const frames: YamuxFrame[] = []
  const input = new ByteQueue()
  input.push(bytes)
  readFrames(input, (frame) => frames.push(frame))
  return frames
}

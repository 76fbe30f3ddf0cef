import { ByteQueue } from '../../layers/wire/byte-queue.ts'
import type { YamuxLink } from '../../layers/wire/layers.ts'
import { Pipe, ProtocolViolation } from '../../layers/wire/pipe.ts'
import { frameFlags, frameTypes, headerBytes, initialWindow, type YamuxFrame } from '../../layers/wire/yamux.ts'

export const maxInboundStreams = 32
const maxBodyBytes = 16_384

/** Passes on the whole frames in a queue. Throws a `ProtocolViolation` at an invalid header. */
export function readFrames(input: ByteQueue, onFrame: (frame: YamuxFrame) => void): void {
  while (input.length >= headerBytes) {
    const header = { type: input.uint(1, 1), flags: input.uint(2, 2), id: input.uint(4, 4), length: input.uint(8, 4) }
    const bodyBytes = header.type === frameTypes.DATA ? header.length : 0
    if (input.uint(0, 1) !== 0 || header.type > frameTypes.GO_AWAY || bodyBytes > initialWindow)
      throw new ProtocolViolation('invalid Yamux header')
    if (input.length < headerBytes + bodyBytes) return
    input.take(headerBytes)
    onFrame({ ...header, body: input.take(bodyBytes) })
  }
}

interface Stream {
  readonly id: number
  readonly pipe: Pipe
  readonly unsent: ByteQueue
  /** SYN or ACK, until the stream's first frame has carried it. */
  openingFlag: number
  sendWindow: number
  receiveWindow: number
  hasSentFin: boolean
}

/** A Yamux session that saves frames by putting SYN, ACK, and FIN on its data. */
export class Session {
  readonly streams: Map<number, Stream> = new Map()
  readonly #link: YamuxLink
  #lastId: number

  constructor(link: YamuxLink) {
    this.#link = link
    this.#lastId = link.isDialer ? -1 : 0
  }

  open(): Pipe {
    this.#lastId += 2
    return this.#add(this.#lastId, frameFlags.SYN)
  }

  onFrame({ type, flags, id, length, body }: YamuxFrame): void {
    if (flags & frameFlags.SYN) this.#accept(id)
    const stream = this.streams.get(id)
    if (stream === undefined) return
    if (flags & frameFlags.RST) {
      this.streams.delete(id)
      return stream.pipe.receiveReset()
    }
    if (type === frameTypes.WINDOW_UPDATE) stream.sendWindow += length
    stream.receiveWindow -= body.length
    if (stream.receiveWindow < 0) throw new ProtocolViolation(`stream ${id} exceeded its window`)
    stream.pipe.receive(body)
    if (flags & frameFlags.FIN) stream.pipe.receiveEnd()
    this.#flush(stream)
  }

  #accept(id: number): void {
    const isInbound = (other: number): boolean => (other - this.#lastId) % 2 !== 0
    if (id === 0 || !isInbound(id) || this.streams.has(id)) throw new ProtocolViolation(`can't open stream ${id}`)
    const isFull = [...this.streams.keys()].filter(isInbound).length >= maxInboundStreams
    if (isFull) this.#link.send({ type: frameTypes.DATA, flags: frameFlags.RST, id })
    else this.#link.onStream(this.#add(id, frameFlags.ACK))
  }

  #add(id: number, openingFlag: number): Pipe {
    const unsent = new ByteQueue()
    const pipe = new Pipe({
      onWrite: (bytes) => {
        unsent.push(bytes)
        this.#flush(stream)
      },
      onClose: () => this.#flush(stream),
      onRead: () => this.#returnCredit(stream),
    })
    const windows = { sendWindow: initialWindow, receiveWindow: initialWindow }
    const stream: Stream = { id, pipe, unsent, openingFlag, ...windows, hasSentFin: false }
    this.streams.set(id, stream)
    return pipe
  }

  #flush(stream: Stream): void {
    const { id, pipe, unsent } = stream
    while (!stream.hasSentFin) {
      const body = unsent.take(Math.min(unsent.length, stream.sendWindow, maxBodyBytes))
      stream.hasSentFin = pipe.closed && unsent.length === 0
      if (body.length === 0 && !stream.hasSentFin) return
      const flags = stream.openingFlag | (stream.hasSentFin ? frameFlags.FIN : 0)
      this.#link.send({ type: frameTypes.DATA, flags, id, body })
      stream.sendWindow -= body.length
      stream.openingFlag = 0
    }
    if (pipe.ended) this.streams.delete(id)
  }

  #returnCredit(stream: Stream): void {
    const length = initialWindow - stream.receiveWindow - stream.pipe.input.length
    if (length < initialWindow / 4 || stream.pipe.ended) return
    this.#link.send({ type: frameTypes.WINDOW_UPDATE, flags: stream.openingFlag, id: stream.id, length })
    stream.receiveWindow += length
    stream.openingFlag = 0
  }
}

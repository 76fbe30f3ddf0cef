/**
 * A stream of bytes as TCP sends it: both ends greet each other, then as many segments go at once as the window allows. It
 * begins with ten (RFC 6928) and grows by one with each that arrives (slow start, RFC 5681); what does not fit waits for a
 * round trip.
 *
 * Simplified: each segment is acknowledged at once, nobody concludes anything from gaps, and after a second without news all
 * that is open is sent again, from a window of one.
 */
import type { Address } from '../../core/address.ts'
import { concatBytes } from '../../crypto/hash.ts'
import type { Host } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import { bytesOf, messages, whole, type MessageOf } from '../../layers/shapes.ts'

export interface TcpOptions {
  /** In segments. Default 10. */
  readonly initialWindow?: number
  /** Default 1460: what Ethernet leaves of 1500 bytes. */
  readonly segmentBytes?: number
  /** How long it waits for news. Default 1000 (RFC 6298). */
  readonly timeout?: Millis
}

const tcp = messages({
  syn: {},
  'syn-ack': {},
  segment: { offset: whole(), bytes: bytesOf(1, 65_535) },
  ack: { offset: whole() },
})

export type TcpMessage = MessageOf<typeof tcp.kinds>
export const isTcpMessage = tcp.has

export class TcpStream {
  readonly #host: Host<TcpMessage>
  readonly #peer: Address
  readonly #timer: string
  readonly #timeout: Millis
  readonly #segmentBytes: number
  #window: number
  #isOpen = false
  /** All that was written; how much of it was sent, and how much the peer has. */
  #written = new Uint8Array(0)
  #sent = 0
  #acknowledged = 0
  /** What has arrived, by its place; how much of it without a gap, and how much was read. */
  readonly #segments = new Map<number, Uint8Array>()
  #came = new Uint8Array(0)
  #read = 0
  #reader: { readonly count: number; readonly onRead: (bytes: Uint8Array) => void } | undefined

  constructor(host: Host<TcpMessage>, peer: Address, options: TcpOptions = {}) {
    this.#host = host
    this.#peer = peer
    this.#timer = `tcp/${peer}`
    this.#window = options.initialWindow ?? 10
    this.#segmentBytes = options.segmentBytes ?? 1460
    this.#timeout = options.timeout ?? 1000
  }

  /** Greets the peer. What is written goes as soon as it has answered. */
  open(): void {
    this.#host.send(this.#peer, { type: 'syn' })
    this.#host.setTimer(this.#timer, this.#timeout)
  }

  write(bytes: Uint8Array): void {
    this.#written = concatBytes(this.#written, bytes)
    this.#send()
  }

  /** Calls `onRead` once, when the next `count` bytes are there. */
  read(count: number, onRead: (bytes: Uint8Array) => void): void {
    this.#reader = { count, onRead }
    this.#serveReader()
  }

  onMessage(message: TcpMessage): void {
    if (message.type === 'syn' || message.type === 'syn-ack') {
      if (message.type === 'syn') this.#host.send(this.#peer, { type: 'syn-ack' })
      this.#host.cancelTimer(this.#timer)
      this.#isOpen = true
      this.#send()
    } else if (message.type === 'segment') {
      this.#segments.set(message.offset, message.bytes)
      this.#closeGap()
      this.#host.send(this.#peer, { type: 'ack', offset: this.#came.length })
      this.#serveReader()
    } else if (message.offset > this.#acknowledged && message.offset <= this.#sent) {
      this.#window += Math.ceil((message.offset - this.#acknowledged) / this.#segmentBytes)
      this.#acknowledged = message.offset
      this.#host.cancelTimer(this.#timer)
      this.#send()
    }
  }

  /** True when the timer was this stream's. */
  onTimer(name: string): boolean {
    if (name !== this.#timer) return false
    if (!this.#isOpen) {
      this.open()
    } else {
      this.#window = 1
      this.#sent = this.#acknowledged
      this.#send()
    }
    return true
  }

  #send(): void {
    if (!this.#isOpen) return
    const end = Math.min(this.#written.length, this.#acknowledged + this.#window * this.#segmentBytes)
    while (this.#sent < end) {
      const bytes = this.#written.slice(this.#sent, Math.min(end, this.#sent + this.#segmentBytes))
      this.#host.send(this.#peer, { type: 'segment', offset: this.#sent, bytes })
      this.#sent += bytes.length
    }
    if (this.#sent > this.#acknowledged) this.#host.setTimer(this.#timer, this.#timeout)
  }

  #closeGap(): void {
    for (;;) {
      const next = this.#segments.get(this.#came.length)
      if (next === undefined) return
      this.#segments.delete(this.#came.length)
      this.#came = concatBytes(this.#came, next)
    }
  }

  #serveReader(): void {
    if (this.#reader === undefined || this.#came.length - this.#read < this.#reader.count) return
    const { count, onRead } = this.#reader
    this.#reader = undefined
    this.#read += count
    onRead(this.#came.slice(this.#read - count, this.#read))
  }
}

/**
 * Sends many streams over one connection to demonstrate head-of-line blocking. Over TCP, all streams share one byte
 * sequence, so a lost packet blocks everything behind it. QUIC orders each stream independently, so a loss blocks only
 * one stream.
 *
 * libp2p/specs, yamux (over TCP, RFC 9293), and RFC 9000, section 2.2 (QUIC streams). To isolate the effect of
 * ordering, both modes detect loss in the same way: by a threshold of three later packets (RFC 6675, and RFC 9002,
 * section 6.1.1) or by a timeout with exponential backoff.
 *
 * Simplifications: each packet carries one frame and is acknowledged individually. Packets are sent at a constant rate,
 * with no handshake, congestion control, or flow control.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { checkInteger, checkNumber } from '../../core/validation.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { maxMillis, type Millis } from '../../core/time.ts'
import { reportMalformed } from '../rumor.ts'
import { isAck, type StreamFrame } from './frames.ts'

export interface StreamSenderOptions {
  readonly type: StreamFrame['type']
  /** The number of streams, 1 to 1000. */
  readonly streams: number
  /** The number of frames per stream, 1 to 10,000. The streams take turns sending one frame each. */
  readonly frames: number
  /** The time between frames. Must be positive. */
  readonly interval: Millis
  /**
   * The retransmission timeout for the oldest unacknowledged frame, which doubles on each retry. Must be positive.
   * Default: 1000.
   */
  readonly timeout?: Millis
}

interface Outstanding {
  readonly frame: StreamFrame
  /** The transmission index, which also counts retransmissions. */
  readonly order: number
}

/** A packet is considered lost once a packet sent this many transmissions later is acknowledged. */
export const packetThreshold = 3
/** The sender gives up after this many consecutive timeouts. */
const maxTimeouts = 6

/** Sends streams to a neighbor. Reports `retransmitted` for each resent frame, and `failed` when it gives up. */
export class StreamSender implements Protocol<StreamFrame> {
  readonly #host: Host<StreamFrame>
  readonly #options: Required<StreamSenderOptions>
  #connection = 0
  #framesSent = 0
  #nextNumber = 0
  #order = 0
  #timeouts = 0
  /** Unacknowledged frames, keyed by number, in transmission order. */
  readonly #outstanding = new Map<number, Outstanding>()

  constructor(host: Host, options: StreamSenderOptions) {
    this.#host = host
    this.#options = { timeout: 1000, ...options }
    checkInteger('streams', options.streams, { min: 1, max: 1000 })
    checkInteger('frames', options.frames, { min: 1, max: 10_000 })
    checkNumber('interval', options.interval, { min: 0.001, max: maxMillis })
    checkNumber('timeout', this.#options.timeout, { min: 0.001, max: maxMillis / (1 << maxTimeouts) })
  }

  onStart(): void {
    this.#connection = this.#host.random.next() * 2 ** 53
    this.#framesSent = 0
    this.#nextNumber = 0
    this.#order = 0
    this.#timeouts = 0
    this.#outstanding.clear()
    this.#host.setTimer('frame', 0)
  }

  onMessage(_from: Address, message: Message): void {
    if (!isAck(message)) return reportMalformed(this.#host, message)
    if (message.connection !== this.#connection) return
    // The receiver lost its state, so start over with a new connection.
    if (message.type === 'reset') return this.onStart()
    const acknowledged = this.#outstanding.get(message.number)
    if (acknowledged === undefined) return
    this.#outstanding.delete(message.number)
    this.#timeouts = 0
    for (const [number, { frame, order }] of [...this.#outstanding]) {
      if (order + packetThreshold <= acknowledged.order) this.#retransmit(number, frame)
    }
    this.#resetRetransmitTimer()
  }

  onTimer(name: string): void {
    if (name === 'frame') return this.#sendNextFrame()
    if (++this.#timeouts > maxTimeouts) return this.#host.report('failed', { left: this.#outstanding.size })
    const [oldest] = this.#outstanding
    if (oldest !== undefined) this.#retransmit(oldest[0], oldest[1].frame)
    this.#resetRetransmitTimer()
  }

  #sendNextFrame(): void {
    const { streams, frames, interval, type } = this.#options
    const stream = this.#framesSent % streams
    const index = Math.floor(this.#framesSent / streams)
    const isLast = index === frames - 1
    const flag = index === 0 ? (isLast ? 'SYN FIN' : 'SYN') : isLast ? 'FIN' : ''
    this.#framesSent++
    this.#transmit({ type, connection: this.#connection, number: this.#nextNumber++, stream, index, flag })
    if (this.#framesSent < streams * frames) this.#host.setTimer('frame', interval)
    this.#resetRetransmitTimer()
  }

  #retransmit(number: number, frame: StreamFrame): void {
    this.#outstanding.delete(number)
    this.#host.report('retransmitted', { stream: frame.stream, index: frame.index })
    this.#transmit(frame.type === 'segment' ? frame : { ...frame, number: this.#nextNumber++ })
  }

  #transmit(frame: StreamFrame): void {
    this.#outstanding.set(frame.number, { frame, order: this.#order++ })
    for (const peer of Array.from(this.#host.neighbors)) this.#host.send(peer, frame)
  }

  #resetRetransmitTimer(): void {
    if (this.#outstanding.size === 0) this.#host.cancelTimer('again')
    else this.#host.setTimer('again', this.#options.timeout * (1 << this.#timeouts))
  }
}

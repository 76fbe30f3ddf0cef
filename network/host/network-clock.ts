import type { Millis } from '@peerlab/engine'

/** The network's time at some Unix time. Both are in milliseconds. */
export type ClockReading = { readonly time: Millis; readonly unixMs: number }

/** The wall clock and the monotonic clock may disagree by this much before we conclude that the former was set back. */
const toleranceMs = 100

/**
 * Counts the milliseconds since the genesis block. It follows the wall clock forward, because the nodes' clocks keep
 * running while the host is asleep or down. It never follows it backward, because validators would then sign nothing
 * until the last block's slot came around again.
 */
export class NetworkClock {
  #time: Millis
  #genesisUnixMs: number
  #readAt = performance.now()

  constructor({ time, unixMs }: ClockReading) {
    this.#time = time
    this.#genesisUnixMs = unixMs - time
  }

  now(): Millis {
    const readAt = performance.now()
    const unixMs = Date.now()
    const expected = this.#time + Math.floor(readAt - this.#readAt)
    if (unixMs - this.#genesisUnixMs < expected - toleranceMs) this.#genesisUnixMs = unixMs - expected
    this.#readAt = readAt
    this.#time = Math.max(this.#time, unixMs - this.#genesisUnixMs)
    return this.#time
  }

  /** Save this to resume after a restart. */
  read(): ClockReading {
    return { time: this.now(), unixMs: Date.now() }
  }
}

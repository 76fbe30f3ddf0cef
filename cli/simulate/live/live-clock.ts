import type { Millis } from '@peerlab/engine'

/** The clock of the nodes: the real one, or one that runs a whole number of times as fast. */
export class LiveClock {
  readonly speed: number
  #origin: Millis = performance.now()

  constructor(speed = 1) {
    this.speed = speed
  }

  /** Time 0 is now. */
  begin(): void {
    this.#origin = performance.now()
  }

  /** In ms and whole microseconds; never goes back. */
  get now(): Millis {
    return Math.round((performance.now() - this.#origin) * this.speed * 1000) / 1000
  }
}

import type { Address } from '../../core/address.ts'
import type { Millis } from '../../core/time.ts'

interface Backoff {
  readonly since: Millis
  readonly until: Millis
}

/** Tracks, per topic, the period after a PRUNE during which neither side may graft the other. */
export class Backoffs {
  readonly #slackMs: Millis
  readonly #topics = new Map<string, Map<Address, Backoff>>()

  /** @param slack extra time to wait before grafting, because the peer started its backoff timer at a different time */
  constructor(slack: Millis) {
    this.#slackMs = slack
  }

  /** Restarts the backoff at `now`. This never shortens an existing backoff. */
  add(topic: string, peer: Address, now: Millis, duration: Millis): void {
    let peers = this.#topics.get(topic)
    if (peers === undefined) {
      peers = new Map<Address, Backoff>()
      this.#topics.set(topic, peers)
    }
    const until = Math.max(now + duration, peers.get(peer)?.until ?? 0)
    peers.set(peer, { since: now, until })
  }

  /** Returns the start time of the peer's active backoff, or undefined if there is none. */
  runningSince(topic: string, peer: Address, now: Millis): Millis | undefined {
    const backoff = this.#topics.get(topic)?.get(peer)
    return backoff !== undefined && now < backoff.until ? backoff.since : undefined
  }

  /** Returns true if the backoff and the slack have both elapsed. */
  allowsGraft(topic: string, peer: Address, now: Millis): boolean {
    const backoff = this.#topics.get(topic)?.get(peer)
    return backoff === undefined || now >= backoff.until + this.#slackMs
  }

  /** Removes expired backoffs. */
  expire(now: Millis): void {
    for (const [topic, peers] of this.#topics) {
      for (const [peer, { until }] of peers) if (until + this.#slackMs <= now) peers.delete(peer)
      if (peers.size === 0) this.#topics.delete(topic)
    }
  }
}

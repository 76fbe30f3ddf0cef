import { Tween } from '@peerlab/ui/figures'

export const hosts = ['you', 'friend'] as const
export type PhotoHost = (typeof hosts)[number]

/** The first two are IPFS's constants. A real cache lasts until garbage collection. */
export const recordHours = 48
const republishHours = 22
const cacheHours = 12

/** A photo on IPFS, from 30 hours after it was published. */
export class PublishedPhoto extends Tween {
  hour = 30
  /** The hour at which you went offline. */
  closedAt: number | undefined
  /** The hour at which the friend's copy is deleted. A pin makes it infinite. */
  keptUntil = 0
  readonly #announcedAt = { you: republishHours, friend: -Infinity }

  serves(host: PhotoHost): boolean {
    return host === 'you' ? this.closedAt === undefined : this.hour < this.keptUntil
  }

  /** Returns the hours until a host's provider record expires, or 0 if it has none. */
  recordLife(host: PhotoHost): number {
    return Math.max(0, this.#announcedAt[host] + recordHours - this.hour)
  }

  toggleLaptop(): void {
    this.closedAt = this.serves('you') ? this.hour : undefined
    if (this.serves('you')) this.#announcedAt.you = this.hour
  }

  /** Returns whether there was a copy for the friend to fetch. */
  fetch(): boolean {
    if (!this.serves('you')) return false
    this.keptUntil = this.hour + cacheHours
    this.#announcedAt.friend = this.hour
    return true
  }

  togglePin(): void {
    this.keptUntil = this.keptUntil === Infinity ? this.hour + cacheHours : Infinity
  }

  wait(hours: number): void {
    for (let i = 0; i < hours; i++) {
      this.hour++
      for (const host of hosts) {
        if (this.serves(host) && this.hour - this.#announcedAt[host] >= republishHours)
          this.#announcedAt[host] = this.hour
      }
    }
  }
}

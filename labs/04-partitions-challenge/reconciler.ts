import type { Address, Host, Message, Protocol } from '@peerlab/engine/lab'

/** The newest write to a key that a replica knows of. */
export type StoreEntry = {
  /** 8 hex digits. */
  readonly key: string
  /** 16 hex digits. */
  readonly value: string
  /**
   * If the replicas have different entries for a key, the one with the higher
   * time is newer. There are no ties.
   */
  readonly time: number
}

/**
 * An example message. Change it, and add as many types to `SyncMessage` as you
 * need.
 */
interface Entries extends Message {
  readonly type: 'entries'
  readonly entries: readonly StoreEntry[]
}

type SyncMessage = Entries

export class Reconciler implements Protocol<SyncMessage> {
  readonly #host: Host<SyncMessage>
  readonly #entries = new Map<string, StoreEntry>()

  constructor(host: Host<SyncMessage>) {
    this.#host = host
  }

  onStart(): void {
    const { storage } = this.#host
    for (const key of storage.keys()) {
      this.#entries.set(key, storage.get(key) as StoreEntry)
    }
    // TODO: Start comparing this.#entries with those of the other replica,
    // this.#host.neighbors[0].
  }

  onMessage(from: Address, message: SyncMessage): void {
    // TODO: Handle your messages, and report each new or newer entry with
    // this.#host.report('learned', { key, value }).
  }

  onTimer(name: string): void {
    // TODO: Recover from lost packets.
  }
}

import type {
  Address,
  Command,
  Host,
  Message,
  Protocol,
} from '@peerlab/engine/lab'

/** A node ID as 8 big-endian bytes. */
export type Id = Uint8Array

export interface Contact {
  readonly id: Id
  readonly address: Address
}

/** Asks this node to find the address of the node whose ID is `target`. */
export interface StartLookup extends Command {
  readonly type: 'lookup'
  readonly target: Id
}

export interface RouterOptions {
  /** This node's ID. */
  readonly id: Id
  /**
   * The initial routing table, with up to 3 contacts per k-bucket. Some of them
   * may be offline.
   */
  readonly contacts: readonly Contact[]
}

/** Formats an ID for use in reports. */
export function toHex(id: Id): string {
  return Array.from(id, (byte) => byte.toString(16).padStart(2, '0')).join('')
}

/**
 * Returns a negative number if `a` is closer to the target than `b`, a positive
 * number if it's farther, or 0.
 */
export function compareDistance(target: Id, a: Id, b: Id): number {
  for (let i = 0; i < target.length; i++) {
    const difference = (a[i]! ^ target[i]!) - (b[i]! ^ target[i]!)
    if (difference !== 0) return difference
  }
  return 0
}

/**
 * An example message. Change it, and add as many types to `RouterMessage` as
 * you need.
 */
interface Find extends Message {
  readonly type: 'find'
  readonly target: Id
}

type RouterMessage = Find

export class PeerRouter implements Protocol<RouterMessage, StartLookup> {
  readonly #host: Host<RouterMessage>
  readonly #options: RouterOptions

  constructor(host: Host<RouterMessage>, options: RouterOptions) {
    this.#host = host
    this.#options = options
  }

  onCommand({ target }: StartLookup): void {
    // TODO: Start looking for the target, using this.#options.contacts.
  }

  onMessage(from: Address, message: RouterMessage): void {
    // TODO: Handle your messages. Once the target has responded, the requester
    // calls this.#host.report('lookup', { target: toHex(target), closest:
    // [address] }).
  }

  onTimer(name: string): void {
    // TODO: Recover from lost packets and offline contacts.
  }
}

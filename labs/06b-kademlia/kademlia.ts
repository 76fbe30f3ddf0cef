import {
  bytesOf,
  isRequest,
  listOf,
  record,
  Requests,
  sizedMessages,
  whole,
  type Address,
  type Command,
  type Host,
  type Message,
  type Millis,
  type Protocol,
  type ReplyMessage,
  type RequestMessage,
} from '@peerlab/engine/lab'

// ── Provided: messages and options ───────────────────────────────────────────

/**
 * A node ID or key as big-endian bytes. All IDs in a network have the same
 * length.
 */
export type Id = Uint8Array

/**
 * A node's ID and address. The same ID at a different address is a different
 * contact.
 */
export interface Contact {
  readonly id: Id
  readonly address: Address
}

/** The command that starts a lookup for the k nodes closest to `target`. */
export interface StartLookup extends Command {
  readonly type: 'lookup'
  readonly target: Id
}

/** A liveness check. */
export interface Ping extends RequestMessage {
  readonly type: 'ping'
  /** The requester's ID. */
  readonly sender: Id
}

/** Requests the contacts closest to `target`. */
export interface FindNode extends RequestMessage {
  readonly type: 'find-node'
  readonly sender: Id
  readonly target: Id
}

/** The reply to a ping. `replyTo` is the ping's `requestId`. */
export interface Pong extends ReplyMessage {
  readonly type: 'pong'
  /** The responder's ID. */
  readonly sender: Id
}

/**
 * The responder's k closest contacts to the target, excluding the requester. A
 * message may carry up to 100.
 */
export interface Nodes extends ReplyMessage {
  readonly type: 'nodes'
  readonly sender: Id
  readonly contacts: readonly Contact[]
}

export type KademliaMessage = Ping | FindNode | Pong | Nodes

/** The request that you pass to `Requests.ask`, which adds the `requestId`. */
export type Question = Omit<Ping, 'requestId'> | Omit<FindNode, 'requestId'>

export interface KademliaOptions {
  /** This node's ID. */
  readonly id: Id
  /**
   * The size of a k-bucket, of your responses, and of a lookup's result. Peers
   * may respond with up to 100 contacts.
   */
  readonly k: number
  /** The maximum number of concurrent requests per lookup. */
  readonly alpha: number
  /**
   * The initial contacts, least recently seen first. There are at most k per
   * bucket.
   */
  readonly contacts: readonly Contact[]
  /** The timeout for each attempt, used by `Requests`. */
  readonly timeout: Millis
  /** The maximum number of times to send a request, used by `Requests`. */
  readonly attempts: number
}

export function sameId(a: Id, b: Id): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i])
}

export function sameContact(a: Contact, b: Contact): boolean {
  return a.address === b.address && sameId(a.id, b.id)
}

/** Formats an ID for use in reports. */
export function toHex(id: Id): string {
  return Array.from(id, (byte) => byte.toString(16).padStart(2, '0')).join('')
}

// ── Your code: XOR distance and the Kademlia node ────────────────────────────

/** Returns the XOR distance between two IDs. */
export function xorDistance(a: Id, b: Id): Uint8Array {
  return new Uint8Array() // TODO
}

/**
 * Returns a negative number if `a` is closer to the target than `b`, a positive
 * number if it's farther, or 0.
 */
export function compareDistance(target: Id, a: Id, b: Id): number {
  return 0 // TODO
}

/**
 * Returns the number of leading bits that two IDs share, which is the k-bucket
 * index.
 */
export function commonPrefixLength(a: Id, b: Id): number {
  return 0 // TODO
}

/** Returns up to `count` contacts, closest to the target first. */
export function closestContacts(
  contacts: readonly Contact[],
  target: Id,
  count: number,
): Contact[] {
  return [] // TODO
}

export class Kademlia implements Protocol<KademliaMessage, StartLookup> {
  readonly #host: Host<KademliaMessage>
  readonly #options: KademliaOptions
  /**
   * Sends requests with retries, and calls you back with the reply or with
   * undefined after a timeout.
   */
  readonly #requests: Requests

  constructor(host: Host<KademliaMessage>, options: KademliaOptions) {
    this.#host = host
    this.#options = options
    this.#requests = new Requests(host, options)
  }

  onStart(): void {
    // TODO: The node starts out knowing options.contacts.
  }

  onCommand({ target }: StartLookup): void {
    // TODO: Find the k nodes closest to the target, and report them.
  }

  onMessage(from: Address, message: KademliaMessage): void {
    // A reply goes to the callback of its request.
    if (this.#requests.onMessage(from, message)) return
    // TODO: Handle ping and find-node.
  }

  onTimer(name: string): void {
    this.#requests.onTimer(name)
  }
}

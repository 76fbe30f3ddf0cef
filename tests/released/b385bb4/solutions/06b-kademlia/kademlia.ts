import {
  isRequest,
  Requests,
  type Address,
  type Command,
  type Host,
  type Message,
  type Millis,
  type Protocol,
  type ReplyMessage,
  type RequestMessage,
} from '@peerlab/engine/lab'

/** A node ID or key as big-endian bytes. All IDs in a network have the same length. */
export type Id = Uint8Array

/** A node's ID and address. The same ID at a different address is a different contact. */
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

/** The responder's k closest contacts to the target, excluding the requester. A message may carry up to 100. */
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
  /** The size of a k-bucket, of your responses, and of a lookup's result. Peers may respond with up to 100 contacts. */
  readonly k: number
  /** The maximum number of concurrent requests per lookup. */
  readonly alpha: number
  /** The initial contacts, least recently seen first. There are at most k per bucket. */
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

/** Returns the XOR distance between two IDs, computed byte by byte. */
export function xorDistance(a: Id, b: Id): Uint8Array {
  return a.map((byte, i) => byte ^ b[i]!)
}

/** Returns a negative number if `a` is closer to the target than `b`, a positive number if it's farther, or 0. */
export function compareDistance(target: Id, a: Id, b: Id): number {
  for (let i = 0; i < target.length; i++) {
    const difference = (a[i]! ^ target[i]!) - (b[i]! ^ target[i]!)
    if (difference !== 0) return difference
  }
  return 0
}

/** Returns the number of leading bits that two IDs share, which is the k-bucket index. */
export function commonPrefixLength(a: Id, b: Id): number {
  const byte = a.findIndex((each, i) => each !== b[i])
  return byte < 0 ? 8 * a.length : 8 * byte + Math.clz32(a[byte]! ^ b[byte]!) - 24
}

/** Returns up to `count` contacts, closest to the target first. */
export function closestContacts(contacts: readonly Contact[], target: Id, count: number): Contact[] {
  return contacts.toSorted((a, b) => compareDistance(target, a.id, b.id)).slice(0, count)
}

/** A contact and its state within one lookup. */
interface Candidate extends Contact {
  state: 'new' | 'pending' | 'answered' | 'failed'
}

export class Kademlia implements Protocol<KademliaMessage, StartLookup> {
  readonly #host: Host<KademliaMessage>
  readonly #options: KademliaOptions
  readonly #requests: Requests
  /** The k-buckets, keyed by common prefix length with our own ID. Each lists its least recently seen contact first. */
  readonly #buckets = new Map<number, Contact[]>()
  /** Addresses with an outstanding liveness check. */
  readonly #pendingPings = new Set<Address>()

  constructor(host: Host<KademliaMessage>, options: KademliaOptions) {
    this.#host = host
    this.#options = options
    this.#requests = new Requests(host, options)
  }

  onStart(): void {
    for (const contact of this.#options.contacts) this.#seen(contact)
  }

  onCommand({ target }: StartLookup): void {
    const { k, alpha } = this.#options
    let candidates: Candidate[] = []
    let isOver = false
    const add = (contacts: readonly Contact[]): void => {
      const isNew = (contact: Contact): boolean => !candidates.some((each) => sameContact(each, contact))
      // Add contacts one at a time, because a response may contain duplicates.
      for (const contact of contacts) {
        if (!this.#isSelf(contact) && isNew(contact)) candidates.push({ ...contact, state: 'new' })
      }
      candidates = closestContacts(candidates, target, Infinity) as Candidate[]
    }
    const advance = (): void => {
      const closest = candidates.filter(({ state }) => state !== 'failed').slice(0, k)
      let inFlight = candidates.filter(({ state }) => state === 'pending').length
      for (const candidate of closest) {
        if (inFlight >= alpha) break
        if (candidate.state !== 'new') continue
        candidate.state = 'pending'
        inFlight++
        this.#ask(candidate, { type: 'find-node', sender: this.#options.id, target }, this.#isNodes, (nodes) => {
          candidate.state = nodes === undefined ? 'failed' : 'answered'
          if (nodes !== undefined) add(nodes.contacts)
          advance()
        })
      }
      if (isOver || !closest.every(({ state }) => state === 'answered')) return
      isOver = true
      this.#host.report('lookup', { target: toHex(target), closest: closest.map(({ address }) => address) })
    }
    add(this.#closest(target, k))
    advance()
  }

  onMessage(from: Address, message: KademliaMessage): void {
    if (this.#requests.onMessage(from, message)) return
    const { id: sender, k } = this.#options
    if (!isRequest(message) || !this.#isId(message.sender)) {
      this.#host.report('malformed', { type: String(message.type) })
    } else if (message.type === 'ping') {
      this.#requests.reply(from, message, { type: 'pong', sender })
    } else if (message.type === 'find-node' && this.#isId(message.target)) {
      const requester = { id: message.sender, address: from }
      const others = this.#closest(message.target, k + 1).filter((contact) => !sameContact(contact, requester))
      this.#requests.reply(from, message, { type: 'nodes', sender, contacts: others.slice(0, k) })
      this.#seen(requester)
    } else {
      this.#host.report('malformed', { type: String(message.type) })
    }
  }

  onTimer(name: string): void {
    this.#requests.onTimer(name)
  }

  /** Records that a contact is alive, and adds it to the routing table if there's room. */
  #seen(contact: Contact): void {
    if (this.#isSelf(contact)) return
    const bucket = this.#bucketOf(contact)
    const at = bucket.findIndex(({ id }) => sameId(id, contact.id))
    const [oldest] = bucket
    if (at >= 0) {
      if (bucket[at]!.address === contact.address) bucket.push(...bucket.splice(at, 1))
    } else if (oldest === undefined || bucket.length < this.#options.k) {
      bucket.push(contact)
    } else if (!this.#pendingPings.has(oldest.address)) {
      this.#pendingPings.add(oldest.address)
      this.#ask(oldest, { type: 'ping', sender: this.#options.id }, this.#isPong, (pong) => {
        this.#pendingPings.delete(oldest.address)
        if (pong === undefined) this.#seen(contact)
      })
    }
  }

  /** Sends a request, and evicts the contact if it times out or responds with the wrong ID. */
  #ask<R extends Pong | Nodes>(
    contact: Contact,
    question: Question,
    isReply: (message: Message) => message is R,
    onDone: (reply: R | undefined) => void,
  ): void {
    this.#requests.ask(contact.address, question, isReply, (reply) => {
      const isAlive = reply !== undefined && sameId(reply.sender, contact.id)
      if (isAlive) this.#seen({ id: contact.id, address: contact.address })
      else this.#forget(contact)
      onDone(isAlive ? reply : undefined)
    })
  }

  #forget(contact: Contact): void {
    const bucket = this.#bucketOf(contact)
    const at = bucket.findIndex((each) => sameContact(each, contact))
    if (at >= 0) bucket.splice(at, 1)
  }

  #bucketOf({ id }: Contact): Contact[] {
    const prefix = commonPrefixLength(this.#options.id, id)
    if (!this.#buckets.has(prefix)) this.#buckets.set(prefix, [])
    return this.#buckets.get(prefix)!
  }

  #closest(target: Id, count: number): Contact[] {
    return closestContacts([...this.#buckets.values()].flat(), target, count)
  }

  #isSelf({ id, address }: Contact): boolean {
    return address === this.#host.address || sameId(id, this.#options.id)
  }

  #isId(value: unknown): value is Id {
    return value instanceof Uint8Array && value.length === this.#options.id.length
  }

  readonly #isPong = (message: Message): message is Pong => {
    return message.type === 'pong' && this.#isId((message as Pong).sender)
  }

  readonly #isNodes = (message: Message): message is Nodes => {
    const { type, sender, contacts } = message as Partial<Nodes>
    if (type !== 'nodes' || !this.#isId(sender) || !Array.isArray(contacts) || contacts.length > 100) return false
    return contacts.every((contact: Partial<Contact> | null) => {
      const address: unknown = contact?.address
      const isAddress = Number.isInteger(address) && (address as number) >= 0 && (address as number) < 2 ** 48
      return this.#isId(contact?.id) && isAddress
    })
  }
}

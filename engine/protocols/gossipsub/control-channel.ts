import type { Address } from '../../core/address.ts'
import type { Host } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import type { Control, GossipSubMessage, Graft, Prune, Subscribe } from './messages.ts'

/** A control message that hasn't been assigned a sequence number yet. */
export type UnnumberedControl = Omit<Subscribe, 'number'> | Omit<Graft, 'number'> | Omit<Prune, 'number'>

interface Unacknowledged {
  readonly message: Control
  /** Time of the first transmission. */
  readonly since: Millis
  /** Number of retransmissions so far. */
  repeats: number
  /** Heartbeats until the next retransmission. */
  wait: number
}

/** We retransmit every `minRetryHeartbeats` for the first `quickRetries` attempts, and then back off exponentially. */
const minRetryHeartbeats = 2
const quickRetries = 16
const maxRetryHeartbeats = 64

/** Limits how much memory one peer can make us use for sequence numbers. */
const maxSubjects = 1000

/**
 * Provides reliable, ordered delivery of SUBSCRIBE, GRAFT, and PRUNE over datagrams, which libp2p gets from its
 * streams. Each message has a sequence number, so an old one never overrides a newer one. Until it's acknowledged or
 * superseded, a message is retransmitted on every second heartbeat at first, and then with exponential backoff.
 *
 * Sequence numbers start at the current time in microseconds, so they keep increasing across restarts. go-libp2p-pubsub
 * seeds its message sequence numbers from the clock too.
 */
export class ControlChannel {
  readonly #host: Host<GossipSubMessage>
  #lastNumber = 0
  /** Keyed by peer and then by subject (the topic list, or one topic's mesh). */
  readonly #unacknowledged = new Map<Address, Map<string, Unacknowledged>>()
  /** The highest sequence number of each peer's SUBSCRIBE messages. */
  readonly #newestSubscribe = new Map<Address, number>()
  /** The same for GRAFT and PRUNE, by peer and then by topic. Most peers send neither, and so don't need a map. */
  readonly #newestMeshChange = new Map<Address, Map<string, number>>()

  constructor(host: Host<GossipSubMessage>) {
    this.#host = host
  }

  /** Returns a sequence number higher than any that this node has used, even before a restart. */
  nextNumber(): number {
    this.#lastNumber = Math.max(this.#lastNumber + 1, Math.round(this.#host.now * 1000))
    return this.#lastNumber
  }

  send(to: Address, unnumbered: UnnumberedControl): void {
    const message: Control = { ...unnumbered, number: this.nextNumber() }
    getOrCreate(this.#unacknowledged, to).set(subjectOf(message), {
      message,
      since: this.#host.now,
      repeats: 0,
      wait: minRetryHeartbeats,
    })
    this.#host.send(to, message)
  }

  /** Acknowledges the message. Returns false if it's a duplicate or a newer message has superseded it. */
  accept(from: Address, message: Control): boolean {
    this.#host.send(from, { type: 'ack', number: message.number })
    if (message.type === 'subscribe') return recordIfNewer(this.#newestSubscribe, from, message.number)
    const newest = getOrCreate(this.#newestMeshChange, from)
    const subjects = newest.size + Number(this.#newestSubscribe.has(from))
    if (subjects >= maxSubjects && !newest.has(message.topic)) return false
    return recordIfNewer(newest, message.topic, message.number)
  }

  onAck(from: Address, number: number): void {
    const waiting = this.#unacknowledged.get(from)
    if (waiting === undefined) return
    for (const [subject, { message }] of waiting) if (message.number === number) waiting.delete(subject)
    if (waiting.size === 0) this.#unacknowledged.delete(from)
  }

  /** Returns the send time of the oldest message that the peer hasn't acknowledged, or undefined if there is none. */
  waitingSince(peer: Address): Millis | undefined {
    const waiting = this.#unacknowledged.get(peer)
    return waiting === undefined ? undefined : Math.min(...Array.from(waiting.values(), ({ since }) => since))
  }

  /** Returns true if the peer hasn't acknowledged our latest topic list. */
  hasUnackedTopics(peer: Address): boolean {
    return this.#unacknowledged.get(peer)?.has('topics') === true
  }

  /** Retransmits the messages that are due. Call this on every heartbeat. */
  retransmit(): void {
    for (const [peer, waiting] of this.#unacknowledged) {
      for (const pending of waiting.values()) {
        if (--pending.wait > 0) continue
        pending.wait =
          ++pending.repeats < quickRetries ? minRetryHeartbeats : retryInterval(pending.repeats - quickRetries)
        this.#host.send(peer, pending.message)
      }
    }
  }

  /** Cancels retransmission of an obsolete GRAFT or PRUNE for a topic. */
  withdraw(peer: Address, topic: string): void {
    const waiting = this.#unacknowledged.get(peer)
    waiting?.delete(meshSubject(topic))
    if (waiting?.size === 0) this.#unacknowledged.delete(peer)
  }

  /** Cancels all pending GRAFT and PRUNE messages. Used when the peer has restarted and lost its mesh state. */
  forgetMesh(peer: Address): void {
    const waiting = this.#unacknowledged.get(peer)
    for (const subject of waiting?.keys() ?? []) if (subject !== 'topics') waiting!.delete(subject)
    if (waiting?.size === 0) this.#unacknowledged.delete(peer)
  }

  forget(peer: Address): void {
    this.#unacknowledged.delete(peer)
    this.#newestSubscribe.delete(peer)
    this.#newestMeshChange.delete(peer)
  }
}

/** Returns the retry interval in heartbeats: 4, 8, 16, and so on, up to the maximum. */
function retryInterval(doublings: number): number {
  return doublings > 4 ? maxRetryHeartbeats : minRetryHeartbeats << (doublings + 1)
}

function recordIfNewer<K>(newest: Map<K, number>, key: K, number: number): boolean {
  if (number <= (newest.get(key) ?? -1)) return false
  newest.set(key, number)
  return true
}

function subjectOf(message: Control): string {
  return message.type === 'subscribe' ? 'topics' : meshSubject(message.topic)
}

function meshSubject(topic: string): string {
  return `mesh ${topic}`
}

function getOrCreate<V>(map: Map<Address, Map<string, V>>, peer: Address): Map<string, V> {
  let inner = map.get(peer)
  if (inner === undefined) {
    inner = new Map<string, V>()
    map.set(peer, inner)
  }
  return inner
}

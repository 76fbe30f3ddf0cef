import type { Address } from '../../core/address.ts'
import type { Host } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import type { ScoreTerms } from './score-terms.ts'
import { checkScoring, type Scoring, type ScoreThresholds } from './scoring.ts'
import { decayed, TopicCounters } from './topic-counters.ts'

interface PeerCounters {
  /** When the counters will be discarded, or undefined while the peer is connected. */
  expires: Millis | undefined
  readonly ip: string | undefined
  penalties: number
  readonly topics: Map<string, TopicCounters>
}

const noThresholds: ScoreThresholds = { gossip: 0, publish: 0, graylist: 0, acceptPx: 0, opportunisticGraft: 0 }

/**
 * Computes peer scores from this node's own observations. Scores are never shared. If scoring is disabled, every score
 * is 0.
 *
 *     score = cap(Σ t (w1 P1 + w2 P2 + w3 P3 + w3b P3b + w4 P4)) + w5 P5 + w6 P6 + w7 P7
 *
 * libp2p/specs, gossipsub v1.1, "The Score Function".
 */
export class PeerScore {
  readonly thresholds: ScoreThresholds
  readonly #host: Host
  readonly #scoring: Scoring | undefined
  readonly #peers = new Map<Address, PeerCounters>()
  readonly #peersAtIp = new Map<string, number>()

  constructor(host: Host, scoring: Scoring | undefined) {
    this.#host = host
    this.#scoring = scoring === undefined ? undefined : checkScoring(scoring)
    this.thresholds = scoring?.thresholds ?? noThresholds
  }

  get isEnabled(): boolean {
    return this.#scoring !== undefined
  }

  /** Returns the peer's score, or 0 if the peer isn't tracked. */
  of(peer: Address): number {
    const scoring = this.#scoring
    const counters = this.#peers.get(peer)
    if (scoring === undefined || counters === undefined) return 0
    let topics = 0
    for (const topic of counters.topics.values()) topics += topic.score
    if (scoring.topicScoreCap > 0) topics = Math.min(topics, scoring.topicScoreCap)
    const { p5, p6, p7 } = this.#globalTerms(peer, counters, scoring)
    return topics + p5 + p6 + p7
  }

  /** Returns the peer's score by term, or undefined if the peer isn't tracked. */
  termsOf(peer: Address): ScoreTerms | undefined {
    const counters = this.#peers.get(peer)
    if (this.#scoring === undefined || counters === undefined) return undefined
    const topics = Object.fromEntries(Array.from(counters.topics, ([topic, { terms }]) => [topic, terms]))
    return { topics, ...this.#globalTerms(peer, counters, this.#scoring), total: this.of(peer) }
  }

  /** Starts tracking a peer that has connected, reusing any retained counters. */
  connect(peer: Address): void {
    if (this.#scoring === undefined) return
    const known = this.#peers.get(peer)
    if (known !== undefined) {
      known.expires = undefined
      return
    }
    const ip = this.#scoring.ipOf?.(peer)
    this.#peers.set(peer, { expires: undefined, ip, penalties: 0, topics: new Map() })
    if (ip !== undefined) this.#peersAtIp.set(ip, this.#peersAt(ip) + 1)
  }

  /** Retains only non-positive scores, so that a peer can't clear its penalties by reconnecting. */
  disconnect(peer: Address): void {
    const counters = this.#peers.get(peer)
    if (counters === undefined) return
    if (this.of(peer) > 0) {
      this.#forget(peer, counters)
      return
    }
    for (const topic of counters.topics.values()) topic.forgetFirstDeliveries()
    counters.expires = this.#host.now + this.#scoring!.retainScore
  }

  /** Returns the peer's counters for a topic, or undefined if the peer or the topic isn't scored. */
  in(topic: string, peer: Address): TopicCounters | undefined {
    const scoring = this.#scoring
    const topics = this.#peers.get(peer)?.topics
    // Topic names are untrusted input, so don't match inherited properties such as `constructor`.
    if (scoring === undefined || topics === undefined || !Object.hasOwn(scoring.topics, topic)) return undefined
    let counters = topics.get(topic)
    if (counters === undefined) {
      counters = new TopicCounters(scoring.topics[topic]!, scoring.keepsDeficitAfterPrune)
      topics.set(topic, counters)
    }
    return counters
  }

  /** Applies a behavior penalty (P7) for a protocol violation. */
  addPenalty(peer: Address, times: number, reason: string): void {
    const counters = this.#peers.get(peer)
    if (counters === undefined) return
    counters.penalties += times
    this.#host.report('penalized', { peer, times, reason })
  }

  /** Call this once per decay interval. A disconnected peer's counters are frozen until they expire. */
  decay(): void {
    if (this.#scoring === undefined) return
    const { decayToZero, behaviourPenaltyDecay } = this.#scoring
    const { now } = this.#host
    for (const [peer, counters] of this.#peers) {
      if (counters.expires === undefined) {
        counters.penalties = decayed(counters.penalties, behaviourPenaltyDecay, decayToZero)
        for (const topic of counters.topics.values()) topic.decay(now, decayToZero)
      } else if (now > counters.expires) {
        this.#forget(peer, counters)
      }
    }
  }

  #globalTerms(peer: Address, counters: PeerCounters, scoring: Scoring): Pick<ScoreTerms, 'p5' | 'p6' | 'p7'> {
    const colocationSurplus = surplus(this.#peersAt(counters.ip), scoring.ipColocationThreshold)
    const penalties = surplus(counters.penalties, scoring.behaviourPenaltyThreshold)
    return {
      p5: scoring.applicationWeight * (scoring.applicationScore?.(peer) ?? 0),
      p6: scoring.ipColocationWeight * colocationSurplus * colocationSurplus,
      p7: scoring.behaviourPenaltyWeight * penalties * penalties,
    }
  }

  #peersAt(ip: string | undefined): number {
    return ip === undefined ? 0 : (this.#peersAtIp.get(ip) ?? 0)
  }

  #forget(peer: Address, { ip }: PeerCounters): void {
    this.#peers.delete(peer)
    if (ip === undefined) return
    const others = this.#peersAt(ip) - 1
    if (others > 0) this.#peersAtIp.set(ip, others)
    else this.#peersAtIp.delete(ip)
  }
}

function surplus(count: number, threshold: number): number {
  return Math.max(0, count - threshold)
}

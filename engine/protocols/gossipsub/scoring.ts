import type { Address } from '../../core/address.ts'
import { checkInteger, checkNumber } from '../../core/validation.ts'
import { maxMillis, type Millis } from '../../core/time.ts'

/** Score thresholds. They must satisfy graylist ≤ publish ≤ gossip ≤ 0 ≤ acceptPx, opportunisticGraft. */
export interface ScoreThresholds {
  /** Below this score, we send the peer no gossip and ignore the gossip it sends. */
  readonly gossip: number
  /** Below this score, we don't send the peer the messages that we publish. */
  readonly publish: number
  /** Below this score, we drop everything that the peer sends. */
  readonly graylist: number
  /** If a PRUNE's sender has at least this score, we dial the peers that it suggests. */
  readonly acceptPx: number
  /** If the mesh's median score falls below this, we graft higher-scoring peers. */
  readonly opportunisticGraft: number
}

/**
 * Scoring parameters for one topic. Each decay is a factor strictly between 0 and 1, applied once per decay interval.
 */
export interface TopicScoring {
  /** The topic's weight relative to other topics (t in the spec). Non-negative. */
  readonly topicWeight: number
  /** w1, non-negative. P1 is the peer's time in the mesh, in whole quanta, up to the cap. */
  readonly timeInMeshWeight: number
  readonly timeInMeshQuantum: Millis
  readonly timeInMeshCap: number
  /** w2, non-negative. P2 is the number of messages that this peer delivered first, up to the cap. */
  readonly firstMessageDeliveriesWeight: number
  readonly firstMessageDeliveriesDecay: number
  readonly firstMessageDeliveriesCap: number
  /**
   * w3, zero or negative. P3 is the square of the peer's delivery deficit below the threshold, and applies once the
   * peer has been in the mesh for longer than the activation time. A delivery counts if it's the first, or if it
   * arrives within the window after the first.
   */
  readonly meshMessageDeliveriesWeight: number
  readonly meshMessageDeliveriesDecay: number
  readonly meshMessageDeliveriesCap: number
  readonly meshMessageDeliveriesThreshold: number
  readonly meshMessageDeliveriesWindow: Millis
  readonly meshMessageDeliveriesActivation: Millis
  /** w3b, zero or negative. P3b accumulates the peer's P3 each time it leaves the mesh. */
  readonly meshFailurePenaltyWeight: number
  readonly meshFailurePenaltyDecay: number
  /** w4, zero or negative. P4 is the square of the number of invalid messages. */
  readonly invalidMessageDeliveriesWeight: number
  readonly invalidMessageDeliveriesDecay: number
}

/**
 * Peer scoring parameters, named as in GossipSub v1.1. The spec has no defaults, because they depend on the
 * application.
 */
export interface Scoring {
  readonly thresholds: ScoreThresholds
  /** Unlisted topics don't affect the score. */
  readonly topics: { readonly [topic: string]: TopicScoring }
  /** Upper bound on the sum of the topic scores. 0 means no limit. */
  readonly topicScoreCap: number
  /** The weight of the application-specific score (w5). Non-negative. */
  readonly applicationWeight: number
  /** P5: the application-specific score. Defaults to 0. */
  readonly applicationScore?: (peer: Address) => number
  /**
   * w6, zero or negative. P6 is the square of the number of peers that share an IP address, in excess of the threshold.
   */
  readonly ipColocationWeight: number
  readonly ipColocationThreshold: number
  /** Returns a peer's IP address. By default, every peer has a different one. */
  readonly ipOf?: (peer: Address) => string
  /**
   * w7, zero or negative. P7 is the square of the penalties in excess of the threshold. Use a threshold of 0 to match
   * the spec.
   */
  readonly behaviourPenaltyWeight: number
  readonly behaviourPenaltyThreshold: number
  readonly behaviourPenaltyDecay: number
  readonly decayInterval: Millis
  /** A counter that decays below this value is set to 0. */
  readonly decayToZero: number
  /** How long to retain a non-positive score after the peer disconnects. */
  readonly retainScore: Millis
  /**
   * If true, P3 still applies after a prune, until the next graft, as in go-libp2p-pubsub. By default it stops at the
   * prune, as in rust-libp2p and js-libp2p.
   */
  readonly keepsDeficitAfterPrune?: boolean
}

/** Throws a RangeError if a value violates the specification, or if a decay factor would make a counter grow. */
export function checkScoring(scoring: Scoring): Scoring {
  const { gossip, publish, graylist, acceptPx, opportunisticGraft } = scoring.thresholds
  checkNumber('thresholds.gossip', gossip, { min: -maxMagnitude, max: 0 })
  checkNumber('thresholds.publish', publish, { min: -maxMagnitude, max: gossip })
  checkNumber('thresholds.graylist', graylist, { min: -maxMagnitude, max: publish })
  checkNumber('thresholds.acceptPx', acceptPx, { min: 0, max: maxMagnitude })
  checkNumber('thresholds.opportunisticGraft', opportunisticGraft, { min: 0, max: maxMagnitude })
  checkFields('', scoring)
  checkInteger('ipColocationThreshold', scoring.ipColocationThreshold, { min: 1, max: maxMagnitude })
  checkNumber('decayInterval', scoring.decayInterval, { min: 0.001, max: maxMillis })
  for (const [topic, topicScoring] of Object.entries(scoring.topics)) {
    checkFields(`topics.${topic}.`, topicScoring)
    checkNumber(`topics.${topic}.timeInMeshQuantum`, topicScoring.timeInMeshQuantum, { min: 0.001, max: maxMillis })
    // A cap below the threshold would penalize every peer permanently.
    const minCap = topicScoring.meshMessageDeliveriesWeight === 0 ? 0 : topicScoring.meshMessageDeliveriesThreshold
    checkNumber(`topics.${topic}.meshMessageDeliveriesCap`, topicScoring.meshMessageDeliveriesCap, {
      min: minCap,
      max: maxMagnitude,
    })
  }
  return scoring
}

const maxMagnitude = 1e12
const penaltyWeights = new Set([
  'meshMessageDeliveriesWeight',
  'meshFailurePenaltyWeight',
  'invalidMessageDeliveriesWeight',
  'ipColocationWeight',
  'behaviourPenaltyWeight',
])

/**
 * Checks that penalty weights aren't positive, decay factors are between 0 and 1, and all other fields are
 * non-negative.
 */
function checkFields(prefix: string, fields: object): void {
  const values = fields as { readonly [name: string]: unknown }
  for (const [name, value] of Object.entries(values)) {
    if (typeof value === 'object' || typeof value === 'function' || name === 'keepsDeficitAfterPrune') continue
    const isInUse = values[name.replace('Decay', 'Weight')] !== 0
    if (penaltyWeights.has(name)) checkNumber(prefix + name, value, { min: -maxMagnitude, max: 0 })
    else if (name.endsWith('Decay') && isInUse) checkNumber(prefix + name, value, { min: 1e-9, max: 1 - 1e-9 })
    else checkNumber(prefix + name, value, { min: 0, max: maxMagnitude })
  }
}

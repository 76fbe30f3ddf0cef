import type { Millis } from '@peerlab/engine'
import type { Scoring, TopicScoring } from '@peerlab/engine/protocols'

const slot: Millis = 12_000
const epoch: Millis = 32 * slot

/**
 * Scoring for Ethereum's beacon block topic, as proposed in https://github.com/ethereum/consensus-specs/pull/2665. That
 * proposal was closed, and clients use other values. With less than one block every 12 seconds, P3 evicts honest peers.
 */
export const proposedBlockScoring: TopicScoring = {
  topicWeight: 0.5,
  timeInMeshWeight: 0.0324,
  timeInMeshQuantum: slot,
  timeInMeshCap: 300,
  firstMessageDeliveriesWeight: 1,
  firstMessageDeliveriesDecay: 0.9928,
  firstMessageDeliveriesCap: 23,
  meshMessageDeliveriesWeight: -0.020408,
  meshMessageDeliveriesDecay: 0.9928,
  meshMessageDeliveriesCap: 139,
  meshMessageDeliveriesThreshold: 35,
  meshMessageDeliveriesWindow: 400,
  meshMessageDeliveriesActivation: 8 * epoch,
  meshFailurePenaltyWeight: -0.02048,
  meshFailurePenaltyDecay: 0.9928,
  invalidMessageDeliveriesWeight: -99,
  invalidMessageDeliveriesDecay: 0.9994,
}

/** Returns the same proposal's parameters for the given topics. */
export function proposedScoring(topics: Scoring['topics']): Scoring {
  return {
    thresholds: { gossip: -4000, publish: -8000, graylist: -16_000, acceptPx: 100, opportunisticGraft: 5 },
    topics,
    topicScoreCap: 32.72,
    applicationWeight: 1,
    ipColocationWeight: -1,
    ipColocationThreshold: 10,
    behaviourPenaltyWeight: -99,
    behaviourPenaltyThreshold: 0,
    behaviourPenaltyDecay: 0.928,
    decayInterval: slot,
    decayToZero: 0.1,
    retainScore: 100 * epoch,
  }
}

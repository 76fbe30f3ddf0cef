/** Times are in ms, and counters decay every 2 s. */
export function topicScores(): object {
  const live = {
    topicWeight: 0.8,
    // P1: time in the mesh
    timeInMeshWeight: 0.04,
    timeInMeshQuantum: 2000,
    timeInMeshCap: 1800,
    // P2: first deliveries
    firstMessageDeliveriesWeight: 1,
    firstMessageDeliveriesDecay: 0.96,
    firstMessageDeliveriesCap: 23,
    // P3: the delivery deficit, squared
    meshMessageDeliveriesWeight: -30,
    meshMessageDeliveriesDecay: 0.92,
    meshMessageDeliveriesThreshold: 1,
    meshMessageDeliveriesCap: 30,
    meshMessageDeliveriesWindow: 2000,
    meshMessageDeliveriesActivation: 48_000,
    // P3b: the squared deficit that the peer had when it was pruned
    meshFailurePenaltyWeight: -0.7,
    meshFailurePenaltyDecay: 0.86,
    // P4: invalid messages, squared
    invalidMessageDeliveriesWeight: -1,
    invalidMessageDeliveriesDecay: 0.99,
  }
  const idle = {
    ...live,
    meshMessageDeliveriesWeight: 0,
    meshFailurePenaltyWeight: 0,
  }
  return { v3: live, v1: idle, v2: idle, v4: idle }
}

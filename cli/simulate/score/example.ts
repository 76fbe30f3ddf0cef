export const exampleConfig = `// Check this file with "npx peerlab score <file>". The values are an illustration, not a recommendation.
{
  "library": "go", // go, rust, or js
  // Messages per second in the whole network, for every topic that nodes join. Use 0 for an idle topic.
  "rates": { "blocks": 0.5 },
  "router": { "D": 8, "Dlo": 6, "Dhi": 12, "heartbeatInterval": "1s" },
  // Findings that you've chosen to live with, and why. They don't affect the exit code.
  "accept": { "trial-slow": "We prune withholders, even though that also prunes very slow peers." },
  "scoreThresholds": {
    "gossipThreshold": -100, // Below this, a peer gets no gossip. Below 0, it's already pruned.
    "publishThreshold": -200, // Below this, it doesn't get the messages that we publish.
    "graylistThreshold": -400, // Below this, we ignore everything that it sends.
    "acceptPXThreshold": 10,
    "opportunisticGraftThreshold": 1
  },
  "scoreParams": {
    "decayInterval": "2s", // Every counter is multiplied by its decay factor this often.
    "decayToZero": 0.01,
    "retainScore": "20m",
    "topicScoreCap": 30,
    // P7: broken IWANT promises and early grafts
    "behaviourPenaltyWeight": -10,
    "behaviourPenaltyThreshold": 6,
    "behaviourPenaltyDecay": 0.9,
    "topics": {
      "blocks": {
        "topicWeight": 1, // For 64 subnets with the same parameters and rate, add "count": 64.
        // P1: time in the mesh
        "timeInMeshWeight": 0.01,
        "timeInMeshQuantum": "2s",
        "timeInMeshCap": 100,
        // P2: messages that the peer delivered first
        "firstMessageDeliveriesWeight": 1,
        "firstMessageDeliveriesDecay": 0.95,
        "firstMessageDeliveriesCap": 10,
        // P3: the square of a mesh peer's deficit below the threshold
        "meshMessageDeliveriesWeight": -100,
        "meshMessageDeliveriesDecay": 0.95,
        "meshMessageDeliveriesCap": 10,
        "meshMessageDeliveriesThreshold": 0.5,
        "meshMessageDeliveriesWindow": "2s",
        "meshMessageDeliveriesActivation": "90s",
        // P3b: the deficit that the peer had when it was pruned
        "meshFailurePenaltyWeight": -100,
        "meshFailurePenaltyDecay": 0.95,
        // P4: the square of the number of invalid messages
        "invalidMessageDeliveriesWeight": -50,
        "invalidMessageDeliveriesDecay": "15m" // A decay can also be the time to fade from 1 to decayToZero.
      }
    }
  }
}
`

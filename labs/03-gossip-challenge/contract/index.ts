import { deriveStream } from '@peerlab/engine'
import {
  act,
  bytesOf,
  challengeContract,
  describeTraffic,
  leavesMessagesAlone,
  sendsToKnown,
} from '@peerlab/engine/judging'
import {
  broadcastEvidence,
  deliversEverywhere,
  deliversInTime,
  deliversOnlyWhatArrived,
  type BroadcastEvidence,
} from './goal.ts'

const size = 30

const crashTimesMs = [3000, 6000]

export const contract = challengeContract<BroadcastEvidence>({
  lab: '03-gossip-challenge',
  class: 'Broadcast',
  network(seed) {
    const crashed = deriveStream(seed, 'crashes').sample([...Array(size).keys()], crashTimesMs.length)
    return {
      scenario: 'gossip',
      seed,
      parameters: {
        style: 'gossip',
        size,
        degree: 4,
        loss: 0.02,
        jitter: 0.2,
        rumors: 36,
        interval: 350,
        bodyBytes: 128,
        duration: 16_000,
        // These settings only affect the gossip lab's protocol, which students can use as a starting point.
        fanout: 3,
        period: 250,
        repairRounds: 16,
      },
      actions: crashed.map((node, i) => act(crashTimesMs[i]!, 'crash', { node })),
    }
  },
  interpret: broadcastEvidence,
  goal: [
    leavesMessagesAlone('a new object for the message that you forward: { ...message }'),
    sendsToKnown,
    deliversOnlyWhatArrived,
    deliversEverywhere,
    deliversInTime({ share: 0.5, deadlineMs: 400 }),
  ],
  search: { runs: 12, safety: [sendsToKnown, deliversOnlyWhatArrived] },
  cost: {
    unit: 'bytes per delivery',
    of: ({ sent, deliveries }) => bytesOf(sent) / deliveries.length,
    explain: ({ sent, deliveries }) => `${deliveries.length} deliveries; ${describeTraffic(sent)}`,
  },
  // Flooding sends just over 3 copies per delivery, so it misses silver even with the smallest possible packets.
  medals: { bronze: 900, silver: 520, gold: 420 },
})

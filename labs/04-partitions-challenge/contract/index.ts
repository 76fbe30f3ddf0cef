import { deriveStream } from '@peerlab/engine'
import { bytesOf, challengeContract, describeTraffic, leavesMessagesAlone } from '@peerlab/engine/judging'
import { converges, learnsOnlyNewest, learnsOnlyWhatArrived, repairEvidence, type RepairEvidence } from './goal.ts'

export const contract = challengeContract<RepairEvidence>({
  lab: '04-partitions-challenge',
  class: 'Reconciler',
  network(seed) {
    const random = deriveStream(seed, 'challenge')
    return {
      scenario: 'reconciliation',
      seed,
      parameters: {
        keys: 1200,
        writes: 24 + random.integer(9),
        healAt: 500 + random.integer(2000),
        loss: 0.1,
        duration: 20_000,
        // This setting only affects the partitions lab's protocol, which students can use as a starting point.
        period: 1500,
      },
    }
  },
  interpret: repairEvidence,
  goal: [
    leavesMessagesAlone('a new object for the message that you send: { ...message }'),
    learnsOnlyNewest,
    learnsOnlyWhatArrived,
    converges,
  ],
  search: { runs: 40, safety: [learnsOnlyNewest, learnsOnlyWhatArrived] },
  cost: {
    unit: 'bytes per repaired write',
    of: ({ sent, repairs }) => bytesOf(sent) / repairs.length,
    explain: ({ sent, repairs }) => `${repairs.length} writes; ${describeTraffic(sent)}`,
  },
  medals: { bronze: 3000, silver: 500, gold: 170 },
})

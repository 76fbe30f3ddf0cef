import { deriveStream } from '@peerlab/engine'
import { act, challengeContract, leavesMessagesAlone, ms } from '@peerlab/engine/judging'
import { mean } from '@peerlab/engine/measures'
import {
  confirmsWithTarget,
  fastestLookups,
  findsTargets,
  lookupEvidence,
  staysWithinBudget,
  type LookupEvidence,
} from './goal.ts'

const size = 128
const offlineCount = 10
const lookupCount = 60
const lookupIntervalMs = 50

export const contract = challengeContract<LookupEvidence>({
  lab: '06b-kademlia-challenge',
  class: 'PeerRouter',
  network(seed) {
    const random = deriveStream(seed, 'challenge')
    const nodes = random.shuffle([...Array(size).keys()])
    const online = nodes.slice(offlineCount)
    // No node is a target twice, so caching a result doesn't help.
    const lookups = online.slice(0, lookupCount).map((key, i) => {
      const node = random.pick(online.filter((other) => other !== key))
      return act((i + 1) * lookupIntervalMs, 'lookup', { node, key, isNode: true })
    })
    return {
      scenario: 'kademlia',
      seed,
      parameters: {
        size,
        k: 3,
        idBytes: 8,
        loss: 0.03,
        lookups: 0,
        duration: 12_000,
        // These settings only affect the Kademlia lab's protocol, which students can use as a starting point.
        alpha: 2,
        timeout: 700,
      },
      actions: [...nodes.slice(0, offlineCount).map((node) => act(0, 'crash', { node })), ...lookups],
    }
  },
  interpret: lookupEvidence,
  goal: [
    leavesMessagesAlone('a new object for the message that you forward: { ...message }'),
    confirmsWithTarget,
    findsTargets,
    staysWithinBudget(3000),
  ],
  search: { runs: 12, safety: [confirmsWithTarget] },
  cost: {
    unit: 'milliseconds of overhead per lookup',
    of(evidence) {
      const counted = fastestLookups(evidence)
      return mean(counted.map(({ overheadMs }) => overheadMs))
    },
    explain(evidence) {
      const counted = fastestLookups(evidence)
      const { command, target, overheadMs } = counted.at(-1)!
      const median = counted[counted.length >> 1]!.overheadMs
      const worst = `node ${command.node} looked up node ${target} at ${ms(command.time)}`
      return `the median was ${ms(median)}, and the worst that counts was ${ms(overheadMs)}, when ${worst}`
    },
  },
  medals: { bronze: 1000, silver: 400, gold: 90 },
})

import { challengeContract, type Challenge, type Contract } from '@peerlab/engine/judging'
import { blamesForgers, describeLongestWait, importsValidBlocks, reachesHead, sparesHonestPeers } from './goal.ts'
import { staysInWindow, syncEvidence, type SyncEvidence } from './goal.ts'

const limits = { window: 256, duration: 90_000 }

const challenge: Challenge<SyncEvidence> = {
  lab: '17-full-node-challenge',
  class: 'ChainSync',
  network(seed) {
    // The length is odd and varies with the seed, so that no fixed range size always ends at the head.
    const blocks = 961 + 2 * (seed % 32)
    return { scenario: 'chain-sync', seed, parameters: { blocks, peerCount: 10, ...limits } }
  },
  interpret: syncEvidence,
  goal: [importsValidBlocks, staysInWindow, sparesHonestPeers, blamesForgers, reachesHead],
  cost: {
    unit: 'seconds to catch up',
    of: ({ progress }) => progress.at(-1)![0] / 1000,
    explain: describeLongestWait,
  },
  medals: { bronze: 60, silver: 12, gold: 7.5 },
}

const latest = challengeContract(challenge)

/** Revision 1 has no impostor to recover from, so its gold allows less time. */
const revision1 = challengeContract({
  ...challenge,
  network: (seed) => ({ scenario: 'chain-sync', seed, parameters: { blocks: 1024, ...limits } }),
  medals: { ...challenge.medals, gold: 6.5 },
})

export const contract: Contract = {
  lab: challenge.lab,
  tasks: (draw) => (draw.revision === 1 ? revision1 : latest).tasks(draw),
}

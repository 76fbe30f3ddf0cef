/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'A Bitcoin payment is final after six confirmations.',
    verdict: 'only under a condition',
    instead:
      'A small attacker is very unlikely to reverse it, but one with 30% of the hash rate succeeds 16% of the time.',
    sources: ['georgiadis-2018'],
    slide: 'confirmations',
    says: 'The Bitcoin white paper underestimates the risk',
    passage: 'The risk falls exponentially, but never to zero',
  },
  {
    claim: 'An attacker needs 51% of the hash rate.',
    verdict: 'wrong',
    instead:
      'A majority guarantees success, but smaller attackers sometimes succeed too, and selfish mining is profitable above a third.',
    sources: ['eyal-2014'],
    slide: 'selfish-threshold',
    says: "selfish mining doesn't need a majority",
    passage: 'With more than half, the lines would drift upward',
  },
  {
    claim: 'Ethereum has miners.',
    verdict: 'outdated',
    instead:
      'Ethereum has used proof of stake since September 2022. Validators that stake ETH propose blocks and vote on them.',
    sources: ['consensus-specs-chain'],
    slide: 'two-thirds',
    says: 'no miners since September 2022',
    passage: 'On Ethereum, every validator votes',
  },
  {
    claim: 'Hyperledger Fabric tolerates Byzantine orderers.',
    verdict: 'only under a condition',
    instead: 'That requires SmartBFT, which has been an option since version 3.0. Raft only tolerates crashes.',
    sources: ['fabric-bft'],
    slide: 'fault-tolerance',
    says: 'Raft tolerates crashes but trusts its leader',
    passage: 'often assumed to be Byzantine fault tolerant',
  },
]

/** The terms that this deck introduces. */
import type { Term } from '../course-module.ts'

export const glossary: readonly Term[] = [
  {
    term: 'attestation',
    meaning: 'An Ethereum validator’s signed vote for the block that it considers the head of the chain.',
  },
  {
    term: 'attestation deadline',
    meaning:
      'The time in an Ethereum slot at which a validator votes even without that slot’s block: four seconds under Fulu, and three from Gloas on.',
  },
  {
    term: 'Fulu',
    meaning:
      'The fork of Ethereum’s consensus protocol that introduced PeerDAS in December 2025. Our simulation of a slot models it.',
  },
  {
    term: 'Gloas',
    meaning:
      'The Ethereum fork after Fulu, in which a builder publishes a block’s transactions separately, with a later deadline than the block’s.',
  },
  {
    term: 'PeerDAS',
    meaning:
      'Ethereum’s data availability sampling scheme, in which blob data is erasure coded into 128 columns and most nodes download only a few.',
  },
  {
    term: 'MEV-Boost',
    meaning:
      'Software that lets an Ethereum proposer auction its block to builders through trusted relays. From Gloas on, builders can also bid in the protocol.',
  },
  {
    term: 'timing game',
    meaning: 'Delaying a block on purpose to collect a higher bid, at the risk of missing the attestation deadline.',
  },
  {
    term: 'home staker',
    meaning: 'Someone who runs a validator on a residential internet connection, where upload bandwidth is scarce.',
  },
  {
    term: 'IDONTWANT',
    meaning:
      'A GossipSub 1.2 control message that tells a peer not to send a message, because the node already has it.',
  },
  {
    term: 'shred',
    meaning: 'A packet-sized piece of a Solana block, which holds either data or erasure coding for other shreds.',
  },
  {
    term: 'golden signals',
    meaning: 'The four metrics to monitor first in any service: latency, traffic, errors, and saturation.',
  },
  {
    term: 'unbounded queue',
    meaning: 'A queue with no size limit, which turns sustained overload into growing latency and memory use.',
  },
  {
    term: 'retry storm',
    meaning: 'A feedback loop in which failures cause retries, and the load from those retries causes more failures.',
  },
  {
    term: 'load shedding',
    meaning: 'Deliberately dropping some work during overload, so that the rest can finish in time.',
  },
]

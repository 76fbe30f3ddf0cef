/** The terms that this module defines. */
import type { Term } from '../course-module.ts'

export const glossary: readonly Term[] = [
  {
    term: 'consensus',
    meaning:
      'The process by which nodes agree on a single order of transactions, even though messages are delayed and some nodes are faulty.',
  },
  {
    term: 'double spend',
    meaning:
      'An attack that spends the same coin in two conflicting transactions, so that two recipients each believe they were paid.',
    also: ['double spending'],
  },
  {
    term: 'proof of work',
    meaning:
      'A block hash that meets a difficulty target. Finding one takes many attempts and verifying it takes one, which makes blocks expensive to produce.',
    also: ['mining', 'PoW'],
  },
  {
    term: 'nonce',
    meaning:
      'A number used only once. In proof of work, it’s the block field that a miner varies while searching for a valid hash.',
  },
  {
    term: 'miner',
    meaning:
      'A node that searches for the next block’s proof of work and earns a reward for each block that it adds to the chain.',
  },
  {
    term: 'mining pool',
    meaning: 'A group of miners that combine their hash rate and share the rewards.',
    also: ['pool'],
  },
  {
    term: 'hash rate',
    meaning:
      'The number of hashes per second that a miner computes. Its share of the network’s hash rate is its expected share of the blocks.',
    also: ['hash power'],
  },
  {
    term: '51% attack',
    meaning:
      'An attack that uses a majority of the hash rate to mine a longer chain and reverse confirmed transactions.',
    also: ['majority attack'],
  },
  {
    term: 'proof of stake',
    meaning:
      'A consensus design that weights block proposals and votes by deposited funds, which validators forfeit if they break the rules.',
    also: ['PoS'],
  },
  {
    term: 'stake',
    meaning: 'The funds that a validator locks up as collateral. They determine its voting weight and can be slashed.',
  },
  { term: 'validator', meaning: 'A node that has deposited stake in order to propose blocks and vote on them.' },
  {
    term: 'equivocation',
    meaning:
      'Sending conflicting messages where the protocol allows only one, such as voting for two different blocks at the same height.',
  },
  {
    term: 'slashing',
    meaning:
      'A penalty that destroys part or all of a validator’s stake for provable misbehavior, such as signing two conflicting votes or blocks.',
  },
  {
    term: 'inactivity leak',
    meaning:
      'Ethereum’s mechanism for restoring finality. While finality is stalled, it drains offline validators’ stake until the rest hold two-thirds.',
  },
  {
    term: 'replica',
    meaning:
      'One of several copies of the same data. In a consensus protocol, it’s a node that maintains the shared log.',
  },
  {
    term: 'quorum',
    meaning:
      'The number of matching votes required for a decision. In BFT protocols, it’s large enough that any two quorums share an honest member.',
  },
  {
    term: 'Byzantine fault tolerance',
    meaning:
      'A protocol’s ability to stay correct when some nodes behave arbitrarily. With unbounded message delays, tolerating f such nodes takes 3f + 1 replicas.',
    also: ['BFT'],
  },
  {
    term: 'PBFT',
    meaning:
      'Practical Byzantine Fault Tolerance, Castro and Liskov’s consensus protocol. It orders requests in three phases: pre-prepare, prepare, and commit.',
  },
  {
    term: 'view change',
    meaning:
      'The procedure that replaces a faulty leader in a BFT protocol while preserving every request that may already have been committed.',
  },
  {
    term: 'smart contract',
    meaning:
      'A deterministic program stored on a blockchain. Every node executes the same calls in the same order and gets the same result.',
  },
  {
    term: 'payment channel',
    meaning:
      'An arrangement in which two parties lock funds on-chain and then pay each other off-chain, settling only the final balance.',
    also: ['Lightning'],
  },
  {
    term: 'rollup',
    meaning:
      'A system that executes transactions off-chain and posts their data and results to a base chain, which can reject an invalid result.',
  },
  {
    term: 'data availability sampling',
    also: ['DAS'],
    meaning:
      'Downloading a few random fragments of a block’s erasure-coded data to verify, with high probability, that all of it was published.',
  },
]

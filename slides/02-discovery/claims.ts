/** Common misconceptions about peer discovery, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: "A peer-to-peer network doesn't need any fixed addresses.",
    verdict: 'wrong',
    instead: 'A new node has to get its first address from somewhere: the client software, DNS, or a person.',
    sources: ['bitcoin-seeds', 'polkadot-chain-spec'],
    slide: 'bootstrapping',
    says: 'No protocol removes this step.',
    passage: 'the first address has to come from somewhere outside the network',
  },
  {
    claim: 'Signed node records keep fake nodes out.',
    verdict: 'wrong',
    instead: 'A signature stops others from altering a record, but anyone can generate a key and sign a new one.',
    sources: ['enr'],
    slide: 'enr',
    says: 'Keys are free: a thousand signed records can be one attacker.',
    passage: 'one attacker can sign a thousand valid records',
  },
  {
    claim: 'In a DHT lookup, the request is forwarded from node to node.',
    verdict: 'only under a condition',
    instead:
      'Kademlia and discv5 lookups are iterative: the requester contacts each node itself. Recursive forwarding is a different design.',
    sources: ['discv5-spec'],
    slide: 'random-lookups',
    says: 'No node forwards the request',
    passage: 'no one forwards the request for you',
  },
]

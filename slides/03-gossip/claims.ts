/** Common misconceptions about gossip, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'Without packet loss, gossip reaches every peer.',
    verdict: 'wrong',
    instead: 'Random choices leave out some peers even then. How many depends on the fanout.',
    sources: ['kermarrec-2003'],
    slide: 'beliefs',
    says: 'Fanout 2 never chose 6 of 60.',
    passage: 'Nothing crashed, and no packet was lost',
  },
  {
    claim: 'TTL is a time in seconds.',
    verdict: 'outdated',
    instead: 'It was defined that way in 1981, but today it counts hops, both in IP and in gossip protocols.',
    sources: ['rfc-791'],
    slide: 'ttl',
    says: 'It counts hops, not seconds.',
    passage: 'it isn’t a time: it’s the number of hops',
  },
  {
    claim: 'GossipSub sends each message to all connected peers.',
    verdict: 'wrong',
    instead: 'It pushes messages to a mesh of about six peers, and announces their IDs to some of the others.',
    sources: ['gossipsub-1.0', 'go-libp2p-pubsub'],
    slide: 'gossipsub-mesh',
    says: 'each peer has about six others in its mesh',
    passage: 'a stable set of about six per topic',
  },
  {
    claim: 'A new block is sent to every node in full.',
    verdict: 'only under a condition',
    instead: 'Bitcoin and Substrate send the header first, and peers request the rest.',
    sources: ['bip-152', 'polkadot-sdk'],
    slide: 'block-relay',
    says: 'The node requests any transactions',
    passage: 'announce a new block’s header to all peers',
  },
  {
    claim: 'Bitcoin blocks are validated by miners.',
    verdict: 'only under a condition',
    instead: "Every full node validates every block, and most full nodes don't mine.",
    sources: ['bitcoin-core', 'decker-2013'],
    slide: 'block-propagation',
    says: 'every full node validates',
    passage: 'Importing it happens at every other node',
  },
]

/** The terms that this deck introduces. */
import type { Term } from '../course-module.ts'

export const glossary: readonly Term[] = [
  {
    term: 'gossip',
    meaning:
      'A way to broadcast in which each peer repeatedly shares new messages with a few others, usually chosen at random.',
    also: ['gossip protocol'],
  },
  {
    term: 'epidemic',
    meaning:
      'A model of gossip in which informed peers infect uninformed ones, so that coverage follows an S-shaped logistic curve.',
    also: ['epidemic protocol'],
  },
  {
    term: 'flooding',
    meaning: 'A broadcast in which each peer forwards a new message to every neighbor except the sender.',
  },
  { term: 'fanout', meaning: 'The number of peers to which a node forwards each new message.' },
  {
    term: 'deduplication',
    meaning:
      'Remembering the IDs of received messages so that duplicates are dropped instead of being delivered or forwarded again.',
    also: ['duplicate'],
  },
  {
    term: 'TTL',
    meaning: 'The number of hops that a message can still travel. Each peer decrements it before forwarding.',
    also: ['time to live', 'hops to live'],
  },
  {
    term: 'push gossip',
    meaning:
      'Gossip in which a peer sends new messages without being asked. It spreads quickly at first but is slow to reach the last peers.',
    also: ['push', 'eager push'],
  },
  {
    term: 'pull gossip',
    meaning:
      'Gossip in which each peer periodically asks others for messages that it is missing. It starts slowly but finishes quickly.',
    also: ['pull'],
  },
  {
    term: 'push-pull',
    meaning: 'Gossip in which two peers exchange their missing messages in both directions during each contact.',
  },
  { term: 'lazy push', meaning: 'Announcing only a message’s ID, and sending the content to peers that request it.' },
  { term: 'residue', meaning: 'The fraction of peers that a message has not reached when the gossip stops.' },
  {
    term: 'GossipSub',
    meaning:
      'The publish-subscribe protocol of libp2p. It pushes each topic’s messages through a mesh and repairs gaps with lazy push.',
  },
  {
    term: 'mesh degree',
    meaning:
      'The number of peers in a node’s mesh, which is the stable set that it pushes a topic’s messages to. GossipSub calls the target D.',
    also: ['mesh'],
  },
  { term: 'GRAFT', meaning: 'The GossipSub control message that adds a link to the meshes of both peers.' },
  { term: 'PRUNE', meaning: 'The GossipSub control message that removes a link from the meshes of both peers.' },
  {
    term: 'IHAVE',
    meaning: 'The GossipSub control message that announces recent message IDs to a peer outside the mesh.',
  },
  { term: 'IWANT', meaning: 'The GossipSub control message that requests announced messages by ID.' },
  {
    term: 'heartbeat',
    meaning: 'A periodic timer. On each heartbeat, a GossipSub node adjusts its mesh and announces recent message IDs.',
  },
  {
    term: 'backoff',
    meaning:
      'A waiting period before an action can be retried. In GossipSub, it stops two peers from grafting each other right after a PRUNE.',
  },
  {
    term: 'stale block',
    meaning: 'A valid block that is not part of the main chain because a competing block at the same height won.',
  },
  { term: 'mempool', meaning: 'A node’s pool of valid transactions that have not been included in a block yet.' },
  {
    term: 'compact block',
    meaning:
      'A block encoding that replaces most transactions with short IDs, which the receiver looks up in its mempool (BIP 152).',
  },
  {
    term: 'Turbine',
    meaning:
      'Solana’s block propagation protocol, which splits a block into shreds and sends each down a stake-weighted tree of validators.',
  },
]

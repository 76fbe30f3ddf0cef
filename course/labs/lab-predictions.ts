/** What a student guesses before each lab. The lab's README repeats the questions, and its intro shows a different run. */
import type { RunSpec } from '@peerlab/engine'
import { act } from '@peerlab/engine/judging'

export interface Prediction {
  /** Guesses are stored under this ID, so a different question needs a new one. */
  readonly id: string
  readonly text: string
  /** The unit of a guess: `%` for a share, `s` or `ms` for a time, or a plural noun. */
  readonly unit: string
  /** The run that settles the prediction. It has to work with any code that passes the core tasks. */
  readonly spec: RunSpec
  /** The name of one of the scenario's metrics. */
  readonly metric: string
  readonly because: string
}

/** Every piece passes through the sandbox, which limits how much data a run may move. */
const smallFile = { pieces: 20, pieceLength: 1, serverUpload: 10, peerUpload: 1 }
const pushOnly = { size: 500, topology: 'complete', repairRounds: 0 }
const shortAttack = {
  size: 60,
  honest: 12,
  start: 15_000,
  gather: 30_000,
  round: 60_000,
  trash: 0,
  strike: 0,
  reveal: 1,
  duration: 310_000,
}
const tenFlooders = { size: 21, flooders: 10, floodRate: 50, capacity: 40 }

const predictions: { readonly [lab: string]: readonly Prediction[] } = {
  '01-download': [
    {
      id: 'swarm-time',
      text: 'A server alone needs 60 seconds to send a file to 30 peers. How long does it take if each peer also uploads, at a tenth of the server’s speed?',
      unit: 's',
      spec: { scenario: 'file-distribution', seed: 7, parameters: smallFile },
      metric: 'time',
      because:
        'The peers add three servers’ worth of upload, so 15 seconds is the lower bound. They start with nothing to share.',
    },
    {
      id: 'server-share',
      text: 'What share of those pieces does the server still send?',
      unit: '%',
      spec: { scenario: 'file-distribution', seed: 7, parameters: smallFile },
      metric: 'fromServer',
      because: 'The server has a quarter of the upload capacity, and it’s the only source at first.',
    },
  ],
  '02-discovery': [
    {
      id: 'bootnode-crash',
      text: 'Forty nodes join at random times over 20 seconds, and the only bootnode crashes after 10 seconds. What share of them ends up connected?',
      unit: '%',
      spec: { scenario: 'bootstrap', seed: 1, actions: [act(10_000, 'crash', { node: 0 })] },
      metric: 'connected',
      because: 'Nodes that already know a peer no longer need the bootnode. Later ones have no other address to dial.',
    },
    {
      id: 'attackers',
      text: 'The bootnode stays up, but 10% of the nodes are attackers that advertise only each other. What share of the outbound connections goes to them?',
      unit: '%',
      spec: { scenario: 'bootstrap', seed: 1, parameters: { liars: 0.1 } },
      metric: 'fooled',
      because: 'Honest nodes advertise attackers too, but attackers never return the favor.',
    },
  ],
  '03-gossip': [
    {
      id: 'fanout-1',
      text: 'Each of 500 nodes forwards a new rumor once, to one random node. What share of them never receives it?',
      unit: '%',
      spec: { scenario: 'gossip', seed: 1, parameters: { ...pushOnly, fanout: 1 } },
      metric: 'residue',
      because: 'The rumor follows a single path, which ends at the first duplicate or when the TTL runs out.',
    },
    {
      id: 'fanout-2',
      text: 'What share never receives it if each node forwards it to two?',
      unit: '%',
      spec: { scenario: 'gossip', seed: 1, parameters: { ...pushOnly, fanout: 2 } },
      metric: 'residue',
      because: 'Late copies mostly reach nodes that already have the rumor. Theory predicts 20% for any large network.',
    },
  ],
  '04-partitions': [
    {
      id: 'same-key',
      text: 'During a partition, each side accepts a write to the same key. How many of the two writes are lost after it heals?',
      unit: 'writes',
      spec: { scenario: 'partition', seed: 7 },
      metric: 'vanished',
      because: 'A key holds one value, so the merge has to discard a write that was acknowledged.',
    },
    {
      id: 'lossy-repair',
      text:
        'Twenty replicas split into 12 and 8, and each side writes that key. Half of all packets are lost. ' +
        'What share agrees 30 seconds after the partition heals?',
      unit: '%',
      spec: { scenario: 'partition', seed: 7, parameters: { loss: 0.5 } },
      metric: 'together',
      because: 'Every round compares the stores again, so a lost packet only delays the repair.',
    },
  ],
  '05-eclipse': [
    {
      id: 'few-netgroups',
      text:
        'A node knows 12 honest peers. An attacker keeps dialing it from 48 addresses, ' +
        'all in one netgroup. What share of its tried addresses ends up being the attacker’s?',
      unit: '%',
      spec: { scenario: 'eclipse', seed: 1, parameters: { ...shortAttack, perGroup: 48 } },
      metric: 'tried',
      because: 'A netgroup can reach only a few slots, however many addresses it has.',
    },
    {
      id: 'botnet',
      text: 'What share does a botnet get, with each of its 48 addresses in a different netgroup?',
      unit: '%',
      spec: { scenario: 'eclipse', seed: 1, parameters: { ...shortAttack, perGroup: 1 } },
      metric: 'tried',
      because:
        'Netgroup limits don’t slow down a botnet. Only test-before-evict keeps it out of the honest peers’ slots.',
    },
  ],
  '06a-multiaddr': [
    {
      id: 'dials',
      text: 'Five kinds of dialer each try the same eight valid addresses. How many of the 40 dials will connect?',
      unit: 'dials',
      spec: { scenario: 'multiaddr', seed: 7 },
      metric: 'through',
      because:
        'A dialer has to support every component and reach the host. WebSocket over TLS and relays add routes in the stretch tasks.',
    },
    {
      id: 'no-peer-id',
      text: 'How many will connect if you remove the peer ID from every address?',
      unit: 'dials',
      spec: { scenario: 'multiaddr', seed: 7, parameters: { without: 'p2p' } },
      metric: 'through',
      because: 'A direct dial still connects, but can’t verify who answered. A relay needs the ID to find the peer.',
    },
  ],
  '06b-kademlia': [
    {
      id: 'hops',
      text: 'Each of 250 nodes keeps up to 8 contacts per bucket. On average, how many hops does a lookup take to reach the closest node?',
      unit: 'hops',
      spec: { scenario: 'kademlia', seed: 1, parameters: { size: 250, lookups: 40 } },
      metric: 'hops',
      because: 'With 8 contacts to choose from, each hop gains several bits of the target’s prefix.',
    },
    {
      id: 'abroad',
      text: 'Half of those nodes are in Europe, and a third are in North America. What share of the queries goes to another region?',
      unit: '%',
      spec: { scenario: 'kademlia', seed: 1, parameters: { size: 250, lookups: 40 } },
      metric: 'abroad',
      because: 'XOR distance ignores geography, and two random nodes are in different regions 63% of the time.',
    },
  ],
  '06c-wire': [
    {
      id: 'bytes-sent',
      text:
        'Your node dials js-libp2p, and each side pings and identifies the other. Your ping, echo, and identify ' +
        'answer total 166 bytes. How many bytes does your node send in all, before encryption?',
      unit: 'bytes',
      spec: { scenario: 'wire', seed: 7 },
      metric: 'written',
      because: 'The connection and all four streams each negotiate a protocol, and every frame has a 12-byte header.',
    },
  ],
  '07-nat': [
    {
      id: 'symmetric',
      text:
        'Bob’s NAT picks a new public port for every destination. Alice’s keeps one port, ' +
        'and admits any IP address that she has sent to. What are their chances of a direct connection?',
      unit: '%',
      spec: { scenario: 'nat-traversal', seed: 7, parameters: { ports: 'random', alice: 'EI-AD', bob: 'APD-APD' } },
      metric: 'direct',
      because: 'Alice’s probe goes to the wrong port, but it opens her NAT to every port at Bob’s address.',
    },
    {
      id: 'punch-time',
      text:
        'Every packet takes 75 ms between any two nodes, and both NATs keep their ports. ' +
        'Once the relay circuit opens, how long until both peers have a direct connection?',
      unit: 'ms',
      spec: { scenario: 'nat-traversal', seed: 7, parameters: { latency: 75 } },
      metric: 'time',
      because: 'Three messages cross the relay, at two hops each. Then a probe and its reply take one hop each.',
    },
  ],
  '08-dos': [
    {
      id: 'buckets',
      text:
        'A server handles 40 requests per second, and allows each peer 4. Ten peers flood it, ' +
        'and ten honest ones each send 2 per second. What share of the honest requests is served?',
      unit: '%',
      spec: { scenario: 'flood', seed: 7, parameters: { ...tenFlooders, graylist: 0 } },
      metric: 'served',
      because: 'With the graylist off, the attackers’ allowances take the whole capacity, so the queue overflows.',
    },
    {
      id: 'graylist',
      text: 'What share is served if the server also ignores peers that keep exceeding their limit?',
      unit: '%',
      spec: { scenario: 'flood', seed: 7, parameters: tenFlooders },
      metric: 'served',
      because: 'A graylisted attacker loses its allowance too, which leaves the capacity to honest peers.',
    },
  ],
}

export function labPredictions(lab: string): readonly Prediction[] {
  return predictions[lab] ?? []
}

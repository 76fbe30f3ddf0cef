import type { ActionInput, Data, Recorded, RunSpec } from '@peerlab/engine'
import {
  act,
  captureMessages,
  inject,
  judgeCalls,
  labContract,
  zeroAddressSeed,
  type Call,
  type ContractTask,
  type Draw,
} from '@peerlab/engine/judging'
import { closestContacts, commonPrefixLength, compareDistance, Kademlia, xorDistance } from '@peerlab/engine/protocols'
import { fullTable, kademliaContacts } from '@peerlab/engine/scenarios'
import { kademliaEvidence, type KademliaEvidence } from './evidence.ts'
import { bucketCalls, closestCalls, distanceCalls } from './functions.ts'
import {
  queriesEachContactOnce,
  staysWithinCostLimits,
  completesLookups,
  findsTheClosest,
  keepsAlphaInFlight,
  reportsOnlyResponders,
} from './lookup-properties.ts'
import {
  answersRequests,
  sendsOnlyToKnownAddresses,
  dropsMalformed,
  evictsUnresponsiveContacts,
  keepsContactsAfterTimeouts,
  keepsLiveContacts,
  doesNotMutateMessages,
  returnsOnlyVerifiedContacts,
  pingsTheOldest,
} from './properties.ts'
import { idBytes } from './shapes.ts'
import { kademliaQuestions } from './questions.ts'
import { soak } from './soak.ts'

/**
 * Checked for every lookup. Repeated queries and unfinished lookups come first, because they also cause wrong results.
 */
const lookupProperties = [queriesEachContactOnce, completesLookups, reportsOnlyResponders, findsTheClosest] as const

export const contract = labContract<KademliaEvidence>({
  lab: '06b-kademlia',
  reference: { Kademlia, closestContacts, commonPrefixLength, compareDistance, xorDistance },
  interpret: kademliaEvidence,
  always: [doesNotMutateMessages, sendsOnlyToKnownAddresses],
  questions: kademliaQuestions,
  soak,
  fuzzer: (seed) => ({
    spec: lookups(seed, { size: 16, k: 4 }, 1),
    overhear: (evidence) => captureMessages(evidence, [0]),
  }),
  tasks: (draw) => ({
    distance: checkCalls(
      'the distance is the XOR of two IDs, read as a big-endian integer',
      distanceCalls,
      draw.seed('distance'),
    ),
    bucket: checkCalls(
      'the bucket index is the number of leading bits that two IDs share',
      bucketCalls,
      draw.seed('bucket'),
    ),
    closest: checkCalls(
      'closestContacts returns at most the requested number of contacts, closest first',
      closestCalls,
      draw.seed('closest'),
    ),
    answer: [{ spec: basicRequests(draw), properties: [answersRequests] }],
    table: [
      { spec: unknownRequesters(draw), properties: [answersRequests] },
      { spec: pings(draw), properties: [answersRequests] },
      { spec: afterLookup(draw), properties: [answersRequests] },
    ],
    lookup: [
      ...draw.seeds('lookup', 3).map((seed, i) => ({
        // The later cases overlap two lookups, so the second starts while the first is waiting for responses.
        spec: i === 0 ? lookups(seed, { size: 48 }, 3) : lookups(seed, { size: 48, interval: 60 }, 2),
        properties: lookupProperties,
      })),
      // Every node runs the submitted code, so the submission has to interoperate with other copies of itself.
      { spec: lookups(draw.seed('network'), { size: 24, k: 5, mine: 'all' }, 3), properties: lookupProperties },
      { spec: fewNodes(draw.seed('few nodes')), properties: lookupProperties },
    ],
    alpha: draw.seeds('alpha', 3).map((seed, i) => ({
      spec: lookups(seed, { size: 64, alpha: draw.integer(`alpha ${i}`, { usual: 2 + i, from: 2, to: 5 }) }, 2),
      properties: [completesLookups, keepsAlphaInFlight, findsTheClosest],
    })),
    dead: [
      ...draw.seeds('dead', 3).map((seed) => ({
        spec: withFollowUpRequests(lookups(seed, { size: 48, dead: 0.25 }, 2)),
        properties: [...lookupProperties, returnsOnlyVerifiedContacts, evictsUnresponsiveContacts],
      })),
      // Some lookups finish while a request to a distant node is still waiting for its timeout.
      {
        spec: lookups(draw.seed('late timeouts'), { size: 128, k: 2, dead: 0.25 }, 12),
        properties: [completesLookups],
      },
      { spec: restartedContact(draw), properties: [answersRequests] },
      ...draw
        .seeds('survivors', 2)
        .map((seed) => ({ spec: tableAfterTimeouts(seed), properties: [keepsContactsAfterTimeouts] })),
    ],
    'bad-input': [
      { spec: malformedMessages(draw), properties: [dropsMalformed] },
      ...(['garbage', 'ghosts'] as const).map((lies) => ({
        spec: lookups(draw.seed(lies), { size: 40, liars: 0.25, lies }, 3),
        properties: [completesLookups, reportsOnlyResponders, findsTheClosest],
      })),
      // With sparse routing tables, the requester first learns of the closest node from other peers, some of which
      // are Byzantine.
      ...draw.seeds('namesakes', 2).map((seed) => ({
        spec: lookups(seed, { size: 64, k: 4, tables: 'sparse', liars: 0.25, lies: 'namesakes' }, 3),
        properties: [completesLookups, reportsOnlyResponders, findsTheClosest],
      })),
      { spec: addressZero(), properties: lookupProperties },
    ],
    eviction: [
      ...draw.seeds('eviction', 3).map((seed, i) => ({
        // With k = 2, each contact quickly becomes the oldest in its bucket again.
        spec: fullBucket(seed, smallBucket - i),
        properties: [pingsTheOldest, answersRequests],
      })),
      { spec: concurrentNewcomers(draw.seed('rush')), properties: [keepsLiveContacts, pingsTheOldest] },
    ],
    cost: draw.seeds('cost', 3).map((seed, i) => ({
      spec: lookups(seed, { size: draw.integer(`size ${i}`, { usual: 200 + i, from: 200, to: 256 }) }, 3),
      properties: [...lookupProperties, staysWithinCostLimits],
    })),
  }),
})

/** Calls exported functions directly, without a simulation. */
function checkCalls(property: string, calls: (seed: number) => readonly Call[], seed: number): ContractTask['check'][] {
  return [(subject) => judgeCalls(property, calls(seed), run(seed, {}), subject)]
}

/** By default, only node 0 runs the submitted code. */
const defaults = {
  size: 32,
  k: 8,
  alpha: 3,
  idBytes,
  mine: 'one',
  geography: 'flat',
  lookups: 0,
  timeout: 300,
  attempts: 2,
}

type Parameters = { readonly [name: string]: Data }

function run(seed: number, parameters: Parameters, actions: readonly Recorded<ActionInput>[] = []): RunSpec {
  return { scenario: 'kademlia', seed, parameters: { ...defaults, ...parameters }, actions }
}

function lookups(seed: number, parameters: Parameters, count: number): RunSpec {
  return run(seed, { interval: 5000, ...parameters, lookups: count })
}

/** A network with fewer than k nodes, where node 0 looks up a key and then its own ID. */
function fewNodes(seed: number): RunSpec {
  return run(seed, { size: 6 }, [
    act(10, 'lookup', { node: 0, key: 1 }),
    act(1000, 'lookup', { node: 0, key: 0, isNode: true }),
  ])
}

/** Known contacts ping node 0 and query it for keys and node IDs. */
function basicRequests(draw: Draw): RunSpec {
  const seed = draw.seed('questions')
  const k = draw.integer('questions: k', { usual: 6, from: 5, to: 7 })
  const known = fullTable(kademliaContacts(seed, defaults.size, defaults.idBytes), 0, k, seed)
  const [first, second, third] = known.map(({ address }) => address as number)
  return run(seed, { k }, [
    act(10, 'find', { from: first!, to: 0, key: 1 }),
    act(110, 'find', { from: first!, to: 0, key: first!, isNode: true }),
    act(210, 'find', { from: second!, to: 0, key: 2 }),
    act(310, 'ping', { from: third!, to: 0 }),
    act(410, 'find', { from: known.at(-1)!.address, to: 0, key: 0, isNode: true }),
    inject(510, first!, 0, { type: 'ping', requestId: 0, sender: known[0]!.id }),
    // The closest contact's bucket has room, so this shows whether its request added it a second time.
    act(610, 'find', { from: first!, to: 0, key: 0, isNode: true }),
  ])
}

/**
 * Live nodes that node 0 doesn't know yet query it until one of its buckets overflows. After each query, a known
 * contact asks node 0 for the newcomer.
 */
function unknownRequesters(draw: Draw): RunSpec {
  const seed = draw.seed('strangers')
  const { far, met } = farNodes(seed, smallBucket / 2)
  const newcomers = far.filter((node) => !met.includes(node)).slice(0, smallBucket / 2 + 2)
  return run(seed, { tables: 'sparse', k: smallBucket, size: farSize }, newcomerRequests(newcomers, met))
}

/** Unknown nodes ping node 0, and then a known contact asks node 0 for those nodes. */
function pings(draw: Draw): RunSpec {
  const seed = draw.seed('pings')
  const { far, met } = farNodes(seed, smallBucket / 2)
  const newcomers = far.filter((node) => !met.includes(node)).slice(0, 2)
  const actions = newcomers.flatMap((node, i) => [
    act(100 + 2000 * i, 'ping', { from: node, to: 0 }),
    act(1500 + 2000 * i, 'find', { from: met.at(-1)!, to: 0, key: node, isNode: true }),
  ])
  return run(seed, { tables: 'sparse', k: smallBucket, size: farSize }, actions)
}

/** Node 0 runs a lookup and adds the responders to its table. Then a known contact queries node 0 for the same key. */
function afterLookup(draw: Draw): RunSpec {
  const seed = draw.seed('after a lookup')
  const { met } = farNodes(seed, smallBucket / 2)
  return run(seed, { tables: 'sparse', k: smallBucket, size: farSize }, [
    act(10, 'lookup', { node: 0, key: 1 }),
    act(3000, 'find', { from: met[0]!, to: 0, key: 1 }),
  ])
}

/**
 * A contact is down while node 0 looks it up. After the contact restarts and queries node 0, node 0 should add the
 * contact back to its table.
 */
function restartedContact(draw: Draw): RunSpec {
  const seed = draw.seed('comeback')
  const known = fullTable(kademliaContacts(seed, defaults.size, defaults.idBytes), 0, defaults.k, seed)
  // Use the closest contact, because its bucket has room for every node in its range.
  const [node, other] = [known.at(-1)!.address, known[0]!.address]
  return run(seed, {}, [
    act(10, 'crash', { node }),
    act(20, 'lookup', { node: 0, key: node, isNode: true }),
    act(5000, 'restart', { node }),
    act(5100, 'find', { from: node, to: 0, key: 1 }),
    act(6000, 'find', { from: other, to: 0, key: node, isNode: true }),
  ])
}

/** Each newcomer queries node 0, and then a known contact queries node 0 for that newcomer. */
function newcomerRequests(newcomers: readonly number[], met: readonly number[]): Recorded<ActionInput>[] {
  return newcomers.flatMap((node, i) => [
    act(100 + 2000 * i, 'find', { from: node, to: 0, key: i }),
    act(1500 + 2000 * i, 'find', { from: met.at(-1)!, to: 0, key: node, isNode: true }),
  ])
}

/**
 * In a network of this size, the farthest bucket's range covers half of the nodes, which is far more than the bucket
 * can hold.
 */
const farSize = 32
const smallBucket = 4

/**
 * Returns the nodes in the range of one of node 0's buckets (by default, the farthest), and the subset that node 0
 * already knows.
 */
function farNodes(
  seed: number,
  perBucket: number,
  bucket = 0,
): { readonly far: readonly number[]; readonly met: readonly number[] } {
  const contacts = kademliaContacts(seed, farSize, defaults.idBytes)
  const isFar = ({ id }: (typeof contacts)[number]): boolean => commonPrefixLength(contacts[0]!.id, id) === bucket
  const nodes = (list: typeof contacts): number[] => list.filter(isFar).map(({ address }) => address)
  return { far: nodes(contacts), met: nodes(fullTable(contacts, 0, perBucket, seed)) }
}

/** Queries node 0 for the same keys after its lookups have finished. */
function withFollowUpRequests(spec: RunSpec): RunSpec {
  return {
    ...spec,
    actions: [0, 1, 2].map((key) => act(20_000 + 1000 * key, 'find', { from: 1, to: 0, key, isNode: false })),
  }
}

/** Node 0's lookups run into dead nodes, both in its table and outside it. Then it's queried for each initial contact. */
function tableAfterTimeouts(seed: number): RunSpec {
  const [size, k] = [48, smallBucket]
  const known = fullTable(kademliaContacts(seed, size, idBytes), 0, k, seed).map(({ address }) => address as number)
  const requester = known.at(-1)!
  const dead = Array.from({ length: size / 3 }, (_, i) => 3 * i + 1).filter((node) => node !== requester)
  return run(seed, { size, k }, [
    ...dead.map((node) => act(1, 'crash', { node })),
    ...[dead.find((node) => !known.includes(node)), dead.find((node) => known.includes(node))].map((key = 1, i) =>
      act(10 + 5000 * i, 'lookup', { node: 0, key, isNode: true }),
    ),
    ...known.slice(0, -1).map((key, i) => act(15_000 + 100 * i, 'find', { from: requester, to: 0, key, isNode: true })),
  ])
}

/** Other nodes look up node 0, whose address is 0. */
function addressZero(): RunSpec {
  const actions = [1, 2].map((node) => act(2000 * node, 'lookup', { node, key: 0, isNode: true }))
  return run(zeroAddressSeed, { size: 12, k: smallBucket, mine: 'all' }, actions)
}

/** Newcomers arrive at a full bucket whose oldest contact is down and whose other contacts are up. */
function fullBucket(seed: number, k: number): RunSpec {
  const { far, met } = farNodes(seed, k)
  const newcomers = far.filter((node) => !met.includes(node)).slice(0, 3)
  const crash = act(10, 'crash', { node: met[0]! })
  return run(seed, { k, size: farSize }, [crash, ...newcomerRequests(newcomers, met)])
}

/**
 * Two newcomers arrive in quick succession at a full bucket whose oldest contact is down, and a third arrives at the
 * next bucket. Then a known contact queries for the second-oldest contact.
 */
function concurrentNewcomers(seed: number): RunSpec {
  const { far, met } = farNodes(seed, smallBucket)
  const next = farNodes(seed, smallBucket, 1)
  const newcomers = [
    ...far.filter((node) => !met.includes(node)).slice(0, 2),
    ...next.far.filter((node) => !next.met.includes(node)).slice(0, 1),
  ]
  return run(seed, { k: smallBucket, size: farSize }, [
    act(10, 'crash', { node: met[0]! }),
    ...newcomers.map((node, i) => act(100 + 50 * i, 'find', { from: node, to: 0, key: i })),
    act(2500, 'find', { from: met.at(-1)!, to: 0, key: met[1]!, isNode: true }),
  ])
}

/** Sends node 0 malformed messages from a known contact's address, followed by a valid request. */
function malformedMessages(draw: Draw): RunSpec {
  const seed = draw.seed('noise')
  const [known] = fullTable(kademliaContacts(seed, defaults.size, defaults.idBytes), 0, defaults.k, seed)
  const { id: sender, address: from } = known!
  const garbage = [
    { type: 'hello' },
    { type: 'ping' },
    { type: 'ping', requestId: 1 },
    { type: 'ping', requestId: 2, sender: 'me' },
    { type: 'find-node', requestId: 3, target: 'you' },
    { type: 'find-node', requestId: 4, sender: null, target: null },
    { type: 'find-node', requestId: -1, sender: [0, 0, 0, 0, 0, 0, 0, 1], target: [1, 2, 3] },
    { type: 'ping', sender },
    { type: 'find-node', requestId: 5, sender, target: sender.slice(1) },
    { type: 'find-node', requestId: 6, sender: sender.slice(1), target: sender },
  ]
  return run(seed, {}, [
    ...garbage.map((message, i) => inject(10 + 10 * i, from, 0, message)),
    act(500, 'find', { from, to: 0, key: 1 }),
  ])
}

import { act, plural, show } from '@peerlab/engine/judging'
import { closestContacts, commonPrefixLength, xorDistance } from '@peerlab/engine/protocols'
import { fullTable, type KademliaHistory } from '@peerlab/engine/scenarios'
import {
  atLeast,
  between,
  callsScene,
  crash,
  examplesScene,
  malformedScene,
  range,
  type Actions,
  type Example,
  type ExampleCall,
  type LabPicture,
  type PictureColumn,
  type PictureRun,
  type Scene,
} from '@peerlab/ui/pictures'
import { defineAsyncComponent } from 'vue'
import { formatParts } from './address-parts.ts'
import { contacts, nodesIn, parameters, queriesOf, seed } from './small-network.ts'

const bits = defineAsyncComponent(() => import('./IdBits.vue'))
const tree = defineAsyncComponent(() => import('./ReturnedContacts.vue'))

/** The examples use 16-bit IDs, which are short enough to draw bit by bit. */
const id = (value: number): Uint8Array => Uint8Array.of(value >> 8, value & 0xff)
const own = 0xb26c
const formatNodes = (nodes: readonly number[]): string =>
  nodes.map((node) => (node < 0 ? '?' : node)).join(', ') || 'none'

function formatOrder(order: unknown): string {
  if (typeof order !== 'number' || Number.isNaN(order)) return show(order)
  return order === 0 ? 'a tie' : order < 0 ? 'a is closer' : 'b is closer'
}

const distances: ExampleCall[] = [
  {
    label: 'compare: byte 0 differs',
    call: ['compareDistance', id(0x8000), id(0x7f00), id(0xc0ff)],
    expected: 'b is closer',
    format: formatOrder,
  },
  {
    label: 'compare: byte 1 differs',
    call: ['compareDistance', id(own), id(0xb060), id(0xb00c)],
    expected: 'a is closer',
    format: formatOrder,
  },
]
const xors = [0x35e8, 0xb2d1].map(id).map((other): ExampleCall => ({
  label: `${formatParts(id(own))} XOR ${formatParts(other)}`,
  call: ['xorDistance', id(own), other],
  expected: formatParts(xorDistance(id(own), other)),
  format: formatParts,
}))
/** Its top bit is set, so shifting it right by n and XORing it into an ID keeps exactly the first n bits. */
const flippedBits = 0xb500
const prefixes = [0, 3, 16, 8, 11].map((shared): ExampleCall => ({
  label: shared === 16 ? 'none' : `byte ${shared >> 3}, bit ${shared % 8}`,
  call: ['commonPrefixLength', id(own), id(own ^ (flippedBits >> shared))],
  expected: String(shared),
}))
const closest = [1, 4, 8].map((key, i): ExampleCall => ({
  label: `the ${i + 2} closest to node ${key}`,
  call: ['closestContacts', contacts.map((contact) => ({ ...contact })), contacts[key]!.id, i + 2],
  expected: formatNodes(nodesIn(closestContacts(contacts, contacts[key]!.id, i + 2))),
  format: (list) => formatNodes(nodesIn(list)),
}))

/** The nodes in node 0's farthest bucket, split by whether it starts out knowing them. */
function farBucket(perBucket: number): Record<'known' | 'unknown', number[]> {
  const isFar = (node: number): boolean => commonPrefixLength(contacts[0]!.id, contacts[node]!.id) === 0
  const known = nodesIn(fullTable(contacts, 0, perBucket, seed)).filter(isFar)
  return { known, unknown: range(contacts.length).filter((node) => isFar(node) && !known.includes(node)) }
}
const sparse = farBucket(1)
const full = farBucket(2)
const neighbor = 1

interface Request {
  readonly from: number
  /** The node whose ID is requested. */
  readonly key: number
  /** Whether the response should include that node. */
  readonly expected: 'lists' | 'omits'
}

/** Asks node 0 for nodes by their IDs, so that each response shows whether its routing table has that node. */
function requestsScene(
  describe: (score: string) => string,
  requests: readonly Request[],
  before: Actions = [],
): Partial<Scene> {
  const listExamples = (run: PictureRun): Example[] =>
    requests.map(({ from, key, expected }, i) => {
      const returned = queriesOf(run)[i]?.returned
      const actual = returned?.includes(key) ? 'lists' : 'omits'
      return {
        label: `node ${from} asks for node ${key}`,
        expected: `${expected} node ${key}`,
        actual: returned ? `${actual} node ${key}` : 'no response',
      }
    })
  return {
    ...examplesScene(describe, listExamples, { heading: 'find-node, in order', figure: tree }),
    seed,
    parameters,
    actions: [
      ...before,
      ...requests.map(({ from, key }, i) => act(100 + 3000 * i, 'find', { from, to: 0, key, isNode: true })),
    ],
  }
}

const queries = (run: PictureRun): KademliaHistory[number]['asked'] =>
  (run.recording.data.history as KademliaHistory)[0]?.asked ?? []
const queried = (run: PictureRun): number => queries(run).length

function inFlight(run: PictureRun): number {
  const countAt = (time: number): number =>
    queries(run).filter(({ sent, answered }) => sent <= time && time < (answered ?? Infinity)).length
  return Math.max(0, ...queries(run).map(({ sent }) => countAt(sent)))
}

function describeOutcome(run: PictureRun): string {
  if (run.metric('correct') === 1) return '[finds the {k} closest](good)'
  if (run.metric('done') > 0) return '[doesn’t return the {k} closest](bad)'
  return '[never reports a result](bad)'
}

function describeLookup(run: PictureRun): string {
  return `The lookup queries ${plural(queried(run), 'node')}, and ${describeOutcome(run)}.`
}

const time: PictureColumn = { value: 'time', label: 'lookup time', tone: 'second', missing: 'never' }

export const kademlia: LabPicture = {
  seed: 15_914,
  parameters: { size: 24, k: 2, alpha: 1, lookups: 1, geography: 'flat', timeout: 300 },
  maxEvents: 3000,
  view: 'tree',
  minHeight: 320,
  settings: 'k = 2, alpha = 1',
  controls: ['k', 'alpha'],
  values: { queried, inFlight },
  goals: { queried: atLeast(1), inFlight: between((run) => Math.min(2, Number(run.parameter('alpha'))), 'alpha') },
  caption: describeLookup,
  columns: [{ value: 'queried', label: 'nodes queried' }, time],
  tasks: {
    distance: callsScene((score) => `Your distance functions get ${score} calls right.`, [...xors, ...distances], {
      heading: 'call',
      figure: bits,
    }),
    bucket: callsScene((score) => `Your code finds the right bucket for ${score} pairs of IDs.`, prefixes, {
      heading: 'first difference',
      figure: bits,
    }),
    closest: callsScene((score) => `Your code returns the closest contacts, in order, for ${score} keys.`, closest, {
      heading: 'call',
      figure: tree,
    }),
    answer: requestsScene(
      (score) => `Node 0 answers ${score} requests as expected.`,
      [
        { from: neighbor, key: full.known[0]!, expected: 'lists' },
        { from: neighbor, key: neighbor, expected: 'omits' },
        { from: neighbor, key: full.known[1]!, expected: 'lists' },
      ],
    ),
    table: {
      ...requestsScene(
        (score) =>
          `Node 0 should remember node ${sparse.unknown[0]} after its request. It answers ${score} requests as expected.`,
        [
          { from: neighbor, key: sparse.unknown[0]!, expected: 'omits' },
          { from: sparse.unknown[0]!, key: sparse.known[0]!, expected: 'lists' },
          { from: neighbor, key: sparse.unknown[0]!, expected: 'lists' },
        ],
      ),
      parameters: { ...parameters, tables: 'sparse' },
    },
    alpha: {
      parameters: { k: 4, alpha: 3 },
      settings: 'k = 4, alpha = 3',
      caption: (run) =>
        `With an alpha of {alpha}, your lookup has [at most ${plural(inFlight(run), 'request')}](inFlight) in flight.`,
      columns: [{ value: 'inFlight', label: 'most in flight' }, time],
    },
    dead: {
      seed: 1,
      parameters: { dead: 0.25, k: 3 },
      settings: 'k = 3, alpha = 1',
      caption: (run) => `{dead} of the nodes are down. ${describeLookup(run)}`,
    },
    'bad-input': malformedScene(1, 1, 0, [
      { type: 'hello' },
      { type: 'ping', requestId: 1 },
      { type: 'ping', requestId: 2, sender: 'me' },
    ]),
    eviction: requestsScene(
      (score) =>
        `Node ${full.known[0]} is down, so node ${full.unknown[0]} should take its place in a full bucket. Node 0 answers ${score} requests as expected.`,
      [
        { from: full.unknown[0]!, key: full.known[1]!, expected: 'lists' },
        { from: neighbor, key: full.known[0]!, expected: 'omits' },
        { from: neighbor, key: full.unknown[0]!, expected: 'lists' },
      ],
      crash(1, [full.known[0]!]),
    ),
    cost: { parameters: { size: 64, k: 4, alpha: 2 }, settings: 'k = 4, alpha = 2' },
  },
  results: {
    title: (run) => `Your lookup queries ${queried(run)} of 24 nodes`,
    columns: [
      { value: 'queried', label: 'Nodes queried', note: 'with k = 2' },
      { ...time, label: 'Lookup time', note: 'with alpha = 1' },
    ],
  },
}

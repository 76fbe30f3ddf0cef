import { act, plural, show } from '@peerlab/engine/judging'
import { closestContacts, commonPrefixLength, xorDistance } from '@peerlab/engine/protocols'
import { fullTable, type KademliaHistory } from '@peerlab/engine/scenarios'
import { defineAsyncComponent } from 'vue'
import { atLeast, between } from '../../../ui/pictures/goals.ts'
import type { LabPicture, PictureColumn, PictureRun, Scene } from '../../../ui/pictures/lab-picture.ts'
import {
  callsScene,
  crash,
  examplesScene,
  malformedScene,
  range,
  type Actions,
  type Example,
  type ExampleCall,
} from '../../../ui/pictures/scenes.ts'
import { formatParts } from './address-parts.ts'
import { contacts, nodesIn, parameters, queriesOf, seed } from './small-network.ts'

const bits = defineAsyncComponent(() => import('./IdBits.vue'))
const tree = defineAsyncComponent(() => import('./ReturnedContacts.vue'))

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
const prefixes = [0, 3, 16, 8, 11].map((shared): ExampleCall => ({
  label: shared === 16 ? 'none' : `byte ${shared >> 3}, bit ${shared % 8}`,
  call: ['commonPrefixLength', id(own), id(own ^ (0xb500 >> shared))],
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
const [sparse, full] = [farBucket(1), farBucket(2)]
const neighbor = 1

type Request = readonly [from: number, key: number, isKnown: boolean]

/** Asks node 0 for nodes by their IDs, so that each response shows whether its routing table has that node. */
function requestsScene(
  describe: (score: string) => string,
  requests: readonly Request[],
  before: Actions = [],
): Partial<Scene> {
  const examplesOf = (run: PictureRun): Example[] =>
    requests.map(([from, key, isKnown], i) => {
      const returned = queriesOf(run)[i]?.returned
      const format = (isListed: boolean): string => `${isListed ? 'lists' : 'omits'} node ${key}`
      return {
        label: `node ${from} asks for node ${key}`,
        expected: format(isKnown),
        actual: returned ? format(returned.includes(key)) : 'no response',
      }
    })
  return {
    ...examplesScene(describe, examplesOf, { heading: 'find-node, in order', figure: tree }),
    seed,
    parameters,
    actions: [
      ...before,
      ...requests.map(([from, key], i) => act(100 + 3000 * i, 'find', { from, to: 0, key, isNode: true })),
    ],
  }
}

const queries = (run: PictureRun): KademliaHistory[number]['asked'] =>
  (run.recording.data.history as KademliaHistory)[0]?.asked ?? []
const queried = (run: PictureRun): number => queries(run).length
const inFlight = (run: PictureRun): number =>
  Math.max(
    0,
    ...queries(run).map(
      ({ sent }, _, all) => all.filter((other) => other.sent <= sent && (other.answered ?? Infinity) > sent).length,
    ),
  )

function describeLookup(run: PictureRun): string {
  const outcome =
    run.metric('correct') === 1
      ? '[finds the {k} closest](a)'
      : run.metric('done') > 0
        ? '[doesn’t return the {k} closest](b)'
        : '[never reports a result](b)'
  return `The lookup queries ${plural(queried(run), 'node')}, and ${outcome}.`
}

const time: PictureColumn = { value: 'time', label: 'lookup time', tone: 'c', missing: 'never' }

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
        [neighbor, full.known[0]!, true],
        [neighbor, neighbor, false],
        [neighbor, full.known[1]!, true],
      ],
    ),
    table: {
      ...requestsScene(
        (score) =>
          `Node 0 should remember node ${sparse.unknown[0]} after its request. It answers ${score} requests as expected.`,
        [
          [neighbor, sparse.unknown[0]!, false],
          [sparse.unknown[0]!, sparse.known[0]!, true],
          [neighbor, sparse.unknown[0]!, true],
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
        [full.unknown[0]!, full.known[1]!, true],
        [neighbor, full.known[0]!, false],
        [neighbor, full.unknown[0]!, true],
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

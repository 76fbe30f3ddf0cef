import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { ln, pow } from '../../core/deterministic-math.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { ring } from '../../core/topologies.ts'
import { ownerIn } from '../../protocols/chord/chord-table.ts'
import { Chord } from '../../protocols/chord/chord.ts'
import { idToHex, isId, sameId, type Contact, type Id } from '../../protocols/contact.ts'
import { defineScenario, type Curve, type PeersOfNode } from '../../framework/define-scenario.ts'
import { kademliaContacts, keyOf } from '../shared/kademlia-network.ts'
import { nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 4, max: 1000, default: 64, label: 'size', unit: 'nodes' },
  lookups: { type: 'integer', min: 0, max: 1000, default: 20, label: 'lookups' },
  latency: { type: 'number', min: 1, max: 10_000, default: 100, label: 'mean latency', unit: 'ms' },
  successors: { type: 'integer', min: 1, max: 20, default: 2, label: 'successor list length', unit: 'nodes' },
  upkeep: {
    type: 'number',
    min: 100,
    max: 3_600_000,
    default: 600_000,
    label: 'stabilization interval',
    unit: 'ms',
  },
  duration: { type: 'number', min: 1, max: 600_000, default: 20_000, label: 'duration', unit: 'ms' },
} as const

const idBytes = 32

/**
 * Nodes are numbered in ring order and start with complete routing tables. A restarted node has to rejoin through its
 * two ring neighbors.
 *
 * The paper's mean of ½ log2 n hops assumes routing by fingers alone. A longer successor list saves hops at the end of
 * a lookup and tolerates more consecutive crashes.
 */
export const chord = defineScenario({
  id: 'chord',
  title: 'Chord',
  summary: "Find a key's owner on a ring, where each finger covers at least half of the remaining distance.",
  parameters,
  actions: {
    lookup: {
      label: 'look up a key from this node',
      parameters: {
        node: nodeParameter('requester'),
        key: { type: 'integer', min: 0, max: 999_999, default: 0, label: 'key' },
      },
    },
    ...nodeActions,
  },
  whatIf: (action) => (action === 'lookup' ? { set: { lookups: 0 }, isExclusive: true } : undefined),
  states: [
    { id: 'idle', label: 'not queried', tone: 'idle' },
    { id: 'asker', label: 'requester', tone: 'special' },
    { id: 'asked', label: 'queried', tone: 'second' },
    { id: 'owner', label: 'owner of the key', tone: 'good' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'hops', unit: 'hops', label: 'mean hops to find the owner' },
    {
      name: 'expected',
      unit: 'hops',
      label: 'expected in a large ring with one successor: ½ log2 n',
      expects: 'hops',
      assumes: { size: 1000, successors: 1 },
    },
    { name: 'correct', unit: 'share', label: 'lookups that found the owner', of: 'completed lookups' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    controls: ['size', 'successors'],
    messages: [
      { type: 'find-successor', label: 'find-successor request', tone: 'special' },
      { type: 'route', label: 'route: closer nodes', tone: 'good' },
      { type: 'ping', label: 'ping', tone: 'second' },
      { type: 'pong', label: 'pong', tone: 'second' },
    ],
  },
  create({ parameters: values, seed, simulate }) {
    const { size, lookups, latency, successors, upkeep, duration } = values
    const contacts = kademliaContacts(seed, size, idBytes)
    const nodes: Chord[] = []
    const simulation = simulate({
      topology: ring(size),
      latency: uniformLatency(latency / 2, latency * 1.5),
      protocol(host, node, incarnation) {
        const options = { id: contacts[node]!.id, successors, stabilizeInterval: upkeep, timeout: 4 * latency }
        nodes[node] = new Chord(host, incarnation > 0 ? options : { ...options, ring: contacts })
        return nodes[node]
      },
    })
    const lookUp = (node: number, key: number): void => {
      simulation.command(node, { type: 'lookup', target: keyOf(seed, key, idBytes) } as Message)
    }
    const random = deriveStream(seed, 'lookups')
    for (let key = 0; key < lookups; key++) {
      const node = random.integer(size)
      simulation.schedule((key * duration) / lookups, 'lookup', () => lookUp(node, key))
    }

    /** Every lookup target so far, keyed by the hex form that reports use. */
    const targets = new Map<string, Id>()
    let latest: Lookup | undefined
    simulation.observe({
      onEvent(_number, time, kind, node, peer, subject) {
        if (kind !== 'command' && kind !== 'message') return
        const { type, target } = subject as Message & { readonly target?: Id }
        if (kind === 'command') {
          targets.set(idToHex(target!), target!)
          latest = { node, target: target!, path: [{ node, time }], owner: null }
        } else if (type === 'find-successor' && peer === latest?.node && isId(target, idBytes)) {
          if (sameId(target, latest.target)) latest.path.push({ node, time })
        }
      },
    })
    /** Totals over the completed lookups. */
    const sums = { ended: 0, hops: 0, correct: 0 }
    /** Returns a node's successor and its fingers, farthest first. */
    const peers = (node: number): Required<PeersOfNode> => {
      const table = simulation.isUp(node) ? nodes[node]?.table : undefined
      const addressesOf = (tableContacts: readonly Contact[] = []): number[] =>
        tableContacts.map(({ address }) => address)
      return { connected: addressesOf(table?.successors.slice(0, 1)), known: [...new Set(addressesOf(table?.fingers))] }
    }
    /**
     * The fraction of the ring left to cover at each hop of the latest lookup. This distance shrinks on every hop
     * except possibly the last.
     */
    const remainingDistance = (points: number): Curve['points'] =>
      (latest?.path ?? [])
        .slice(0, points)
        .map(({ node, time }) => [time, clockwiseDistance(latest!.target, contacts[node]!.id)] as const)

    return worldOf(simulation, 'remaining distance on the ring', {
      actions: { lookup: ({ node, key }) => lookUp(node!, key!) },
      on: {
        lookup(node, { target, owner, hops }: LookupReport) {
          if (latest?.node === node && idToHex(latest.target) === target) latest.owner = owner
          const up = contacts.filter(({ address }) => simulation.isUp(address))
          sums.ended++
          if (ownerIn(up, targets.get(target)!).address === owner) sums.correct++
          sums.hops += Math.max(hops - 1, 0) // Exclude the final liveness check of the owner.
        },
      },
      measures: {
        hops: () => ratio(sums.hops, sums.ended),
        expected: () => ln(size) / ln(2) / 2,
        correct: () => ratio(sums.correct, sums.ended),
        messages: () => simulation.packets.sent,
      },
      measured: remainingDistance,
      formula: (points) => ({
        label: 'halved on each hop',
        points: remainingDistance(points).map(([time], hop, all) => [time, all[0]![1] * pow(0.5, hop)]),
      }),
      state(node) {
        if (latest?.owner === node) return 'owner'
        if (latest?.node === node) return 'asker'
        return latest?.path.some((step) => step.node === node) === true ? 'asked' : 'idle'
      },
      inspect(node) {
        const { connected, known } = peers(node)
        return { id: idToHex(contacts[node]!.id), successor: connected[0] ?? null, fingers: known }
      },
      peers,
    })
  },
})

/** A lookup as seen by an outside observer. */
interface Lookup {
  readonly node: number
  readonly target: Id
  /** The nodes that the lookup reached and their arrival times, starting with the requester. */
  readonly path: { readonly node: number; readonly time: Millis }[]
  owner: Address | null
}

interface LookupReport {
  readonly target: string
  readonly owner: Address | null
  readonly hops: number
}

/** Returns the clockwise distance from `from` to `target` as a fraction of the ring. */
function clockwiseDistance(target: Id, from: Id): number {
  const position = (id: Id): number => new DataView(id.buffer, id.byteOffset).getUint32(0) / 2 ** 32
  return (position(target) - position(from) + 1) % 1
}

import type { AddressBook, AddressList } from './address.ts'
import { checkInteger, describe } from './validation.ts'
import { maxPort, type Port, type Protocol } from './host.ts'
import { prefetch, minPrefetchSize } from './prefetch.ts'
import { deriveWords, StreamPool } from './random.ts'
import { SimulatedHost, type HostEnvironment } from './simulated-host.ts'
import type { SimulationOptions } from './simulation-options.ts'
import { MemoryStorage } from './storage.ts'
import type { Millis } from './time.ts'

/** Neighbor lists up to this length are cheap to rebuild. Longer ones are always cached. */
const maxShortListLength = 32

/** Above this network size, caching short lists would use too much memory (200 bytes per node for 20 neighbors). */
const maxCachedNetworkSize = 250_000

/**
 * Holds each node's protocol instance, host, and persistent storage. Per-node state is stored in parallel arrays,
 * because one large array is faster and smaller than a million small objects.
 */
export class Nodes {
  /** The nodes' random streams. A node's stream is selected while its constructor or one of its handlers runs. */
  readonly streams: StreamPool
  /**
   * Interleaves instances and hosts. V8's garbage collector moves objects in this order, keeping each pair adjacent.
   */
  readonly #instancesAndHosts: (Protocol | SimulatedHost | undefined)[]
  /** The highest index among the nodes that start at time 0, or -1 if there are none. */
  readonly #lastInitialNode: number
  /** Each node's restart count, or -1 if it hasn't started yet. */
  readonly #incarnations: Int32Array
  readonly #options: SimulationOptions
  readonly #addresses: AddressBook
  readonly #storages: (MemoryStorage | undefined)[] = []
  /** Cached neighbor lists. `null` means that the node has requested its list before, but we didn't cache it. */
  readonly #neighborLists: (AddressList | null | undefined)[]

  constructor(size: number, options: SimulationOptions, addresses: AddressBook) {
    this.#instancesAndHosts = new Array<undefined>(2 * size).fill(undefined)
    this.streams = new StreamPool(size, (node) => nodeWords(options.seed, node, this.#incarnations[node]!))
    this.#neighborLists = new Array<undefined>(size).fill(undefined)
    this.#incarnations = new Int32Array(size).fill(-1)
    this.#options = options
    this.#addresses = addresses
    let last = size - 1
    while (last >= 0 && this.joinsAt(last) !== 0) last--
    this.#lastInitialNode = last
  }

  /** Returns the node's protocol instance, or `undefined` if the node is down or its constructor is still running. */
  protocolOf(node: number): Protocol | undefined {
    return this.#instancesAndHosts[2 * node] as Protocol | undefined
  }

  /** Returns the host of the node's latest incarnation, or `undefined` if the node hasn't started yet. */
  hostOf(node: number): SimulatedHost | undefined {
    return this.#instancesAndHosts[2 * node + 1] as SimulatedHost | undefined
  }

  joinsAt(node: number): Millis {
    return this.#options.joinsAt?.(node) ?? 0
  }

  /** Nodes that start at time 0 do so in index order, so we only need to check the last of those nodes. */
  get haveFoundersStarted(): boolean {
    return this.#lastInitialNode < 0 || this.hostOf(this.#lastInitialNode) !== undefined
  }

  isUp(node: number): boolean {
    return this.protocolOf(node) !== undefined
  }

  /** Returns the number of times that the node has restarted. */
  incarnation(node: number): number {
    return Math.max(this.#incarnations[node]!, 0)
  }

  isAttacker(node: number): boolean {
    return this.#options.attackers?.has(node) === true
  }

  checkPort(port: Port): Port {
    if (this.#options.underlay === undefined)
      throw new Error(`send: fromPort is ${describe(port)}, but this simulation doesn't model ports. Omit fromPort`)
    return checkInteger('send: fromPort', port, { min: 1, max: maxPort })
  }

  storageOf(node: number): MemoryStorage {
    return (this.#storages[node] ??= new MemoryStorage())
  }

  neighborsOf(node: number): AddressList {
    return this.#neighborLists[node] ?? this.#buildNeighborList(node)
  }

  #buildNeighborList(node: number): AddressList {
    const { topology } = this.#options
    const isShort = topology.degree(node) <= maxShortListLength
    const neighbors = isShort ? topology.neighborList(node) : topology.neighbors(node)
    const list = this.#addresses.addressesOf(neighbors) as AddressList
    // In a large network, cache a neighbor list only on the second request, since protocols like flooding read it just
    // once.
    const shouldCache =
      topology.size < minPrefetchSize || (this.#neighborLists[node] === null && topology.size <= maxCachedNetworkSize)
    this.#neighborLists[node] = shouldCache || !isShort ? list : null
    return list
  }

  /** Loads these nodes' state into the CPU cache; see `prefetch.ts`. */
  prefetch(nodes: Int32Array, count: number): number {
    const state = {
      streams: this.streams,
      instancesAndHosts: this.#instancesAndHosts,
      neighborLists: this.#neighborLists,
      topology: this.#options.topology,
    }
    return prefetch(state, nodes, count)
  }

  /** Starts a new incarnation of the node, which keeps the previous one's storage. */
  start(simulation: HostEnvironment, node: number): void {
    const incarnation = ++this.#incarnations[node]!
    this.streams.renew(node)
    const host = new SimulatedHost(simulation, node, this.hostOf(node)?.packetsSent ?? 0)
    this.#instancesAndHosts[2 * node + 1] = host
    this.#instancesAndHosts[2 * node] = this.#options.protocol(host, node, incarnation)
  }

  /** Discards the node's protocol instance and disables its host. */
  stop(node: number): void {
    this.#instancesAndHosts[2 * node] = undefined
    this.hostOf(node)!.retire()
  }
}

/** Seeds the stream of one incarnation of one node, regardless of which host runs it. */
export function nodeWords(seed: number, node: number, incarnation: number): Uint32Array {
  return deriveWords(seed, 'node', node, incarnation).slice(0, 4)
}

import type { Address, AddressBook } from './address.ts'
import { checkInteger, describe } from './errors.ts'
import { maxPort, type Port, type Protocol } from './host.ts'
import { prefetch, uncachedSize } from './prefetch.ts'
import { deriveWords, Streams } from './random.ts'
import { SimulatedHost, type HostEnvironment } from './simulated-host.ts'
import type { SimulationOptions } from './simulation-options.ts'
import { MemoryStorage } from './storage.ts'
import type { Millis } from './time.ts'

/** Lists of neighbors up to this length are cheap to make anew; longer ones are kept in any case. */
const shortList = 32

/** With more nodes than this, their short lists would take too much memory: 200 bytes each for 20 neighbors. */
const mostKept = 250_000

/**
 * The nodes of a simulation: what runs on each, and what it keeps over a restart. What every node has stands in arrays,
 * side by side: a million small objects are slower than one large array, and take more room.
 */
export class Nodes {
  /** Each node's own stream; the one that is selected belongs to the node whose code runs, its constructor included. */
  readonly streams: Streams
  /** Each node's instance, and then its host. V8 moves objects in this order, so the two stay side by side in memory. */
  readonly #instancesAndHosts: (Protocol | SimulatedHost | undefined)[]
  /** The last of the nodes that are there from the beginning; -1 = none. */
  readonly #lastFounder: number
  /** How often each node has restarted; -1 before its start. */
  readonly #incarnations: Int32Array
  readonly #options: SimulationOptions
  readonly #addresses: AddressBook
  readonly #storages: (MemoryStorage | undefined)[] = []
  /** Each node's neighbors; null where it has asked for them, but they are not kept. */
  readonly #lists: (ArrayLike<Address> | null | undefined)[]

  constructor(size: number, options: SimulationOptions, addresses: AddressBook) {
    this.#instancesAndHosts = new Array<undefined>(2 * size).fill(undefined)
    this.streams = new Streams(size, (node) => nodeWords(options.seed, node, this.#incarnations[node]!))
    this.#lists = new Array<undefined>(size).fill(undefined)
    this.#incarnations = new Int32Array(size).fill(-1)
    this.#options = options
    this.#addresses = addresses
    let last = size - 1
    while (last >= 0 && this.joinsAt(last) !== 0) last--
    this.#lastFounder = last
  }

  /** The instance that runs on a node; undefined while it is being made, and while the node is down. */
  protocolOf(node: number): Protocol | undefined {
    return this.#instancesAndHosts[2 * node] as Protocol | undefined
  }

  /** The host of a node's present incarnation; undefined before its start. */
  hostOf(node: number): SimulatedHost | undefined {
    return this.#instancesAndHosts[2 * node + 1] as SimulatedHost | undefined
  }

  /** @deprecated Use {@link hostOf}: this list is made for each call. */
  get hosts(): readonly (SimulatedHost | undefined)[] {
    return Array.from(this.#incarnations, (_, node) => this.hostOf(node))
  }

  /** @deprecated Use {@link protocolOf}: this list is made for each call. */
  get protocols(): readonly (Protocol | undefined)[] {
    return Array.from(this.#incarnations, (_, node) => this.protocolOf(node))
  }

  joinsAt(node: number): Millis {
    return this.#options.joinsAt?.(node) ?? 0
  }

  /** Those that are there from the beginning start in the order of their numbers. */
  get haveFoundersStarted(): boolean {
    return this.#lastFounder < 0 || this.hostOf(this.#lastFounder) !== undefined
  }

  isUp(node: number): boolean {
    return this.protocolOf(node) !== undefined
  }

  /** How often the node has restarted. */
  incarnation(node: number): number {
    return Math.max(this.#incarnations[node]!, 0)
  }

  isAttacker(node: number): boolean {
    return this.#options.attackers?.has(node) === true
  }

  checkPort(port: Port): Port {
    if (this.#options.underlay === undefined)
      throw new Error(`send: fromPort is ${describe(port)}, but this run has no ports: leave it out`)
    return checkInteger('send: fromPort', port, { min: 1, max: maxPort })
  }

  storageOf(node: number): MemoryStorage {
    return (this.#storages[node] ??= new MemoryStorage())
  }

  neighborsOf(node: number): ArrayLike<Address> {
    return this.#lists[node] ?? this.#makeList(node)
  }

  #makeList(node: number): ArrayLike<Address> {
    const { topology } = this.#options
    const isShort = topology.degree(node) <= shortList
    const list = this.#addresses.addressesOf(isShort ? topology.neighborList(node) : topology.neighbors(node))
    // In a large network most nodes may ask only once, as in a flood.
    const isNeededAgain = topology.size < uncachedSize || (this.#lists[node] === null && topology.size <= mostKept)
    this.#lists[node] = isNeededAgain || !isShort ? list : null
    return list
  }

  /** Loads these nodes' state into the CPU cache; see `prefetch.ts`. */
  prefetch(nodes: Int32Array, count: number): number {
    const state = {
      streams: this.streams,
      instancesAndHosts: this.#instancesAndHosts,
      neighborLists: this.#lists,
      topology: this.#options.topology,
    }
    return prefetch(state, nodes, count)
  }

  /** A new incarnation, on what the one before has stored. */
  start(simulation: HostEnvironment, node: number): void {
    const incarnation = ++this.#incarnations[node]!
    this.streams.renew(node)
    const host = new SimulatedHost(simulation, node, this.hostOf(node)?.packetsSent ?? 0)
    this.#instancesAndHosts[2 * node + 1] = host
    this.#instancesAndHosts[2 * node] = this.#options.protocol(host, node, incarnation)
  }

  /** The instance and its memory are gone. */
  stop(node: number): void {
    this.#instancesAndHosts[2 * node] = undefined
    this.hostOf(node)!.retire()
  }
}

/** Seeds the stream of one incarnation of one node, the same whoever runs the node. */
export function nodeWords(seed: number, node: number, incarnation: number): Uint32Array {
  return deriveWords(seed, 'node', node, incarnation).slice(0, 4)
}

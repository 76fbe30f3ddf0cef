import type { AddressBook } from '../../../core/address.ts'
import type { Data } from '../../../core/data.ts'
import type { Host, Protocol } from '../../../core/host.ts'
import { deriveWords, type Random } from '../../../core/random.ts'
import { MemoryStorage } from '../../../core/storage.ts'
import type { NodeLookup, SubstituteProtocol } from '../../../core/substitute.ts'
import type { Millis } from '../../../core/time.ts'
import type { TableOptions, TableQuestion } from '../../../layers/address-manager-api.ts'
import { formatEndpoint, isRoutable, type Ipv4Endpoint } from '../../../protocols/address-table/endpoint.ts'
import { Placement } from '../../../protocols/address-table/placement.ts'
import { bitcoind093Table, type TableParameters } from '../../../protocols/address-table/table-parameters.ts'
import type { NodeTable } from '../../../protocols/bitcoin/node-table.ts'

type NodeHost = Pick<Host, 'address' | 'now' | 'random' | 'report'>

/** The contents that a student's table reports. */
export type TableContents = {
  readonly tried: readonly (readonly [slot: number, endpoint: Ipv4Endpoint])[]
  readonly heard: readonly (readonly [slot: number, endpoint: Ipv4Endpoint])[]
  readonly countermeasures: readonly string[]
}

export interface LabTableSetup {
  readonly substitute: SubstituteProtocol
  readonly seed: number
  /** Identifies this table to the lab code: the owning node's index, or an unused index for a trial restart's copy. */
  readonly node: number
  readonly incarnation: number
  readonly nodeOf?: NodeLookup
  readonly options: TableOptions
  readonly saved: Data | undefined
}

/** Labels a node's address with its IP address as well, because the netgroup decides where the table stores it. */
export function endpointLookup(addresses: AddressBook): NodeLookup {
  const nodeOf = (address: number): number => addresses.nodeOf(address as Ipv4Endpoint)
  const endpointOf = (address: number) => (nodeOf(address) < 0 ? undefined : formatEndpoint(address as Ipv4Endpoint))
  return Object.assign(nodeOf, { endpointOf })
}

/** We request addresses in batches because each call is slow when the student's code runs in a sandbox. */
const selectBatchSize = 16

/** The fraction of known addresses to include in a getaddr response. */
const { answerShare } = bitcoind093Table

/**
 * Adapts a student's table for use in place of addrman. The student's code handles eviction and selection, while this
 * class tracks when each address was last seen and dialed.
 */
export class LabTable implements NodeTable {
  readonly #setup: LabTableSetup
  readonly #host: NodeHost
  readonly #storage: MemoryStorage
  readonly #table: Protocol<never, TableQuestion>
  readonly #placement: Placement
  readonly #timestamps = new Map<Ipv4Endpoint, { time: Millis; lastTry: Millis | undefined }>()
  /** Advertised addresses that we've buffered but haven't yet passed to the student's table. */
  #buffered: { readonly source: Ipv4Endpoint; readonly addresses: Ipv4Endpoint[] } | undefined
  #chosen: Ipv4Endpoint[] = []
  #contents: TableContents | undefined
  #response: Data | undefined

  constructor(host: NodeHost, setup: LabTableSetup) {
    const { substitute, seed, node, incarnation, nodeOf, options, saved } = setup
    this.#setup = setup
    this.#host = host
    this.#storage = new MemoryStorage((saved ?? []) as [string, Data][])
    this.#placement = new Placement([host.random.integer(2 ** 32), host.random.integer(2 ** 32)], bitcoind093Table)
    // Derive a separate seed so that the table doesn't repeat the node's random sequence.
    const instance = {
      seed: deriveWords(seed, 'table')[0]!,
      node,
      incarnation,
      options: { ...options },
      ...(nodeOf && { nodeOf }),
    }
    this.#table = substitute(this.#createTableHost(), instance) as Protocol<never, TableQuestion>
    this.#table.onStart?.()
  }

  get size(): number {
    const { tried, heard } = this.contents
    return tried.length + heard.length
  }

  get contents(): TableContents {
    this.#flushBuffered()
    this.#contents ??= this.#request({ type: 'show' }) as TableContents | undefined
    if (this.#contents !== undefined) return this.#contents
    throw new TypeError('onCommand didn\'t respond to "show"; call answerQuestion as the starter code does')
  }

  find(endpoint: Ipv4Endpoint): { readonly lastTry: Millis | undefined } {
    return this.#timestampsOf(endpoint)
  }

  add(endpoint: Ipv4Endpoint, source: Ipv4Endpoint, seen: Millis): boolean {
    if (!isRoutable(endpoint)) return false
    const isNew = !this.#timestamps.has(endpoint)
    this.#timestampsOf(endpoint).time = seen
    if (this.#buffered?.source !== source) this.#flushBuffered()
    this.#buffered ??= { source, addresses: [] }
    this.#buffered.addresses.push(endpoint)
    return isNew
  }

  good(endpoint: Ipv4Endpoint): void {
    this.connected(endpoint)
    this.#update({ type: 'answered', address: endpoint })
  }

  attempt(endpoint: Ipv4Endpoint): void {
    this.#timestampsOf(endpoint).lastTry = this.#host.now
  }

  failed(endpoint: Ipv4Endpoint): void {
    this.#update({ type: 'failed', address: endpoint })
  }

  connected(endpoint: Ipv4Endpoint): void {
    this.#timestampsOf(endpoint).time = this.#host.now
  }

  select({ newOnly = false } = {}): Ipv4Endpoint | undefined {
    if (newOnly) return this.#pick(this.contents.heard.map(([, endpoint]) => endpoint))
    this.#flushBuffered()
    if (this.#chosen.length === 0) {
      const chosen = this.#request({ type: 'choose', count: selectBatchSize }) as readonly (number | null)[]
      this.#chosen = chosen.filter((endpoint) => endpoint !== null).map((endpoint) => checkEndpoint('choose', endpoint))
    }
    return this.#chosen.shift()
  }

  sample(): { readonly endpoint: Ipv4Endpoint; readonly time: Millis }[] {
    const { tried, heard } = this.contents
    const all = [...tried, ...heard].map(([, endpoint]) => ({ endpoint, time: this.#timestampsOf(endpoint).time }))
    return this.#host.random.sample(all, Math.floor(answerShare * all.length))
  }

  selectTriedCollision(): Ipv4Endpoint | undefined {
    this.#flushBuffered()
    const test = this.#request({ type: 'test' })
    return test === null ? undefined : checkEndpoint('test', test)
  }

  closest(endpoint: Ipv4Endpoint, peers: readonly Ipv4Endpoint[], count: number): Ipv4Endpoint[] {
    return this.#placement.closest(endpoint, peers, count, this.#host.now)
  }

  /** Asks the student's code to save its state, and returns the contents of its storage. */
  save(): Data {
    this.#flushBuffered()
    this.#request({ type: 'save' })
    return this.#storage.keys().map((key) => [key, this.#storage.get(key)!])
  }

  /** Yields copies of the table as it would be after a restart, each with a different random stream. */
  *restarted(node: number, count: number, random: Random): Generator<LabTable> {
    const saved = this.save()
    const host = { ...stubHost, address: this.#host.address, now: this.#host.now, random }
    for (let i = 0; i < count; i++) yield new LabTable(host, { ...this.#setup, node, incarnation: i, saved })
  }

  #update(question: TableQuestion): void {
    this.#flushBuffered()
    this.#request(question)
    this.#chosen = []
    this.#contents = undefined
  }

  #flushBuffered(): void {
    if (this.#buffered === undefined) return
    const { source, addresses } = this.#buffered
    this.#buffered = undefined
    this.#update({ type: 'hear', source, addresses })
  }

  #request(question: TableQuestion): Data | undefined {
    this.#response = undefined
    this.#table.onCommand!(question)
    return this.#response
  }

  #pick(endpoints: readonly Ipv4Endpoint[]): Ipv4Endpoint | undefined {
    return endpoints.length === 0 ? undefined : this.#host.random.pick(endpoints)
  }

  #timestampsOf(endpoint: Ipv4Endpoint): { time: Millis; lastTry: Millis | undefined } {
    let timestamps = this.#timestamps.get(endpoint)
    if (timestamps === undefined) {
      timestamps = { time: this.#host.now, lastTry: undefined }
      this.#timestamps.set(endpoint, timestamps)
    }
    return timestamps
  }

  /** Creates a restricted host for the table. It has its own storage and can't send packets or set timers. */
  #createTableHost(): Host {
    const host = this.#host
    const refuse = (): never => {
      throw new Error("a table can't send messages or set timers; its node does the networking and calls the table")
    }
    return {
      address: host.address,
      get now() {
        return host.now
      },
      random: host.random,
      neighbors: [],
      storage: this.#storage,
      send: refuse,
      setTimer: refuse,
      cancelTimer: refuse,
      report: (event, detail) => {
        if (event === 'answer') this.#response = detail
        else host.report(event, detail)
      },
    }
  }
}

/** A stub host for trial restarts. */
const stubHost = { report: () => undefined }

/** Converts addrman's bucket dimensions to the equivalent slot counts. */
export function tableOptions(parameters: TableParameters): TableOptions {
  const { triedBuckets, newBuckets, bucketSize, triedBucketsPerGroup, newBucketsPerSourceGroup } = parameters
  return {
    tried: triedBuckets * bucketSize,
    triedPerGroup: triedBucketsPerGroup * bucketSize,
    heard: newBuckets * bucketSize,
    heardPerGroup: newBucketsPerSourceGroup * bucketSize,
  }
}

function checkEndpoint(method: 'choose' | 'test', value: unknown): Ipv4Endpoint {
  if (Number.isInteger(value) && isRoutable(value as Ipv4Endpoint)) return value as Ipv4Endpoint
  throw new TypeError(
    `${method}() returned ${JSON.stringify(value)}, which isn't a valid address; return an address that the table was given`,
  )
}

/**
 * Freenet finds files by key while hiding both the requester and the source. A node that doesn't have the file forwards
 * the request to the peer associated with the closest key in its routing table, and backtracks to the next closest at a
 * dead end. The file returns along the same path, and each node on that path caches it and adds a route for its key. Over
 * time, nodes specialize in clusters of similar keys without any coordination.
 *
 * See Clarke, Sandberg, Wiley, Hong, "Freenet: a distributed anonymous information storage and retrieval system", 2000.
 * That network was renamed Hyphanet in 2023.
 *
 * Simplifications: keys are 32-bit numbers instead of 160-bit hashes, and a new file travels with its insert message.
 * Files have no content to encrypt or verify, so any peer that claims to have one is believed. A request is lost if a
 * peer crashes after accepting it.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { checkInteger, checkNumber } from '../../core/validation.ts'
import type { Host, Protocol } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import { reportMalformed } from '../rumor.ts'
import { isFreenetMessage, type FreenetMessage, type KeyCommand } from './messages.ts'

export interface FreenetOptions {
  /** The initial routing table. */
  readonly contacts: Iterable<readonly [key: number, peer: Address]>
  /** The cache capacity in files. Defaults to 50, as in the paper's simulations. */
  readonly files?: number
  /** The routing table capacity. Defaults to 250, as in the paper's simulations. */
  readonly routes?: number
  /** The probability of claiming to be the source of a relayed file, which hides the real source. Defaults to 0.1. */
  readonly claims?: number
  /** How long a peer has to accept a request before it's considered dead. Defaults to 1000 ms. */
  readonly patience?: Millis
}

/** The state of a request or insert that has passed through this node. */
interface Search {
  readonly key: number
  /** Undefined if this node is the originator. */
  readonly from: Address | undefined
  /** The peers tried so far, in order. */
  readonly asked: Address[]
  hopsToLive: number
  isOver: boolean
}

export class Freenet implements Protocol<FreenetMessage, KeyCommand> {
  readonly #host: Host<FreenetMessage>
  readonly #options: Required<Omit<FreenetOptions, 'contacts'>>
  /** The cached files, ordered from least to most recently used, like `#routes`. */
  readonly #files = new Set<number>()
  readonly #routes: Map<number, Address>
  readonly #searches = new Map<string, Search>()

  constructor(host: Host<FreenetMessage>, options: FreenetOptions) {
    const { contacts, files = 50, routes = 250, claims = 0.1, patience = 1000 } = options
    checkInteger('files', files, { min: 1, max: 1_000_000 })
    checkInteger('routes', routes, { min: 1, max: 1_000_000 })
    checkNumber('claims', claims, { min: 0, max: 1 })
    this.#host = host
    this.#options = { files, routes, claims, patience }
    this.#routes = new Map(contacts)
  }

  /** The number of cached files, for inspection. */
  get files(): number {
    return this.#files.size
  }

  /** The peers in the routing table, most recently learned first, for inspection. */
  get peers(): readonly Address[] {
    return [...new Set([...this.#routes.values()].reverse())]
  }

  onCommand({ type, id, key, hopsToLive }: KeyCommand): void {
    if (type === 'insert') return this.#insert({ type, id, key, hopsToLive, source: this.#host.address }, undefined)
    if (this.#files.has(key)) return this.#host.report('found', { id, hopsLeft: hopsToLive })
    this.#trackSearch(id, { key, from: undefined, asked: [], hopsToLive, isOver: false })
    this.#forwardRequest(id)
  }

  onMessage(from: Address, message: Message): void {
    if (!isFreenetMessage(message)) return reportMalformed(this.#host, message)
    if (message.type === 'request') return this.#onRequest(from, message)
    if (message.type === 'insert') return this.#insert(message, from)
    const search = this.#searches.get(message.id)
    if (search === undefined || search.isOver || search.asked.at(-1) !== from) return this.#host.report('unwanted')
    this.#host.cancelTimer(message.id)
    if (message.type === 'accepted') return
    search.hopsToLive = Math.min(search.hopsToLive, message.hopsToLive)
    if (message.type === 'data') this.#onData(search, message)
    else this.#forwardRequest(message.id)
  }

  /** The peer didn't accept the request in time, so remove its routes and try the next one. */
  onTimer(id: string): void {
    const dead = this.#searches.get(id)?.asked.at(-1)
    for (const [key, peer] of this.#routes) if (peer === dead) this.#routes.delete(key)
    this.#forwardRequest(id)
  }

  #onRequest(from: Address, { id, key, hopsToLive }: FreenetMessage): void {
    const reply = { id, key, hopsToLive: hopsToLive - 1 }
    if (this.#searches.has(id)) return this.#host.send(from, { type: 'continue', ...reply }) // Routing loop.
    if (this.#files.has(key)) {
      this.#cache(key, this.#host.address)
      return this.#host.send(from, { type: 'data', ...reply, source: this.#host.address })
    }
    this.#host.send(from, { type: 'accepted', ...reply })
    this.#trackSearch(id, { key, from, asked: [], hopsToLive: hopsToLive - 1, isOver: false })
    this.#forwardRequest(id)
  }

  #forwardRequest(id: string): void {
    const search = this.#searches.get(id)!
    const { key, from, hopsToLive } = search
    const next = hopsToLive === 0 ? undefined : this.#pickNext(search)
    if (next !== undefined) {
      this.#host.setTimer(id, this.#options.patience)
      return this.#host.send(next, { type: 'request', id, key, hopsToLive })
    }
    search.isOver = true
    if (from === undefined) this.#host.report('not-found', { id, hopsLeft: 0 })
    else this.#host.send(from, { type: 'continue', id, key, hopsToLive })
  }

  #onData(search: Search, { id, source }: FreenetMessage & { readonly source: Address }): void {
    const { key, from, hopsToLive } = search
    search.isOver = true
    this.#cache(key, source)
    if (from === undefined) this.#host.report('found', { id, hopsLeft: hopsToLive })
    else this.#host.send(from, { type: 'data', id, key, hopsToLive, source: this.#maskSource(source) })
  }

  /** Routes a new file along the path that requests for it will take, caching it at each node. */
  #insert({ id, key, hopsToLive, source }: Insertion, from: Address | undefined): void {
    const search = this.#searches.get(id) ?? { key, from, asked: [], hopsToLive, isOver: true }
    if (!search.isOver) return this.#host.report('unwanted') // This ID belongs to a pending request, and reusing it would corrupt that request's state.
    this.#trackSearch(id, search)
    this.#cache(key, source)
    const next = hopsToLive <= 1 ? undefined : this.#pickNext(search)
    if (next === undefined) return
    this.#host.send(next, { type: 'insert', id, key, hopsToLive: hopsToLive - 1, source: this.#maskSource(source) })
  }

  /** Returns the untried peer that's associated with the closest key. */
  #pickNext({ key, from, asked }: Search): Address | undefined {
    let next: Address | undefined = undefined
    let minDistance: number = Infinity
    for (const [routeKey, peer] of this.#routes) {
      const distance = Math.abs(routeKey - key)
      if (distance >= minDistance || peer === from || asked.includes(peer)) continue
      next = peer
      minDistance = distance
    }
    if (next !== undefined) asked.push(next)
    return next
  }

  #maskSource(source: Address): Address {
    return this.#host.random.chance(this.#options.claims) ? this.#host.address : source
  }

  /** Caches a file and records a route to its source, evicting the least recently used entries if necessary. */
  #cache(key: number, source: Address): void {
    this.#files.delete(key)
    this.#files.add(key)
    if (this.#files.size > this.#options.files) this.#files.delete(first(this.#files))
    if (source === this.#host.address) return
    this.#routes.delete(key)
    this.#routes.set(key, source)
    if (this.#routes.size > this.#options.routes) this.#routes.delete(first(this.#routes.keys()))
  }

  #trackSearch(id: string, search: Search): void {
    if (this.#searches.size >= maxSearches) {
      const oldest = first(this.#searches.keys())
      this.#searches.delete(oldest)
      this.#host.cancelTimer(oldest)
    }
    this.#searches.set(id, search)
  }
}

type Insertion = FreenetMessage & { readonly type: 'insert' }

/** Caps the search table, since any peer can start new searches. The oldest search is evicted first. */
const maxSearches = 1000

function first<T>(items: Iterable<T>): T {
  return items[Symbol.iterator]().next().value as T
}

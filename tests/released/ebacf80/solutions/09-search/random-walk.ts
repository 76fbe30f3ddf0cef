import type { Address, Command, Host, Message, Millis, Protocol } from '@peerlab/engine/lab'

/** The command that starts it all: find who has this item. */
export interface Search extends Command {
  readonly type: 'search'
  /** Names the search, the same at all nodes and for no other one. */
  readonly id: string
  readonly item: string
}

/** What all messages of a walker carry. */
export interface Walker {
  /** Names the search. */
  readonly id: string
  readonly item: string
  /** Steps so far, this one included: from 1. */
  readonly steps: number
}

/** A walker comes to a node, and asks for the item. */
export interface Walk extends Message, Walker {
  readonly type: 'walk'
  /** The node that searches. */
  readonly asker: Address
}

/** "Shall this walker go on?" It waits in the message: without an answer it is gone. */
export interface Check extends Message, Walker {
  readonly type: 'check'
}

/** "Yes, go on." */
export interface GoOn extends Message, Walker {
  readonly type: 'go-on'
}

/** "This node has it." */
export interface Hit extends Message {
  readonly type: 'hit'
  readonly id: string
  readonly item: string
  readonly holders: readonly Address[]
}

export type RandomWalkMessage = Walk | Check | GoOn | Hit

export interface RandomWalkOptions {
  /** The names of what this node has for good. */
  readonly items: readonly string[]
  /** How many walkers a search sends out. */
  readonly walkers: number
  /** How many steps a walker makes at most. */
  readonly ttl: number
  /** After how many steps a walker asks whether to go on, each time. */
  readonly checkEvery: number
  /** A search has failed when no walker has asked for so long, in ms. */
  readonly patience: Millis
  /** How likely a node on the way of a hit is to keep a copy, 0 to 1. At 0 a hit goes straight to the asker. */
  readonly copying: number
}

export class RandomWalk implements Protocol<RandomWalkMessage, Search> {
  readonly #host: Host<RandomWalkMessage>
  readonly #options: RandomWalkOptions
  /** The searches of this node that go on. */
  readonly #searches = new Set<string>()
  /** The neighbor that the first walker of each search came from; undefined once a hit went back to it. */
  readonly #cameFrom = new Map<string, Address | undefined>()
  #copy: string | undefined

  constructor(host: Host<RandomWalkMessage>, options: RandomWalkOptions) {
    this.#host = host
    this.#options = options
  }

  onCommand({ id, item }: Search): void {
    if (this.#has(item)) {
      this.#host.report('found', { id, holders: [this.#host.address] })
      return
    }
    this.#searches.add(id)
    this.#host.setTimer(id, this.#options.patience)
    for (let i = 0; i < this.#options.walkers; i++) this.#step({ id, item, steps: 0 }, this.#host.address, undefined)
  }

  onMessage(from: Address, message: RandomWalkMessage): void {
    if (!isWellFormed(message)) this.#host.report('malformed', { type: String(message.type) })
    else if (message.type === 'walk') this.#onWalk(from, message)
    else if (message.type === 'check') this.#onCheck(from, message)
    else if (message.type === 'go-on') this.#step(message, from, undefined)
    else this.#onHit(message)
  }

  onTimer(id: string): void {
    this.#searches.delete(id)
    this.#host.report('not-found', { id })
  }

  #onWalk(from: Address, walker: Walk): void {
    const { id, item, steps, asker } = walker
    const { ttl, checkEvery, copying } = this.#options
    if (this.#has(item)) {
      this.#host.send(copying > 0 ? from : asker, { type: 'hit', id, item, holders: [this.#host.address] })
      return
    }
    if (asker !== this.#host.address && !this.#cameFrom.has(id)) this.#cameFrom.set(id, from)
    if (steps >= ttl) return
    if (steps % checkEvery === 0) this.#host.send(asker, { type: 'check', id, item, steps })
    else this.#step(walker, asker, from)
  }

  #onCheck(from: Address, { id, item, steps }: Check): void {
    if (!this.#searches.has(id)) return
    this.#host.setTimer(id, this.#options.patience)
    this.#host.send(from, { type: 'go-on', id, item, steps })
  }

  #step({ id, item, steps }: Walker, asker: Address, from: Address | undefined): void {
    const { neighbors, random } = this.#host
    const others = Array.from(neighbors).filter((peer) => peer !== from)
    if (neighbors.length === 0) return
    const next = random.pick(others.length > 0 ? others : neighbors)
    this.#host.send(next, { type: 'walk', id, item, asker, steps: steps + 1 })
  }

  #onHit(hit: Hit): void {
    const previous = this.#cameFrom.get(hit.id)
    if (this.#searches.delete(hit.id)) {
      this.#host.cancelTimer(hit.id)
      this.#host.report('found', { id: hit.id, holders: hit.holders })
    } else if (previous !== undefined) {
      this.#cameFrom.set(hit.id, undefined)
      this.#host.send(previous, hit)
    } else return
    if (this.#host.random.chance(this.#options.copying)) this.#keep(hit.item)
  }

  #has(item: string): boolean {
    return this.#options.items.includes(item) || this.#copy === item
  }

  #keep(item: string): void {
    if (this.#has(item)) return
    this.#copy = item
    this.#host.report('copied', { item })
  }
}

/** Whether the fields are what they should be: the type only says what an honest sender would send. */
function isWellFormed(message: RandomWalkMessage): boolean {
  const { type, id, item, steps, asker, holders } = message as unknown as { readonly [field: string]: unknown }
  if (typeof id !== 'string' || typeof item !== 'string') return false
  if (type === 'hit') return Array.isArray(holders) && holders.length === 1 && isAddress(holders[0])
  if (!Number.isInteger(steps) || (steps as number) < 1) return false
  return type === 'walk' ? isAddress(asker) : type === 'check' || type === 'go-on'
}

function isAddress(value: unknown): boolean {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) < 2 ** 48
}

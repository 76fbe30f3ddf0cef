import type { Address } from '../../../../core/address.ts'
import type { Command, Message } from '../../../../core/data.ts'
import type { AttackerHost, Protocol } from '../../../../core/host.ts'
import type { Millis } from '../../../../core/time.ts'
import { maxBlocksPerReply, partOptions, slotMs, syncMessages } from '../../../../protocols/full-node/index.ts'
import type { Block, ChainMessage, ChainStatus, Post } from '../../../../protocols/full-node/index.ts'
import type { SignedChain } from '../../signed-chain.ts'
import type { Ledger } from './ledger.ts'

export type Move = (peer: ScriptedPeer) => void
export type Step = readonly [time: Millis, move: Move]

export interface PeerScript {
  /** A `validator` or `relay` is honest. A `turncoat` behaves at first. */
  readonly role: 'validator' | 'relay' | 'turncoat' | 'foreigner' | 'leech' | 'crowd'
  /** Completes "In this audit, node 7…" in a failure message. */
  readonly summary: string
  /** Default: 0. */
  readonly joinsAt?: Millis
  readonly leavesAt?: Millis
  /** Makes it one of node 0's bootnodes, which waits to be dialed, so that the connection is outbound. */
  readonly isDialed?: boolean
  /** The message types that it never sends, and those that it doesn't react to. */
  readonly omits?: readonly string[]
  readonly ignores?: readonly string[]
  /** Requests each rumor that node 0 announces, which exposes one that node 0 kept without pushing it. */
  readonly wantsRumors?: boolean
  readonly steps?: readonly Step[]
  /** The scenario's actions that it carries out, by name. */
  readonly actions?: { readonly [action: string]: (peer: ScriptedPeer, values: never) => void }
  /** Changes its replies to `sync/get-blocks`, which `index` counts from 0. Returning undefined sends nothing. */
  readonly serve?: (blocks: Block[], index: number, peer: ScriptedPeer) => Block[] | undefined
}

interface PeerSetup {
  readonly ledger: Ledger
  readonly account: number
  readonly target: Address
  readonly addressOf: (node: number) => Address
}

/** Repeats a move from `start` until just before `end`. */
export function every(interval: Millis, [start, end]: readonly [Millis, Millis], move: Move): Step[] {
  return Array.from({ length: Math.ceil((end - start) / interval) }, (_, i) => [start + i * interval, move])
}

/** Keeps up a connection and a peering with one node, serves it blocks, and otherwise follows a script. */
export class ScriptedPeer implements Protocol {
  readonly ledger: Ledger
  readonly account: number
  readonly addressOf: PeerSetup['addressOf']
  /** What it announces and serves. Its script changes these. */
  genesis: string
  chain: SignedChain
  height = 0
  /** It sends no message whose type starts with one of these. */
  omits: readonly string[]
  ignores: readonly string[]
  readonly #host: AttackerHost<ChainMessage>
  readonly #script: PeerScript
  readonly #target: Address
  /** Indexed by the payload of their timers. */
  readonly #moves: Move[]
  #isConnected = false
  #replies = 0

  constructor(host: AttackerHost, script: PeerScript, setup: PeerSetup) {
    this.#host = host
    this.#script = script
    this.#target = setup.target
    this.ledger = setup.ledger
    this.account = setup.account
    this.addressOf = setup.addressOf
    this.omits = script.omits ?? []
    this.ignores = script.ignores ?? []
    this.#moves = (script.steps ?? []).map(([, move]) => move)
    this.chain = setup.ledger.chain
    this.genesis = script.role === 'foreigner' ? madeUpId(0) : setup.ledger.rules.genesisId
  }

  get status(): ChainStatus {
    return { genesis: this.genesis, head: this.chain.idAt(this.height), height: this.height }
  }

  get slot(): number {
    return this.ledger.rules.slot
  }

  /** The current slot's block. */
  get newBlock(): Block {
    const { chain, height } = this.ledger
    return chain.between(height, height)[0]!
  }

  onStart(): void {
    const { now } = this.#host
    for (const [i, [time]] of (this.#script.steps ?? []).entries())
      if (time >= now) this.#host.setTimer(`step ${i}`, time - now, i)
    this.#host.setTimer('greet', slotMs / 2)
  }

  onTimer(_name: string, step?: unknown): void {
    if (typeof step === 'number') return this.#moves[step]!(this)
    if (this.#isConnected) this.send({ type: 'peers/ping' })
    else if (!this.#script.isDialed) this.send({ type: 'peers/hello' })
    this.send({ type: 'sync/hello', ...this.status })
    this.#host.setTimer('greet', slotMs)
  }

  onCommand(command: Command): void {
    this.#script.actions?.[command.type]?.(this, command as never)
  }

  onMessage(from: Address, message: Message): void {
    const { type } = message
    if (from !== this.#target || this.ignores.includes(type)) return
    if (type === 'peers/hello' || type === 'peers/welcome') this.#isConnected = true
    if (type === 'peers/hello') this.send({ type: 'peers/welcome' })
    else if (type === 'peers/bye') this.#isConnected = false
    else if (type === 'peers/ping') this.send({ type: 'peers/pong' })
    else if (type === 'sync/hello' || type === 'sync/get-status') this.send({ type: 'sync/status', ...this.status })
    else if (type === 'gossip/have' && this.#script.wantsRumors) this.send({ ...message, type: 'gossip/want' })
    else if (syncMessages.only('sync/get-blocks')(message)) this.#serve(message.locator)
  }

  after(delay: Millis, move: Move): void {
    const step = this.#moves.length
    this.#moves.push(move)
    this.#host.setTimer(`step ${step}`, delay, step)
  }

  send(message: ChainMessage): void {
    if (!this.omits.some((prefix) => message.type.startsWith(prefix))) this.#host.send(this.#target, message)
  }

  /** Only a `crowd` may spoof its address. */
  sendAs(address: number, message: ChainMessage): void {
    this.#host.sendAs(address as Address, this.#target, message)
  }

  /** Sends a well-formed rumor, unless `changes` replaces some of its fields. */
  gossip(payload: Block | Post, changes: object = {}): void {
    const id = this.ledger.rules.idOf(payload)
    this.send({ type: 'gossip/rumor', id, payload, ttl: partOptions.gossip.ttl, ...changes })
  }

  /** Starts to announce and serve the main chain up to this height. */
  advanceTo(height: number): void {
    if (this.#script.role === 'validator')
      for (const block of this.chain.between(this.height + 1, height)) this.#host.report('proposed', block)
    this.height = height
  }

  #serve(locator: readonly string[]): void {
    const shared = locator.map((id) => this.chain.heightOf(id)).find((height) => height >= 0) ?? 0
    const honest = this.chain.between(shared + 1, Math.min(shared + maxBlocksPerReply, this.height))
    const { serve } = this.#script
    const blocks = serve === undefined || honest.length === 0 ? honest : serve(honest, this.#replies++, this)
    if (blocks !== undefined) this.send({ type: 'sync/blocks', blocks })
  }
}

/** Returns a well-formed ID that belongs to nothing. */
export function madeUpId(number: number): string {
  return String(number).padStart(64, 'f')
}

export function relayBlock(peer: ScriptedPeer): void {
  peer.advanceTo(peer.ledger.height)
  peer.gossip(peer.newBlock)
}

export function publishPost(peer: ScriptedPeer): void {
  peer.gossip(peer.ledger.post(peer.account, peer.slot))
}

export function relayAndPublish(peer: ScriptedPeer): void {
  relayBlock(peer)
  publishPost(peer)
}

export function switchGenesis(peer: ScriptedPeer): void {
  peer.genesis = madeUpId(0)
}

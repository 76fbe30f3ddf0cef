import type { Address, Data, Message } from '@peerlab/engine'
import {
  ChainProbe,
  ChainRules,
  genesisId,
  isPost,
  NetworkView,
  partOptions,
  slotMs,
  type Post,
} from '@peerlab/engine/protocols'
import { safeLine } from '../../shared/safe-text.ts'
import { readBoard, type BoardPost } from './board.ts'
import type { DirectoryFrame, SwitchFrame, WelcomeFrame } from '../wire/frames.ts'
import { builtInProgram, LiveNode, NodeStore, type NodeProgram } from './live-node.ts'
import { changesSince } from './chain-changes.ts'
import { Outbox } from './outbox.ts'
import { SeenBlocks } from './seen-blocks.ts'
import { Uplink, type UplinkOptions } from './uplink.ts'
import { describeStandingChange } from './finale-notices.ts'
import type { Standing } from '../wire/standing.ts'

export interface ChainHead {
  /** The block's ID in hex. */
  readonly id: string
  readonly height: number
}

/** What a node looks like from the outside. All text is safe to print. */
export interface NodeStatus {
  readonly isOnline: boolean
  readonly name: string
  /** The names of the node's peers. */
  readonly peers: readonly string[]
  readonly head: ChainHead | null
  /** The height of the validators' longest chain, or null until the switch has reported it. */
  readonly targetHeight: number | null
  readonly posts: readonly BoardPost[]
}

export interface NodeClientOptions extends UplinkOptions {
  readonly program: NodeProgram
  /** Returns the node's storage for the chain with this genesis ID. */
  readonly openStore: (chainId: string) => NodeStore
  /** Holds the posts that aren't confirmed yet. Default: memory. */
  readonly outboxStore?: NodeStore
  /** Called about once per second. Omit it to save the work of reading the node's chain. */
  readonly onStatus?: (status: NodeStatus) => void
  /** Explains a reorg, a new chain, a step of the finale, or what became of a post. */
  readonly onNotice?: (text: string) => void
  readonly onWarning?: (text: string) => void
  /** Called after the client has stopped, usually with an `UplinkError` or the `SubjectError` of the node's code. */
  readonly onFailure: (error: Error) => void
}

/** The probe's packets never leave this process, and a switch never assigns such a low address. */
const probeAddress = 1 as Address
/** After joining, we repeat the posts in flight for this many ticks, because the first peers may be isolated too. */
const repeatTicks = 5

interface Running {
  readonly welcome: WelcomeFrame
  readonly chainId: string
  readonly rules: ChainRules
  readonly view: NetworkView
  readonly seen: SeenBlocks
  readonly node: LiveNode
  readonly probeNode: LiveNode
  /** The node's clock, which never goes back. */
  readonly now: () => number
  /** The probe's head at the last tick. */
  lastHead: string
}

/** Runs a full node on a network. The CLI, the browser editor, and the bots differ only in their options. */
export class NodeClient {
  readonly #options: NodeClientOptions
  readonly #uplink: Uplink
  readonly #outbox: Outbox
  #directory: DirectoryFrame = { type: 'directory', names: [], addresses: [], hidden: [] }
  #running: Running | undefined
  /** Reads the node's chain as a peer would, because we can't assume anything about a student's data structures. */
  #probe: ChainProbe | undefined
  #nextPostAt = 0
  #repeats = { posts: [] as readonly Post[], ticksLeft: 0 }
  #targetHeight: number | null = null
  #standing: Standing | undefined

  constructor(options: NodeClientOptions) {
    this.#options = options
    this.#outbox = new Outbox(options.outboxStore ?? new NodeStore(), (text) => this.#notify(text))
    this.#uplink = new Uplink(options, {
      onFrame: (frame) => this.#handle(frame),
      onOffline: () => this.#publishStatus(),
      onFailure: (error) => this.#fail(error),
    })
  }

  start(): void {
    const { size } = this.#outbox
    if (size > 0) this.#notify(`Resuming with ${size} unconfirmed ${size === 1 ? 'post' : 'posts'}.`)
    this.#uplink.start()
  }

  stop(): void {
    this.#uplink.stop()
    this.#stopNode()
  }

  /** Queues a post until the node has a peer and an unused slot. Returns the reason if the post is refused. */
  post(text: string): string | undefined {
    try {
      return this.#outbox.add(text)
    } catch (error) {
      this.#fail(error as Error)
      return "it couldn't be saved"
    }
  }

  #handle(frame: SwitchFrame): void {
    if (frame.type === 'welcome') {
      this.#startNode(frame)
      this.#repeats = { posts: this.#outbox.inFlight, ticksLeft: repeatTicks }
      return
    }
    const { welcome, rules, view, seen, node, probeNode } = this.#running!
    if (frame.type === 'directory') this.#directory = frame
    if (frame.type === 'packet') {
      view.observe(this.#uplink.now, frame.peer, welcome.address, frame.message)
      if (this.#probe !== undefined) seen.observe(frame.message)
      node.receive(frame.peer, frame.message)
    }
    if (frame.type === 'tick') {
      node.wake()
      probeNode.wake()
      this.#targetHeight = frame.height ?? null
      this.#followChain(this.#running!)
      this.#followFinale(frame.finale)
      this.#repeatPosts(rules)
      this.#sendPost(node)
      this.#publishStatus()
    }
  }

  /** A node keeps running through a reconnection, unless the switch now has a different chain or an earlier time. */
  #startNode(welcome: WelcomeFrame): void {
    const { address, bootnodes, genesis, account, secretKey } = welcome
    const chainId = genesisId(genesis)
    const previous = this.#running
    const isSameChain = previous?.chainId === chainId
    if (isSameChain && previous.welcome.address === address && previous.now() <= welcome.time + slotMs) return
    if (previous !== undefined && !isSameChain) this.#notify('The host started a new chain, so your node starts over.')
    this.#stopNode()
    this.#outbox.useChain(chainId)
    let time = 0
    const now = (): number => (time = Math.max(time, this.#uplink.now))
    const onFailure = (error: Error): void => this.#fail(error)
    const store = this.#options.openStore(chainId)
    const rules = new ChainRules(this.#uplink, { genesis, clockOffset: 0 })
    const seen = new SeenBlocks(rules, [...store.values.values()])
    const node = new LiveNode({
      program: this.#options.program,
      address,
      neighbors: bootnodes,
      options: { genesis, account, secretKey, clockOffset: 0 } satisfies Data,
      store,
      now,
      onSend: (to, message) => this.#send(to, message),
      onFailure,
    })
    const probeNode = new LiveNode({
      program: builtInProgram(
        (host) => (this.#probe = new ChainProbe(host, { genesis, clockOffset: 0, target: address })),
      ),
      address: probeAddress,
      store: new NodeStore(),
      now,
      onSend: (_to, message) => node.receive(probeAddress, message),
      onFailure,
    })
    this.#running = {
      welcome,
      chainId,
      rules,
      seen,
      view: new NetworkView(chainId),
      node,
      probeNode,
      now,
      lastHead: chainId,
    }
    // Before a restart, the node may already have posted in this slot.
    this.#nextPostAt = now() + slotMs
    node.start()
    if (this.#options.onStatus !== undefined) probeNode.start()
  }

  #stopNode(): void {
    this.#running?.node.stop()
    this.#running?.probeNode.stop()
  }

  #send(to: Address, message: Message): void {
    const { welcome, view, probeNode } = this.#running!
    view.observe(this.#uplink.now, welcome.address, to, message)
    if (to === probeAddress) return probeNode.receive(welcome.address, message)
    const payload = 'payload' in message ? message.payload : undefined
    if (isPost(payload) && payload.account === welcome.account) this.#outbox.recordGossip(payload)
    try {
      this.#uplink.send({ type: 'packet', peer: to, message })
    } catch (error) {
      // A peer's request can provoke an oversized reply, so this must not stop the node.
      this.#options.onWarning?.(safeLine(`Couldn't send "${message.type}": ${(error as Error).message}.`))
    }
  }

  #followChain(running: Running): void {
    // Without a probe, we would wait for confirmations forever.
    if (this.#probe === undefined) return this.#outbox.forgetSent()
    const { chain } = this.#probe
    running.seen.extend(chain, running.view.headOf(running.welcome.address)?.head ?? chain.head)
    const { undoneBlocks, undone, confirmed } = changesSince(chain, running.lastHead)
    running.lastHead = chain.head
    const isOwn = ({ account }: Post): boolean => account === running.welcome.account
    if (undoneBlocks > 0)
      this.#notify(`Switched to a longer chain: ${undoneBlocks} ${undoneBlocks === 1 ? 'block' : 'blocks'} undone`)
    for (const post of undone.filter(isOwn)) {
      this.#notify(`Your post "${safeLine(post.text)}" was undone. It appears again once this chain confirms it.`)
      this.#outbox.restore(post)
    }
    for (const post of confirmed.filter(isOwn)) this.#outbox.confirm(post)
    // The head may hold a post that isn't confirmed yet, so only the blocks below it prove that one is missing.
    const lastConfirmed = chain.get(chain.get(chain.head)?.parent ?? chain.head)
    this.#outbox.retryExpired(lastConfirmed?.slot ?? 0)
  }

  #followFinale(standing: Standing | undefined): void {
    const change = describeStandingChange(this.#standing, standing)
    this.#standing = standing
    if (change !== undefined) this.#notify(change)
  }

  /** Whatever crash or outage made us join again may also have lost the posts that were waiting for a block. */
  #repeatPosts(rules: ChainRules): void {
    const peers = this.#peers()
    if (peers.length === 0 || this.#repeats.ticksLeft === 0) return
    this.#repeats.ticksLeft--
    for (const payload of this.#repeats.posts) {
      if (rules.validate(payload) !== 'accept') continue
      const rumor = { type: 'gossip/rumor', id: rules.idOf(payload), payload, ttl: partOptions.gossip.ttl }
      for (const peer of peers) this.#send(peer, rumor)
    }
  }

  #sendPost(node: LiveNode): void {
    const { now } = this.#uplink
    if (now < this.#nextPostAt || this.#peers().length === 0) return
    const text = this.#outbox.take(Math.floor(now / slotMs))
    if (text === undefined) return
    // The margin keeps two posts out of the same slot, even if the node handles the first one late.
    this.#nextPostAt = now + 1.25 * slotMs
    node.command(Object.assign({ type: 'post' }, { text }))
  }

  #peers(): readonly Address[] {
    const running = this.#running
    return running?.view.peersOf(running.welcome.address, this.#uplink.now) ?? []
  }

  #publishStatus(): void {
    const running = this.#running
    const head = running?.view.headOf(running.welcome.address)
    const { names, addresses } = this.#directory
    const nameOf = (address: Address): string =>
      safeLine(names[addresses.indexOf(address)] ?? address.toString(16).padStart(12, '0'))
    this.#options.onStatus?.({
      isOnline: this.#uplink.isOnline,
      name: running === undefined ? '' : nameOf(running.welcome.address),
      peers: this.#peers().map(nameOf).sort(),
      head: head === undefined ? null : { id: head.head, height: head.height },
      targetHeight: this.#targetHeight,
      posts: this.#probe === undefined ? [] : readBoard(this.#probe.chain, this.#directory),
    })
  }

  #notify(text: string): void {
    this.#options.onNotice?.(text)
  }

  #fail(error: Error): void {
    this.stop()
    this.#options.onFailure(error)
  }
}

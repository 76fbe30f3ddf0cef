import { once } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { noise } from '@chainsafe/libp2p-noise'
import { yamux } from '@chainsafe/libp2p-yamux'
import type { Connection, Stream } from '@libp2p/interface'
import { tcp } from '@libp2p/tcp'
import type { Message, Wire, WirePacket } from '@peerlab/engine'
import { createLibp2p, type Libp2p } from 'libp2p'
import { bodyOf, decodeMessage, encodeFrame, FrameReader, MalformedFrame } from './codec.ts'
import type { LiveClock } from './live-clock.ts'
import { LiveTimers } from './live-timers.ts'
import { Outbox, type Sent } from './outbox.ts'
import { forEachOf } from './pool.ts'

/** The name of what is spoken on a stream: frames of {@link encodeFrame}, in one direction. */
export const liveProtocol = '/peerlab/message/1.0.0'

export interface LiveNetworkOptions {
  /** How many nodes there are. */
  readonly size: number
  /** Pairs of nodes that are connected before the run begins; others are when the first message is for them. */
  readonly links: readonly (readonly [from: number, to: number])[]
  readonly clock: LiveClock
  /** Whether each message takes as long as in the simulator at least. Default: it takes what loopback takes. */
  readonly isHeld?: boolean
}

/** Something that came over a connection and was not let through to a protocol. */
export interface Refused {
  readonly node: number
  /** The sender's index; -1 for a peer that is none of this network's nodes. */
  readonly peer: number
  readonly reason: string
}

/** What is being done before the run begins. */
export type LiveStep = 'listening' | 'connecting'

/** As many handshakes are under way at once. */
const handshakesAtOnce = 16

const warmUpRounds = 5

/**
 * What takes milliseconds may take so long on a machine that has no time for us, in ms. A shorter wait would end runs in
 * which nothing is wrong.
 */
const patience = 60_000

/**
 * js-libp2p nodes on 127.0.0.1, all in this process: TCP, Noise, Yamux, and one stream for each direction between two nodes.
 * It carries the packets of a simulation, which goes on with the clock.
 */
export class LiveNetwork implements Wire {
  readonly refused: Refused[] = []
  /** Told of each packet that came, with its message as it was decoded. */
  onLand: (packet: WirePacket, message: Message) => void = () => {}
  /** Told of each that will not come. */
  onLost: (packet: WirePacket, reason: string) => void = () => {}
  readonly #options: LiveNetworkOptions
  readonly #timers: LiveTimers
  readonly #nodes: (Libp2p | undefined)[]
  readonly #nodeOf = new Map<string, number>()
  readonly #outboxes = new Map<string, Outbox>()
  readonly #abort = new AbortController()
  #onEmptyFrame: () => void = () => {}
  #starting: Promise<void> | undefined = undefined
  #stopping: Promise<void> | undefined = undefined

  constructor(options: LiveNetworkOptions) {
    this.#options = options
    this.#timers = new LiveTimers(options.clock)
    this.#nodes = Array.from({ length: options.size }, () => undefined)
  }

  /** The libp2p nodes that are there already, by index. */
  get nodes(): readonly (Libp2p | undefined)[] {
    return this.#nodes
  }

  /** The TCP ports on which nodes listen; none before the start and after the stop. */
  get ports(): readonly number[] {
    const addresses = this.#nodes.flatMap((node) => node?.getMultiaddrs() ?? [])
    return addresses.map((address) => Number(/\/tcp\/(\d+)/.exec(address.toString())![1]))
  }

  /**
   * Lets all nodes listen and connects neighbors. When it fails or is stopped meanwhile, all is closed before it throws.
   */
  async start(onStep: (step: LiveStep, done: number, all: number) => void = () => {}): Promise<void> {
    this.#starting = this.#begin(onStep)
    try {
      await this.#starting
    } catch (error) {
      await this.stop()
      throw error
    }
  }

  /** Closes all connections and ports. From then on no handler runs. May be called at any time, and more than once. */
  stop(): Promise<void> {
    this.#timers.clear()
    this.#abort.abort(new Error('the network was stopped'))
    return (this.#stopping ??= this.#end())
  }

  async #begin(onStep: (step: LiveStep, done: number, all: number) => void): Promise<void> {
    const bounds = { width: handshakesAtOnce, signal: this.#abort.signal }
    let done = 0
    await forEachOf([...this.#nodes.keys()], bounds, async (index) => {
      await this.#listen(index)
      onStep('listening', ++done, this.#nodes.length)
    })
    const { links } = this.#options
    done = 0
    await forEachOf(links, bounds, async ([from, to]) => {
      await this.#connect(from, to)
      await this.#outboxOf(from, to).open()
      // What the other one answers goes the same way back.
      await this.#outboxOf(to, from).open()
      onStep('connecting', ++done, links.length)
    })
    for (let round = 0; round < warmUpRounds; round++) await this.#warmUp()
  }

  /**
   * Sends an empty frame over every stream and waits for all of them. The first bytes on a stream end its negotiation,
   * and the first use of all that code is slow: neither is to be measured.
   */
  async #warmUp(): Promise<void> {
    const outboxes = [...this.#outboxes.values()]
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    let left = outboxes.length
    this.#onEmptyFrame = () => --left === 0 && resolve()
    const signal = AbortSignal.any([this.#abort.signal, AbortSignal.timeout(patience)])
    const giveUp = (): void => reject(new Error(`${left} of ${outboxes.length} streams do not answer`))
    signal.addEventListener('abort', giveUp)
    for (const outbox of outboxes) outbox.writeEmpty()
    if (left > 0) await promise
    signal.removeEventListener('abort', giveUp)
    this.#onEmptyFrame = () => {}
  }

  /**
   * One connection for both directions. The accepting end has it a moment after the dialing one; a stream that it opened
   * sooner would get a second connection.
   */
  async #connect(from: number, to: number): Promise<void> {
    const [dialer, listener] = [this.#nodes[from]!, this.#nodes[to]!]
    const signal = AbortSignal.any([this.#abort.signal, AbortSignal.timeout(patience)])
    await dialer.dial(listener.getMultiaddrs(), { signal })
    while (listener.getConnections(dialer.peerId).length === 0) {
      await once(listener as unknown as EventTarget, 'connection:open', { signal })
    }
  }

  async #end(): Promise<void> {
    await Promise.allSettled([this.#starting])
    // Not politely: two ends that close at once can wait for each other, on a busy machine for minutes.
    const stopped = new Error('the network was stopped')
    for (const node of this.#nodes) for (const connection of node?.getConnections() ?? []) connection.abort(stopped)
    const ends = await Promise.allSettled(this.#nodes.map(async (node) => node?.stop()))
    // The system's side of a socket goes at the end of a turn of the event loop.
    for (let turn = 0; turn < 2; turn++) await nextTurn()
    const failed = ends.find((end) => end.status === 'rejected')
    if (failed !== undefined) throw new Error('a node did not stop', { cause: failed.reason })
  }

  async #listen(index: number): Promise<void> {
    const node = await createLibp2p({
      start: false,
      addresses: { listen: ['/ip4/127.0.0.1/tcp/0'] },
      transports: [tcp()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux()],
      connectionManager: {
        // Its limits are against strangers; here all peers are one process with one address.
        maxConnections: 2 * this.#nodes.length,
        inboundConnectionThreshold: Infinity,
        maxIncomingPendingConnections: Infinity,
        reconnectRetries: 0,
        dialTimeout: patience,
        addressDialTimeout: patience,
        inboundUpgradeTimeout: patience,
        outboundStreamProtocolNegotiationTimeout: patience,
        inboundStreamProtocolNegotiationTimeout: patience,
      },
      connectionMonitor: { enabled: false },
    })
    this.#nodes[index] = node
    this.#nodeOf.set(node.peerId.toString(), index)
    await node.handle(liveProtocol, (stream, connection) => this.#accept(index, stream, connection))
    await node.start()
  }

  #accept(index: number, stream: Stream, { remotePeer }: Connection): void {
    const peer = this.#nodeOf.get(remotePeer.toString()) ?? -1
    const reader = new FrameReader()
    stream.addEventListener('message', ({ data }) => {
      try {
        for (const body of reader.push(data.subarray())) this.#receive(index, peer, body)
      } catch (error) {
        if (!(error instanceof MalformedFrame)) throw error
        this.#refuse(index, peer, error.message)
        stream.abort(error)
      }
    })
  }

  #receive(index: number, peer: number, body: Uint8Array): void {
    if (body.length === 0) return this.#onEmptyFrame()
    if (peer < 0) return this.#refuse(index, peer, 'a message from a peer that is not one of the nodes')
    const sent = this.#outboxOf(peer, index).arrived(body)
    if (sent === undefined) return this.#refuse(index, peer, 'bytes that the node has not sent')
    this.#land(sent, body)
  }

  #land({ packet }: Sent, body: Uint8Array): void {
    if (!this.#isStopped) this.onLand(packet, decodeMessage(body))
  }

  get #isStopped(): boolean {
    return this.#abort.signal.aborted
  }

  #refuse(node: number, peer: number, reason: string): void {
    if (!this.#isStopped) this.refused.push({ node, peer, reason })
  }

  send(packet: WirePacket): void {
    const { clock, isHeld = false } = this.#options
    const sent = { frame: encodeFrame(packet.message), packet }
    const departure = packet.departure + (isHeld ? packet.latency : 0)
    if (departure > clock.now) this.#timers.set(departure, () => this.#write(sent))
    else this.#write(sent)
  }

  #write(sent: Sent): void {
    const { from, to } = sent.packet
    // libp2p makes no connection of a node with itself.
    if (from === to) setImmediate(() => this.#land(sent, bodyOf(sent.frame)))
    else this.#outboxOf(from, to).write(sent)
  }

  #outboxOf(from: number, to: number): Outbox {
    const key = `${from} ${to}`
    const known = this.#outboxes.get(key)
    if (known !== undefined) return known
    const { signal } = this.#abort
    const outbox = new Outbox({
      open: () => this.#nodes[from]!.dialProtocol(this.#nodes[to]!.getMultiaddrs(), liveProtocol, { signal }),
      onLost: (lost, reason) => {
        if (!this.#isStopped) for (const { packet } of lost) this.onLost(packet, reason)
      },
    })
    this.#outboxes.set(key, outbox)
    return outbox
  }
}

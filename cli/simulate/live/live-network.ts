import { once } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Connection, Stream } from '@libp2p/interface'
import type { Message, Wire, WirePacket } from '@peerlab/engine'
import { createLibp2p, type Libp2p } from 'libp2p'
import { frameBody, decodeMessage, encodeFrame, FrameReader, MalformedFrame } from '../../../network/wire/codec.ts'
import type { LiveClock } from './live-clock.ts'
import { LiveTimers } from './live-timers.ts'
import { Outbox, type OutgoingPacket } from './outbox.ts'
import { transportOptions } from './transport-options.ts'

/** The protocol ID for our streams. Each stream carries {@link encodeFrame} frames in one direction. */
export const liveProtocolId = '/peerlab/message/1.0.0'

export interface LiveNetworkOptions {
  /** Number of nodes. */
  readonly size: number
  /** Pairs of nodes to connect before the run starts. Other pairs connect on their first message. */
  readonly links: readonly (readonly [from: number, to: number])[]
  readonly clock: LiveClock
  /** Delays each message by its simulated latency. By default, messages only incur the loopback latency. */
  readonly addsLatency?: boolean
}

/** A frame that was rejected instead of being delivered to the protocol. */
export interface RejectedFrame {
  readonly node: number
  /** The sender's index, or -1 if the sender isn't one of this network's nodes. */
  readonly peer: number
  readonly reason: string
}

/** The setup phases that precede a run. */
export type LiveStep = 'listening' | 'connecting'

const maxConcurrentHandshakes = 16

const warmUpRounds = 5

/**
 * These operations normally take milliseconds, but a shorter timeout would fail healthy runs on an overloaded machine.
 */
const setupTimeoutMs = 60_000

/**
 * Carries a real-time simulation's packets between js-libp2p nodes, which all run in this process on 127.0.0.1. The
 * nodes use TCP, Noise, and Yamux, with one stream in each direction per pair.
 */
export class LiveNetwork implements Wire {
  readonly rejectedFrames: RejectedFrame[] = []
  /** Called for each packet that arrives, with its decoded message. */
  onDeliver: (packet: WirePacket, message: Message) => void = () => {}
  /** Called for each packet that's lost. */
  onLost: (packet: WirePacket, reason: string) => void = () => {}
  readonly #options: LiveNetworkOptions
  readonly #timers: LiveTimers
  readonly #nodes: (Libp2p | undefined)[]
  readonly #indexByPeerId = new Map<string, number>()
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

  /** The libp2p nodes by index. An entry is undefined until that node has been created. */
  get nodes(): readonly (Libp2p | undefined)[] {
    return this.#nodes
  }

  /** The TCP ports that the nodes are listening on. Empty before `start()` and after `stop()`. */
  get ports(): readonly number[] {
    const addresses = this.#nodes.flatMap((node) => node?.getMultiaddrs() ?? [])
    return addresses.map((address) => Number(/\/tcp\/(\d+)/.exec(address.toString())![1]))
  }

  /**
   * Starts every node and connects the neighbors. If this fails or is interrupted, it closes everything before
   * throwing.
   */
  async start(onStep: (step: LiveStep, done: number, total: number) => void = () => {}): Promise<void> {
    this.#starting = this.#setUp(onStep)
    try {
      await this.#starting
    } catch (error) {
      await this.stop()
      throw error
    }
  }

  /** Closes all connections and ports, after which no handler runs. Safe to call at any time, and idempotent. */
  stop(): Promise<void> {
    this.#timers.clear()
    this.#abort.abort(new Error('the network was stopped'))
    return (this.#stopping ??= this.#tearDown())
  }

  async #setUp(onStep: (step: LiveStep, done: number, total: number) => void): Promise<void> {
    const poolOptions = { concurrency: maxConcurrentHandshakes, signal: this.#abort.signal }
    let done = 0
    await forEachConcurrently([...this.#nodes.keys()], poolOptions, async (index) => {
      await this.#listen(index)
      onStep('listening', ++done, this.#nodes.length)
    })
    const { links } = this.#options
    done = 0
    await forEachConcurrently(links, poolOptions, async ([from, to]) => {
      await this.#connect(from, to)
      await this.#getOrCreateOutbox(from, to).open()
      // Messages in the opposite direction reuse the same connection.
      await this.#getOrCreateOutbox(to, from).open()
      onStep('connecting', ++done, links.length)
    })
    for (let round = 0; round < warmUpRounds; round++) await this.#warmUp()
  }

  /**
   * Sends an empty frame on every stream and waits for them all to arrive. This keeps protocol negotiation, which
   * completes with a stream's first bytes, and JIT warm-up out of the measured latencies.
   */
  async #warmUp(): Promise<void> {
    const outboxes = [...this.#outboxes.values()]
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    let pending = outboxes.length
    this.#onEmptyFrame = () => --pending === 0 && resolve()
    const signal = AbortSignal.any([this.#abort.signal, AbortSignal.timeout(setupTimeoutMs)])
    const onAbort = (): void => reject(new Error(`${pending} of ${outboxes.length} streams didn't respond`))
    signal.addEventListener('abort', onAbort)
    for (const outbox of outboxes) outbox.writeEmpty()
    if (pending > 0) await promise
    signal.removeEventListener('abort', onAbort)
    this.#onEmptyFrame = () => {}
  }

  /**
   * Opens one connection for both directions. We wait for the listener to register it, which happens slightly after the
   * dial resolves, because a stream opened before then would dial a second connection.
   */
  async #connect(from: number, to: number): Promise<void> {
    const dialer = this.#nodes[from]!
    const listener = this.#nodes[to]!
    const signal = AbortSignal.any([this.#abort.signal, AbortSignal.timeout(setupTimeoutMs)])
    await dialer.dial(listener.getMultiaddrs(), { signal })
    while (listener.getConnections(dialer.peerId).length === 0) {
      await once(listener as unknown as EventTarget, 'connection:open', { signal })
    }
  }

  async #tearDown(): Promise<void> {
    await Promise.allSettled([this.#starting])
    // Abort instead of closing gracefully. When both ends close at once, they can wait on each other for minutes on a
    // busy machine.
    const stopped = new Error('the network was stopped')
    for (const node of this.#nodes) for (const connection of node?.getConnections() ?? []) connection.abort(stopped)
    const results = await Promise.allSettled(this.#nodes.map(async (node) => node?.stop()))
    // The OS socket isn't released until the end of an event loop iteration.
    for (let turn = 0; turn < 2; turn++) await nextTurn()
    const failed = results.find((result) => result.status === 'rejected')
    if (failed !== undefined) throw new Error('a node failed to stop', { cause: failed.reason })
  }

  async #listen(index: number): Promise<void> {
    const node = await createLibp2p({
      start: false,
      ...transportOptions(),
      connectionManager: {
        // The default limits protect against untrusted peers, but here every peer shares one process and one address.
        maxConnections: 2 * this.#nodes.length,
        inboundConnectionThreshold: Infinity,
        maxIncomingPendingConnections: Infinity,
        reconnectRetries: 0,
        dialTimeout: setupTimeoutMs,
        addressDialTimeout: setupTimeoutMs,
        inboundUpgradeTimeout: setupTimeoutMs,
        outboundStreamProtocolNegotiationTimeout: setupTimeoutMs,
        inboundStreamProtocolNegotiationTimeout: setupTimeoutMs,
      },
      connectionMonitor: { enabled: false },
    })
    this.#nodes[index] = node
    this.#indexByPeerId.set(node.peerId.toString(), index)
    await node.handle(liveProtocolId, (stream, connection) => this.#accept(index, stream, connection))
    await node.start()
  }

  #accept(index: number, stream: Stream, { remotePeer }: Connection): void {
    const peer = this.#indexByPeerId.get(remotePeer.toString()) ?? -1
    const reader = new FrameReader()
    stream.addEventListener('message', ({ data }) => {
      try {
        for (const body of reader.push(data.subarray())) this.#receive(index, peer, body)
      } catch (error) {
        if (!(error instanceof MalformedFrame)) throw error
        this.#reject(index, peer, error.message)
        stream.abort(error)
      }
    })
  }

  #receive(index: number, peer: number, body: Uint8Array): void {
    if (body.length === 0) return this.#onEmptyFrame()
    if (peer < 0) return this.#reject(index, peer, 'message from an unknown peer')
    const sent = this.#getOrCreateOutbox(peer, index).acknowledge(body)
    if (sent === undefined) return this.#reject(index, peer, "bytes that don't match the next message sent")
    this.#deliver(sent, body)
  }

  #deliver({ packet }: OutgoingPacket, body: Uint8Array): void {
    if (!this.#isStopped) this.onDeliver(packet, decodeMessage(body))
  }

  get #isStopped(): boolean {
    return this.#abort.signal.aborted
  }

  #reject(node: number, peer: number, reason: string): void {
    if (!this.#isStopped) this.rejectedFrames.push({ node, peer, reason })
  }

  send(packet: WirePacket): void {
    const { clock, addsLatency = false } = this.#options
    const sent = { frame: encodeFrame(packet.message), packet }
    const departure = packet.departure + (addsLatency ? packet.latency : 0)
    if (departure > clock.now) this.#timers.set(departure, () => this.#write(sent))
    else this.#write(sent)
  }

  #write(sent: OutgoingPacket): void {
    const { from, to } = sent.packet
    // libp2p doesn't let a node dial itself.
    if (from === to) setImmediate(() => this.#deliver(sent, frameBody(sent.frame)))
    else this.#getOrCreateOutbox(from, to).write(sent)
  }

  #getOrCreateOutbox(from: number, to: number): Outbox {
    const key = `${from} ${to}`
    const existing = this.#outboxes.get(key)
    if (existing !== undefined) return existing
    const { signal } = this.#abort
    const outbox = new Outbox({
      open: () => this.#nodes[from]!.dialProtocol(this.#nodes[to]!.getMultiaddrs(), liveProtocolId, { signal }),
      onLost: (lost, reason) => {
        if (!this.#isStopped) for (const { packet } of lost) this.onLost(packet, reason)
      },
    })
    this.#outboxes.set(key, outbox)
    return outbox
  }
}

/**
 * Runs `work` on every item with bounded concurrency. After a failure or an abort, no new work starts. The promise only
 * settles once all running work has finished, so nothing continues in the background.
 */
async function forEachConcurrently<T>(
  items: readonly T[],
  { concurrency, signal }: { readonly concurrency: number; readonly signal: AbortSignal },
  work: (item: T) => Promise<void>,
): Promise<void> {
  const remaining = items.values()
  let failure: { readonly error: unknown } | undefined
  const worker = async (): Promise<void> => {
    for (const item of remaining) {
      if (failure !== undefined || signal.aborted) return
      try {
        await work(item)
      } catch (error) {
        failure ??= { error }
      }
    }
  }
  await Promise.all(Array.from({ length: concurrency }, worker))
  signal.throwIfAborted()
  if (failure !== undefined) throw failure.error
}

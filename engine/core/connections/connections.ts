import { microsPerByte, type Bandwidth, type ByteCounts } from '../access-links.ts'
import type { Message } from '../data.ts'
import type { LatencyModel } from '../latency.ts'
import type { Micros } from '../time.ts'
import type { Transit } from '../transit.ts'
import { checkInteger, describe } from '../validation.ts'
import { CongestionWindow, segmentBytes, type ConnectionOptions } from './congestion-window.ts'
import { Connection, type ConnectionEnvironment, type NetworkInterface, type Transfer } from './connection.ts'
import { SharedLink } from './shared-link.ts'

interface ConnectedNode extends NetworkInterface {
  readonly outgoing: Map<number, Connection>
  readonly incoming: Connection[]
  hasCrashed: boolean
}

/** Stands in for unlimited bandwidth, which can't be divided into shares. In bytes per microsecond. */
const maxCapacity = 1e9

/** The connection model: an ordered stream between each pair of nodes, which opens on first use with no handshake. */
export class Connections {
  readonly #nodes: ConnectedNode[]
  readonly #latency: LatencyModel
  readonly #options: ConnectionOptions
  readonly #environment: ConnectionEnvironment

  constructor(
    bandwidths: readonly Bandwidth[],
    latency: LatencyModel,
    options: ConnectionOptions,
    environment: ConnectionEnvironment,
  ) {
    const link = (name: string, bytesPerSecond: number): SharedLink =>
      new SharedLink(Math.min(maxCapacity, 1 / microsPerByte(name, bytesPerSecond)))
    this.#nodes = bandwidths.map(({ up, down }, node) => ({
      uplink: link(`upload bandwidth of node ${node}`, up),
      downlink: link(`download bandwidth of node ${node}`, down),
      nextTurn: 0,
      outgoing: new Map(),
      incoming: [],
      hasCrashed: false,
    }))
    this.#latency = latency
    this.#options = checkOptions(options)
    this.#environment = environment
  }

  bytes(node: number): ByteCounts {
    const { uplink, downlink, outgoing } = this.#nodes[node]!
    const now = this.#environment.now()
    let queued = 0
    for (const connection of outgoing.values()) queued += connection.queuedBytes
    return { sent: uplink.carriedBytes(now), received: downlink.carriedBytes(now), queued }
  }

  /** @param number the sender's packet counter */
  send(transit: Transit, number: number, latency: Micros, isUrgent: boolean): void {
    const { from, to, bytes } = transit
    const connection = this.#nodes[from]!.outgoing.get(to) ?? this.#open(from, to)
    connection.send({ transit, number, latency, isUrgent, unsentBytes: bytes })
  }

  /** Returns the time at which a message that has just arrived is through the downlink. */
  receive(node: number, bytes: number, now: Micros): Micros {
    // A larger message has already crossed it as a flow, but mustn't overtake the packets that are waiting there.
    return this.#nodes[node]!.downlink.carryPacket(bytes <= segmentBytes ? bytes : 0, now)
  }

  /** Drops the matching messages that are waiting behind another one, and returns how many there were. */
  cancel(from: number, to: number, matches: (message: Message) => boolean): number {
    const connection = this.#nodes[from]!.outgoing.get(to)
    return connection?.drop('canceled', ({ transit }, position) => position > 0 && matches(transit.message)) ?? 0
  }

  /** Drops the matching messages from every connection, even if they're partly sent. */
  abort(reason: string, matches: (transfer: Transfer) => boolean): void {
    for (const { outgoing } of this.#nodes) for (const connection of outgoing.values()) connection.drop(reason, matches)
  }

  afterCrash(index: number): void {
    const node = this.#nodes[index]!
    node.hasCrashed = true
    node.nextTurn = 0
    for (const connection of node.outgoing.values()) connection.reset('sender down')
    for (const connection of node.incoming) connection.reset('receiver down')
  }

  #open(from: number, to: number): Connection {
    const sender = this.#nodes[from]!
    const receiver = this.#nodes[to]!
    const median = (): number => 0.5
    const roundTrip = this.#latency.micros(from, to, median) + this.#latency.micros(to, from, median)
    const rate = Math.min(sender.uplink.capacity, receiver.downlink.capacity)
    const congestionWindow = new CongestionWindow(roundTrip, rate, this.#options)
    if (sender.hasCrashed || receiver.hasCrashed) congestionWindow.reset()
    const connection = new Connection(sender, receiver, congestionWindow, this.#environment)
    sender.outgoing.set(to, connection)
    receiver.incoming.push(connection)
    return connection
  }
}

function checkOptions(options: ConnectionOptions): ConnectionOptions {
  if (typeof options !== 'object' || options === null)
    throw new TypeError(`connections is ${describe(options)}; it must be an object, such as {} or { warm: true }`)
  const { initialWindow, ...switches } = options
  if (initialWindow !== undefined)
    checkInteger('connections.initialWindow', initialWindow, { min: segmentBytes, max: 1_000_000_000 })
  for (const [name, value] of Object.entries(switches)) {
    if (name !== 'warm' && name !== 'restartAfterIdle')
      throw new RangeError(`connections has no option "${name}"; available: warm, restartAfterIdle, initialWindow`)
    if (value !== undefined && typeof value !== 'boolean')
      throw new TypeError(`connections.${name} is ${describe(value)}; it must be true or false`)
  }
  return options
}

import {
  Simulation,
  topologyFromEdges,
  type Command,
  type Data,
  type Message,
  type Protocol,
  type SubstituteProtocol,
  type Wire,
  type WirePacket,
} from '@peerlab/engine'
import { LiveClock } from '../live-clock.ts'
import { LiveTimers } from '../live-timers.ts'

/** Peers that the node can get to know, with itself: each has an address from 0 on. */
export const maxPeers = 200

/** The node's own address. */
const self = 0

export interface LabNodeOptions {
  readonly substitute: SubstituteProtocol
  /** What the lab's class is constructed with. */
  readonly options: Data
  /** Addresses 1 to so many are the node's neighbors. */
  readonly neighbors: number
  /** Gets each message that the node sends. */
  readonly onSend: (to: number, message: Message) => void
  readonly onReport: (event: string, detail: Data | undefined) => void
  /** The code threw; nothing runs any more. */
  readonly onFailure: (error: unknown) => void
}

/** One node with a lab's code, in real time. All its peers are somewhere else, and speak what somebody translates. */
export class LabNode implements Wire {
  readonly #options: LabNodeOptions
  readonly #simulation: Simulation
  readonly #clock = new LiveClock()
  readonly #timers = new LiveTimers(this.#clock)
  #cancel = (): void => {}

  constructor(options: LabNodeOptions) {
    this.#options = options
    const { substitute, neighbors, onReport } = options
    const others: Protocol = { onMessage: () => {} }
    this.#simulation = new Simulation({
      seed: 0,
      topology: topologyFromEdges(
        maxPeers,
        Array.from({ length: neighbors }, (_, i) => [self, i + 1] as const),
        { directed: true },
      ),
      protocol: (host, node) =>
        node === self ? substitute(host, { seed: 0, node, incarnation: 0, options: options.options }) : others,
      strict: true,
      wire: this,
    })
    this.#simulation.observe({ onReport: (_time, _node, event, detail) => onReport(event, detail) })
    this.#clock.begin()
    this.#goOn()
  }

  /** For the simulation. */
  send(packet: WirePacket): void {
    if (packet.to === self) packet.land(packet.message)
    else {
      // What the wire loses is for the protocol to notice.
      this.#options.onSend(packet.to, packet.message)
      packet.lose('sent to a stranger')
    }
  }

  receive(from: number, message: Message): void {
    this.#do(() => this.#simulation.inject(from, self, message))
  }

  command(command: Command): void {
    this.#do(() => this.#simulation.command(self, command))
  }

  stop(): void {
    this.#timers.clear()
  }

  /** Handles what is due, then this, and what follows of it. */
  #do(work: () => void): void {
    this.#goOn()
    this.#try(work)
    this.#goOn()
  }

  #goOn(): void {
    this.#cancel()
    this.#try(() => this.#simulation.runUntil(this.#clock.now))
    const { nextTime } = this.#simulation
    if (nextTime < Infinity) this.#cancel = this.#timers.set(nextTime, () => this.#goOn())
  }

  #try(work: () => void): void {
    try {
      work()
    } catch (error) {
      this.stop()
      this.#options.onFailure(error)
    }
  }
}

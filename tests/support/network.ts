import {
  complete,
  constantLatency,
  Simulation,
  type Host,
  type Message,
  type Protocol,
  type SimulationOptions,
} from '@peerlab/engine'
import { recordReports, recordSent, type Report, type Sent } from './reports.ts'

export type NetworkOptions = Partial<Omit<SimulationOptions, 'protocol'>>

export interface Network<Node> {
  readonly simulation: Simulation
  /** Each node's current protocol instance. */
  readonly nodes: readonly Node[]
  readonly reports: readonly Report[]
}

/** Starts a network in which every node runs one protocol. Links take 10 ms by default. */
export function startNetwork<Node extends Protocol>(
  create: (host: Host, node: number) => Node,
  { seed = 1, topology = complete(4), latency = constantLatency(10), ...options }: NetworkOptions,
): Network<Node> {
  const nodes: Node[] = []
  const protocol = (host: Host, node: number) => (nodes[node] = create(host, node))
  const simulation = new Simulation({ seed, topology, latency, ...options, protocol })
  const reports = recordReports(simulation)
  simulation.runUntil(0)
  return { simulation, nodes, reports }
}

/** A test network that records every message and report. */
export class RecordedNetwork<M extends Message> {
  readonly simulation: Simulation
  readonly sent: Sent<M>[]
  readonly reports: Report[]

  constructor(options: SimulationOptions) {
    this.simulation = new Simulation(options)
    this.sent = recordSent(this.simulation)
    this.reports = recordReports(this.simulation)
  }

  runUntil(time: number): this {
    this.simulation.runUntil(time)
    return this
  }

  /** Immediately sends a message on behalf of a node. */
  inject(from: number, to: number, message: M | Message): this {
    this.simulation.inject(from, to, message)
    return this
  }

  reported(event: string, node?: number): Report[] {
    return this.reports.filter((report) => report.event === event && (node === undefined || report.node === node))
  }

  sentOf<T extends M['type']>(type: T): Sent<M & { readonly type: T }>[] {
    return this.sent.filter(({ message }) => message.type === type) as never
  }
}

import {
  complete,
  constantLatency,
  Internet,
  Simulation,
  type Address,
  type Endpoint,
  type NatOptions,
  type NatSite,
  type SimulationOptions,
  type Site,
} from '@peerlab/engine'
import {
  HolePunch,
  Relay,
  type HolePunchCommand,
  type HolePunchOptions,
  type RelayLimits,
} from '@peerlab/engine/protocols'
import { recordReports, recordSent, type Report } from './reports.ts'

/** The four NAT types from RFC 3489, expressed in RFC 4787's terms. */
export const natKinds = {
  'full cone': { mapping: 'endpoint-independent', filtering: 'endpoint-independent' },
  'restricted cone': { mapping: 'endpoint-independent', filtering: 'address-dependent' },
  'port-restricted cone': { mapping: 'endpoint-independent', filtering: 'address-and-port-dependent' },
  symmetric: { mapping: 'address-and-port-dependent', filtering: 'address-and-port-dependent' },
} as const satisfies Record<string, NatOptions>

export type NatKind = keyof typeof natKinds

/** Creates a simulation with NATs and records its reports and sent packets. */
export function natRun(options: {
  readonly sites: readonly Site[]
  readonly nats?: readonly NatSite[]
  readonly protocol: (internet: Internet) => SimulationOptions['protocol']
  readonly simulation?: Partial<SimulationOptions>
}) {
  const { sites, nats = [], protocol, simulation: more } = options
  const internet = new Internet(more?.seed ?? 1, sites, nats)
  const simulation = new Simulation({
    seed: 1,
    topology: complete(sites.length),
    latency: constantLatency(20),
    strict: true,
    ...more,
    underlay: internet,
    protocol: protocol(internet),
  })
  const reports = recordReports(simulation)
  const sent = recordSent(simulation)
  const reportsOf = (node: number, ...events: string[]): Report[] =>
    reports.filter((report) => report.node === node && events.includes(report.event))
  const at = (endpoint: Endpoint): Address => internet.intern(endpoint)
  return { internet, simulation, reports, sent, reportsOf, at }
}

export const relayEndpoint: Endpoint = { ip: '1.0.0.1', port: 4001 }
export const relay = 0
export const alice = 1
export const bob = 2

export interface PunchRunOptions {
  /** Where Alice and Bob are located. By default, each is behind its own port-restricted cone NAT. */
  readonly peers?: readonly Site[]
  readonly nats?: readonly NatSite[]
  /** Additional peers, named `peer-3`, `peer-4`, and so on. */
  readonly others?: readonly Site[]
  readonly options?: Partial<HolePunchOptions>
  readonly limits?: Partial<RelayLimits>
  readonly simulation?: Partial<SimulationOptions>
  /** Overrides the protocol on selected nodes. */
  readonly overrideProtocol?: (node: number, relay: Address) => SimulationOptions['protocol'] | undefined
}

/** Sets up a relay, Alice, and Bob. `connect` makes Alice dial Bob and runs until both have reported a result. */
export function punchRun(run: PunchRunOptions = {}) {
  const {
    peers = [{ nat: 0 }, { nat: 1 }],
    nats = [natKinds['port-restricted cone'], natKinds['port-restricted cone']],
  } = run
  const sites: Site[] = [relayEndpoint, ...peers, ...(run.others ?? [])]
  const names = ['relay', 'alice', 'bob']
  const nameOf = (node: number): string => names[node] ?? `peer-${node}`
  const world = natRun({
    sites,
    nats,
    simulation: run.simulation ?? {},
    protocol: (internet) => (host, node, incarnation) => {
      const atRelay = internet.intern(relayEndpoint)
      const other = run.overrideProtocol?.(node, atRelay)
      if (other !== undefined) return other(host, node, incarnation)
      if (node === relay) return new Relay(host, run.limits)
      const options = { relay: atRelay, name: nameOf(node), ...run.options }
      return new HolePunch(host, options)
    },
  })
  const tell = (node: number, command: HolePunchCommand): void => void world.simulation.command(node, command)
  const outcomes = (): Report[] => world.reports.filter(({ event }) => event === 'direct' || event === 'relayed')
  const connect = (until = 60_000): string[] => {
    world.simulation.runUntil(1000)
    tell(alice, { type: 'connect', peer: 'bob' })
    world.simulation.run({ until, isOver: () => new Set(outcomes().map(({ node }) => node)).size === 2 })
    return outcomes().map(({ node, event }) => `${nameOf(node)} ${event}`)
  }
  return { ...world, tell, connect, outcomes }
}

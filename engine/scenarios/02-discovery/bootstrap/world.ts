import { unguessableAddresses, type Address } from '../../../core/address.ts'
import type { Protocol } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { delay, loss, pass } from '../../../core/rules.ts'
import { PeerLinks } from '../../../measures/peer-links.ts'
import { Discovery } from '../../../protocols/discovery/discovery.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import {
  bootnodeLinks,
  discoveryOptions,
  drawArrivals,
  drawRoles,
  Newcomer,
  bootnodeOrAttacker,
} from '../../shared/bootstrap-roles.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { BootstrapMeasures } from './measures.ts'
import type { Values } from './parameters.ts'

/** Stands in for nodes that are offline from the start. */
const offlineProtocol: Protocol = { onMessage: () => undefined }

export function bootstrapWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, latency, jitter, slow, slowness } = values
  const roles = drawRoles(values, seed)
  const arrivals = drawArrivals(roles, values, seed)
  // If addresses were guessable, a node could skip discovery entirely.
  const addresses = unguessableAddresses(size, seed)
  const { period, target, limit, maxKnown, maxPerSource, maxShared, dialTimeout, silence, feelerInterval } = values
  const limits = { target, limit, maxKnown, maxPerSource, maxShared }
  const options = discoveryOptions({ period, ...limits, dialTimeout, silence, feelerInterval })
  const simulation = simulate({
    topology: bootnodeLinks(values),
    addresses,
    protocol(host, node, incarnation, lab) {
      const role = roles[node]!
      if (role === 'bootnode' || role === 'liar') return bootnodeOrAttacker(host, role, roles, addresses, values)
      const make = (): Protocol => (lab === undefined ? new Discovery(host, options) : lab(options))
      const arrival = incarnation === 0 ? arrivals[node]! : 0
      if (arrival === Infinity) return offlineProtocol
      return arrival === 0 ? make() : new Newcomer(host, arrival, make)
    },
    latency: uniformLatency(latency * (1 - jitter), latency * (1 + jitter)),
  })
  if (values.loss > 0) simulation.addRule(loss(values.loss))
  const slowDelay = delay(slowness)
  if (slow > 0)
    simulation.addRule({ name: 'slow node', judge: ({ from }) => (roles[from] === 'slow' ? slowDelay : pass) })
  const links = new PeerLinks(size, addresses)
  const measures = new BootstrapMeasures(simulation, { roles, arrivals }, links)
  // `measures` records an event's outcome when the next event starts, so it must run before a crash clears any links.
  simulation.observe(measures)
  simulation.observe(links)
  const gone = arrivals.flatMap((arrival, node) => (arrival === Infinity ? [node] : []))
  if (gone.length > 0) simulation.schedule(0, 'gone', () => gone.forEach((node) => void simulation.crash(node)))

  const state = (node: number): string => {
    const role = roles[node]!
    if (!simulation.isUp(node)) return 'down'
    if (role === 'bootnode' || role === 'liar') return role
    if (!measures.hasJoined(node)) return 'absent'
    return measures.reportsPeers(node) ? 'connected' : 'alone'
  }
  /** Describes the node at an address. An unassigned address yields node -1 and the state `nobody`. */
  const describePeer = (address: Address): { readonly node: number; readonly is: string } => {
    const node = addresses.nodeOf(address)
    return { node, is: node < 0 ? 'nobody' : state(node) }
  }
  return worldOf(simulation, 'connected', {
    measures: () => measures.now(),
    state,
    /** Returns the node's connections and address table, annotated with each peer's actual state. */
    inspect(node) {
      const connections = [...links.linksOf(node)]
      return {
        role: roles[node]!,
        outgoing: connections.flatMap(([peer, { isOutgoing }]) => (isOutgoing ? [describePeer(peer)] : [])),
        incoming: connections.flatMap(([peer, { isOutgoing }]) => (isOutgoing ? [] : [describePeer(peer)])),
        known: [...links.knownTo(node)]
          .slice(0, 64)
          .map(([peer, { isVerified }]) => ({ ...describePeer(peer), isVerified })),
      }
    },
    peers: (node) => links.peersAsSaidBy(node),
    measured: (points) => measures.history(points),
  })
}

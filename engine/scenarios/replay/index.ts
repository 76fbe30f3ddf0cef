import type { Address } from '../../core/address.ts'
import { groupBy } from '../../core/group-by.ts'
import type { Host, Protocol } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import { topologyFromEdges } from '../../core/topology.ts'
import { distancesFrom } from '../../measures/graph.ts'
import { Spread } from '../../measures/spread.ts'
import { reportDelivered, reportDuplicate, unlimitedTtl, type Publish, type Rumor } from '../../protocols/rumor.ts'
import { defineScenario, type Curve, type Scenario } from '../../framework/define-scenario.ts'
import { ratio } from '../shared/ratio.ts'
import { rumorCurve } from '../shared/rumor-curve.ts'
import { worldOf } from '../../framework/world-of.ts'
import { Transfers, type TracedRun } from './transfers.ts'

/** A node counts as late if its delivery time is more than this multiple of the median delivery time. */
const lateFactor = 2

/** A graft or prune. */
interface MeshChange {
  readonly time: Millis
  readonly kind: string
  readonly peer: number
}

/**
 * Replays one node: forwards each message to the peers that received it from this node in the trace, with the recorded
 * delays.
 */
class Replayer implements Protocol<Rumor, Publish> {
  /** Replaced with a new array on every change. */
  mesh: readonly number[] = []
  readonly #host: Host<Rumor>
  readonly #changes: readonly MeshChange[]
  readonly #forward: (message: Rumor) => void
  readonly #seen = new Set<string>()
  #next = 0

  constructor(host: Host<Rumor>, changes: readonly MeshChange[], forward: (message: Rumor) => void) {
    this.#host = host
    this.#changes = changes
    this.#forward = forward
  }

  onStart(): void {
    this.#applyMeshChanges()
  }

  onTimer(): void {
    this.#applyMeshChanges()
  }

  onCommand({ id, payload }: Publish): void {
    this.#receive({ type: 'rumor', id, payload, ttl: unlimitedTtl })
  }

  onMessage(_from: Address, message: Rumor): void {
    this.#receive(message)
  }

  #applyMeshChanges(): void {
    const { now } = this.#host
    for (; this.#next < this.#changes.length; this.#next++) {
      const { time, kind, peer } = this.#changes[this.#next]!
      if (time > now) {
        this.#host.setTimer('mesh', time - now)
        return
      }
      const others = this.mesh.filter((each) => each !== peer)
      this.mesh = kind === 'graft' ? [...others, peer] : others
    }
  }

  #receive(message: Rumor): void {
    if (this.#seen.has(message.id)) {
      reportDuplicate(this.#host, message.id)
      return
    }
    this.#seen.add(message.id)
    reportDelivered(this.#host, message)
    this.#forward(message)
  }
}

interface TracedNetwork {
  readonly transfers: Transfers
  /** Keyed by node. */
  readonly meshChanges: ReadonlyMap<number, readonly MeshChange[]>
  /** Every mesh link that ever existed. The layout places linked nodes near each other. */
  readonly links: readonly (readonly [from: number, to: number])[]
}

function networkOf(trace: TracedRun): TracedNetwork {
  const meshChanges = groupBy(
    trace.events.filter(({ kind, peer }) => peer >= 0 && (kind === 'graft' || kind === 'prune')),
    ({ node }) => node,
  )
  const links = [...meshChanges].flatMap(([node, changes]) => changes.map(({ peer }) => [node, peer] as const))
  return { transfers: new Transfers(trace), meshChanges, links }
}

/**
 * Creates a scenario that replays a trace of a real network, including its mesh changes and the path of each message.
 * If you crash a node, it stops forwarding, so its peers get their first copy from another node.
 */
export function replayOf(trace: TracedRun, id = 'replay'): Scenario {
  const { peers, messages } = trace
  const size = peers.length
  const messageIndexes = new Map(messages.map((name, number) => [name, number]))
  /** Indexing a million events is slow, so do it on the first run and cache the result. */
  let network: TracedNetwork | undefined
  return defineScenario({
    id,
    title: 'Trace replay',
    summary: `Replay a trace from ${size} real nodes. Follow a message and see which nodes received it late.`,
    parameters: {
      size: { type: 'integer', min: size, max: size, default: size, label: 'size', unit: 'nodes' },
      topology: { type: 'choice', options: ['measured'], default: 'measured', label: 'topology' },
    },
    states: [
      { id: 'unaware', label: "hasn't received the latest message", tone: 'idle' },
      { id: 'informed', label: 'received it', tone: 'good' },
      { id: 'late', label: `received it late (over ${lateFactor} times the median)`, tone: 'bad' },
      { id: 'publisher', label: 'published it', tone: 'special' },
      { id: 'down', label: 'crashed', tone: 'dead' },
    ],
    measures: [
      { name: 'coverage', unit: 'share', label: 'received the latest message' },
      { name: 'duplicates', unit: 'messages', label: 'duplicates' },
      { name: 'perDelivery', unit: 'messages', label: 'copies per delivery' },
      { name: 'meshDegree', unit: 'links', label: 'mean mesh degree' },
      { name: 'time50', unit: 'ms', label: 'time to 50%' },
      { name: 'time95', unit: 'ms', label: 'time to 95%' },
      { name: 'time100', unit: 'ms', label: 'time to 100%' },
    ],
    presentation: {
      controls: [],
      messages: [{ type: 'rumor', label: 'message', tone: 'good' }],
      marks: [{ report: 'duplicate', label: 'duplicate', tone: 'bad' }],
    },
    create({ simulate }) {
      const { transfers, meshChanges, links } = (network ??= networkOf(trace))
      const nodes: Replayer[] = []
      let delay: Millis = 0
      const simulation = simulate({
        topology: topologyFromEdges(
          size,
          links.filter(([from, to]) => from !== to),
        ),
        latency: { micros: () => Math.round(delay * 1000) },
        protocol: (host, node) =>
          (nodes[node] = new Replayer(host as Host<Rumor>, meshChanges.get(node) ?? [], (message) => {
            for (const transfer of transfers.from(node, messageIndexes.get(message.id)!)) {
              delay = transfer.delay
              host.send(transfer.to as Address, message)
            }
          })),
      })
      const spread = new Spread(size)
      simulation.observe(spread)
      const meshOf = (node: number): readonly number[] => nodes[node]?.mesh ?? []
      for (const { time, node, message } of transfers.origins) {
        const name = messages[message]!
        simulation.schedule(time, 'publish', () => {
          if (simulation.isUp(node)) simulation.command(node, { type: 'publish', id: name, payload: name } as Publish)
        })
      }
      /** Predicts the spread over the current mesh if every hop took the median delay. */
      const formula = (): Curve | null => {
        const { latest } = spread
        const edges = nodes.flatMap(({ mesh }, node) => mesh.map((peer) => [node, peer] as const))
        if (latest === undefined || edges.length === 0) return null
        const hops = distancesFrom(topologyFromEdges(size, edges), latest.origin).filter((distance) => distance >= 0)
        const maxHops = Math.max(...hops)
        return {
          label: 'same mesh with the median delay on every hop',
          points: Array.from({ length: maxHops + 1 }, (_, hop) => [
            latest.published + hop * transfers.medianDelay,
            hops.filter((distance) => distance <= hop).length / size,
          ]),
        }
      }
      return worldOf(simulation, 'received the latest message', {
        measures: {
          coverage: () => spread.coverage,
          duplicates: () => spread.duplicates,
          perDelivery: () => ratio(simulation.packets.sent, spread.deliveries),
          meshDegree: () =>
            ratio(
              nodes.reduce((sum, { mesh }) => sum + mesh.length, 0),
              size,
            ),
          time50: () => spread.timeToReach(0.5),
          time95: () => spread.timeToReach(0.95),
          time100: () => spread.timeToReach(1),
        },
        state(node) {
          const { latest } = spread
          if (latest === undefined || !spread.has(node)) return 'unaware'
          if (latest.origin === node) return 'publisher'
          const medianMs = spread.timeToReach(0.5)
          return medianMs !== null && latest.times[node]! - latest.published > lateFactor * medianMs
            ? 'late'
            : 'informed'
        },
        hasOwnStates: true,
        inspect: (node) => ({ peer: peers[node]!, mesh: meshOf(node) }),
        peers: (node) => ({ connected: meshOf(node) }),
        measured: (points) => rumorCurve(spread, points),
        formula,
      })
    },
  })
}

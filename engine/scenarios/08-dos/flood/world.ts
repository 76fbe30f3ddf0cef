import type { AttackerHost, Host } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import type { Millis } from '../../../core/time.ts'
import { star } from '../../../core/topologies.ts'
import { hostWithSend } from '../../../layers/host-with-send.ts'
import { Load, type Flood } from '../../../protocols/attackers/load.ts'
import { GuardedServer, type GuardedServerOptions } from '../../../protocols/guarded-server.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { thinned } from '../../shared/thinned.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { RequestTracker, type RequestCounts } from './request-tracker.ts'
import { FloodMetrics, expectedServedCurve } from './metrics.ts'
import { parameters, type Values } from './parameters.ts'

const server = 0

/** Milliseconds between the parts of a request, for honest clients and for slow-request attackers. */
const gaps = { honest: 100, drip: 1000 } as const

/**
 * The server's inspection data: the rate limiter's state, plus the real sender of each request, which is hidden from
 * the server itself.
 */
export type FloodServerInspection = {
  /** `unknown` when running lab code, whose rate limiter we can't inspect. */
  readonly limit: Values['limit'] | 'unknown'
  readonly burst: number
  /** Tokens in the global bucket, or null if there's no global limit. */
  readonly tokens: number | null
  /** The real senders of the queued requests, oldest first. */
  readonly queue: readonly number[]
  readonly peers: number
  readonly accounts: readonly { readonly node: number; readonly tokens: number | null }[]
  readonly requests: RequestCounts
  /** The counts when the first flood started, or null until then. */
  readonly beforeFlood: RequestCounts | null
}

export function floodWorld({ parameters: values, simulate }: ScenarioContext<Values>): World {
  const { size, flooders, limit, attack, source, floodRate, honestRate, patience, parts, burst, latency } = values
  if (flooders > size - 2) {
    throw new RangeError(
      `flooders=${flooders} is too many for size=${size}. Leave two nodes for the server and one honest client.`,
    )
  }
  const measures = new FloodMetrics(server)
  let builtInServer: GuardedServer | undefined
  const simulation = simulate({
    topology: star(size),
    latency: uniformLatency(latency / 2, latency * 1.5),
    attackers: new Set(Array.from({ length: size - 1 }, (_, i) => i + 1)),
    protocol(host, node, _incarnation, lab) {
      if (node === server) {
        if (lab !== undefined) return lab(labOptions(values), withoutNeighbors(host))
        builtInServer = new GuardedServer(host, serverOptions(values))
        return builtInServer
      }
      measures.served[node] = undefined
      const load = { server: host.neighbors[0]!, period: 1000 / honestRate, patience, parts, gap: gaps.honest }
      return new Load(host as AttackerHost, load)
    },
  })
  const { addresses } = simulation
  const flooding = new Set<number>()
  const tracker = new RequestTracker(server, labOptions(values), {
    isFlooding: (node) => flooding.has(node),
    nodeOf: (address) => addresses.nodeOf(address),
  })
  simulation.observe(measures)
  simulation.observe(tracker)

  const honest = Array.from({ length: size - 1 - flooders }, (_, i) => addresses.addressOf(i + 1))
  let floodStart: Millis | undefined
  let beforeFlood: RequestCounts | null = null
  const setFlooding = (node: number, isOn: boolean): void => {
    if (!simulation.isUp(node)) return
    if (isOn) flooding.add(node)
    else flooding.delete(node)
    if (isOn && floodStart === undefined) {
      floodStart = simulation.now
      beforeFlood = tracker.counts
    }
    simulation.command(node, {
      type: 'flood',
      period: isOn ? 1000 / floodRate : 0,
      source: source === 'honest' ? honest : source,
      drip: attack === 'drip' ? gaps.drip : 0,
    } satisfies Flood)
  }
  if (values.start < values.duration && flooders > 0) {
    simulation.schedule(values.start, 'flood', () => {
      for (let node = size - flooders; node < size; node++) setFlooding(node, true)
    })
  }
  const inspectServer = (): FloodServerInspection => {
    const limiter = builtInServer?.limiter
    const accounts = Array.from({ length: size }, (_, node) => {
      const address = addresses.addressOf(node)
      const account = limiter?.account(address)
      return account === undefined ? [] : [{ node, ...account, tokens: limiter!.tokens(simulation.now, address) }]
    })
    return {
      limit: builtInServer === undefined ? 'unknown' : limit,
      burst,
      tokens: limiter?.tokens(simulation.now) ?? null,
      queue: tracker.queue,
      peers: limiter?.peers ?? 0,
      accounts: accounts.flat(),
      requests: tracker.counts,
      beforeFlood,
    }
  }

  return worldOf(simulation, 'served', {
    actions: {
      flood({ node }) {
        if (node === server)
          throw new RangeError(`Node ${server} is the server, so it can't flood. Choose another node.`)
        setFlooding(node!, !flooding.has(node!))
      },
    },
    onCrash(node) {
      flooding.delete(node)
      if (node === server) tracker.clear()
    },
    measures: () => ({
      ...measures.at(simulation.now, flooding),
      waiting: builtInServer?.waiting ?? tracker.queue.length,
      accounts: builtInServer?.limiter?.peers ?? null,
    }),
    measured: (points) => thinned(measures.history, points),
    formula: () =>
      floodStart === undefined ? null : expectedServedCurve(values, flooding.size, floodStart, simulation.now),
    state(node) {
      if (node === server) return 'server'
      if (flooding.has(node)) return 'flooder'
      const isServed = measures.served[node]
      return isServed === undefined ? 'waiting' : isServed ? 'served' : 'starved'
    },
    showsRestarts: false,
    inspect: (node) => (node === server ? inspectServer() : { restarts: simulation.incarnation(node) }),
  })
}

/** Hides the neighbor list, which the server could otherwise use to recognize spoofed addresses. */
function withoutNeighbors(host: Host): Host {
  return Object.defineProperty(
    hostWithSend(host, (to, message) => host.send(to, message)),
    'neighbors',
    { value: [] },
  )
}

/** Options for the lab's server. The built-in server uses the same options when the rate limit is per peer. */
function labOptions({ capacity, queue, burst, allowedPerPeer, newcomers, graylist, decay, pace }: Values) {
  const graylistAt = graylist === 0 ? parameters.graylist.min : graylist
  return { work: 1000 / capacity, queue, burst, rate: allowedPerPeer, newcomers, graylistAt, decay, pace }
}

function serverOptions(values: Values): GuardedServerOptions {
  const { limit, allowed, allowedPerPeer, graylist, maxPeers } = values
  const rates = { rate: limit === 'per-peer' ? allowedPerPeer : 0, overall: limit === 'overall' ? allowed : 0 }
  return { ...labOptions(values), ...rates, graylistAt: graylist, maxPeers }
}

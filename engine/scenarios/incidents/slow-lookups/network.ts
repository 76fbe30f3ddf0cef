import type { Message } from '../../../core/data.ts'
import { partition } from '../../../core/rules.ts'
import type { Millis } from '../../../core/time.ts'
import type { MachineOptions } from '../../../layers/machine-options.ts'
import { messages, orNull, text, whole } from '../../../layers/message-schema.ts'
import { ratio } from '../../shared/ratio.ts'
import { addRedHerrings, between } from '../background.ts'
import { decoys } from '../decoys.ts'
import type { IncidentContext, IncidentNetwork, IncidentNode } from '../incident.ts'

export const durationMs = 120_000
export const versions = ['version-a', 'version-b']
export const clouds = ['cloud-east', 'cloud-west']
const fleet = ['gateway-1', 'gateway-2']
const servers = Array.from({ length: 15 }, (_, i) => `server-${String(i + 1).padStart(2, '0')}`)
const failingCount = 9
/** One more than can fail, so every record stays reachable. */
const replicaCount = 10
const recentMs = 40_000
const slowMs = 1000

const query = { key: whole() }
const answer = { ...query, provider: orNull(text(16)) }
export const wire = messages({ get: query, result: answer, find: query, found: answer, ping: {}, pong: {} })

const isResult = wire.only('result')
const keyOf = (message: Message): number => ('key' in message ? Number(message.key) : 0)

interface Lookup {
  readonly time: Millis
  readonly gateway: string
  readonly provider: string
  queryCount: number
  /** Absent until the gateway has returned the right provider. */
  foundAt?: Millis
}

export function buildNetwork(context: IncidentContext): IncidentNetwork {
  const { random, conditions, monitor, now, nameOf, addressOf } = context
  // The failing servers share one label. The other kind of label cuts across both groups.
  const shuffled = random.shuffle(servers)
  const [sharedLabels, otherLabels] = random.shuffle([random.shuffle(versions), random.shuffle(clouds)])
  const labelsOf = (server: string): string[] => {
    const rank = shuffled.indexOf(server)
    return [sharedLabels![rank < failingCount ? 0 : 1]!, otherLabels![rank % 2]!]
  }
  const distant = new Set(shuffled.filter((_, rank) => rank % 3 === 0))
  const onset = conditions === 'drill-1' ? 15_000 : between(random, 32, 52) * 1000
  const isFailing = (server: string): boolean => {
    if (conditions === 'normal' || now() < onset) return false
    const hasMoved = conditions === 'drill-1' && now() >= 50_000
    return shuffled.indexOf(server) < failingCount !== hasMoved
  }
  const crashed = random.pick(shuffled.slice(0, failingCount))
  const rushAt = onset - between(random, 4000, 10_000)
  addRedHerrings(context, { fleet, durationMs, onset, decoys: decoys['slow-lookups'] })
  monitor.annotate(rushAt, 'A popular site links to the gateways')

  const lookups = new Map<number, Lookup>()
  for (let time = 1200; time < durationMs - 3000;) {
    const key = 1000 * (lookups.size + 1) + random.integer(1000)
    lookups.set(key, {
      time,
      gateway: random.pick(fleet),
      provider: random.integer(2 ** 30).toString(36),
      queryCount: 0,
    })
    time += between(random, 200, 500) / (time >= rushAt && time < rushAt + 16_000 ? 2 : 1)
  }

  const createServer = (name: string, position: number): IncidentNode => ({
    name,
    machine: () => ({ linkRate: () => (distant.has(name) ? 6000 : 80_000) }),
    reply(_from, message) {
      if (message.type === 'ping') return { type: 'pong' }
      if (message.type !== 'find' || isFailing(name)) return undefined
      const key = keyOf(message)
      const isReplica = (position - (key % servers.length) + servers.length) % servers.length < replicaCount
      return { type: 'found', key, provider: (isReplica ? lookups.get(key)?.provider : undefined) ?? null }
    },
  })

  const openRequests = new Map<string, { node: string; server: string; type: string; since: Millis }>()
  let requestCount = 0

  function onResult(node: string, lookup: Lookup, provider: string | null): void {
    if (lookup.foundAt !== undefined) return
    monitor.record('success', provider === lookup.provider ? 1 : 0, { node })
    if (provider !== lookup.provider) return
    lookup.foundAt = now()
    monitor.record('lookup-time', now() - lookup.time, { node })
    monitor.record('queries', lookup.queryCount, { node })
  }

  const createMachine = (node: string): MachineOptions => ({
    baseMemory: 140e6,
    heldMemory: () => 250_000 * openRequests.size,
    cost: ({ type }) => (type === 'get' ? 25 : 0),
    onSend(to, message) {
      const type = message.type
      const key = keyOf(message)
      const peer = nameOf(to)
      const lookup = lookups.get(key)
      if (isResult(message) && peer === 'users' && lookup?.gateway === node) onResult(node, lookup, message.provider)
      if (!servers.includes(peer)) return
      requestCount++
      monitor.record('requests', 1, { node, series: type })
      if (type === 'find' && lookup !== undefined) lookup.queryCount++
      openRequests.set(`${node} ${peer} ${type} ${key}`, { node, server: peer, type, since: now() })
    },
    onReceive(from, message) {
      const type = message.type
      const key = keyOf(message)
      if (type === 'get') return monitor.record('lookups', 1, { node })
      const id = `${node} ${nameOf(from)} ${type === 'pong' ? 'ping' : 'find'} ${key}`
      const request = openRequests.get(id)
      if (request !== undefined) closeRequest(id, true)
      if (request !== undefined && type === 'found') monitor.record('response-time', now() - request.since, { node })
    },
  })

  function closeRequest(id: string, isAnswered: boolean): void {
    const { node, server, type } = openRequests.get(id)!
    openRequests.delete(id)
    monitor.record('answered', isAnswered ? 1 : 0, { node, series: type })
    for (const series of labelsOf(server))
      monitor.record(versions.includes(series) ? 'timeouts-by-version' : 'timeouts-by-cloud', isAnswered ? 0 : 1, {
        node,
        series,
      })
  }

  return {
    nodes: [
      ...fleet.map((name) => ({
        name,
        description: 'HTTP gateway',
        options: () => ({ servers: servers.map(addressOf) }),
        machine: () => createMachine(name),
      })),
      ...servers.map(createServer),
      {
        name: 'users',
        script: Array.from(lookups, ([key, { time, gateway }]) => ({
          time,
          to: gateway,
          message: { type: 'get', key },
        })),
      },
    ],
    links: fleet.flatMap((node) => [...servers, 'users'].map((peer) => [node, peer] as const)),
    start(simulation) {
      const crashedNode = fleet.length + servers.indexOf(crashed)
      simulation.schedule(9500, 'crash', () => simulation.crash(crashedNode))
      simulation.schedule(18_000, 'restart', () => simulation.restart(crashedNode))
      if (conditions !== 'drill-2') return
      // The gateways lose their own uplink, so every server looks bad at once.
      const rule = partition(servers.map((_, i) => fleet.length + i))
      simulation.schedule(55_000, 'disconnect', () =>
        simulation.schedule(67_000, 'reconnect', simulation.addRule(rule)),
      )
    },
    sample() {
      for (const [id, { since }] of openRequests) if (now() - since >= slowMs) closeRequest(id, false)
    },
    measures() {
      const started = [...lookups.values()].filter(({ time }) => time <= now())
      const recent = started.filter(({ time }) => time > now() - recentMs)
      const sum = (subset: readonly Lookup[], valueOf: (lookup: Lookup) => number): number =>
        subset.reduce((total, lookup) => total + valueOf(lookup), 0)
      const timeOf = ({ time, foundAt = now() }: Lookup): Millis => foundAt - time
      return {
        slowLookups: ratio(recent.filter((lookup) => timeOf(lookup) > slowMs).length, recent.length),
        queries: ratio(
          sum(recent, ({ queryCount }) => queryCount),
          recent.length,
        ),
        meanTime: ratio(sum(started, timeOf), started.length),
        requests: ratio(requestCount, started.length),
      }
    },
    answers: () => ({ since: onset / 1000, group: sharedLabels![0]!, cause: 'half-alive' }),
  }
}

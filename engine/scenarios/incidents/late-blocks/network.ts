import type { Message } from '../../../core/data.ts'
import type { Millis } from '../../../core/time.ts'
import type { MachineOptions } from '../../../layers/machine-options.ts'
import { messages, text, whole } from '../../../layers/message-schema.ts'
import { ratio } from '../../shared/ratio.ts'
import { addRedHerrings, between, peerNames } from '../background.ts'
import { decoys } from '../decoys.ts'
import type { IncidentContext, IncidentNetwork, IncidentNode, ScriptedMessage } from '../incident.ts'

export const durationMs = 300_000
export const blockBytes = 400_000
const blockIntervalMs = 10_000
const importMs = 150
const fleet = ['pool-a', 'pool-b', 'pool-c']
const regularPeerCount = 12
/** Too many to try one after another, with any timeout that's long enough for a download. */
const sybilCount = 50

const blockFields = { height: whole(), body: text(16, 1) }
export const wire = messages({
  announce: { height: whole() },
  'get-block': { height: whole() },
  block: blockFields,
  transactions: {},
})
const jobs = messages({ import: blockFields })

interface Block {
  readonly height: number
  readonly body: string
  readonly minedAt: Millis
  /** When each peer has the block. */
  readonly seenAt: ReadonlyMap<string, Millis>
}

export function buildNetwork(context: IncidentContext): IncidentNetwork {
  const { random, conditions, monitor, now, nameOf, addressOf } = context
  const peers = peerNames(regularPeerCount + (conditions === 'variant' ? sybilCount : 0))
  const connections = new Map(fleet.map((node) => [node, random.sample(peers.slice(0, regularPeerCount), 8)]))
  const outboundOf = (node: string): string[] => connections.get(node)!.slice(0, 3)
  const victim = random.pick(fleet)
  connections.get(victim)!.push(...peers.slice(regularPeerCount))
  const inbound = connections.get(victim)!.slice(3)
  const withholders =
    { incident: inbound.slice(0, 1), 'drill-1': inbound, 'drill-2': outboundOf(victim).slice(0, 1), variant: inbound }[
      conditions
    ] ?? []
  // Two more suspects: a peer with a poor connection, and one that relays a burst of transactions.
  const [slowPeer, busyPeer] = inbound.slice(1) as [string, string]

  const firstHeight = between(random, 800_000, 900_000)
  const blocks = Array.from({ length: durationMs / blockIntervalMs }, (_, i): Block => {
    const minedAt = i * blockIntervalMs + between(random, 1000, 4000)
    const seenAt = new Map(peers.map((peer) => [peer, minedAt + between(random, 200, 1400)]))
    return { height: firstHeight + i, body: random.integer(2 ** 31).toString(36), minedAt, seenAt }
  })
  const onset = blocks[between(random, 7, 19)]!.minedAt
  const withholds = (peer: string, node: string, block: Block): boolean =>
    node === victim && block.minedAt >= onset && withholders.includes(peer)
  addRedHerrings(context, { fleet, durationMs, onset, decoys: decoys['late-blocks'] })

  const createPeer = (name: string): IncidentNode => {
    const nodes = fleet.filter((node) => connections.get(node)!.includes(name))
    const script = nodes.flatMap((to) =>
      blocks.map((block): ScriptedMessage => {
        const time = withholds(name, to, block) ? block.minedAt + 50 : block.seenAt.get(name)!
        return { time, to, message: { type: 'announce', height: block.height } as Message }
      }),
    )
    const burstStart = onset - between(random, 5000, 25_000)
    for (let i = 0; name === busyPeer && i < 40; i++)
      script.push({ time: burstStart + 1000 * i, to: victim, message: { type: 'transactions' } })
    const rate = name === slowPeer ? 250_000 : between(random, 600_000, 1_000_000)
    return {
      name,
      script,
      machine: () => ({ linkRate: () => rate }),
      reply(from, message) {
        const block = wire.has(message) && message.type === 'get-block' && blocks[message.height - firstHeight]
        if (!block || now() < block.seenAt.get(name)! || withholds(name, from, block)) return undefined
        return { type: 'block', height: block.height, body: block.body }
      },
    }
  }

  /** Keyed by node and height. */
  const delays = new Map<string, Millis>()
  const announced = new Set<string>()
  const downloaded = new Set<string>()
  const openRequests = new Map<string, { readonly node: string; readonly peer: string; readonly since: Millis }>()
  let requestCount = 0

  const createMachine = (node: string): MachineOptions => ({
    baseMemory: 410e6,
    cost: ({ type }) => (type === 'transactions' ? 40 : 0),
    onSend(to, message) {
      if (!wire.has(message) || message.type !== 'get-block') return
      requestCount++
      monitor.record('requests', 1, { node })
      const key = `${node} ${message.height} ${nameOf(to)}`
      if (!openRequests.has(key)) openRequests.set(key, { node, peer: nameOf(to), since: now() })
    },
    onReceive(from, message) {
      if (!wire.has(message) || (message.type !== 'announce' && message.type !== 'block')) return
      const key = `${node} ${message.height}`
      const labels = { node, series: nameOf(from) }
      if (message.type === 'announce') {
        if (!announced.has(key)) monitor.record('first-announcements', 1, labels)
        announced.add(key)
        return
      }
      monitor.record('duplicates', downloaded.has(key) ? 1 : 0, { node })
      downloaded.add(key)
      const request = openRequests.get(`${key} ${labels.series}`)
      if (request !== undefined) monitor.record('response-time', now() - request.since, labels)
      openRequests.delete(`${key} ${labels.series}`)
    },
    job(request) {
      const block = jobs.has(request) && blocks[request.height - firstHeight]
      if (!block || block.body !== request.body || !downloaded.has(`${node} ${block.height}`)) return undefined
      const finish = () => {
        const delay = now() - block.minedAt
        if (!delays.has(`${node} ${block.height}`)) {
          delays.set(`${node} ${block.height}`, delay)
          monitor.record('block-delay', delay, { node })
          monitor.log(node, 'info', `imported block ${block.height}, mined ${(delay / 1000).toFixed(1)} s ago`)
        }
        return { type: 'imported', height: block.height }
      }
      return { cost: importMs, finish }
    },
  })

  return {
    nodes: [
      ...fleet.map((name) => ({
        name,
        description: 'mining pool gateway',
        options: () => ({ outbound: outboundOf(name).map(addressOf) }),
        machine: () => createMachine(name),
      })),
      ...peers.map(createPeer),
    ],
    links: fleet.flatMap((node) => connections.get(node)!.map((peer) => [node, peer] as const)),
    sample() {
      for (const node of fleet) {
        const open = [...openRequests.values()].filter((request) => request.node === node)
        for (const series of connections.get(node)!)
          monitor.record('open-requests', open.filter(({ peer }) => peer === series).length, { node, series })
      }
    },
    measures() {
      // A block that's still missing counts with its age so far.
      const mined = blocks.filter(({ minedAt }) => minedAt <= now())
      const all = fleet.flatMap((node) =>
        mined.map((each) => delays.get(`${node} ${each.height}`) ?? now() - each.minedAt),
      )
      return {
        worstDelay: all.length === 0 ? null : Math.max(...all),
        meanDelay: ratio(
          all.reduce((sum, delay) => sum + delay, 0),
          all.length,
        ),
        requests: ratio(requestCount, all.length),
      }
    },
    answers: () => ({
      node: victim,
      firstLateBlock: blocks.find(({ height }) => (delays.get(`${victim} ${height}`) ?? Infinity) > 5000)?.height ?? 0,
      cause: 'unanswered-requests',
      peer: inbound[0]!,
    }),
  }
}

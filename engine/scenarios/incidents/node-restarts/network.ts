import type { Random } from '../../../core/random.ts'
import type { Millis } from '../../../core/time.ts'
import type { MachineOptions } from '../../../layers/machine-options.ts'
import { messages, text, whole } from '../../../layers/message-schema.ts'
import { ratio } from '../../shared/ratio.ts'
import { addRedHerrings, between, peerNames } from '../background.ts'
import { decoys } from '../decoys.ts'
import type { IncidentContext, IncidentNetwork, ScriptedMessage } from '../incident.ts'

export const durationMs = 160_000
export const stepMs = 5000
export const memoryLimit = 256e6
/** Each character of `data` stands for this many bytes, so that a node's own state is measured on the same scale. */
export const bytesPerCharacter = 8000
const gossipLength = 250
const blockLength = 50
const healthyRate = 10e6
const slowRate = 400_000
const gossipDeadlineMs = 5000
const fleet = ['gateway-a', 'gateway-b', 'gateway-c']
const peers = peerNames(8)

export const wire = messages({
  gossip: { id: whole(), data: text(gossipLength, 1) },
  block: { id: whole(), data: text(blockLength, 1) },
  subscribe: {},
})

interface Item {
  readonly node: string
  readonly time: Millis
  /** The peer that sends it to the node, or undefined for the node's own block. */
  readonly source: string | undefined
  readonly message: { readonly type: 'gossip' | 'block'; readonly id: number; readonly data: string }
}

export function buildNetwork(context: IncidentContext): IncidentNetwork {
  const { random, conditions, monitor, now, nameOf } = context
  const meshes = new Map(fleet.map((node) => [node, random.sample(peers, 4)]))
  const victim = random.pick(fleet)
  const onset = conditions === 'variant' ? 10_000 : 5000 * between(random, 6, 14)
  const recovery = onset + ({ 'drill-2': 40_000, variant: 60_000 }[conditions] ?? Infinity)
  const slowPeers = meshes
    .get(victim)!
    .slice(0, { incident: 1, variant: 1, 'drill-1': 2, 'drill-2': 3 }[conditions] ?? 0)
  const noisyPeer = meshes.get(victim)!.at(-1)!
  const isSlow = (node: string, peer: string, from: Millis, to = from): boolean =>
    node === victim && slowPeers.includes(peer) && to >= onset && from < recovery
  const items = planItems(random, meshes)
  addRedHerrings(context, { fleet, durationMs, onset, decoys: decoys['node-restarts'] })

  const scripts = new Map(peers.map((peer) => [peer, [] as ScriptedMessage[]]))
  for (const { node, time, source, message } of items)
    if (source) scripts.get(source)!.push({ time, to: node, message })
  const noiseStart = Math.max(0, onset - between(random, 5000, 20_000))
  for (let i = 0; i < 60; i++)
    scripts.get(noisyPeer)!.push({ time: noiseStart + 400 * i, to: victim, message: { type: 'subscribe' } })
  monitor.log(victim, 'warn', `peer is changing its subscriptions rapidly peer=${noisyPeer}`, noiseStart + 4000)

  /** For each item, the time that it took to reach each peer. */
  const delays = items.map(() => new Map<string, Millis>())
  const kills: Millis[] = []

  const createMachine = (node: string): MachineOptions => ({
    baseMemory: 184e6,
    memoryLimit,
    notifiesSent: true,
    cost: ({ type }) => (type === 'subscribe' ? 60 : 25),
    linkRate: (peer) => (isSlow(node, nameOf(peer), now()) ? slowRate : healthyRate),
    onWrite(to, message) {
      if (!wire.has(message) || message.type === 'subscribe') return
      const item = items[message.id]
      if (item?.node !== node || item.message.data !== message.data || delays[message.id]!.has(nameOf(to))) return
      delays[message.id]!.set(nameOf(to), now() - item.time)
      monitor.record('forwarding-delay', now() - item.time, { node })
      if (item.source === undefined) monitor.record('block-delay', now() - item.time, { node })
    },
    onOutOfMemory() {
      kills.push(now())
      monitor.record('restarts', 1, { node })
    },
  })

  /** Whether this is gossip that the node should have written to the peer by now. */
  function isDue({ node, time, source }: Item, peer: string): boolean {
    // A link that has just recovered gets a few seconds to catch up.
    const isExcused = isSlow(node, peer, time - 10_000, time + gossipDeadlineMs)
    return source !== undefined && peer !== source && !isExcused && time + gossipDeadlineMs <= now()
  }

  function sample(): void {
    for (const node of fleet) monitor.record('restarts', 0, { node })
    for (const item of items) {
      const { node, time, source, message } = item
      const age = now() - time
      for (const peer of age < 0 ? [] : meshes.get(node)!) {
        const delay = delays[message.id]!.get(peer)
        if (source === undefined && delay === undefined) monitor.record('block-delay', age, { node })
        if (age < gossipDeadlineMs + stepMs && isDue(item, peer))
          monitor.record('forwarded', delay !== undefined && delay <= gossipDeadlineMs ? 1 : 0, { node })
      }
    }
  }

  function measures() {
    const gossipDelays: Millis[] = []
    let dueCount = 0
    let blockDelay = 0
    for (const item of items) {
      const { node, time, source, message } = item
      for (const peer of time > now() ? [] : meshes.get(node)!) {
        const delay = delays[message.id]!.get(peer)
        if (source === undefined) blockDelay = Math.max(blockDelay, delay ?? now() - time)
        if (!isDue(item, peer)) continue
        dueCount++
        if (delay !== undefined && delay <= gossipDeadlineMs) gossipDelays.push(delay)
      }
    }
    return {
      restarts: kills.length,
      forwarded: ratio(gossipDelays.length, dueCount),
      meanDelay: ratio(
        gossipDelays.reduce((sum, delay) => sum + delay, 0),
        gossipDelays.length,
      ),
      blockDelay,
    }
  }

  return {
    nodes: [
      ...fleet.map((name) => ({
        name,
        description: 'gossip gateway, 256 MB',
        machine: () => createMachine(name),
        restartMs: 8000,
      })),
      ...peers.map((name) => ({ name, script: scripts.get(name)! })),
    ],
    links: fleet.flatMap((node) => meshes.get(node)!.map((peer) => [node, peer] as const)),
    start(simulation) {
      for (const { node, time, source, message } of items)
        if (source === undefined)
          simulation.schedule(time, 'block', () => simulation.command(fleet.indexOf(node), message))
    },
    sample,
    measures,
    answers: () => ({
      node: victim,
      firstKilledAt: (kills[0] ?? 0) / 1000,
      beganAt: onset / 1000,
      cause: 'outbound-backlog',
      peer: meshes.get(victim)![0]!,
    }),
  }
}

/** Plans steady gossip with a burst every 32 s, and a block every 12 s. An item's ID is its index. */
function planItems(random: Random, meshes: ReadonlyMap<string, readonly string[]>): readonly Item[] {
  const items: Item[] = []
  const add = (node: string, time: Millis, source: string | undefined): void => {
    const [type, length] =
      source === undefined ? (['block', blockLength] as const) : (['gossip', gossipLength] as const)
    let data = ''
    while (data.length < length) data += random.integer(2 ** 31).toString(36)
    items.push({ node, time, source, message: { type, id: items.length, data: data.slice(0, length) } })
  }
  for (const [node, mesh] of meshes) {
    for (let time = 0; time < durationMs; time += 1000) add(node, time + random.integer(600), random.pick(mesh))
    for (let time = 12_000; time < durationMs; time += 32_000)
      for (let i = 0; i < 6; i++) add(node, time, random.pick(mesh))
    for (let time = between(random, 1000, 11_000); time < durationMs; time += 12_000) add(node, time, undefined)
  }
  return items
}

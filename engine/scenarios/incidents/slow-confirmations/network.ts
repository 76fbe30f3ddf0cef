import type { Message } from '../../../core/data.ts'
import type { Millis } from '../../../core/time.ts'
import type { MachineOptions } from '../../../layers/machine-options.ts'
import { messages, whole } from '../../../layers/message-schema.ts'
import { ratio } from '../../shared/ratio.ts'
import { addRedHerrings, between } from '../background.ts'
import { decoys } from '../decoys.ts'
import type { IncidentContext, IncidentNetwork, IncidentNode, ScriptedMessage } from '../incident.ts'
import { ScriptedPeer } from '../scripted-peer.ts'

export const durationMs = 80_000
export const shredBytes = 1200
const slotMs = 1000
const shredsPerBlock = 4
/** The root's links carry about 12 shreds per second, which is three times the normal load. */
const rootLinkRate = 15_000
/** Production stops early, so that a healthy network finishes every block. */
const blockCount = durationMs / slotMs - 5
const root = 'validator-1'
const fleet = [root, 'validator-2', 'validator-3']
const leaders = ['leader-a', 'leader-b', 'leader-c', 'leader-d', 'leader-e']
const services = ['service-x', 'service-y', 'service-z']
const downstream = new Map([
  [root, fleet.slice(1)],
  ['validator-2', services.slice(0, 2)],
  ['validator-3', services.slice(2)],
])

export const wire = messages({ shred: { slot: whole(), index: whole(), signature: whole() } })

const signatureOf = (message: Message): number => (wire.has(message) ? message.signature : -1)

interface Block {
  readonly slot: number
  readonly leader: string
  readonly producedAt: Millis
  /** The number of distinct shreds that each node has. */
  readonly shredCounts: Map<string, number>
  /** When the last validator completed the block. */
  confirmedAt?: Millis
}

export function buildNetwork(context: IncidentContext): IncidentNetwork {
  const { random, conditions, monitor, now, nameOf, addressOf } = context
  const schedule = random.shuffle(leaders)
  const [echoer, otherService] = random.shuffle(services) as [string, string]
  const firstSlot = between(random, 170_000, 190_000)
  const blocks = Array.from({ length: blockCount }, (_, i): Block => {
    const leader = schedule[Math.floor(i / 2) % schedule.length]!
    return { slot: firstSlot + i, leader, producedAt: i * slotMs + 100, shredCounts: new Map() }
  })
  const trigger = blocks[conditions === 'drill-1' ? 8 : between(random, 18, 32)]!
  const onset = trigger.producedAt
  // One leader can only reach the tree through a service, so ignoring the services loses its blocks.
  const remoteLeader = random.pick(leaders.filter((leader) => leader !== trigger.leader))
  const carrier = conditions === 'drill-2' ? echoer : otherService
  const carrierDelayMs = conditions === 'drill-2' ? 2200 : 250
  const snapshotNode = random.pick(fleet)
  const snapshotAt = onset - between(random, 2000, 6000)

  addRedHerrings(context, { fleet, durationMs, onset, decoys: decoys['slow-confirmations'] })
  if (conditions !== 'normal') monitor.annotate(onset + 25_000, 'Config rolled back')
  monitor.log(snapshotNode, 'info', 'started writing a snapshot', snapshotAt)
  monitor.log(snapshotNode, 'info', 'finished writing a snapshot', snapshotAt + 10_000)

  /** Keyed by signature. */
  const shreds = new Map<number, { readonly leader: string; readonly producedAt: Millis; readonly block?: Block }>()
  const scripts = new Map([...leaders, ...services].map((name) => [name, [] as ScriptedMessage[]]))
  function produce({ leader, producedAt }: Block, slot: number, index: number, block?: Block): void {
    const signature = random.integer(2 ** 30) * 1024 + shreds.size
    shreds.set(signature, { leader, producedAt, ...(block && { block }) })
    const sender = leader === remoteLeader ? carrier : leader
    const delay = leader === remoteLeader ? carrierDelayMs : 0
    const message = { type: 'shred', slot, index, signature }
    scripts.get(sender)!.push({ time: producedAt + delay, to: root, message })
  }
  for (const block of blocks) for (let i = 0; i < shredsPerBlock; i++) produce(block, block.slot, i, block)
  // The first drill spreads the surplus over many old slots, which defeats a limit on the size of one block.
  const surplus = { normal: 0, 'drill-1': 220 }[conditions] ?? between(random, 60, 80)
  for (let i = 0; i < surplus; i++) {
    if (conditions === 'drill-1') produce(trigger, firstSlot - 100 + (i >> 2), i % shredsPerBlock)
    else produce(trigger, trigger.slot, shredsPerBlock + i)
  }

  /** Keyed by node and signature. */
  const received = new Set<string>()
  const sent = new Set<string>()
  let repeatCount = 0

  function onShred(node: string, from: string, message: Message): void {
    const signature = signatureOf(message)
    const shred = shreds.get(signature)
    if (shred === undefined) return
    const isDuplicate = received.has(`${node} ${signature}`)
    received.add(`${node} ${signature}`)
    if (fleet.includes(node)) monitor.record('duplicates', isDuplicate ? 1 : 0, { node, series: from })
    if (node === root) monitor.record('new-shreds', isDuplicate ? 0 : 1, { node, series: shred.leader })
    const { block } = shred
    if (isDuplicate || block === undefined) return
    block.shredCounts.set(node, (block.shredCounts.get(node) ?? 0) + 1)
    if (!fleet.includes(node) || !isComplete(block, [node])) return
    monitor.record('block-time', now() - block.producedAt, { node })
    if (!isComplete(block, fleet)) return
    block.confirmedAt = now()
    const size = shredsPerBlock + (block === trigger && conditions !== 'drill-1' ? surplus : 0)
    const seconds = ((now() - block.producedAt) / 1000).toFixed(1)
    monitor.log(root, 'info', `confirmed slot ${block.slot} after ${seconds} s (${size} shreds)`)
  }

  const createMachine = (node: string): MachineOptions => ({
    baseMemory: 96e6,
    ...(node === root && { linkRate: () => rootLinkRate }),
    cost: () => (node === snapshotNode && now() >= snapshotAt && now() < snapshotAt + 10_000 ? 20 : 4),
    onHandle: (from, message) => onShred(node, nameOf(from), message),
    onSend(to, message) {
      const signature = signatureOf(message)
      const key = `${node} ${nameOf(to)} ${signature}`
      if (sent.has(key)) repeatCount++
      monitor.record('retransmissions', 1, { node, series: nameOf(to) })
      sent.add(key)
      const shred = shreds.get(signature)
      if (shred !== undefined) monitor.record('shred-age', now() - shred.producedAt, { node })
    },
  })

  const createService = (name: string): IncidentNode => ({
    name,
    protocol: (host) => {
      const peer = new ScriptedPeer(host, { name, script: scripts.get(name)! }, context)
      return {
        onStart: () => peer.onStart(),
        onTimer: () => peer.onTimer(),
        onMessage(from, message) {
          onShred(name, nameOf(from), message)
          if (name === echoer) host.send(addressOf(root), message)
        },
      }
    },
  })

  return {
    nodes: [
      ...fleet.map((name) => ({
        name,
        description: name === root ? 'root of the tree' : `feeds ${downstream.get(name)!.join(' and ')}`,
        options: () => ({ downstream: downstream.get(name)!.map(addressOf) }),
        machine: () => createMachine(name),
      })),
      ...leaders.map((name) => ({ name, script: scripts.get(name)! })),
      ...services.map(createService),
    ],
    links: [
      ...[...leaders.filter((name) => name !== remoteLeader), ...services].map((name) => [name, root] as const),
      ...[...downstream].flatMap(([node, peers]) => peers.map((peer) => [node, peer] as const)),
    ],
    sample() {
      for (const block of blocks)
        if (block.producedAt <= now()) monitor.record('delivered', isComplete(block, [...fleet, ...services]) ? 1 : 0)
    },
    measures() {
      // A block that's still unconfirmed counts with its age so far.
      const produced = blocks.filter(({ producedAt }) => producedAt <= now())
      const delays = produced.map(({ producedAt, confirmedAt = now() }) => confirmedAt - producedAt)
      const total = delays.reduce((sum, delay) => sum + delay, 0)
      const delivered = produced.filter((block) => isComplete(block, [...fleet, ...services]))
      return {
        recentDelay: delays.length === 0 ? null : Math.max(...delays.slice(-15)),
        meanDelay: ratio(total, delays.length),
        delivered: ratio(delivered.length, produced.length),
        repeats: repeatCount,
      }
    },
    answers: () => ({ slot: trigger.slot, leader: trigger.leader, cause: 'recirculation', peer: echoer }),
  }
}

const isComplete = ({ shredCounts }: Block, nodes: readonly string[]): boolean =>
  nodes.every((node) => shredCounts.get(node) === shredsPerBlock)

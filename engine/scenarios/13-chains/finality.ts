import type { Address } from '../../core/address.ts'
import { constantLatency } from '../../core/latency.ts'
import type { Millis } from '../../core/time.ts'
import { complete } from '../../core/topologies.ts'
import { epochsToFinality, votingShare } from '../../measures/inactivity-leak.ts'
import { deposit } from '../../protocols/finality/stake-ledger.ts'
import { Validator } from '../../protocols/finality/validator.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { partitionedNodes, faultActions, Faults } from '../../framework/fault-actions.ts'
import { worldOf } from '../../framework/world-of.ts'

/** An Ethereum epoch is 32 slots of 12 seconds. */
const epochMs = 384_000
const dayMs = 86_400_000

const parameters = {
  size: { type: 'integer', min: 4, max: 1000, default: 20, label: 'validators', unit: 'nodes' },
  fault: {
    type: 'choice',
    options: ['offline', 'split'],
    names: { offline: 'validators go offline', split: 'network partition' },
    default: 'offline',
    label: 'fault',
    description: 'Whether the affected validators go offline, or keep voting behind a partition.',
  },
  away: { type: 'number', min: 0, max: 0.9, default: 0.35, label: 'stake offline' },
  after: { type: 'number', min: 0, max: 1e9, default: 10 * epochMs, label: 'fault starts at', unit: 'ms' },
  slots: { type: 'integer', min: 1, max: 32, default: 3, label: 'blocks per 6.4-minute epoch', unit: 'blocks' },
  latency: { type: 'number', min: 0, max: 2000, default: 100, label: 'latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 1e10, default: 7.5 * dayMs, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

export const finality = defineScenario({
  id: 'finality',
  title: 'Finality',
  summary:
    'Validators vote to finalize blocks. When over a third go offline, how long does the inactivity leak take to restore finality?',
  parameters,
  actions: { recover: { label: 'restart all nodes and heal the partition', parameters: {} }, ...faultActions },
  states: [
    { id: 'final', label: 'finalizing', tone: 'good' },
    { id: 'leaking', label: 'inactivity leak: no finality for over four epochs', tone: 'second' },
    { id: 'rival', label: 'finalized a conflicting chain', tone: 'bad' },
    { id: 'down', label: 'offline', tone: 'dead' },
  ],
  measures: [
    { name: 'voting', unit: 'share', of: 'the stake', label: 'stake voting' },
    { name: 'waiting', unit: 'days', label: 'days without finality' },
    { name: 'returned', unit: 'days', label: 'days until finality resumed' },
    { name: 'expected', unit: 'days', label: 'expected days until finality resumes', expects: 'returned' },
    { name: 'lost', unit: 'share', of: 'their stake', label: 'lost by offline validators' },
    { name: 'histories', unit: 'chains', label: 'finalized chains' },
    { name: 'minutes', unit: 'minutes', label: 'minutes to finality before the fault' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['waiting', 'lost', 'histories'],
    controls: ['away', 'fault'],
    click: 'crash',
    doubleClick: 'restart',
    messages: [
      { type: 'block', label: 'block', tone: 'good' },
      { type: 'vote', label: 'checkpoint vote', tone: 'special' },
      { type: 'get-chain', label: 'chain request', tone: 'idle' },
      { type: 'chain', label: 'chain', tone: 'good' },
    ],
    marks: [{ report: 'conflict', label: 'conflicting finalized checkpoint', tone: 'bad' }],
  },
  create: finalityWorld,
})

/** A chain's state as seen by the validators that follow it. The arrays are indexed by validator. */
export type ChainSide = {
  readonly epoch: number
  readonly final: number
  /** The fraction of the stake that can vote on this chain: online validators on this side of any partition. */
  readonly voting: number
  readonly isLeaking: boolean
  /** Each validator's current balance in ETH. Every validator starts with a deposit of 32 ETH. */
  readonly ether: readonly number[]
  readonly votes: readonly boolean[]
}

/** A few hundred snapshots of the first and last nodes' chains. A snapshot has one chain, or two if they diverged. */
export type StakeHistory = readonly { readonly time: Millis; readonly sides: readonly ChainSide[] }[]

/** The maximum number of snapshots per run. */
const maxSnapshots = 300

function finalityWorld({ parameters: values, simulate }: ScenarioContext<Values>): World {
  const { size, slots, latency, after, fault, duration } = values
  const slot = Math.round(epochMs / slots)
  const affected = partitionedNodes(size, values.away)
  const registry: Address[] = []
  const validators: Validator[] = []
  const simulation = simulate({
    topology: complete(size),
    latency: constantLatency(latency),
    protocol(host, index) {
      if (registry.length === 0) for (let i = 0; i < size; i++) registry.push(simulation.addresses.addressOf(i))
      validators[index] = new Validator(host, { registry, index, slotsPerEpoch: slots, slot })
      return validators[index]
    },
  })
  const faults = new Faults(simulation)
  simulation.schedule(after, fault, () => {
    if (fault === 'split') faults.cut(affected)
    else for (const node of affected) simulation.crash(node)
  })

  function sideOf(node: number): ChainSide {
    const { ledger } = validators[node]!.chain
    const isFar = (each: number): boolean => faults.partitionedNodes.has(each)
    const votes = Array.from(ledger.effective, (_, i) => simulation.isUp(i) && isFar(i) === isFar(node))
    const stake = ledger.effective.reduce((sum, each) => sum + each, 0)
    return {
      epoch: ledger.epoch,
      final: ledger.final,
      voting: ledger.effective.reduce((sum, each, i) => sum + (votes[i]! ? each : 0), 0) / stake,
      isLeaking: ledger.isLeaking,
      ether: Array.from(ledger.balances, (balance) => Math.round(balance / 1e8) / 10),
      votes,
    }
  }

  const snapshots: StakeHistory[number][] = []
  let nextSnapshotAt = 0
  function takeSnapshot(): StakeHistory[number] {
    const last = size - 1
    const one = validators[0]!.chain
    const other = validators[last]!.chain
    const epoch = Math.min(one.ledger.epoch, other.ledger.epoch)
    const isSameChain = !simulation.isUp(last) || one.rootOf(epoch) === other.rootOf(epoch)
    return { time: simulation.now, sides: (isSameChain ? [0] : [0, last]).map(sideOf) }
  }
  simulation.observe({
    onEvent(_number, time) {
      if (time < nextSnapshotAt || validators.length < size) return
      nextSnapshotAt = time + Math.max(epochMs, duration / maxSnapshots)
      snapshots.push(takeSnapshot())
    },
  })

  /** The first root finalized in each epoch. We stop adding roots once two nodes finalize conflicting roots. */
  const firstRoots = new Map<number, string>()
  let conflict: { readonly epoch: number; readonly root: string } | undefined
  const rivals = new Set<number>()
  /** The epoch of node 0's latest finalized checkpoint, and the per-slot time to finality before the fault. */
  let final = 0
  const waits = { slots: 0, sum: 0 }
  let returned: Millis | null = null
  function onFinal(epoch: number, time: Millis): void {
    if (time < after) {
      // Skip the first two epochs, which can't be finalized and would inflate the mean.
      for (let each = Math.max(final, 2) * slots + 1; each <= epoch * slots; each++) {
        waits.slots++
        waits.sum += time - each * slot
      }
    } else if (epoch * epochMs > after + 2 * epochMs) returned ??= time
    final = epoch
  }

  return worldOf(simulation, 'stake voting', {
    hasOwnStates: true,
    actions: {
      ...faults.actions,
      recover() {
        faults.actions.heal()
        for (let node = 0; node < size; node++) if (!simulation.isUp(node)) simulation.restart(node)
      },
    },
    on: {
      final(node, { epoch, root }: { readonly epoch: number; readonly root: string }, time) {
        const first = firstRoots.get(epoch)
        if (conflict === undefined && first === undefined) firstRoots.set(epoch, root)
        else if (first !== undefined && first !== root) conflict ??= { epoch, root: first }
        const isRival = conflict !== undefined && validators[node]!.chain.rootOf(conflict.epoch) !== conflict.root
        if (isRival) rivals.add(node)
        else rivals.delete(node)
        if (node === 0) onFinal(epoch, time)
      },
    },
    measures() {
      const { ledger } = validators[0]!.chain
      const left = affected.reduce((sum, node) => sum + ledger.balances[node]!, 0) / (affected.length * deposit)
      return {
        voting: sideOf(0).voting,
        waiting: (simulation.now - ledger.final * epochMs) / dayMs,
        returned: returned === null ? null : (returned - after) / dayMs,
        expected: Math.min((epochsToFinality(affected.length / size) * epochMs) / dayMs, 1000),
        lost: affected.length === 0 ? null : 1 - left,
        histories: conflict === undefined ? 1 : 2,
        minutes: waits.slots === 0 ? null : waits.sum / waits.slots / 60_000,
        messages: simulation.packets.sent,
      }
    },
    formula(points) {
      const count = Math.min(points, 50)
      const span = Math.max(simulation.now - after, 0)
      const times = Array.from({ length: count }, (_, i) => after + (i / Math.max(count - 1, 1)) * span)
      return {
        label: 'expected',
        points: times.map((time) => [time, votingShare(affected.length / size, (time - after) / epochMs)]),
      }
    },
    state: (node) => (rivals.has(node) ? 'rival' : validators[node]!.chain.ledger.isLeaking ? 'leaking' : 'final'),
    showsRestarts: false,
    inspect: sideOf,
    history: (): StakeHistory => [...snapshots, takeSnapshot()],
  })
}

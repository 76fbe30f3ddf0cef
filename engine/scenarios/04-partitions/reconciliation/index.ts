import type { Data, Message } from '../../../core/data.ts'
import { datagramHeader, encodedSize } from '../../../core/encoded-size.ts'
import type { Protocol } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { loss } from '../../../core/rules.ts'
import { complete } from '../../../core/topologies.ts'
import { AntiEntropy } from '../../../protocols/anti-entropy/anti-entropy.ts'
import type { StoreEntry } from '../../../protocols/anti-entropy/store.ts'
import { defineScenario } from '../../../framework/define-scenario.ts'
import { Faults } from '../../../framework/fault-actions.ts'
import { crashAndRestart, nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { divergedStores } from './stores.ts'

/**
 * Measures the cost of finding a small difference between two large stores. The replicas have no log of recent writes
 * and no record of an earlier sync, so all that they can compare is their contents.
 */
export const reconciliation = defineScenario({
  id: 'reconciliation',
  title: 'Set reconciliation',
  summary:
    'Two replicas differ in a few entries after a partition. How many bytes does it take to find and repair them?',
  parameters: {
    keys: { type: 'integer', min: 0, max: 4000, default: 200, label: 'keys before the partition', unit: 'keys' },
    writes: { type: 'integer', min: 1, max: 500, default: 12, label: 'writes during the partition', unit: 'writes' },
    healAt: { type: 'number', min: 0, max: 60_000, default: 2000, label: 'partition heals at', unit: 'ms' },
    period: { type: 'number', min: 100, max: 60_000, default: 2000, label: 'sync interval', unit: 'ms' },
    latency: { type: 'number', min: 0, max: 10_000, default: 150, label: 'mean latency', unit: 'ms' },
    loss: { type: 'number', min: 0, max: 1, default: 0, label: 'packet loss' },
    duration: { type: 'number', min: 1, max: 600_000, default: 20_000, label: 'duration', unit: 'ms' },
  },
  substituteParameters: {},
  actions: { ...crashAndRestart(nodeParameter('replica', { max: 1 })), inject: nodeActions.inject },
  states: [
    { id: 'stale', label: 'is missing writes', tone: 'idle' },
    { id: 'current', label: 'has every write', tone: 'good' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'repaired', unit: 'share', label: 'writes on both replicas', of: 'writes' },
    { name: 'bytes', unit: 'bytes', label: 'bytes sent' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    messages: [
      { type: 'compare', label: 'compare: range digests', tone: 'idle' },
      { type: 'range', label: 'range: all entries in a range', tone: 'second' },
      { type: 'entries', label: 'entries: missing entries', tone: 'good' },
    ],
  },
  create({ parameters: values, seed, simulate }) {
    const { stores, missing } = divergedStores(seed, values.keys, values.writes)
    const simulation = simulate({
      topology: complete(2),
      latency: uniformLatency(values.latency * 0.8, values.latency * 1.2),
      protocol(host, node, incarnation, lab): Protocol {
        const options = { period: values.period, timing: 'periodic', rangeSize: 8 } as const
        const replica: Protocol = lab === undefined ? new AntiEntropy(host, options) : lab(options)
        return {
          onStart() {
            if (incarnation === 0) for (const entry of stores[node]!) host.storage.set(entry.key, { ...entry } as Data)
            replica.onStart?.()
          },
          onMessage: (from, message) => replica.onMessage(from, message),
          onTimer: (name, payload) => replica.onTimer?.(name, payload),
        }
      },
    })
    const faults = new Faults(simulation)
    simulation.schedule(0, 'cut', () => faults.cut([1]))
    simulation.schedule(values.healAt, 'heal', () => faults.heal())
    if (values.loss > 0) simulation.addRule(loss(values.loss))

    let bytes = 0
    const count = (message: Message): void => {
      bytes += datagramHeader + encodedSize(message)
    }
    simulation.observe({
      onSend: (_time, _from, _to, message) => count(message),
      onDrop(_time, _from, _to, message, _reason, _cause, sequence) {
        // A packet that's dropped in flight has already been counted by `onSend`.
        if (sequence === 0) count(message)
      },
    })
    const awaited = missing.map((entries) => new Map(entries.map(({ key, value }) => [key, value])))
    return worldOf(simulation, 'writes on both replicas', {
      on: {
        learned(node, entry: StoreEntry | undefined) {
          if (entry && awaited[node]!.get(entry.key) === entry.value) awaited[node]!.delete(entry.key)
        },
      },
      measures: {
        repaired: () => 1 - (awaited[0]!.size + awaited[1]!.size) / values.writes,
        bytes: () => bytes,
        messages: () => simulation.packets.sent,
      },
      state: (node) => (awaited[node]!.size > 0 ? 'stale' : 'current'),
      inspect: (node) => ({ missing: [...awaited[node]!.keys()] }),
    })
  },
})

import { complete, constantLatency, type Host } from '@peerlab/engine'
import { AntiEntropy, digest, type AntiEntropyOptions, type StoreEntry } from '@peerlab/engine/protocols'
import { expect } from 'vitest'
import { startNetwork, type Network, type NetworkOptions } from './network.ts'

export const period = 1000

export type Replicas = Network<AntiEntropy>

/** Starts a group of replicas, by default ten in a full mesh. */
export function replicas(setup: NetworkOptions & Partial<AntiEntropyOptions> = {}): Replicas {
  const { seed = 1, topology = complete(10), latency = constantLatency(20), ...options } = setup
  const create = (host: Host) => new AntiEntropy(host, { period, timing: 'periodic', ...options })
  return startNetwork(create, { seed, topology, latency, strict: true })
}

export function put({ simulation }: Replicas, node: number, key: string, value: string): boolean {
  return simulation.command(node, { type: 'put', key, value })
}

export function remove({ simulation }: Replicas, node: number, key: string): boolean {
  return simulation.command(node, { type: 'delete', key })
}

/** Returns the number of distinct stores among the online nodes. */
export function versions({ simulation, nodes }: Replicas): number {
  return new Set(nodes.filter((_, node) => simulation.isUp(node)).map(({ entries }) => digest(entries))).size
}

/** Runs until all stores converge, and returns the number of anti-entropy periods that elapsed. */
export function periodsToConverge(run: Replicas): number {
  const from = run.simulation.now
  while (versions(run) > 1 && run.simulation.now < from + 200 * period)
    run.simulation.runUntil(run.simulation.now + period)
  expect(versions(run)).toBe(1)
  return (run.simulation.now - from) / period
}

/** Counts all subsequent traffic. */
export function traffic({ simulation }: Replicas): { messages: number; entries: number; characters: number } {
  const counts = { messages: 0, entries: 0, characters: 0 }
  simulation.observe({
    onSend: (_time, _from, _to, message) => {
      counts.messages++
      counts.entries += (message as { entries?: readonly StoreEntry[] }).entries?.length ?? 0
      counts.characters += JSON.stringify(message).length
    },
  })
  return counts
}

import { loss, partition, star, topologyFromEdges, type Topology } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { expectBetween } from '../../../support/expect-between.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { GossipSubNetwork } from '../../../support/gossipsub.ts'

function links(network: GossipSubNetwork, to: number): number[] {
  return network.nodes.flatMap((_, node) =>
    network.simulation.isUp(node) && network.meshOf(node).includes(to) ? [node] : [],
  )
}

describe('a crashed node', () => {
  test('a crashed node is replaced in every mesh within 90 seconds', () => {
    const network = new GossipSubNetwork().runUntil(5000)
    const dead = [3, 14, 15]
    for (const node of dead) network.simulation.crash(node)
    expect(dead.flatMap((node) => links(network, node)).length).toBeGreaterThan(0)
    // Detecting the crash takes 15 s of idle time plus a 30 s timeout, and some nodes graft another dead peer first.
    network.runUntil(95_000)
    expect(dead.flatMap((node) => links(network, node))).toEqual([])
    const degrees = network.nodes.flatMap((_, node) => (dead.includes(node) ? [] : [network.meshOf(node).length]))
    expect(Math.min(...degrees)).toBeGreaterThanOrEqual(5)
    network.publish(0, 'm')
    expect(network.runUntil(100_000).missedDeliveries).toBe(0)
  })

  test('a crashed node is redialed with exponential backoff, capped at 64 seconds', () => {
    const network = new GossipSubNetwork({ topology: star(2), options: { timing: 'rounds' } }).runUntil(0)
    network.simulation.crash(1)
    network.runUntil(600_000)
    const times = network
      .sentOf('subscribe')
      .filter(({ from, time }) => from === 0 && time > 31_000)
      .map(({ time }) => time)
    const pauses = times.slice(1).map((time, i) => time - times[i]!)
    expect(pauses.toSorted((a, b) => a - b)).toEqual(pauses)
    expect(pauses.at(-1)).toBe(64_000)
  })
})

describe('a restarted node', () => {
  test('a restarted node rebuilds its mesh within seconds and leaves no stale links behind', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 5000, max: 60_000 }), fc.nat(3000), (seed, crash, pause) => {
        const network = new GossipSubNetwork({ seed }).runUntil(crash)
        network.simulation.crash(7)
        network.runUntil(crash + pause)
        network.simulation.restart(7)
        network.runUntil(crash + pause + 4500)
        expectBetween(network.meshOf(7).length, 5, 12)
        expect(new Set(links(network, 7))).toEqual(new Set(network.meshOf(7)))
        network.publish(0, 'm')
        network.runUntil(crash + pause + 10_000)
        expect(network.spread.has(7, 'm')).toBe(true)
        expect(network.reported('penalized')).toEqual([])
      }),
      cases(15),
    )
  })

  test('a restarted node can deliver the same message a second time, because the restart cleared its seen cache', () => {
    const network = new GossipSubNetwork().runUntil(5000)
    network.publish(0, 'm')
    network.runUntil(5600)
    network.simulation.crash(7)
    network.simulation.restart(7)
    network.runUntil(10_000)
    const times = network.reported('delivered', 7).map(({ time }) => time > 5600)
    expect(times).toEqual([false, true])
  })
})

describe('connections', () => {
  test('connections survive ten idle minutes under 20% packet loss', () => {
    const network = new GossipSubNetwork()
    network.simulation.addRule(loss(0.2))
    network.runUntil(600_000)
    expect(network.reported('disconnected')).toEqual([])
  })

  test('connections are restored after a partition heals, and messages reach both sides again', () => {
    const network = new GossipSubNetwork().runUntil(5000)
    const undo = network.simulation.addRule(partition(Array.from({ length: 30 }, (_, node) => node)))
    network.runUntil(120_000)
    network.publish(0, 'during')
    expect(network.runUntil(130_000).missedDeliveries).toBe(30)
    undo()
    network.runUntil(200_000)
    network.publish(0, 'after')
    expect(network.runUntil(210_000).missedDeliveries).toBe(30)
    expect(network.asymmetricLinks()).toEqual([])
  })

  test('a node has at most 1000 connections and refuses further inbound peers', () => {
    const size = 1101
    const dialers = Array.from({ length: size - 1 }, (_, i) => [i + 1, 0] as [number, number])
    const topology: Topology = topologyFromEdges(size, dialers, { directed: true })
    const network = new GossipSubNetwork({ topology }).runUntil(3000)
    network.publish(0, 'm')
    expect(network.sentOf('publish').length).toBe(1000)
  })
})

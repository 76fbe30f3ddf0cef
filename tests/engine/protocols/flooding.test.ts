import { deriveStream, randomGraph, type Topology } from '@peerlab/engine'
import { distancesFrom } from '@peerlab/engine/measures'
import { Flooding } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { startNetwork } from '../../support/network.ts'

/** Uses constant latency, so the first copy always takes a shortest path and distances fully predict the result. */
function flood(topology: Topology, origin: number, ttl: number) {
  const { simulation, nodes, reports } = startNetwork((host) => new Flooding(host, { ttl }), { topology, strict: true })
  simulation.command(origin, { type: 'publish', id: 'm0', payload: 'news' })
  simulation.run()
  const delivered = nodes.map(
    (_, at) => reports.filter(({ node, event }) => node === at && event === 'delivered').length,
  )
  const duplicates = reports.filter(({ event }) => event === 'duplicate').length
  return { delivered, duplicates, packets: simulation.packets.sent }
}

const floods = fc
  .record({
    size: fc.integer({ min: 2, max: 40 }),
    seed: fc.nat(1_000_000),
    origin: fc.nat(),
    ttl: fc.integer({ min: 1, max: 8 }),
  })
  .map(({ size, seed, origin, ttl }) => {
    const topology = randomGraph(size, Math.min(3, size - 1), deriveStream(seed, 'graph'))
    return { topology, origin: origin % size, ttl, distances: [...distancesFrom(topology, origin % size)] }
  })

test('a flood is delivered once to exactly the nodes within ttl hops, and never sent back to the previous hop', async () => {
  await fc.assert(
    fc.property(floods, ({ topology, origin, ttl, distances }) => {
      const { delivered, duplicates, packets } = flood(topology, origin, ttl)
      expect(delivered).toEqual(distances.map((distance) => (distance >= 0 && distance <= ttl ? 1 : 0)))
      const forwarders = distances.flatMap((distance, node) => (distance >= 0 && distance < ttl ? [node] : []))
      const links = forwarders.reduce((sum, node) => sum + topology.neighbors(node).length, 0)
      expect(packets).toBe(links - (forwarders.length - 1))
      // With no packet loss, every packet is either a first delivery or a duplicate.
      expect(duplicates).toBe(packets - (delivered.reduce((sum, count) => sum + count, 0) - 1))
    }),
    cases(100),
  )
})

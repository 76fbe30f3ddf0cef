/**
 * Provider records on 20 nodes, which are not published again. "Provider record liveness", RFM 17 of ProbeLab, 2022: if 10 %
 * of the nodes were still there after 12 hours, as crawlers seemed to say, 1 − 0.9²⁰ = 87.8 % of the records would be. In
 * the field 13 to 16 of 20 holders stayed for 36 hours, and none of 10,000 records was lost in 24.
 */
import { exponentialSpans, ln, Simulation, startChurn, topologyFromEdges, type Message } from '@peerlab/engine'
import { recordSurvival } from '@peerlab/engine/measures'
import { idOf, Kademlia } from '@peerlab/engine/protocols'
import { fullTable, kademliaContacts } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { expectPublished, seeds } from './results.ts'

const hour = 3_600_000
const [size, records] = [600, 60]

/** The share of records that some node still has after some hours, when nobody comes back. */
function surviving(seed: number, hours: number, meanSession: number): number {
  const contacts = kademliaContacts(seed, size, 32)
  const nodes: Kademlia[] = []
  const simulation = new Simulation({
    seed,
    topology: topologyFromEdges(size, []),
    protocol: (host, node) => {
      const own = { id: contacts[node]!.id, contacts: fullTable(contacts, node, 20, seed) }
      return (nodes[node] = new Kademlia(host, { ...own, refreshInterval: 0, republishInterval: 1000 * hour }))
    },
  })
  const targets = Array.from({ length: records }, (_, i) => idOf(`page ${seed}/${i}`))
  for (const [i, target] of targets.entries()) simulation.command(i * 7, { type: 'provide', target } as Message)
  simulation.runUntil(10_000)
  startChurn(simulation, { up: exponentialSpans(meanSession * hour), down: exponentialSpans(1e5 * hour) })
  simulation.runUntil(10_000 + hours * hour)
  const present = nodes.filter((_, node) => simulation.isUp(node))
  return targets.filter((target) => present.some((node) => node.providersOf(target).length > 0)).length / records
}

test('few records survive where nine of ten nodes leave within 12 hours', () => {
  expect(recordSurvival(0.1, 20)).toBeCloseTo(0.878, 3)
  const quantity = 'provider records left after 12 h, 10 % of the nodes still there'
  const shares = seeds(60, 3).map((seed) => surviving(seed, 12, 12 / ln(10)))
  expectPublished({ quantity, source: 'RFM 17, 2022: 1 − 0.9²⁰', published: 0.878, tolerance: 0.03 }, shares)
})

test('none is lost where most nodes stay', () => {
  const quantity = 'provider records left after 24 h, 14.5 of 20 nodes stay for 36 h'
  const shares = seeds(5, 1).map((seed) => surviving(seed, 24, 36 / ln(20 / 14.5)))
  expectPublished({ quantity, source: 'RFM 17, 2022', published: 1, tolerance: 0.0001 }, shares)
})

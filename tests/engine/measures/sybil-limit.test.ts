import { deriveStream, topologyFromEdges } from '@peerlab/engine'
import { RandomRoutes, SybilLimit, sybilGuardAccepts } from '@peerlab/engine/measures'
import { TailLoads } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { socialGraph } from '../../support/social-graph.ts'

const graph = socialGraph(20, 4, 1, deriveStream(1, 'friends'))
/** The graph has 400 honest nodes and 3,900 edges. */
const limit = new SybilLimit(graph, { hops: 10, routes: 190 })
const attacker = graph.honest
const attacked = Array.from(graph.friends.neighbors(attacker))

test('previous() retraces a random route in reverse, in every instance of the SybilLimit protocol', () => {
  for (let instance = 0; instance < 20; instance++) {
    const nodes = graph.follow(instance, 7, graph.first(instance, 7), 10)
    for (let i = nodes.length - 2; i > 0; i--)
      expect(graph.previous(instance, nodes[i]!, nodes[i + 1]!)).toBe(nodes[i - 1])
  }
})

test('a random route picks its next hop uniformly among all neighbors, including the node that it came from', () => {
  const star = new RandomRoutes(
    topologyFromEdges(
      5,
      [1, 2, 3, 4].map((friend) => [0, friend]),
    ),
    5,
    1,
  )
  const counts = [0, 0, 0, 0, 0]
  for (let instance = 0; instance < 4000; instance++) counts[star.next(instance, 1, 0)]!++
  // We expect each neighbor to be picked 1,000 times, with a standard error of 27.
  for (const count of counts.slice(1)) expect(Math.abs(count - 1000)).toBeLessThan(110)
})

test('with routes of length w, each attack edge lets the attacker control the last edge of between w/2 and w routes per instance', () => {
  for (let instance = 0; instance < 50; instance++) {
    const tails = attacked.flatMap((friend) => limit.taintedTails(instance, attacker, friend))
    expect(tails.length).toBeLessThanOrEqual(10 * attacked.length)
    expect(tails.length).toBeGreaterThan(5 * attacked.length)
  }
})

test('the last edge of every attacker-controlled route ends at an honest node', () => {
  const { size } = graph.friends
  for (let instance = 0; instance < 20; instance++) {
    for (const tail of limit.taintedTails(instance, attacker, attacked[0]!)) {
      const from = Math.floor(tail / size)
      const to = tail % size
      expect(to).toBeLessThan(graph.honest)
      expect(Array.from(graph.friends.neighbors(from))).toContain(to)
    }
  }
})

test('an honest verifier accepts more than 95% of the honest nodes that it checks', () => {
  const loads = new TailLoads(limit.verifierTails(3))
  let accepted = 0
  for (let node = 0; node < 200; node++) {
    const tailIndex = loads.placeFor(limit.suspectTails(node))
    if (tailIndex === undefined) continue
    loads.add(tailIndex)
    accepted++
  }
  expect(accepted).toBeGreaterThan(190)
})

test('the number of accepted Sybils stays bounded however many the attacker creates, and is 0 without attack edges', () => {
  const accepted = (sybils: number): number => limit.acceptedSybils(new TailLoads(limit.verifierTails(3), 400), sybils)
  expect(accepted(10)).toBe(10)
  const maxAccepted = accepted(1e6)
  expect(maxAccepted).toBeLessThan(80 * attacked.length)
  expect(accepted(1e12)).toBe(maxAccepted)
  const withoutAttackEdges = new SybilLimit(socialGraph(20, 0, 1, deriveStream(1, 'friends')), {
    hops: 10,
    routes: 190,
  })
  expect(withoutAttackEdges.acceptedSybils(new TailLoads(withoutAttackEdges.verifierTails(3), 400), 1e12)).toBe(0)
})

test('a verifier accepts a bounded number of Sybils if few of its routes reach the attacker, but an unlimited number if many do', () => {
  /** Node 0 has `honest` honest neighbors plus the attacker, and its routes are one hop long. */
  const accepted = (honest: number): number => {
    const edges = Array.from({ length: honest + 1 }, (_, i) => [0, i + 1] as const)
    const star = new RandomRoutes(topologyFromEdges(honest + 2, edges), honest + 1, 1)
    const short = new SybilLimit(star, { hops: 1, routes: 100 })
    return short.acceptedSybils(new TailLoads(short.verifierTails(0)), 1e9)
  }
  expect(accepted(9)).toBeGreaterThan(50)
  expect(accepted(9)).toBeLessThan(500)
  expect(accepted(1)).toBe(1e9)
})

test('for each attack edge, SybilGuard accepts at most as many Sybils as a route has hops', () => {
  const accepted = attacked.map((friend) => sybilGuardAccepts(graph, { verifier: 3, sybil: attacker, friend }, 60))
  for (const sybilCount of accepted) expect(sybilCount).toBeLessThanOrEqual(60)
  expect(Math.max(...accepted)).toBeGreaterThan(20)
})

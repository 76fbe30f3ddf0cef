import {
  deriveStream,
  drop,
  loss,
  pass,
  randomRegular,
  star,
  topologyFromEdges,
  type Host,
  type Message,
  type Topology,
} from '@peerlab/engine'
import type { GossipSubMessage } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { expectBetween } from '../../../support/expect-between.ts'
import { Backoffs } from '../../../../engine/protocols/gossipsub/backoffs.ts'
import { selectPeersToKeep } from '../../../../engine/protocols/gossipsub/peers-to-keep.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { stubPeer, addressOf, GossipSubNetwork } from '../../../support/gossipsub.ts'

/** Builds a star in which node 0 dials the first `dialed` leaves and the remaining leaves dial node 0. */
function crowd(size: number, dialed: number): Topology {
  const edges = Array.from({ length: size - 1 }, (_, i) => (i < dialed ? [0, i + 1] : [i + 1, 0]) as [number, number])
  return topologyFromEdges(size, edges, { directed: true })
}

describe('a mesh', () => {
  test('the mesh degree is between D_low and D_high at every node after five heartbeats', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 8, max: 30 }), (seed, degree) => {
        const topology = randomRegular(60, degree, deriveStream(seed, 'topology'))
        const network = new GossipSubNetwork({ seed, topology }).runUntil(5000)
        const degrees = network.nodes.map((_, node) => network.meshOf(node).length)
        expect(Math.min(...degrees)).toBeGreaterThanOrEqual(5)
        expect(Math.max(...degrees)).toBeLessThanOrEqual(12)
      }),
      cases(15),
    )
  })

  test('mesh links are symmetric whenever no control message is in flight', async () => {
    await fc.assert(
      fc.property(fc.nat(), (seed) => {
        const network = new GossipSubNetwork({ seed, options: { timing: 'rounds' } })
        for (const round of [1, 2, 3, 10, 70])
          expect(network.runUntil(round * 1000 + 900).asymmetricLinks()).toEqual([])
      }),
      cases(5),
    )
  })

  test('mesh links become symmetric despite 20% packet loss', () => {
    const network = new GossipSubNetwork({ options: { timing: 'rounds' } })
    network.simulation.addRule(loss(0.2))
    expect(network.runUntil(1900).asymmetricLinks().length).toBeGreaterThan(0)
    expect(network.runUntil(60_900).asymmetricLinks()).toEqual([])
  })

  test('honest peers are never penalized, even under packet loss', () => {
    const network = new GossipSubNetwork({ topology: star(40) })
    network.simulation.addRule(loss(0.2))
    network.runUntil(200_000)
    expect(network.sentOf('prune').length).toBeGreaterThan(20)
    expect(network.reported('penalized')).toEqual([])
  })

  test('a mesh is pruned to D peers when it exceeds D_high', () => {
    const network = new GossipSubNetwork({ topology: star(40) }).runUntil(10_000)
    expect(network.meshOf(0).length).toBe(6)
    expect(new Set(network.reported('pruned', 0).map(({ detail }) => detail['peer'])).size).toBe(33)
  })

  test('a node answers a GRAFT from an inbound peer with PRUNE when its mesh is full', () => {
    const network = new GossipSubNetwork({ topology: crowd(40, 0) })
    let largest = 0
    for (let time = 100; time <= 10_000; time += 100) {
      largest = Math.max(largest, network.runUntil(time).meshOf(0).length)
    }
    expect(largest).toBe(12)
    expect(network.asymmetricLinks()).toEqual([])
    expect(network.sentOf('prune').length).toBe(27)
  })

  test('a mesh keeps D_out outbound peers regardless of how many inbound peers graft', () => {
    for (const seed of [1, 2, 3, 4, 5]) {
      const network = new GossipSubNetwork({ seed, topology: crowd(60, 4), options: { dHigh: 8 } })
      for (let time = 3000; time <= 20_000; time += 1000) {
        const dialed = network
          .runUntil(time)
          .meshOf(0)
          .filter((peer) => peer <= 4)
        expect(dialed.length).toBeGreaterThanOrEqual(2)
      }
    }
  })

  test('grafts outbound peers to meet D_out even when its degree is already sufficient', () => {
    const dialed = [1, 2, 3, 4]
    const network = new GossipSubNetwork({
      topology: crowd(12, 4),
      options: { timing: 'rounds' },
      otherNodes: dialed,
    })
    // The outbound peers never send GRAFT, and they subscribe only after inbound peers have filled the mesh.
    network.runUntil(5500)
    expect(network.meshOf(0).length).toBe(7)
    for (const node of dialed) network.inject(node, 0, { type: 'subscribe', number: 1, born: 1, topics: ['news'] })
    expect(network.runUntil(6500).meshOf(0).length).toBe(7 + 2)
    expect(network.meshOf(0).filter((peer) => dialed.includes(peer)).length).toBe(2)
  })

  test('a repeated GRAFT from a mesh peer changes nothing, even when the mesh is full', () => {
    const network = new GossipSubNetwork({ topology: crowd(40, 0) }).runUntil(5000)
    const mesh = network.meshOf(0)
    expect(mesh.length).toBe(12)
    network.inject(mesh[0]!, 0, { type: 'graft', number: 9_000_000, topic: 'news' })
    expect(network.runUntil(6000).meshOf(0)).toEqual(mesh)
  })

  test('a mesh drops a peer that unsubscribes from the topic', () => {
    const network = new GossipSubNetwork().runUntil(5000)
    const member = network.meshOf(0)[0]!
    network.inject(member, 0, { type: 'subscribe', number: 9_000_000, born: 0, topics: ['sports'] })
    expect(network.runUntil(5200).meshOf(0)).not.toContain(member)
  })

  test('the mesh stays empty on a bootstrap node whose mesh degree parameters are all 0', () => {
    const none = { d: 0, dLow: 0, dHigh: 0, dScore: 0, dOut: 0 }
    const network = new GossipSubNetwork({ topology: crowd(20, 0), options: (node) => (node === 0 ? none : {}) })
    network.runUntil(10_000)
    expect(network.meshOf(0)).toEqual([])
    expect(network.asymmetricLinks()).toEqual([])
  })
})

describe('a backoff', () => {
  test('the backoff stops both sides from grafting for 60 seconds after a PRUNE', () => {
    const network = new GossipSubNetwork({ topology: star(40) }).runUntil(200_000)
    const prunes = network.sentOf('prune')
    const grafts = network.sentOf('graft')
    let late = 0
    for (const prune of prunes) {
      const same = grafts.filter(({ from, to }) => [from, to].includes(prune.from) && [from, to].includes(prune.to))
      const next = same.find(({ time }) => time > prune.time)
      if (next === undefined) continue
      expectBetween(next.time - prune.time, 60_001, 63_000)
      late++
    }
    // Each leaf has only one neighbor, so the leaf grafts that neighbor again once the backoff expires.
    expect(late).toBeGreaterThan(30)
  })

  test('a GRAFT during the backoff is refused and restarts the backoff', () => {
    const topology = star(3)
    const network = new GossipSubNetwork({ topology, otherNodes: [1], others: () => ({ onMessage: () => undefined }) })
    network.runUntil(1000)
    network.inject(1, 0, { type: 'subscribe', number: 1, born: 1, topics: ['news'] })
    network.inject(1, 0, { type: 'prune', number: 2, topic: 'news', backoff: 30_000, peers: [] })
    network.runUntil(30_000)
    network.inject(1, 0, { type: 'graft', number: 3, topic: 'news' })
    network.runUntil(40_000)
    expect(network.meshOf(0)).toEqual([2])
    // Node 1 never sends an ack, so the same PRUNE is retransmitted.
    const refusals = network.sentOf('prune').filter(({ from }) => from === 0)
    expect(refusals[0]).toMatchObject({ to: 1, message: { topic: 'news', backoff: 60_000, peers: [] } })
    expect(new Set(refusals.map(({ message }) => message.number)).size).toBe(1)
    // Each refusal restarts the backoff, extending it to 90 s, then 100 s, and then 155 s.
    network.inject(1, 0, { type: 'graft', number: 4, topic: 'news' })
    network.runUntil(45_000)
    expect(network.meshOf(0)).toEqual([2])
    network.runUntil(95_000)
    network.inject(1, 0, { type: 'graft', number: 5, topic: 'news' })
    expect(network.runUntil(95_500).meshOf(0)).toEqual([2])
    network.runUntil(156_000)
    network.inject(1, 0, { type: 'graft', number: 6, topic: 'news' })
    expect(network.runUntil(156_500).meshOf(0)).toContain(1)
  })
})

describe('Backoffs', () => {
  const peer = addressOf(1)

  test('when two backoffs overlap, the later expiry applies, and the node waits slightly longer than that before grafting', () => {
    const backoffs = new Backoffs(1000)
    backoffs.add('news', peer, 0, 60_000)
    backoffs.add('news', peer, 10_000, 5000)
    expect(backoffs.runningSince('news', peer, 59_999)).toBe(10_000)
    expect(backoffs.runningSince('news', peer, 60_000)).toBeUndefined()
    expect(backoffs.allowsGraft('news', peer, 60_999)).toBe(false)
    expect(backoffs.allowsGraft('news', peer, 61_000)).toBe(true)
  })

  test("tracks each topic and peer separately and doesn't expire entries early", () => {
    const backoffs = new Backoffs(1000)
    backoffs.add('news', peer, 0, 60_000)
    expect(backoffs.allowsGraft('sports', peer, 1)).toBe(true)
    expect(backoffs.allowsGraft('news', addressOf(2), 1)).toBe(true)
    backoffs.expire(60_999)
    expect(backoffs.allowsGraft('news', peer, 60_999)).toBe(false)
    backoffs.expire(61_000)
    expect(backoffs.allowsGraft('news', peer, 61_000)).toBe(true)
  })
})

describe('a GRAFT', () => {
  test('a GRAFT is not retransmitted after the peer responds with PRUNE', () => {
    // Node 1 answers every GRAFT with a PRUNE, and all acks are dropped.
    const refuse = (host: Host<GossipSubMessage>, from: number, message: Message): void => {
      if (message.type === 'graft') {
        host.send(addressOf(from), { type: 'prune', number: 2, topic: 'news', backoff: 60_000, peers: [] })
      }
    }
    const network = new GossipSubNetwork({ topology: star(2), otherNodes: [1], others: stubPeer(refuse) })
    network.simulation.addRule({
      name: 'drop acks',
      judge: ({ message }) => (message.type === 'ack' ? drop : pass),
    })
    expect(network.runUntil(30_000).meshOf(0)).toEqual([])
    expect(network.sentOf('graft').length).toBe(1)
  })

  test("a node doesn't respond to a GRAFT for a topic that it isn't subscribed to", () => {
    const network = new GossipSubNetwork().runUntil(3000)
    network.inject(1, 0, { type: 'graft', number: 3_000_000, topic: 'gossip about gossip' })
    network.runUntil(6000)
    expect(network.sentOf('prune').filter(({ message }) => message.topic !== 'news')).toEqual([])
    expect(network.node(0).topics).toEqual(['news'])
  })

  test('a GRAFT is ignored if it is older than a PRUNE from the same peer', () => {
    const network = new GossipSubNetwork({ topology: star(2), minLatency: 10, maxLatency: 10 }).runUntil(3000)
    expect(network.meshOf(0)).toEqual([1])
    network.inject(1, 0, { type: 'prune', number: 9_000_001, topic: 'news', backoff: 1, peers: [] })
    network.runUntil(3011)
    network.inject(1, 0, { type: 'graft', number: 9_000_000, topic: 'news' })
    expect(network.runUntil(3021).meshOf(0)).toEqual([])
  })
})

describe('a topic', () => {
  test('a node that unsubscribes from a topic has no mesh for that topic and delivers none of its messages', () => {
    const network = new GossipSubNetwork().runUntil(3000)
    network.command(7, { type: 'unsubscribe', topic: 'news' })
    network.runUntil(5000)
    expect(network.node(7).topics).toEqual([])
    expect(network.nodes.filter((_, node) => network.meshOf(node).includes(7))).toEqual([])
    network.publish(0, 'm')
    network.runUntil(10_000)
    expect(network.spread.has(7, 'm')).toBe(false)
    expect(network.missedDeliveries).toBe(1)
  })

  test('a node that resubscribes to a topic during the 10-second backoff builds its mesh from different peers', () => {
    const network = new GossipSubNetwork().runUntil(3000)
    const before = network.meshOf(7)
    network.command(7, { type: 'unsubscribe', topic: 'news' })
    network.runUntil(4000)
    network.command(7, { type: 'subscribe', topic: 'news' })
    network.runUntil(7000)
    expectBetween(network.meshOf(7).length, 5, 12)
    expect(network.meshOf(7).filter((peer) => before.includes(peer))).toEqual([])
    network.publish(0, 'm')
    network.runUntil(10_000)
    expect(network.missedDeliveries).toBe(0)
    expect(network.reported('penalized')).toEqual([])
  })

  test('each topic has its own mesh', () => {
    const network = new GossipSubNetwork({
      options: (node) => ({ topics: node % 2 === 0 ? ['even', 'all'] : ['all'] }),
    }).runUntil(5000)
    network.nodes.forEach((_, node) => {
      expectBetween(network.meshOf(node, 'all').length, 5, 12)
      expect(network.meshOf(node, 'even').every((peer) => peer % 2 === 0 && node % 2 === 0)).toBe(true)
    })
    network.publish(2, 'e', 'even')
    network.runUntil(8000)
    expect(network.missedDeliveries).toBe(30)
  })
})

describe('selectPeersToKeep', () => {
  const member = fc.record({ score: fc.integer({ min: 0, max: 5 }), outbound: fc.boolean() })
  const quotas = fc
    .record({ d: fc.integer({ min: 2, max: 8 }), dScore: fc.nat(8), dOut: fc.nat(4) })
    .map(({ d, dScore, dOut }) => ({ d, dScore: Math.min(dScore, d), dOut: Math.min(dOut, Math.floor(d / 2)) }))

  test('keeps D peers, with D_out outbound ones if available, and the D_score best ones if D_out is 0', async () => {
    await fc.assert(
      fc.property(fc.array(member, { minLength: 8, maxLength: 30 }), quotas, fc.nat(), (members, quota, seed) => {
        const chosen = choose(members, quota, seed)
        expect(new Set(chosen).size).toBe(quota.d)
        const dialed = members.filter(({ outbound }) => outbound).length
        const kept = chosen.filter((index) => members[index]!.outbound).length
        expect(kept).toBeGreaterThanOrEqual(Math.min(quota.dOut, dialed))

        const best = members.map(({ score }) => score).sort((a, b) => b - a)
        const scores = choose(members, { ...quota, dOut: 0 }, seed).map((index) => members[index]!.score)
        expect(scores.sort((a, b) => b - a).slice(0, quota.dScore)).toEqual(best.slice(0, quota.dScore))
      }),
      cases(300),
    )
  })

  test("selectPeersToKeep() fills the slots that aren't reserved for the highest-scoring peers at random", () => {
    const members = [9, 8, 7, 6, 5, 4, 3, 2, 1, 0].map((score) => ({ score, outbound: false }))
    const counts = new Array<number>(10).fill(0)
    for (let seed = 0; seed < 900; seed++) {
      for (const index of choose(members, { d: 6, dScore: 4, dOut: 0 }, seed)) counts[index]!++
    }
    expect(counts.slice(0, 4)).toEqual([900, 900, 900, 900])
    // Each of the six peers has a 2 in 6 chance of being kept, so we expect 300 picks per peer with a standard
    // deviation of 14.
    for (const count of counts.slice(4)) expect(Math.abs(count - 300)).toBeLessThan(4 * 14.2)
  })

  test('breaks ties at random rather than by input order', () => {
    const members = Array.from({ length: 10 }, () => ({ score: 0, outbound: false }))
    const counts = new Array<number>(10).fill(0)
    for (let seed = 0; seed < 900; seed++) {
      for (const index of choose(members, { d: 4, dScore: 4, dOut: 0 }, seed)) counts[index]!++
    }
    for (const count of counts) expect(Math.abs(count - 360)).toBeLessThan(4 * 14.7)
  })

  test('selectPeersToKeep() makes room for outbound peers by evicting randomly chosen peers first, then the lowest-scoring peers', () => {
    const members = [9, 8, 7, 6, 0, 0, 0, 0].map((score, i) => ({ score, outbound: i >= 6 }))
    for (let seed = 0; seed < 20; seed++) {
      const chosen = choose(members, { d: 4, dScore: 3, dOut: 2 }, seed)
      expect(chosen.toSorted((a, b) => a - b)).toEqual([0, 1, 6, 7])
    }
  })

  function choose(
    members: readonly { readonly score: number; readonly outbound: boolean }[],
    quota: { readonly d: number; readonly dScore: number; readonly dOut: number },
    seed: number,
  ): number[] {
    return selectPeersToKeep(
      deriveStream(seed, 'survivors'),
      members.map((_, index) => addressOf(index)),
      quota,
      (peer) => members[peer]!.score,
      (peer) => members[peer]!.outbound,
    )
  }
})

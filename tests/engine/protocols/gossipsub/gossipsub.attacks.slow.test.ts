import { partition, star, topologyFromEdges } from '@peerlab/engine'
import { type GossipSubOptions, type Scoring } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { expectBetween } from '../../../support/expect-between.ts'
import { addressOf, GossipSubNetwork } from '../../../support/gossipsub.ts'
import { proposedBlockScoring, proposedScoring } from '../../../support/proposed-scoring.ts'

const scoring: Scoring = proposedScoring({ news: proposedBlockScoring })

describe('a spammer', () => {
  const validate: GossipSubOptions['validate'] = (_topic, payload) => (payload === 'spam' ? 'reject' : 'accept')

  test("a spammer's score drops with each invalid message until the spammer is pruned and graylisted", () => {
    const steady = { ...scoring, decayInterval: 3_600_000 }
    const network = new GossipSubNetwork({
      options: { scoring: steady, validate },
      otherNodes: [0],
    })
    network.runUntil(5000)
    const victim = network.simulation.topology.neighbors(0)[0]!
    network.inject(0, victim, { type: 'graft', number: 2, topic: 'news' })
    expect(network.runUntil(5500).meshOf(victim)).toContain(0)
    const scores: number[] = []
    for (let i = 0; i < 25; i++) {
      network.inject(0, victim, { type: 'publish', topic: 'news', id: `spam ${i}`, payload: 'spam' })
      network.runUntil(5600 + i * 100)
      scores.push(network.node(victim).scoreOf(addressOf(0)))
    }
    network.runUntil(9500)
    expect(network.meshOf(victim)).not.toContain(0)
    const graylistedFrom = scores.findIndex((score) => score < -16_000)
    // The penalty for n invalid messages, 0.5 · 99 · n², exceeds 16,000 at n = 18, after which the victim ignores the
    // peer.
    expect(scores.slice(0, 18)).toEqual(Array.from({ length: 18 }, (_, i) => 0.5 * -99 * (i + 1) ** 2))
    expect(graylistedFrom).toBe(17)
    expect(new Set(scores.slice(17)).size).toBe(1)
    expect(network.reported('graylisted', victim).length).toBe(scores.length - 18)
    expect(network.reported('refused', victim).length).toBe(18)
  })

  test('every peer that sends an invalid message is penalized for each copy', () => {
    const topology = star(3)
    const steady = { ...scoring, decayInterval: 3_600_000 }
    const options = { scoring: steady, validate }
    const network = new GossipSubNetwork({ topology, options, otherNodes: [1, 2] }).runUntil(1500)
    for (const node of [1, 1, 1, 2]) {
      network.inject(node, 0, { type: 'publish', topic: 'news', id: 'spam', payload: 'spam' })
    }
    network.runUntil(1900)
    expect(network.node(0).scoreOf(addressOf(1))).toBe(0.5 * -99 * 9)
    expect(network.node(0).scoreOf(addressOf(2))).toBe(0.5 * -99)
  })

  test('a spammer is never grafted while its score is negative, unlike peers with positive scores', () => {
    const network = new GossipSubNetwork({
      topology: star(30),
      options: (node) =>
        node === 0 ? { scoring: { ...scoring, applicationScore: (peer) => (peer <= 10 ? -1 : 1) } } : {},
    })
    for (let time = 1000; time <= 100_000; time += 1000) {
      expect(Math.min(99, ...network.runUntil(time).meshOf(0))).toBeGreaterThan(10)
    }
    expect(network.sentOf('graft').filter(({ from, to }) => from === 0 && to <= 10)).toEqual([])
    expectBetween(network.meshOf(0).length, 5, 12)
  })
})

test('a GRAFT during the backoff gets a double penalty within 10 seconds of the PRUNE, and a single penalty after that', () => {
  const topology = topologyFromEdges(2, [[0, 1]])
  const network = new GossipSubNetwork({ topology, options: { scoring }, otherNodes: [1] })
  network.runUntil(2000)
  network.inject(1, 0, { type: 'prune', number: 2, topic: 'news', backoff: 60_000, peers: [] })
  network.runUntil(3000)
  network.inject(1, 0, { type: 'graft', number: 3, topic: 'news' })
  network.runUntil(20_000)
  network.inject(1, 0, { type: 'graft', number: 4, topic: 'news' })
  network.runUntil(21_000)
  expect(network.reported('penalized').map(({ detail }) => detail)).toEqual([
    { peer: 1, times: 2, reason: 'early graft' },
    { peer: 1, times: 1, reason: 'early graft' },
  ])
  expect(network.node(0).scoreOf(addressOf(1))).toBeLessThan(0)
  expect(network.meshOf(0)).toEqual([])
})

describe("a peer's score in a running network", () => {
  /** Scoring parameters that give extra weight to time in the mesh and to mesh delivery failures. */
  const meshTimeScoring: Scoring = {
    ...scoring,
    topics: {
      news: {
        ...proposedBlockScoring,
        topicWeight: 1,
        timeInMeshWeight: 1,
        timeInMeshQuantum: 1000,
        meshMessageDeliveriesActivation: 1000,
        meshMessageDeliveriesWeight: -0.001,
        meshMessageDeliveriesThreshold: 10,
        meshFailurePenaltyWeight: -1,
      },
    },
    decayInterval: 1000,
  }

  test("a peer's score rises while the peer is in the mesh and stays at 0 outside the mesh", () => {
    const network = new GossipSubNetwork({ options: { scoring: meshTimeScoring } }).runUntil(12_000)
    const mesh = network.meshOf(0)
    for (const peer of network.simulation.topology.neighbors(0)) {
      const score = network.node(0).scoreOf(addressOf(peer))
      if (mesh.includes(peer)) expect(score).toBeGreaterThan(5)
      else expect(score).toBe(0)
    }
  })

  test("a peer's score drops by the mesh failure penalty when the peer leaves the mesh", () => {
    const network = new GossipSubNetwork({ topology: star(2), options: { scoring: meshTimeScoring } }).runUntil(12_500)
    network.inject(1, 0, { type: 'prune', number: 99_000_000, topic: 'news', backoff: 0, peers: [] })
    network.runUntil(12_600)
    expect(network.node(0).scoreOf(addressOf(1))).toBe(-100)
  })

  test('when a peer with a positive score restarts, its score resets to 0 without a mesh failure penalty', () => {
    const network = new GossipSubNetwork({ topology: star(2), options: { scoring: meshTimeScoring } }).runUntil(12_500)
    expect(network.node(0).scoreOf(addressOf(1))).toBeGreaterThan(5)
    network.simulation.crash(1)
    network.simulation.restart(1)
    network.runUntil(12_700)
    expect(network.node(0).scoreOf(addressOf(1))).toBe(0)
  })

  test('a peer that sends the same message several times gets credit for only one delivery', () => {
    const network = new GossipSubNetwork({
      topology: star(4),
      options: { scoring: meshTimeScoring, timing: 'rounds' },
      otherNodes: [1, 2, 3],
      minLatency: 10,
      maxLatency: 10,
    }).runUntil(3500)
    expect(network.meshOf(0).length).toBe(3)
    for (const node of [1, 2, 2, 2]) {
      network.inject(node, 0, { type: 'publish', topic: 'news', id: 'm', payload: 1 })
    }
    network.runUntil(3600)
    const [first, often, never] = [1, 2, 3].map((node) => network.node(0).scoreOf(addressOf(node)))
    // Node 1 also gets credit for the first delivery, which has a weight of 1.
    expect(often! - never!).toBeCloseTo(0.001 * (10 ** 2 - 9 ** 2), 10)
    expect(first! - often!).toBeCloseTo(1, 10)
  })
})

describe('gossip', () => {
  const options: GossipSubOptions = { scoring, timing: 'rounds' }
  const withStubPeer = () => new GossipSubNetwork({ topology: star(2), options, otherNodes: [1] }).runUntil(2500)

  test('a peer is penalized if it announces a message that never arrives', () => {
    const network = withStubPeer()
    network.inject(1, 0, { type: 'ihave', topic: 'news', ids: ['a', 'b', 'c'] })
    expect(network.runUntil(5000).reported('penalized')).toEqual([])
    network.runUntil(7500)
    expect(network.reported('penalized').map(({ detail }) => detail)).toEqual([
      { peer: 1, times: 1, reason: 'broken promise' },
    ])
    expect(network.node(0).scoreOf(addressOf(1))).toBe(-99)
  })

  test("doesn't penalize the announcing peer if another peer delivers the message", () => {
    const topology = star(3)
    const network = new GossipSubNetwork({ topology, options, otherNodes: [1, 2] }).runUntil(2500)
    network.inject(1, 0, { type: 'ihave', topic: 'news', ids: ['a'] })
    network.runUntil(3000)
    network.inject(2, 0, { type: 'publish', topic: 'news', id: 'a', payload: 1 })
    expect(network.runUntil(10_000).reported('penalized')).toEqual([])
  })

  test('requests at most 5000 IDs and processes at most 10 IHAVEs per peer per heartbeat', () => {
    const ids = (from: number, count: number): string[] => Array.from({ length: count }, (_, i) => `m${from + i}`)
    const requestedCounts = (network: GossipSubNetwork): number[] =>
      network.sentOf('iwant').map(({ message }) => message.ids.length)
    const many = withStubPeer()
    for (let i = 0; i < 3; i++) many.inject(1, 0, { type: 'ihave', topic: 'news', ids: ids(i * 3000, 3000) })
    expect(requestedCounts(many.runUntil(2900))).toEqual([3000, 2000])
    many.runUntil(3100)
    many.inject(1, 0, { type: 'ihave', topic: 'news', ids: ids(0, 10) })
    expect(requestedCounts(many.runUntil(3500))).toEqual([3000, 2000, 10])
    const often = withStubPeer()
    for (let i = 0; i < 15; i++) often.inject(1, 0, { type: 'ihave', topic: 'news', ids: [`m${i}`] })
    expect(requestedCounts(often.runUntil(2900)).length).toBe(10)
  })

  test('requests an ID once even if an IHAVE repeats it', () => {
    const network = withStubPeer()
    network.inject(1, 0, { type: 'ihave', topic: 'news', ids: ['a', 'a', 'b', 'a'] })
    network.runUntil(2900)
    expect(network.sentOf('iwant').map(({ message }) => message.ids.toSorted())).toEqual([['a', 'b']])
  })

  test("a node answers a peer's IWANT requests for the same message at most three times", () => {
    const network = withStubPeer()
    network.publish(0, 'm')
    for (let i = 0; i < 6; i++) network.inject(1, 0, { type: 'iwant', ids: ['m', 'unknown', 'm'] })
    network.runUntil(2900)
    expect(network.sentOf('publish').filter(({ from }) => from === 0).length).toBe(1 + 3)
  })

  test('gossip is neither sent to nor accepted from a peer whose score is below the gossip threshold', () => {
    const bad: Scoring = { ...scoring, applicationScore: (peer) => (peer === 1 ? -5000 : 0) }
    const network = new GossipSubNetwork({
      topology: star(3),
      options: { ...options, scoring: bad, floodPublish: false },
      otherNodes: [1],
    }).runUntil(2500)
    network.publish(0, 'm')
    network.inject(1, 0, { type: 'ihave', topic: 'news', ids: ['a'] })
    network.inject(1, 0, { type: 'iwant', ids: ['m'] })
    network.runUntil(10_000)
    expect(network.sentOf('iwant').filter(({ from }) => from === 0)).toEqual([])
    expect(
      [...network.sentOf('ihave'), ...network.sentOf('publish')].filter(({ from, to }) => from === 0 && to === 1),
    ).toEqual([])
  })
})

describe('published messages', () => {
  test('flood publishing skips peers whose score is below the publish threshold', () => {
    const bad: Scoring = { ...scoring, applicationScore: (peer) => (peer === 1 ? -9000 : 0) }
    const network = new GossipSubNetwork({ topology: star(4), options: { scoring: bad } }).runUntil(5000)
    network.publish(0, 'm')
    expect(network.sentOf('publish').map(({ to }) => to)).toEqual([2, 3])
  })

  test('publishing skips fanout peers whose score is or falls below the publish threshold', () => {
    let appScore = 0
    const scores: Scoring = { ...scoring, applicationScore: (peer) => (peer === 1 ? -9000 : peer === 2 ? appScore : 0) }
    const network = new GossipSubNetwork({
      topology: star(4),
      options: (node) => (node === 0 ? { topics: [], floodPublish: false, scoring: scores } : {}),
    }).runUntil(5000)
    network.publish(0, 'm')
    const fanout = network.node(0).fanoutOf('news')
    expect(fanout.toSorted((a, b) => a - b)).toEqual([2, 3])
    appScore = -9000
    network.runUntil(7000)
    expect(network.node(0).fanoutOf('news')).toEqual([3])
  })
})

describe('peer exchange', () => {
  /** Makes the hub of a star leave the topic, so node 1 can reach the other leaves only through peer exchange. */
  function pruned(acceptPx: number, peerExchange: boolean, appScore = 0): GossipSubNetwork {
    const own: Scoring = {
      ...scoring,
      thresholds: { ...scoring.thresholds, acceptPx },
      applicationScore: (peer) => (peer === 0 ? 50 : 0),
    }
    const atHub: Scoring = { ...scoring, applicationScore: (peer) => (peer === 1 ? appScore : peer === 5 ? -1 : 0) }
    const network = new GossipSubNetwork({
      topology: star(10),
      options: (node) => (node === 0 ? { scoring: atHub, peerExchange } : { scoring: own }),
    }).runUntil(3000)
    network.command(0, { type: 'unsubscribe', topic: 'news' })
    return network.runUntil(12_000)
  }

  test("a pruned node builds a mesh from the peers suggested in the PRUNE if the sender's score is at least acceptPx", () => {
    const network = pruned(50, true)
    expectBetween(network.meshOf(1).length, 5, 12)
    network.publish(1, 'm')
    network.runUntil(15_000)
    // The message doesn't reach node 0, which has left the topic, or node 5, which peer exchange never suggested.
    expect(network.missedDeliveries).toBe(2)
  })

  test("peer exchange is ignored if the sender's score is below acceptPx", () => {
    const network = pruned(51, true)
    expect(network.sentOf('prune').some(({ message }) => message.peers.length > 0)).toBe(true)
    expect(network.meshOf(1)).toEqual([])
  })

  test('a PRUNE suggests no peers if peer exchange is disabled, and peers with negative scores neither get nor appear in suggestions', () => {
    expect(
      pruned(50, false)
        .sentOf('prune')
        .flatMap(({ message }) => message.peers),
    ).toEqual([])
    const network = pruned(50, true, -1)
    const suggestions = network.sentOf('prune').map(({ to, message }) => ({ to, peers: message.peers }))
    expect(suggestions.filter(({ to, peers }) => to === 1 && peers.length > 0)).toEqual([])
    expect(suggestions.some(({ to, peers }) => to === 2 && peers.length > 0)).toBe(true)
    expect(
      suggestions.filter(({ to, peers }) => peers.includes(addressOf(5)) || peers.includes(addressOf(to))),
    ).toEqual([])
  })

  test('a node dials at most 16 of the fake addresses that a high-scoring attacker suggests', () => {
    const network = new GossipSubNetwork({ topology: star(2), otherNodes: [1] }).runUntil(2000)
    const peers = Array.from({ length: 500 }, (_, i) => addressOf(1000 + i))
    network.inject(1, 0, { type: 'prune', number: 9_000_000, topic: 'news', backoff: 1000, peers })
    let dialed = new Set<string>()
    network.simulation.observe({
      onDrop: (_time, from, _to, message) => {
        if (from === 0) dialed = dialed.add(JSON.stringify(message))
      },
    })
    network.runUntil(120_000)
    expect(dialed.size).toBe(16)
    expect(network.reported('disconnected').length).toBe(16)
    expect(network.runUntil(200_000).reported('disconnected').length).toBe(16)
  })
})

describe('opportunistic grafting', () => {
  test('grafts no peer whose score is at or below the median', () => {
    const own: Scoring = { ...scoring, topics: {}, applicationScore: () => 1 }
    const network = new GossipSubNetwork({
      topology: star(30),
      options: { scoring: own },
      otherNodes: Array.from({ length: 29 }, (_, i) => 1 + i),
    })
    expect(network.runUntil(65_000).meshOf(0).length).toBe(6)
  })

  test('grafts two higher-scoring peers per minute while the median score is too low', () => {
    const better = (peer: number): boolean => peer > 20
    const own: Scoring = { ...scoring, applicationScore: (peer) => (better(peer) ? 10 : 1) }
    const network = new GossipSubNetwork({
      topology: star(30),
      options: (node) => (node === 0 ? { scoring: own, dHigh: 29, timing: 'rounds' } : { timing: 'rounds' }),
      otherNodes: Array.from({ length: 9 }, (_, i) => 21 + i),
    })
    // Nodes 21 to 29 never send GRAFT, and they subscribe only after the mesh has filled.
    const undo = network.simulation.addRule(partition([21, 22, 23, 24, 25, 26, 27, 28, 29]))
    network.runUntil(50_500)
    undo()
    for (let node = 21; node < 30; node++) {
      network.inject(node, 0, { type: 'subscribe', number: 50_000_000, born: 50_000_000, topics: ['news'] })
    }
    network.runUntil(59_500)
    expect(network.meshOf(0).filter(better)).toEqual([])
    network.runUntil(60_500)
    expect(network.meshOf(0).filter(better).length).toBe(2)
    network.runUntil(119_500)
    expect(network.meshOf(0).filter(better).length).toBe(2)
    network.runUntil(120_500)
    expect(network.meshOf(0).filter(better).length).toBe(4)
  })
})

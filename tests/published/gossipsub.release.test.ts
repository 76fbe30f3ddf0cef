/**
 * Sources: libp2p/specs (gossipsub v1.0 and v1.1), the go-libp2p-pubsub defaults, and ethereum/consensus-specs (phase
 * 0, "The gossip domain").
 */
import { Simulation, star, uniformLatency, type Address } from '@peerlab/engine'
import { ethereumGossipSub, GossipSub, gossipSubDefaults, type GossipSubMessage } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { expectExact, expectPublished, seeds } from './results.ts'
import { proposedBlockScoring, proposedScoring } from '../support/proposed-scoring.ts'

test('the defaults match GossipSub v1.1 and go-libp2p-pubsub', () => {
  expectExact({ quantity: 'GossipSub v1.1: parameters', source: 'libp2p/specs, go-libp2p-pubsub' }, gossipSubDefaults, {
    d: 6,
    dLow: 5,
    dHigh: 12,
    dScore: 4,
    dOut: 2,
    dLazy: 6,
    gossipFactor: 0.25,
    historyLength: 5,
    historyGossip: 3,
    heartbeatInterval: 1000,
    fanoutTtl: 60_000,
    pruneBackoff: 60_000,
    maxIHaveLength: 5000,
    seenTtl: 120_000,
  })
  const { d, dLow, dOut } = gossipSubDefaults
  expect(dOut < dLow && dOut <= d / 2).toBe(true)
})

test('the Ethereum preset matches the consensus specs', () => {
  expectExact(
    { quantity: 'GossipSub in Ethereum: parameters', source: 'ethereum/consensus-specs' },
    ethereumGossipSub,
    {
      d: 8,
      dLow: 6,
      dHigh: 12,
      dLazy: 6,
      heartbeatInterval: 700,
      historyLength: 6,
      historyGossip: 3,
      fanoutTtl: 60_000,
      seenTtl: 2 * 32 * 12_000,
    },
  )
})

/** Returns the fraction of non-mesh peers that never get an IHAVE for the hub's message. */
function shareWithoutIHave(seed: number): number {
  // Use 400 non-mesh peers so that a quarter of them is a whole number.
  const size = 1 + 6 + 400
  let hub: GossipSub | undefined
  const ihaveRecipients = new Set<number>()
  const simulation = new Simulation({
    seed,
    topology: star(size),
    latency: uniformLatency(20, 80),
    protocol: (host, node) => {
      const protocol = new GossipSub(host, { floodPublish: false })
      if (node === 0) hub = protocol
      return protocol
    },
  })
  simulation.runUntil(20_000)
  simulation.observe({
    onSend: (_time, from, to, message) => {
      if (from === 0 && message.type === 'ihave') ihaveRecipients.add(to)
    },
  })
  const mesh = hub!.meshOf('news').length
  simulation.command(0, { type: 'publish', id: 'm', payload: seed })
  simulation.runUntil(30_000)
  return 1 - ihaveRecipients.size / (size - 1 - mesh)
}

test('with a gossip factor of 1/4, a peer gets no IHAVE in three rounds with probability (3/4)³ (v1.1)', () => {
  const quantity = 'GossipSub: no IHAVE in three rounds'
  expectPublished(
    { quantity, source: 'libp2p/specs, gossipsub v1.1', published: 27 / 64, tolerance: 0.01 },
    seeds(200, 25).map(shareWithoutIHave),
  )
})

test('a first-delivery counter of 120 becomes 116.4 with a decay factor of 0.97 (the 110.4 in the v1.1 spec is a typo)', () => {
  // Score only P2 (first message deliveries), with a weight of 1.
  const topic = {
    ...proposedBlockScoring,
    topicWeight: 1,
    timeInMeshWeight: 0,
    meshMessageDeliveriesWeight: 0,
    firstMessageDeliveriesDecay: 0.97,
    firstMessageDeliveriesCap: 1000,
  }
  const scoring = { ...proposedScoring({ news: topic }), topicScoreCap: 0, decayInterval: 1000 }
  let node: GossipSub | undefined
  const simulation = new Simulation({
    seed: 1,
    topology: star(2),
    protocol: (host, index) => {
      const protocol = new GossipSub(host, { scoring, timing: 'rounds' })
      if (index === 0) node = protocol
      return protocol
    },
  })
  simulation.runUntil(5100)
  for (let i = 0; i < 120; i++) {
    const message: GossipSubMessage = { type: 'publish', topic: 'news', id: `m${i}`, payload: i }
    simulation.inject(1, 0, message)
  }
  const peer = simulation.addresses.addressOf(1)
  const scoreAt = (time: number, of: Address): number => {
    simulation.runUntil(time)
    return node!.scoreOf(of)
  }
  expect(scoreAt(5900, peer)).toBe(120)
  expectPublished(
    {
      quantity: 'GossipSub: 120 first deliveries after one decay of 0.97',
      source: 'libp2p/specs, gossipsub v1.1',
      published: 116.4,
      tolerance: 1e-10,
    },
    [scoreAt(6100, peer)],
  )
})

import type { Host } from '@peerlab/engine'
import { type Scoring, type TopicScoring } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { PeerScore } from '../../../../engine/protocols/gossipsub/peer-score.ts'
import { decayed } from '../../../../engine/protocols/gossipsub/topic-counters.ts'
import { addressOf } from '../../../support/gossipsub.ts'
import { proposedBlockScoring, proposedScoring } from '../../../support/proposed-scoring.ts'

const peer = addressOf(7)

/** Small weights keep the expected scores easy to verify. */
const topic: TopicScoring = {
  topicWeight: 0.5,
  timeInMeshWeight: 2,
  timeInMeshQuantum: 1000,
  timeInMeshCap: 10,
  firstMessageDeliveriesWeight: 3,
  firstMessageDeliveriesDecay: 0.5,
  firstMessageDeliveriesCap: 4,
  meshMessageDeliveriesWeight: -1,
  meshMessageDeliveriesDecay: 0.5,
  meshMessageDeliveriesCap: 8,
  meshMessageDeliveriesThreshold: 6,
  meshMessageDeliveriesWindow: 10,
  meshMessageDeliveriesActivation: 3000,
  meshFailurePenaltyWeight: -2,
  meshFailurePenaltyDecay: 0.5,
  invalidMessageDeliveriesWeight: -7,
  invalidMessageDeliveriesDecay: 0.5,
}

const scoring: Scoring = {
  thresholds: { gossip: -10, publish: -20, graylist: -30, acceptPx: 5, opportunisticGraft: 1 },
  topics: { news: topic },
  topicScoreCap: 0,
  applicationWeight: 1,
  ipColocationWeight: -5,
  ipColocationThreshold: 2,
  behaviourPenaltyWeight: -11,
  behaviourPenaltyThreshold: 0,
  behaviourPenaltyDecay: 0.5,
  decayInterval: 1000,
  decayToZero: 0.1,
  retainScore: 60_000,
}

/** Creates a PeerScore with a manually controlled clock. */
function scored(changes: Partial<Scoring> = {}, topicChanges: Partial<TopicScoring> = {}) {
  const clock = { now: 0, report: () => undefined }
  const topics = { news: { ...topic, ...topicChanges } }
  const score = new PeerScore(clock as unknown as Host, { ...scoring, topics, ...changes })
  score.connect(peer)
  return { score, clock, counters: score.in('news', peer)!, value: () => score.of(peer) }
}

describe('P1 (time in mesh)', () => {
  const noPenalties = { meshMessageDeliveriesWeight: 0, meshFailurePenaltyWeight: 0 }

  test("P1 counts a peer's time in the mesh in whole intervals, up to the cap, and updates only when scores decay", () => {
    const { clock, score, counters, value } = scored({}, noPenalties)
    counters.graft(0)
    clock.now = 4900
    expect(value()).toBe(0)
    score.decay()
    expect(value()).toBe(0.5 * 2 * 4)
    clock.now = 50_000
    score.decay()
    expect(value()).toBe(0.5 * 2 * 10)
  })

  test('P1 is 0 outside the mesh and restarts with each graft', () => {
    const { clock, score, counters, value } = scored({}, noPenalties)
    counters.graft(0)
    clock.now = 5000
    score.decay()
    counters.prune()
    expect(value()).toBe(0)
    counters.graft(5000)
    clock.now = 6000
    score.decay()
    expect(value()).toBe(0.5 * 2)
  })
})

test('P2 counts first message deliveries up to the cap and decays over time', () => {
  const { score, counters, value } = scored()
  for (const expected of [1, 2, 3, 4, 4]) {
    counters.deliverFirst()
    expect(value()).toBe(0.5 * 3 * expected)
  }
  score.decay()
  expect(value()).toBe(0.5 * 3 * 2)
})

describe('P3 (mesh message deliveries)', () => {
  const quiet = { timeInMeshWeight: 0, firstMessageDeliveriesWeight: 0 }

  test('P3 is the square of the mesh delivery deficit once the activation time has passed', () => {
    const { clock, score, counters, value } = scored({}, quiet)
    counters.graft(0)
    counters.deliverFirst()
    counters.deliverFirst()
    clock.now = 3000
    score.decay()
    expect(value()).toBe(0)
    clock.now = 3001
    score.decay()
    // The count of two deliveries is halved by each of the two decay steps.
    expect(value()).toBe(0.5 * -1 * (6 - 0.5) ** 2)
  })

  test('a duplicate message counts toward P3 only if a mesh peer delivers it within the delivery window', () => {
    const { clock, score, counters, value } = scored({}, quiet)
    counters.deliverDuplicate(0)
    counters.graft(0)
    counters.deliverDuplicate(10)
    counters.deliverDuplicate(11)
    clock.now = 4000
    score.decay()
    // The count of one delivery is halved by one decay step.
    expect(value()).toBe(0.5 * -1 * (6 - 0.5) ** 2)
  })

  test('P3 caps the delivery count and is 0 once the delivery threshold is met', () => {
    const { clock, score, counters, value } = scored({}, quiet)
    counters.graft(0)
    for (let i = 0; i < 20; i++) counters.deliverFirst()
    clock.now = 4000
    score.decay()
    // The delivery count is capped at 8 and then decays to 4.
    expect(value()).toBe(0.5 * -1 * (6 - 4) ** 2)
    counters.deliverFirst()
    counters.deliverFirst()
    expect(value()).toBe(0)
  })

  test('a delivery deficit becomes a decaying P3b penalty when the peer leaves the mesh', () => {
    const { clock, score, counters, value } = scored({}, quiet)
    counters.graft(0)
    clock.now = 4000
    score.decay()
    expect(value()).toBe(0.5 * -1 * 36)
    counters.prune()
    expect(value()).toBe(0.5 * -2 * 36)
    score.decay()
    expect(value()).toBe(0.5 * -2 * 18)
  })

  test('adds no P3b penalty if the peer leaves before the activation time', () => {
    const { clock, score, counters, value } = scored({}, quiet)
    counters.graft(0)
    clock.now = 2000
    score.decay()
    counters.prune()
    expect(value()).toBe(0)
  })
})

test('P4 is the square of the invalid message count', () => {
  const { score, counters, value } = scored()
  for (const count of [1, 2, 3]) {
    counters.deliverInvalid()
    expect(value()).toBe(0.5 * -7 * count * count)
  }
  score.decay()
  expect(value()).toBe(0.5 * -7 * 1.5 * 1.5)
})

describe('P5, P6, and P7', () => {
  test('P5 is the weighted application score', () => {
    expect(scored({ applicationWeight: 4, applicationScore: () => -2.5 }).value()).toBe(-10)
  })

  test('the IP colocation penalty (P6) is the square of the number of peers at one IP address in excess of the threshold', () => {
    const { score, value } = scored({ ipOf: (address) => (address < 10 ? '192.0.2.1' : '192.0.2.2') })
    for (const [others, expected] of [
      [1, 0],
      [2, -5 * 1],
      [3, -5 * 4],
    ] as const) {
      score.connect(addressOf(others))
      expect(value()).toBe(expected)
    }
    score.connect(addressOf(20))
    expect(value()).toBe(-5 * 4)
    expect(score.of(addressOf(20))).toBe(0)
  })

  test('the IP colocation penalty (P6) falls only after the retained scores of disconnected peers expire', () => {
    const { score, clock, value } = scored({ ipOf: () => '192.0.2.1' })
    for (const other of [1, 2, 3]) score.connect(addressOf(other))
    expect(value()).toBe(-5 * 4)
    for (const other of [1, 2, 3]) score.disconnect(addressOf(other))
    // Negative scores are retained, so the disconnected peers still count toward the IP address.
    expect(value()).toBe(-5 * 4)
    clock.now = 60_001
    score.decay()
    expect(value()).toBe(0)
    for (const other of [4, 5]) score.connect(addressOf(other))
    expect(value()).toBe(-5)
  })

  test('P7 is the square of the amount by which the behavior penalty count exceeds the threshold, and decays over time', () => {
    const { score, value } = scored()
    score.addPenalty(peer, 2, 'test')
    expect(value()).toBe(-11 * 4)
    score.decay()
    expect(value()).toBe(-11)
    const lenient = scored({ behaviourPenaltyThreshold: 6 })
    lenient.score.addPenalty(peer, 6, 'test')
    expect(lenient.value()).toBe(0)
    lenient.score.addPenalty(peer, 2, 'test')
    expect(lenient.value()).toBe(-11 * 4)
  })
})

describe('the score', () => {
  test('the weighted sum of the topic scores is capped before the other score components are added', () => {
    const topics = { news: topic, other: { ...topic, topicWeight: 2 } }
    const { score, counters, value } = scored({ topics, topicScoreCap: 10, applicationScore: () => 1 })
    counters.deliverFirst()
    score.in('other', peer)!.deliverFirst()
    expect(value()).toBe(0.5 * 3 + 2 * 3 + 1)
    counters.deliverFirst()
    score.in('other', peer)!.deliverFirst()
    expect(value()).toBe(10 + 1)
    // The cap on the topic scores is only an upper bound.
    for (let i = 0; i < 5; i++) counters.deliverInvalid()
    expect(value()).toBe(0.5 * 6 + 2 * 6 - 0.5 * 7 * 25 + 1)
  })

  test("matches Ethereum's weights for time in mesh, first deliveries, and an invalid message", () => {
    const ethereum = proposedScoring({ news: proposedBlockScoring })
    const { clock, score, counters, value } = scored({ ...ethereum })
    counters.graft(0)
    clock.now = 1_800_000
    score.decay()
    counters.deliverFirst()
    counters.deliverFirst()
    expect(value()).toBeCloseTo(0.5 * (0.0324 * 150 + 2), 10)
    counters.deliverInvalid()
    expect(value()).toBeCloseTo(0.5 * (0.0324 * 150 + 2 - 99), 10)
  })

  test('the score is 0 for an unknown peer, for an unscored topic, and when scoring is disabled', () => {
    const { score } = scored()
    expect(score.of(addressOf(99))).toBe(0)
    for (const name of ['sports', 'constructor', '__proto__']) expect(score.in(name, peer)).toBeUndefined()
    const none = new PeerScore({ now: 0, report: () => undefined } as unknown as Host, undefined)
    none.connect(peer)
    none.addPenalty(peer, 5, 'test')
    expect(none.of(peer)).toBe(0)
  })

  test("a misbehaving peer's score is retained without decay for retainScore after the peer disconnects", () => {
    const { clock, score, counters, value } = scored()
    counters.deliverFirst()
    counters.deliverInvalid()
    score.disconnect(peer)
    // Disconnecting clears the reward but keeps the penalty.
    expect(value()).toBe(0.5 * -7)
    clock.now = 60_000
    score.decay()
    expect(value()).toBe(0.5 * -7)
    score.connect(peer)
    expect(value()).toBe(0.5 * -7)
    score.disconnect(peer)
    clock.now = 120_001
    score.decay()
    score.connect(peer)
    expect(value()).toBe(0)
  })

  test('a positive score is discarded when the peer disconnects', () => {
    const { score, counters, value } = scored()
    counters.deliverFirst()
    expect(value()).toBeGreaterThan(0)
    score.disconnect(peer)
    score.connect(peer)
    expect(value()).toBe(0)
  })
})

test('decayed() multiplies a value by the decay factor and rounds the result to 0 if it is below the threshold', () => {
  expect(decayed(10, 0.5, 0.1)).toBe(5)
  expect(decayed(0.3, 0.5, 0.1)).toBe(0.15)
  expect(decayed(0.15, 0.5, 0.1)).toBe(0)
})

describe('invalid scoring parameters', () => {
  test.each([
    ['a positive penalty weight', { behaviourPenaltyWeight: 1 }, 'behaviourPenaltyWeight is 1'],
    ['a negative reward weight', { applicationWeight: -1 }, 'applicationWeight is -1'],
    ['a decay factor above 1', { behaviourPenaltyDecay: 1.5 }, 'behaviourPenaltyDecay is 1.5'],
    ['a decay factor of 1', { behaviourPenaltyDecay: 1 }, 'behaviourPenaltyDecay is 1'],
    ['a decay factor of 0', { behaviourPenaltyDecay: 0 }, 'behaviourPenaltyDecay is 0'],
    [
      'a delivery cap below the threshold',
      { topics: { news: { ...topic, meshMessageDeliveriesCap: 1, meshMessageDeliveriesThreshold: 2 } } },
      'topics.news.meshMessageDeliveriesCap is 1',
    ],
    ['an IP colocation threshold of 0', { ipColocationThreshold: 0 }, 'ipColocationThreshold is 0'],
    [
      'a graylist threshold above the publish threshold',
      { thresholds: { ...scoring.thresholds, graylist: -5 } },
      'thresholds.graylist is -5',
    ],
    ['a positive gossip threshold', { thresholds: { ...scoring.thresholds, gossip: 1 } }, 'thresholds.gossip is 1'],
    [
      'a time-in-mesh quantum of 0',
      { topics: { news: { ...topic, timeInMeshQuantum: 0 } } },
      'topics.news.timeInMeshQuantum',
    ],
    [
      'a positive weight for invalid messages',
      { topics: { news: { ...topic, invalidMessageDeliveriesWeight: 1 } } },
      'topics.news.invalidMessageDeliveriesWeight is 1',
    ],
  ])('%s is rejected with an error that names the parameter', (_what, changes, expectedError) => {
    expect(() => scored(changes as Partial<Scoring>)).toThrow(expectedError)
  })
})

test("a reconnected peer's penalty decays as usual, instead of vanishing after retainScore", () => {
  const { clock, score, value } = scored()
  score.addPenalty(peer, 2, 'test')
  score.disconnect(peer)
  score.connect(peer)
  clock.now = 60_001
  score.decay()
  expect(value()).toBe(-11)
})

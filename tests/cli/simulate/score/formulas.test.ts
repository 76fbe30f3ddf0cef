/** The parameters are small numbers, so that each expected score can be checked against the spec's formulas by hand. */
import { describe, expect, test } from 'vitest'
import {
  brokenPromises,
  chargesDeficit,
  fadeTime,
  honestPeer,
  invalidMessages,
  lowestCounter,
  scoreAfter,
  slowPeer,
  tolerance,
  toModel,
  withholder,
  type ScoreModel,
} from '../../../../cli/simulate/score/formulas.ts'

const topic = {
  topicWeight: 2,
  timeInMeshWeight: 3,
  timeInMeshQuantum: 1500,
  timeInMeshCap: 10,
  firstMessageDeliveriesWeight: 5,
  firstMessageDeliveriesDecay: 0.75,
  firstMessageDeliveriesCap: 100,
  meshMessageDeliveriesWeight: -4,
  meshMessageDeliveriesDecay: 0.5,
  meshMessageDeliveriesCap: 100,
  meshMessageDeliveriesThreshold: 6,
  meshMessageDeliveriesWindow: 100,
  meshMessageDeliveriesActivation: 3000,
  meshFailurePenaltyWeight: -7,
  invalidMessageDeliveriesWeight: -8,
  invalidMessageDeliveriesDecay: 0.9,
}
const scoring = {
  decayInterval: 2000,
  decayToZero: 0.01,
  applicationWeight: 2,
  behaviourPenaltyWeight: -4,
  behaviourPenaltyThreshold: 2,
  behaviourPenaltyDecay: 0.75,
}

/** Each topic has 4 messages per decay interval, and every peer gets 10 points from the application (P5). */
function createModel(changesByTopic: Record<string, object>, params = {}): ScoreModel {
  const names = Object.keys(changesByTopic)
  const topics = Object.fromEntries(names.map((name) => [name, { ...topic, ...changesByTopic[name] }]))
  const rates = Object.fromEntries(names.map((name) => [name, 2]))
  return toModel({ scoring: { ...scoring, ...params, topics }, rates, applicationScore: 5 })
}

test.each([
  [{ meshMessageDeliveriesWeight: 0 }, true],
  [{ meshFailurePenaltyWeight: 0 }, true],
  [{ meshMessageDeliveriesWeight: 0, meshFailurePenaltyWeight: 0 }, false],
  [{ meshMessageDeliveriesThreshold: 0 }, false],
])('with %j, chargesDeficit() is %s', (changes, expected) => {
  expect(chargesDeficit({ ...topic, ...changes })).toBe(expected)
})

test.each([
  [{ messages: 4 }, 3, 2 + 1 + 0.5],
  [{ messages: 4, meshMessageDeliveriesCap: 5 }, 3, 2.5],
  [{ messages: 0.5 }, 5, 1 / 4 + 1 / 16],
  [{ messages: 0 }, 3, 0],
])('with %j, the delivery counter after %d halvings is %d', (changes, intervals, counter) => {
  expect(lowestCounter({ ...topic, ...changes }, intervals)).toBe(counter)
})

describe('an honest peer', () => {
  test('is scored at the first decay after P3 activates', () => {
    // At 4 s, it has been in the mesh for two quanta, and its counter is 3, which is 3 below the threshold.
    expect(honestPeer(createModel({ blocks: {} }))).toMatchObject({
      p1: 2 * 3 * 2,
      p3: 2 * -4 * 3 ** 2,
      p3b: 2 * -7 * 3 ** 2,
      total: 12 - 72 + 10,
    })
  })

  test('has no deficit if its counter just reaches the threshold', () => {
    expect(honestPeer(createModel({ blocks: { meshMessageDeliveriesThreshold: 3 } }))).toBeUndefined()
  })

  test.each([
    [3, 3],
    [3.1, 0],
  ])('with a decayToZero of %d, has a counter of %d', (decayToZero, counter) => {
    expect(honestPeer(createModel({ blocks: {} }, { decayToZero })).deficits).toMatchObject([{ counter }])
  })

  test.each([
    [-0.1, 3000, ['blocks']],
    [-40, 4000, ['votes', 'blocks']],
  ])("scores lowest, if a later topic's weight is %d, after %d ms", (weight, after, names) => {
    const votes = { meshMessageDeliveriesActivation: 4000, meshMessageDeliveriesWeight: weight }
    const worst = honestPeer(createModel({ votes, blocks: {}, easy: { meshMessageDeliveriesThreshold: 1 } }))
    expect(worst.after).toBe(after)
    expect(worst.deficits.map(({ name }) => name)).toEqual(names)
  })
})

describe('a slow peer', () => {
  test('is pruned at the shortest window that costs more than its rewards', () => {
    // The rewards are 3 × 12 + 10 = 46 points. Missing a window costs 8 × threshold² points.
    const model = createModel({
      wide: { meshMessageDeliveriesWindow: 1000, meshMessageDeliveriesThreshold: 1 },
      medium: { meshMessageDeliveriesWindow: 200, meshMessageDeliveriesThreshold: 3 },
      narrow: { meshMessageDeliveriesWindow: 30, meshMessageDeliveriesThreshold: 2 },
    })
    expect(slowPeer(model)).toEqual({ lag: 200, worstScore: 46 - 8 - 72 - 32 })
  })

  test.each([
    [-11, undefined],
    [-11.5, { lag: 100, worstScore: -1 }],
  ])('is pruned only below 0: 22 points of rewards and a weight of %d give %j', (weight, expected) => {
    const blocks = { meshMessageDeliveriesThreshold: 1, meshMessageDeliveriesWeight: weight }
    expect(slowPeer(createModel({ blocks }))).toEqual(expected)
  })
})

test('a withholder earns P1 on every topic, but P2 only on the others', () => {
  const model = createModel({ blocks: {}, votes: {}, capped: { firstMessageDeliveriesCap: 8 } })
  // Without a cap, the counter of first deliveries peaks at 4 / (1 − 0.75) = 16.
  expect(withholder(model, model.topics[0])).toEqual({
    cost: 2 * 4 * 6 ** 2,
    p1: 3 * (2 * 3 * 10),
    p2: 2 * 5 * 0.75 * (16 + 8),
    total: 180 + 180 + 10 - 288,
  })
})

test.each([
  [1, 10],
  [2, 10],
  [5, 10 - 4 * 3 ** 2],
])('with a threshold of 2, %d broken promises leave a score of %d', (offenses, score) => {
  expect(scoreAfter(createModel({}), brokenPromises(scoring), offenses)).toBe(score)
})

test("an invalid message is weighted by its topic, and is free if the topic isn't scored", () => {
  expect(scoreAfter(createModel({}), invalidMessages(topic), 1)).toBe(10 - 2 * 8)
  expect(scoreAfter(createModel({}), invalidMessages(undefined), 1)).toBe(10)
})

test.each([
  [
    { weight: -4, threshold: 2 },
    { counter: 5, burst: 6, interval: 1600 },
  ],
  [
    { weight: -36, threshold: 0 },
    { counter: 1, burst: 2, interval: 8000 },
  ],
  [
    { weight: -144, threshold: 0 },
    { counter: 0.5, burst: 1, interval: Infinity },
  ],
  [
    { weight: 0, threshold: 0 },
    { counter: Infinity, burst: Infinity, interval: 0 },
  ],
])('with 36 points to lose, the penalty %j tolerates %o', (penalty, expected) => {
  expect(tolerance(createModel({}), { ...penalty, decay: 0.75 }, -26)).toEqual(expected)
})

test.each([
  [1, 2000],
  [0.25, 4000],
  [0.24, 6000],
])('a counter that halves every 2 s fades to a share of %d in %d ms', (share, time) => {
  expect(fadeTime(scoring, 0.5, share)).toBe(time)
})

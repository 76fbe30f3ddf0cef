import { bitcoinMisbehaviour, PeerScores, type PeerScoreOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'

const second = 1000
const day = 86_400_000

describe('a score', () => {
  test('positive and negative scores decay once per interval and eventually reach 0', () => {
    const scores = new PeerScores({ decay: 0.5 })
    scores.penalize(1, 80, 0)
    scores.reward(2, 80, 0)
    expect(scores.of(1, 999)).toBe(-80)
    expect(scores.of(1, 1000)).toBe(-40)
    expect(scores.of(1, 2999)).toBe(-20)
    expect(scores.of(2, 2000)).toBe(20)
    expect(scores.of(1, 12 * second)).toEqual(-80 / 4096)
    expect(scores.of(1, 13 * second)).toBe(0)
  })

  test("a peer's score decays on fixed interval boundaries, regardless of when the penalty occurred", () => {
    const scores = new PeerScores({ decay: 0.5 })
    scores.penalize(1, 8, 10)
    scores.penalize(2, 8, 990)
    expect(scores.of(1, 1000)).toBe(-4)
    expect(scores.of(2, 1000)).toBe(-4)
  })

  test('a score is bit-for-bit identical regardless of when or how often it is read', async () => {
    const action = fc.record({ pause: fc.nat(5000), points: fc.nat(60), isGood: fc.boolean(), looks: fc.nat(3) })
    await fc.assert(
      fc.property(fc.array(action, { maxLength: 30, size: 'max' }), (actions) => {
        const watched = new PeerScores({ decay: 0.93 })
        const unwatched = new PeerScores({ decay: 0.93 })
        let now = 0
        for (const { pause, points, isGood, looks: reads } of actions) {
          for (let i = 1; i <= reads; i++) watched.of(1, now + (pause * i) / (reads + 1))
          now += pause
          for (const scores of [watched, unwatched]) scores[isGood ? 'reward' : 'penalize'](1, points, now)
        }
        expect(watched.of(1, now)).toBe(unwatched.of(1, now))
        expect(watched.isGraylisted(1, now)).toBe(unwatched.isGraylisted(1, now))
      }),
      cases(300),
    )
  })

  test('a score is capped, so a long history of good behavior cannot offset unlimited misbehavior', () => {
    const scores = new PeerScores({ cap: 50, decay: 1 })
    for (let i = 0; i < 1000; i++) scores.reward(1, 10, i)
    expect(scores.of(1, 1000)).toBe(50)
    expect(scores.penalize(1, 149, 1000)).toBe(false)
    expect(scores.penalize(1, 1, 1000)).toBe(true)
  })
})

describe('the graylist', () => {
  test("with countsOnGraylist, offenses committed while graylisted extend a peer's time on the graylist", () => {
    const out = [false, true].map((countsOnGraylist) => {
      const scores = new PeerScores({ decay: 0.5, graylistAt: -100, countsOnGraylist })
      expect(scores.penalize(1, 100, 0)).toBe(true)
      expect(scores.penalize(1, 700, 0)).toBe(false)
      return [1000, 2000, 3000, 4000].filter((now) => scores.isGraylisted(1, now)).length
    })
    expect(out).toEqual([0, 3])
  })

  test('a peer is graylisted when its score falls to the threshold, and is released when the score recovers', () => {
    const scores = new PeerScores({ decay: 0.5, graylistAt: -100 })
    expect(scores.penalize(1, 99, 0)).toBe(false)
    expect(scores.isGraylisted(1, 0)).toBe(false)
    expect(scores.penalize(1, 301, 0)).toBe(true)
    expect([0, 999, 1000, 1999, 2000, 3000].filter((now) => !scores.isGraylisted(1, now))).toEqual([3000])
  })

  test('the Bitcoin preset bans a peer for a day once the peer accumulates 100 penalty points, which never decay', () => {
    const scores = new PeerScores(bitcoinMisbehaviour)
    const verdicts = [0, 1, 2, 3, 4].map((weeks) => scores.penalize(1, 20, weeks * 7 * day))
    expect(verdicts).toEqual([false, false, false, false, true])
    const banned = 28 * day
    expect(scores.isGraylisted(1, banned + day - 1)).toBe(true)
    expect(scores.isGraylisted(1, banned + day)).toBe(false)
    expect(scores.of(1, banned + day)).toBe(0)
    scores.reward(1, 1000, banned + day)
    expect(scores.of(1, banned + day)).toBe(0)
  })

  test('ignores rewards and penalties during a fixed-length ban', () => {
    const scores = new PeerScores({ graylistFor: 10 * second })
    scores.penalize(1, 100, 0)
    scores.reward(1, 100, 0)
    expect(scores.penalize(1, 500, 0)).toBe(false)
    expect(scores.of(1, 0)).toBe(0)
    expect(scores.isGraylisted(1, 10 * second)).toBe(false)
  })
})

test("when the score table is full, the score closest to 0 is evicted, so new peers can't flush out a graylisted peer", () => {
  const scores = new PeerScores({ maxPeers: 3, decay: 1 })
  scores.penalize(1, 100, 0)
  scores.penalize(2, 50, 0)
  scores.reward(3, 2, 0)
  for (let newPeer = 10; newPeer < 100; newPeer++) scores.penalize(newPeer, 1, 0)
  expect(scores.peers).toBe(3)
  expect(scores.isGraylisted(1, 0)).toBe(true)
  expect(scores.of(2, 0)).toBe(-50)
  expect(scores.of(3, 0)).toBe(0)
})

test('a banned peer is not evicted even though its score has been reset to 0', () => {
  const scores = new PeerScores({ ...bitcoinMisbehaviour, maxPeers: 2 })
  scores.penalize(1, 100, 0)
  for (let newPeer = 10; newPeer < 20; newPeer++) scores.penalize(newPeer, 50, 0)
  expect(scores.of(1, 0)).toBe(0)
  expect(scores.isGraylisted(1, 0)).toBe(true)
})

describe('PeerScores rejects', () => {
  test.each<[string, PeerScoreOptions, string]>([
    ['a graylist threshold of 0', { graylistAt: 0 }, 'graylistAt is 0'],
    ['a decay factor above 1', { decay: 1.1 }, 'decay is 1.1'],
    ['a decay factor too close to 1', { decay: 0.99999 }, 'decay is 0.99999'],
    ['a graylist duration of 0', { graylistFor: 0 }, 'graylistFor is 0'],
    ['a decay interval of 0', { decayInterval: 0 }, 'decayInterval is 0'],
  ])('PeerScores rejects %s', (_what, options, message) => {
    expect(() => new PeerScores(options)).toThrow(message)
  })

  test('PeerScores rejects negative or NaN points and timestamps that go backward', () => {
    const scores = new PeerScores()
    expect(() => scores.penalize(1, -5, 0)).toThrow('points is -5')
    expect(() => scores.reward(1, NaN, 0)).toThrow('points is NaN')
    scores.penalize(1, 1, 5000)
    expect(() => scores.of(1, 100)).toThrow("Time can't go backward")
  })
})

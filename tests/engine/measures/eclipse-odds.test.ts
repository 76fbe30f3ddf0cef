import { bucketsReached, captureOdds, predictedEclipse } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'

const minute = 60_000
const share = fc.nat(999).map((thousandths) => thousandths / 1000)
const age = fc.double({ min: 0, max: 60 * 24 * 60 * minute, noNaN: true })

describe('predictedEclipse', () => {
  test('the eclipse probability is f^8 when the attacker owns a fraction f of the table and all addresses have the same age', async () => {
    await fc.assert(
      fc.property(share, age, (share, age) => {
        const predicted = predictedEclipse({ share, connectedShare: 0, round: age, duration: age })
        expect(predicted).toBeCloseTo(captureOdds(share), 9)
      }),
      cases(200),
    )
  })

  test('honest addresses lower the eclipse probability more if their peers are connected than if the addresses are stale', () => {
    const hours = 60 * minute
    const situation = { share: 0.9, connectedShare: 0, round: 30 * minute, duration: 10 * hours }
    const odds = predictedEclipse(situation)
    expect(predictedEclipse({ ...situation, connectedShare: 0.01 })).toBeLessThan(odds - 0.05)
    expect(predictedEclipse({ ...situation, share: 0.89 })).toBeGreaterThan(odds - 0.03)
  })

  test('the eclipse probability is 1 when the attacker owns the whole table and 0 when the attacker owns no entries', () => {
    const situation = { connectedShare: 0, round: minute, duration: 60 * minute }
    expect(predictedEclipse({ ...situation, share: 1 })).toBeCloseTo(1, 9)
    expect(predictedEclipse({ ...situation, share: 0 })).toBe(0)
  })

  test('rejects out-of-range shares and netgroup counts', () => {
    const situation = { share: 0.5, connectedShare: 0.6, round: 0, duration: 0 }
    expect(() => predictedEclipse(situation)).toThrow('connectedShare is 0.6')
    expect(() => predictedEclipse({ ...situation, share: 2 })).toThrow('share is 2')
    expect(() => captureOdds(-0.1)).toThrow('share is -0.1')
    expect(() => bucketsReached(-1)).toThrow('groups is -1')
  })
})

test('bucketsReached() returns just under 4 buckets for one netgroup and approaches all 64 buckets for many netgroups', () => {
  expect(bucketsReached(0)).toBe(0)
  expect(bucketsReached(1)).toBeGreaterThan(3.9)
  expect(bucketsReached(1)).toBeLessThan(4)
  expect(bucketsReached(1000)).toBeCloseTo(64, 9)
  expect(bucketsReached(1, { buckets: 256, bucketsPerGroup: 8 })).toBeCloseTo(256 * (1 - (255 / 256) ** 8), 9)
})

import {
  availability,
  clientServerTime,
  distancesFrom,
  floodReach,
  fragmentAvailability,
  peerToPeerTime,
  replicationAvailability,
  waves,
} from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { regularTree } from '../../support/small-graphs.ts'

const share = fc.double({ min: 0, max: 1, noNaN: true })

describe('floodReach', () => {
  test('floodReach() equals the number of nodes within TTL hops of the root of a regular tree', () => {
    for (const degree of [1, 2, 3, 4, 5]) {
      for (const ttl of [0, 1, 2, 3, 4]) {
        const distances = distancesFrom(regularTree(degree, ttl + 1), 0)
        expect(floodReach(degree, ttl)).toBe(distances.filter((hops) => hops > 0 && hops <= ttl).length)
      }
    }
    expect(floodReach(0, 7)).toBe(0)
  })

  test('rejects a negative degree or an out-of-range TTL', () => {
    expect(() => floodReach(-1, 7)).toThrow('degree is -1')
    expect(() => floodReach(3, 256)).toThrow('ttl is 256; it must be an integer from 0 to 255')
  })
})

describe('availability', () => {
  test('returns the fraction of time that a node is up', () => {
    expect(availability(90, 10)).toBe(0.9)
    expect(availability(5, 5)).toBe(0.5)
    expect(availability(1, 0)).toBe(1)
  })

  test('rejects a zero uptime or a negative downtime', () => {
    expect(() => availability(0, 1)).toThrow('mean up is 0; it must be greater than 0')
    expect(() => availability(1, -1)).toThrow('mean down is -1')
  })
})

describe('fragmentAvailability', () => {
  /** Sums the probabilities of all 2^n combinations of available and unavailable fragments. */
  function enumerate(needed: number, total: number, up: number): number {
    let sum = 0
    for (let set = 0; set < 2 ** total; set++) {
      let count = 0
      let probability = 1
      for (let i = 0; i < total; i++) {
        const isUp = ((set >> i) & 1) === 1
        if (isUp) count++
        probability *= isUp ? up : 1 - up
      }
      if (count >= needed) sum += probability
    }
    return sum
  }

  test('matches exhaustive enumeration', async () => {
    await fc.assert(
      fc.property(fc.nat(10), fc.nat(11), share, (total, any, up) => {
        const needed = any % (total + 2)
        expect(Math.abs(fragmentAvailability(needed, total, up) - enumerate(needed, total, up))).toBeLessThan(1e-13)
      }),
      cases(300),
    )
  })

  test('availability and unavailability add up to 1, and very small probabilities stay precise', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 2000 }), fc.nat(2000), share, (total, any, up) => {
        const needed = any % (total + 1)
        const both = fragmentAvailability(needed, total, up) + fragmentAvailability(total - needed + 1, total, 1 - up)
        expect(Math.abs(both - 1)).toBeLessThan(1e-12)
      }),
      cases(300),
    )
    // For at least 17 of 32 fragments down with probability 0.1, the leading term is C(32,17) 0.1^17 0.9^15.
    const small = fragmentAvailability(17, 32, 0.1)
    const leading = 565_722_720 * 0.1 ** 17 * 0.9 ** 15
    expect(small / leading).toBeGreaterThan(1)
    expect(small / leading).toBeLessThan(1.12)
  })

  test("fragmentAvailability() is exact for boundary values and doesn't overflow for a million fragments", () => {
    expect(fragmentAvailability(0, 5, 0)).toBe(1)
    expect(fragmentAvailability(6, 5, 1)).toBe(0)
    expect(fragmentAvailability(5, 5, 1)).toBe(1)
    expect(fragmentAvailability(1, 5, 0)).toBe(0)
    expect(fragmentAvailability(0, 0, 0.5)).toBe(1)
    expect(fragmentAvailability(500_000, 999_999, 0.5)).toBeCloseTo(0.5, 10) // Exactly 0.5 by symmetry.
    expect(fragmentAvailability(1_000_000, 1_000_000, 0.5)).toBe(0)
    expect(Math.abs(fragmentAvailability(100, 100, 0.01) / 1e-200 - 1)).toBeLessThan(1e-12)
  })

  test('reduces to the replication formula when one fragment is enough', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 60 }), share, (replicas, up) => {
        expect(Math.abs(replicationAvailability(replicas, up) - (1 - (1 - up) ** replicas))).toBeLessThan(1e-13)
      }),
    )
  })

  test('rejects out-of-range counts and probabilities', () => {
    expect(() => fragmentAvailability(7, 5, 0.5)).toThrow('needed is 7; it must be an integer from 0 to 6')
    expect(() => fragmentAvailability(1, 5, 1.5)).toThrow('up is 1.5; it must be a number from 0 to 1')
    expect(() => fragmentAvailability(1, -1, 0.5)).toThrow('total is -1')
  })
})

describe('file distribution time', () => {
  const file = { fileSize: 100, peers: 10, serverUpload: 20, slowestDownload: 4 }

  test("client-server download time is limited by the server's uplink or the slowest peer", () => {
    expect(clientServerTime(file)).toBe(50)
    expect(clientServerTime({ ...file, slowestDownload: 1 })).toBe(100)
    expect(clientServerTime({ fileSize: 100, peers: 10, serverUpload: 20 })).toBe(50)
  })

  test("peer-to-peer download time is limited by the server's first copy, the slowest peer, or the total upload rate", () => {
    expect(peerToPeerTime(file, 0)).toBe(50)
    expect(peerToPeerTime(file, 10)).toBeCloseTo(1000 / 30, 12)
    expect(peerToPeerTime(file, 1e9)).toBe(25)
    expect(peerToPeerTime({ ...file, slowestDownload: Infinity }, Infinity)).toBe(5)
  })

  test('rejects invalid rates, sizes, and peer counts', () => {
    expect(() => clientServerTime({ ...file, serverUpload: 0 })).toThrow(
      'server upload is 0; it must be greater than 0',
    )
    expect(() => clientServerTime({ ...file, slowestDownload: NaN })).toThrow(
      'slowest download is NaN; it must be greater than 0',
    )
    expect(() => clientServerTime({ ...file, peers: 0 })).toThrow('peers is 0; it must be an integer from 1')
    expect(() => peerToPeerTime({ ...file, fileSize: -1 }, 1)).toThrow('file size is -1')
    expect(() => peerToPeerTime(file, -1)).toThrow('peer upload is -1')
  })
})

test('waves() stops at the round limit, or when a round is expected to reach fewer than 0.5 new nodes', () => {
  expect(waves(1e6, 2, 3)).toHaveLength(4)
  const all = waves(1000, 3, 1000)
  expect(all.length).toBeLessThan(30)
  const added = all.slice(1).map((share, i) => 1000 * (share - all[i]!))
  expect(added.at(-1)!).toBeLessThan(0.5)
  expect(added.slice(0, -1).every((count) => count >= 0.5)).toBe(true)
})

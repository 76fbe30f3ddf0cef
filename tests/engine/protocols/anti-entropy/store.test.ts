import type { Address } from '@peerlab/engine'
import { digest, isInRange, isNewer, merge, type StoreEntry } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { isStoreEntry } from '../../../../engine/protocols/anti-entropy/store.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { plainData } from '../../../support/plain-data.ts'

/** Uses small domains so that every kind of tie occurs. */
const entry: fc.Arbitrary<StoreEntry> = fc.record({
  key: fc.constantFrom('a', 'b', 'c', 'd', '', '__proto__', '\ud800', 'é'),
  value: fc.constantFrom(null, '', 'x', 'y', 'x\u0000', 'null'),
  time: fc.integer({ min: 1, max: 3 }),
  writer: fc.nat(2).map((address) => address as Address),
})
const entries = fc.array(entry, { maxLength: 12 })
/** A store has one entry per key. */
const store = entries.map((list) => merge(list, []))

describe('merge', () => {
  test("merge() is commutative, associative, and idempotent, and doesn't modify its arguments", async () => {
    await fc.assert(
      fc.property(entries, entries, entries, (a, b, c) => {
        const before = JSON.stringify([a, b])
        const merged = merge(a, b)
        expect(JSON.stringify([a, b])).toBe(before)
        expect(merge(b, a)).toEqual(merged)
        expect(merge(merged, c)).toEqual(merge(a, merge(b, c)))
        expect(merge(merged, b)).toEqual(merged)
        expect(merge(merged, merged)).toEqual(merged)
      }),
      cases(500),
    )
  })

  test('returns the newest entry for each key, sorted by key', async () => {
    await fc.assert(
      fc.property(entries, entries, (a, b) => {
        const merged = merge(a, b)
        const keys = merged.map(({ key }) => key)
        expect(keys).toEqual([...new Set([...a, ...b].map(({ key }) => key))].sort())
        for (const each of [...a, ...b]) {
          const winner = merged.find(({ key }) => key === each.key)!
          expect([...a, ...b]).toContain(winner)
          expect(isNewer(each, winner)).toBe(false)
        }
      }),
      cases(300),
    )
  })
})

describe('isNewer', () => {
  const sameKey = entry.map((each) => ({ ...each, key: 'a' }))

  test('isNewer() is a strict total order on the writes to one key', async () => {
    await fc.assert(
      fc.property(sameKey, sameKey, sameKey, (a, b, c) => {
        const isSame = JSON.stringify(a) === JSON.stringify(b)
        expect(Number(isNewer(a, b)) + Number(isNewer(b, a))).toBe(isSame ? 0 : 1)
        if (isNewer(a, b) && isNewer(b, c)) expect(isNewer(a, c)).toBe(true)
      }),
      cases(1000),
    )
  })

  test("compares the time first, then the writer's address, and then the value", () => {
    const write = (value: string | null, time: number, writer: number): StoreEntry => {
      return { key: 'a', value, time, writer: writer as Address }
    }
    expect(isNewer(write('a', 2, 0), write('z', 1, 9))).toBe(true)
    expect(isNewer(write('back', 2, 0), write(null, 1, 9))).toBe(true)
    expect(isNewer(write('a', 2, 5), write('z', 2, 4))).toBe(true)
    expect(isNewer(write(null, 2, 4), write('z', 2, 4))).toBe(true)
  })
})

describe('digest', () => {
  test('ignores the order of entries, but differs for different entries', async () => {
    await fc.assert(
      fc.property(store, store, fc.nat(), (a, b, rotation) => {
        const reordered = [...a.slice(rotation % (a.length + 1)), ...a.slice(0, rotation % (a.length + 1))].reverse()
        expect(digest(reordered)).toBe(digest(a))
        expect(digest(a) === digest(b)).toBe(JSON.stringify(a) === JSON.stringify(b))
      }),
      cases(500),
    )
  })

  test('a digest depends only on the entries in the given range', async () => {
    await fc.assert(
      fc.property(store, fc.constantFrom('', '0', '7', 'f', 'a3'), (a, prefix) => {
        const inside = a.filter((each) => isInRange(each, prefix))
        expect(digest(a, prefix)).toBe(digest(inside))
        expect(digest(a, prefix)).toBe(digest(inside, prefix))
      }),
      cases(300),
    )
  })

  test("a key range splits into 16 subranges of similar size that together contain all of the range's entries", () => {
    const many = Array.from({ length: 1600 }, (_, i): StoreEntry => ({
      key: `key ${i}`,
      value: '',
      time: 1,
      writer: 0 as Address,
    }))
    for (const prefix of ['', '4']) {
      const inRange = many.filter((each) => isInRange(each, prefix))
      const parts = [...'0123456789abcdef'].map(
        (digit) => inRange.filter((each) => isInRange(each, prefix + digit)).length,
      )
      expect(parts.reduce((sum, part) => sum + part, 0)).toBe(inRange.length)
      // Each subrange should hold a sixteenth of the entries, within four standard deviations.
      const expected = inRange.length / 16
      for (const part of parts) expect(Math.abs(part - expected)).toBeLessThan(4 * Math.sqrt(expected))
    }
  })

  test('returns 16 hex digits, even for an empty store', () => {
    for (const a of [[], [{ key: 'a', value: 'b', time: 1, writer: 0 as Address }]])
      expect(digest(a)).toMatch(/^[0-9a-f]{16}$/)
  })

  test('distinguishes entries that would look the same if their fields were concatenated', () => {
    const one = (key: string, value: string | null): StoreEntry => ({ key, value, time: 1, writer: 1 as Address })
    const lookalikes = [
      one('a', 'b'),
      one('a', 'b,c'),
      one('a,b', 'c'),
      one('a', 'null'),
      one('a', null),
      one('a","b', 'c'),
      one('a', '","'),
      one('\u0161', 'b'),
      one('a\u0000', 'b'),
    ]
    expect(new Set(lookalikes.map((each) => digest([each]))).size).toBe(lookalikes.length)
  })
})

test('isStoreEntry never throws', async () => {
  await fc.assert(
    fc.property(plainData, (data) => {
      expect(() => isStoreEntry(data)).not.toThrow()
    }),
  )
})

import type { Address } from '@peerlab/engine'
import {
  addPowerOfTwo,
  ChordTable,
  clockwiseFrom,
  compareIds,
  idOf,
  isBetween,
  isStrictlyBetween,
  ownerIn,
  sameId,
  type Contact,
  type Id,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'
import { asNumber, forAllIds, ids } from '../../../support/ids.ts'

/** A BigInt reference implementation of clockwise distance. */
const clockwise = (from: Id, to: Id): bigint => BigInt.asUintN(8 * from.length, asNumber(to) - asNumber(from))

describe('ring arithmetic', () => {
  test('compareIds() orders IDs numerically', async () => {
    await forAllIds(2, (a, b) => {
      const difference = asNumber(a!) - asNumber(b!)
      expect(Math.sign(compareIds(a!, b!))).toBe(difference > 0n ? 1 : difference < 0n ? -1 : 0)
    })
  })

  test('isBetween() tests membership in a half-open clockwise interval', async () => {
    await forAllIds(3, (id, after, upTo) => {
      const span = clockwise(after!, upTo!)
      const expected = span === 0n || (clockwise(after!, id!) > 0n && clockwise(after!, id!) <= span)
      expect(isBetween(id!, after!, upTo!)).toBe(expected)
    })
  })

  test('isStrictlyBetween() excludes both bounds', async () => {
    await forAllIds(3, (id, after, before) => {
      const expected = isBetween(id!, after!, before!) && !sameId(id!, after!) && !sameId(id!, before!)
      expect(isStrictlyBetween(id!, after!, before!)).toBe(expected)
    })
    const id = Uint8Array.of(7)
    const other = Uint8Array.of(9)
    expect(isStrictlyBetween(id, id, other)).toBe(false)
    expect(isStrictlyBetween(other, id, other)).toBe(false)
    expect(isBetween(id, id, id)).toBe(true)
    expect(isStrictlyBetween(id, id, id)).toBe(false)
    expect(isStrictlyBetween(other, id, id)).toBe(true)
  })

  test('addPowerOfTwo() advances clockwise and wraps around', async () => {
    await fc.assert(
      fc.property(ids(1), fc.nat(255), ([id], n) => {
        const exponent = n % (8 * id!.length)
        expect(clockwise(id!, addPowerOfTwo(id!, exponent))).toBe(1n << BigInt(exponent))
      }),
      cases(1000),
    )
    expect(addPowerOfTwo(Uint8Array.of(255, 255), 0)).toEqual(Uint8Array.of(0, 0))
    expect(addPowerOfTwo(Uint8Array.of(0, 255), 3)).toEqual(Uint8Array.of(1, 7))
  })

  test('clockwiseFrom() deduplicates contacts and sorts them by clockwise distance', async () => {
    await forAllIds(12, (target, ...others) => {
      const contacts = [...others, ...others.slice(0, 4)].map((id) => ({ id, address: 0 as Address }))
      const met = clockwiseFrom(target!, contacts).map(({ id }) => clockwise(target!, id))
      const distances = new Set(others.map((id) => clockwise(target!, id)))
      expect(met).toEqual([...distances].sort((a, b) => (a < b ? -1 : 1)))
    })
  })

  test('ownerIn() returns the nearest node clockwise from the target', async () => {
    await forAllIds(12, (target, ...others) => {
      const ring = others.map((id) => ({ id, address: 0 as Address })).sort((a, b) => compareIds(a.id, b.id))
      const least = others.map((id) => clockwise(target!, id)).sort((a, b) => (a < b ? -1 : 1))[0]
      expect(clockwise(target!, ownerIn(ring, target!).id)).toBe(least)
    })
  })
})

/** Returns a contact on a ring of 256 IDs, whose ID and address are both `number`. */
const at = (number: number): Contact => ({ id: Uint8Array.of(number), address: number as Address })
const numbers = (contacts: readonly Contact[]): number[] => contacts.map(({ address }) => address)
const ring = [10, 20, 30, 40, 80, 120, 160, 200, 240].map(at)

function tableOf(self: number, length = 3): ChordTable {
  const table = new ChordTable(at(self), length)
  table.fill(ring)
  return table
}

describe('ChordTable.fill', () => {
  test('sets the successors, the predecessor, and exponentially spaced fingers', () => {
    const table = tableOf(240)
    expect(numbers(table.successors)).toEqual([10, 20, 30])
    expect(table.predecessor).toEqual(at(200))
    // The fingers for 240 + 128, + 64, and + 32, modulo 256. The finger for 240 + 16 would just be the successor.
    expect(numbers(table.fingers)).toEqual([120, 80, 20])
  })

  test('makes the only node in a ring the owner of every key', () => {
    const table = new ChordTable(at(5), 3)
    table.fill([at(5)])
    expect(table.predecessor).toBeUndefined()
    expect(table.route(Uint8Array.of(200))).toEqual({ closer: [], owners: [at(5)] })
  })

  test("throws if the ring doesn't include the node itself", () => {
    expect(() => new ChordTable(at(5), 3).fill(ring)).toThrow(
      'the ring does not contain the node itself; add its contact',
    )
  })
})

describe('ChordTable.route', () => {
  test("returns the target's closest predecessors, without duplicates, up to the successor list length", () => {
    expect(numbers(tableOf(240).route(Uint8Array.of(130)).closer)).toEqual([120, 80, 30])
    expect(numbers(tableOf(240, 8).route(Uint8Array.of(130)).closer)).toEqual([120, 80, 40, 30, 20, 10])
    expect(numbers(tableOf(240).route(Uint8Array.of(130)).owners)).toEqual([])
  })

  test("returns the owner and its successors when they're in the successor list", () => {
    expect(tableOf(240).route(Uint8Array.of(5))).toEqual({ closer: [], owners: [at(10), at(20), at(30)] })
    expect(tableOf(240).route(Uint8Array.of(10))).toEqual({ closer: [], owners: [at(10), at(20), at(30)] })
    expect(tableOf(240).route(Uint8Array.of(11))).toEqual({ closer: [at(10)], owners: [at(20), at(30)] })
  })

  test('returns the node itself when the target is between its predecessor and itself', () => {
    expect(tableOf(240).route(Uint8Array.of(240))).toEqual({ closer: [], owners: [at(240)] })
    expect(tableOf(240).route(Uint8Array.of(201))).toEqual({ closer: [], owners: [at(240)] })
    expect(numbers(tableOf(240).route(Uint8Array.of(200)).closer)).toEqual([120, 80, 30])
  })

  test("at least halves the distance to the target's predecessor on every hop", async () => {
    const members = Array.from({ length: 64 }, (_, node) => ({ id: idOf(`node ${node}`), address: node as Address }))
    const sorted = members.sort((a, b) => compareIds(a.id, b.id))
    const tables = new Map(
      sorted.map((self) => {
        const table = new ChordTable(self, 1)
        table.fill(sorted)
        return [self.address, table]
      }),
    )
    await fc.assert(
      fc.property(fc.string(), fc.constantFrom(...sorted), (key, from) => {
        const target = idOf(key)
        const last = clockwiseFrom(target, sorted).at(-1)!.id
        let table = tables.get(from.address)!
        let hops = 0
        for (let { closer } = table.route(target); closer.length > 0; { closer } = table.route(target), hops++) {
          const next = closer[0]!
          expect(2n * clockwise(next.id, last)).toBeLessThan(clockwise(table.self.id, last))
          table = tables.get(next.address)!
        }
        expect(table.route(target).owners[0]).toEqual(ownerIn(sorted, target))
        expect(hops).toBeLessThan(64)
      }),
      cases(300),
    )
  })
})

describe('ChordTable', () => {
  test('a node adopts a notifying peer as its predecessor only if that peer is closer than the current predecessor', () => {
    const table = new ChordTable(at(100), 3)
    const after = (number: number): number => {
      table.notify(at(number))
      return table.predecessor!.address
    }
    expect([150, 50, 20, 60, 110, 99].map(after)).toEqual([150, 50, 50, 60, 60, 99])
  })

  test('ignores a notification with its own ID', () => {
    const table = new ChordTable(at(100), 3)
    table.notify({ id: Uint8Array.of(100), address: 66 as Address })
    expect(table.predecessor).toBeUndefined()
  })

  test("the successor list has no duplicates and ends at the length limit or just before the node's own ID", () => {
    const table = new ChordTable(at(100), 3)
    table.setSuccessors([110, 120, 110, 130, 140].map(at))
    expect(numbers(table.successors)).toEqual([110, 120, 130])
    table.setSuccessors([110, 120, 100, 130].map(at))
    expect(numbers(table.successors)).toEqual([110, 120])
  })

  test('removes a failed contact from the predecessor, successors, and fingers', () => {
    const table = tableOf(240)
    for (const number of [200, 20, 120]) table.remove(at(number))
    expect(table.predecessor).toBeUndefined()
    expect(numbers(table.successors)).toEqual([10, 30])
    expect(numbers(table.fingers)).toEqual([80])
    table.remove({ id: Uint8Array.of(10), address: 99 as Address })
    expect(numbers(table.successors)).toEqual([10, 30])
  })

  test('falls back to the nearest finger when all successors have failed', () => {
    const table = tableOf(240)
    for (const number of [10, 20, 30]) table.remove(at(number))
    expect(numbers(table.successors)).toEqual([80])
    for (const number of [80, 120]) table.remove(at(number))
    expect(numbers(table.successors)).toEqual([])
  })

  test('a node never adds itself to its finger table', () => {
    const table = new ChordTable(at(100), 3)
    table.setFinger(7, at(100))
    expect(table.fingers).toEqual([])
  })

  test.each([0, 101, 1.5])('rejects a successor list length of %d', (length) => {
    expect(() => new ChordTable(at(1), length)).toThrow(`successors is ${length}; it must be an integer from 1 to 100`)
  })
})

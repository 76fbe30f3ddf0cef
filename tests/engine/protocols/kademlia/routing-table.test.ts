import { deriveStream, type Address } from '@peerlab/engine'
import {
  closestContacts,
  commonPrefixLength,
  idOf,
  KBucket,
  randomIdAt,
  RoutingTable,
  type Contact,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'

const contact = (name: string | number): Contact => ({ id: idOf(String(name)), address: Number(name) as Address })
const addresses = (contacts: readonly Contact[]): number[] => contacts.map(({ address }) => address)

/** Returns a bucket with k = 3 that has seen these contacts, one per millisecond. */
function bucketOf(...names: number[]): KBucket {
  const bucket = new KBucket(3)
  names.forEach((name, time) => bucket.seen(contact(name), time))
  return bucket
}

describe('KBucket', () => {
  test('orders contacts from least to most recently seen', () => {
    expect(addresses(bucketOf(1, 2, 3).contacts)).toEqual([1, 2, 3])
    expect(addresses(bucketOf(1, 2, 3, 1).contacts)).toEqual([2, 3, 1])
    expect(addresses(bucketOf(1, 2, 3, 1, 3, 3).contacts)).toEqual([2, 1, 3])
  })

  test('a full bucket rejects a new contact and returns its least recently seen contact', () => {
    const bucket = bucketOf(1, 2, 3, 1)
    expect(bucket.seen(contact(4), 9)).toEqual({ contact: contact(2), lastSeen: 1 })
    expect(addresses(bucket.contacts)).toEqual([2, 3, 1])
  })

  test('appends a new contact after one is removed', () => {
    const bucket = bucketOf(1, 2, 3)
    expect(bucket.remove(contact(2))).toBe(true)
    expect(bucket.remove(contact(2))).toBe(false)
    expect(bucket.seen(contact(4), 9)).toBeUndefined()
    expect(addresses(bucket.contacts)).toEqual([1, 3, 4])
  })

  test('a bucket rejects a known ID at a different address and returns the existing contact, even if the bucket has room', () => {
    const bucket = bucketOf(1, 2)
    const thief = { id: idOf('1'), address: 66 as Address }
    expect(bucket.seen(thief, 9)).toEqual({ contact: contact(1), lastSeen: 0 })
    expect(addresses(bucket.contacts)).toEqual([1, 2])
    expect(bucket.remove(thief)).toBe(false)
  })

  test('returns a copy of its contact list', () => {
    const bucket = bucketOf(1, 2)
    bucket.contacts.pop()
    expect(addresses(bucket.contacts)).toEqual([1, 2])
  })
})

/** Returns the routing table of `self` after it has seen `count` contacts at time 0. */
function tableOf(self: string, count: number, options: ConstructorParameters<typeof RoutingTable>[1]): RoutingTable {
  const table = new RoutingTable(idOf(self), options)
  for (let name = 0; name < count; name++) table.seen(contact(name), 0)
  return table
}

describe('RoutingTable', () => {
  test('buckets contacts by common prefix length, with at most k per bucket', () => {
    const table = tableOf('self', 500, { k: 5 })
    const depths = Array.from({ length: table.depth }, (_, length) => table.bucket(length))
    for (const [length, bucket] of depths.entries()) {
      for (const { id } of bucket) expect(commonPrefixLength(idOf('self'), id)).toBe(length)
      const inRange = Array.from({ length: 500 }, (_, name) => contact(name)).filter(
        ({ id }) => commonPrefixLength(idOf('self'), id) === length,
      )
      expect(bucket).toEqual(inRange.slice(0, 5))
    }
    expect(table.contacts).toEqual(depths.flat())
    expect(depths[0]).toHaveLength(5)
  })

  test('never adds its own ID, regardless of the address', () => {
    const table = new RoutingTable(idOf('self'))
    expect(table.seen({ id: idOf('self'), address: 5 as Address }, 0)).toBeUndefined()
    expect(table.contacts).toEqual([])
  })

  test('closest() matches a full sort by distance', () => {
    for (const k of [1, 3, 20]) {
      const table = tableOf('self', 300, { k })
      const random = deriveStream(k, 'targets')
      const targets = [
        idOf('self'),
        ...table.contacts.map(({ id }) => id),
        ...Array.from({ length: 256 }, (_, length) => randomIdAt(idOf('self'), length, random)),
      ]
      for (const target of targets) {
        for (const count of [0, 1, 8, 1000]) {
          expect(table.closest(target, count)).toEqual(closestContacts(table.contacts, target, count))
        }
      }
    }
  })

  test('a new routing table is empty', () => {
    const table = new RoutingTable(idOf('self'))
    expect(table.closest(idOf('x'), 20)).toEqual([])
    expect(table.bucket(0)).toEqual([])
    expect(table.depth).toBe(0)
    expect(table.remove(contact(1))).toBe(false)
  })
})

describe('the oldest contact in a full bucket', () => {
  const sameBucket = Array.from({ length: 50 }, (_, name) => contact(name)).filter(
    ({ id }) => commonPrefixLength(idOf('self'), id) === 0,
  )

  test('by default, the oldest contact in a full bucket is due for a ping immediately, as in the Kademlia paper', () => {
    const table = new RoutingTable(idOf('self'), { k: 1 })
    table.seen(sameBucket[0]!, 100)
    expect(table.seen(sameBucket[1]!, 100)).toEqual(sameBucket[0])
  })

  test('the oldest contact is due for a ping only once questionableAfter has elapsed since it was last seen', () => {
    const table = new RoutingTable(idOf('self'), { k: 1, questionableAfter: 1000 })
    table.seen(sameBucket[0]!, 0)
    expect(table.seen(sameBucket[1]!, 999)).toBeUndefined()
    table.seen(sameBucket[0]!, 999)
    expect(table.seen(sameBucket[1]!, 1998)).toBeUndefined()
    expect(table.seen(sameBucket[1]!, 1999)).toEqual(sameBucket[0])
    expect(table.contacts).toEqual([sameBucket[0]])
  })
})

test.each([
  [{ k: 0 }, 'k is 0; it must be an integer from 1 to 100'],
  [{ k: 101 }, 'k is 101'],
  [{ questionableAfter: -1 }, 'questionableAfter is -1; it must be a number from 0'],
])('RoutingTable rejects the options %j', (options, message) => {
  expect(() => new RoutingTable(idOf('self'), options)).toThrow(message)
})

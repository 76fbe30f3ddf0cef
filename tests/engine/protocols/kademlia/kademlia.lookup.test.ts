import { deriveStream, type Address } from '@peerlab/engine'
import {
  closestContacts,
  idOf,
  IterativeLookup,
  RoutingTable,
  type Contact,
  type LookupOptions,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'

const target = idOf('target')

/** Contacts sorted by distance to the target, closest first. Each contact's address is its rank. */
const ranked: readonly Contact[] = closestContacts(
  Array.from({ length: 60 }, (_, name) => ({ id: idOf(`contact ${name}`), address: 0 as Address })),
  target,
  60,
).map(({ id }, rank) => ({ id, address: rank as Address }))

const rank = ({ address }: Contact): number => address
const ranks = (contacts: readonly Contact[]): number[] => contacts.map(rank)
const byRank = (...numbers: number[]): Contact[] => numbers.map((number) => ranked[number]!)

describe('IterativeLookup', () => {
  test('queries the closest known contacts, alpha at a time', () => {
    const lookup = new IterativeLookup(target, byRank(50, 9, 30, 40, 20), { k: 4, alpha: 2, resiliency: 4 })
    expect(ranks(lookup.next())).toEqual([9, 20])
    expect(lookup.next()).toEqual([])
    lookup.answered(ranked[20]!, [])
    expect(ranks(lookup.next())).toEqual([30])
    expect(lookup.asked).toBe(3)
    expect(lookup.isOver).toBe(false)
  })

  test('queries the closest newly learned contact next', () => {
    const lookup = new IterativeLookup(target, byRank(50, 40), { k: 2, alpha: 1, resiliency: 2 })
    lookup.next()
    lookup.answered(ranked[40]!, byRank(30, 8, 20))
    expect(ranks(lookup.next())).toEqual([8])
  })

  test("doesn't query contacts beyond the k closest live ones", () => {
    const lookup = new IterativeLookup(target, byRank(1, 2, 3), { k: 2, alpha: 3 })
    expect(ranks(lookup.next())).toEqual([1, 2])
    lookup.answered(ranked[1]!, [])
    lookup.answered(ranked[2]!, [])
    expect(lookup.next()).toEqual([])
    expect(lookup.isOver).toBe(true)
  })

  test('replaces a failed contact with the next closest', () => {
    const lookup = new IterativeLookup(target, byRank(1, 2, 3), { k: 2, alpha: 2, resiliency: 2 })
    lookup.next()
    lookup.failed(ranked[1]!)
    expect(ranks(lookup.next())).toEqual([3])
    lookup.answered(ranked[2]!, [])
    lookup.failed(ranked[3]!)
    expect(lookup.isOver).toBe(true)
    expect(ranks(lookup.closest)).toEqual([2])
    expect(lookup.asked).toBe(3)
  })

  test("doesn't wait for a pending contact that has dropped out of the k closest", () => {
    const lookup = new IterativeLookup(target, byRank(40, 50), { k: 2, alpha: 2 })
    lookup.next()
    lookup.answered(ranked[40]!, byRank(1, 2))
    expect(ranks(lookup.next())).toEqual([1])
    lookup.answered(ranked[1]!, [])
    lookup.next()
    lookup.answered(ranked[2]!, [])
    expect(lookup.isOver).toBe(true)
    expect(ranks(lookup.closest)).toEqual([1, 2])
    lookup.answered(ranked[50]!, byRank(0))
    expect(lookup.isOver).toBe(false)
  })

  test('once a lookup stops finding closer contacts, it queries the rest of the k closest at once instead of alpha at a time', () => {
    const lookup = new IterativeLookup(target, byRank(1, 2, 3, 4, 5, 6, 7), { k: 6, alpha: 1, resiliency: 2 })
    expect(ranks(lookup.next())).toEqual([1])
    lookup.answered(ranked[1]!, [])
    expect(ranks(lookup.next())).toEqual([2])
    lookup.answered(ranked[2]!, [])
    expect(ranks(lookup.next())).toEqual([3, 4, 5, 6])
    lookup.answered(ranked[4]!, byRank(0))
    // Learning of a closer contact means that the lookup hasn't converged, so the alpha limit applies again.
    expect(lookup.next()).toEqual([])
  })

  test('finishes immediately with no results when it starts with no contacts', () => {
    const lookup = new IterativeLookup(target, [])
    expect(lookup.next()).toEqual([])
    expect(lookup.isOver).toBe(true)
    expect(lookup.closest).toEqual([])
    expect(lookup.hops).toBe(0)
  })

  test('counts the hops to the closest contact that responded', () => {
    const lookup = new IterativeLookup(target, byRank(40), { k: 2, alpha: 2 })
    lookup.next()
    expect(lookup.hops).toBe(0)
    lookup.answered(ranked[40]!, byRank(20, 40))
    expect(lookup.hops).toBe(1)
    lookup.next()
    lookup.answered(ranked[20]!, byRank(3))
    lookup.next()
    lookup.failed(ranked[3]!)
    expect(lookup.hops).toBe(2)
    expect(ranks(lookup.closest)).toEqual([20, 40])
  })

  test("treats the same ID at two addresses as two contacts, so an impostor can't hide the real one", () => {
    const impostor = { id: ranked[1]!.id, address: 99 as Address }
    const lookup = new IterativeLookup(target, [impostor], { k: 2, alpha: 2 })
    lookup.next()
    lookup.answered(impostor, [impostor, ranked[1]!])
    expect(ranks(lookup.next())).toEqual([1])
  })

  test('stops after exactly maxAsked queries when Byzantine peers keep returning closer contacts', () => {
    let made = 0
    /** Returns a closer contact each time. Once the ID can't get any closer, only the address changes. */
    const closer = (): Contact => {
      const id = target.slice()
      id[Math.min(31, made >> 2)]! ^= 1
      return { id, address: (1000 + made++) as Address }
    }
    const lookup = new IterativeLookup(target, byRank(50), { k: 4, alpha: 2, maxAsked: 30 })
    for (let chosen = lookup.next(); chosen.length > 0 && lookup.asked < 100; chosen = lookup.next()) {
      for (const contact of chosen) lookup.answered(contact, [closer(), closer(), closer()])
    }
    expect(lookup.asked).toBe(30)
    expect(lookup.isOver).toBe(true)
  })

  test('throws when given a result for a contact with no pending query', () => {
    const lookup = new IterativeLookup(target, byRank(1), { k: 2 })
    expect(() => lookup.failed(ranked[1]!)).toThrow(
      'address 1 has no pending query; call answered() or failed() once for each contact from next()',
    )
    lookup.next()
    lookup.answered(ranked[1]!, [])
    expect(() => lookup.answered(ranked[1]!, [])).toThrow('has no pending query')
  })
})

/**
 * Runs a lookup to completion. `respond` gives each contact's response, and `order` picks which pending query completes
 * next.
 */
function finish(
  lookup: IterativeLookup,
  respond: (contact: Contact) => readonly Contact[] | undefined,
  order: (waiting: number) => number,
): { readonly maxInFlight: number } {
  const waiting: Contact[] = []
  let maxInFlight = 0
  for (let steps = 0; !lookup.isOver; steps++) {
    waiting.push(...lookup.next())
    maxInFlight = Math.max(maxInFlight, waiting.length)
    expect(waiting.length, 'the lookup is stuck').toBeGreaterThan(0)
    expect(steps).toBeLessThan(1000)
    const [contact] = waiting.splice(order(waiting.length), 1)
    const known = respond(contact!)
    if (known === undefined) lookup.failed(contact!)
    else lookup.answered(contact!, known)
  }
  return { maxInFlight }
}

test('a lookup over full routing tables finds the k closest nodes regardless of response order', async () => {
  const contacts = Array.from({ length: 200 }, (_, node) => ({ id: idOf(`node ${node}`), address: node as Address }))
  const tables = contacts.map(({ id }) => new RoutingTable(id, { k: 6 }))
  for (const [node, table] of tables.entries()) {
    for (const contact of deriveStream(1, 'meet', node).shuffle(contacts)) table.seen(contact, 0)
  }
  const world = fc.record({ name: fc.string(), from: fc.integer({ min: 0, max: 199 }), seed: fc.nat() })
  await fc.assert(
    fc.property(world, fc.integer({ min: 1, max: 8 }), ({ name, from, seed }, alpha) => {
      const key = idOf(name)
      const random = deriveStream(seed, 'order')
      const options: LookupOptions = { k: 6, alpha, resiliency: 6 }
      const lookup = new IterativeLookup(key, tables[from]!.closest(key, 6), options)
      const others = contacts.filter(({ address }) => address !== from)
      const respond = ({ address }: Contact): Contact[] =>
        tables[address]!.closest(key, 7)
          .filter((contact) => contact.address !== from)
          .slice(0, 6)
      const { maxInFlight } = finish(lookup, respond, (waiting) => random.integer(waiting))
      expect(lookup.closest).toEqual(closestContacts(others, key, 6))
      expect(maxInFlight).toBeLessThanOrEqual(alpha)
    }),
    cases(200),
  )
})

test('for arbitrary responses, a lookup terminates, never repeats a query, and returns only contacts that responded', async () => {
  const behavior = fc.array(
    fc.oneof(fc.constant(undefined), fc.array(fc.integer({ min: 0, max: 59 }), { maxLength: 8 })),
    {
      minLength: 60,
      maxLength: 60,
    },
  )
  await fc.assert(
    fc.property(behavior, fc.uniqueArray(fc.integer({ min: 0, max: 59 })), fc.nat(), (answers, known, seed) => {
      const random = deriveStream(seed, 'order')
      const lookup = new IterativeLookup(target, byRank(...known), { k: 5, alpha: 3, resiliency: 2 })
      const asked: number[] = []
      const respond = (contact: Contact): Contact[] | undefined => {
        asked.push(rank(contact))
        const answer = answers[rank(contact)]
        return answer === undefined ? undefined : byRank(...answer)
      }
      finish(lookup, respond, (waiting) => random.integer(waiting))
      expect(new Set(asked).size).toBe(asked.length)
      const answered = asked.filter((each) => answers[each] !== undefined).sort((a, b) => a - b)
      expect(ranks(lookup.closest)).toEqual(answered.slice(0, 5))
    }),
    cases(500),
  )
})

test.each([
  [{ k: 0 }, 'k is 0; it must be an integer from 1 to 100'],
  [{ alpha: 0 }, 'alpha is 0'],
  [{ k: 4, resiliency: 5 }, 'resiliency is 5; it must be an integer from 1 to 4'],
  [{ maxAsked: 0 }, 'maxAsked is 0'],
])('IterativeLookup rejects the options %j', (options, message) => {
  expect(() => new IterativeLookup(target, [], options)).toThrow(message)
})

import type { Address } from '@peerlab/engine'
import {
  bitcoinCoreTable,
  bitcoind093Table,
  groupedEndpoints,
  isTerrible,
  randomEndpoint,
  restoreTable,
  saveTable,
  trashEndpoint,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import {
  checkTable,
  connect,
  connectAtRandom,
  contents,
  day,
  endpoint,
  hour,
  minute,
  restarted,
  tableUnderTest,
} from '../../../support/address-table.ts'

const presets = [
  ['bitcoind 0.9.3', bitcoind093Table],
  ['Bitcoin Core', bitcoinCoreTable],
] as const

const target = endpoint('8.8.8.8:8333')
const source = endpoint('9.9.9.9:8333')

describe('AddressTable.add', () => {
  test('puts an address in the new table and backdates its timestamp by two hours', () => {
    const { table, clock } = tableUnderTest()
    clock.now = 10 * hour
    expect(table.add(target, source, 9 * hour)).toBe(true)
    expect(table.find(target)).toMatchObject({ endpoint: target, source, time: 7 * hour, attempts: 0, inTried: false })
    expect(table.newCount).toBe(1)
    expect(table.triedCount).toBe(0)
    expect(table.size).toBe(1)
  })

  test("doesn't backdate the timestamp when a peer advertises itself", () => {
    const { table } = tableUnderTest()
    table.add(target, target, 0)
    expect(table.find(target)!.time).toBe(0)
  })

  test('rejects unroutable addresses', () => {
    const { table } = tableUnderTest()
    for (const text of ['10.0.0.1:8333', '127.0.0.1:8333', '255.255.255.255:8333'])
      expect(table.add(endpoint(text), source, 0), text).toBe(false)
    expect(table.add(0 as Address, source, 0)).toBe(false)
    expect(table.size).toBe(0)
  })

  test.each([
    ['a recently seen address', 'an hour', hour],
    ['a long-offline address', 'a day', day],
  ])('updates %s only if the new timestamp is over %s later', (_address, _unit, unit) => {
    const { table, clock } = tableUnderTest()
    clock.now = 10 * unit
    const times = [4, 4.9, 5.1].map((units) => {
      table.add(target, source, units * unit)
      return table.find(target)!.time
    })
    expect(times).toEqual([4, 4, 5.1].map((units) => expect.closeTo(units * unit - 2 * hour)))
  })

  test('stores an address in one bucket of the new table for each netgroup that advertises it, up to four buckets', () => {
    const run = tableUnderTest()
    const advertiseFrom = (source: string): number => {
      run.clock.now += 1
      for (let i = 0; i < 200; i++) run.table.add(target, endpoint(source), run.clock.now + i * 4 * hour)
      return run.table.find(target)!.newBuckets.length
    }
    run.clock.now = 0
    expect(advertiseFrom('20.1.0.1:8333')).toBe(1)
    expect(advertiseFrom('20.1.7.9:8333')).toBe(1)
    for (let group = 2; group < 60; group++) advertiseFrom(`20.${group}.0.1:8333`)
    expect(run.table.find(target)!.newBuckets.length).toBe(4)
    expect(run.table.newCount).toBe(1)
  })

  test('adds a known address to a second bucket in the new table about 50% of the time', () => {
    let added = 0
    const random = tableUnderTest().random
    for (let seed = 0; seed < 2000; seed++) {
      const { table, clock } = tableUnderTest({}, seed)
      clock.now = day
      table.add(target, randomEndpoint(random, 1), 0)
      if (table.add(target, randomEndpoint(random, 1), 6 * hour)) added++
    }
    // The address is added to a second bucket with probability 1/2, unless both sources map to the same bucket out of
    // 256.
    expect(Math.abs(added / 2000 - (0.5 * 255) / 256)).toBeLessThan(3 * Math.sqrt(0.25 / 2000))
  })

  test('the same IP address with a different port is a separate entry in Bitcoin Core, but not in bitcoind 0.9.3', () => {
    const other = endpoint('8.8.8.8:18333')
    for (const [name, parameters] of presets) {
      const { table } = tableUnderTest(parameters)
      table.add(target, source, 0)
      expect(table.add(other, source, 0), name).toBe(name === 'Bitcoin Core')
      expect(table.find(other) === undefined, name).toBe(name !== 'Bitcoin Core')
      table.good(other)
      expect(table.triedCount, name).toBe(name === 'Bitcoin Core' ? 1 : 0)
    }
  })
})

describe('a successful connection', () => {
  test('a successful connection moves an address from the new table to the tried table and refreshes its timestamp', () => {
    const run = tableUnderTest()
    run.table.add(target, source, -day)
    run.clock.now = hour
    run.table.good(target)
    expect(run.table.find(target)).toMatchObject({
      time: hour,
      lastSuccess: hour,
      attempts: 0,
      inTried: true,
      newBuckets: [],
    })
    run.table.good(target)
    expect(run.table.add(target, source, 2 * hour)).toBe(false)
    expect(run.table.newCount).toBe(0)
    expect(run.table.triedCount).toBe(1)
    checkTable(run.table)
  })

  test("Bitcoin Core doesn't refresh an address's timestamp on connecting, because that would reveal the node's peers", () => {
    const run = tableUnderTest(bitcoinCoreTable)
    run.table.add(target, source, -day)
    run.table.good(target)
    expect(run.table.find(target)).toMatchObject({ time: -day - 2 * hour, lastSuccess: 0, inTried: true })
  })

  test("a successful connection to an unknown address doesn't add the address to the table", () => {
    const { table } = tableUnderTest()
    table.good(target)
    table.attempt(target)
    table.connected(target)
    expect(table.size).toBe(0)
    expect(table.find(target)).toBeUndefined()
  })

  test('refreshes the timestamp every 20 minutes while the peer stays connected', () => {
    const run = tableUnderTest()
    connect(run, target)
    run.clock.now = 20 * minute
    run.table.connected(target)
    expect(run.table.find(target)!.time).toBe(0)
    run.clock.now = 21 * minute
    run.table.connected(target)
    expect(run.table.find(target)!.time).toBe(21 * minute)
  })
})

describe('eviction from a full bucket', () => {
  const one = { triedBuckets: 1, newBuckets: 1, triedBucketsPerGroup: 1, newBucketsPerSourceGroup: 1 }

  test('a full bucket in the tried table moves the oldest of four randomly chosen entries back to the new table', () => {
    let oldestGone = 0
    for (let seed = 0; seed < 1000; seed++) {
      const run = tableUnderTest({ ...one, bucketSize: 8 }, seed)
      const addresses = connectAtRandom(run, 8, hour) // oldest first
      const newcomer = randomEndpoint(run.random, 8333)
      connect(run, newcomer)
      const left = addresses.filter((address) => !run.table.find(address)!.inTried)
      expect(run.table.triedCount).toBe(8)
      expect(run.table.newCount).toBe(1)
      expect(left).toHaveLength(1)
      // The oldest of any four sampled entries can't be one of the three newest entries.
      expect(addresses.indexOf(left[0]!)).toBeLessThan(5)
      if (left[0] === addresses[0]) oldestGone++
      checkTable(run.table)
    }
    // Four of the eight entries include the oldest one half of the time.
    expect(Math.abs(oldestGone / 1000 - 0.5)).toBeLessThan(3 * Math.sqrt(0.25 / 1000))
  })

  test('a full bucket in the new table first evicts an entry that is a month old, is dated in the future, or has failed three times', () => {
    for (const defect of ['old', 'future', 'failed']) {
      const run = tableUnderTest({ ...one, bucketSize: 8 })
      const addresses = Array.from({ length: 8 }, () => trashEndpoint(run.random))
      for (const [i, address] of addresses.entries()) {
        const isOld = i === 5 && defect === 'old'
        run.table.add(address, address, isOld ? -31 * day : i === 5 && defect === 'future' ? hour : 0)
      }
      if (defect === 'failed') for (let i = 0; i < 3; i++) run.table.attempt(addresses[5]!)
      run.clock.now = 2 * minute // entries are protected for a minute after an attempt
      run.table.add(randomEndpoint(run.random, 8333), source, 0)
      const gone = addresses.filter((address) => run.table.find(address) === undefined)
      expect(gone, defect).toEqual([addresses[5]])
    }
  })

  test('a full bucket in the new table evicts the oldest of four randomly chosen entries if isTerrible() flags no entry', () => {
    const run = tableUnderTest({ ...one, bucketSize: 8 })
    const addresses = Array.from({ length: 8 }, () => trashEndpoint(run.random))
    for (const [i, address] of addresses.entries()) run.table.add(address, address, i - day)
    run.table.add(randomEndpoint(run.random, 8333), source, 0)
    const gone = addresses.filter((address) => run.table.find(address) === undefined)
    expect(gone).toHaveLength(1)
    expect(run.table.newCount).toBe(8)
    expect(addresses.indexOf(gone[0]!)).toBeLessThan(5)
  })

  test('when each address hashes to a fixed slot, an address entering the tried table evicts only the entry in that slot', () => {
    // Make the new table large, because an address must enter the new table before moving to the tried table.
    const room = { ...one, newBuckets: 4096, newBucketsPerSourceGroup: 4096, bucketSize: 8 }
    const run = tableUnderTest({ ...room, eviction: 'fixed-position' })
    const addresses = connectAtRandom(run, 200)
    const last = new Map(addresses.map((address) => [run.table.store.placement.position(address, 'tried', 0), address]))
    for (const [position, address] of last) expect(run.table.store.tried.at(0, position)!.endpoint).toBe(address)
    expect(run.table.triedCount).toBe(last.size)
    checkTable(run.table)
  })

  test("when each address hashes to a fixed slot, an advertised address can't displace a usable entry in the new table", () => {
    const run = tableUnderTest({ ...one, bucketSize: 8, eviction: 'fixed-position' })
    const advertised = Array.from({ length: 200 }, () => trashEndpoint(run.random))
    const first = new Map<number, number>()
    for (const address of advertised) {
      const position = run.table.store.placement.position(address, 'new', 0)
      expect(run.table.add(address, source, 0)).toBe(!first.has(position))
      if (!first.has(position)) first.set(position, address)
    }
    for (const [position, address] of first) expect(run.table.store.new.at(0, position)!.endpoint).toBe(address)
  })

  test('when each address hashes to a fixed slot, an entry in the new table is evicted if isTerrible() flags it or another bucket has a copy', () => {
    const rivals = (): ReturnType<typeof tableUnderTest> =>
      tableUnderTest({
        ...one,
        newBuckets: 64,
        newBucketsPerSourceGroup: 64,
        bucketSize: 1,
        eviction: 'fixed-position',
      })
    const terrible = rivals()
    terrible.table.add(target, source, -40 * day)
    expect(terrible.table.add(endpoint('8.8.1.1:8333'), source, 0)).toBe(true)
    expect(terrible.table.find(target)).toBeUndefined()

    const spare = rivals()
    spare.clock.now = 160 * hour
    for (let i = 0; i < 40; i++) spare.table.add(target, endpoint(`20.${i}.0.1:8333`), i * 4 * hour)
    const bucketCount = spare.table.find(target)!.newBuckets.length
    expect(bucketCount).toBeGreaterThan(1)
    const rest = endpoint('8.8.1.1:8333')
    for (let i = 0; i < 40; i++) spare.table.add(rest, endpoint(`20.${i}.0.1:8333`), 0)
    expect(spare.table.find(rest)).toBeDefined()
    expect(spare.table.find(target)!.newBuckets.length).toBeLessThan(bucketCount)
    checkTable(spare.table)
  })
})

test('isTerrible flags addresses that are stale, dated in the future, or failing repeatedly', () => {
  const now = 100 * day
  const never = { lastSuccess: undefined, lastTry: undefined, lastBlamed: undefined, attempts: 0 }
  const entry = { endpoint: target, source, time: now, ...never, inTried: false, newBuckets: [] }
  const terrible = (change: object): boolean => isTerrible({ ...entry, ...change }, now, 30 * day)
  expect(terrible({})).toBe(false)
  expect(terrible({ time: now - 30 * day })).toBe(false)
  expect(terrible({ time: now - 30 * day - 1 })).toBe(true)
  expect(terrible({ time: now + 10 * minute })).toBe(false)
  expect(terrible({ time: now + 10 * minute + 1 })).toBe(true)
  expect(terrible({ attempts: 2 })).toBe(false)
  expect(terrible({ attempts: 3 })).toBe(true)
  const succeeded = { lastSuccess: now - 7 * day - 1 }
  expect(terrible({ ...succeeded, attempts: 9 })).toBe(false)
  expect(terrible({ ...succeeded, attempts: 10 })).toBe(true)
  expect(terrible({ lastSuccess: now - 7 * day, attempts: 10 })).toBe(false)
  // A connection attempt from the last minute may still succeed.
  const old = { time: now - 40 * day }
  expect(terrible({ ...old, lastTry: now - minute })).toBe(false)
  expect(terrible({ ...old, lastTry: now - minute - 1 })).toBe(true)
})

describe('netgroup limits', () => {
  test.each(presets)(
    'addresses from one netgroup occupy at most triedBucketsPerGroup buckets of the tried table in %s',
    (_name, parameters) => {
      const run = tableUnderTest({ ...parameters, testBeforeEvict: false })
      const buckets = new Set<number>()
      for (const address of groupedEndpoints(run.random, { groups: 1, perGroup: 2000 })) {
        connect(run, address)
        buckets.add(run.table.store.placement.triedBucket(address))
      }
      expect(buckets.size).toBeLessThanOrEqual(parameters.triedBucketsPerGroup)
      expect(buckets.size).toBeGreaterThan(parameters.triedBucketsPerGroup / 2)
      expect(run.table.triedCount).toBeLessThanOrEqual(buckets.size * parameters.bucketSize)
      checkTable(run.table)
    },
  )

  test.each(presets)(
    'addresses advertised by one netgroup occupy at most newBucketsPerSourceGroup buckets of the new table in %s',
    (_name, parameters) => {
      const run = tableUnderTest(parameters)
      for (let i = 0; i < 20_000; i++) run.table.add(trashEndpoint(run.random), source, 0)
      expect(run.table.store.new.occupied).toBeLessThanOrEqual(parameters.newBucketsPerSourceGroup)
      expect(run.table.store.new.occupied).toBeGreaterThan(parameters.newBucketsPerSourceGroup * 0.75)
      checkTable(run.table)
    },
  )

  test('an address maps to different buckets on different nodes, because each node has its own secret hash key', () => {
    const buckets = Array.from({ length: 20 }, (_, seed) => {
      return tableUnderTest({}, seed).table.store.placement.triedBucket(target)
    })
    expect(new Set(buckets).size).toBeGreaterThan(10)
  })
})

describe('saveTable and restoreTable', () => {
  test.each(presets)(
    'saving and restoring a table preserves everything except the times of connection attempts in %s',
    (_name, parameters) => {
      const run = tableUnderTest({ ...parameters, testBeforeEvict: false })
      connectAtRandom(run, 3000, hour)
      for (let i = 0; i < 5000; i++) run.table.add(trashEndpoint(run.random), randomEndpoint(run.random, 1), -i)
      const first = [...run.table.store.entries][0]!.endpoint
      run.table.attempt(first)
      const { table } = restarted(run)
      expect(contents(table)).toEqual(contents(run.table))
      expect(table.key).toEqual(run.table.key)
      expect(table.find(first)!.lastTry).toBeUndefined()
      expect(table.find(first)!.attempts).toBe(1)
      checkTable(table)
    },
  )

  test.each([presets, [...presets].reverse()].map(([[from, before], [to, after]]) => ({ from, before, to, after })))(
    'a table saved with the $from parameters keeps over 85% of its entries when restored with the $to parameters',
    ({ before, after }) => {
      const run = tableUnderTest({ ...before, testBeforeEvict: false })
      connectAtRandom(run, 1000, hour)
      for (let i = 0; i < 2000; i++) run.table.add(trashEndpoint(run.random), randomEndpoint(run.random, 1), -i)
      const { table } = restarted(run, after)
      checkTable(table)
      expect(table.triedCount).toBeGreaterThan(0.85 * run.table.triedCount)
      expect(table.newCount).toBeGreaterThan(0.85 * run.table.newCount)
    },
  )

  test('restoreTable() rejects corrupt data', () => {
    const run = tableUnderTest()
    connectAtRandom(run, 3)
    const options = { random: run.random, now: () => 0 }
    const { key, entries } = saveTable(run.table)
    for (const broken of [entries.slice(0, -1), [7, ...entries.slice(1)]]) {
      expect(() => restoreTable({ key, entries: broken }, options)).toThrow('pass a value returned by saveTable')
    }
    expect(() => restoreTable({ key }, options)).toThrow('has no entries')
    expect(restoreTable({ key, entries }, options).triedCount).toBe(3)
  })
})

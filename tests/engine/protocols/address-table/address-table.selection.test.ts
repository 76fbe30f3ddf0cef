import {
  bitcoinCoreTable,
  bitcoind093Table,
  getChance,
  randomEndpoint,
  trashEndpoint,
  type Ipv4Endpoint,
  type TableParameters,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import {
  connectAtRandom,
  day,
  endpoint,
  hour,
  minute,
  restarted,
  tableUnderTest,
} from '../../../support/address-table.ts'
import { cases, fc } from '../../../support/fast-check.ts'

type Run = ReturnType<typeof tableUnderTest>

/** Returns the fraction of draws that selected each address. */
function shares(run: Run, draws: number, outgoing = 0): Map<Ipv4Endpoint, number> {
  const counts = new Map<Ipv4Endpoint, number>()
  for (let i = 0; i < draws; i++) {
    const selected = run.table.select({ outgoing })!
    counts.set(selected, (counts.get(selected) ?? 0) + 1 / draws)
  }
  return counts
}

function triedShare(run: Run, draws: number, outgoing: number): number {
  let share = 0
  for (const [address, each] of shares(run, draws, outgoing)) if (run.table.find(address)!.inTried) share += each
  return share
}

const within3Errors = (measured: number, p: number, n: number): void =>
  expect(Math.abs(measured - p)).toBeLessThan(3 * Math.sqrt((p * (1 - p)) / n))

describe('choosing between the tried and new tables', () => {
  test.each([0, 1, 4, 7, 8, 12])(
    'picks the tried table with the probability given in the eclipse attack paper when the node has %i outbound connections',
    (outgoing) => {
      const run = tableUnderTest()
      connectAtRandom(run, 400)
      for (let i = 0; i < 100; i++) run.table.add(trashEndpoint(run.random), randomEndpoint(run.random, 1), 0)
      const rho = run.table.triedCount / run.table.newCount
      const omega = Math.min(outgoing, 8)
      const p = (Math.sqrt(rho) * (9 - omega)) / (omega + 1 + Math.sqrt(rho) * (9 - omega))
      within3Errors(triedShare(run, 2000, outgoing), p, 2000)
    },
  )

  test('Bitcoin Core picks the tried table and the new table equally often, regardless of their sizes', () => {
    const run = tableUnderTest(bitcoinCoreTable)
    connectAtRandom(run, 500)
    for (let i = 0; i < 10; i++) run.table.add(trashEndpoint(run.random), randomEndpoint(run.random, 1), 0)
    within3Errors(triedShare(run, 2000, 0), 0.5, 2000)
  })

  test('skips an empty table, and uses only the new table when newOnly is set', () => {
    const run = tableUnderTest()
    expect(run.table.select()).toBeUndefined()
    expect(run.table.select({ newOnly: true })).toBeUndefined()
    const [tried] = connectAtRandom(run, 1)
    expect(run.table.select({ outgoing: 8 })).toEqual(tried)
    expect(run.table.select({ newOnly: true })).toBeUndefined()
    const unverified = trashEndpoint(run.random)
    run.table.add(unverified, tried!, 0)
    for (let i = 0; i < 20; i++) expect(run.table.select({ newOnly: true })).toBe(unverified)
  })
})

describe('freshness bias', () => {
  test("an address's selection weight is 1 / (1 + τ), where τ is its age in units of ten minutes", async () => {
    await fc.assert(
      fc.property(fc.double({ min: -10, max: 500, noNaN: true }), (tau) => {
        const run = tableUnderTest()
        connectAtRandom(run, 1)
        const entry = [...run.table.store.entries][0]!
        const after = getChance({ ...entry, lastTry: undefined }, entry.time + tau * 10 * minute, run.table.parameters)
        expect(after).toBeCloseTo(1 / (1 + Math.max(0, tau)), 12)
      }),
      cases(100),
    )
  })

  test('the selection rate of a one-hour-old address relative to a fresh address matches the freshness bias formula', () => {
    const run = tableUnderTest({ triedBuckets: 1 })
    run.clock.now = -hour
    const [old] = connectAtRandom(run, 1)
    run.clock.now = 0
    connectAtRandom(run, 1)
    const after = restarted(run)
    // Each round draws either address with probability 1/2, until one is accepted.
    let chosen = 0
    let undecided = 1
    for (let round = 0, factor = 1; round < 60; round++, factor *= 1.2) {
      const accepted = { old: Math.min(1, factor / 7) / 2, fresh: 1 / 2 }
      chosen += undecided * accepted.old
      undecided *= 1 - accepted.old - accepted.fresh
    }
    within3Errors(shares(after, 4000).get(old!)!, chosen, 4000)
  })

  test('selects stale and fresh addresses equally often when selection is uniform', () => {
    const run = tableUnderTest({ triedBuckets: 1, bucketSize: 10, selection: 'uniform' })
    run.clock.now = -20 * day
    connectAtRandom(run, 5)
    run.clock.now = 0
    connectAtRandom(run, 5)
    const counts = shares(restarted(run), 5000)
    expect(counts.size).toBe(10)
    for (const share of counts.values()) expect(Math.abs(share - 0.1)).toBeLessThan(4 * Math.sqrt(0.09 / 5000))
  })
})

describe('failed addresses', () => {
  test('an address is rarely selected for ten minutes after a failed connection attempt, and less often after each further failure', () => {
    const run = tableUnderTest({ triedBuckets: 1, selection: 'uniform' })
    const [failed] = connectAtRandom(run, 2)
    const entry = run.table.find(failed!)!
    const chance = (): number => getChance(entry, run.clock.now, run.table.parameters)
    expect(chance()).toBe(0.01)
    run.clock.now = 10 * minute
    expect(chance()).toBe(1)
    for (let failures = 1; failures < 5; failures++) {
      run.table.attempt(failed!)
      expect(chance()).toBeCloseTo(0.01 / 1.5 ** failures, 12)
      run.clock.now += 10 * minute
      expect(chance()).toBeCloseTo(1 / 1.5 ** failures, 12)
    }
    expect(shares(run, 3000).get(failed!)).toBeLessThan(0.3)
  })

  test("Bitcoin Core stops lowering an address's selection probability after eight failed attempts", () => {
    const run = tableUnderTest(bitcoinCoreTable)
    const [failed, other] = connectAtRandom(run, 2)
    for (let i = 0; i < 20; i++) {
      run.table.attempt(failed!)
      run.clock.now += 1
      run.table.good(other!)
    }
    run.clock.now = hour
    expect(getChance(run.table.find(failed!)!, hour, bitcoinCoreTable)).toBeCloseTo(0.66 ** 8, 12)
  })

  test('while the node is offline, Bitcoin Core counts one failure per address, but bitcoind 0.9.3 counts every failed attempt', () => {
    const runOffline = (parameters: Partial<TableParameters>): [attempts: number, sampled: number] => {
      const run = tableUnderTest({ ...parameters, answerShare: 1 })
      const unverified = Array.from({ length: 20 }, () => trashEndpoint(run.random))
      for (const each of unverified) run.table.add(each, randomEndpoint(run.random, 1), 0)
      for (let i = 0; i < 60; i++) {
        run.clock.now += minute
        for (const each of unverified) run.table.attempt(each)
      }
      run.clock.now += 2 * minute
      return [run.table.find(unverified[0]!)!.attempts, run.table.sample().length]
    }
    expect(runOffline(bitcoinCoreTable)).toEqual([1, 20])
    expect(runOffline(bitcoind093Table)).toEqual([60, 0])
  })

  test('a failed address is still selected if the table has no other address', () => {
    const run = tableUnderTest()
    const [only] = connectAtRandom(run, 1)
    for (let i = 0; i < 40; i++) run.table.attempt(only!)
    run.clock.now = 20 * day
    expect(run.table.select()).toBe(only)
  })
})

describe('sampling addresses for getaddr', () => {
  test("a getaddr sample contains 23% of the table's addresses, up to the configured maximum", () => {
    for (const [parameters, maxSize] of [
      [{}, 2500],
      [bitcoinCoreTable, 1000],
    ] as const) {
      const run = tableUnderTest(parameters)
      for (let i = 0; i < 1000; i++) run.table.add(trashEndpoint(run.random), randomEndpoint(run.random, 1), 0)
      expect(run.table.sample().length).toBe(Math.floor(0.23 * run.table.size))
      for (let i = 0; i < 14_000; i++) run.table.add(trashEndpoint(run.random), randomEndpoint(run.random, 1), 0)
      expect(run.table.sample().length).toBe(maxSize)
    }
  })

  test('excludes duplicates and addresses that isTerrible() flags', () => {
    const run = tableUnderTest({ answerShare: 1 })
    const good = connectAtRandom(run, 50)
    const old = endpoint('8.8.8.8:8333')
    run.table.add(old, old, -31 * day)
    const answer = run.table.sample().map(({ endpoint }) => endpoint)
    expect(answer.length).toBe(50)
    expect(new Set(answer)).toEqual(new Set(good))
  })
})

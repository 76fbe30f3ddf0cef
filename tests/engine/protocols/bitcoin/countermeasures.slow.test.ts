/** Tests the ten countermeasures from Heilman et al. 2015 one at a time. */
import { bitcoind093, countermeasureNames, withCountermeasures, type Countermeasures } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { hour, minute } from '../../../support/address-table.ts'
import { summarize } from '../../../support/statistics.ts'
import { attack, restarts, type Attack } from '../../../support/eclipse.ts'

const withOne = (name: keyof Countermeasures): typeof bitcoind093 => withCountermeasures(bitcoind093, { [name]: true })

/** Returns the paths of the fields that differ, such as `table.eviction`. */
function changed(before: object, after: object, path = ''): string[] {
  return Object.entries(after).flatMap(([key, value]) => {
    const old = (before as Record<string, unknown>)[key]
    if (typeof value === 'object' && value !== null) return changed(old as object, value as object, `${path}${key}.`)
    return value === old ? [] : [path + key]
  })
}

test('each countermeasure changes only its own parameters', () => {
  const changes = countermeasureNames.map((name) => changed(bitcoind093, withOne(name)).sort())
  expect(changes).toEqual([
    ['table.eviction'],
    ['table.selection'],
    ['table.testBeforeEvict'],
    ['feelerInterval'],
    ['anchors', 'blockOnly'],
    [
      'table.maxNewPositions',
      'table.newBuckets',
      'table.newBucketsPerSourceGroup',
      'table.triedBuckets',
      'table.triedBucketsPerGroup',
    ],
    ['outgoing'],
    ['acceptsUnsolicited'],
    ['incomingPerHost'],
    ['detectsAnomalies'],
  ])
})

test('enabling no countermeasures changes nothing, and enabling all ten combines their changes', () => {
  expect(withCountermeasures(bitcoind093, {})).toEqual(bitcoind093)
  const off = Object.fromEntries(countermeasureNames.map((name) => [name, false]))
  expect(withCountermeasures(bitcoind093, off)).toEqual(bitcoind093)
  const all = withCountermeasures(bitcoind093, Object.fromEntries(countermeasureNames.map((name) => [name, true])))
  const each = countermeasureNames.flatMap((name) => changed(bitcoind093, withOne(name)))
  expect(changed(bitcoind093, all).sort()).toEqual(each.sort())
})

describe('a 3,000-address botnet attacking a full table', () => {
  const botnet: Attack = { groups: 1500, perGroup: 2, round: 26 * minute, duration: 5 * hour, honest: 12_000 }

  function attackWith(chosen: Partial<Countermeasures>) {
    const { table, outgoing } = withCountermeasures(bitcoind093, chosen)
    const attacked = attack({ ...botnet, parameters: table }, 1)
    return { share: attacked.share, success: summarize(restarts(attacked, tries, outgoing)).mean }
  }

  const tries = 400
  const none = attackWith({})

  test("a botnet eclipses a node that has no countermeasures in more than 60% of the node's restarts", () => {
    expect(none.share).toBeGreaterThan(0.65)
    expect(none.success).toBeGreaterThan(0.6)
  })

  test('a botnet gets a smaller share of the table with deterministic eviction (countermeasure 1)', () => {
    const { share, success } = attackWith({ deterministicEviction: true })
    expect(share).toBeLessThan(none.share - 0.1)
    expect(success).toBeLessThan(none.success)
  })

  test('with random selection (countermeasure 2), a botnet that owns a fraction f of the table eclipses a node with probability f^8', () => {
    const { share, success } = attackWith({ randomSelection: true })
    expect(share).toBeCloseTo(none.share, 1)
    const odds = share ** 8
    expect(Math.abs(success - odds)).toBeLessThan(3 * Math.sqrt((odds * (1 - odds)) / tries))
    expect(success).toBeLessThan(none.success / 3)
  })

  test('a botnet gets under 2% of the table with test-before-evict (countermeasure 3) when honest entries respond', () => {
    const { share, success } = attackWith({ testBeforeEvict: true })
    expect(share).toBeLessThan(0.02)
    expect(success).toBe(0)
  })

  test('a botnet gets a much smaller share of the table with four times as many buckets (countermeasure 6)', () => {
    const { share, success } = attackWith({ moreBuckets: true })
    expect(share).toBeLessThan(none.share / 1.5)
    expect(success).toBeLessThan(none.success)
  })

  test('with 12 outbound connections (countermeasure 7), a botnet that owns a fraction f of the table eclipses a node with probability f^12', () => {
    const more = attackWith({ randomSelection: true, moreOutgoing: true })
    const odds = more.share ** 12
    expect(Math.abs(more.success - odds)).toBeLessThan(3 * Math.sqrt((odds * (1 - odds)) / 200) + 0.005)
  })
})

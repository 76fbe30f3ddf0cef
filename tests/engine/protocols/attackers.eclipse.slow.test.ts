import { deriveStream, type Address, type Host } from '@peerlab/engine'
import {
  bitcoind093,
  EclipseAttacker,
  formatEndpoint,
  groupedEndpoints,
  groupOf,
  hostOf,
  isRoutable,
  trashEndpoint,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { hour, minute } from '../../support/address-table.ts'
import { network, peersOf, restart, type Network } from '../../support/bitcoin.ts'

/** Poisoners fill the victim's tables. Occupiers then connect and stay, one for each inbound slot. */
const poisoners = 60
const occupiers = 20
const attackStart = 10 * minute
const poisonedAt = hour

/** Creates 20 honest nodes and an attacker that dials from each of its addresses every five minutes. */
function underAttack(): Network {
  const strangers = groupedEndpoints(deriveStream(1, 'attackers'), { groups: poisoners + occupiers, perGroup: 1 })
  return network({
    honest: 20,
    parameters: bitcoind093,
    victim: { ...bitcoind093, incoming: occupiers },
    strangers,
    stranger: (host, i, { endpoints }) => {
      const occupies = i >= poisoners
      const options = { victim: endpoints[0]!, phase: i / strangers.length, occupies }
      const roleOptions = occupies
        ? { start: poisonedAt, round: 10_000, trash: 0 }
        : { start: attackStart, round: 5 * minute, trash: 100 }
      return new EclipseAttacker(host, { ...options, ...roleOptions })
    },
  })
}

const isAttacker = (run: Network, peer: number): boolean => run.endpoints.indexOf(peer as Address) >= run.nodes.length

function captured(run: Network, ...kinds: string[]): number {
  return peersOf(run, 0, ...kinds).filter((peer) => isAttacker(run, peer)).length
}

describe('an eclipse attack', () => {
  const run = underAttack()
  run.simulation.runUntil(poisonedAt + minute)
  const before = {
    outgoing: captured(run, 'full-relay'),
    incoming: captured(run, 'incoming'),
    tried: [...run.nodes[0]!.table.store.entries].filter(({ inTried }) => inTried),
    trash: [...run.nodes[0]!.table.store.entries].filter(({ endpoint }) => hostOf(endpoint) >= 240 * 2 ** 24).length,
  }
  const restartTime = run.simulation.now
  restart(run, 0)
  run.simulation.runUntil(restartTime + 30 * minute)

  test('the attack adds every attacker address to the tried table with a fresh timestamp, and more than 1,000 unreachable addresses to the new table', () => {
    const attackers = before.tried.filter(({ endpoint }) => isAttacker(run, endpoint))
    const poisonerEntries = attackers.filter(
      ({ endpoint }) => run.endpoints.indexOf(endpoint) < run.nodes.length + poisoners,
    )
    expect(poisonerEntries.length).toBe(poisoners)
    for (const { time } of poisonerEntries) expect(time).toBeGreaterThan(restartTime - 6 * minute)
    expect(before.trash).toBeGreaterThan(1000)
    expect(run.nodes[0]!.table.newCount).toBeLessThanOrEqual(256 * 64)
  })

  test("the attacker occupies the victim's free inbound slots", () => {
    expect(before.incoming).toBeGreaterThan(occupiers / 4)
    expect(captured(run, 'incoming')).toBeGreaterThan(occupiers / 2)
  })

  test("the attacker controls most of the victim's outbound connections after the victim restarts", () => {
    const outgoing = peersOf(run, 0, 'full-relay').length
    expect(captured(run, 'full-relay')).toBeGreaterThan(outgoing / 2)
    expect(captured(run, 'full-relay')).toBeGreaterThan(before.outgoing)
    expect(
      run.reports.some(
        ({ event, detail }) => event === 'captured' && detail['peer'] === formatEndpoint(run.endpoints[0]!),
      ),
    ).toBe(true)
  })
})

test('EclipseAttacker never closes a connection that the victim opened', () => {
  const run = underAttack()
  run.simulation.runUntil(poisonedAt)
  restart(run, 0)
  run.simulation.runUntil(poisonedAt + 10 * minute)
  const peers = peersOf(run, 0, 'full-relay').filter((peer) => isAttacker(run, peer))
  run.simulation.runUntil(2 * hour)
  expect(peers.length).toBeGreaterThan(0)
  for (const peer of peers) expect(peersOf(run, 0, 'full-relay')).toContain(peer)
})

test('EclipseAttacker keeps a connection that the victim opens just before the scheduled disconnect', () => {
  const strangers = groupedEndpoints(deriveStream(1, 'one'), { groups: 1, perGroup: 1 })
  const run = network({
    honest: 1,
    seeds: 0,
    strangers,
    stranger: (host, _i, { endpoints }) =>
      new EclipseAttacker(host, { victim: endpoints[0]!, round: hour, start: 10_000, trash: 0 }),
  })
  run.simulation.runUntil(10_500)
  expect(peersOf(run, 0, 'incoming')).toEqual(strangers)
  restart(run, 0)
  run.simulation.runUntil(30 * minute)
  expect(peersOf(run, 0, 'full-relay')).toEqual(strangers)
  const closed = run.reports.filter(({ event, node }) => event === 'closed' && node === 0)
  expect(closed.map(({ detail }) => detail['why'])).toEqual(['shutdown'])
})

describe('attacker addresses', () => {
  test('groupedEndpoints returns distinct addresses with the requested netgroup count and size', () => {
    for (const [groups, perGroup] of [
      [32, 256],
      [2300, 2],
      [1, 65_536],
    ] as const) {
      const endpoints = groupedEndpoints(deriveStream(1, 'grouped'), { groups, perGroup })
      expect(new Set(endpoints).size).toBe(groups * perGroup)
      const counts = new Map<number, number>()
      for (const each of endpoints) counts.set(groupOf(each), (counts.get(groupOf(each)) ?? 0) + 1)
      expect([counts.size, ...new Set(counts.values())]).toEqual([groups, perGroup])
    }
  })

  test('trashEndpoint() returns addresses that are in a reserved IP range but that isRoutable() still accepts', () => {
    const random = deriveStream(1, 'trash')
    for (let i = 0; i < 1000; i++) {
      const trash = trashEndpoint(random)
      expect(isRoutable(trash)).toBe(true)
      expect(hostOf(trash)).toBeGreaterThanOrEqual(240 * 2 ** 24)
    }
  })
})

test('EclipseAttacker and groupedEndpoints reject out-of-range options', () => {
  const victim = 1 as Address
  for (const [options, message] of [
    [{ round: 0 }, 'round is 0'],
    [{ round: 1, phase: 2 }, 'phase is 2'],
    [{ round: 1, trash: 1001 }, 'trash is 1001'],
  ] as const)
    expect(() => new EclipseAttacker({} as Host, { victim, ...options })).toThrow(message)
  expect(() => groupedEndpoints(deriveStream(1, ''), { groups: 0, perGroup: 1 })).toThrow('groups is 0')
})

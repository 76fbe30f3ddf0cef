/** Tests the `sybil` scenario, which models go-ethereum's routing table before and after Marcus et al. 2018. */
import type { Address, Host, Message } from '@peerlab/engine'
import { GethDiscovery, gethLimits, idOf, SybilHost, type Id } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun, statesOf } from '../../../support/scenario-runs.ts'

const id = 'sybil'
const seeds = [1, 2, 3, 4, 5]

describe('one Sybil host with 1,000 keys', () => {
  test("without subnet limits, a single Sybil host takes more than 75% of the victim's routing table", () => {
    for (const seed of seeds) {
      const run = finished(id, seed)
      expect(measured(run, 'share')).toBeGreaterThan(0.75)
      expect(run.world.measures()).toMatchObject({ keys: 1000, subnets: 1, refused: 0 })
      expect(measured(run, 'bill')).toBe(measured(sharedRun(id, seed, { keys: 1 }), 'bill'))
    }
  })

  test('with subnet limits, a single Sybil host gets only ten routing table slots, no matter how many keys it has', () => {
    for (const seed of seeds) {
      const places = [100, 1000, 3000].map((keys) => measured(sharedRun(id, seed, { limits: true, keys }), 'places'))
      expect(places).toEqual(Array(3).fill(gethLimits.perSubnetInTable))
    }
  })
})

describe('a Sybil attack against subnet limits', () => {
  test('the attacker gains table slots in proportion to the number of rented subnets, at a proportional cost', () => {
    for (const seed of seeds) {
      const [one, two, four] = [1, 2, 4].map((rented) => finished(id, seed, { limits: true, rented }))
      for (const name of ['places', 'bill', 'subnets']) {
        expect(measured(two!, name)).toBe(2 * measured(one!, name))
        expect(measured(four!, name)).toBe(4 * measured(one!, name))
      }
    }
  })

  test('the attacker gains nothing from extra hosts in the same subnet', () => {
    const hosts = (rented: number) => finished(id, 7, { limits: true, rented, perSubnet: 20 })
    expect(measured(hosts(10), 'places')).toBe(measured(hosts(1), 'places'))
    expect(measured(hosts(10), 'subnets')).toBe(1)
  })

  test("the attacker's share of the routing table reaches the formula's upper bound but never exceeds it", () => {
    for (const seed of seeds) {
      for (const parameters of [{}, { limits: true }, { limits: true, rented: 5 }]) {
        const { measured: line, formula } = finished(id, seed, parameters).world.curves(100_000)
        for (const [i, [, share]] of line.points.entries()) {
          expect(share).toBeLessThanOrEqual(formula!.points[i]![1] + 1e-12)
        }
      }
      const { measured: line, formula } = finished(id, seed, { limits: true }).world.curves(50)
      expect(line.points.at(-1)![1]).toBe(formula!.points.at(-1)![1])
    }
  })
})

test('honest nodes that joined first keep their slots, and the table refills after the victim restarts', () => {
  for (const seed of seeds) {
    const kept = finished(id, seed)
    expect(measured(kept, 'honestPlaces')).toBe(23)
    const restarted = finished(id, seed, {}, [act(25_000, 'crash', { node: 0 }), act(25_100, 'restart', { node: 0 })])
    expect(measured(restarted, 'places') + measured(restarted, 'honestPlaces')).toBeGreaterThan(0)
    expect(measured(restarted, 'honestPlaces')).toBeLessThanOrEqual(23)
  }
})

test('the rent action adds a host and its subnet to the attack, and rejects an honest node', () => {
  const run = finished(id, 7, { limits: true, rented: 0 }, [
    act(9000, 'rent', { node: 30 }),
    act(9500, 'rent', { node: 31 }),
  ])
  expect(run.world.measures()).toMatchObject({ subnets: 2, places: 20 })
  expect(statesOf(run).filter((state) => state === 'sybil').length).toBe(2)
  expect(() => finished(id, 7, {}, [act(1, 'rent', { node: 3 })])).toThrow('rent: node 3 is honest')
})

describe('GethDiscovery', () => {
  interface Sent {
    readonly to: number
    readonly message: { readonly type: string; readonly nonce: number; readonly to: Id; readonly id: Id }
  }
  const self = idOf('self')
  const stranger = idOf('stranger')
  const setup = () => {
    const sent: Sent[] = []
    const reports: string[] = []
    let nonce = 0
    const host = {
      now: 0,
      address: 1,
      random: { integer: () => nonce++, next: () => 0.5, pick: (list: readonly unknown[]) => list[0] },
      send: (to: number, message: Sent['message']) => void sent.push({ to, message }),
      setTimer: () => undefined,
      report: (event: string) => void reports.push(event),
    }
    return { host, sent, reports, node: new GethDiscovery(host as unknown as Host, { id: self }) }
  }
  const ping = { type: 'ping', id: stranger, to: self, nonce: 77 } as const

  test('a node is added to the table only after a matching pong arrives from the address that was pinged', () => {
    const { node, sent } = setup()
    node.onMessage(5 as Address, ping)
    expect(sent.map(({ to, message }) => [to, message.type])).toEqual([
      [5, 'pong'],
      [5, 'ping'],
    ])
    expect(node.table.nodes.length).toBe(0)
    const pong = { type: 'pong', id: stranger, to: self, nonce: sent[1]!.message.nonce } as const
    node.onMessage(6 as Address, pong) // wrong address
    node.onMessage(5 as Address, { ...pong, nonce: 99 } as Message)
    node.onMessage(5 as Address, { ...pong, id: idOf('another') } as Message)
    expect(node.table.nodes.length).toBe(0)
    node.onMessage(5 as Address, pong)
    expect(node.table.nodes.map(({ endpoint }) => endpoint)).toEqual([5])
  })

  test('ignores late pongs, and removes a node that fails revalidation', () => {
    const { host, node, sent } = setup()
    const bond = () => {
      node.onMessage(5 as Address, ping)
      return { type: 'pong', id: stranger, to: self, nonce: sent.at(-1)!.message.nonce } as const
    }
    const late = bond()
    host.now = 501
    node.onMessage(5 as Address, late)
    expect(node.table.nodes.length).toBe(0)
    node.onMessage(5 as Address, bond())
    expect(node.table.nodes.length).toBe(1)
    node.onTimer() // sends the revalidation ping
    host.now = 20_000
    node.onTimer() // times out the ping
    expect(node.table.nodes.length).toBe(0)
  })

  test('reports messages that are malformed or addressed to another node ID', () => {
    const { node, reports, sent } = setup()
    for (const message of [
      { type: 'noise' },
      { type: 'ping' },
      { ...ping, id: 'x' },
      { ...ping, id: stranger.slice(1) },
      { ...ping, nonce: 0.5 },
      { ...ping, to: stranger },
    ])
      node.onMessage(5 as Address, message as never)
    expect(reports).toEqual(Array(6).fill('malformed'))
    expect(sent).toEqual([])
  })
})

test('the sybil scenario and SybilHost reject inconsistent parameters', () => {
  expect(() => finished(id, 1, { size: 30, honest: 30 })).toThrow('honest is 30, but there are only 30 nodes')
  expect(() => finished(id, 1, { size: 30, rented: 7 })).toThrow('rented is 7, but only 6 hosts are for rent')
  const victim = { id: idOf('x'), address: 1 as Address }
  expect(() => new SybilHost({} as Host, { victim, keys: 0 })).toThrow('keys is 0')
})

/** Tests the NAT model against the requirements of RFC 4787. */
import { deriveStream, NatBox, type Endpoint, type NatBehavior, type NatOptions } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'

const createNat = (options: NatOptions = {}, seed = 1): NatBox => new NatBox(options, deriveStream(seed, 'nat'))
const endpoint = (ip: string, port: number): Endpoint => ({ ip, port })
const inside = endpoint('10.0.0.2', 4001)
const alice = endpoint('1.0.0.1', 80)
const aliceOtherPort = endpoint('1.0.0.1', 81)
const bob = endpoint('2.0.0.1', 80)
const second = 1e6
const behaviors: NatBehavior[] = ['endpoint-independent', 'address-dependent', 'address-and-port-dependent']

describe('NAT mapping', () => {
  test.each([
    ['endpoint-independent', 1],
    ['address-dependent', 2],
    ['address-and-port-dependent', 3],
  ] as const)('%s mapping uses %i external ports for three endpoints on two hosts', (mapping, ports) => {
    const nat = createNat({ mapping })
    const used = [alice, aliceOtherPort, bob, alice].map((to) => nat.outbound(inside, to, 0))
    expect(new Set(used).size).toBe(ports)
    expect(nat.mappings(0).length).toBe(ports)
  })

  test('a NAT preserves the internal port if it is free, and never assigns one port to two endpoints', async () => {
    const nat = createNat()
    expect(nat.outbound(inside, alice, 0)).toBe(4001)
    expect(nat.outbound(endpoint('10.0.0.3', 4001), alice, 0)).toBe(4002)
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(20), fc.nat(20), fc.nat(20)), { maxLength: 200 }),
        fc.constantFrom('preserving', 'sequential', 'random'),
        fc.constantFrom(...behaviors),
        (packets, ports, mapping) => {
          const any = createNat({ ports, mapping })
          const owners = new Map<number, string>()
          for (const [host, port, remote] of packets) {
            const from = endpoint(`10.0.0.${host}`, 5000 + port)
            const outside = any.outbound(from, endpoint(`9.0.0.${remote}`, 80), 0)!
            const owner = owners.get(outside) ?? `${from.ip}:${from.port}`
            expect(owner).toBe(`${from.ip}:${from.port}`)
            expect(any.behind(outside, 0)).toEqual(from)
            owners.set(outside, owner)
          }
        },
      ),
      cases(60),
    )
  })

  test('allocates ports sequentially or randomly when configured to', () => {
    const hosts = Array.from({ length: 50 }, (_, i) => endpoint(`10.0.0.${i}`, 4001))
    const sequential = createNat({ ports: 'sequential' })
    expect(hosts.map((from) => sequential.outbound(from, alice, 0))).toEqual(hosts.map((_, i) => 1024 + i))
    const random = createNat({ ports: 'random' })
    const drawn = hosts.map((from) => random.outbound(from, alice, 0)!)
    expect(new Set(drawn).size).toBe(50)
    expect(Math.max(...drawn) - Math.min(...drawn)).toBeGreaterThan(30_000)
  })

  test('a mapping expires and frees its port after the timeout passes without outbound traffic', () => {
    const nat = createNat({ timeout: 120_000 })
    const port = nat.outbound(inside, alice, 0)!
    nat.outbound(inside, alice, 100 * second)
    expect(nat.inbound(port, alice, 219 * second)).toEqual(inside)
    expect(nat.inbound(port, alice, 220 * second)).toBe('no NAT mapping')
    expect(nat.outbound(endpoint('10.0.0.3', 4001), alice, 220 * second)).toBe(port)
  })

  test("when an expired mapping's port is reassigned, its former host's newer mapping is unaffected", () => {
    const nat = createNat({ timeout: 120_000 })
    const [firstHost, secondHost, thirdHost] = [2, 3, 4].map((host) => endpoint(`10.0.0.${host}`, 4001)) as [
      Endpoint,
      Endpoint,
      Endpoint,
    ]
    expect(nat.outbound(firstHost, alice, 0)).toBe(4001)
    expect(nat.outbound(secondHost, alice, 0)).toBe(4002)
    // Both NAT mappings have expired. The second host now gets port 4001, and a third host takes port 4002.
    expect(nat.outbound(secondHost, alice, 130 * second)).toBe(4001)
    expect(nat.outbound({ ...thirdHost, port: 4002 }, alice, 130 * second)).toBe(4002)
    expect(nat.outbound(secondHost, alice, 131 * second)).toBe(4001)
    expect(nat.mappings(131 * second).length).toBe(2)
  })

  test('inbound packets refresh a mapping only if refreshInbound is set', () => {
    for (const refreshInbound of [false, true]) {
      const nat = createNat({ timeout: 120_000, refreshInbound })
      const port = nat.outbound(inside, alice, 0)!
      nat.inbound(port, alice, 100 * second)
      expect(nat.behind(port, 200 * second)).toEqual(refreshInbound ? inside : undefined)
    }
  })

  test('outbound() returns undefined when every port is in use, until a mapping expires', () => {
    const nat = createNat({ mapping: 'address-and-port-dependent', ports: 'sequential' })
    for (let port = 1024; port <= 65_535; port++) expect(nat.outbound(inside, endpoint('3.0.0.1', port), 0)).toBe(port)
    expect(nat.outbound(inside, bob, 0)).toBeUndefined()
    expect(nat.outbound(inside, bob, 301 * second)).toBe(1024)
  })
})

describe('NAT filtering', () => {
  test.each([
    ['endpoint-independent', true, true, true],
    ['address-dependent', true, true, false],
    ['address-and-port-dependent', true, false, false],
  ] as const)(
    '%s filtering accepts packets from the contacted endpoint (%s), another port on that host (%s), and another host (%s)',
    (filtering, ...expected) => {
      const nat = createNat({ filtering })
      const port = nat.outbound(inside, alice, 0)!
      const admitted = [alice, aliceOtherPort, bob].map((from) => typeof nat.inbound(port, from, 1) === 'object')
      expect(admitted).toEqual(expected)
    },
  )

  test('drops inbound packets for an unmapped port under every filtering behavior', () => {
    for (const filtering of behaviors) expect(createNat({ filtering }).inbound(4001, alice, 0)).toBe('no NAT mapping')
  })
})

test.each([
  [{ mapping: 'symmetric' }, 'NAT mapping is "symmetric"; it must be one of endpoint-independent'],
  [{ filtering: 'none' }, 'NAT filtering is "none"'],
  [{ ports: 'odd' }, 'NAT ports is "odd"'],
  [{ timeout: -1 }, 'NAT timeout (ms) is -1'],
])('NatBox rejects the options %j', (options, message) => {
  expect(() => createNat(options as NatOptions)).toThrow(message)
})

test.each([
  [30 * second - 1, true],
  [30 * second, false],
])('after %i µs of a 30-second timeout, every operation agrees on whether a mapping is alive: %s', (now, isAlive) => {
  const nat = createNat({ ports: 'sequential', timeout: 30_000 })
  const port = nat.outbound(inside, alice, 0)!
  expect(nat.behind(port, now)).toEqual(isAlive ? inside : undefined)
  expect(nat.mappings(now)).toHaveLength(isAlive ? 1 : 0)
  expect(nat.outbound(inside, alice, now)).toBe(isAlive ? port : port + 1)
})

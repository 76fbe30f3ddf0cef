import { deriveStream } from '@peerlab/engine'
import { connectionsToClose, libp2pBaseLimits, libp2pWatermarks, ResourceManager } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'

const random = deriveStream(1, 'connections')

describe('ResourceManager', () => {
  test('enforces both the per-peer and the system connection limits', () => {
    const manager = new ResourceManager()
    const open = (peer: number): string => manager.reserve(peer, 'connection', 'inbound')
    expect(Array.from({ length: 9 }, () => open(1)).at(-1)).toBe('peer-limit')
    const verdicts = Array.from({ length: 200 }, (_, i) => open(2 + i))
    // The system allows 64 inbound connections, and the first peer holds 8.
    expect(verdicts.filter((each) => each === 'reserved').length).toBe(56)
    expect(verdicts.at(-1)).toBe('system-limit')
  })

  test('still allows outbound connections when the inbound limit is reached', () => {
    const manager = new ResourceManager()
    for (let peer = 0; peer < 100; peer++) manager.reserve(peer, 'connection', 'inbound')
    const outbound = Array.from({ length: 100 }, (_, i) => manager.reserve(1000 + i, 'connection', 'outbound'))
    expect(outbound.filter((each) => each === 'reserved').length).toBe(128 - 64)
  })

  test('limits memory to 64 MiB per peer and 128 MiB in total', () => {
    const manager = new ResourceManager()
    const mebibyte = 2 ** 20
    expect(manager.reserve(1, 'memory', 'inbound', 64 * mebibyte)).toBe('reserved')
    expect(manager.reserve(1, 'memory', 'outbound', 1)).toBe('peer-limit')
    expect(manager.reserve(2, 'memory', 'inbound', 64 * mebibyte)).toBe('reserved')
    expect(manager.reserve(3, 'memory', 'inbound', 1)).toBe('system-limit')
  })

  test('never exceeds a limit, and returns to zero usage once everything is released', async () => {
    const step = fc.record({
      peer: fc.nat(30),
      resource: fc.constantFrom('connection' as const, 'stream' as const, 'memory' as const),
      direction: fc.constantFrom('inbound' as const, 'outbound' as const),
      amount: fc.integer({ min: 1, max: 600 }),
    })
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 100, size: 'max' }), (steps) => {
        const manager = new ResourceManager()
        const held: typeof steps = []
        for (const each of steps) {
          const { peer, resource, direction, amount } = each
          const before = manager.used()
          if (manager.reserve(peer, resource, direction, amount) === 'reserved') held.push(each)
          else expect(manager.used()).toEqual(before)
          for (const [used, limits] of [
            [manager.used(), libp2pBaseLimits.system],
            [manager.used(peer), libp2pBaseLimits.perPeer],
          ] as const)
            for (const name of Object.keys(limits) as (keyof typeof limits)[])
              expect(used[name]).toBeLessThanOrEqual(limits[name])
        }
        const streams = held.filter(({ resource }) => resource === 'stream')
        expect(manager.used().streams).toBe(streams.reduce((sum, { amount }) => sum + amount, 0))
        for (const { peer, resource, direction, amount } of held) manager.release(peer, resource, direction, amount)
        expect(Object.values(manager.used()).every((used) => used === 0)).toBe(true)
      }),
      cases(100),
    )
  })

  test("throws when releasing a resource that wasn't reserved", () => {
    const manager = new ResourceManager()
    manager.reserve(1, 'connection', 'inbound')
    expect(() => manager.release(2, 'connection', 'inbound')).toThrow('more than it has reserved')
    expect(() => manager.release(1, 'connection', 'outbound')).toThrow('more than it has reserved')
    expect(manager.used().connections).toBe(1)
    manager.release(1, 'connection', 'inbound')
    expect(() => manager.release(1, 'connection', 'inbound')).toThrow('more than it has reserved')
  })
})

describe('connectionsToClose', () => {
  const connection = (i: number, value = i): { since: number; value: number } => ({ since: 0, value })

  test('connectionsToClose() does nothing below the high watermark, and otherwise picks the least valuable connections down to the low watermark', () => {
    const many = Array.from({ length: 200 }, (_, i) => connection(i))
    expect(connectionsToClose(many.slice(0, 191), 1e6, random)).toEqual([])
    expect(connectionsToClose(many.slice(0, 192), 1e6, random)).toEqual(many.slice(0, 32))
    expect(connectionsToClose(many, 1e6, random)).toEqual(many.slice(0, 40))
  })

  test("connectionsToClose() never picks new or protected connections, and doesn't count them toward the watermarks", () => {
    const young = Array.from({ length: 150 }, () => ({ since: 1e6, value: 0 }))
    const protectedOnes = Array.from({ length: 100 }, () => ({ since: 0, value: 0, isProtected: true }))
    const others = Array.from({ length: 170 }, (_, i) => connection(i))
    const closed = (count: number): unknown[] =>
      connectionsToClose(
        [...young, ...protectedOnes, ...others.slice(0, count)],
        1e6 + libp2pWatermarks.grace - 1,
        random,
      )
    expect(closed(160)).toEqual([])
    expect(closed(170)).toEqual(others.slice(0, 10))
  })

  test('breaks ties at random', () => {
    const many = Array.from({ length: 20 }, (_, i) => ({ ...connection(i, 0), name: i }))
    const watermarks = { low: 10, high: 15, grace: 0 }
    const first = new Set(Array.from({ length: 50 }, () => connectionsToClose(many, 1, random, watermarks)[0]!.name))
    expect(first.size).toBeGreaterThan(10)
  })
})

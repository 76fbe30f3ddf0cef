/** Tests which rate limits protect honest clients in the `flood` scenario, and which attacks bypass them. */
import type { Address, Host } from '@peerlab/engine'
import { GuardedServer } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import type { FloodServerInspection } from '../../../../engine/scenarios/08-dos/flood/world.ts'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const id = 'flood'
const seeds = [1, 2, 3, 4, 5]
const served = (seed: number, parameters: Readonly<Record<string, unknown>>): number =>
  measured(sharedRun(id, seed, parameters), 'served')

describe('a request flood', () => {
  test('a request flood starves honest clients under a global limit, even though the queue never overflows', () => {
    for (const seed of seeds) {
      const run = finished(id, seed, { limit: 'overall' })
      expect(measured(run, 'served')).toBeLessThan(0.5)
      expect(measured(run, 'overloaded')).toBe(0)
    }
  })

  test('the server serves more than 95% of honest requests during a flood under a per-peer limit', () => {
    for (const seed of seeds) {
      expect(served(seed, { limit: 'per-peer' })).toBeGreaterThan(0.95)
      expect(measured(sharedRun(id, seed, { limit: 'per-peer' }), 'refused')).toBeGreaterThan(1000)
    }
  })

  test("a flood that spoofs honest clients' addresses gets those clients rate-limited", () => {
    const run = finished(id, 7, { limit: 'per-peer', source: 'honest' })
    const { accounts } = run.world.inspect(0) as { accounts: { node: number; refused: number }[] }
    const flooders = run.session.simulation.size - 3
    for (const { node, refused } of accounts) expect(refused > 0).toBe(node < flooders)
  })
})

describe('defenses beyond per-peer limits', () => {
  test('a shared bucket for new peers protects known peers from a spoofed flood', () => {
    for (const seed of seeds) {
      expect(served(seed, { limit: 'per-peer', source: 'made-up', newcomers: 10 })).toBeGreaterThan(0.9)
    }
  })

  test('a graylist protects honest clients when many peers flood', () => {
    const many = { limit: 'per-peer', flooders: 12, floodRate: 50, capacity: 50 }
    for (const seed of seeds) {
      expect(served(seed, many)).toBeLessThan(0.9)
      expect(served(seed, { ...many, graylist: -50 })).toBeGreaterThan(0.95)
    }
  })

  test('a timeout on each part of a request stops slow requests from filling the queue', () => {
    const drip = { attack: 'drip', limit: 'per-peer', floodRate: 2, honestRate: 0.5, parts: 4, patience: 2000 }
    for (const seed of seeds) {
      const run = finished(id, seed, drip)
      expect(measured(run, 'waiting')).toBe(20)
      expect(measured(run, 'refused')).toBe(0)
      expect(measured(run, 'served')).toBeLessThan(0.1)
      expect(served(seed, { ...drip, pace: 250 })).toBeGreaterThan(0.95)
    }
  })
})

test.each([
  { limit: 'none' },
  { limit: 'overall' },
  { limit: 'per-peer' },
  { limit: 'per-peer', source: 'made-up' },
  { limit: 'per-peer', source: 'honest' },
])(
  "with %j, the fraction of honest requests served is close to the server's rate divided by the total request rate",
  (parameters) => {
    const shares = seeds.map((seed) => {
      const { measured: line } = finished(id, seed, { ...parameters, duration: 24_000 }).world.curves(400)
      const late = line.points.filter(([time]) => time > 8000)
      return late.reduce((sum, [, share]) => sum + share, 0) / late.length
    })
    const expected = finished(id, 7, parameters).world.curves(10).formula!.points.at(-1)![1]
    const mean = shares.reduce((sum, share) => sum + share, 0) / shares.length
    // The sample is about 40 requests per second for 16 seconds across five seeds. Clients time out after one second.
    expect(Math.abs(mean - expected)).toBeLessThan(0.05)
  },
)

describe("the server's inspection data", () => {
  const inspectServer = (run: ReturnType<typeof finished>): FloodServerInspection =>
    run.world.inspect(0) as unknown as FloodServerInspection
  const flooders = [21, 22, 23]

  test('attributes queued requests to their real senders despite spoofing', () => {
    const crash = [act(6000, 'crash', { node: 0 }), act(7000, 'restart', { node: 0 })]
    for (const source of ['own', 'made-up', 'honest']) {
      for (const actions of [[], crash]) {
        const run = finished(id, 7, { limit: 'none', source }, actions)
        const { queue } = inspectServer(run)
        expect(queue.length).toBe(measured(run, 'waiting'))
        expect(queue.filter((node) => flooders.includes(node)).length).toBeGreaterThan(queue.length / 2)
      }
    }
  })

  test("a flood empties the global token bucket under a global limit, but only the attackers' buckets under a per-peer limit", () => {
    expect(inspectServer(finished(id, 7, { limit: 'overall' })).tokens).toBeLessThan(2)
    const { tokens, accounts } = inspectServer(finished(id, 7, { limit: 'per-peer' }))
    expect(tokens).toBeNull()
    for (const { node, tokens } of accounts) expect(tokens! < 2).toBe(flooders.includes(node))
  })
})

test('the flood action toggles flooding on any client', () => {
  const toggled = finished(id, 7, { flooders: 0, limit: 'none' }, [act(3000, 'flood', { node: 5 })])
  expect(toggled.world.state(5)).toBe('flooder')
  expect(measured(toggled, 'offered')).toBeGreaterThan(200)
  const back = [act(3000, 'flood', { node: 5 }), act(6000, 'flood', { node: 5 })]
  const honest = finished(id, 7, { flooders: 0, limit: 'none' }, back)
  expect(honest.world.state(5)).toBe('served')
  expect(measured(honest, 'offered')).toBeLessThan(100)
  expect(() => finished(id, 7, {}, [act(1, 'flood', { node: 0 })])).toThrow('Node 0 is the server')
})

test('the server reports malformed messages and rejects out-of-range options', () => {
  const reports: string[] = []
  const host = { report: (event: string) => reports.push(event) } as unknown as Host
  const server = new GuardedServer(host, { work: 10 })
  for (const message of [{ type: 'hello' }, { type: 'request' }, { type: 'request', number: 0.5 }])
    server.onMessage(1 as Address, message)
  expect(reports).toEqual(['malformed', 'malformed', 'malformed'])
  expect(() => new GuardedServer(host, { work: 0 })).toThrow('work is 0')
  expect(() => finished(id, 1, { size: 5, flooders: 4 })).toThrow('flooders=4 is too many for size=5')
})

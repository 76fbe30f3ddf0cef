/** Tests joining, bootnode failure, dead addresses, and attackers in the `bootstrap` scenario. */
import { Run, type Host, type RunSpec } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { Bootnode, Discovery, MaliciousDiscoveryPeer } from '@peerlab/engine/protocols'
import { drawRoles } from '@peerlab/engine/scenarios'
import { describe, expect, test } from 'vitest'
import { act, measured, statesOf } from '../../../support/scenario-runs.ts'

const seeds = [1, 2, 3, 4, 5]

function finished(spec: Partial<RunSpec>): Run {
  const run = new Run({ scenario: 'bootstrap', seed: 7, ...spec })
  run.finish()
  return run
}

const crash = (time: number, node = 0) => act(time, 'crash', { node })

describe('starting from one bootnode', () => {
  test('all nodes reach their target number of outbound connections and form one connected network', () => {
    for (const seed of seeds) {
      const run = finished({ seed })
      expect(run.world.measures()).toMatchObject({ connected: 1, together: 1, alone: 0, outgoing: 4 })
      expect(measured(run, 'time95')).toBeGreaterThan(15_000)
    }
  })

  test('a late bootnode crash leaves existing nodes connected but locks out new ones', () => {
    for (const seed of seeds) {
      const run = finished({ seed, actions: [crash(10_000)] })
      const states = statesOf(run)
      const inside = states.filter((state) => state === 'connected').length
      expect(inside).toBeGreaterThan(10)
      expect(measured(run, 'alone')).toBe(39 - inside)
      expect(measured(run, 'alone')).toBeGreaterThan(10)
      expect(measured(run, 'together')).toBe(inside / 39)
    }
  })

  test('an early bootnode crash prevents every node from joining', () => {
    const run = finished({ actions: [crash(100)], parameters: { joining: 20_000 } })
    expect(run.world.measures()).toMatchObject({ connected: 0, alone: 39, time95: null, known: null })
  })

  test('a second bootnode lets nodes join after the first crashes', () => {
    const run = finished({ actions: [crash(100)], parameters: { bootnodes: 2 } })
    expect(run.world.measures()).toMatchObject({ connected: 1, together: 1 })
  })

  test('a node\'s state is "absent" before it joins and "down" after it crashes', () => {
    const run = new Run({ scenario: 'bootstrap', seed: 7, actions: [crash(30_000, 5)] })
    run.finish({ until: 1 })
    expect(run.world.state(0)).toBe('bootnode')
    expect(Array.from({ length: 39 }, (_, i) => run.world.state(i + 1))).toEqual(Array<string>(39).fill('absent'))
    run.finish()
    expect(run.world.state(5)).toBe('down')
    expect(run.world.state(6)).toBe('connected')
  })
})

test('slow nodes miss the dial timeout and never become outbound peers', () => {
  const run = finished({ parameters: { slow: 0.3 } })
  expect(run.world.measures()).toMatchObject({ connected: 1, outgoing: 4 })
  const roles = drawRoles(run.parameters as never, 7)
  for (const [node, role] of roles.entries()) {
    if (role !== 'honest') continue
    const { outgoing } = run.world.inspect(node) as unknown as { outgoing: { node: number }[] }
    expect(outgoing.filter((peer) => roles[peer.node] === 'slow')).toEqual([])
  }
})

test('attackers fill tables with dead entries by advertising fake addresses, but nodes still connect', () => {
  const run = finished({ parameters: { liars: 0.1, lie: 'made-up' } })
  expect(measured(run, 'deadEntries')).toBeGreaterThan(0.2)
  expect(run.world.measures()).toMatchObject({ connected: 1, outgoing: 4 })
})

test('running the built-in protocol as lab code produces the same fingerprint', () => {
  const spec = { scenario: 'bootstrap', seed: 3, parameters: { gone: 0.2, liars: 0.1 } }
  const own = finished(spec)
  const run = new Run(spec, { substitute: substituteWith(new LocalSubject({ Discovery }), { class: 'Discovery' }) })
  run.finish()
  expect(run.session.simulation.fingerprint).toBe(own.session.simulation.fingerprint)
})

test('addresses differ from node indexes and change with the seed', () => {
  const book = (seed: number) => finished({ seed, parameters: { duration: 1 } }).session.simulation.addresses
  for (let node = 0; node < 40; node++) {
    expect(book(1).addressOf(node)).toBeGreaterThan(40)
    expect(book(1).addressOf(node)).not.toBe(book(2).addressOf(node))
  }
})

test('rejects inconsistent or out-of-range parameters', () => {
  const runWith = (parameters: object) => () => finished({ parameters } as Partial<RunSpec>)
  expect(runWith({ size: 2, bootnodes: 2 })).toThrow('bootnodes=2 leaves no other nodes in a network of 2')
  expect(runWith({ liars: 0.6, gone: 0.6 })).toThrow('more than all nodes')
  expect(runWith({ target: 20, limit: 10 })).toThrow('limit=10 is lower than target=20. Set limit to at least 20.')
  expect(() => new Bootnode({} as Host, { maxShared: 0 })).toThrow('maxShared is 0')
  expect(() => new MaliciousDiscoveryPeer({} as Host, { lies: 0 })).toThrow('lies is 0')
})

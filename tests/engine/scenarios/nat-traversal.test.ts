import { Run, type ActionInput, type Data, type Recorded, type RunSpec } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { HolePunch } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished } from '../../support/scenario-runs.ts'

const seeds = [1, 2, 3]
const [alice, bob] = [1, 2]
const nats = ['none', 'EI-EI', 'EI-AD', 'EI-APD', 'AD-EI', 'AD-AD', 'AD-APD', 'APD-EI', 'APD-AD', 'APD-APD']

const runWith = (parameters: RunSpec['parameters'] = {}, seed = 7, actions: RunSpec['actions'] = []) =>
  finished('nat-traversal', seed, parameters, actions)

const measure = (run: Run, name: string): number => run.world.measures()[name]!

interface Inspected {
  readonly found: { readonly mapping: string; readonly filtering: string } | null
  readonly outside: string
  readonly table: readonly {
    readonly outside: string
    readonly for: string
    readonly madeBy: { readonly type: string; readonly target: string } | null
  }[]
  readonly packets: readonly { readonly type: string; readonly fate: string; readonly to: number }[]
}

const inspected = (run: Run, node: number): Inspected => run.world.inspect(node) as unknown as Inspected

describe('two peers behind NATs', () => {
  test.each(nats)('with %s have a direct way exactly where RFC 5128 says so, whatever the other NAT is', (one) => {
    for (const other of nats) {
      const run = runWith({ alice: one, bob: other, stun: false })
      expect(other).toEqual(other)
      expect(measure(run, 'direct')).toEqual(measure(run, 'predicted'))
      expect(run.world.state(alice)).toBe(measure(run, 'direct') === 1 ? 'direct' : 'relayed')
    }
  })

  test('a symmetric NAT moves its host to a port that the relay has not seen', () => {
    for (const seed of seeds) {
      const lines = (kind: string) => {
        const run = runWith({ alice: kind, stun: false, ports: 'random', duration: 8000 }, seed)
        return new Set(inspected(run, alice).table.map(({ outside }) => outside)).size
      }
      expect(lines('EI-APD')).toBe(1)
      expect(lines('APD-APD')).toBeGreaterThan(1)
    }
  })

  test("who waits for the other one's packet waits in vain: it takes an own packet to open a NAT that filters", () => {
    for (const seed of seeds) {
      for (const kind of ['EI-AD', 'EI-APD']) {
        const probes = { alice: 'EI-APD', bob: kind, jitter: 0.5 }
        expect(measure(runWith(probes, seed), 'direct')).toBe(1)
        const waits = runWith({ ...probes, bobWaits: true }, seed)
        expect(measure(waits, 'direct')).toBe(0)
        expect(measure(waits, 'refused')).toBeGreaterThan(measure(runWith(probes, seed), 'refused'))
      }
      // Where anybody is let in there is no door to open.
      expect(measure(runWith({ bob: 'EI-EI', bobWaits: true }, seed), 'direct')).toBe(1)
    }
  })

  test('have their direct way when ten latencies have passed since the call, where nothing is lost', () => {
    for (const latency of [10, 40, 90]) {
      const { measured, formula } = runWith({ latency }).world.curves(100)
      const at = ({ points }: typeof measured): number => points.find(([, share]) => share === 1)![0]
      expect(at(measured)).toBeCloseTo(at(formula!), 2)
    }
  })

  test('are found by their packets: each line of a table stands beside the packet that made it', () => {
    const { table } = inspected(runWith({ alice: 'APD-APD', stun: false, duration: 8000 }), alice)
    expect(table.length).toBeGreaterThan(1)
    for (const line of table) expect(line.madeBy).toMatchObject({ target: line.for })
  })

  test('lose their way when the mapping dies before the next packet and the next one has another port', () => {
    for (const seed of seeds) {
      const share = (mappingLifetime: number): number =>
        measure(runWith({ mappingLifetime, ports: 'random', duration: 90_000, stun: false }, seed), 'direct')
      expect(share(5000)).toBe(0)
      expect(share(60_000)).toBe(1)
    }
  })
})

describe('a packet that the relay loses', () => {
  test('costs a second if it was CONNECT or its answer, and an attempt if it was SYNC', () => {
    for (const seed of seeds) {
      const run = (relayLoses: number): Run => runWith({ relayLoses, stun: false }, seed)
      expect([0, 1, 2, 3].map((number) => measure(run(number), 'direct'))).toEqual([1, 1, 1, 1])
      expect([0, 1, 2, 3].map((number) => measure(run(number), 'attempts'))).toEqual([1, 1, 1, 2])
      expect([0, 1, 2, 3].map((number) => Math.floor(measure(run(number), 'time') / 1000))).toEqual([0, 1, 1, 5])
    }
  })
})

test("a lab's class takes the place of the engine's own, with the same options", () => {
  const parameters = { bob: 'APD-APD', alice: 'EI-AD', stun: false, duration: 5000 }
  const substitute = substituteWith(new LocalSubject({ HolePunch }), { class: 'HolePunch' })
  const run = new Run({ scenario: 'nat-traversal', seed: 7, parameters }, { substitute })
  run.finish()
  expect(run.world.measures()).toEqual(runWith(parameters).world.measures())
})

describe('a STUN server', () => {
  test.each(nats.slice(1))('has a host behind %s find out what its NAT is', (kind) => {
    const names = { EI: 'endpoint-independent', AD: 'address-dependent', APD: 'address-and-port-dependent' }
    const [mapping, filtering] = kind.split('-') as [keyof typeof names, keyof typeof names]
    const { found } = inspected(runWith({ alice: kind }), alice)
    expect(found).toMatchObject({ mapping: names[mapping], filtering: names[filtering] })
  })
})

describe('what people do', () => {
  test('a stranger is let in by a NAT that filters nobody, and by no other', () => {
    for (const seed of seeds) {
      const knocks = (kind: string) =>
        measure(runWith({ alice: kind }, seed, [act(10_000, 'knock', { node: alice })]), 'knocks')
      expect(['EI-EI', 'EI-AD', 'EI-APD', 'none'].map(knocks)).toEqual([1, 0, 0, 1])
    }
  })

  test('a packet in the name of the stranger comes directly, one of a peer over the circuit, and there are no others', () => {
    const inject = (from: number, message: Data): Recorded<ActionInput> =>
      act(3000, 'inject', { from, to: alice, message })
    const last = (action: Recorded<ActionInput>): string | undefined =>
      inspected(runWith({ alice: 'EI-EI', stun: false, duration: 3500 }, 7, [action]), alice).packets.at(-1)?.type
    expect(last(inject(5, { type: 'noise' }))).toBe('noise')
    expect(last(inject(bob, { type: 'noise' }))).toBe('circuit-data')
    expect(() => last(inject(0, { type: 'noise' }))).toThrow(/from is 0; it must be the stranger, 5, or the other peer/)
  })

  test('without the relay nobody finds anybody; a way that is there does not need it', () => {
    for (const seed of seeds) {
      expect(measure(runWith({}, seed, [act(500, 'crash', { node: 0 })]), 'direct')).toBe(0)
      const later = runWith({ duration: 40_000 }, seed, [
        act(10_000, 'crash', { node: 0 }),
        act(30_000, 'say', { node: alice }),
      ])
      expect(measure(later, 'direct')).toBe(1)
    }
  })

  test('a crashed peer has no way, and gets a new one when it has restarted and is called', () => {
    const actions = [act(5000, 'crash', { node: bob }), act(6000, 'restart', { node: bob })]
    expect(measure(runWith({}, 7, actions.slice(0, 1)), 'direct')).toBe(0.5) // alice has not noticed yet
    expect(measure(runWith({}, 7, [...actions, act(8000, 'connect', { node: bob })]), 'direct')).toBe(1)
  })
})

import { Run, type Host, type RunSpec } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { DialPlanner } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import {
  decodeMultiaddr,
  encodeMultiaddr,
  multiaddrOf,
  parseMultiaddr,
} from '../../../../engine/protocols/multiaddr/multiaddr.ts'
import { addresses, dialers, usedProtocols, relay } from '../../../../engine/scenarios/06-libp2p/multiaddr/network.ts'
import type { DialerInspection } from '../../../../engine/scenarios/06-libp2p/multiaddr/world.ts'
import { act, finished } from '../../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = [], seed = 7) =>
  finished('multiaddr', seed, parameters, actions)

const dialsOf = (run: Run, node: number) => (run.world.inspect(node) as DialerInspection).dials

const allDials = (run: Run) => dialers.flatMap((_, node) => dialsOf(run, node))

const connectedAt = (run: Run, node: number): boolean[] => dialsOf(run, node).map(({ connected }) => connected)

describe('multiaddr parsing', () => {
  test.each([
    ['', 0],
    ['/', 1],
    ['ip4/1.2.3.4', 0],
    ['/ip4', 4],
    ['/ip4/1.2.3', 5],
    ['/ip4/1.2.3.256', 5],
    ['/ip4/01.2.3.4', 5],
    ['/ip6/1:2:3:4:5:6:7', 5],
    ['/ip6/1:2:3:4::5:6:7:8', 5],
    ['/ip6/1::2::3', 5],
    ['/ip6/::12345', 5],
    ['/tcp/0', 5],
    ['/tcp/65536', 5],
    ['/tcp/4001/', 10],
    ['/dns4/', 6],
    ['/dns4/a..b', 6],
    ['/p2p/0OIl', 5],
    ['/ws/http', 4],
    ['/ip4/1.2.3.4/tcp', 16],
  ])('rejects "%s" at offset %i', (text, at) => {
    expect(parseMultiaddr(text)).toMatchObject({ at })
    expect(() => multiaddrOf(text)).toThrow(`at offset ${at}`)
  })

  test.each([
    ['an unknown protocol code', [4, 1, 2, 3, 4, 5], 5],
    ['a truncated value', [4, 1, 2, 3], 1],
    ['a missing length prefix', [54], 1],
    ['a value shorter than its length prefix', [54, 3, 97, 98], 2],
    ['an invalid value', [4, 1, 2, 3, 4, 6, 0, 0], 6],
    ['an invalid DNS name', [54, 1, 32], 2],
    ['an empty peer ID', [0xa5, 0x03, 0], 3],
    ['a truncated protocol code', [0xa5], 0],
    ['a non-minimal varint', [0x84, 0], 0],
    ['a code that would overflow to 4 in 32 bits', [0x84, 0x80, 0x80, 0x80, 0x10, 1, 2, 3, 4], 0],
    ['a ten-byte varint', [...Array<number>(9).fill(0x80), 1], 0],
  ])('rejects a binary multiaddr with %s', (_what, bytes, at) => {
    expect(decodeMultiaddr(Uint8Array.from(bytes))).toMatchObject({ at })
  })

  test('throws when encoding an invalid value', () => {
    expect(() => encodeMultiaddr([{ protocol: 'tcp', value: 'http' }])).toThrow('"http" is not a valid value for tcp')
  })
})

describe('dials in the multiaddr scenario', () => {
  const choices = ['nothing', ...usedProtocols].map((without) => ({ without }))
  const conditionSets = [
    {},
    { names: false },
    { relay: false },
    { nat: 'none' },
    { nat: 'full cone' },
    { nat: 'full cone', relay: false },
    { impostor: true },
  ]

  test.each(choices)(
    'with %j, each dial succeeds if and only if the model predicts it, under every network condition',
    (choice) => {
      for (const conditions of conditionSets) {
        const run = runWith({ ...choice, ...conditions })
        for (const { text, connected, expected, reason } of allDials(run)) {
          expect({ around: conditions, text, connected, reason }).toMatchObject({ connected: expected })
          expect(reason === '').toBe(connected)
        }
        expect(run.world.measures()['connected']).toBeCloseTo(run.world.measures()['expected']!, 12)
      }
    },
  )

  test('removing a protocol breaks only the dials to addresses that contain that protocol', () => {
    for (const without of ['ip4', 'dns4', 'tcp', 'udp', 'quic-v1', 'tls', 'ws', 'p2p-circuit'] as const) {
      const baseline = connectedAt(runWith(), 0)
      const broken = connectedAt(runWith({ without }), 0)
      const survives = addresses.map((address, i) => {
        const has = multiaddrOf(address).some(({ protocol }) => protocol === without)
        // Removing /tls leaves plain WebSocket on port 443, where the listener only accepts wss.
        return baseline[i]! && !has
      })
      expect(broken, without).toEqual(survives)
    }
  })

  test('a browser can dial only WebSocket addresses, and a dialer without DNS or UDP fails on addresses that need them', () => {
    const run = runWith()
    expect(connectedAt(run, 1)).toEqual(addresses.map((address) => address.includes('/ws')))
    expect(connectedAt(run, 2)).toEqual(
      connectedAt(run, 0).map((connected, i) => connected && !addresses[i]!.startsWith('/dns4')),
    )
    expect(connectedAt(run, 3)).toEqual(
      connectedAt(run, 0).map((connected, i) => connected && !addresses[i]!.includes('/quic-v1')),
    )
  })

  test('a dial detects an impostor only if the address includes a peer ID', () => {
    const unverified = (parameters: RunSpec['parameters']) => runWith(parameters).world.measures()['unverified']
    expect(unverified({})).toBe(0)
    expect(unverified({ impostor: true })).toBe(0)
    expect(unverified({ impostor: true, without: 'p2p' })).toBeGreaterThan(0)
    const { connected } = runWith({ impostor: true }).world.measures()
    expect(connected).toBeLessThan(runWith().world.measures()['connected']!)
    expect(allDials(runWith({ impostor: true })).map(({ reason }) => reason)).toContain('somebody else answers')
  })
})

describe('actions in the multiaddr scenario', () => {
  test('removing a component breaks only that address, and restoring it fixes the address', () => {
    const circuit = 6
    const index = multiaddrOf(addresses[circuit]!).findIndex(({ protocol }) => protocol === 'p2p-circuit')
    const remove = act(20_000, 'remove', { address: circuit, component: index })
    const before = connectedAt(runWith(), 0)
    expect(before[circuit]).toBe(true)
    expect(connectedAt(runWith({}, [remove]), 0)).toEqual(before.map((each, i) => i !== circuit && each))
    expect(connectedAt(runWith({}, [remove, act(30_000, 'restore', { address: circuit })]), 0)).toEqual(before)
  })

  test('relayed dials fail while the relay is down and succeed once the target peer has renewed its reservation', () => {
    const crash = act(20_000, 'crash', { node: relay })
    const isCircuit = addresses.map((address) => address.includes('p2p-circuit'))
    const baseline = connectedAt(runWith(), 0)
    const down = runWith({}, [crash, act(21_000, 'dial', { node: 0 })])
    expect(connectedAt(down, 0)).toEqual(baseline.map((each, i) => each && !isCircuit[i]))
    const back = [act(30_000, 'restart', { node: relay }), act(120_000, 'dial', { node: 0 })]
    expect(connectedAt(runWith({}, [crash, ...back]), 0)).toEqual(baseline)
  })

  test('a dialer loses its connections when it crashes and can redial after a restart', () => {
    const crash = act(20_000, 'crash', { node: 0 })
    expect(connectedAt(runWith({}, [crash]), 0)).not.toContain(true)
    const back = [act(21_000, 'restart', { node: 0 }), act(22_000, 'dial', { node: 0 })]
    expect(connectedAt(runWith({}, [crash, ...back]), 0)).toEqual(connectedAt(runWith(), 0))
  })
})

describe('a substitute dial planner', () => {
  const planned = (exports: { readonly [name: string]: unknown }): Run => {
    const substitute = substituteWith(new LocalSubject(exports), { class: 'DialPlanner' })
    const run = new Run({ scenario: 'multiaddr', seed: 7 }, { substitute })
    run.finish()
    return run
  }

  test("substituting the engine's DialPlanner produces the same dials as the built-in dialer", () => {
    expect(allDials(planned({ DialPlanner }))).toEqual(allDials(runWith()))
  })

  test.each([
    [null, 'has not the right form'],
    [{ host: { kind: 'ip4', value: 7 }, transport: 'tcp', port: 4001, peer: '', target: '' }, 'has not the right form'],
    [{ host: { kind: 'ip4', value: 'x' }, transport: 'tcp', port: 0, peer: '', target: '' }, 'has not the right form'],
    [{ host: { kind: 'ip4', value: 'x' }, transport: 'tcp', port: 4001, peer: '', target: '' }, 'no answer'],
    ['my own reason', 'my own reason'],
  ])(
    'when a dial planner returns the invalid plan %j, its dials fail with the expected reason and the run continues',
    (plan, reason) => {
      class MisbehavingPlanner {
        readonly #host: Host
        constructor(host: Host) {
          this.#host = host
        }
        onCommand({ id }: { readonly id: number }): void {
          this.#host.report('dialed')
          this.#host.setTimer('mine', 5)
          this.#host.send(this.#host.address, { type: 'hello' })
          this.#host.report('planned', { id, plan })
        }
      }
      const dials = dialsOf(planned({ DialPlanner: MisbehavingPlanner }), 0)
      expect(dials.map((dial) => dial.reason)).toEqual(addresses.map(() => expect.stringContaining(reason) as string))
    },
  )
})

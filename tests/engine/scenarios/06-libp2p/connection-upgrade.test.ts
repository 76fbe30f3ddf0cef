import { Run, type Message, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { roundTripsBeforeData } from '../../../../engine/measures/round-trips.ts'
import { flightsOf } from '../../../../engine/protocols/connection-upgrade/flights.ts'
import type { UpgradeHistory } from '../../../../engine/scenarios/06-libp2p/connection-upgrade/world.ts'
import { act, finished } from '../../../support/scenario-runs.ts'

const seeds = [1, 2, 3]
const router = 0
const tcpDialer = 1
const tcpListener = 2

const runWith = (parameters: RunSpec['parameters'] = {}, seed = 7, actions: RunSpec['actions'] = []) =>
  finished('connection-upgrade', seed, parameters, actions)

const measures = (...args: Parameters<typeof runWith>) => runWith(...args).world.measures()

const stacks = (['noise', 'tls', 'none'] as const).flatMap((security) =>
  [true, false].flatMap((earlyMuxer) =>
    [true, false].map((waitsForProtocol) => ({ security, earlyMuxer, waitsForProtocol })),
  ),
)

describe('time to first byte', () => {
  test.each(stacks)(
    'with the protocol stack %j, the first byte arrives after the number of round trips that the specs require',
    (stack) => {
      const run = measures(stack)
      expect(run).toMatchObject({
        tcpRoundTrips: roundTripsBeforeData({ transport: 'tcp', ...stack }),
        quicRoundTrips: roundTripsBeforeData({ transport: 'quic', ...stack }),
      })
    },
  )

  test('the time to first byte equals the number of round trips multiplied by the RTT, for any RTT', () => {
    for (const rtt of [1, 80, 600, 2000]) {
      const { tcpRoundTrips, quicRoundTrips, tcpTime, quicTime, tcpAnswer, quicAnswer } = measures({ rtt })
      expect(tcpTime).toEqual(tcpRoundTrips! * rtt)
      expect(quicTime).toEqual(quicRoundTrips! * rtt)
      expect(tcpAnswer).toEqual(tcpTime! + rtt)
      expect(quicAnswer).toEqual(quicTime! + rtt)
    }
  })

  test("the handshake's progress matches the predicted curve, and lags behind the prediction after a packet is lost", () => {
    const curvesOf = (run: Run) => {
      const { measured, formula } = run.world.curves(100)
      return [measured.points, formula!.points]
    }
    const [measured, formula] = curvesOf(runWith())
    expect(measured).toEqual(formula)
    const [late] = curvesOf(runWith({}, 7, [act(250, 'lose', { node: tcpDialer })]))
    expect(late!.at(-1)![0]).toBeGreaterThan(formula!.at(-1)![0])
  })
})

describe('the on-path router', () => {
  test('the router reads application data only when the connection is unencrypted', () => {
    for (const seed of seeds) {
      expect(measures({ security: 'none' }, seed)).toMatchObject({ overheard: 2 })
      for (const security of ['noise', 'tls']) expect(measures({ security }, seed)).toMatchObject({ overheard: 0 })
    }
  })

  test('the router never sees the plaintext of an encrypted message in any packet', () => {
    const run = new Run({ scenario: 'connection-upgrade', seed: 7 })
    const secrets = flightsOf({ transport: 'tcp' }).flatMap(({ says }) =>
      says.filter(({ isSealed }) => isSealed).map(({ text }) => text),
    )
    const seen: string[] = []
    run.session.simulation.observe({
      onSend: (_time, _from, _to, message) => {
        for (const part of (message as unknown as { readonly parts: readonly { text?: string; sealed?: Uint8Array }[] })
          .parts) {
          seen.push(part.text ?? String.fromCharCode(...part.sealed!))
        }
      },
    })
    run.finish()
    expect(secrets.length).toBeGreaterThan(3)
    for (const secret of secrets.filter((text) => !text.startsWith('/multistream'))) expect(seen).not.toContain(secret)
  })

  test('inspecting the router lists the plaintext that it has read', () => {
    const { read } = runWith({ security: 'none' }).world.inspect(router) as {
      readonly read: readonly { readonly layer: string; readonly text: string }[]
    }
    expect(read.filter(({ layer }) => layer === 'application')).toHaveLength(2)
  })
})

describe('connection failures', () => {
  test('both dialers eventually get a response despite 15% packet loss', () => {
    for (const seed of seeds) {
      const { tcpAnswer, quicAnswer, tcpRoundTrips } = measures({ loss: 0.15 }, seed)
      expect(tcpAnswer).toBeGreaterThanOrEqual(measures({}, seed)['tcpAnswer']!)
      expect(tcpRoundTrips).toBe(3)
      expect(quicAnswer).not.toBe(null)
    }
  })

  test('a dialer gives up while the router or listener is down, and connects once that node has restarted', () => {
    for (const node of [router, tcpListener]) {
      const crash = [act(0, 'crash', { node })]
      const run = runWith({}, 7, crash)
      expect(run.world.state(tcpDialer)).toBe('failed')
      const back = runWith({}, 7, [...crash, act(100_000, 'restart', { node }), act(100_001, 'dial')])
      expect(back.world.state(tcpDialer)).toBe('answered')
    }
  })
})

test("replayed, out-of-order, and extra handshake messages don't affect a finished handshake", () => {
  const run = new Run({ scenario: 'connection-upgrade', seed: 7 })
  const { simulation } = run.session
  const seen: { readonly from: number; readonly to: number; readonly message: Message }[] = []
  simulation.observe({ onSend: (_time, from, to, message) => void seen.push({ from, to, message }) })
  run.finish()
  const { tcpAnswer, quicAnswer } = run.world.measures()
  for (const { from, to, message } of seen.filter((packet) => packet.from === router)) {
    for (let flight = 0; flight < 12; flight++) simulation.inject(from, to, { ...message, flight })
  }
  expect(run.finish()).toBe('idle')
  expect(run.world.measures()).toMatchObject({ tcpAnswer, quicAnswer })
})

describe('the connection upgrade history', () => {
  const historyOf = (...args: Parameters<typeof runWith>) =>
    runWith(...args).world.history!() as unknown as UpgradeHistory

  test('the history records when each group of handshake messages was sent and received, and which messages were encrypted', () => {
    const { dials, flights } = historyOf({ rtt: 100 })
    expect(dials).toEqual([tcpDialer, 3].map((node) => ({ node, time: 0 })))
    const overTcp = flights.filter(({ from }) => from === tcpDialer || from === tcpListener)
    const expected = flightsOf({ transport: 'tcp' })
    expect(overTcp).toHaveLength(expected.length)
    for (const [i, { by, says }] of expected.entries()) {
      expect(overTcp[i]).toMatchObject({ flight: i, from: by === 'dialer' ? tcpDialer : tcpListener, lost: null })
      expect(overTcp[i]).toMatchObject({ sent: i * 50, passed: i * 50 + 25, arrived: i * 50 + 50 })
      expect(overTcp[i]!.says).toEqual(says.map(({ layer, text, isSealed }) => ({ layer, text, isSealed })))
    }
  })

  test('the history records a lost group of handshake messages and its retransmission', () => {
    const { flights } = historyOf({}, 7, [act(250, 'lose', { node: tcpDialer })])
    const first = flights.find(({ lost }) => lost !== null)!
    expect(first).toMatchObject({ from: tcpDialer, passed: null, arrived: null })
    const again = flights.filter(({ from, flight }) => from === first.from && flight === first.flight)
    expect(again.slice(0, 2).map(({ arrived }) => arrived === null)).toEqual([true, false])
  })
})

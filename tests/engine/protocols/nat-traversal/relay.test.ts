/** Tests relay reservations, circuits, and their limits (relay/circuit-v2.md in libp2p/specs). */
import type { Data, Message } from '@peerlab/engine'
import { circuitRelayLimits, Relay, type RelayLimits } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { alice, bob, natKinds, natRun, punchRun, relay, relayEndpoint } from '../../../support/nat-traversal.ts'
import { talker } from '../../../support/nodes.ts'

const minute = 60_000
const hour = 60 * minute
const symmetric = [natKinds.symmetric, natKinds.symmetric]

/** Sets up public nodes that send raw messages to a relay on command. */
function rawRun(limits: Partial<RelayLimits> = {}, size = 4) {
  const run = natRun({
    sites: [relayEndpoint, ...Array.from({ length: size - 1 }, () => ({}))],
    protocol: () => (host, node, incarnation) =>
      node === relay ? new Relay(host, limits) : talker(host, node, incarnation),
  })
  run.simulation.runUntil(0)
  let requestId = 0
  const send = (node: number, message: object): void => {
    const to = run.at(relayEndpoint)
    run.simulation.command(node, { type: 'say', to, messages: [message as Message] })
  }
  const received = (node: number): { readonly [key: string]: Data }[] =>
    run.reportsOf(node, 'got').map(({ detail }) => detail['message'] as { readonly [key: string]: Data })
  /** Sends a request and returns the response, if one arrives within a second. */
  const sendRequest = (node: number, message: object): { readonly [key: string]: Data } => {
    const id = ++requestId
    send(node, { ...message, requestId: id })
    run.simulation.runUntil(run.simulation.now + 1000)
    return received(node).find(({ replyTo }) => replyTo === id)!
  }
  const reserve = (node: number, peer: string, voucher?: Data): { readonly [key: string]: Data } =>
    sendRequest(node, { type: 'relay-reserve', peer, ...(voucher === undefined ? {} : { voucher }) })
  const status = (node: number, to: string): Data =>
    sendRequest(node, { type: 'relay-connect', peer: 'x', to })?.['status'] ?? ''
  return { ...run, send, got: received, ask: sendRequest, reserve, status }
}

describe('relay reservations', () => {
  test('a relay defaults to 128 one-hour reservations and 16 circuits per peer, each limited to 2 minutes and 128 KiB', () => {
    expect(circuitRelayLimits).toMatchObject({
      maxReservations: 128,
      reservationTtl: hour,
      maxCircuits: 16,
      circuitDuration: 2 * minute,
      circuitBytes: 131_072,
    })
  })

  test('the 129th peer is refused a reservation until another peer disconnects', () => {
    const run = punchRun({ peers: Array.from({ length: 129 }, () => ({})), nats: [] })
    run.simulation.runUntil(1000)
    expect(run.reports.filter(({ event }) => event === 'reserved').length).toBe(128)
    expect(run.reportsOf(129, 'not-reserved').map(({ detail }) => detail)).toEqual([{ reason: 'reservation-refused' }])
    run.simulation.crash(alice)
    run.simulation.runUntil(2 * minute)
    expect(run.reportsOf(129, 'reserved').length).toBe(1)
  })

  test('a reservation lasts for hours when renewed from behind a NAT with a 30 s mapping timeout', () => {
    const nats = [
      { ...natKinds['port-restricted cone'], timeout: 30_000 },
      { ...natKinds['port-restricted cone'], timeout: 30_000 },
    ]
    const run = punchRun({ nats })
    run.simulation.runUntil(3 * hour)
    run.tell(alice, { type: 'connect', peer: 'bob' })
    run.simulation.runUntil(3 * hour + minute)
    expect(run.outcomes().map(({ event }) => event)).toEqual(['direct', 'direct'])
    expect(run.reportsOf(bob, 'reserved').length).toBe(4)
    expect(run.reportsOf(bob, 'not-reserved')).toEqual([])
  })

  test('a reservation expires after an hour without renewal, even if the peer sends keep-alives', () => {
    const run = rawRun()
    const { voucher } = run.reserve(1, 'bob')
    for (let time = 30_000; time < hour; time += 30_000) {
      run.simulation.runUntil(time)
      run.send(1, { type: 'relay-alive', peer: 'bob', voucher, requestId: 5 })
    }
    run.simulation.runUntil(hour - 5000)
    expect(run.status(2, 'bob')).toBe('')
    run.simulation.runUntil(hour + 1000)
    expect(run.status(2, 'bob')).toBe('no-reservation')
    expect(run.ask(1, { type: 'relay-alive', peer: 'bob', voucher })['status']).toBe('no-reservation')
  })

  test('a reservation expires after the peer has been idle for a minute', () => {
    const run = rawRun()
    run.reserve(1, 'bob')
    run.simulation.runUntil(59_000)
    expect(run.status(2, 'bob')).toBe('')
    run.simulation.runUntil(2 * minute)
    expect(run.status(2, 'bob')).toBe('no-reservation')
  })

  test("a relay moves a reservation to a new endpoint only if the peer presents that reservation's voucher", () => {
    const run = rawRun()
    const { voucher } = run.reserve(1, 'bob')
    expect(run.reserve(2, 'bob')['status']).toBe('permission-denied')
    expect(run.reserve(2, 'bob', (voucher as number) - 1)['status']).toBe('permission-denied')
    expect(run.ask(2, { type: 'relay-alive', peer: 'bob', voucher: 0 })['status']).toBe('no-reservation')
    expect(run.reserve(2, 'bob', voucher!)).toMatchObject({ status: 'ok', voucher })
    run.status(3, 'bob')
    expect(run.got(1).some(({ type }) => type === 'relay-stop')).toBe(false)
    expect(run.got(2).some(({ type }) => type === 'relay-stop')).toBe(true)
  })

  test('a peer gets a new reservation after the relay or the peer restarts', () => {
    const run = punchRun()
    run.simulation.runUntil(minute)
    run.simulation.crash(relay)
    run.simulation.restart(relay)
    run.simulation.runUntil(2 * minute)
    expect(run.reportsOf(bob, 'reserved').length).toBe(2)
    run.simulation.crash(bob)
    run.simulation.restart(bob)
    run.simulation.runUntil(3 * minute)
    expect(run.reportsOf(bob, 'reserved').length).toBe(3)
    run.tell(alice, { type: 'connect', peer: 'bob' })
    run.simulation.runUntil(4 * minute)
    expect(run.outcomes().map(({ event }) => event)).toEqual(['direct', 'direct'])
  })

  test('a peer retries its reservation until an unresponsive relay comes back', () => {
    const run = punchRun()
    run.simulation.runUntil(0)
    run.simulation.crash(relay)
    run.simulation.runUntil(70_000)
    expect(run.reportsOf(bob, 'not-reserved').map(({ time }) => time)).toEqual([6000, 42_000])
    run.simulation.restart(relay)
    run.simulation.runUntil(80_000)
    expect(run.reportsOf(bob, 'reserved').length).toBe(1)
  })
})

describe('a relay circuit', () => {
  test('a circuit is refused if the target is unknown, is the dialer itself, or has just crashed', () => {
    const run = punchRun()
    run.simulation.runUntil(1000)
    run.simulation.crash(bob)
    for (const peer of ['nobody', 'alice', 'bob']) run.tell(alice, { type: 'connect', peer })
    run.simulation.runUntil(10_000)
    const reasons = run.reportsOf(alice, 'unreachable').map(({ detail }) => [detail['peer'], detail['reason']])
    expect(reasons).toEqual([
      ['nobody', 'no-reservation'],
      ['alice', 'connection-failed'],
      ['bob', 'connection-failed'],
    ])
  })

  test('a new circuit is refused once a peer has 16 circuits, whether inbound or outbound', () => {
    for (const isInbound of [false, true]) {
      const run = punchRun({ others: Array.from({ length: 16 }, () => ({})) })
      run.simulation.runUntil(1000)
      const others = [bob, ...Array.from({ length: 16 }, (_, i) => 3 + i)]
      for (const other of others) {
        const name = other === bob ? 'bob' : `peer-${other}`
        run.tell(isInbound ? other : alice, { type: 'connect', peer: isInbound ? 'alice' : name })
      }
      run.simulation.runUntil(2000)
      const refused = run.reports.filter(({ event }) => event === 'unreachable')
      expect(refused.map(({ detail }) => detail['reason'])).toEqual(['resource-limit-exceeded'])
      expect(run.reportsOf(alice, 'circuit').length).toBe(16)
    }
  })

  test('a relay circuit closes for both peers after two minutes', () => {
    const run = punchRun({ nats: symmetric })
    run.connect()
    const opened = run.reportsOf(relay, 'circuit-open')[0]!.time
    run.simulation.runUntil(3 * minute)
    expect(run.reportsOf(relay, 'circuit-closed').map(({ time, detail }) => [time, detail['reason']])).toEqual([
      [opened + 2 * minute, 'duration'],
    ])
    for (const node of [alice, bob]) expect(run.reportsOf(node, 'closed').length).toBe(1)
    run.tell(alice, { type: 'say', peer: 'bob', payload: 1 })
    expect(run.reportsOf(alice, 'not-connected').length).toBe(1)
  })

  test('a relay circuit times out on both peers if the relay crashes', () => {
    const run = punchRun({ nats: symmetric })
    run.connect()
    run.simulation.crash(relay)
    run.simulation.runUntil(3 * minute)
    for (const node of [alice, bob]) expect(run.reportsOf(node, 'closed').length).toBe(1)
  })

  test('a relay circuit carries up to 128 KiB in each direction and closes when that limit is exceeded', () => {
    const run = punchRun({ nats: symmetric })
    run.connect()
    const sendKibibytes = (from: number, peer: string, times: number): void => {
      for (let i = 0; i < times; i++) run.tell(from, { type: 'say', peer, payload: new Uint8Array(1024) })
      run.simulation.runUntil(run.simulation.now + 1000)
    }
    sendKibibytes(alice, 'bob', 120)
    sendKibibytes(bob, 'alice', 120)
    expect(run.reportsOf(bob, 'heard')).toHaveLength(120)
    expect(run.reportsOf(alice, 'heard')).toHaveLength(120)
    sendKibibytes(alice, 'bob', 8)
    expect(run.reportsOf(relay, 'circuit-closed').map(({ detail }) => detail['reason'])).toEqual(['bytes'])
    expect(run.reportsOf(bob, 'heard').length).toBeLessThan(128)
    for (const node of [alice, bob]) expect(run.reportsOf(node, 'closed').length).toBe(1)
  })

  test('a relay circuit closes when a peer sends data after the relay has restarted', () => {
    const run = punchRun({ nats: symmetric })
    run.connect()
    run.simulation.crash(relay)
    run.simulation.restart(relay)
    run.tell(alice, { type: 'say', peer: 'bob', payload: 1 })
    run.simulation.runUntil(run.simulation.now + 1000)
    expect(run.reportsOf(alice, 'closed')).toHaveLength(1)
    expect(run.reportsOf(bob, 'closed')).toHaveLength(0)
  })

  test('a circuit is opened only once if the request is retransmitted', () => {
    const run = rawRun()
    run.reserve(1, 'bob')
    const request = { type: 'relay-connect', peer: 'x', to: 'bob', requestId: 9 }
    run.send(2, request)
    run.send(2, request)
    run.simulation.runUntil(run.simulation.now + 500)
    const stops = run.got(1).filter(({ type }) => type === 'relay-stop')
    expect(new Set(stops.map(({ circuit }) => circuit)).size).toBe(1)
    run.send(1, { type: 'relay-stop-status', status: 'ok', replyTo: stops[0]!['requestId'] })
    run.simulation.runUntil(run.simulation.now + 500)
    run.send(2, request)
    run.simulation.runUntil(run.simulation.now + 500)
    const replies = run.got(2).filter(({ replyTo }) => replyTo === 9)
    expect(replies.map(({ circuit }) => circuit)).toEqual([stops[0]!['circuit'], stops[0]!['circuit']])
  })

  test('two dialers that use the same request ID each get their own circuit', () => {
    const run = rawRun()
    run.reserve(1, 'bob')
    for (const dialer of [2, 3]) run.send(dialer, { type: 'relay-connect', peer: 'x', to: 'bob', requestId: 9 })
    run.simulation.runUntil(run.simulation.now + 500)
    const stops = run.got(1).filter(({ type }) => type === 'relay-stop')
    expect(new Set(stops.map(({ circuit }) => circuit)).size).toBe(2)
  })

  test('rejects data and close messages from a third party that knows the circuit ID', () => {
    const run = punchRun({
      nats: symmetric,
      others: [{}],
      overrideProtocol: (node) => (node === 3 ? talker : undefined),
    })
    run.connect()
    const { circuit } = run.reportsOf(relay, 'circuit-open')[0]!.detail
    const messages = [
      { type: 'circuit-data', circuit, message: { type: 'talk', payload: 1 } },
      { type: 'circuit-close', circuit },
    ]
    run.simulation.command(3, { type: 'say', to: run.at(relayEndpoint), messages })
    run.simulation.runUntil(run.simulation.now + 1000)
    expect([...run.reportsOf(bob, 'heard'), ...run.reportsOf(relay, 'circuit-closed')]).toEqual([])
    expect(run.reportsOf(relay, 'stray-packet').length).toBe(1)
    run.tell(alice, { type: 'say', peer: 'bob', payload: 2 })
    run.simulation.runUntil(run.simulation.now + 1000)
    expect(run.reportsOf(bob, 'heard').map(({ detail }) => detail)).toEqual([
      { peer: 'alice', payload: 2, way: 'relay' },
    ])
  })
})

describe('relay input validation', () => {
  // index.message-guards.test.ts checks every field.
  test.each([
    { type: 'relay-reserve', peer: 'bob' },
    { type: 'circuit-data', circuit: 1, message: 'x' },
    { type: 'circuit-close' },
    { type: 'hello' },
  ])('reports and drops the malformed message %j', (message) => {
    const run = rawRun()
    run.send(1, message)
    run.simulation.runUntil(1000)
    expect(run.reportsOf(relay, 'malformed').length).toBe(1)
    expect(run.got(1)).toEqual([])
  })

  test.each([{ maxReservations: -1 }, { maxCircuits: 0.5 }, { circuitDuration: 0 }, { reservationTtl: NaN }])(
    'rejects the invalid options %j',
    (limits) => {
      expect(() => rawRun(limits)).toThrow(Object.keys(limits)[0]!)
    },
  )
})

/** Tests DCUtR timing, retries, and connection lifetime (relay/DCUtR.md in libp2p/specs). */
import {
  constantLatency,
  drop,
  duplication,
  loss,
  pass,
  withLinkLatencies,
  type Command,
  type Data,
  type Message,
  type Rule,
} from '@peerlab/engine'
import { RelayClient } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { alice, bob, natKinds, punchRun, relay, type PunchRunOptions } from '../../support/nat-traversal.ts'
import { node, talker } from '../../support/nodes.ts'
import type { Sent } from '../../support/reports.ts'

const minute = 60_000
const symmetric = [natKinds.symmetric, natKinds.symmetric]
const mallory = 3

/** Returns the type of the message inside a circuit packet. */
function innerType({ message }: { readonly message: Message }): string {
  return (message as unknown as { message?: Message }).message?.type ?? ''
}

const isProbe = ({ message: { type } }: Sent): boolean => type === 'probe'

/** Drops the first `count` relayed messages of the given type. */
function dropFirst(type: string, count: number): Rule {
  let left = count
  return { name: `no ${type}`, judge: (packet) => (innerType(packet) === type && left-- > 0 ? drop : pass) }
}

describe('probe timing', () => {
  test('with asymmetric latency, the first probes are offset by the one-way delay minus half the round-trip time', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 4, maxLength: 4 }), (latencies) => {
        const [toRelay, toAlice, fromAlice, toBob] = latencies as [number, number, number, number]
        const latency = withLinkLatencies(
          constantLatency(50),
          [
            { from: bob, to: relay, latency: constantLatency(toRelay) },
            { from: relay, to: alice, latency: constantLatency(toAlice) },
            { from: alice, to: relay, latency: constantLatency(fromAlice) },
            { from: relay, to: bob, latency: constantLatency(toBob) },
          ],
          { directed: true },
        )
        const { connect, sent, outcomes } = punchRun({ simulation: { latency }, options: { connectTimeout: 2000 } })
        connect()
        const [one, other] = [alice, bob].map(
          (end) => sent.find((packet) => isProbe(packet) && packet.from === end)!.time,
        )
        const there = toRelay + toAlice
        const back = fromAlice + toBob
        expect(one! - other!).toBeCloseTo(there - (there + back) / 2, 6)
        expect(outcomes().map(({ event }) => event)).toEqual(['direct', 'direct'])
      }),
      cases(50),
    )
  })

  test('peers send probes at random intervals of 10 to 200 ms', () => {
    const { connect, sent } = punchRun({ nats: symmetric })
    connect()
    for (const end of [alice, bob]) {
      const times = sent.filter((packet) => isProbe(packet) && packet.from === end).map(({ time }) => time)
      const pauses = times.slice(1).map((time, i) => time - times[i]!)
      const firstAttempt = pauses.filter((_pause, i) => times[i + 1]! < times[0]! + 5000)
      expect(firstAttempt.length).toBeGreaterThan(30)
      expect(Math.min(...firstAttempt)).toBeGreaterThanOrEqual(10)
      expect(Math.max(...firstAttempt)).toBeLessThanOrEqual(200)
      expect(new Set(firstAttempt).size).toBe(firstAttempt.length)
    }
  })
})

describe('hole punching', () => {
  test('makes three attempts, each with its own CONNECT and SYNC, before falling back to the relay', () => {
    const { connect, sent, outcomes } = punchRun({ nats: symmetric })
    expect(connect().sort()).toEqual(['alice relayed', 'bob relayed'])
    const fromBob = sent.filter(({ from }) => from === bob).map(innerType)
    expect(fromBob.filter((type) => type === 'punch-connect').length).toBe(3)
    expect(fromBob.filter((type) => type === 'punch-sync').length).toBe(3)
    expect(outcomes().map(({ detail }) => detail['reason'])).toEqual(['no probe was answered', 'no probe was answered'])
  })

  test.each([
    ['punch-connect', 2, 1],
    ['punch-sync', 1, 2],
  ])('if %s is lost %i times, attempt %i succeeds', (type, losses, attempt) => {
    const { simulation, connect, outcomes } = punchRun()
    simulation.addRule(dropFirst(type, losses))
    expect(connect().sort()).toEqual(['alice direct', 'bob direct'])
    expect(outcomes().map(({ detail }) => detail['attempt'])).toEqual([attempt, attempt])
  })

  test('sends no probes if every CONNECT is lost, and both peers report a relayed connection', () => {
    const { simulation, connect, sent, outcomes } = punchRun()
    simulation.addRule(dropFirst('punch-connect', Infinity))
    connect(3 * minute)
    expect(outcomes().map(({ node, event, detail }) => [node, event, detail['reason']])).toEqual([
      [bob, 'relayed', 'no answer over the circuit'],
      [alice, 'relayed', 'no answer over the circuit'],
    ])
    expect(sent.filter(isProbe)).toEqual([])
  })

  test('both peers agree on the outcome of hole punching despite 10% packet loss and duplication', async () => {
    await fc.assert(
      fc.property(fc.nat(1e6), fc.boolean(), (seed, isPunchable) => {
        const run = punchRun({ simulation: { seed }, ...(isPunchable ? {} : { nats: symmetric }) })
        run.simulation.runUntil(5000)
        run.simulation.addRule(loss(0.1))
        run.simulation.addRule(duplication(0.1))
        run.tell(alice, { type: 'connect', peer: 'bob' })
        run.simulation.runUntil(2 * minute)
        const outcomes = run.outcomes()
        const circuits = run.reports.filter(({ event }) => event === 'circuit')
        if (circuits.length < 2) return
        expect(outcomes.map(({ node }) => node).sort((a, b) => a - b)).toEqual([alice, bob])
        for (const { event } of outcomes) expect(event).toBe(isPunchable ? 'direct' : 'relayed')
      }),
      cases(40),
    )
  })
})

describe('a direct connection', () => {
  const shortTimeoutNats = [0, 1].map(() => ({ ...natKinds['port-restricted cone'], timeout: 30_000 }))
  const exchangeData = (run: ReturnType<typeof punchRun>): Data[] => {
    run.tell(alice, { type: 'say', peer: 'bob', payload: 'there' })
    run.tell(bob, { type: 'say', peer: 'alice', payload: 'back' })
    run.simulation.runUntil(run.simulation.now + 1000)
    return run.reports.filter(({ event }) => event === 'heard').map(({ detail }) => detail['way']!)
  }

  test('a direct connection carries application data, and the relay circuit closes after the grace period', () => {
    const run = punchRun()
    run.connect()
    const opened = run.outcomes()[0]!.time
    run.simulation.runUntil(opened + 6000)
    const closed = run.reportsOf(relay, 'circuit-closed')
    expect(closed.map(({ detail }) => detail['reason'])).toEqual(['closed'])
    expect(closed[0]!.time).toBeGreaterThanOrEqual(opened + 5000)
    expect(exchangeData(run)).toEqual(['direct', 'direct'])
    expect(run.reportsOf(alice, 'closed', 'lost')).toEqual([])
  })

  test('a direct connection survives an idle hour behind NATs with a 30 s mapping timeout', () => {
    const run = punchRun({ nats: shortTimeoutNats })
    run.connect()
    run.simulation.runUntil(60 * minute)
    expect(run.internet.mappings(0, run.simulation.now).length).toBe(1)
    expect(exchangeData(run)).toEqual(['direct', 'direct'])
  })

  test('both peers report a direct connection as lost if the keep-alive interval exceeds the mapping timeout', () => {
    // Use random ports. With port preservation, the next keep-alives would reopen the same mappings and hide the
    // timeout.
    const nats = shortTimeoutNats.map((nat) => ({ ...nat, ports: 'random' as const }))
    const run = punchRun({ nats, options: { keepAlive: 40_000, silence: 100_000 } })
    run.connect()
    run.simulation.runUntil(10 * minute)
    expect([alice, bob].map((end) => run.reportsOf(end, 'lost').length)).toEqual([1, 1])
    expect(exchangeData(run)).toEqual([])
  })

  test('dialing again reestablishes a direct connection after the remote peer crashes and restarts', () => {
    const run = punchRun({ nats: shortTimeoutNats.map((nat) => ({ ...nat, ports: 'random' as const })) })
    run.connect()
    run.simulation.runUntil(2 * minute)
    run.simulation.crash(bob)
    run.simulation.runUntil(3 * minute)
    run.simulation.restart(bob)
    run.simulation.runUntil(5 * minute)
    expect(run.reportsOf(alice, 'lost').length).toBe(1)
    run.tell(alice, { type: 'connect', peer: 'bob' })
    run.simulation.runUntil(6 * minute)
    const outcomes = run.outcomes().map(({ node, event }) => `${node} ${event}`)
    expect(outcomes.sort()).toEqual(['1 direct', '1 direct', '2 direct', '2 direct'])
    expect(exchangeData(run)).toEqual(['direct', 'direct'])
  })
})

interface SendForged extends Command {
  readonly type: 'lie'
  readonly messages: readonly Message[]
}

/** A malicious peer that dials Bob and then sends arbitrary messages over the circuit on command. */
const maliciousPeer: NonNullable<PunchRunOptions['overrideProtocol']> = (index, atRelay) =>
  index !== mallory
    ? undefined
    : (host, index_, incarnation) => {
        let circuit: Parameters<RelayClient['send']>[0] | undefined
        const client = new RelayClient(
          host,
          { relay: atRelay, name: 'mallory' },
          {
            onCircuit: (opened) => void (circuit = opened),
            onData: (_circuit, message) => host.report('told', { message: { ...message } }),
            onClosed: () => {},
          },
        )
        return node(() => ({
          onStart: () => client.reserve(),
          onCommand: (_own, command) => {
            if (command.type === 'connect') client.connect('bob', () => {})
            else for (const message of (command as SendForged).messages) client.send(circuit!, message)
          },
          onMessage: (own, from, message) => {
            if (!client.onMessage(from, message)) own.report('got', { type: message.type })
          },
          onTimer: (_own, name) => void client.onTimer(name),
        }))(host, index_, incarnation)
      }

describe('packets from a third party', () => {
  test('third-party packets are ignored if they lack the right token', () => {
    const nats = [natKinds['full cone'], natKinds['full cone']]
    const run = punchRun({ nats, others: [{}], overrideProtocol: (index) => (index === mallory ? talker : undefined) })
    run.connect()
    const to = run.reportsOf(alice, 'direct')[0]!.detail['address']
    const messages = [
      { type: 'probe', token: 1 },
      { type: 'probe-reply', token: 1 },
      { type: 'talk', token: 1, payload: 'x' },
      { type: 'talk', payload: 'x' },
    ]
    run.simulation.command(mallory, { type: 'say', to, messages })
    run.simulation.runUntil(run.simulation.now + 1000)
    expect(run.reportsOf(bob, 'stray-probe').length).toBe(4)
    expect([...run.reportsOf(mallory, 'got'), ...run.reportsOf(bob, 'heard')]).toEqual([])
  })

  test('third-party packets that imitate relay messages are ignored', () => {
    const run = punchRun({
      peers: [{}, {}],
      nats: [],
      others: [{}],
      overrideProtocol: (i) => (i === mallory ? talker : undefined),
    })
    run.simulation.runUntil(1000)
    const stop = { type: 'relay-stop', requestId: 1, peer: 'x', circuit: 1, limit: { duration: 1000, bytes: 1 } }
    const messages = [stop, { type: 'circuit-close', circuit: 1 }]
    run.simulation.command(mallory, { type: 'say', to: run.internet.addressOf(bob), messages })
    run.simulation.runUntil(2000)
    expect(run.reportsOf(bob, 'stray-packet').length).toBe(2)
    expect(run.reportsOf(bob, 'circuit')).toEqual([])
  })
})

describe('messages from a malicious peer', () => {
  /** Runs a simulation in which Mallory sends these messages to Bob over a circuit. */
  function runWithMessages(...forged: object[]) {
    const run = punchRun({ others: [{}, {}], overrideProtocol: maliciousPeer })
    const inject = (messages: object[]): void => {
      run.simulation.command(mallory, { type: 'lie', messages })
    }
    run.simulation.runUntil(1000)
    run.simulation.command(mallory, { type: 'connect' })
    run.simulation.runUntil(1500)
    inject(forged)
    run.simulation.runUntil(2000)
    return { ...run, inject: inject }
  }
  const connect = { type: 'punch-connect', attempt: 1, nonce: 1, token: 1, addresses: [] }

  // index.message-guards.test.ts checks every field.
  test.each([
    { ...connect, addresses: [1, 2, 3, 4] },
    { ...connect, attempt: 4 },
    { type: 'punch-sync', nonce: 'x' },
    { type: 'talk' },
    { type: 'hello' },
  ])('an invalid message from a peer is reported as malformed: %j', (message) => {
    expect(runWithMessages(message).reportsOf(bob, 'malformed').length).toBe(1)
  })

  test("a peer's message doesn't trigger probes if its nonce doesn't match the last CONNECT", () => {
    const run = runWithMessages({ ...connect, addresses: [0] }, { type: 'punch-sync', nonce: 1 })
    run.simulation.runUntil(10_000)
    expect(run.sent.filter((packet) => packet.from === bob && isProbe(packet))).toEqual([])
  })

  test('a malicious peer can make a node send probes to a victim for at most three hole-punching attempts', () => {
    const victim = 4
    const run = runWithMessages()
    const addresses = [run.internet.addressOf(victim)]
    // Mallory replies to each CONNECT correctly, but advertises the victim's address as her own.
    run.simulation.observe({
      onReport: (_time, at, event, detail) => {
        const { message } = (detail ?? {}) as { readonly message?: typeof connect }
        if (at !== mallory || event !== 'told' || message?.type !== 'punch-connect') return
        run.simulation.schedule(run.simulation.now, 'lie', () => run.inject([{ ...message, token: 7, addresses }]))
      },
    })
    run.simulation.runUntil(10 * minute)
    const probes = run.sent.filter((packet) => packet.from === bob && packet.to === victim)
    expect(probes.length).toBeGreaterThan(0)
    expect(probes.length).toBeLessThan((3 * 5000) / 10)
    expect(Math.max(...probes.map(({ time }) => time)) - probes[0]!.time).toBeLessThan(20_000)
    expect(run.reportsOf(bob, 'relayed', 'closed').length).toBeGreaterThan(0)
  })
})

test('the dialing peer stops probing after three attempts, even if a malicious peer keeps sending CONNECT and SYNC', () => {
  const run = punchRun({ others: [{}, {}], overrideProtocol: maliciousPeer })
  run.simulation.runUntil(1000)
  run.tell(bob, { type: 'connect', peer: 'mallory' })
  const addresses = [run.internet.addressOf(4)]
  for (let nonce = 0; nonce < 10; nonce++) {
    run.simulation.runUntil(2000 + 6000 * nonce)
    const call = { type: 'punch-connect', attempt: 1, nonce, token: 1, addresses }
    run.simulation.command(mallory, { type: 'lie', messages: [call, { type: 'punch-sync', nonce }] } as SendForged)
  }
  run.simulation.runUntil(2 * minute)
  const probes = run.sent.filter(({ from, to }) => from === bob && to === 4)
  expect(Math.max(...probes.map(({ time }) => time))).toBeGreaterThan(2000 + 2 * 6000)
  expect(Math.max(...probes.map(({ time }) => time))).toBeLessThan(2000 + 3 * 6000)
})

test.each([
  [{ attempts: 0 }, 'attempts is 0'],
  [{ probeInterval: [20, 10] as const }, 'probeInterval is 10'],
  [{ keepAlive: 0 }, 'keepAlive is 0'],
  [{ silence: 10 }, 'silence is 10'],
  [{ maxAddresses: 9 }, 'maxAddresses is 9'],
])(
  'HolePunch throws for the invalid options %j no later than when its first relay circuit opens',
  (options, message) => {
    expect(() => punchRun({ options }).connect()).toThrow(message)
  },
)

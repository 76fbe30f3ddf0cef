import {
  complete,
  Connections,
  duplication,
  loss,
  type Address,
  type AttackerHost,
  type Command,
  type ConnectionsOptions,
  type Host,
  type Message,
  type Protocol,
  type Rule,
} from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { startNetwork } from '../../support/network.ts'

interface TestCommand extends Command {
  readonly type: 'dial' | 'close' | 'say' | 'raw'
  readonly peer: number
  readonly packet?: Message
  readonly as?: number
}

/** A node that's driven by commands and exposes its connections to the test. */
class TestNode implements Protocol<Message, TestCommand> {
  readonly connections: Connections<Message>
  readonly received: string[] = []
  readonly log: string[] = []
  readonly #host: AttackerHost

  constructor(host: Host, options: ConnectionsOptions) {
    this.#host = host as unknown as AttackerHost
    this.connections = new Connections(host, {
      ...options,
      onOpen: ({ peer, direction }) => this.log.push(`open ${peer} ${direction}`),
      onClose: (peer, direction, reason) => this.log.push(`${reason} ${peer} ${direction}`),
    })
  }

  onCommand({ type, peer, packet, as }: TestCommand): void {
    const to = peer as Address
    if (type === 'dial') this.connections.dial(to)
    if (type === 'close') this.connections.close(to)
    if (type === 'say') this.connections.send(to, { type: 'hello' })
    if (type !== 'raw') return
    if (as === undefined) this.#host.send(to, packet!)
    else this.#host.sendAs(as as Address, to, packet!)
  }

  onMessage(from: Address, message: Message): void {
    const payload = this.connections.onMessage(from, message)
    if (payload !== undefined) this.received.push(`${payload.type} from ${from}`)
  }

  onTimer(name: string): void {
    expect(this.connections.onTimer(name)).toBe(true)
  }
}

function network({ size = 4, options = {}, rules = [], seed = 1 }: Partial<Setup> = {}) {
  const setup = { seed, topology: complete(size), attackers: new Set([0]) }
  const { simulation, nodes } = startNetwork((host) => new TestNode(host, options), setup)
  for (const rule of rules) simulation.addRule(rule)
  const command = (node: number, type: TestCommand['type'], peer: number, more: object = {}): boolean =>
    simulation.command(node, { type, peer, ...more } as TestCommand)
  return { simulation, nodes, command }
}

interface Setup {
  readonly size: number
  readonly options: ConnectionsOptions
  readonly rules: readonly Rule[]
  readonly seed: number
}

const dialPacket = (dialed: number): Message =>
  ({ type: 'connection', step: 'dial', dialed, accepted: 0 }) as unknown as Message

describe('Connections', () => {
  test('completes a three-way handshake and carries messages in both directions until closed', () => {
    const { simulation, nodes, command } = network()
    command(0, 'dial', 1)
    simulation.runUntil(10)
    expect(nodes[0]!.connections.isOpen(1 as Address)).toBe(false)
    expect(nodes[1]!.connections.isOpen(0 as Address)).toBe(false)
    simulation.runUntil(30)
    command(0, 'say', 1)
    command(1, 'say', 0)
    simulation.runUntil(50)
    command(1, 'close', 0)
    simulation.runUntil(100)
    command(0, 'say', 1)
    simulation.run()
    expect(nodes[0]!.received).toEqual(['hello from 1'])
    expect(nodes[1]!.received).toEqual(['hello from 0'])
    expect(nodes[0]!.log).toEqual(['open 1 outbound', 'closed by peer 1 outbound'])
    expect(nodes[1]!.log).toEqual(['open 0 inbound', 'closed 0 inbound'])
  })

  test('a connection opens exactly once on each side when every packet is duplicated', () => {
    const { simulation, nodes, command } = network({ rules: [duplication(1)] })
    command(0, 'dial', 1)
    simulation.runUntil(1000)
    expect(nodes[0]!.log).toEqual(['open 1 outbound'])
    expect(nodes[1]!.log).toEqual(['open 0 inbound'])
    expect([0, 1].map((node) => nodes[node]!.connections.open.length)).toEqual([1, 1])
  })

  test('establishes a single connection when both sides dial simultaneously', () => {
    for (let seed = 0; seed < 20; seed++) {
      const { simulation, nodes, command } = network({ seed })
      command(0, 'dial', 1)
      command(1, 'dial', 0)
      simulation.runUntil(1000)
      const a = nodes[0]!.connections.open
      const b = nodes[1]!.connections.open
      expect(a).toHaveLength(1)
      expect(b).toHaveLength(1)
      expect(new Set([a[0]!.direction, b[0]!.direction])).toEqual(new Set(['inbound', 'outbound']))
    }
  })

  test('keeps an idle connection open until the peer crashes', () => {
    const { simulation, nodes, command } = network()
    command(0, 'dial', 1)
    simulation.runUntil(600_000)
    expect(nodes[0]!.log).toEqual(['open 1 outbound'])
    simulation.crash(1)
    simulation.runUntil(800_000)
    expect(nodes[0]!.log.at(-1)).toBe('silent 1 outbound')
  })

  test('sends keepalives on an idle connection, and closes the connection if the peer stays silent until the timeout', () => {
    const { simulation, nodes, command } = network({ options: { keepAlive: 100, silence: 250 } })
    const sent: string[] = []
    simulation.observe({
      onSend: (time, from, _to, message) =>
        void sent.push(`${time}: ${from} ${(message as unknown as { readonly step: string }).step}`),
    })
    command(0, 'dial', 1)
    simulation.runUntil(150)
    command(0, 'say', 1)
    simulation.runUntil(255)
    expect(sent.slice(3)).toEqual(['110: 1 alive', '120: 0 alive', '150: 0 data', '210: 1 alive', '250: 0 alive'])
    simulation.crash(1)
    simulation.runUntil(469)
    expect(nodes[0]!.connections.isOpen(1 as Address)).toBe(true)
    simulation.runUntil(470)
    expect(nodes[0]!.log.at(-1)).toBe('silent 1 outbound')
  })

  test('closes a stale connection when the restarted peer dials again', () => {
    const { simulation, nodes, command } = network()
    command(0, 'dial', 1)
    simulation.runUntil(100)
    simulation.crash(0)
    simulation.restart(0)
    command(0, 'dial', 1)
    simulation.runUntil(6000)
    expect(nodes[1]!.log).toEqual(['open 0 inbound', 'closed by peer 0 inbound'])
    command(0, 'dial', 1)
    simulation.runUntil(7000)
    expect(nodes[1]!.connections.isOpen(0 as Address)).toBe(true)
  })

  test('closes a half-open connection as soon as the node that dialed sends data', () => {
    const { simulation, nodes, command } = network()
    // Drop the confirmation and any data, so that the listener never completes the handshake.
    const undo = simulation.addRule({
      name: 'lost',
      judge: ({ message }) => ({
        kind: ['confirm', 'data'].includes((message as { step?: string }).step ?? '') ? 'drop' : 'pass',
      }),
    })
    command(0, 'dial', 1)
    simulation.runUntil(6000)
    undo()
    expect(nodes[1]!.log).toEqual(['no answer 0 inbound'])
    command(0, 'say', 1)
    simulation.runUntil(6100)
    expect(nodes[0]!.log).toEqual(['open 1 outbound', 'closed by peer 1 outbound'])
  })

  test("ignores an attempt to dial the node's own address or to dial the same peer twice", () => {
    const { simulation, nodes, command } = network()
    command(0, 'dial', 0)
    command(0, 'dial', 1)
    command(0, 'dial', 1)
    simulation.runUntil(100)
    expect(nodes[0]!.log).toEqual(['open 1 outbound'])
    expect(nodes[0]!.connections.used('outbound')).toBe(1)
  })
})

describe('connection slots', () => {
  test('connection counts never exceed the slot limits under packet loss, duplication, and crashes', async () => {
    const acts = fc.array(
      fc.record({
        time: fc.nat(60_000),
        act: fc.constantFrom<TestCommand['type'] | 'crash' | 'restart'>(
          'dial',
          'dial',
          'dial',
          'close',
          'say',
          'crash',
          'restart',
        ),
        node: fc.nat(5),
        peer: fc.nat(5),
      }),
      { maxLength: 60 },
    )
    const limits = fc.record({ maxOutbound: fc.nat(3), maxInbound: fc.nat(3) })
    await fc.assert(
      fc.property(acts, limits, fc.constantFrom(0, 0.3), fc.nat(1000), (list, options, faultRate, seed) => {
        const { simulation, nodes, command } = network({ size: 6, options, seed })
        const undo = [loss(faultRate), duplication(faultRate)].map((rule) => simulation.addRule(rule))
        const check = (): void => {
          for (const { connections } of nodes) {
            expect(connections.used('outbound')).toBeLessThanOrEqual(options.maxOutbound)
            expect(connections.used('inbound')).toBeLessThanOrEqual(options.maxInbound)
          }
        }
        simulation.observe({ onEvent: check })
        for (const { time, act, node, peer } of [...list].sort((a, b) => a.time - b.time)) {
          simulation.runUntil(time)
          if (act === 'crash') simulation.crash(node)
          else if (act === 'restart') simulation.restart(node)
          else command(node, act, peer)
        }
        // Once the faults stop, both sides must converge on which connections are open.
        for (const each of undo) each()
        simulation.runUntil(simulation.now + 300_000)
        check()
        for (const [node, { connections }] of nodes.entries()) {
          if (!simulation.isUp(node)) continue
          for (const { peer } of connections.open) {
            expect(simulation.isUp(peer), `${node} still has a connection to crashed node ${peer}`).toBe(true)
            expect(
              nodes[peer]!.connections.isOpen(node as Address),
              `${node} has a one-sided connection to ${peer}`,
            ).toBe(true)
          }
        }
      }),
      cases(60),
    )
  })

  test('a connection slot is released after a refused or timed-out dial', () => {
    const { simulation, nodes, command } = network({ options: { maxOutbound: 1, accept: (peer) => peer !== 3 } })
    simulation.crash(2)
    command(3, 'dial', 1)
    simulation.runUntil(100)
    expect(nodes[3]!.log).toEqual(['refused 1 outbound'])
    command(3, 'dial', 2)
    simulation.runUntil(6000)
    expect(nodes[3]!.log.at(-1)).toBe('no answer 2 outbound')
    expect(nodes[3]!.connections.used('outbound')).toBe(0)
  })
})

describe('an attacker with a spoofed address', () => {
  test('an attacker with a spoofed address can hold a half-open connection only until the handshake times out', () => {
    const { simulation, nodes, command } = network({ options: { maxInbound: 2 } })
    // Crash node 3 so that it can't reset the handshake that spoofs its address.
    simulation.crash(3)
    command(0, 'raw', 1, { packet: dialPacket(7), as: 3 })
    simulation.runUntil(100)
    expect(nodes[1]!.connections.used('inbound')).toBe(1)
    command(0, 'raw', 1, { packet: { ...dialPacket(7), step: 'confirm', accepted: 1 }, as: 3 })
    simulation.runUntil(6000)
    expect(nodes[1]!.log).toEqual(['no answer 3 inbound'])
    expect(nodes[1]!.connections.used('inbound')).toBe(0)
  })

  test("an attacker with a spoofed address can't close a connection between other nodes", () => {
    const { simulation, nodes, command } = network()
    command(1, 'dial', 2)
    simulation.runUntil(100)
    for (const step of ['dial', 'close', 'refuse', 'accept', 'confirm']) {
      for (const [from, to] of [
        [1, 2],
        [2, 1],
      ] as const) {
        command(0, 'raw', to, { packet: { ...dialPacket(99), step, accepted: 5 }, as: from })
      }
    }
    simulation.runUntil(1000)
    expect(nodes[1]!.log).toEqual(['open 2 outbound'])
    expect(nodes[2]!.log).toEqual(['open 1 inbound'])
  })
})

test('Connections drops malformed packets, whether or not the sender is connected', async () => {
  await fc.assert(
    fc.property(fc.object({ maxDepth: 1 }), fc.boolean(), (fields, isConnected) => {
      const { simulation, nodes, command } = network()
      if (isConnected) command(0, 'dial', 1)
      simulation.runUntil(100)
      const before = nodes[1]!.log.length
      command(0, 'raw', 1, { packet: { type: 'connection', ...JSON.parse(JSON.stringify(fields)) } })
      command(0, 'raw', 1, { packet: { type: 'other' } })
      simulation.runUntil(200)
      expect(nodes[1]!.received).toEqual([])
      expect(nodes[1]!.log.length).toEqual(before)
    }),
    cases(100),
  )
})

test.each([
  [{ maxOutbound: -1 }, 'maxOutbound is -1'],
  [{ maxInbound: 1.5 }, 'maxInbound is 1.5'],
  [{ handshakeTimeout: 0 }, 'handshakeTimeout is 0'],
  [{ keepAlive: 100, silence: 50 }, 'silence is 50 ms; it must be greater than keepAlive (100 ms)'],
])('Connections rejects the options %j', (options, message) => {
  expect(() => network({ options })).toThrow(message)
})

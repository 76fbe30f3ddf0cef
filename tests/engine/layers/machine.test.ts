import { complete, constantLatency, Machine, Simulation } from '@peerlab/engine'
import type { Address, Host, MachineOptions, Message, Protocol } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'

const [self, first, second] = [0, 1, 2] as [Address, Address, Address]

/** Runs node 0 on a machine, with two peers and no latency. `log` lists what every node's handlers received. */
function setUp(options: MachineOptions) {
  const log: string[] = []
  let action: (host: Host) => void = () => undefined
  let machine: Machine | undefined
  const recorder = (host: Host): Protocol => ({
    onCommand: () => action(host),
    onMessage: (from, { type }) => void log.push(`${Math.round(host.now)} ms: ${type} from ${from} to ${host.address}`),
    onTimer: (name, payload) => void log.push(`${host.now} ms: timer ${name} ${JSON.stringify(payload)}`),
  })
  const simulation = new Simulation({
    seed: 1,
    topology: complete(3),
    latency: constantLatency(0),
    protocol: (host, node) => (node === 0 ? (machine = new Machine(host, options, recorder)) : recorder(host)),
  })
  simulation.runUntil(0)
  const act = (handler: typeof action): void => {
    action = handler
    simulation.command(0, { type: 'act' })
  }
  const receive = (...types: string[]): void => types.forEach((type) => simulation.inject(1, 0, { type }))
  return { simulation, log, act, receive, machine: machine! }
}

const large = { payloadBytes: () => 1e6 }

test('a cheap message waits behind an expensive one', () => {
  const { simulation, log, receive } = setUp({ cost: ({ type }) => (type === 'slow' ? 100 : 0) })
  receive('slow', 'fast')
  simulation.run()
  expect(log).toEqual(['100 ms: slow from 1 to 0', '100 ms: fast from 1 to 0'])
})

test('CPU time includes the finished part of the running message', () => {
  const { simulation, machine, receive } = setUp({ cost: () => 100 })
  receive('a', 'b')
  simulation.runUntil(130)
  expect(Object.fromEntries(machine.cpuTime())).toEqual({ a: 100, b: 30 })
})

test('messages beyond the inbox limit are dropped', () => {
  const onDrop = vi.fn()
  const { simulation, log, receive } = setUp({ cost: () => 10, inboxLimit: 1, onDrop })
  receive('a', 'b', 'c')
  simulation.run()
  expect(log).toHaveLength(2)
  expect(onDrop.mock.calls).toEqual([['inbox-full', 1, { type: 'c' }]])
})

test("a job shares the CPU with messages, and its result comes from the node's own address", () => {
  const { simulation, log, act, receive } = setUp({ job: () => ({ cost: 50, finish: () => ({ type: 'done' }) }) })
  act((host) => host.send(self, { type: 'work' }))
  receive('ping')
  simulation.run()
  expect(log).toEqual(['50 ms: done from 0 to 0', '50 ms: ping from 1 to 0'])
})

test('a free job delivers its result only after the submitting handler has returned', () => {
  const { simulation, log, act } = setUp({ job: () => ({ cost: 0, finish: () => ({ type: 'done' }) }) })
  act((host) => (host.send(self, { type: 'work' }), log.push('returned')))
  simulation.run()
  expect(log).toEqual(['returned', '0 ms: done from 0 to 0'])
})

test('an instant job takes effect while the CPU is busy', () => {
  const instantJob = vi.fn(() => true)
  const { simulation, machine, act, receive } = setUp({ cost: () => 100, instantJob })
  receive('slow')
  simulation.runUntil(1)
  act((host) => host.send(self, { type: 'free' }))
  expect([instantJob.mock.calls.length, machine.backlog]).toEqual([1, 0])
})

test("a slow peer's queue grows and uses memory without delaying other peers", () => {
  const { simulation, log, machine, act } = setUp({ ...large, linkRate: (peer) => (peer === first ? 1e6 : 1e8) })
  act((host) => [first, first, second].forEach((peer) => host.send(peer, { type: 'data' })))
  simulation.runUntil(500)
  expect(log).toEqual(['10 ms: data from 0 to 2'])
  expect([machine.queuedFor(first), Math.round(machine.memory / 1e6)]).toEqual([2, 2])
  simulation.run()
  expect(machine.memory).toBe(0)
})

test('the protocol gets a notice for each written message if it asks for them', () => {
  const { simulation, log, act } = setUp({ ...large, linkRate: () => 1e7, notifiesSent: true })
  act((host) => host.send(first, { type: 'data' }))
  simulation.run()
  expect(log).toContain('100 ms: sent from 0 to 0')
})

test('a machine that exceeds its memory limit reports it once and stops', () => {
  const onOutOfMemory = vi.fn()
  const { simulation, log, act, receive } = setUp({ ...large, linkRate: () => 1e6, memoryLimit: 1.5e6, onOutOfMemory })
  act((host) => [1, 2, 3].forEach(() => host.send(first, { type: 'data' })))
  receive('ping')
  simulation.run()
  expect([onOutOfMemory.mock.calls.length, log]).toEqual([1, []])
})

test("a protocol can't finish work early by setting or canceling the machine's timer", () => {
  const { simulation, log, act, receive } = setUp({ cost: () => 100 })
  receive('slow')
  simulation.runUntil(1)
  act((host) => (host.cancelTimer('machine:cpu'), host.setTimer('machine:cpu', 1, 7)))
  simulation.run()
  expect(log).toEqual(['2 ms: timer machine:cpu 7', '100 ms: slow from 1 to 0'])
})

test("malformed messages and packets that spoof the node's own address are dropped", () => {
  const { simulation, log, act, receive } = setUp({ accepts: ({ type }: Message) => type === 'good' })
  receive('bad')
  act((host) => host.send(first, { type: 'bad' }))
  simulation.inject(0, 0, { type: 'good' })
  simulation.run()
  expect(log).toEqual([])
})

test('a negative cost is an error that names the message type', () => {
  const { simulation, receive } = setUp({ cost: () => -1 })
  receive('odd')
  expect(() => simulation.run()).toThrow(/the cost of a "odd" message is -1/)
})

/** A message with a one-letter type takes 8 bytes as CBOR, so this makes it 1000. */
const kilobyte = { payloadBytes: () => 992 }

test('each received message takes up memory until it has been handled', () => {
  const { simulation, machine, receive } = setUp({ ...kilobyte, cost: () => 100, baseMemory: 50, heldMemory: () => 7 })
  receive('a', 'b')
  const memoryAt = (time: number): number => {
    simulation.runUntil(time)
    return machine.memory
  }
  expect([50, 150, 250].map(memoryAt)).toEqual([2057, 1057, 57])
})

test.each([
  [2000, 2],
  [1999, 0],
])('with a memory limit of %i bytes, a machine handles %i of two 1000-byte messages', (memoryLimit, handled) => {
  const { simulation, log, receive } = setUp({ ...kilobyte, cost: () => 100, memoryLimit })
  receive('a', 'b')
  simulation.run()
  expect(log).toHaveLength(handled)
})

test('the hooks get the size of a received message, and its delay including the wait for the CPU', () => {
  const onReceive = vi.fn()
  const onHandle = vi.fn()
  const { simulation, receive } = setUp({ ...kilobyte, cost: () => 100, onReceive, onHandle })
  simulation.runUntil(30)
  receive('a', 'b')
  simulation.run()
  expect(onReceive).toHaveBeenLastCalledWith(first, { type: 'b' }, 1000)
  expect(onHandle).toHaveBeenLastCalledWith(first, { type: 'b' }, 200)
})

test('the hooks get the size of a sent message, and its delay including the wait for the link', () => {
  const onSend = vi.fn()
  const onWrite = vi.fn()
  const { simulation, act } = setUp({ ...kilobyte, linkRate: () => 10_000, onSend, onWrite })
  simulation.runUntil(30)
  act((host) => ['a', 'b'].forEach((type) => host.send(second, { type })))
  simulation.run()
  expect(onSend).toHaveBeenLastCalledWith(second, { type: 'b' }, 1000)
  expect(onWrite).toHaveBeenLastCalledWith(second, { type: 'b' }, 1000, 200)
})

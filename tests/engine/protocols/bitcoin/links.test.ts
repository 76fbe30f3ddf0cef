import { complete, constantLatency, datagramHeader, encodedSize, type Bandwidth, type Message } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'
import { received, say, startedSimulation, talker } from '../../../support/nodes.ts'

const piece = (bytes: number): Message => ({ type: 'piece', data: new Uint8Array(bytes) }) as Message
const wireSize = (message: Message): number => datagramHeader + encodedSize(message)
const unlimited = { up: Infinity, down: Infinity }

function network(bandwidth: (node: number) => Bandwidth, latency = 10) {
  return startedSimulation({ protocol: talker, topology: complete(4), latency: constantLatency(latency), bandwidth })
}

/** Models a FIFO link: returns the time in milliseconds at which each packet finishes transmitting. */
function departureTimes(packets: readonly { at: number; bytes: number }[], bytesPerSecond: number): number[] {
  let free = 0
  return packets.map(({ at, bytes }) => (free = Math.max(at, free) + (1000 * bytes) / bytesPerSecond))
}

describe('bandwidth-limited access links', () => {
  test('packets queue in FIFO order on both the uplink and the downlink', async () => {
    const sizes = fc.array(fc.nat(2000), { minLength: 1, maxLength: 20 })
    await fc.assert(
      fc.property(sizes, fc.integer({ min: 100, max: 1e6 }), fc.integer({ min: 100, max: 1e6 }), (list, up, down) => {
        const simulation = network((node) => (node === 0 ? { up, down: 1e9 } : { up: 1e9, down }))
        const deliveries = received(simulation)
        say(simulation, 0, 1, ...list.map(piece))
        simulation.run()
        const bytes = list.map((size) => wireSize(piece(size)))
        const left = departureTimes(
          bytes.map((each) => ({ at: 0, bytes: each })),
          up,
        )
        const arrivals = departureTimes(
          left.map((at, i) => ({ at: at + 10, bytes: bytes[i]! })),
          down,
        )
        expect(deliveries.length).toBe(list.length)
        // Each end rounds transmission times up to whole microseconds.
        for (const [i, { time }] of deliveries.entries())
          expect(Math.abs(time - arrivals[i]!)).toBeLessThanOrEqual(0.002 * (i + 2))
      }),
      cases(60),
    )
  })

  test("packets from different senders use the receiver's downlink in order of arrival", () => {
    const simulation = network((node) => (node === 0 ? { up: 1e9, down: 1000 } : unlimited))
    const deliveries = received(simulation)
    for (const from of [1, 2, 3]) say(simulation, from, 0, piece(50))
    simulation.run()
    const span = wireSize(piece(50))
    expect(deliveries.map(({ from }) => from)).toEqual([1, 2, 3])
    expect(deliveries.map(({ time }) => time)).toEqual([10 + span, 10 + 2 * span, 10 + 3 * span])
  })

  test('a packet consumes uplink bandwidth even if a network rule drops the packet', () => {
    const simulation = network(() => ({ up: 1000, down: Infinity }))
    const deliveries = received(simulation)
    const undo = simulation.addRule({ name: 'all', judge: () => ({ kind: 'drop' }) })
    say(simulation, 0, 1, piece(100))
    undo()
    say(simulation, 0, 1, 'next')
    simulation.run()
    expect(deliveries.map(({ time }) => time)).toEqual([wireSize(piece(100)) + wireSize({ type: 'next' }) + 10])
    expect(simulation.bytes(0).sent).toBe(wireSize(piece(100)) + wireSize({ type: 'next' }))
  })

  test('access links count the bytes sent and received, including headers', () => {
    const simulation = network(() => unlimited)
    say(simulation, 0, 1, piece(10), piece(20))
    simulation.run()
    const bytes = wireSize(piece(10)) + wireSize(piece(20))
    expect(simulation.bytes(0)).toEqual({ sent: bytes, received: 0 })
    expect(simulation.bytes(1)).toEqual({ sent: 0, received: bytes })
  })

  test("access links don't affect a run when the bandwidth is unlimited", () => {
    const run = (bandwidth?: (node: number) => Bandwidth): string => {
      const simulation = startedSimulation({ protocol: talker, ...(bandwidth && { bandwidth }) })
      const deliveries = received(simulation)
      say(simulation, 0, 1, 'a', 'b')
      simulation.run()
      say(simulation, 1, 2, 'c')
      simulation.run()
      return JSON.stringify(deliveries)
    }
    expect(run(() => unlimited)).toBe(run())
  })

  test.each([0, -1, NaN, '5'])('access links reject a bandwidth of %s', (up) => {
    expect(() => network(() => ({ up: up as number, down: 1 }))).toThrow(/upload bandwidth of node 0 \(bytes\/s\) is/)
  })

  test('bytes() throws if the run has no bandwidth model', () => {
    expect(() => startedSimulation().bytes(0)).toThrow('bytes() requires the bandwidth option')
  })
})

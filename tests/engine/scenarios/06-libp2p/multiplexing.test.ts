import { Run, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { packetThreshold } from '../../../../engine/protocols/multiplexing/stream-sender.ts'
import { act, finished } from '../../../support/scenario-runs.ts'

const seeds = [1, 2, 3, 4, 5]
const router = 0
const tcpReceiver = 2
const quicReceiver = 4

const runWith = (parameters: RunSpec['parameters'] = {}, seed = 7, actions: RunSpec['actions'] = []) =>
  finished('multiplexing', seed, parameters, actions)

const measures = (...args: Parameters<typeof runWith>) => runWith(...args).world.measures()

interface Inspected {
  readonly streams: readonly {
    readonly stream: number
    readonly frames: readonly { readonly index: number; readonly arrived: number; readonly delivered: number }[]
  }[]
}

const inspected = (run: Run, node: number): Inspected => run.world.inspect(node) as unknown as Inspected

describe('a single lost packet', () => {
  test.each([2, 5, 8])(
    'one lost packet stalls all %d streams over TCP but only one stream over QUIC, whichever frame is lost',
    (streams) => {
      for (const lostFrame of [1, 7, 23]) {
        expect(measures({ streams, lostFrame })).toMatchObject({
          tcpStalled: streams,
          quicStalled: 1,
          retransmitted: 2,
        })
      }
    },
  )

  test('a lost packet stalls TCP for one RTT plus the time needed to detect the loss', () => {
    for (const rtt of [60, 200, 500]) {
      const interval = 10
      // The packet after the lost packet waits the longest, and it arrives one interval later.
      const { tcpWait } = measures({ rtt, interval })
      expect(tcpWait).toBeCloseTo(rtt + (packetThreshold - 1) * interval, 6)
    }
  })

  test('a stall shows up in the metrics while it is still in progress', () => {
    const { world } = new Run({ scenario: 'multiplexing', seed: 7 })
    const { simulation } = world
    while (world.measures()['tcpWaits'] !== 5) simulation.runUntil(simulation.now + 1)
    const before = world.measures()
    expect(before).toMatchObject({ tcpStalled: 5, quicStalled: 1 })
    simulation.runUntil(simulation.now + 20)
    expect(world.measures()['tcpWait']).toBeCloseTo(before['tcpWait']! + 20, 6)
  })

  test('with more streams, a lost packet causes the same total delay over TCP, but less delay over QUIC', () => {
    const held = (name: string, streams: number): number => measures({ streams, frames: 60 / streams })[name]!
    expect(held('tcpHeld', 6)).toBeCloseTo(held('tcpHeld', 2), 6)
    expect(held('quicHeld', 6)).toBeLessThan(held('quicHeld', 2))
    expect(held('quicHeld', 1)).toBeCloseTo(held('tcpHeld', 1), 6)
  })

  test('dropping a packet at the router stalls both the TCP and QUIC connections, but dropping one at a receiver stalls only its connection', () => {
    const lost = (node: number) => measures({ lostFrame: 0 }, 7, [act(300, 'lose', { node })])
    expect(lost(router)).toMatchObject({ tcpStalled: 5, quicStalled: 1 })
    expect(lost(tcpReceiver)).toMatchObject({ tcpStalled: 5, quicStalled: 0 })
    expect(lost(quicReceiver)).toMatchObject({ tcpStalled: 0, quicStalled: 1 })
  })
})

test('without packet loss, no stream stalls and the measured curve matches the prediction', () => {
  const run = runWith({ lostFrame: 0 })
  expect(run.world.measures()).toMatchObject({ tcpStalled: 0, quicStalled: 0, tcpWait: 0, retransmitted: 0 })
  const { measured, formula } = run.world.curves(100)
  expect(measured.points).toEqual(formula!.points)
  expect(runWith().world.curves(100).measured.points).not.toEqual(formula!.points)
})

test("every frame is delivered once and in stream order, and TCP's total wait exceeds QUIC's", () => {
  for (const seed of seeds) {
    const run = runWith({ loss: 0.05, frames: 40 }, seed)
    expect(run.world.measures()).toMatchObject({ tcpDelivered: 1, quicDelivered: 1 })
    expect(run.world.measures()['tcpHeld']).toBeGreaterThan(run.world.measures()['quicHeld']!)
    for (const node of [tcpReceiver, quicReceiver]) {
      for (const { frames } of inspected(run, node).streams) {
        const delivered = frames.toSorted((a, b) => a.index - b.index).map((frame) => frame.delivered)
        expect(delivered).toEqual(delivered.toSorted((a, b) => a - b))
        expect(delivered).toHaveLength(40)
      }
    }
  }
})

describe('crash recovery', () => {
  test.each([router, 1, 2, 3, 4])('both connections deliver every frame after node %d restarts', (node) => {
    const actions = [act(300, 'crash', { node }), act(900, 'restart', { node })]
    expect(measures({}, 7, actions)).toMatchObject({ tcpDelivered: 1, quicDelivered: 1 })
  })

  test('the sender gives up if its receiver never restarts', () => {
    const run = runWith({}, 7, [act(300, 'crash', { node: tcpReceiver })])
    expect(run.world.measures()).toMatchObject({ tcpDelivered: 0, quicDelivered: 1 })
    expect(run.session.simulation.nextTime).toBe(Infinity)
  })
})

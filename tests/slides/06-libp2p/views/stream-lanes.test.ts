/** Runs the multiplexing scenario to completion and returns its history. */
import { Run, type RunSpec } from '@peerlab/engine'
import type { MultiplexingHistory } from '@peerlab/engine/scenarios'
import { describe, expect, test } from 'vitest'
import { framesAt } from '../../../../slides/06-libp2p/views/stream-lanes.ts'

function runWithHistory(spec: Omit<RunSpec, 'scenario' | 'seed'> = {}): { run: Run; history: MultiplexingHistory } {
  const run = new Run({ scenario: 'multiplexing', seed: 7, ...spec })
  run.finish()
  return { run, history: run.world.history!() as MultiplexingHistory }
}

const tcpSender = 1
const quicSender = 3

describe('framesAt', () => {
  test('shows waiting frames in every TCP stream but only one QUIC stream while a packet is missing', () => {
    const { history } = runWithHistory()
    const lanesThatWait = (sender: number): number =>
      new Set(framesAt(history, sender, 450).flatMap(({ fate, stream }) => (fate === 'waiting' ? [stream] : []))).size
    expect(lanesThatWait(tcpSender)).toBe(5)
    expect(lanesThatWait(quicSender)).toBe(1)
  })

  test('a lost packet stalls every stream over TCP, but only one stream over QUIC', () => {
    const { history } = runWithHistory()
    const lanesWithGap = (sender: number): number =>
      new Set(framesAt(history, sender, Infinity).flatMap(({ stall, stream }) => (stall > 50 ? [stream] : []))).size
    expect(lanesWithGap(tcpSender)).toBe(5)
    expect(lanesWithGap(quicSender)).toBe(1)
  })

  test.each([
    {},
    { parameters: { loss: 0.2 } },
    {
      actions: [
        { time: 300, input: { action: 'crash', with: { node: 2 } } },
        { time: 900, input: { action: 'restart', with: { node: 2 } } },
      ],
    },
  ])("matches the run's delivery metric over time with %j", (spec) => {
    const { run, history } = runWithHistory(spec)
    for (const share of [0.1, 0.3, 0.6, 1]) {
      const until = share * run.session.simulation.lastEventTime
      const partialRun = new Run(run.spec)
      partialRun.finish({ until })
      const delivered = framesAt(history, quicSender, until).filter(({ fate }) => fate === 'delivered')
      expect(delivered.length / 100).toBe(partialRun.world.measures()['quicDelivered'])
    }
    expect(framesAt(history, tcpSender, Infinity).every(({ fate }) => fate === 'delivered')).toBe(true)
  })

  test("shows a frame as lost until it's retransmitted", () => {
    const { history } = runWithHistory()
    const lost = history.frames.find((frame) => frame.from === tcpSender && frame.lost !== null)!
    const again = history.frames.findLast(
      ({ from, stream, index }) => from === tcpSender && stream === lost.stream && index === lost.index,
    )!
    const at = (time: number) =>
      framesAt(history, tcpSender, time).find(({ stream, index }) => stream === lost.stream && index === lost.index)
    expect(at(again.sent - 1)).toMatchObject({ fate: 'lost' })
    expect(at(again.sent + 1)).toMatchObject({ fate: 'flying', isRepeated: true })
    expect(at(again.arrived!)).toMatchObject({ fate: 'delivered' })
  })
})

/** The view of streams draws at any moment what the run had then. */
import { Run, type RunSpec } from '@peerlab/engine'
import type { MultiplexingHistory } from '@peerlab/engine/scenarios'
import { describe, expect, test } from 'vitest'
import { framesAt } from '../../../../slides/06-libp2p/views/stream-lanes.ts'

function told(spec: Omit<RunSpec, 'scenario' | 'seed'> = {}): { run: Run; history: MultiplexingHistory } {
  const run = new Run({ scenario: 'multiplexing', seed: 7, ...spec })
  run.finish()
  return { run, history: run.world.history!() as MultiplexingHistory }
}

const [tcpSender, quicSender] = [1, 3]

describe('the frames of a connection', () => {
  test('wait in every stream over TCP and in one over QUIC, while a packet is missing', () => {
    const { history } = told()
    const lanesThatWait = (sender: number): number =>
      new Set(framesAt(history, sender, 450).flatMap(({ fate, stream }) => (fate === 'waiting' ? [stream] : []))).size
    expect(lanesThatWait(tcpSender)).toBe(5)
    expect(lanesThatWait(quicSender)).toBe(1)
  })

  test('leave a gap that stays in every stream over TCP and in one over QUIC', () => {
    const { history } = told()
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
  ])('are delivered by as much as the run measures, with %j', (spec) => {
    const { run, history } = told(spec)
    for (const share of [0.1, 0.3, 0.6, 1]) {
      const until = share * run.session.simulation.lastEventTime
      const sought = new Run(run.spec)
      sought.finish({ until })
      const delivered = framesAt(history, quicSender, until).filter(({ fate }) => fate === 'delivered')
      expect(delivered.length / 100).toBe(sought.world.measures()['quicDelivered'])
    }
    expect(framesAt(history, tcpSender, Infinity).every(({ fate }) => fate === 'delivered')).toBe(true)
  })

  test('stay where they were lost until they are sent again', () => {
    const { history } = told()
    const lost = history.frames.find((frame) => frame.from === tcpSender && frame.lost !== null)!
    const again = history.frames.findLast(
      ({ from, stream, index }) => from === tcpSender && stream === lost.stream && index === lost.index,
    )!
    const at = (time: number) =>
      framesAt(history, tcpSender, time).find(({ stream, index }) => stream === lost.stream && index === lost.index)
    expect(at(again.sent - 1)).toMatchObject({ fate: 'lost', share: 0.3 })
    expect(at(again.sent + 1)).toMatchObject({ fate: 'flying', isRepeated: true })
    expect(at(again.arrived!)).toMatchObject({ fate: 'delivered' })
  })
})

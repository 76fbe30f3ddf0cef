import { constantLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import { drop, pass, type Rule } from '../../../core/rules.ts'
import type { Millis } from '../../../core/time.ts'
import { star } from '../../../core/topologies.ts'
import { WireTap } from '../../../protocols/connection-upgrade/wire-tap.ts'
import { isFrame, type StreamFrame } from '../../../protocols/multiplexing/frames.ts'
import { StreamReceiver } from '../../../protocols/multiplexing/stream-receiver.ts'
import { StreamSender } from '../../../protocols/multiplexing/stream-sender.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { Journeys, type Journey } from '../../shared/journeys.ts'
import { overTime } from '../../shared/over-time.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { StreamLog } from './log.ts'
import { names, quicReceiver, quicSender, router, tcpReceiver, tcpSender, type Values } from './parameters.ts'

/** The timeline of every frame: when it was sent, when it arrived or was lost, and when it was delivered. */
export type MultiplexingHistory = {
  readonly rtt: number
  /** The time between frames. */
  readonly interval: number
  readonly streams: number
  readonly frames: readonly FrameJourney[]
}

export type FrameJourney = {
  readonly from: number
  readonly stream: number
  readonly index: number
  readonly connection: number
  readonly sent: Millis
  /** When the frame reached the router. This and the following times are null if the event hasn't happened. */
  readonly passed: Millis | null
  readonly arrived: Millis | null
  readonly lost: Millis | null
  readonly delivered: Millis | null
}

export function multiplexingWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { streams, frames, interval, rtt } = values
  const receivers = [tcpReceiver, quicReceiver]
  const simulation = simulate({
    topology: star(names.length),
    // A round trip crosses four links.
    latency: constantLatency(rtt / 4),
    protocol(host, node) {
      if (node === router) return new WireTap(host)
      if (receivers.includes(node)) return new StreamReceiver(host)
      const type = node === tcpSender ? 'segment' : 'packet'
      // The timeout must leave enough time for an acknowledgment to arrive.
      return new StreamSender(host, { type, streams, frames, interval, timeout: Math.max(1000, 2 * rtt) })
    },
  })
  /** Senders whose next frame the user has chosen to drop. */
  const dropNext = new Set<number>()
  simulation.addRule(lossRule(values, seed, dropNext))

  const logs = new Map(receivers.map((node) => [node, new StreamLog()]))
  /** A receiver loses its buffers when it crashes or opens a new connection. */
  const resetLog = (node: number): void => void (logs.has(node) && logs.set(node, new StreamLog()))
  const journeys = new Journeys(router, isFrame)
  simulation.observe(journeys)
  /** The transmission that carried each received frame, keyed by node, stream, and index. */
  const journeyByFrame = new Map<string, Journey>()
  /** The time when each transmission's frame was delivered to the application. */
  const delivered = new Map<Journey, Millis>()
  const frameOf = (node: number, { stream, index }: StreamFrame): string => `${node}/${stream}/${index}`
  let retransmitted = 0
  const totalFrames = streams * frames
  const timeRange = (): [start: Millis, end: Millis] => [
    0,
    Math.max(simulation.lastEventTime, rtt / 2 + totalFrames * interval),
  ]

  return worldOf(simulation, 'delivered over TCP', {
    actions: {
      lose({ node }) {
        const senders = node === router ? [tcpSender, quicSender] : [node! <= tcpReceiver ? tcpSender : quicSender]
        simulation.control('lose', () => {
          for (const sender of senders) dropNext.add(sender)
        })
      },
    },
    on: {
      retransmitted: () => void retransmitted++,
      opened: resetLog,
      arrived(node, frame: StreamFrame, time) {
        logs.get(node)!.recordArrival(time, frame.stream, frame.index)
        if (journeys.latest !== undefined) journeyByFrame.set(frameOf(node, frame), journeys.latest)
      },
      delivered(node, frame: StreamFrame, time) {
        logs.get(node)!.recordDelivery(time, frame.stream, frame.index)
        const journey = journeyByFrame.get(frameOf(node, frame))
        if (journey !== undefined) delivered.set(journey, time)
      },
    },
    onCrash: resetLog,
    measures() {
      const tcp = logs.get(tcpReceiver)!
      const quic = logs.get(quicReceiver)!
      return {
        tcpDelivered: tcp.delivered / totalFrames,
        quicDelivered: quic.delivered / totalFrames,
        tcpStalled: tcp.stalled,
        quicStalled: quic.stalled,
        tcpWaits: tcp.waiting,
        quicWaits: quic.waiting,
        tcpWait: tcp.longest(simulation.now),
        quicWait: quic.longest(simulation.now),
        tcpHeld: tcp.totalWaitMs,
        quicHeld: quic.totalWaitMs,
        retransmitted,
        messages: simulation.packets.sent,
      }
    },
    measured(points) {
      const { times } = logs.get(tcpReceiver)!
      return overTime(points, timeRange(), (timeMs) => times.filter((time) => time <= timeMs).length / totalFrames)
    },
    /** The ideal curve: one frame per interval, delayed by half an RTT. */
    formula(points) {
      const framesDue = (timeMs: Millis): number => Math.floor((timeMs - rtt / 2) / interval) + 1
      return {
        label: 'without packet loss',
        points: overTime(
          points,
          timeRange(),
          (timeMs) => Math.min(Math.max(framesDue(timeMs), 0), totalFrames) / totalFrames,
        ),
      }
    },
    state(node) {
      const log = logs.get(node)
      if (log === undefined) return node === router ? 'router' : 'sends'
      if (log.waiting === 0) return 'flows'
      return log.waiting === 1 ? 'one' : 'stalled'
    },
    showsRestarts: false,
    /** For a receiver, lists each stream's stalls and the arrival and delivery times of its frames. */
    inspect: (node) => ({ name: names[node]!, streams: logs.get(node)?.streams ?? [] }),
    history(): MultiplexingHistory {
      const frameTimelines = journeys.all.map((journey) => {
        const { from, sent, passed, arrived, lost } = journey
        const { stream, index, connection } = journey.message as StreamFrame
        return {
          from,
          stream,
          index,
          connection,
          sent,
          passed,
          arrived,
          lost,
          delivered: delivered.get(journey) ?? null,
        }
      })
      return { rtt, interval, streams, frames: frameTimelines }
    },
  })
}

/**
 * Drops the same transmissions of the same frames on both connections, plus any frames that the user chooses to drop.
 */
function lossRule({ streams, lostFrame, loss }: Values, seed: number, dropNext: Set<number>): Rule {
  const sent = new Map<string, number>()
  return {
    name: 'loss',
    judge({ from, message }) {
      if (from !== tcpSender && from !== quicSender) return pass
      const { stream, index } = message as StreamFrame
      const frame = index * streams + stream + 1
      const attempt = sent.get(`${from}/${frame}`) ?? 0
      sent.set(`${from}/${frame}`, attempt + 1)
      const isLost = loss > 0 && deriveStream(seed, 'loss', frame, attempt).next() < loss
      return dropNext.delete(from) || isLost || (frame === lostFrame && attempt === 0) ? drop : pass
    },
  }
}

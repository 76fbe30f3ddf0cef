import { constantLatency } from '../../../core/latency.ts'
import { drop, loss, pass } from '../../../core/rules.ts'
import type { Millis } from '../../../core/time.ts'
import { star } from '../../../core/topologies.ts'
import { roundTripsBeforeData, type UpgradeSteps } from '../../../measures/round-trips.ts'
import { flightsOf } from '../../../protocols/connection-upgrade/flights.ts'
import {
  isUpgradeMessage,
  UpgradePeer,
  type UpgradeMessage,
} from '../../../protocols/connection-upgrade/upgrade-peer.ts'
import { WireTap } from '../../../protocols/connection-upgrade/wire-tap.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { Journeys } from '../../shared/journeys.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { names, quicDialer, router, tcpDialer, type Values } from './parameters.ts'

/** Bounds the logs of plaintext messages and flights. */
const maxLogEntries = 500

/**
 * Every dial and every flight of handshake messages. Each flight lists its contents, which parts were encrypted, and
 * when it reached the router and the receiver.
 */
export type UpgradeHistory = {
  readonly rtt: number
  readonly dials: readonly { readonly node: number; readonly time: Millis }[]
  readonly flights: readonly {
    readonly from: number
    readonly flight: number
    readonly sent: Millis
    readonly passed: Millis | null
    readonly arrived: Millis | null
    readonly lost: Millis | null
    readonly says: readonly { readonly layer: string; readonly text: string; readonly isSealed: boolean }[]
  }[]
}

interface DialProgress {
  readonly state: 'idle' | 'upgrading' | 'talked' | 'answered' | 'failed'
  readonly dialed: Millis
  readonly roundTrips: number | null
  /** The time to first byte. `answer` is the time to the first response. */
  readonly time: Millis | null
  readonly answer: Millis | null
  /** The number of completed round trips over time. */
  readonly steps: readonly (readonly [time: Millis, roundTrips: number])[]
}

export function connectionUpgradeWorld({ parameters: values, simulate }: ScenarioContext<Values>): World {
  const { rtt, security, earlyMuxer, waitsForProtocol } = values
  const dialers = [tcpDialer, quicDialer]
  const stepsOf = (node: number): UpgradeSteps => {
    return { transport: node <= 2 ? 'tcp' : 'quic', security, earlyMuxer, waitsForProtocol }
  }
  const simulation = simulate({
    topology: star(names.length),
    // A round trip crosses four links.
    latency: constantLatency(rtt / 4),
    protocol(host, node) {
      if (node === router) return new WireTap(host)
      const side = dialers.includes(node) ? 'dialer' : 'listener'
      // If the timeout were shorter than the RTT, every flight would be sent twice.
      return new UpgradePeer(host, { ...stepsOf(node), side, timeout: Math.max(1000, 2 * rtt) })
    },
  })
  /** Nodes whose next packet the user has chosen to drop. */
  const dropNext = new Set<number>()
  simulation.addRule({ name: 'lost by hand', judge: ({ from }) => (dropNext.delete(from) ? drop : pass) })
  if (values.loss > 0) simulation.addRule(loss(values.loss))
  const journeys = new Journeys(router, isUpgradeMessage)
  simulation.observe(journeys)

  const progressByDialer = new Map(dialers.map((node) => [node, newProgress(0)]))
  const update = (node: number, changes: Partial<DialProgress>): void => {
    const progress = progressByDialer.get(node)
    if (progress !== undefined) progressByDialer.set(node, { ...progress, ...changes })
  }
  const dials: { readonly node: number; readonly time: Millis }[] = []
  simulation.observe({
    onEvent(_number, time, kind, node) {
      if (kind !== 'command') return
      dials.push({ node, time })
      progressByDialer.set(node, { ...newProgress(time), state: 'upgrading' })
    },
  })
  const dial = (): void => {
    for (const node of dialers) simulation.command(node, { type: 'dial' })
  }
  simulation.schedule(0, 'dial', dial)

  const plaintexts: { readonly time: Millis; readonly from: number; readonly layer: string; readonly text: string }[] =
    []
  const flights: { readonly time: Millis; readonly node: number; readonly flight: number }[] = []
  const count = { overheard: 0, sealed: 0 }

  return worldOf(simulation, 'TCP handshake progress', {
    actions: { dial, lose: ({ node }) => simulation.control('lose', () => void dropNext.add(node!)) },
    on: {
      overheard: () => void count.overheard++,
      sealed: () => void count.sealed++,
      read(_router, { from, layer, text }: Omit<(typeof plaintexts)[number], 'time'>, time) {
        if (plaintexts.length < maxLogEntries) plaintexts.push({ time, from, layer, text })
      },
      flight(node, { flight, roundTrips }: { readonly flight: number; readonly roundTrips: number }, time) {
        if (flights.length < maxLogEntries) flights.push({ time, node, flight })
        const progress = progressByDialer.get(node)
        if (progress?.roundTrips === null) update(node, { steps: [...progress.steps, [time, roundTrips]] })
      },
      talked: (node, { after, roundTrips }: { readonly after: Millis; readonly roundTrips: number }) =>
        update(node, { state: 'talked', time: after, roundTrips }),
      answered: (node, { after }: { readonly after: Millis }) => update(node, { state: 'answered', answer: after }),
      failed: (node) => update(node, { state: 'failed' }),
    },
    onCrash: (node) => void (progressByDialer.has(node) && progressByDialer.set(node, newProgress(simulation.now))),
    measures() {
      const tcp = progressByDialer.get(tcpDialer)!
      const quic = progressByDialer.get(quicDialer)!
      return {
        tcpRoundTrips: tcp.roundTrips,
        quicRoundTrips: quic.roundTrips,
        tcpTime: tcp.time,
        quicTime: quic.time,
        tcpAnswer: tcp.answer,
        quicAnswer: quic.answer,
        ...count,
        messages: simulation.packets.sent,
      }
    },
    /**
     * The TCP dialer's completed round trips, as a fraction of the number that {@link roundTripsBeforeData} predicts.
     */
    measured(points) {
      const expectedRoundTrips = roundTripsBeforeData(stepsOf(tcpDialer))
      const measured = progressByDialer
        .get(tcpDialer)!
        .steps.map(([time, trips]) => [time, trips / expectedRoundTrips] as const)
      return [...toSteps(measured), [simulation.lastEventTime, measured.at(-1)![1]] as const].slice(0, points)
    },
    /** The ideal curve, with one step per RTT. */
    formula() {
      const expectedRoundTrips = roundTripsBeforeData(stepsOf(tcpDialer))
      const { dialed } = progressByDialer.get(tcpDialer)!
      const ideal = Array.from(
        { length: expectedRoundTrips + 1 },
        (_, i) => [dialed + i * rtt, i / expectedRoundTrips] as const,
      )
      const end = Math.max(simulation.lastEventTime, dialed + expectedRoundTrips * rtt)
      return { label: 'expected from the specs', points: [...toSteps(ideal), [end, 1]] }
    },
    state(node) {
      if (node === router) return count.overheard > 0 ? 'reads' : 'blind'
      return progressByDialer.get(node)?.state ?? 'idle'
    },
    showsRestarts: false,
    /** For the router, shows the plaintext that it saw. For an endpoint, shows when each flight arrived. */
    inspect: (node) =>
      node === router
        ? { name: names[router]!, read: [...plaintexts], sealed: count.sealed }
        : {
            name: names[node]!,
            expected: roundTripsBeforeData(stepsOf(node)),
            flights: flights.filter((each) => each.node === node).map(({ time, flight }) => ({ time, flight })),
          },
    history: (): UpgradeHistory => ({
      rtt,
      dials: [...dials],
      flights: journeys.all.map(({ message, ...journey }) => {
        const { flight, parts } = message as UpgradeMessage
        const known = flightsOf(stepsOf(journey.from))[flight]?.says ?? []
        const says = known.map(({ layer, text }, i) => ({ layer, text, isSealed: parts[i]?.sealed !== undefined }))
        return { ...journey, flight, says }
      }),
    }),
  })
}

function newProgress(dialed: Millis): DialProgress {
  return { state: 'idle', dialed, roundTrips: null, time: null, answer: null, steps: [[dialed, 0]] }
}

/** Turns a series of points into a step function. */
function toSteps(points: readonly (readonly [number, number])[]): (readonly [number, number])[] {
  return points.flatMap(([x, y], i) =>
    i === 0 ? [[x, y] as const] : [[x, points[i - 1]![1]] as const, [x, y] as const],
  )
}

import { Run, type Millis } from '@peerlab/engine'
import { gossipProperties } from './gossip-properties.ts'
import { latencyOf, type Latency } from './latency.ts'
import { checkRun, type LiveCheck } from './live-checks.ts'
import { LiveClock } from './live-clock.ts'
import { runCourse, type EndReason } from './live-course.ts'
import type { LiveStep, Refused } from './live-network.ts'
import { maxEvents, simulateWith, type LivePlan, type SimulatedRun } from './live-plan.ts'
import { LiveRecord } from './live-record.ts'
import { freePorts } from './ports.ts'

export interface LiveOptions {
  /** Gives the run up: all is closed before the promise rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined
  readonly onProgress?: ((progress: LiveProgress) => void) | undefined
  /** As many messages end a run that does not end. Default 200,000. */
  readonly maxMessages?: number | undefined
}

export type LiveProgress =
  | { readonly step: LiveStep; readonly done: number; readonly all: number }
  | { readonly step: 'connected'; readonly nodes: number; readonly connections: number }
  | { readonly step: 'running'; readonly run: Run; readonly time: Millis }

export interface LiveResult {
  /** The run on real connections, over. */
  readonly live: Run
  /** The run in the simulator: the same graph, commands and parameters, and the latency that was measured. */
  readonly simulated: SimulatedRun
  readonly record: LiveRecord
  readonly reason: EndReason
  readonly refused: readonly Refused[]
  readonly connections: number
  readonly ports: readonly number[]
  /** Of messages while the last rumor spread, or of all where there is none; null where none arrived. */
  readonly latency: Latency | null
  /** Whether messages were held back, as the parameter `latency` says; otherwise they took what loopback takes. */
  readonly isHeld: boolean
  /** How many times as fast as ours the nodes' clocks ran. */
  readonly speed: number
  readonly checks: readonly LiveCheck[]
}

/**
 * Runs a scenario on real connections and in real time, and then in the simulator, with the latency that was measured. The
 * graph, the commands and the nodes' random streams are the same. All sockets are closed when the promise settles, however it
 * does.
 */
export async function runLive(plan: LivePlan, options: LiveOptions = {}): Promise<LiveResult> {
  const { signal, onProgress, maxMessages = 2 * maxEvents } = options
  const { spec, loadSubstitute, size, links, speed, isHeld } = plan
  // Takes a while to load, and mistakes are to be answered at once.
  const { LiveNetwork } = await import('./live-network.ts')
  const substitute = await loadSubstitute?.()
  const clock = new LiveClock(speed)
  const network = new LiveNetwork({ size, links, clock, isHeld })
  const record = new LiveRecord(size)
  const live = new Run(spec, {
    substitute,
    observe: () => [record],
    adapt: (asked) => ({ ...asked, wire: network }),
  })
  const stop = (): void => void network.stop().catch(() => {}) // awaited below
  signal?.throwIfAborted()
  signal?.addEventListener('abort', stop)
  let reason: EndReason
  let ports: readonly number[]
  try {
    await network.start((step, done, all) => onProgress?.({ step, done, all }))
    ports = network.ports
    onProgress?.({ step: 'connected', nodes: size, connections: links.length })
    const onPause = (time: Millis): void => onProgress?.({ step: 'running', run: live, time })
    const onArrival = record.onArrival.bind(record)
    reason = await runCourse({ run: live, network, clock, maxMessages, signal, onArrival, onPause })
  } catch (error) {
    signal?.throwIfAborted() // what was given up fails in many ways
    throw error
  } finally {
    await network.stop()
    signal?.removeEventListener('abort', stop)
  }
  const latency = latencyOf(record.latencies())
  const simulated = await simulateWith(latency, plan)
  signal?.throwIfAborted()
  const { refused } = network
  return {
    live,
    simulated,
    record,
    reason,
    refused,
    connections: links.length,
    ports,
    latency,
    isHeld,
    speed,
    checks: checkRun({
      properties: spec.scenario === 'gossip' ? gossipProperties(live) : [],
      evidence: record.evidence(live),
      refused,
      sent: live.session.simulation.packets.sent,
      maxMessages,
      free: await freePorts(ports),
      ports,
    }),
  }
}

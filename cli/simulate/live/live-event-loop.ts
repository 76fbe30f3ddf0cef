import type { Millis, Run, WirePacket } from '@peerlab/engine'
import type { LiveClock } from './live-clock.ts'
import type { LiveNetwork } from './live-network.ts'
import { LiveTimers } from './live-timers.ts'

/**
 * Why a live run ended: no events remained, the scenario finished, its duration elapsed, or it hit the message limit.
 */
export type EndReason = 'idle' | 'over' | 'time' | 'storm'

export interface EventLoopOptions {
  readonly run: Run
  readonly network: LiveNetwork
  readonly clock: LiveClock
  /** The run stops once it has sent more than this many messages. */
  readonly maxMessages: number
  /** Aborts the run, which rejects with the signal's reason. */
  readonly signal: AbortSignal | undefined
  /** Called for each arriving packet, before its handler runs. */
  readonly onArrival: (time: Millis, packet: WirePacket) => void
  /** Called after each batch of events. */
  readonly onTick: (time: Millis) => void
}

/**
 * Drives a run to completion in real time while the network carries its packets. Rejects with a `ProtocolError` if a
 * handler throws. No handlers run after the promise settles, but the connections stay open.
 */
export async function runEventLoop(options: EventLoopOptions): Promise<EndReason> {
  const { run, network, clock, maxMessages, signal, onArrival, onTick } = options
  const { session, parameters } = run
  const { simulation } = session
  const duration = Number(parameters['duration'] ?? Infinity)
  const timers = new LiveTimers(clock)
  signal?.throwIfAborted()
  try {
    return await new Promise<EndReason>((resolve, reject) => {
      signal?.addEventListener('abort', () => reject(signal.reason as Error))
      let cancelTimer = (): void => {}
      const end = (reason: EndReason): boolean => {
        resolve(reason)
        return false
      }
      /** Processes all due events. Returns false if the run has ended. */
      const advance = (): boolean => {
        cancelTimer()
        try {
          if (run.finish({ until: clock.now }) === 'over') return end(simulation.now >= duration ? 'time' : 'over')
        } catch (error) {
          reject(error as Error)
          return false
        }
        onTick(simulation.now)
        const { nextTime } = session
        if (simulation.packets.sent > maxMessages) return end('storm')
        if (nextTime === Infinity && simulation.packets.inFlight === 0) return end('idle')
        cancelTimer = timers.set(Math.min(nextTime, duration), advance)
        return true
      }
      // Process overdue events first, so that they're ordered before the packet that just arrived.
      network.onDeliver = (packet, message) => {
        if (!advance()) return
        onArrival(simulation.now, packet)
        packet.land(message)
        advance()
      }
      network.onLost = (packet, reason) => {
        if (!advance()) return
        packet.lose(reason)
        advance()
      }
      clock.start()
      advance()
    })
  } finally {
    timers.clear()
    network.onDeliver = () => {}
    network.onLost = () => {}
  }
}

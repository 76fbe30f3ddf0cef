import type { Millis, Run, WirePacket } from '@peerlab/engine'
import type { LiveClock } from './live-clock.ts'
import type { LiveNetwork } from './live-network.ts'
import { LiveTimers } from './live-timers.ts'

/** Why a live run ended: nothing left to do, the scenario over, its time up, or no end to the messages. */
export type EndReason = 'idle' | 'over' | 'time' | 'storm'

export interface LiveCourse {
  readonly run: Run
  readonly network: LiveNetwork
  readonly clock: LiveClock
  /** As many messages end it. */
  readonly maxMessages: number
  /** Gives it up: the promise then rejects with the signal's reason. */
  readonly signal: AbortSignal | undefined
  /** Told of each packet that arrives, before it is handled. */
  readonly onArrival: (time: Millis, packet: WirePacket) => void
  /** Told after events were handled. */
  readonly onPause: (time: Millis) => void
}

/**
 * Lets a run go on with the clock to its end, while the network carries its packets. Rejects with a `ProtocolError` where a
 * handler throws. When the promise settles, no handler runs any more; the connections are still there.
 */
export async function runCourse(course: LiveCourse): Promise<EndReason> {
  const { run, network, clock, maxMessages, signal, onArrival, onPause } = course
  const { session, parameters } = run
  const { simulation } = session
  const duration = Number(parameters['duration'] ?? Infinity)
  const timers = new LiveTimers(clock)
  signal?.throwIfAborted()
  try {
    return await new Promise<EndReason>((resolve, reject) => {
      signal?.addEventListener('abort', () => reject(signal.reason as Error))
      let cancel = (): void => {}
      const end = (reason: EndReason): boolean => {
        resolve(reason)
        return false
      }
      /** Handles all that is due; false at the end. */
      const goOn = (): boolean => {
        cancel()
        try {
          if (run.finish({ until: clock.now }) === 'over') return end(simulation.now >= duration ? 'time' : 'over')
        } catch (error) {
          reject(error as Error)
          return false
        }
        onPause(simulation.now)
        const { nextTime } = session
        if (simulation.packets.sent > maxMessages) return end('storm')
        if (nextTime === Infinity && simulation.packets.inFlight === 0) return end('idle')
        cancel = timers.set(Math.min(nextTime, duration), goOn)
        return true
      }
      // What is due comes before what arrives now.
      network.onLand = (packet, message) => {
        if (!goOn()) return
        onArrival(simulation.now, packet)
        packet.land(message)
        goOn()
      }
      network.onLost = (packet, reason) => {
        if (!goOn()) return
        packet.lose(reason)
        goOn()
      }
      clock.begin()
      goOn()
    })
  } finally {
    timers.clear()
    network.onLand = network.onLost = () => {}
  }
}

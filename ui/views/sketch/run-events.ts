/** Reads a recording's columns as objects, for views that follow a few packets of a small run. */
import { findScenario, type State } from '@peerlab/engine'
import { withToneNames } from '../../../recording/tones.ts'
import { fates, type Recording } from '../../../recording/recording.ts'
import type { BeatRun } from '../../player/beat-runs.ts'

export interface Packet {
  readonly from: number
  readonly to: number
  readonly type: string
  /** Simulated times in ms. */
  readonly sent: number
  readonly arrival: number
  readonly isLost: boolean
  /** True if the scenario marked the packet, usually as a duplicate. */
  readonly isMarked: boolean
}

const cache = new WeakMap<Recording, readonly Packet[]>()

/** Returns the whole run's packets that match every field of `filter`, in send order. */
export function packetsOf({ recording }: BeatRun, filter: Partial<Packet> = {}): Packet[] {
  const { packets, messageTypes } = recording.data
  const all =
    cache.get(recording) ??
    Array.from(packets.from, (from, row) => ({
      from,
      to: packets.to[row]!,
      type: messageTypes[packets.type[row]!]!,
      sent: packets.sent[row]!,
      arrival: packets.arrival[row]!,
      isLost: packets.fate[row] === fates.lost,
      isMarked: packets.fate[row] === fates.marked,
    }))
  cache.set(recording, all)
  const fields = Object.keys(filter) as (keyof Packet)[]
  return all.filter((packet) => fields.every((field) => packet[field] === filter[field]))
}

/** Returns the packet that the receiver sent straight back, if any. */
export function replyTo(run: BeatRun, packet: Packet | undefined): Packet | undefined {
  return packet && packetsOf(run, { from: packet.to, to: packet.from, sent: packet.arrival })[0]
}

/** Returns each node's state, by default at the run's current time. */
export function statesOf(run: BeatRun, time = run.time): State[] {
  const states = withToneNames(findScenario(run.spec.scenario).states)
  return Array.from(run.recording.statesAt(time), (state) => states[state]!)
}

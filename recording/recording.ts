import type { Data, EventKind } from '@peerlab/engine'
import type { Inspections } from './inspections.ts'
import { PeerLists, type PeerColumns } from './peer-lists.ts'

/** The possible outcomes for a packet. */
export const fates = { delivered: 0, marked: 1, lost: 2 } as const

/**
 * A finished run as plain arrays, with everything that the player draws. A worker produces the recording, and the page
 * displays it. All times are simulated, in ms.
 */
export interface RecordingData {
  readonly size: number
  /** The time of the last event. */
  readonly end: number
  readonly events: number
  readonly fingerprint: string
  /** A prefix of the SHA-256 hash of the lab code that ran, if any. */
  readonly code: string | undefined
  /** The links to draw, as node pairs. Empty if there are too many to draw. */
  readonly links: Int32Array
  /** For scenarios with dynamic links, each node's connected and known peers over time. */
  readonly connected: PeerColumns | undefined
  readonly known: PeerColumns | undefined
  /** An x, y pair from 0 to 1 for each node. */
  readonly positions: Float32Array
  /** Each node's geographic region, if the scenario's `inspect` reports one. */
  readonly regions: readonly string[] | undefined
  readonly messageTypes: readonly string[]
  readonly packets: PacketColumns
  readonly changes: ChangeColumns
  readonly samples: SampleColumns
  readonly log: LogColumns
  /** Snapshots of the watched nodes over time. See `Scenario.watched`. */
  readonly inspections: readonly Inspections[]
  /** The scenario's own timeline, if it provides one. Views use it to draw any point in time. */
  readonly history: Data
  /** The theoretical curve for the headline metric, with x in ms. */
  readonly formula: { readonly label: string; readonly points: readonly (readonly [number, number])[] } | null
  /** Notes for the viewer, such as that links or events were omitted. */
  readonly remarks: readonly string[]
}

/** Sorted by send time. */
export interface PacketColumns {
  readonly from: Int32Array
  readonly to: Int32Array
  readonly sent: Float64Array
  /** When the packet arrived or was lost. */
  readonly arrival: Float64Array
  /** The arrival times in ascending order, so that two binary searches can count the packets in flight. */
  readonly arrivals: Float64Array
  /** The number of the event that sent the packet. */
  readonly cause: Float64Array
  /** An index into `messageTypes`. */
  readonly type: Uint8Array
  readonly fate: Uint8Array
  /** For a marked packet, an index into the scenario's marks. */
  readonly mark: Uint8Array
}

/** Node state changes in chronological order. Every node starts in the scenario's first state. */
export interface ChangeColumns {
  readonly time: Float64Array
  readonly node: Int32Array
  readonly state: Uint8Array
}

/** Metric values over time. NaN means that the metric has no value yet. */
export interface SampleColumns {
  readonly time: Float64Array
  readonly values: { readonly [measure: string]: Float64Array }
}

/** The dispatched events in order, for the event log. */
export interface LogColumns {
  readonly number: Float64Array
  readonly time: Float64Array
  readonly kind: readonly EventKind[]
  readonly node: Int32Array
  readonly peer: Int32Array
  readonly text: readonly string[]
}

/** The minimum number of state changes between keyframes. */
const changesPerKeyframe = 2048

/**
 * The memory budget for all keyframes. In a large run, keyframes are spaced further apart to stay within this budget.
 */
const keyframeBudgetBytes = 32 * 2 ** 20

/** Provides random access to a recording at any time, without rerunning the simulation. */
export class Recording {
  readonly data: RecordingData
  /** Each node's connected peers, for scenarios with dynamic links. */
  readonly connected: PeerLists | undefined
  /** The peers whose addresses each node knew. */
  readonly known: PeerLists | undefined
  /** The time of the first visible activity (a packet in flight or a state change), in ms. */
  readonly firstMove: number
  readonly #keyframes: Uint8Array[] = []
  readonly #keyframeInterval: number
  /** The longest packet flight time, which bounds how far back to search for packets in flight. */
  readonly #maxFlightMs: number
  /** The last result of `statesAt` and the number of changes applied to it, since the next query is usually nearby. */
  readonly #states: Uint8Array
  #appliedChanges = 0

  constructor(data: RecordingData) {
    this.data = data
    const { changes, packets, size } = data
    this.connected = data.connected && new PeerLists(size, data.connected)
    this.known = data.known && new PeerLists(size, data.known)
    const maxKeyframes = Math.max(1, Math.floor(keyframeBudgetBytes / Math.max(size, 1)))
    this.#keyframeInterval = Math.max(changesPerKeyframe, Math.ceil(changes.time.length / maxKeyframes))
    const states = new Uint8Array(size)
    for (let i = 0; i < changes.time.length; i++) {
      if (i % this.#keyframeInterval === 0) this.#keyframes.push(states.slice())
      states[changes.node[i]!] = changes.state[i]!
    }
    if (this.#keyframes.length === 0) this.#keyframes.push(states)
    this.#states = new Uint8Array(size)
    let maxFlightMs = 0
    for (let i = 0; i < packets.sent.length; i++)
      maxFlightMs = Math.max(maxFlightMs, packets.arrival[i]! - packets.sent[i]!)
    this.#maxFlightMs = maxFlightMs
    const firstSent = packets.sent.find((sent, i) => packets.arrival[i]! > sent) ?? data.end
    this.firstMove = Math.min(firstSent, changes.time.find((time) => time > 0) ?? data.end)
  }

  /** Returns every node's state at `time`, inclusive. The next call overwrites the returned array. */
  statesAt(time: number): Uint8Array {
    const { changes } = this.data
    const count = countUpTo(changes.time, time)
    const keyframe = Math.min(Math.floor(count / this.#keyframeInterval), this.#keyframes.length - 1)
    if (count < this.#appliedChanges || keyframe * this.#keyframeInterval > this.#appliedChanges) {
      this.#states.set(this.#keyframes[keyframe]!)
      this.#appliedChanges = keyframe * this.#keyframeInterval
    }
    for (let i = this.#appliedChanges; i < count; i++) this.#states[changes.node[i]!] = changes.state[i]!
    this.#appliedChanges = count
    return this.#states
  }

  /** Returns the number of packets in flight at `time`. */
  packetsAt(time: number): number {
    const { sent, arrivals } = this.data.packets
    return countUpTo(sent, time) - countUpTo(arrivals, time)
  }

  /** Returns the power of two n such that drawing every nth packet in flight stays within `limit`. */
  thinningAt(time: number, limit: number): number {
    return 2 ** Math.ceil(Math.log2(Math.max(1, this.packetsAt(time) / limit)))
  }

  /**
   * Visits the packets in flight at `time`, in send order. If there are more than about `limit`, it visits an evenly
   * spaced subset.
   *
   * @param visit receives the packet's row index and its progress, from 0 (just sent) to 1 (arrived)
   */
  forEachPacketAt(time: number, limit: number, visit: (packet: number, share: number) => void): void {
    const { sent, arrival } = this.data.packets
    const end = countUpTo(sent, time)
    const step = this.thinningAt(time, limit)
    const begin = countUpTo(sent, time - this.#maxFlightMs - 1e-9)
    for (let i = Math.ceil(begin / step) * step; i < end; i += step) {
      if (arrival[i]! > time) visit(i, (time - sent[i]!) / (arrival[i]! - sent[i]!))
    }
  }

  /** Returns a metric's most recent sample at `time`, or null if the metric is unknown or has no value yet. */
  measureAt(name: string, time: number): number | null {
    const { samples } = this.data
    const i = countUpTo(samples.time, time) - 1
    const value = i < 0 ? NaN : (samples.values[name]?.[i] ?? NaN)
    return Number.isNaN(value) ? null : value
  }

  /** Like `measureAt`, but interpolates linearly between samples. */
  between(name: string, time: number): number | null {
    const { samples } = this.data
    const column = samples.values[name]
    const i = countUpTo(samples.time, time) - 1
    const before = column?.[i] ?? NaN
    if (Number.isNaN(before)) return null
    const after = column?.[i + 1] ?? NaN
    if (Number.isNaN(after)) return before
    const start = samples.time[i]!
    const end = samples.time[i + 1]!
    return end === start ? after : before + ((after - before) * (time - start)) / (end - start)
  }

  /** Returns the snapshot of a watched node, or of `overviewNode`, at `time`. Undefined if the node wasn't watched. */
  inspectionAt(node: number, time: number): Data | undefined {
    const found = this.data.inspections.find((entry) => entry.node === node)
    return found?.data[Math.max(0, countUpTo(found.time, time) - 1)]
  }

  /** Returns the number of log entries at or before `time`. */
  logCountAt(time: number): number {
    return countUpTo(this.data.log.time, time)
  }

  /**
   * Returns the time of the previous or next event, for single-stepping. Past either end, returns the run's start or
   * end.
   */
  neighborEvent(time: number, direction: -1 | 1): number {
    const times = this.data.log.time
    if (direction === 1) return times[countUpTo(times, time)] ?? this.data.end
    for (let i = countUpTo(times, time) - 1; i >= 0; i--) if (times[i]! < time) return times[i]!
    return 0
  }
}

/** Returns the buffers that can be transferred to another thread without copying. */
export function buffersOf(data: RecordingData): ArrayBuffer[] {
  const { links, connected = {}, known = {}, positions, packets, changes, samples, log } = data
  const columns = [packets, changes, log, connected, known].flatMap((part) => Object.values(part) as unknown[])
  return [links, positions, samples.time, ...Object.values(samples.values), ...columns]
    .filter((column) => ArrayBuffer.isView(column))
    .map(({ buffer }) => buffer as ArrayBuffer)
}

const largeRecordingBytes = 4 * 2 ** 20

/**
 * Tests whether a recording is large enough that we should discard it while its slide is hidden and record the run
 * again later.
 */
export function isLarge(data: RecordingData): boolean {
  return buffersOf(data).reduce((sum, { byteLength }) => sum + byteLength, 0) >= largeRecordingBytes
}

/** Counts the entries of a sorted array that are less than or equal to `time`. */
export function countUpTo(times: ArrayLike<number>, time: number): number {
  let low = 0
  let high = times.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (times[middle]! <= time) low = middle + 1
    else high = middle
  }
  return low
}

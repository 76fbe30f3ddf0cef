import type { Annotation, Downtime, Telemetry } from '@peerlab/engine/measures'
import type { BoardView, TimeRange } from '../../stage/protocol/shared-views.ts'

export type { BoardView, TimeRange }

export interface Marker extends Annotation {
  readonly isAlert?: boolean
}

type Timing = Pick<Telemetry, 'stepMs' | 'durationMs'>

/** The time axis that all graphs share. Times are in milliseconds. */
export interface Timeline extends Timing {
  /** The visible part of the axis. */
  readonly range: TimeRange
  /** Nothing after this time is shown. */
  readonly now: number
  readonly markers: readonly Marker[]
  readonly downtimes: readonly Downtime[]
}

const minZoomSteps = 4

/** Returns a time's position as a percentage of the visible axis, from 0 to 100. */
export function percentAt({ range: [from, to] }: Timeline, time: number): number {
  return 100 * Math.min(Math.max((time - from) / (to - from), 0), 1)
}

/** Returns the samples on the visible part of the axis, up to a time. */
export function visibleSamples<T>({ range, stepMs, now }: Timeline, values: readonly T[], until = now): T[] {
  return values.slice(range[0] / stepMs, Math.min(range[1], until) / stepMs)
}

/** Returns the step at whose end the crosshair stands, unless that's out of view. */
export function cursorStep({ stepMs, range }: Timeline, { hoveredTime, pinnedTime }: BoardView): TimeRange | undefined {
  const end = Math.max(Math.ceil((hoveredTime ?? pinnedTime ?? Infinity) / stepMs), 1) * stepMs
  return end > range[0] && end - stepMs < range[1] ? [end - stepMs, end] : undefined
}

/** Returns the time of the nearest visible sample. */
export function snap({ stepMs, range: [from, to] }: Timeline, time: number): number {
  return Math.min(Math.max(Math.round(time / stepMs) * stepMs, from + stepMs), to)
}

/** Widens a range to whole steps, and keeps it inside the run. Returns undefined if it covers the whole run. */
export function zoomTo({ stepMs, durationMs }: Timing, a: number, b: number): TimeRange | undefined {
  const start = Math.floor(Math.min(a, b) / stepMs) * stepMs
  const width = Math.max(Math.ceil(Math.max(a, b) / stepMs) * stepMs - start, minZoomSteps * stepMs)
  if (width >= durationMs) return undefined
  const from = Math.min(Math.max(start, 0), durationMs - width)
  return [from, from + width]
}

/** Returns how a key changes the crosshair or the zoom, or undefined if a graph doesn't use that key. */
export function applyKey(timeline: Timeline, view: BoardView, key: string): BoardView | undefined {
  const { stepMs } = timeline
  const [from, to] = timeline.range
  const time = cursorStep(timeline, view)?.[1] ?? from
  const pin = (next: number): BoardView => ({ pinnedTime: snap(timeline, next), hoveredTime: undefined })
  const zoom = (width: number): BoardView => {
    const center = view.pinnedTime ?? (from + to) / 2
    return { zoom: zoomTo(timeline, center - width / 2, center + width / 2) }
  }
  const actions: Record<string, () => BoardView> = {
    ArrowLeft: () => pin(time - stepMs),
    ArrowRight: () => pin(time + stepMs),
    ArrowDown: () => pin(time - 10 * stepMs),
    ArrowUp: () => pin(time + 10 * stepMs),
    Home: () => pin(from),
    End: () => pin(to),
    '+': () => zoom((to - from) / 2),
    '=': () => zoom((to - from) / 2),
    '-': () => zoom((to - from) * 2),
    Escape: () => ({ pinnedTime: undefined, hoveredTime: undefined, zoom: undefined }),
  }
  return actions[key]?.()
}

import type { RunSpec } from '@peerlab/engine'

/** The serializable state that a link, another window, or a printout needs to reproduce a player. */
export interface PlayerState {
  readonly spec: RunSpec
  /** Simulated time in milliseconds. */
  readonly playhead: number
  readonly isPlaying: boolean
  /** A multiple of the run's default playback rate. See {@link paceOf}. */
  readonly speed: number
}

/** Plays or pauses the current slide's demo, regardless of focus. */
export const playKey = 'k'

/** The available speeds, as multiples of the default playback rate. */
export const speeds = [0.25, 0.5, 1, 2, 4] as const

/** At speed 1, every run takes about this long to play, regardless of its simulated duration. */
const playbackSeconds = 10

/**
 * Returns the simulated milliseconds per real millisecond at speed 1. Short runs play slowly, and long runs quickly.
 */
export function paceOf(end: number): number {
  return Math.max(end, 1) / (playbackSeconds * 1000)
}

/**
 * Returns a spec that branches at the playhead: it keeps the earlier actions, drops the later ones, and adds a new one.
 */
export function branchAt(
  spec: RunSpec,
  playhead: number,
  action: string,
  values: { readonly [name: string]: unknown },
): RunSpec {
  const time = actionTime(playhead)
  const earlier = (spec.actions ?? []).filter((each) => each.time <= time)
  const input = { action, with: values as NonNullable<RunSpec['actions']>[number]['input']['with'] }
  return { ...spec, actions: [...earlier, { time, input }] }
}

/**
 * Rounds up to the engine's whole microseconds, so that an action can't land before an event that has already played.
 * That includes the first frame, which shows each node's role.
 */
export const actionTime = (playhead: number): number => Math.max(1, Math.ceil(playhead * 1000)) / 1000

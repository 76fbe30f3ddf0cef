import type { Telemetry } from '@peerlab/engine/measures'

export * from '../../dashboard/board-view.ts'

type Timing = Pick<Telemetry, 'stepMs' | 'durationMs'>

/** Returns the index of the sample that covers a time. */
export function sampleAt({ stepMs, durationMs }: Timing, time: number): number {
  return Math.max(0, Math.min(Math.floor(time / stepMs), Math.ceil(durationMs / stepMs) - 1))
}

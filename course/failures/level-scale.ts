import type { LevelFigure } from '@peerlab/engine/judging'

export interface Scale {
  readonly min: number
  readonly max: number
  /** Maps `min` to 0 and `max` to 1. */
  readonly share: (value: number) => number
}

/** Returns scales that include everything in the figure. The scale of values also includes zero. */
export function levelScales({ points, fault, thresholds = [], tracks = [] }: LevelFigure): {
  times: Scale
  values: Scale
} {
  return {
    times: createScale([fault.time, ...points.map(({ time }) => time), ...tracks.flatMap(({ times }) => times)]),
    values: createScale([0, ...[fault, ...points, ...thresholds].map(({ value }) => value)]),
  }
}

function createScale(values: readonly number[]): Scale {
  const min = Math.min(...values)
  const max = Math.max(...values)
  return { min, max, share: (value) => (value - min) / (max - min || 1) }
}

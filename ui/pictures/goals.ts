/** Goals say which values correct code produces in a scene. A bound can depend on the run's settings. */
import type { Goal, PictureRun } from './lab-picture.ts'

/** A number, the name of a scenario parameter, or a function of the run. */
type Bound = number | string | ((run: PictureRun) => number)

function resolve(bound: Bound, run: PictureRun): number {
  if (typeof bound === 'function') return bound(run)
  return typeof bound === 'string' ? Number(run.parameter(bound)) : bound
}

/** Includes both bounds. */
export function between(min: Bound, max: Bound): Goal {
  return (value, run) => resolve(min, run) <= value && value <= resolve(max, run)
}

export const exactly = (target: Bound): Goal => between(target, target)
export const atLeast = (min: Bound): Goal => between(min, Infinity)
export const atMost = (max: Bound): Goal => between(-Infinity, max)

import { maxPoints, pointsFor, type Manifest } from './manifest.ts'
import { findOutdated, type Outdated, type Passes } from './passes.ts'

/** The student's progress in one lab. */
export interface LabProgress {
  /** The number of tasks that passed the most recent check. */
  readonly passed: number
  readonly tasks: number
  /** Present only for graded labs. */
  readonly points?: number
  readonly maxPoints?: number
  /** Set if some of those tasks haven't passed on the current code. */
  readonly outdated?: Outdated['reason'] | undefined
  /** The number of tasks without a result on the current code, if any. Only the practice site records that. */
  readonly unchecked?: number
}

/** @param readDigest returns the digest of the student's current code */
export function summarizeProgress(
  lab: Pick<Manifest, 'graded' | 'tasks'>,
  passes: Passes,
  readDigest: () => string,
): LabProgress {
  const { graded, tasks } = lab
  const done = tasks.filter(({ id }) => passes.passed.includes(id))
  const outdated = findOutdated(lab, passes, readDigest)
  return {
    passed: done.length,
    tasks: tasks.length,
    ...(graded && { points: pointsFor(lab, passes.passed), maxPoints: maxPoints(lab) }),
    ...(outdated && { outdated: outdated.reason }),
  }
}

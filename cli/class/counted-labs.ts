import type { Manifest } from '../grading/lab/manifest.ts'
import type { HandIn } from './submissions/hand-in.ts'

/** Which labs a class is graded in, and what decides that. */
export interface CountedLabs {
  readonly manifests: readonly Manifest[]
  /** By lab: how many students have changed something, in the order of the course. */
  readonly workers: ReadonlyMap<string, number>
  /** Labs that only some students have worked on, where nobody has said that they count. */
  readonly unclear: readonly string[]
}

/**
 * The labs that count: those that were named, or else all for which there is work. The starter as it was is none, so who
 * hands in all of the course adds no lab. A lab of at most half of the students may be practice, or all that most lack.
 *
 * @param ownersOf the ids of a submission's students, or its own name where there is no roster
 */
export function countLabs(
  handIns: readonly HandIn[],
  {
    asked,
    isNamed,
    ownersOf,
    settled = [],
  }: {
    readonly asked: readonly Manifest[]
    /** Somebody has said which labs count. */
    readonly isNamed: boolean
    readonly ownersOf: (submission: string) => readonly string[]
    /** Labs that counted in the previous run, so that there's no need to ask about them. */
    readonly settled?: readonly string[]
  },
): CountedLabs {
  const work = handIns.filter(({ missing }) => missing === undefined)
  const workersOf = (own: readonly HandIn[]): number => new Set(own.flatMap((each) => ownersOf(each.submission))).size
  const byLab = Map.groupBy(work, ({ lab }) => lab)
  const there = asked.filter(({ id }) => workersOf(byLab.get(id) ?? []) > 0)
  const manifests = isNamed || there.length === 0 ? asked : there
  const workers = new Map(manifests.map(({ id }) => [id, workersOf(byLab.get(id) ?? [])]))
  const all = workersOf(work)
  const few = [...workers].filter(([id, count]) => count * 2 <= all && !settled.includes(id)).map(([id]) => id)
  return { manifests, workers, unclear: isNamed || all === 0 ? [] : few }
}

import { describeMedal, medalOf } from '../../course/labs/challenges.ts'
import { pointsFor } from '../../course/labs/manifest.ts'
import { describeOutdated, type Outdated } from '../../course/labs/passes.ts'
import type { Lab } from '../../ui/labs/code/labs.ts'
import { strings } from './strings.ts'

export interface Standing {
  /** Includes the outdated passes. */
  readonly passed: readonly string[]
  readonly outdated?: Outdated | undefined
  /** The tasks without a result on the current code. Defaults to the outdated ones. */
  readonly unchecked?: readonly string[] | undefined
}

/** Counts only what the current code has passed. Until every task has a result, `caveat` says why it may earn more. */
export function scoreOf(lab: Lab, { passed, outdated, unchecked = outdated?.tasks ?? [] }: Standing) {
  const earned = passed.filter((id) => lab.tasks.some((task) => task.id === id) && !outdated?.tasks.includes(id))
  if (unchecked.length === 0) return { earned, text: describe(lab, earned, '') }
  const caveat =
    outdated && earned.length === 0
      ? describeOutdated(outdated.reason)
      : strings.unchecked(unchecked.length, lab.tasks.length)
  return { earned, text: earned.length === 0 ? strings.noScore : describe(lab, earned, '+'), caveat }
}

function describe(lab: Lab, earned: readonly string[], suffix: '' | '+'): string {
  if (lab.challengeOf !== undefined) return describeMedal(medalOf(earned))
  return lab.graded ? strings.score(pointsFor(lab, earned), suffix) : strings.tasks(earned.length, lab.tasks.length)
}

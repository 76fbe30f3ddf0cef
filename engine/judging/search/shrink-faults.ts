import type { Outcome } from '../contract.ts'

const maxShrinkRuns = 150

/**
 * Removes ever smaller groups of faults, as long as the code still fails (delta debugging).
 *
 * @param rerun Returns undefined to stop early.
 */
export async function shrinkFaults<
  Result extends { readonly faults: readonly unknown[]; readonly finding?: Outcome['finding'] | undefined },
>(failure: Result, rerun: (faults: Result['faults']) => Promise<Result | undefined>): Promise<Result> {
  let smallest = failure
  let groupSize = Math.ceil(failure.faults.length / 2)
  let start = 0
  let hasShrunk = false
  for (let runs = 0; runs < maxShrinkRuns && smallest.faults.length > 1; runs++) {
    const trial = await rerun(smallest.faults.toSpliced(start, groupSize))
    if (trial === undefined) break
    if (trial.finding === undefined) {
      start += groupSize
    } else {
      smallest = { ...trial, finding: { ...trial.finding, isShrunk: true } }
      hasShrunk = true
    }
    if (start < smallest.faults.length) continue
    if (groupSize === 1 && !hasShrunk) break
    groupSize = Math.ceil(Math.min(groupSize, smallest.faults.length) / 2)
    start = 0
    hasShrunk = false
  }
  return smallest
}

/**
 * A recorded fault picks its packet or handler call by a count or a time, so it lands elsewhere after almost any edit.
 * One passing run therefore doesn't show that a bug is fixed, and a replay goes on to search for it.
 */
import { describe } from '../../core/validation.ts'
import type { ActionInput } from '../../framework/define-scenario.ts'
import type { Finding, Outcome } from '../contract.ts'
import type { Evidence } from '../evidence.ts'
import { addNote } from '../violation.ts'
import { describeFailure } from './describe-faults.ts'
import { narrowTarget } from './narrow-target.ts'
import { allowForgeries, drawRound, planSearch } from './plan.ts'
import type { SearchRun } from './progress.ts'
import { shrinkFaults } from './shrink-faults.ts'
import type { SearchTarget } from './target.ts'
import { runTrial, type SearchHarness, type Trial } from './trial.ts'

const similarRunNote = 'The recorded run passes now, but this similar run fails.'

/** Repeats a run, and if it passes, looks for a similar one that breaks the same rule. */
export async function replayRun<E extends Evidence>(
  target: SearchTarget<E>,
  harness: SearchHarness<E>,
  run: SearchRun & { readonly round: number },
): Promise<Outcome> {
  const { rule, seed, round, case: index, isForged, skipped = [], faults = [] } = run
  const start = { firstSeed: seed, round, passes: (task: string) => !skipped.includes(task) }
  const found = drawRound(target, start).cases.find(({ origin }) => origin.case === index)
  if (found === undefined) throw new RangeError(`round ${round} of the search has no case ${index}`)
  const recordedCase = isForged ? allowForgeries(found, (await runTrial(found, [], harness)).evidence) : found
  const actions = faults.map(({ time, ...input }) => ({ time, input }))
  const recorded = await runTrial(recordedCase, actions, harness)
  if (recorded.finding !== undefined) return { finding: describeFailure(recorded, target) }

  // Another bug has its own test. A saved run may have no rule, and then any failure counts.
  const isSameBug = ({ finding }: Trial<E>): boolean =>
    finding !== undefined && (rule === undefined || ruleOf(finding) === rule)
  const hasFault = (trial: Trial<E>): boolean =>
    trial.faults.some(({ input }) => faults.some((fault) => isSameKind(fault, input)))
  let isReached = faults.length === 0 || hasFault(recorded)
  const similar = narrowTarget(target, run)
  const plan = planSearch(similar, start)
  let next = plan.next()
  for (let runs = 0; !next.done && runs < similar.runs; runs++) {
    const { searchCase } = next.value
    const trial = await runTrial(searchCase, next.value.faults, harness)
    if (isSameBug(trial)) {
      const smallest = await shrinkFaults(trial, async (fewer) => {
        const smaller = await runTrial(searchCase, fewer, harness)
        return isSameBug(smaller) ? smaller : { ...smaller, finding: undefined }
      })
      return { finding: addNote(describeFailure(smallest, target), similarRunNote) }
    }
    isReached ||= hasFault(trial)
    next = plan.next({ ...trial, searchCase })
  }
  if (isReached) return {}
  const { action, with: values } = faults[0]!
  const aim = 'type' in values ? `${describe(values['type'])} message` : 'handler call'
  throw new RangeError(
    `it no longer reaches its fault, because "${action}" finds no ${aim} in this run or in similar ones`,
  )
}

/** Names a failure in a way that stays the same from run to run. */
export function ruleOf({ rule, property }: Finding): string {
  return rule ?? property
}

function isSameKind(fault: ActionInput, other: ActionInput): boolean {
  return fault.action === other.action && fault.with['type'] === other.with['type']
}

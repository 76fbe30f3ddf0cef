import type { Trace } from '../../core/trace.ts'
import { stepAt, type Step } from '../../measures/why.ts'
import { formatCall } from '../calls.ts'
import type { Finding } from '../contract.ts'
import type { SubjectOperation } from './subject-recorder.ts'

export interface FailureLocation {
  /** An index into the run's operations, or -1 if the code never ran. */
  readonly index: number
  /**
   * - `threw`: the operation threw or never returned.
   * - `call`: it's the direct call that a check rejected.
   * - `cause`: it's the last handler in the failure's chain of events.
   * - `nearest`: no handler caused the failure, so it's the last one that ran on the node in question.
   * - `start`: the failure is about the whole run, so it's the first handler.
   */
  readonly reason: 'threw' | 'call' | 'cause' | 'nearest' | 'start'
}

/** Finds the call that a finding is about, among the operations of a check that calls the code directly. */
export function locateCall(
  { kind, why, call = '' }: Finding,
  operations: readonly SubjectOperation[],
): FailureLocation {
  const last = operations.findLastIndex((each) => each.kind !== 'remove')
  if (kind === 'crashed') return { index: last, reason: 'threw' }
  // Some checks make several calls before they compare the results.
  const named = operations.findLastIndex((each) => each.kind === 'call' && call === formatCall(each.name, each.args))
  const stepped = locateStep(why.at(-1), operations)
  return { index: [named, stepped].find((index) => index >= 0) ?? last, reason: 'call' }
}

/** Returns the first call in a step, because the later calls only read the node's state for the check. */
function locateStep(step: Step | undefined, operations: readonly SubjectOperation[]): number {
  const isInStep = (each: SubjectOperation | undefined): boolean =>
    each?.kind === 'deliver' && each.node === step?.node && each.event.now === step.time
  let index = operations.findLastIndex(isInStep)
  while (isInStep(operations[index - 1])) index--
  return index
}

/**
 * Finds the handler that a finding is about, among the operations of a simulation.
 *
 * @param events The number of the trace event during which each operation ran.
 */
export function locateHandler(
  { why, focus }: Finding,
  operations: readonly SubjectOperation[],
  trace: Trace,
  events: readonly number[],
): FailureLocation {
  const isMergedTimer = (index: number): boolean =>
    operations[index - 1]?.kind === 'deliver' && events[index - 1] === events[index]
  const findLast = (matches: (node: number, time: number, index: number) => boolean): number =>
    operations.findLastIndex(
      (each, index) => each.kind === 'deliver' && !isMergedTimer(index) && matches(each.node, each.event.now, index),
    )
  const handlerOf = (step: Step): number =>
    findLast(
      (node, time, index) =>
        node === step.node &&
        time === step.time &&
        stepAt(trace, events[index]!, focus?.nodeRoles ?? focus?.nodeNames)?.text === step.text,
    )
  // The causal chain can end on a node that doesn't run the student's code, or with a step that isn't an event.
  for (const step of why.toReversed()) {
    const index = handlerOf(step)
    if (index >= 0) return { index, reason: 'cause' }
  }
  const until = why.at(-1)?.time ?? Infinity
  for (const suspect of [...why.map(({ node }) => node).reverse(), ...(focus?.nodes ?? [])]) {
    const index = findLast((node, time) => node === suspect && time <= until)
    if (index >= 0) return { index, reason: 'nearest' }
  }
  const latest = why.length === 0 ? -1 : findLast((_, time) => time <= until)
  if (latest >= 0) return { index: latest, reason: 'nearest' }
  return { index: operations.findIndex(({ kind }) => kind === 'deliver'), reason: 'start' }
}

import { findScenario, type RunSpec } from '@peerlab/engine'
import type { DemoStep } from '../../../../recording/demo-steps.ts'

export * from '../../../../recording/demo-steps.ts'

/** Returns the slide's own run, followed by one run for each step. */
export function stepRuns(initial: RunSpec, steps: readonly DemoStep[]): RunSpec[] {
  const runs = [initial]
  for (const { set, actions } of steps) {
    const previous = runs.at(-1)!
    runs.push({
      ...previous,
      parameters: { ...previous.parameters, ...set },
      ...(actions === undefined ? {} : { actions: [...(previous.actions ?? []), ...actions] }),
    })
  }
  return runs
}

/**
 * Returns how many steps lead to a run, or -1 if none of them do. It only compares what the steps change, so the
 * presenter can try other controls without losing their place. Because the position follows from the run, every window
 * agrees on it, and so does a presenter who sets a step's value by hand.
 */
export function countStepsTaken(current: RunSpec, initial: RunSpec, steps: readonly DemoStep[]): number {
  if (steps.length === 0) return 0
  const { parameters } = findScenario(initial.scenario)
  const names = steps.flatMap(({ set }) => Object.keys(set ?? {}))
  const valueIn = (run: RunSpec, name: string): unknown => run.parameters?.[name] ?? parameters[name]?.default
  const hasAction = (run: RunSpec, action: unknown): boolean => (run.actions ?? []).some((each) => isSame(each, action))
  const actions = steps.flatMap((step) => step.actions ?? [])
  return stepRuns(initial, steps).findLastIndex(
    (run) =>
      names.every((name) => isSame(valueIn(run, name), valueIn(current, name))) &&
      actions.every((action) => hasAction(run, action) === hasAction(current, action)),
  )
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** Returns the simulated time at which a step starts playing, in milliseconds. */
export const stepStartMs = ({ set, actions }: DemoStep): number => (set === undefined ? (actions?.[0]?.time ?? 0) : 0)

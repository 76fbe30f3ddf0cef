/** Short ways to run a scenario, and to look at the run. */
import { Run, type ActionInput, type Recorded, type RunOptions, type RunSpec } from '@peerlab/engine'
import { memoize } from './memoize.ts'

/** An action at a time, as a plan has it. */
export function act(time: number, action: string, values: ActionInput['with'] = {}): Recorded<ActionInput> {
  return { time, input: { action, with: values } }
}

/** A run of the scenario that has come to its end. */
export function finished(
  scenario: string,
  seed: number,
  parameters: RunSpec['parameters'] = {},
  actions: RunSpec['actions'] = [],
  options: RunOptions = {},
): Run {
  const run = new Run({ scenario, seed, parameters, actions }, options)
  run.finish()
  return run
}

/** The same, only to look at: all tests of a file that ask for this run get the same one. */
export const sharedRun = memoize(finished)

/** A measure at the end; throws where it is not reached. */
export function measured(run: Run, name: string): number {
  const value = run.world.measures()[name]
  if (typeof value !== 'number') throw new Error(`${name} is ${String(value)} at the end of the run`)
  return value
}

export function statesOf(run: Run): string[] {
  return Array.from({ length: run.session.simulation.size }, (_, node) => run.world.state(node))
}

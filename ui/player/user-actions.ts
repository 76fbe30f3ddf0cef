/** Fits the actions of a presenter or an audience into a slide's run, so that the picture shows what they did. */
import { findScenario, type RunSpec } from '@peerlab/engine'
import { parameterValue } from '../../recording/controls.ts'
import { actionTime, branchAt } from './player-state.ts'

type Action = NonNullable<RunSpec['actions']>[number]

/** After an action, a run continues for at least this share of the slide's `duration`. */
const minShareAfterAction = 0.5

/** Returns the actions that users have added to the slide's run, in time order. */
export function userActions(scripted: RunSpec, run: RunSpec): Action[] {
  const known = new Set(scripted.actions?.map((action) => JSON.stringify(action)))
  return run.actions?.filter((action) => !known.has(JSON.stringify(action))) ?? []
}

/** Adds an action that a user requested at `playhead`, and returns the time in ms at which it takes place. */
export function withUserAction(
  scripted: RunSpec,
  run: RunSpec,
  playhead: number,
  action: string,
  values: { readonly [name: string]: unknown },
): { readonly spec: RunSpec; readonly time: number } {
  const base = withoutUserActions(scripted, run)
  const whatIf = whatIfOf(base, action, playhead)
  const time = actionTime(whatIf?.time ?? playhead)
  const branch = branchAt(run, playhead, action, values).actions!
  const others = branch.slice(0, -1).filter(({ input }) => !whatIf?.isExclusive || input.action !== action)
  const actions = [...others, { ...branch.at(-1)!, time }].sort((a, b) => a.time - b.time)
  const parameters = { ...base.parameters, ...impliedParameters(scripted, { ...base, actions }) }
  return { spec: { ...base, parameters, actions }, time }
}

/** Undoes the users' actions, but keeps what they've set with the controls. */
export function withoutUserActions(scripted: RunSpec, run: RunSpec): RunSpec {
  const { actions: _, ...rest } = run
  const parameters = { ...run.parameters }
  for (const [name, value] of Object.entries(impliedParameters(scripted, run))) {
    if (parameters[name] !== value) continue
    parameters[name] = scripted.parameters?.[name]
    if (parameters[name] === undefined) delete parameters[name]
  }
  return { ...rest, ...(run.parameters && { parameters }), ...(scripted.actions && { actions: scripted.actions }) }
}

/** Returns the parameter values that cancel what the users' actions replace, and give those time to take effect. */
function impliedParameters(scripted: RunSpec, run: RunSpec): Record<string, unknown> {
  const implied: Record<string, unknown> = {}
  const { duration: definition } = findScenario(run.scenario).parameters
  const duration = parameterValue(scripted, 'duration') as number
  for (const { time, input } of userActions(scripted, run)) {
    Object.assign(implied, whatIfOf(run, input.action, time)?.set)
    const end = Math.ceil(time + minShareAfterAction * duration)
    if (definition?.type === 'number' && end > duration) implied['duration'] = Math.min(end, definition.max)
  }
  return implied
}

function whatIfOf(run: RunSpec, action: string, time: number) {
  const scenario = findScenario(run.scenario)
  const values = Object.keys(scenario.parameters).map((name) => [name, parameterValue(run, name)])
  return scenario.whatIf?.(action, time, Object.fromEntries(values))
}

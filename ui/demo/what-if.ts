/** A what-if is a run that the presenter or the audience has changed, so the slide's text may not hold for it. */
import { findScenario, type RunSpec } from '@peerlab/engine'
import { runKey } from '../../recording/beats.ts'
import { parameterValue, type ResolvedControl } from '../../recording/controls.ts'
import { describeStep, formatSetting } from '../../recording/demo-steps.ts'
import type { NodeTags } from '../views/network/node-tags-key.ts'
import { strings } from './beats/strings.ts'

/** False once every control is back at the slide's value, even if the slide left that value to the default. */
export function differsFrom(scripted: RunSpec, run: RunSpec): boolean {
  const setupOf = (spec: RunSpec): string => runKey({ ...spec, parameters: {} })
  return setupOf(scripted) !== setupOf(run) || changedParameters(scripted, run).length > 0
}

/** Describes the differences in the words of the slide's controls, such as "fanout: 3 instead of 2". */
export function describeWhatIf(
  scripted: RunSpec,
  run: RunSpec,
  controls: readonly ResolvedControl[],
  tags?: NodeTags,
): string {
  const names = changedParameters(scripted, run)
  const settings = names.map((name) => {
    const control = controls.find((each) => each.name === name)
    const parameter = control?.parameter ?? findScenario(run.scenario).parameters[name]
    const valueIn = (spec: RunSpec): string => formatSetting(parameter, parameterValue(spec, name))
    // The caption has one line, which is too short for several old values.
    const value = names.length === 1 ? strings.insteadOf(valueIn(run), valueIn(scripted)) : valueIn(run)
    return `${parameter?.label ?? name}: ${value}`
  })
  const known = new Set(scripted.actions?.map((action) => JSON.stringify(action)))
  const actions = run.actions?.filter((action) => !known.has(JSON.stringify(action)))
  const seed = run.seed === scripted.seed ? '' : strings.seed(run.seed)
  return [...settings, describeActions(run.scenario, actions, tags), seed].filter(Boolean).join(', ')
}

/** Describes the latest action, and names the nodes that it has been applied to. */
function describeActions(scenario: string, actions: RunSpec['actions'] = [], tags: NodeTags): string {
  const label = describeStep(scenario, { actions })
  const action = actions.at(-1)?.input.action
  const targets = actions.filter(({ input }) => input.action === action).map(({ input }) => input.with?.['node'])
  const nodes = [...new Set(targets)].filter((node) => typeof node === 'number')
  if (nodes.length === 0) return label
  const subject = nodes.length === 1 ? strings.node(nodes[0]!, tags?.get(nodes[0]!)) : strings.nodes(nodes.length)
  if (action === 'crash') return strings.crashed(subject)
  return action === 'restart' ? strings.restarted(subject) : `${subject}: ${label}`
}

function changedParameters(scripted: RunSpec, run: RunSpec): string[] {
  return Object.keys({ ...scripted.parameters, ...run.parameters }).filter(
    (name) => JSON.stringify(parameterValue(scripted, name)) !== JSON.stringify(parameterValue(run, name)),
  )
}

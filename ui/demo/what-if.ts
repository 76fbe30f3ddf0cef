/** A what-if is a run that the presenter or the audience has changed, so the slide's text may not hold for it. */
import { findScenario, groupBy, type RunSpec } from '@peerlab/engine'
import { runKey } from '../../recording/beats.ts'
import { parameterValue, type ResolvedControl } from '../../recording/controls.ts'
import { describeStep, formatSetting } from '../../recording/demo-steps.ts'
import { userActions, withoutUserActions } from '../player/user-actions.ts'
import type { NodeTags } from '../views/network/node-tags-key.ts'
import { strings } from './beats/strings.ts'

type Actions = NonNullable<RunSpec['actions']>

/** The caption's one line has room for this many kinds of action. */
const maxActions = 2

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
  const names = changedParameters(scripted, withoutUserActions(scripted, run))
  const settings = names.map((name) => {
    const control = controls.find((each) => each.name === name)
    const parameter = control?.parameter ?? findScenario(run.scenario).parameters[name]
    const valueIn = (spec: RunSpec): string => formatSetting(parameter, parameterValue(spec, name))
    // The caption has one line, which is too short for several old values.
    const value = names.length === 1 ? strings.insteadOf(valueIn(run), valueIn(scripted)) : valueIn(run)
    return `${parameter?.label ?? name}: ${value}`
  })
  const latestFirst = groupBy(stillInEffect(userActions(scripted, run)).reverse(), ({ input }) => input.action)
  // An earlier restart says the least, because the node is simply up.
  if (latestFirst.size > maxActions && [...latestFirst.keys()][0] !== 'restart') latestFirst.delete('restart')
  const actions = [...latestFirst.values()].slice(0, maxActions).map((same) => describeAction(run.scenario, same, tags))
  const seed = run.seed === scripted.seed ? '' : strings.seed(run.seed)
  return [...settings, ...actions.reverse(), seed].filter(Boolean).join(', ')
}

/** A node's restart undoes its crash, and the other way around. */
function stillInEffect(actions: Actions): Actions[number][] {
  const subjectOf = ({ input }: Actions[number]): unknown =>
    ['crash', 'restart'].includes(input.action) ? input.with?.['node'] : input
  return actions.filter((action, i) => actions.slice(i + 1).every((later) => subjectOf(later) !== subjectOf(action)))
}

/** Describes one kind of action, and names the nodes that performed it. */
function describeAction(scenario: string, actions: Actions, tags: NodeTags): string {
  const { action } = actions[0]!.input
  const label = describeStep(scenario, { actions })
  const actors = actions.map(({ input }) => input.with?.[action === 'inject' ? 'from' : 'node'])
  const nodes = [...new Set(actors)].filter((node) => typeof node === 'number')
  if (nodes.length === 0) return label
  const subject = nodes.length === 1 ? strings.node(nodes[0]!, tags?.get(nodes[0]!)) : strings.nodes(nodes.length)
  return Object.hasOwn(strings.actions, action) ? `${subject} ${strings.actions[action]}` : `${subject}: ${label}`
}

function changedParameters(scripted: RunSpec, run: RunSpec): string[] {
  return Object.keys({ ...scripted.parameters, ...run.parameters }).filter(
    (name) => JSON.stringify(parameterValue(scripted, name)) !== JSON.stringify(parameterValue(run, name)),
  )
}

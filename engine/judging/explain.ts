import { plannedFaultActions } from '../framework/planned-faults.ts'
import { labelNode, type Step } from '../measures/why.ts'
import { isIncident } from '../scenarios/incidents/index.ts'
import { toLink, type LinkNotes } from '../scenarios/link.ts'
import { findScenario } from '../scenarios/registry.ts'
import type { RunSpec } from '../scenarios/run.ts'
import type { Finding } from './contract.ts'
import { formatExcerpt } from './debug/log-lines.ts'
import { asSentence } from './format.ts'

/**
 * Returns a link that replays the failing run, with the playhead at the last event that led to the failure. The link
 * runs the student's code, unless that code only chose the run's parameters.
 */
export function replayLink(finding: Finding, lab: string): string {
  const { spec, why, isChoice } = finding
  if (isChoice) return toLink(spec, { playhead: why.at(-1)?.time })
  const { failure, ...position } = failureNotes(finding)
  const message = failure.length > maxLinkedMessageLength ? `${failure.slice(0, maxLinkedMessageLength)}…` : failure
  return toLink(replaySpec(finding, lab), { ...position, failure: message })
}

const maxLinkedMessageLength = 240

/** Returns the failing run, with the lab's code running as it did in the check. */
export function replaySpec({ spec, together, hasMergedTimers }: Finding, lab: string): RunSpec {
  return { ...spec, lab, ...(together && { together }), ...(hasMergedTimers && { mergesTimers: true }) }
}

/** Returns the message that the debugger shows for a finding, and the position at which the debugger opens. */
export function failureNotes({
  why,
  event,
  expected,
  happened,
  cause,
  call,
  focus,
}: Finding): LinkNotes & { failure: string } {
  const last = why.at(-1)
  const node = last !== undefined && last.node >= 0 ? last.node : focus?.nodes?.[0]
  const headline = focus?.sentence
    ? `${focus.sentence.should}, but ${focus.sentence.but}.`
    : `${happened}${/[.?]$/.test(happened) ? ' Expected' : '; expected'} ${expected}`
  const facts = call === undefined ? headline : `${call}: ${headline}`
  const failure = onOneLine(cause === undefined ? facts : `${asSentence(facts)} ${cause}`)
  return { playhead: last?.time, node, event, failure }
}

/** A longer link would crowd out the failure message. */
const maxLinkLength = 500

const labels = [
  'property',
  'faults',
  'expected',
  'happened',
  'cause',
  'why',
  'console',
  'seed',
  'network',
  'dashboard',
  'replay',
  'call',
  'debug',
] as const

/** The fields of a failure message, by label. Only `why` and `console` have several lines. */
export type Explanation = { readonly [Label in (typeof labels)[number]]?: string | undefined }

/**
 * Formats a finding as plain text for a terminal or a report.
 *
 * @param isHidden Names only the broken rule, because the other fields can quote a hidden test's inputs.
 * @param task The failing task. If the link is too long, we print `lab/task` instead, which `peerlab run` also accepts.
 */
export function explain(finding: Finding, lab: string, isHidden = false, task?: string): string {
  return formatExplanation(toExplanation(finding, { lab, isHidden, task }))
}

/** Returns the fields that {@link explain} prints. */
export function toExplanation(
  finding: Finding,
  { lab, isHidden, task }: { readonly lab: string; readonly isHidden?: boolean; readonly task?: string | undefined },
): Explanation {
  if (isHidden) return { happened: `a hidden test breaks the rule ${finding.rule ?? 'of this task'}` }
  const { cause, spec, call, isChoice, isShrunk, logs } = finding
  const facts = {
    property: onOneLine(finding.property),
    ...(finding.condition !== undefined && { faults: onOneLine(finding.condition) }),
    expected: onOneLine(finding.expected),
    happened: onOneLine(finding.happened),
    cause: cause && onOneLine(cause),
    why: formatChain(finding).map(onOneLine).join('\n') || undefined,
    console: logs && formatExcerpt(logs).map(onOneLine).join('\n'),
    debug: task === undefined || finding.kind === 'missing' ? undefined : debugCommand(lab, task),
  }
  if (call !== undefined) return { ...facts, call: onOneLine(call) }
  // A dashboard can't show the faults that a search added.
  const hasDashboard = isIncident(findScenario(spec.scenario)) && !isChoice && !spec.actions?.length
  return {
    ...facts,
    seed: String(spec.seed),
    network: onOneLine(describeNetwork(finding)) + (isShrunk ? ' (smallest failing run found)' : ''),
    dashboard: hasDashboard ? dashboardCommand(lab, spec) : undefined,
    replay: onOneLine(`npx peerlab run ${replayArgument(replayLink(finding, lab), lab, task)}`),
  }
}

/** Prints each field after its label. */
export function formatExplanation(explanation: Explanation, omitted: readonly (keyof Explanation)[] = []): string {
  return labels
    .filter((label) => !omitted.includes(label))
    .flatMap(
      (label) => explanation[label]?.split('\n').map((line, i) => `${(i === 0 ? label : '').padEnd(9)} ${line}`) ?? [],
    )
    .join('\n')
}

/** Returns the command that opens a task's failure in a debugger. */
function debugCommand(lab: string, task: string): string {
  return `npx peerlab lab debug ${lab}/${task}`
}

/** Returns the command that shows the graphs and logs of a failing run of an incident. */
function dashboardCommand(lab: string, { seed, parameters = {} }: Finding['spec']): string {
  const overrides = Object.entries(parameters).map(([name, value]) => ` --set ${name}=${String(value)}`)
  return `npx peerlab lab dashboard ${lab} --mine --seed ${seed}${overrides.join('')}`
}

function replayArgument(link: string, lab: string, task: string | undefined): string {
  return task === undefined || link.length <= maxLinkLength ? `"${link}"` : `${lab}/${task}`
}

/** Messages can quote student code, which must not be able to inject lines into a report. */
function onOneLine(text: string): string {
  return text.replace(/\s*[\n\v\f\r\u0085\u2028\u2029]\s*/g, ' ')
}

/** Omits the middle of a long chain of events. */
function formatChain({ why, focus }: Finding): string[] {
  const texts = why.map((step) => formatStep(step, focus?.nodeRoles ?? focus?.nodeNames))
  return texts.length <= 8
    ? texts
    : [...texts.slice(0, 3), `          … ${texts.length - 6} more steps …`, ...texts.slice(-3)]
}

function formatStep({ time, node, text }: Step, nodeNames: readonly string[] | undefined): string {
  const at = `${Number(time.toFixed(1))} ms`
  return `${at.padStart(10)}  ${node < 0 ? '' : `${labelNode(node, nodeNames)} `}${text}`
}

function describeNetwork({ spec: { scenario, parameters = {}, actions = [] } }: Finding): string {
  const definitions = findScenario(scenario).parameters
  const valueOf = (name: string): unknown => parameters[name] ?? definitions[name]?.default
  // If the scenario has a fixed network size, we identify the run by its parameters instead.
  const overrides = Object.entries(parameters).map(([name, value]) => `${name} ${String(value)}`)
  const parts = definitions['size'] === undefined ? overrides : [`${Number(valueOf('size'))} nodes`]
  if (definitions['topology'] !== undefined) parts.push(String(valueOf('topology')))
  if (parameters['degree'] !== undefined) parts.push(`degree ${Number(parameters['degree'])}`)
  if (definitions['size'] !== undefined && Number(valueOf('loss') ?? 0) > 0)
    parts.push(`${100 * Number(valueOf('loss'))}% loss`)
  const describeAction = ({ time, input: { action } }: (typeof actions)[number]): string =>
    Object.hasOwn(plannedFaultActions, action) ? action : `${action} at ${time} ms`
  parts.push(...actions.slice(0, 4).map(describeAction))
  if (actions.length > 4) parts.push(`${actions.length - 4} more until ${actions.at(-1)!.time} ms`)
  return parts.join(', ') || "the scenario's defaults"
}

import { allowed, formatParameter, scenarios, type Parameter, type Parameters, type Scenario } from '@peerlab/engine'
import type { Context } from '../../shared/context.ts'
import { columns, formatArgument, formatNumber } from '../../shared/format.ts'
import { requireScenario } from './find-scenario.ts'
import { moduleScenarios } from '../../grading/lab/module-scenario.ts'
import { loadScenarioIfNeeded, customScenario } from './custom-scenario.ts'

interface ListRequest {
  readonly id: string | undefined
  readonly json: boolean
}

/** Implements `peerlab scenarios`, which lists every scenario or shows one scenario's parameters and metrics. */
export async function listScenarios(context: Context, { id: target, json }: ListRequest): Promise<void> {
  const id = await loadScenarioIfNeeded(target)
  if (id === undefined) for (const moduleId of moduleScenarios()) await loadScenarioIfNeeded(moduleId)
  const selected = id === undefined ? scenarios : [requireScenario(id)]
  if (json) context.out.line(JSON.stringify(selected.map(describeScenario), null, 2))
  else if (id === undefined) printList(context)
  else for (const scenario of selected) printDetails(context, scenario)
}

/** Fields that don't apply are null, so that every entry has the same keys. */
function describeScenario({ id, title, parameters, measures }: Scenario) {
  return {
    id,
    title,
    parameters: Object.entries(parameters).map(([name, parameter]) => ({
      name,
      type: parameter.type,
      unit: unitOf(parameter) ?? null,
      min: 'min' in parameter ? parameter.min : null,
      max: 'max' in parameter ? parameter.max : null,
      options: 'options' in parameter ? parameter.options : null,
      default: parameter.default,
      label: parameter.label,
      description: parameter.description ?? null,
    })),
    measures: measures.map(({ name, unit, label }) => ({ name, unit, label })),
  }
}

function printList({ out }: Context): void {
  for (const { id, title, summary } of scenarios) {
    out.line(`${out.bold(id)}: ${title}`)
    out.line(`  ${summary}`)
  }
  const example = scenarios.findLast(({ id }) => customScenario(id) === undefined)!.id
  out.line()
  out.line(`To see a scenario's parameters and metrics: npx peerlab scenarios ${example}`)
  out.line(`To run a scenario: npx peerlab run ${example} --seed 7`)
}

function printDetails(context: Context, { id, title, summary, parameters, measures }: Scenario): void {
  const { out, plain } = context
  out.line(`${out.bold(id)}: ${title}`)
  out.line(plain ? summary : `  ${summary}`)
  out.line()
  out.line(out.bold('Parameters and their defaults (override with --set name=value):'))
  for (const line of plain ? plainParameters(parameters) : parameterTable(context, parameters)) out.line(line)
  out.line()
  out.line(out.bold('Metrics:'))
  const lines = plain
    ? measures.map(({ name, unit, label }) => `${name}: ${label} (unit: ${unit}).`)
    : columns(measures.map(({ name, unit, label }) => [name, label, unit]))
  for (const line of lines) out.line(line)
  out.line()
  out.line(`To run it: npx peerlab run ${formatArgument(customScenario(id)?.name ?? id)} --seed 7`)
}

/** A description and a choice's options go on separate lines, because they'd make the row too wide for a terminal. */
function parameterTable({ out }: Context, parameters: Parameters): string[] {
  const entries = Object.entries(parameters)
  const rows = columns(
    entries.map(([name, parameter]) => [
      name,
      formatParameter(parameter, parameter.default),
      isChoice(parameter) ? '' : formatRange(parameter),
      parameter.label,
    ]),
  )
  return entries.flatMap(([, parameter], i) => {
    const details = [parameter.description ?? [], isChoice(parameter) ? allowed(parameter) : []].flat()
    return [rows[i]!, ...details.map((line) => out.dim(`      ${line}`))]
  })
}

/** Uses sentences, because screen readers don't handle columns well. */
function plainParameters(parameters: Parameters): string[] {
  return Object.entries(parameters).map(([name, parameter]) => {
    const defaultValue = formatParameter(parameter, parameter.default)
    const { label, description = '' } = parameter
    return `${name}: ${label}; ${allowedWithUnit(parameter)}; default ${defaultValue}. ${description}`.trimEnd()
  })
}

function isChoice({ type }: Parameter): boolean {
  return type === 'choice'
}

function formatRange(parameter: Parameter): string {
  if (!('min' in parameter)) return allowed(parameter)
  return `${formatNumber(parameter.min)} to ${formatNumber(parameter.max)} ${parameter.unit ?? ''}`.trimEnd()
}

/** Describes the allowed values, such as `an integer from 1 to 64 (nodes)`. */
export function allowedWithUnit(parameter: Parameter): string {
  const unit = unitOf(parameter)
  return unit === undefined ? allowed(parameter) : `${allowed(parameter)} (${unit})`
}

function unitOf(parameter: Parameter): string | undefined {
  return 'unit' in parameter ? parameter.unit : undefined
}

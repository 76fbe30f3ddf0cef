import { formatParameter, nodeActions, type Action, type Parameter, type Scenario } from '@peerlab/engine'
import { code, codeBlock, document, headingLink, table, text } from './markdown.ts'

/** Renders scenario definitions as one Markdown page, in the given order. */
export function scenarioReference(scenarios: readonly Scenario[]): string {
  return document([
    '# Scenario reference',
    'This page lists every built-in simulation scenario with its parameters, actions, and metrics.',
    [
      '- **Parameters** configure a run. Override one with `--set name=value` (see ' +
        '[`peerlab run`](cli-reference.md#peerlab-run)). Ranges include both ends.',
      '- **Actions** change a run while it plays, for example when you click a node in the playground. A replay link ' +
        'records them along with the seed and parameters.',
      '- **Metrics** are the results of a run, listed under `measures` in JSON output. A metric is null until it ' +
        'has a value, and the unit `share` means a fraction from 0 to 1.',
    ].join('\n'),
    'To see the parameters and metrics in your terminal, run `npx peerlab scenarios <scenario>`. To update this ' +
      'page, edit the definitions in `engine/scenarios/` and run `npm run generate`.',
    '## Common actions',
    actionTable(Object.entries(nodeActions)),
    '## Index',
    'Scenarios appear in the order of the course, so related ones are next to each other.',
    table(
      ['Scenario', 'What it shows'],
      scenarios.map(({ id, summary }) => [headingLink(code(id), id), text(summary)]),
    ),
    ...scenarios.flatMap(scenarioSections),
  ])
}

function scenarioSections({ id, title, summary, parameters, actions, measures }: Scenario): string[] {
  const common = Object.entries(nodeActions).flatMap(([name, action]) => (actions[name] === action ? [name] : []))
  return [
    `## ${id}`,
    `**${text(title)}**`,
    text(summary),
    codeBlock('sh', `npx peerlab run ${id} --seed 7`),
    table(
      ['Parameter', 'Description', 'Type', 'Range', 'Default', 'Unit'],
      Object.entries(parameters).map(([name, parameter]) => [
        code(name),
        text(parameter.description ?? parameter.label),
        parameter.type,
        rangeOf(parameter),
        defaultOf(parameter),
        text(unitOf(parameter)),
      ]),
    ),
    actionTable(Object.entries(actions).filter(([name]) => !common.includes(name))),
    common.length === 0 ? '' : `[Common actions](#common-actions): ${common.map(code).join(', ')}`,
    table(
      ['Metric', 'Description', 'Unit'],
      measures.map(({ name, label, unit }) => [code(name), text(label), text(unit)]),
    ),
  ]
}

function actionTable(actions: readonly (readonly [name: string, action: Action])[]): string {
  return table(
    ['Action', 'Description', 'Arguments'],
    actions.map(([name, action]) => [
      code(name),
      text(action.label),
      Object.keys(action.parameters).map(code).join(', '),
    ]),
  )
}

function rangeOf(parameter: Parameter): string {
  switch (parameter.type) {
    case 'integer':
    case 'number':
      return `${parameter.min} to ${parameter.max}`
    case 'choice':
      return parameter.options.map(code).join(', ')
    case 'boolean':
      return '`true`, `false`'
    case 'data':
      return 'any JSON value'
  }
}

function defaultOf(parameter: Parameter): string {
  return code(formatParameter(parameter, parameter.default))
}

function unitOf(parameter: Parameter): string {
  return 'unit' in parameter ? (parameter.unit ?? '') : ''
}

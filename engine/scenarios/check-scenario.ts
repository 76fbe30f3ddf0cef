import { describe } from '../core/errors.ts'
import type { Scenario, World } from './define-scenario.ts'
import { allowed, isAllowed, type Parameter } from './parameters.ts'

/** A scenario is not written as it must be. */
export class ScenarioProblem extends RangeError {
  override readonly name = 'ScenarioProblem'
  /** Where in the definition: `['parameters', 'size']`. */
  readonly path: readonly string[]

  constructor(message: string, path: readonly string[]) {
    super(message)
    this.path = path
  }
}

const tones = ['idle', 'a', 'b', 'c', 'd', 'dead']

/** A link has these beside the parameters. */
const namesInLinks = ['seed', 'lab', 'at', 'fingerprint', 'version', 'code', 'do']

const checked = new WeakSet<object>()

/**
 * Gives a scenario back if players, links and commands can show it. TypeScript finds most mistakes, but not everybody runs it.
 * Throws a {@link ScenarioProblem} that names the first one.
 */
export function checkScenario(value: unknown): Scenario {
  if (typeof value !== 'object' || value === null || typeof (value as Partial<Scenario>).create !== 'function')
    throw new ScenarioProblem(`this is ${describe(value)}, not a scenario; make one with defineScenario({ … })`, [])
  if (checked.has(value)) return value as Scenario
  const scenario = value as Scenario
  const { id, parameters, states, measures } = scenario
  if (!/^[a-z][a-z\d]*(?:-[a-z\d]+)*$/.test(id))
    throw new ScenarioProblem(`the scenario's id is ${describe(id)}; it must be like "ring" or "two-rings"`, ['id'])
  checkTexts(scenario, ['title', 'summary'], `${id}`, [])
  for (const [name, parameter] of Object.entries(parameters ?? {})) checkParameter(id, name, parameter)
  for (const [list, items, texts] of [
    ['states', states, ['id', 'label', 'tone']],
    ['measures', measures, ['name', 'unit', 'label']],
  ] as const) {
    if (!Array.isArray(items) || items.length === 0)
      throw new ScenarioProblem(`${id} has no ${list}; it needs one at least`, [list])
    for (const item of items as readonly object[]) checkTexts(item, texts, `one of the ${list} of ${id}`, [list])
  }
  const odd = states.find(({ tone }) => !tones.includes(tone))
  if (odd !== undefined)
    throw new ScenarioProblem(
      `${id}: the tone of the state ${odd.id} is ${describe(odd.tone)}; it must be one of ${tones.join(', ')}`,
      ['states', 'tone'],
    )
  checkWatched(scenario)
  checkPresentation(scenario)
  checked.add(value)
  return scenario
}

/** The same of what its `create` has returned. */
export function checkWorld({ id }: Scenario, world: World): World {
  if ((world as World | undefined)?.simulation !== undefined) return world
  const wayOut = 'end it with return worldOf(simulation, …)'
  throw new ScenarioProblem(`${id}: create returned ${describe(world)}; ${wayOut}`, ['create'])
}

function checkTexts(object: object, names: readonly string[], owner: string, path: readonly string[]): void {
  for (const name of names) {
    const text = (object as { readonly [name: string]: unknown })[name]
    if (typeof text !== 'string' || text === '')
      throw new ScenarioProblem(`${owner} has no ${name}; write ${name}: '…'`, path)
  }
}

function checkParameter(id: string, name: string, parameter: Parameter): void {
  const fail = (problem: string): never => {
    throw new ScenarioProblem(`${id}: the parameter ${name} ${problem}`, ['parameters', name])
  }
  if (namesInLinks.includes(name)) fail('has a name that links need for themselves; choose a different one')
  if (!/^[a-z][\w-]*$/i.test(name)) fail('must have a name of letters, digits and hyphens')
  const { type, label } = parameter ?? {}
  const example = `for example { type: 'integer', min: 1, max: 100, default: 10, label: '${name}' }`
  if (!['integer', 'number', 'boolean', 'choice', 'data'].includes(type)) fail(`has no type; write ${example}`)
  if (typeof label !== 'string') fail(`has no label; write ${example}`)
  if (parameter.type === 'integer' || parameter.type === 'number') {
    for (const end of ['min', 'max'] as const)
      if (typeof parameter[end] !== 'number' || Number.isNaN(parameter[end])) fail(`has no ${end}; write ${example}`)
  }
  if (parameter.type === 'choice' && !(Array.isArray(parameter.options) && parameter.options.length > 0))
    fail(`has no options; write options: ['one', 'other']`)
  if (!isAllowed(parameter, parameter.default))
    fail(`has the default ${describe(parameter.default)}; it must be ${allowed(parameter)}`)
}

function checkWatched({ id, watched = [] }: Scenario): void {
  const fail = (problem: string): never => {
    const fix = "List node indexes or 'overview', for example: watched: [0, 'overview']"
    throw new ScenarioProblem(`${id}: watched ${problem}.\n${fix}`, ['watched'])
  }
  if (!Array.isArray(watched)) fail(`is ${describe(watched)}, not an array`)
  for (const entry of watched)
    if (entry !== 'overview' && !(Number.isInteger(entry) && entry >= 0)) fail(`contains ${describe(entry)}`)
}

function checkPresentation({ id, presentation, measures, parameters, actions }: Scenario): void {
  const names = { measure: measures.map(({ name }) => name), parameter: Object.keys(parameters ?? {}) }
  const { headline, costs, controls, click, doubleClick } = presentation
  const wanted = [
    ...[headline, ...costs].map((name) => ['measure', name, names.measure] as const),
    ...controls.map((name) => ['parameter', name, names.parameter] as const),
    ...[click, doubleClick].map((name) => ['action', name, Object.keys(actions)] as const),
  ]
  for (const [kind, name, known] of wanted) {
    if (known.includes(name)) continue
    throw new ScenarioProblem(
      `${id}: presentation names the ${kind} ${describe(name)}; there is ${known.join(', ') || 'none'}`,
      ['presentation'],
    )
  }
}

import { describe } from '../core/validation.ts'
import type { Scenario, World } from './define-scenario.ts'
import { allowed, isAllowed, type Parameter } from './parameters.ts'

/** Thrown for an invalid scenario definition. */
export class ScenarioProblem extends RangeError {
  override readonly name = 'ScenarioProblem'
  /** The path to the invalid field, such as `['parameters', 'size']`. */
  readonly path: readonly string[]

  constructor(message: string, path: readonly string[]) {
    super(message)
    this.path = path
  }
}

const tones = ['good', 'bad', 'second', 'special', 'idle', 'dead']
const toneAliases = ['a', 'b', 'c', 'd']

/** Run links reserve these field names, so scenario parameters can't use them. */
const reservedLinkFields = ['seed', 'lab', 'at', 'fingerprint', 'version', 'code', 'do']

const checked = new WeakSet<object>()

/**
 * Validates a scenario definition and returns it. TypeScript catches most of these mistakes, but scenario files can run
 * without a type check. Throws a {@link ScenarioProblem} for the first problem found.
 */
export function checkScenario(value: unknown): Scenario {
  if (typeof value !== 'object' || value === null || typeof (value as Partial<Scenario>).create !== 'function')
    throw new ScenarioProblem(`${describe(value)} is not a scenario; create one with defineScenario({ … })`, [])
  if (checked.has(value)) return value as Scenario
  const scenario = value as Scenario
  const { id, parameters, states, measures } = scenario
  if (!/^[a-z][a-z\d]*(?:-[a-z\d]+)*$/.test(id))
    throw new ScenarioProblem(`invalid scenario id ${describe(id)}; use kebab-case, such as "ring" or "two-rings"`, [
      'id',
    ])
  checkRequiredStrings(scenario, ['title', 'summary'], `${id}`, [])
  for (const [name, parameter] of Object.entries(parameters ?? {})) checkParameter(id, name, parameter)
  for (const [list, items, texts] of [
    ['states', states, ['id', 'label', 'tone']],
    ['measures', measures, ['name', 'unit', 'label']],
  ] as const) {
    if (!Array.isArray(items) || items.length === 0)
      throw new ScenarioProblem(`${id} has no ${list}; define at least one`, [list])
    for (const item of items as readonly object[])
      checkRequiredStrings(item, texts, `an entry in the ${list} of ${id}`, [list])
  }
  const invalidState = states.find(({ tone }) => !tones.includes(tone) && !toneAliases.includes(tone))
  if (invalidState !== undefined)
    throw new ScenarioProblem(
      `${id}: the state ${invalidState.id} has an invalid tone ${describe(invalidState.tone)}; it must be one of ${tones.join(', ')}`,
      ['states', 'tone'],
    )
  checkWatched(scenario)
  checkPresentation(scenario)
  checked.add(value)
  return scenario
}

/** Validates the value returned by a scenario's `create` function. */
export function checkWorld({ id }: Scenario, world: World): World {
  if ((world as World | undefined)?.simulation !== undefined) return world
  const fix = 'it must end with return worldOf(simulation, …)'
  throw new ScenarioProblem(`${id}: create returned ${describe(world)}; ${fix}`, ['create'])
}

function checkRequiredStrings(object: object, names: readonly string[], owner: string, path: readonly string[]): void {
  for (const name of names) {
    const text = (object as { readonly [name: string]: unknown })[name]
    if (typeof text !== 'string' || text === '')
      throw new ScenarioProblem(`${owner} has no ${name}; add ${name}: '…'`, path)
  }
}

function checkParameter(id: string, name: string, parameter: Parameter): void {
  const fail = (problem: string): never => {
    throw new ScenarioProblem(`${id}: the parameter ${name} ${problem}`, ['parameters', name])
  }
  if (reservedLinkFields.includes(name)) fail("has a name that's reserved for run links; choose a different name")
  if (!/^[a-z][\w-]*$/i.test(name))
    fail('must have a name that starts with a letter and contains only letters, digits, hyphens, and underscores')
  const { type, label } = parameter ?? {}
  const example = `a complete definition looks like { type: 'integer', min: 1, max: 100, default: 10, label: '${name}' }`
  if (!['integer', 'number', 'boolean', 'choice', 'data'].includes(type)) fail(`has no type; ${example}`)
  if (typeof label !== 'string') fail(`has no label; ${example}`)
  if (parameter.type === 'integer' || parameter.type === 'number') {
    for (const bound of ['min', 'max'] as const)
      if (typeof parameter[bound] !== 'number' || Number.isNaN(parameter[bound])) fail(`has no ${bound}; ${example}`)
  }
  if (parameter.type === 'choice' && !(Array.isArray(parameter.options) && parameter.options.length > 0))
    fail(`has no options; add a list, such as options: ['one', 'other']`)
  if (!isAllowed(parameter, parameter.default))
    fail(`has an invalid default ${describe(parameter.default)}; it must be ${allowed(parameter)}`)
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
  const references = [
    ...[headline, ...costs].map((name) => ['measure', name, names.measure] as const),
    ...controls.map((name) => ['parameter', name, names.parameter] as const),
    ...[click, doubleClick]
      .filter((name) => name !== '')
      .map((name) => ['action', name, Object.keys(actions)] as const),
  ]
  for (const [kind, name, known] of references) {
    if (known.includes(name)) continue
    throw new ScenarioProblem(
      `${id}: presentation refers to an unknown ${kind} ${describe(name)}; available: ${known.join(', ') || 'none'}`,
      ['presentation'],
    )
  }
}

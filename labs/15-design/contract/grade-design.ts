import { findScenario, readLink, Run, toLink, type RunSpec } from '@peerlab/engine'
import {
  brokenRule,
  failedCall,
  ms,
  publicDraw,
  show,
  toFinding,
  type Finding,
  type Measurement,
  type Outcome,
  type StateFigure,
  type Subject,
  type SubjectFactory,
  type RuleFacts,
} from '@peerlab/engine/judging'
import { Arrivals } from './arrivals.ts'
import { briefs, type Bound, type Brief } from './briefs.ts'

/**
 * Far more events than any good design needs. We limit events instead of time so that grades don't depend on the
 * machine.
 */
export const maxEvents = 150_000

const allowedDesign = 'design() returns a link to a run that the brief allows'

/** Thrown if a design is missing, is invalid, or can't be run to completion. */
export class NoDesign extends Error {
  readonly finding: Omit<Finding, 'spec'>

  constructor(message: string, finding: Omit<Finding, 'spec'>) {
    super(message)
    this.finding = finding
  }
}

function invalidDesign(rule: string, facts: RuleFacts, flags?: Pick<Finding, 'isUnstarted'>): NoDesign {
  return new NoDesign(
    `${facts.should}, but ${facts.but}. ${facts.note ?? ''}`.trim(),
    toFinding(brokenRule(rule, facts), { property: allowedDesign, ...flags }),
  )
}

/** Runs the student's design under the brief's conditions and compares the metrics with its limits. */
export async function gradeDesign(brief: Brief, seeds: readonly number[], subject: SubjectFactory): Promise<Outcome> {
  const specs = seeds.map((seed) => startOf(brief, seed))
  try {
    const code = await subject()
    return checkLimits(
      brief,
      seeds.map((seed) => designedRun(brief, seed, code)),
    )
  } catch (error) {
    if (!(error instanceof NoDesign)) throw error
    return { finding: { ...error.finding, spec: specs[0]!, isChoice: true, call: `design('${brief.id}')` } }
  }
}

/** Measures a design exactly as the public check does. Without a design, it measures the brief's starting run. */
export function previewDesign(id: string, code: Pick<Subject, 'call'>): { measured: Measurement[]; problem?: string } {
  const brief = briefs.find((each) => each.id === id)!
  const reply = code.call('design', [id])
  const isBlank = reply.ok && reply.value === ''
  try {
    const specs = publicDraw
      .seeds(id, brief.runs)
      .map((seed) => (isBlank ? startOf(brief, seed) : designedRun(brief, seed, code)))
    return { measured: measureMeans(brief.bounds, specs) }
  } catch (error) {
    if (!(error instanceof NoDesign)) throw error
    return { measured: [], problem: error.message }
  }
}

/** Returns the brief's starting run, with every free parameter at its default. */
export function startOf({ scenario, given, events }: Brief, seed: number): RunSpec {
  return { scenario, seed, parameters: given, actions: events }
}

/** Combines the student's parameters with the brief's conditions. Throws {@link NoDesign} if the design is invalid. */
export function designedRun(brief: Brief, seed: number, code: Pick<Subject, 'call'>): RunSpec {
  const start = startOf(brief, seed)
  return { ...start, parameters: { ...chosenParameters(brief, code), ...start.parameters } }
}

/** Returns a link to the brief's starting run, omitting parameters that have their default values. */
export function startLink(brief: Brief): string {
  const { scenario, given } = brief
  const { parameters } = findScenario(scenario)
  const nonDefaults = Object.entries(given).filter(([name, value]) => parameters[name]!.default !== value)
  return toLink({ ...startOf(brief, 1), parameters: Object.fromEntries(nonDefaults) })
}

/** Extracts the free parameters from the student's link. */
function chosenParameters(brief: Brief, code: Pick<Subject, 'call'>): { readonly [parameter: string]: unknown } {
  const { id, scenario, given, free } = brief
  const wanted = `a link to a run of the ${scenario} scenario`
  const reply = code.call('design', [id])
  if (!reply.ok) {
    throw new NoDesign(
      reply.error.message,
      failedCall('design', reply.error, { property: allowedDesign, expected: wanted }),
    )
  }
  const should = `design('${id}') should return ${wanted}`
  const note = `Start from ${startLink(brief)}`
  if (typeof reply.value !== 'string' || reply.value.trim() === '') {
    const isEmpty = typeof reply.value === 'string'
    const facts = isEmpty
      ? { should: 'Each brief should have a design', but: `${id} isn't started` }
      : { should, but: `it returned ${show(reply.value)}` }
    throw invalidDesign('design/no-link', { ...facts, note }, isEmpty ? { isUnstarted: true } : {})
  }
  const { spec } = parseDesignLink(reply.value, should)
  if (spec.scenario !== scenario)
    throw invalidDesign('design/scenario', { should, but: `the link is for the ${spec.scenario} scenario` })
  const chosen = Object.entries(spec.parameters ?? {})
  const changed = chosen.find(([name, value]) => !free.includes(name) && name in given && given[name] !== value)
  if (changed !== undefined) {
    const [name, value] = changed
    throw invalidDesign('design/fixed-parameter', {
      should: `The design should keep ${name}=${String(given[name])}, as in the brief`,
      but: `the link sets ${name}=${String(value)}`,
      note: `You can only change ${free.join(', ')}.`,
    })
  }
  return Object.fromEntries(chosen.filter(([name]) => free.includes(name)))
}

function parseDesignLink(link: string, should: string): ReturnType<typeof readLink> {
  try {
    return readLink(link)
  } catch (error) {
    throw invalidDesign('design/invalid-link', {
      should,
      but: "its result isn't a valid link",
      note: error instanceof Error ? error.message : String(error),
    })
  }
}

function measureMeans(bounds: readonly Bound[], specs: readonly RunSpec[]): Measurement[] {
  const results = specs.map((spec) => measure(spec, bounds))
  return bounds.map(({ name, most }, i): Measurement => {
    const sum = results.reduce((total, values) => total + values[i]!, 0)
    return { name, value: sum / results.length, limit: most }
  })
}

function checkLimits({ id, bounds }: Brief, specs: readonly RunSpec[]): Outcome {
  const measured = measureMeans(bounds, specs)
  const exceeded = measured.filter(({ value, limit }) => value > limit)
  if (exceeded.length === 0) return { measured }
  const first = exceeded[0]!
  const values = measured.map(
    ({ name, value, limit }) =>
      `${name}: ${formatValue(value, limit)} (${value > limit ? `limit ${limit}` : 'within the limit'})`,
  )
  const found = brokenRule('design/limits', {
    should: `${first.name} should be at most ${first.limit}`,
    but: `this design has ${formatValue(first.value, first.limit)}`,
    note: `${values.join('; ')}.${specs.length > 1 ? ` Each is the mean of ${specs.length} runs.` : ''}`,
    figure: limitBars(measured),
  })
  const property = `the ${id} design stays within the limits of its brief`
  return { finding: toFinding(found, { property, spec: specs[0]!, isChoice: true }) }
}

/** The metrics have different units, so each bar shows a share of its own limit. */
function limitBars(measured: readonly Measurement[]): StateFigure {
  const longestBar = 3
  const rows = measured.map(({ name, value, limit }) => ({
    label: name,
    value: value > 0 ? Math.min(value / limit, longestBar) : 0,
    valueLabel: Number.isFinite(value) ? formatValue(value, limit) : 'none',
    ...(value > limit ? { fault: `over ${limit}` } : { choice: `within ${limit}` }),
  }))
  return { kind: 'ranking', name: 'Each metric, relative to its limit', rows }
}

function measure(spec: RunSpec, bounds: readonly Bound[]): readonly number[] {
  const arrivals = new Arrivals()
  let run: Run
  try {
    run = new Run(spec, { observe: () => [arrivals] })
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    throw invalidDesign('design/valid-parameters', {
      should: 'The design should use a valid combination of parameters',
      but: 'the scenario rejected it',
      note: error.message,
    })
  }
  if (run.finish({ maxEvents }) === 'events') {
    throw invalidDesign('design/too-many-events', {
      should: `The design should need at most ${maxEvents} events`,
      but: "the run didn't finish",
      note: `It was stopped at ${ms(run.world.simulation.now)}, after ${run.world.simulation.packets.sent} packets.`,
    })
  }
  return bounds.map((bound) => bound.measure(run, arrivals))
}

/** Rounds up a value that exceeds its limit, so that it never appears to meet it. */
export function formatValue(value: number, limit: number): string {
  if (!Number.isFinite(value)) return 'no value, because at least one run was missing deliveries'
  const round = value > limit ? Math.ceil : Math.round
  const scale = value < 100 ? 100 : 1
  return String(round(value * scale) / scale)
}

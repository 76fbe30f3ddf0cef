import type { Measure } from '../framework/define-scenario.ts'
import { incidentRunOf } from '../scenarios/incidents/define-incident.ts'
import { Run } from '../scenarios/run.ts'
import { asSentence, capitalize } from './format.ts'
import type { Evidence } from './evidence.ts'
import type { Property, Violation } from './judge.ts'

/** A bound on one of an incident's metrics. Set at least one of the three limits. */
export interface IncidentGoal {
  /** The metric's name. */
  readonly measure: string
  readonly atMost?: number
  readonly atLeast?: number
  /**
   * For a metric where lower is better: how far it may exceed the original node's result in the same run, as a
   * fraction. For example, 0.05 allows 5% more.
   */
  readonly worseByAtMost?: number
  /** A sentence that helps a student who misses the goal. The starter gets it too, so don't name the cause. */
  readonly advice?: string
}

/** Turns a goal into a property of a run under the given conditions. */
export function goalProperty(goal: IncidentGoal, conditions: string): Property {
  const { measure: name, atMost, atLeast = -Infinity, worseByAtMost, advice } = goal
  if (atMost === undefined && goal.atLeast === undefined && worseByAtMost === undefined)
    throw new RangeError(`the goal for ${name} has no limit; set atMost, atLeast, or worseByAtMost`)
  const property: Property = {
    title: conditions === 'normal' ? "normal operation doesn't get worse" : `the fleet stays healthy (${conditions})`,
    check(evidence) {
      const metric = findMetric(evidence, name)
      const value = evidence.run.world.measures()[name] ?? null
      const example = incidentRunOf(evidence.run).network.exampleOf?.(name)
      // Rounding the value and its limit away from each other keeps a near miss from looking like a pass.
      const violation = (bound: number, limit: string, round = Math.ceil) => ({
        rule: `incident-goal/${name}`,
        note: [example && asSentence(`For example, ${example}`), advice].filter(Boolean).join(' '),
        sentence: {
          should: `${capitalize(metric.label)} should be ${limit}`,
          but: `the run had ${formatValue(value, metric, round)}`,
        },
        measured: value === null ? undefined : toChart(metric, value, bound),
        expected: `${metric.label}: ${limit}${advice === undefined ? '' : `. ${advice}`}`,
        happened: `${metric.label}: ${formatValue(value, metric, round)}${example === undefined ? '' : `. For example, ${example}`}`,
      })
      if (goal.atLeast !== undefined && (value === null || value < atLeast))
        return violation(atLeast, `at least ${formatValue(atLeast, metric)}`, Math.floor)
      if (atMost !== undefined && (value === null || value > atMost))
        return violation(atMost, `at most ${formatValue(atMost, metric)}`)
      if (worseByAtMost === undefined) return undefined
      const original = originalValue(evidence, name)
      const limit = original * (1 + worseByAtMost)
      return value !== null && value <= limit
        ? undefined
        : violation(
            limit,
            `at most ${formatValue(limit, metric, Math.floor)} (the original node has ${formatValue(original, metric)})`,
          )
    },
  }
  if (atMost === undefined || atMost === 0) return property
  return {
    ...property,
    measure(evidence) {
      const { label, unit } = findMetric(evidence, name)
      const title = `${label[0]!.toUpperCase()}${label.slice(1)} (${unit}, ${conditions})`
      return { name: title, value: evidence.run.world.measures()[name]!, limit: atMost }
    },
  }
}

function toChart({ label, unit }: Measure, value: number, limit: number): Violation['measured'] {
  const [scale, symbol] = unit === 'share' ? [100, '%'] : [1, unit]
  return {
    name: capitalize(label.includes(symbol) ? label : `${label} (${symbol})`),
    value: scale * value,
    limit: scale * limit,
  }
}

function findMetric({ run: { scenario } }: Evidence, name: string): Measure {
  const metric = scenario.measures.find((each) => each.name === name)
  if (metric !== undefined) return metric
  const available = scenario.measures.map((each) => each.name).join(', ')
  throw new RangeError(`${scenario.id} has no metric "${name}"; available: ${available}`)
}

function originalValue({ spec }: Evidence, name: string): number {
  const run = new Run(spec)
  run.finish()
  return run.world.measures()[name] ?? Infinity
}

function formatValue(value: number | null, { label, unit }: Measure, round = Math.round): string {
  if (value === null) return 'no data'
  // toPrecision removes floating-point noise, which would round 1.1 up to 1.11.
  const scaled = (factor: number): number => round(Number((value * factor).toPrecision(12)))
  if (unit === 'share') return `${scaled(1000) / 10}%`
  const number = String(value < 100 ? scaled(100) / 100 : scaled(1))
  return label.split(' ').includes(unit) ? number : `${number} ${unit}`
}

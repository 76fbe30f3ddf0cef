/** Invariants that every scenario must satisfy for any parameter values. */
import { Run, scenarios, type Parameter, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { expectOnlyDeclaredOutputs } from '../../support/declared-outputs.ts'
import { sample } from '../../support/sample.ts'
import { isRepresentative, settings } from '../../support/scenario-variants.ts'

/**
 * Returns a parameter's boundary values, or all of its options. Counts and sizes in KiB are allocated before a run
 * starts, so we cap them at ten times the default.
 */
function boundaryValues(parameter: Parameter): readonly unknown[] {
  switch (parameter.type) {
    case 'integer':
    case 'number': {
      const { type, unit, min, max, default: defaultValue } = parameter
      const isAllocated = (type === 'integer' || unit === 'KiB') && defaultValue > 0
      return [min, isAllocated ? Math.min(max, 10 * defaultValue) : max]
    }
    case 'choice':
      return parameter.options
    case 'boolean':
      return [false, true]
    case 'data':
      return []
  }
}

/**
 * Starts a run with the scenario's small test settings, or with the defaults if the value conflicts with those
 * settings.
 */
function startRun(scenario: string, parameters: NonNullable<RunSpec['parameters']>): Run {
  try {
    return new Run({ scenario, seed: 7, parameters: { ...settings[scenario], ...parameters } })
  } catch {
    return new Run({ scenario, seed: 7, parameters })
  }
}

describe.each(sample(scenarios, isRepresentative))('$id', (scenario) => {
  const { id, parameters, presentation } = scenario

  test.each(Object.entries(parameters))(
    'the scenario runs with %s at its minimum and maximum, or fails with an error that names a conflicting parameter',
    (name, parameter) => {
      for (const value of boundaryValues(parameter)) {
        if (value === parameter.default) continue
        const set = `${name} = ${String(value)}`
        let run: Run
        try {
          run = startRun(id, { [name]: value })
        } catch (error) {
          // The value conflicts with another parameter, so the error must name one of the two parameters and its value.
          expect(error, set).toBeInstanceOf(RangeError)
          expect((error as Error).message, set).toMatch(new RegExp(`\\b(${Object.keys(parameters).join('|')})\\b.*\\d`))
          expect(
            presentation.controls,
            `${set}: a parameter with a slider must work across its whole range`,
          ).not.toContain(name)
          continue
        }
        // A few hundred events are enough to expose a hang.
        run.finish({ maxEvents: 300 })
        expectOnlyDeclaredOutputs(run, set)
      }
    },
  )
})

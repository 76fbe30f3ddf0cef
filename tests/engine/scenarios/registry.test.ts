/** What holds for every scenario, with any settings. */
import { Run, scenarios, type Parameter, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { expectAnnounced } from '../../support/announced.ts'
import { settings } from '../../support/scenario-variants.ts'

/**
 * The lowest and the highest value, or each option. A run has to make what is counted, or comes in KiB, before it begins: ten
 * times the default stands for more of that.
 */
function endsOf(parameter: Parameter): readonly unknown[] {
  switch (parameter.type) {
    case 'integer':
    case 'number': {
      const { type, unit, min, max, default: usual } = parameter
      const isMade = (type === 'integer' || unit === 'KiB') && usual > 0
      return [min, isMade ? Math.min(max, 10 * usual) : max]
    }
    case 'choice':
      return parameter.options
    case 'boolean':
      return [false, true]
    case 'data':
      return []
  }
}

/** In a small network where the value fits one. */
function begin(scenario: string, parameters: NonNullable<RunSpec['parameters']>): Run {
  try {
    return new Run({ scenario, seed: 7, parameters: { ...settings[scenario], ...parameters } })
  } catch {
    return new Run({ scenario, seed: 7, parameters })
  }
}

describe.each(scenarios)('$id', (scenario) => {
  const { id, parameters, presentation } = scenario

  test.each(Object.entries(parameters))(
    'runs with %s at either end, or says what it does not fit',
    (name, parameter) => {
      for (const value of endsOf(parameter)) {
        if (value === parameter.default) continue
        const set = `${name} = ${String(value)}`
        let run: Run
        try {
          run = begin(id, { [name]: value })
        } catch (error) {
          // It needs another parameter to be moved as well: the message names one of them and its value.
          expect(error, set).toBeInstanceOf(RangeError)
          const named = /([\w-]+) (?:is )?([\d.]+)/.exec((error as Error).message)
          expect(Object.keys(parameters), `${set}: ${(error as Error).message}`).toContain(named?.[1])
          expect(presentation.controls, `${set}: a stage has a slider for it`).not.toContain(name)
          continue
        }
        // A run that hangs is one that makes no end of these.
        run.finish({ maxEvents: 300 })
        expectAnnounced(run, set)
      }
    },
  )
})

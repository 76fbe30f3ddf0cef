/**
 * Many scenarios show a formula's prediction next to a metric. This test compares each prediction with the mean over
 * many runs, using the default parameters plus any values that the formula assumes.
 */
import { scenarios, type Measure, type Scenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { finished } from '../../support/scenario-runs.ts'
import { summarize } from '../../support/statistics.ts'

/** The relative error allowed in addition to three standard errors. */
const tolerance = 0.05
const seeds = Array.from({ length: 24 }, (_, seed) => seed)

const formulasOf = ({ measures }: Scenario): Measure[] => measures.filter(({ expects }) => expects !== undefined)

test.each(scenarios.filter((scenario) => formulasOf(scenario).length > 0))(
  '$id: the predicted metrics match the simulated means',
  (scenario) => {
    const formulas = formulasOf(scenario)
    const runs = seeds.map((seed) =>
      finished(scenario.id, seed, Object.assign({}, ...formulas.map(({ assumes }) => assumes))).world.measures(),
    )
    for (const { name, label, expects } of formulas) {
      // Skip runs where the metric is null, for example because no purchase took place.
      const pairs = runs.flatMap(({ [expects!]: measured, [name]: expected }) =>
        typeof measured === 'number' && typeof expected === 'number' ? [{ measured, expected }] : [],
      )
      expect(pairs.length, `runs with ${expects}`).toBeGreaterThan(runs.length / 2)
      const { mean, standardError } = summarize(pairs.map(({ measured }) => measured))
      const { mean: formula } = summarize(pairs.map(({ expected }) => expected))
      const failureMessage = `the mean of ${expects} over ${pairs.length} runs is ${mean}; ${label}: ${formula}`
      expect(Math.abs(mean - formula), failureMessage).toBeLessThanOrEqual(
        tolerance * Math.abs(formula) + 3 * standardError,
      )
    }
  },
)

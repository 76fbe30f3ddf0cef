/**
 * Many scenarios show beside a measure what a formula expects of it. Here the formula is held against the mean of many runs: at
 * the scenario's defaults, or where it leaves something out, in runs without that.
 */
import { Run, scenarios, type Measure, type Scenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { summarize } from '../../support/statistics.ts'

/** The mean may be off by this share of the formula, and by 3 standard errors. */
const tolerance = 0.05
const seeds = Array.from({ length: 24 }, (_, seed) => seed)

const formulasOf = ({ measures }: Scenario): Measure[] => measures.filter(({ expects }) => expects !== undefined)

test.each(scenarios.filter((scenario) => formulasOf(scenario).length > 0))(
  '$id: what is expected is what comes out on average',
  (scenario) => {
    const formulas = formulasOf(scenario)
    const runs = seeds.map((seed) => {
      const run = new Run({
        scenario: scenario.id,
        seed,
        parameters: Object.assign({}, ...formulas.map(({ assumes }) => assumes)),
      })
      run.finish()
      return run.world.measures()
    })
    for (const { name, label, expects } of formulas) {
      // Null where there was nothing to measure: in some runs nobody buys anything.
      const pairs = runs.flatMap(({ [expects!]: measured, [name]: expected }) =>
        typeof measured === 'number' && typeof expected === 'number' ? [{ measured, expected }] : [],
      )
      expect(pairs.length, `runs with ${expects}`).toBeGreaterThan(runs.length / 2)
      const { mean, standardError } = summarize(pairs.map(({ measured }) => measured))
      const { mean: formula } = summarize(pairs.map(({ expected }) => expected))
      const words = `${expects} is ${mean} in the mean of ${pairs.length} runs; ${label}: ${formula}`
      expect(Math.abs(mean - formula), words).toBeLessThanOrEqual(tolerance * Math.abs(formula) + 3 * standardError)
    }
  },
)

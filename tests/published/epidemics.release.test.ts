/**
 * Continuous-time epidemics. Contacts happen at exponentially distributed intervals, as the differential equations
 * assume.
 */
import { Run } from '@peerlab/engine'
import { logistic, logisticTime, Spread } from '@peerlab/engine/measures'
import { test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectAtMost, expectPublished, seeds } from './results.ts'

const size = 10_000
const baseParameters = {
  size,
  topology: 'complete',
  style: 'rumor',
  fanout: 1,
  timing: 'poisson',
  period: 1000,
  latency: 0,
}

// Demers et al. 1987, section 1.4: if a node stops with probability 1/k, the residue solves s = e^(-(k+1)(1-s)).
const residues = [0.2032, 0.0595, 0.0198, 0.00698, 0.00252]

for (const [i, residue] of residues.entries()) {
  const k = i + 1
  test(`a stop probability of 1/${k} leaves a fraction ${residue} of the nodes uninformed (Demers 1987)`, () => {
    const measured = seeds(100, 4).map(
      (seed) => finished('gossip', seed, { ...baseParameters, stop: 'coin-feedback', k }).world.measures()['residue']!,
    )
    expectPublished(
      {
        quantity: `SIR in continuous time: residue, k = ${k}`,
        source: 'Demers et al. 1987, section 1.4',
        published: residue,
        tolerance: 0.03 * residue,
      },
      measured,
    )
  })
}

test('gossip coverage stays within 0.02 of the logistic curve once the curves are aligned in time', () => {
  const largestGaps = seeds(20, 3).map((seed) => {
    const spread = new Spread(size)
    const run = new Run(
      { scenario: 'gossip', seed, parameters: { ...baseParameters, stop: 'never' } },
      { observe: () => [spread] },
    )
    run.finish()
    const times = Float64Array.from(spread.latest!.times).sort()
    const rate = 1 / baseParameters.period
    // The first few infections take a highly variable time, so we align the curves at 50% coverage.
    const shift = times[size / 2]! - logisticTime(1 / size, rate, 0.5)
    const gaps = times.map((time, rank) => Math.abs((rank + 1) / size - logistic(1 / size, rate, time - shift)))
    return Math.max(...gaps)
  })
  const quantity = 'SI curve: maximum deviation from 1 / (1 + (1/i₀ - 1) e^-βt), n = 10000'
  expectAtMost({ quantity, source: 'logistic equation', bound: 0.02 }, largestGaps)
})

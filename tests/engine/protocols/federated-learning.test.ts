/** A model that many devices train: what its average is worth, and what one liar can do to it. */
import { deriveStream, ln, Run, type RunSpec } from '@peerlab/engine'
import { aggregate, classify, drawWeights, train, type Example, type Weights } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'

const usual = { size: 21, rounds: 20, liars: 0, liesFrom: 11 }
const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('federated-learning', 1, { ...usual, ...parameters }, actions)

test('a step of training goes down the gradient of the cross entropy', () => {
  const weights = drawWeights(deriveStream(1, 'weights'))
  const example: Example = { x: 0.7, y: -0.4, label: 1 }
  const loss = (of: Weights): number => -ln(classify(of, example.x, example.y))
  const trained = train(weights, [example], { epochs: 1, rate: 1 }, deriveStream(1, 'order'))
  const delta = 1e-5
  for (const [i, weight] of weights.entries()) {
    const slope = (loss(weights.with(i, weight + delta)) - loss(weights.with(i, weight - delta))) / (2 * delta)
    expect(weight - trained[i]!).toBeCloseTo(slope, 8)
  }
})

test('the median keeps each weight among those of the honest, whatever a minority sends; the mean does not', () => {
  const models = [
    [1, 5],
    [2, 6],
    [3, 7],
    [1e9, -1e9],
    [1e9, -1e9],
  ] as const
  expect(aggregate(models, 'median')).toEqual([3, 5])
  expect(aggregate(models, 'mean')[0]).toBeGreaterThan(1e8)
  expect(aggregate(models.slice(0, 2), 'median')).toEqual([1.5, 5.5])
})

test('together the devices learn what none of them can learn from data of one class', () => {
  const run = runWith({ skew: 1 })
  expect(measured(run, 'alone')).toBeCloseTo(0.5, 1)
  expect(measured(run, 'accuracy')).toBeGreaterThan(0.8)
})

test('one liar writes the mean of all, and the median does not notice it', () => {
  expect(measured(runWith(), 'accuracy')).toBeGreaterThan(0.95)
  expect(measured(runWith({ liars: 1 }), 'accuracy')).toBeLessThan(0.4)
  expect(measured(runWith({ liars: 1, rule: 'median' }), 'accuracy')).toBeGreaterThan(0.95)
})

test('a device that somebody has taken over can be won back', () => {
  const turns = act(10_500, 'turn', { node: 7 })
  const taken = runWith({}, [turns])
  expect(taken.world.state(7)).toBe('liar')
  expect(measured(taken, 'accuracy')).toBeLessThan(0.4)
  const back = runWith({ rounds: 40 }, [turns, act(13_500, 'turn', { node: 7 })])
  expect(measured(back, 'accuracy')).toBeGreaterThan(0.8)
})

test('updates that are malformed, of another round or from no device of this one change nothing', () => {
  const weights = Array.from({ length: 33 }, () => 1e6)
  const run = new Run({ scenario: 'federated-learning', seed: 1, parameters: { ...usual, participation: 0.5 } })
  const reports: string[] = []
  run.session.simulation.observe({ onReport: (_time, _node, event) => void (event !== 'round' && reports.push(event)) })
  run.finish({ until: 2900 })
  const model = { type: 'update', round: 3, weights }
  const noise = [
    { weights: weights.slice(1) },
    { weights: [...weights.slice(1), null] },
    { round: 0 },
    { round: 2 },
    { weights: weights.map(() => 1e308) },
  ]
  for (const fields of noise) run.perform('inject', { from: 3, to: 0, message: { ...model, ...fields } })
  run.perform('inject', { from: 0, to: 0, message: model })
  run.finish()
  expect(reports.sort()).toEqual(['late', 'late', 'malformed', 'malformed', 'malformed', 'malformed'])
  expect(measured(run, 'accuracy')).toBeGreaterThan(0.95)
})

test('a slow device is left behind, and nobody waits for one that is down', () => {
  const run = runWith({ training: 1200 }, [act(500, 'crash', { node: 4 })])
  expect(measured(run, 'rounds')).toBe(20)
  expect(measured(run, 'accuracy')).toBeGreaterThan(0.9)
})

test('more liars than devices, and a liar that aggregates, are refused in words', () => {
  expect(() => runWith({ liars: 21 })).toThrow('liars is 21; there are 20 devices')
  expect(() => runWith({}, [act(5, 'turn', { node: 0 })])).toThrow('node 0 is the aggregator')
})

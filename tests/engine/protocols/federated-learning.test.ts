/** Tests federated training, aggregation, and model poisoning. */
import { deriveStream, ln, Run, type RunSpec } from '@peerlab/engine'
import { aggregate, classify, drawWeights, train, type Example, type Weights } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'
import { recordEvents } from '../../support/reports.ts'

const defaults = { size: 21, rounds: 20, liars: 0, liesFrom: 11 }
const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('federated-learning', 1, { ...defaults, ...parameters }, actions)

test('a training step follows the numerical gradient of the cross-entropy loss', () => {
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

test("the median stays within the honest range when a minority sends outliers, but the mean doesn't", () => {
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

test('accuracy recovers after a malicious device becomes honest again', () => {
  const toggle = act(10_500, 'turn', { node: 7 })
  const poisoned = runWith({}, [toggle])
  expect(poisoned.world.state(7)).toBe('liar')
  expect(measured(poisoned, 'accuracy')).toBeLessThan(0.4)
  const recovered = runWith({ rounds: 40 }, [toggle, act(13_500, 'turn', { node: 7 })])
  expect(measured(recovered, 'accuracy')).toBeGreaterThan(0.8)
})

test("ignores updates that are malformed, stale, or from a node that wasn't selected", () => {
  const weights = Array.from({ length: 33 }, () => 1e6)
  const run = new Run({ scenario: 'federated-learning', seed: 1, parameters: { ...defaults, participation: 0.5 } })
  const events = recordEvents(run.session.simulation)
  run.finish({ until: 2900 })
  const model = { type: 'update', round: 3, weights }
  const invalidFields = [
    { weights: weights.slice(1) },
    { weights: [...weights.slice(1), null] },
    { round: 0 },
    { round: 2 },
    { weights: weights.map(() => 1e308) },
  ]
  for (const fields of invalidFields) run.perform('inject', { from: 3, to: 0, message: { ...model, ...fields } })
  run.perform('inject', { from: 0, to: 0, message: model })
  run.finish()
  expect(events.filter((event) => event !== 'round').sort()).toEqual([
    'late',
    'late',
    'malformed',
    'malformed',
    'malformed',
    'malformed',
  ])
  expect(measured(run, 'accuracy')).toBeGreaterThan(0.95)
})

test('rounds finish on time when devices are slow or have crashed', () => {
  const run = runWith({ training: 1200 }, [act(500, 'crash', { node: 4 })])
  expect(measured(run, 'rounds')).toBe(20)
  expect(measured(run, 'accuracy')).toBeGreaterThan(0.9)
})

test('rejects more attackers than devices, and refuses to make the aggregator malicious', () => {
  expect(() => runWith({ liars: 21 })).toThrow(
    'Too many malicious devices (liars=21). The network has only 20 devices.',
  )
  expect(() => runWith({}, [act(5, 'turn', { node: 0 })])).toThrow('node 0, which is the aggregator')
})

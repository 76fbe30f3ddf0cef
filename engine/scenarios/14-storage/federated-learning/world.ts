import type { Address } from '../../../core/address.ts'
import { normal } from '../../../core/distributions.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { deriveStream, type Random } from '../../../core/random.ts'
import { mean } from '../../../core/statistics.ts'
import type { Millis } from '../../../core/time.ts'
import { star } from '../../../core/topologies.ts'
import { Aggregator } from '../../../protocols/federated-learning/aggregator.ts'
import {
  classify,
  drawWeights,
  train,
  type Example,
  type Weights,
} from '../../../protocols/federated-learning/classifier.ts'
import { Learner, type LearnerOptions } from '../../../protocols/federated-learning/learner.ts'
import { isFederatedMessage } from '../../../protocols/federated-learning/messages.ts'
import { ModelPoisoner } from '../../../protocols/federated-learning/model-poisoner.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { thinned } from '../../shared/thinned.ts'
import { worldOf } from '../../../framework/world-of.ts'
import type { Values } from './parameters.ts'

const aggregator = 0
/** The size of the held-out test set. */
const testPoints = 500
/** As a baseline, this many devices also train a model on their own data alone. */
const baselineDevices = 5
/** The view shows the data and updates of this many devices. Malicious devices come first, so they're included. */
const shownDevices = 16

/** A version of the model and the time when it was produced. */
export type ModelStep = { readonly time: Millis; readonly weights: Weights }
/** Points with their class labels (0 or 1). */
export type LabeledPoints = readonly (readonly [x: number, y: number, label: number])[]

/** The global model after each round, plus the data and updates of the first few devices. */
export type LearningHistory = {
  readonly test: LabeledPoints
  readonly models: readonly ModelStep[]
  readonly devices: readonly { readonly examples: LabeledPoints; readonly updates: readonly ModelStep[] }[]
}

export function federatedLearningWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, rule, epochs, rate, participation, period, latency } = values
  if (values.liars >= size)
    throw new RangeError(
      `Too many malicious devices (liars=${values.liars}). The network has only ${size - 1} devices.`,
    )
  const data = Array.from({ length: size }, (_, node) => (node === aggregator ? [] : examplesOf(values, node, seed)))
  // Training speed varies from device to device.
  const speeds = deriveStream(seed, 'speeds')
  const durations = Array.from({ length: size }, () => values.training * (0.5 + speeds.next()))
  const firstModel = drawWeights(deriveStream(seed, 'first model'))
  const poisoners = new Set<number>()
  const learners: Learner[] = []
  let server: Aggregator | undefined
  const simulation = simulate({
    topology: star(size),
    latency: uniformLatency(latency / 2, latency * 1.5),
    protocol(host, node) {
      if (node === aggregator) {
        server = new Aggregator(host, { weights: firstModel, rule, participation, period })
        return server
      }
      const options: LearnerOptions = {
        aggregator: aggregator as Address,
        examples: data[node]!,
        epochs,
        rate,
        duration: durations[node]!,
      }
      const devices = Math.max(1, Math.round(participation * (size - 1)))
      learners[node] = poisoners.has(node)
        ? new ModelPoisoner(host, { ...options, devices })
        : new Learner(host, options)
      return learners[node]
    },
  })

  /** Switches a device between honest and malicious, and restarts it so that the change takes effect. */
  function toggleMalicious(node: number): void {
    if (!poisoners.delete(node)) poisoners.add(node)
    if (simulation.crash(node)) simulation.restart(node)
  }
  simulation.schedule((values.liesFrom - 1) * period, 'they lie', () => {
    for (let node = 1; node <= values.liars; node++) toggleMalicious(node)
  })

  const random = deriveStream(seed, 'test')
  const test = Array.from({ length: testPoints }, (_, i) => drawExample(random, i % 2 === 0 ? 0 : 1))
  const accuracyOf = (weights: Weights): number =>
    test.filter(({ x, y, label }) => classify(weights, x, y) > 0.5 === (label === 1)).length / testPoints

  /** The initial model, followed by the global model after each round. */
  const models: ModelStep[] = []
  const alone = Array.from({ length: Math.min(baselineDevices, size - 1) }, () => firstModel)
  const accuracy: { readonly time: Millis; readonly shared: number; readonly alone: number }[] = []
  function recordRound(weights: Weights): void {
    models.push({ time: simulation.now, weights })
    const baselineAccuracy = mean(alone.map((each) => accuracyOf(each)))
    accuracy.push({ time: simulation.now, shared: accuracyOf(weights), alone: baselineAccuracy })
  }
  recordRound(firstModel)

  const updates: ModelStep[][] = Array.from({ length: Math.min(shownDevices, size - 1) }, () => [])
  let sent = 0
  simulation.observe({
    onSend(time, from, _to, message) {
      if (!isFederatedMessage(message) || message.type !== 'update') return // Peers can send arbitrary messages.
      const { weights } = message
      sent += weights.length
      updates[from - 1]?.push({ time, weights })
    },
  })

  return worldOf(simulation, 'global model', {
    hasOwnStates: true,
    actions: {
      turn({ node }) {
        if (node === aggregator)
          throw new RangeError('Can\'t run "turn" on node 0, which is the aggregator. Choose a device instead.')
        toggleMalicious(node!)
      },
    },
    on: {
      round() {
        for (const [i, weights] of alone.entries())
          alone[i] = train(weights, data[i + 1]!, values, deriveStream(seed, 'alone', i, models.length))
        recordRound(server!.weights)
      },
    },
    measures: {
      accuracy: () => accuracy.at(-1)!.shared,
      alone: () => accuracy.at(-1)!.alone,
      rounds: () => models.length - 1,
      numbers: () => sent / (size - 1),
    },
    /** One data point per round. */
    measured: (points) => thinned(accuracy, points).map(({ time, shared }) => [time, shared]),
    formula: (points) => ({
      label: 'device training alone',
      points: thinned(accuracy, points).map(({ time, alone }) => [time, alone]),
    }),
    state(node) {
      if (node === aggregator) return 'aggregator'
      if (poisoners.has(node)) return 'liar'
      return learners[node]?.isTraining === true ? 'training' : 'waiting'
    },
    inspect: (node) => ({
      points: data[node]!.length,
      ofSecondClass: data[node]!.filter(({ label }) => label === 1).length,
    }),
    history: (): LearningHistory => ({
      test: test.slice(0, 200).map(compactExample),
      models: models.map(compactStep),
      devices: updates.map((steps, i) => ({
        examples: data[i + 1]!.slice(0, 50).map(compactExample),
        updates: steps.map(compactStep),
      })),
    }),
    isOver: () => models.length > values.rounds,
  })
}

/** Odd-numbered devices are skewed toward class 1, and even-numbered ones toward class 0. */
function examplesOf({ examples, skew }: Values, node: number, seed: number): readonly Example[] {
  const random = deriveStream(seed, 'data', node)
  const classOneShare = 0.5 + (node % 2 === 1 ? skew : -skew) / 2
  return Array.from({ length: examples }, () => drawExample(random, random.chance(classOneShare) ? 1 : 0))
}

function compactExample({ x, y, label }: Example): LabeledPoints[number] {
  return [rounded(x), rounded(y), label]
}

function compactStep({ time, weights }: ModelStep): ModelStep {
  return { time, weights: weights.map(rounded) }
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100
}

/** The standard deviation of the noise added to each point. The arcs have radius 1. */
const noise = 0.15

/** Samples from the "two moons" dataset: two interleaved half circles that aren't linearly separable. */
function drawExample(random: Random, label: 0 | 1): Example {
  const [along, across] = onHalfCircle(random)
  const x = label === 0 ? along - 0.5 : along + 0.5
  const y = label === 0 ? across - 0.25 : 0.25 - across
  return { x: x + noise * normal(random), y: y + noise * normal(random), label }
}

/** Uses rejection sampling, because sine and cosine aren't bit-identical across JavaScript engines. */
function onHalfCircle(random: Random): [x: number, y: number] {
  for (;;) {
    const x = 2 * random.next() - 1
    const y = random.next()
    const square = x * x + y * y
    if (square > 0.01 && square <= 1) return [x / Math.sqrt(square), y / Math.sqrt(square)]
  }
}

/** Checks that the numbers in the denial-of-service deck match the simulations. */
import { Run, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { oneLimit, patient, reflected } from '../../../slides/08-dos/predictions.ts'
import { idleTopics, runWithIdle } from '../../../slides/08-dos/figures/idle-topics.ts'
import { limits } from '../../../slides/08-dos/components/limits.ts'
import { bursts, scoreCurve } from '../../../slides/08-dos/figures/score-trial.ts'
import {
  describeNumbers,
  describeRecap,
  measureOf,
  percent,
  runOf,
  seconds,
  thousands,
} from '../../support/deck-numbers.ts'
import '../../book/08-dos.ts'

type Set = NonNullable<RunSpec['parameters']>

const flood = (parameters: Set): RunSpec => ({ scenario: 'flood', seed: 7, parameters })
const amplified = (parameters: Set = {}): RunSpec => ({ scenario: 'amplification', seed: 7, parameters })

interface Requests {
  readonly honest: { readonly asked: number; readonly served: number }
  readonly flood: { readonly asked: number; readonly served: number }
}

const floodStartMs = 4000

function requestsOf(spec: RunSpec, until?: number): Requests {
  let run = runOf(spec)
  if (until !== undefined) {
    run = new Run(spec)
    run.finish({ until })
  }
  return (run.world.inspect(0) as unknown as { readonly requests: Requests }).requests
}

/** The fraction of honest requests served during the flood. */
function servedOf(spec: RunSpec): number {
  const before = requestsOf(spec, floodStartMs).honest
  const after = requestsOf(spec).honest
  // Cap the fraction at 1, because a request that arrived before the flood may be served during the flood.
  return Math.min(1, (after.served - before.served) / (after.asked - before.asked))
}

/** Honest and flood requests served per second since the flood started. */
function workOf(spec: RunSpec): { readonly honest: number; readonly flood: number } {
  const before = requestsOf(spec, floodStartMs)
  const after = requestsOf(spec)
  const rate = (who: 'honest' | 'flood'): number => Math.round((after[who].served - before[who].served) / 10)
  return { honest: rate('honest'), flood: rate('flood') }
}

/** When the charted attacker's score reaches the threshold, in seconds after the attack starts. */
const graylistedAfter = (decay: number): number | undefined =>
  scoreCurve(bursts, decay).find(([, score]) => score <= -100)?.[0]

/** A Slowloris attack by one peer, against a server with the given per-part timeout. */
const slowloris = (pace: number, seed = 7): RunSpec => {
  const attack = { attack: 'drip', limit: 'none', flooders: 1, floodRate: 2 }
  const honest = { honestRate: 0.5, parts: 4, patience: 2000, duration: 20_000 }
  return { scenario: 'flood', seed, parameters: { ...attack, ...honest, pace } }
}

const none = flood({ limit: 'none' })
const overall = flood({ limit: 'overall' })
const spoofedRandom = flood({ limit: 'per-peer', source: 'made-up' })
const spoofedHonest = flood({ limit: 'per-peer', source: 'honest' })

/** The mean rate in kB/s, from the start of the attack to the end of the run. */
const kilobytes = (name: string, digits = 0): string => (measureOf(amplified(), name) / 6000).toFixed(digits)
const factor = (parameters: Set, name = 'factor', digits = 0): string =>
  measureOf(amplified(parameters), name).toFixed(digits)

const busiestNodeDown = (architecture: string): RunSpec => ({
  scenario: 'architectures',
  seed: 7,
  parameters: { architecture, kills: 'chosen', killed: 1, duration: 60_000 },
})

const sentences: Parameters<typeof describeNumbers>[1] = [
  [
    'slowloris',
    () => {
      const { asked, served } = requestsOf(slowloris(0)).flood
      return `The attacker starts ${asked} requests and finishes ${served || 'none'}.`
    },
  ],
  [
    'slowloris',
    () =>
      `By the end, all ${measureOf(slowloris(0), 'waiting')} slots are taken, ` +
      `and ${percent(measureOf(slowloris(0), 'served'))} of honest requests are served.`,
  ],
  [
    'slowloris',
    () => `With a deadline of 250 ms per part, ${percent(measureOf(slowloris(250), 'served'))} are served.`,
  ],
  [
    'network-vs-node',
    () =>
      `the flood hits the directory server, so ${percent(measureOf(busiestNodeDown('directory'), 'found'))} of searches succeed`,
  ],
  [
    'network-vs-node',
    () => `one of 40 equal peers, and ${percent(measureOf(busiestNodeDown('flat'), 'found'))} succeed`,
  ],
  [
    'network-vs-node',
    () => {
      const [left, right] = ['directory', 'flat'].map((architecture) =>
        Math.round(measureOf({ scenario: 'architectures', seed: 7, parameters: { architecture } }, 'perSearch')),
      )
      return `a search takes ${left} messages with a working server and ${right} among equal peers`
    },
  ],
  [
    'global-limit',
    () =>
      `the server rejects ${thousands(measureOf(overall, 'refused'))} requests ` +
      `and serves ${percent(servedOf(overall))} of the honest ones.`,
  ],
  [
    'global-limit',
    () =>
      `It drops ${thousands(measureOf(none, 'overloaded'))} requests, ` +
      `and ${percent(servedOf(none))} of the honest ones are served.`,
  ],
  [
    'global-limit',
    () => {
      const shares = Array.from({ length: 12 }, (_, i) => servedOf({ ...overall, seed: i + 1 }))
      return `between ${percent(Math.min(...shares))} and ${percent(Math.max(...shares))} of honest requests are served`
    },
  ],
  [
    'per-peer-limit',
    () => {
      const left = workOf(flood({ limit: 'overall', flooders: 1, floodRate: 600 }))
      const right = workOf(flood({ limit: 'per-peer', flooders: 1, floodRate: 600 }))
      return (
        `the shared bucket admits ${left.honest} honest requests and ${left.flood} from the flood. ` +
        `Per-peer buckets, at 4 per second each, admit ${right.honest} and ${right.flood}.`
      )
    },
  ],
  [
    'ip-spoofing',
    () =>
      `the server is tracking ${thousands(measureOf(spoofedRandom, 'accounts'))} peers instead of 23, ` +
      `and it has served ${percent(servedOf(spoofedRandom))} of honest requests.`,
  ],
  ['ip-spoofing', () => `Only ${percent(servedOf(spoofedHonest))} of honest requests are served.`],
  [
    'limit-comparison',
    () =>
      `${percent(servedOf(none))} with no limit, ${percent(servedOf(overall))} with a global limit, ` +
      `and all of them with a per-peer limit. ` +
      `Spoofing cuts that to ${percent(servedOf(spoofedRandom))} and ${percent(servedOf(spoofedHonest))}.`,
  ],
  [
    'amplification-demo',
    () =>
      `The attacker sends ${kilobytes('attackerBytes', 1)} kB per second, ` +
      `and the reflectors send ${kilobytes('victimBytes')} kB per second, or ${factor({})} times as much.`,
  ],
  ['amplification-demo', () => `turns ${kilobytes('attackerBytes')} kB/s into ${kilobytes('victimBytes')} kB/s`],
  [
    'amplification-demo',
    () =>
      `The victim's ping time rises from ${Math.round(measureOf(amplified(), 'delay', 2000))} ms before the attack ` +
      `to ${seconds(measureOf(amplified(), 'delay'))} at the end.`,
  ],
  ['address-validation', () => `The factor falls from ${factor({})} to ${factor({ proof: true }, 'factor', 1)}.`],
  [
    'address-validation',
    () => `The victim's ping time is ${factor({ proof: true }, 'delay')} ms, about the same as with no attack.`,
  ],
  [
    'score-limit',
    () => `bottom out at about −${Math.round(-Math.min(...scoreCurve(bursts, 0.5).map(([, score]) => score)))},`,
  ],
  ['score-limit', () => `the peer is graylisted after ${graylistedAfter(0.9)} s`],
  [
    'idle-topics',
    () => `Each idle topic cost them ${(-runWithIdle(idleTopics).best.terms.topics.v1.p3).toFixed(2)} points.`,
  ],
]

describeNumbers('08-dos', sentences)

describeRecap('08-dos', () => [
  [250, 0].map((pace) => percent(measureOf(slowloris(pace), 'served'))),
  [flood({ limit: 'per-peer' }), none, overall].map((spec) => percent(servedOf(spec))),
  [flood({ limit: 'per-peer' }), spoofedRandom].map((spec) => percent(servedOf(spec))),
])

describe("the deck's charts", () => {
  test.each(limits)(
    'the chart shows the simulated fraction of honest requests served for "$name"',
    ({ set, served }) => {
      expect(percent(served)).toBe(percent(servedOf(flood(set))))
    },
  )
})

test("the demo of idle topics shows the same run as the chapter's figure", () => {
  const demo = runOf({ scenario: 'gossipsub-score', seed: 3947, parameters: { dials: 3, duration: 66_000 } })
  expect(demo.world.overview()).toEqual(runWithIdle(idleTopics))
})

test("each prediction's correct answer matches the simulation", () => {
  const correctAnswer = ({ options, answer }: typeof oneLimit): string => options[answer]!
  expect(Math.round(1 / servedOf(overall))).toBe(7)
  expect(correctAnswer(oneLimit)).toBe('about one in seven')
  const reached = measureOf(amplified(), 'victimBytes') / 6000
  expect(correctAnswer(reflected)).toBe(`about ${100 * Math.round(reached / 100)} kB/s`)
  expect(graylistedAfter(0.5)).toBeUndefined()
  expect(correctAnswer(patient)).toBe('never')
})

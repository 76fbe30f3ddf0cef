/** The deck about denial of service says what its runs do. */
import { Run, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { oneLimit, patient, reflected } from '../../../slides/08-dos/predictions.ts'
import { decays } from '../../../slides/08-dos/components/decays.ts'
import { limits } from '../../../slides/08-dos/components/limits.ts'
import { traitorScore } from '../../../slides/08-dos/components/traitor.ts'
import { describeNumbers, measureOf, percent, runOf, seconds, thousands } from '../../support/deck-numbers.ts'

type Set = NonNullable<RunSpec['parameters']>

const flood = (parameters: Set): RunSpec => ({ scenario: 'flood', seed: 7, parameters })
const amplified = (parameters: Set = {}): RunSpec => ({ scenario: 'amplification', seed: 7, parameters })
const scored = (decay: number, seed = 3): RunSpec => ({
  scenario: 'peer-scoring',
  seed,
  parameters: { rests: 8, decay },
})

interface Requests {
  readonly honest: { readonly asked: number; readonly served: number }
  readonly flood: { readonly asked: number; readonly served: number }
}

/** The flood begins at 4 s. */
const began = 4000

function requestsOf(spec: RunSpec, until?: number): Requests {
  let run = runOf(spec)
  if (until !== undefined) {
    run = new Run(spec)
    run.finish({ until })
  }
  return (run.world.inspect(0) as unknown as { readonly requests: Requests }).requests
}

/** Which share of the honest requests was served while the flood went on. */
function servedOf(spec: RunSpec): number {
  const [before, after] = [requestsOf(spec, began).honest, requestsOf(spec).honest]
  // One that came before the flood may be served in it.
  return Math.min(1, (after.served - before.served) / (after.asked - before.asked))
}

/** What the server did for whom since the flood began, in requests a second. */
function workOf(spec: RunSpec): { readonly honest: number; readonly flood: number } {
  const [before, after] = [requestsOf(spec, began), requestsOf(spec)]
  const rate = (who: 'honest' | 'flood'): number => Math.round((after[who].served - before[who].served) / 10)
  return { honest: rate('honest'), flood: rate('flood') }
}

/** How many of the 21 honest peers are out at the end. */
const outOf = (decay: number): number => Math.round(21 * measureOf(scored(decay), 'wronged'))

/** When the drawn traitor's score reaches the floor, in seconds after the betrayal. */
const outAfter = (decay: number): number | undefined => traitorScore(decay, 60).find(([, score]) => score <= -100)?.[0]

/** One peer whose requests never end, at a server that gives each part so much time. */
const dripping = (pace: number, seed = 7): RunSpec => {
  const attack = { attack: 'drip', limit: 'none', flooders: 1, floodRate: 2 }
  const honest = { honestRate: 0.5, parts: 4, patience: 2000, duration: 20_000 }
  return { scenario: 'flood', seed, parameters: { ...attack, ...honest, pace } }
}

const [none, overall, perPeer] = ['none', 'overall', 'per-peer'].map((limit) => flood({ limit })) as [
  RunSpec,
  RunSpec,
  RunSpec,
]
const madeUp = flood({ limit: 'per-peer', source: 'made-up' })
const borrowed = flood({ limit: 'per-peer', source: 'honest' })

/** A measure of the scores' demo, with this decay. */
const score = (decay: number, name: string): number => measureOf(scored(decay), name)
/** Thousands of bytes a second, from when the attack begins until the run ends. */
const kilobytes = (name: string, digits = 0): string => (measureOf(amplified(), name) / 6000).toFixed(digits)
const factor = (parameters: Set, name = 'factor', digits = 0): string =>
  measureOf(amplified(parameters), name).toFixed(digits)

const struck = (architecture: string): RunSpec => ({
  scenario: 'architectures',
  seed: 7,
  parameters: { architecture, kills: 'chosen', killed: 1 },
})

const sentences: Parameters<typeof describeNumbers>[1] = [
  [
    'One slow peer',
    () => {
      const { asked, served } = requestsOf(dripping(0)).flood
      return `The drip begins ${asked} requests, fewer than the others ask, and finishes ${served || 'none'}.`
    },
  ],
  [
    'One slow peer',
    () =>
      `At the end all ${measureOf(dripping(0), 'waiting')} slots are taken, ` +
      `and ${percent(measureOf(dripping(0), 'served'))} of the honest requests are served.`,
  ],
  [
    'One slow peer',
    () => `With a deadline of 250 ms for each part, ${percent(measureOf(dripping(250), 'served'))} are served.`,
  ],
  [
    'A network is hard to overload',
    () => `this was the server with the list, and ${percent(measureOf(struck('directory'), 'found'))} is found`,
  ],
  [
    'A network is hard to overload',
    () => `one of 40 peers like all others, and ${percent(measureOf(struck('flat'), 'found'))} is found`,
  ],
  [
    'A network is hard to overload',
    () => {
      const [left, right] = ['directory', 'flat'].map((kind) => Math.round(measureOf(struck(kind), 'perSearch')))
      return `${left} messages for a search on the left, ${right} on the right`
    },
  ],
  [
    'One limit for all',
    () =>
      `${thousands(measureOf(overall, 'refused'))} requests are turned away in ten seconds, ` +
      `and of the honest ones ${percent(servedOf(overall))} are served.`,
  ],
  [
    'One limit for all',
    () =>
      `${thousands(measureOf(none, 'overloaded'))} requests are lost there, ` +
      `and ${percent(servedOf(none))} of the honest ones are served.`,
  ],
  [
    'One limit for all',
    () => {
      const shares = Array.from({ length: 12 }, (_, i) => servedOf({ ...overall, seed: i + 1 }))
      return `${percent(Math.min(...shares))} to ${percent(Math.max(...shares))} of the honest requests are served`
    },
  ],
  [
    'With one bucket per peer',
    () => {
      const [left, right] = [workOf(overall), workOf(perPeer)]
      return (
        `On the left the server does ${left.honest} honest requests a second and ${left.flood} of the flood; ` +
        `on the right ${right.honest} and ${right.flood}.`
      )
    },
  ],
  [
    'Spoofed addresses',
    () =>
      `After ten seconds the server keeps ${thousands(measureOf(madeUp, 'accounts'))} accounts instead of 23, ` +
      `and has served ${percent(servedOf(madeUp))} of the honest requests.`,
  ],
  ['Spoofed addresses', () => `${percent(servedOf(borrowed))} of the honest requests are served.`],
  [
    'Only a limit per peer',
    () =>
      `${percent(servedOf(none))} without a limit, ${percent(servedOf(overall))} with one for all, ` +
      `all of them with one for each peer, ` +
      `and ${percent(servedOf(madeUp))} and ${percent(servedOf(borrowed))} when that is deceived.`,
  ],
  [
    '6 kB per second',
    () =>
      `The attacker sends ${kilobytes('attackerBytes', 1)} kB a second, ` +
      `the servers send ${kilobytes('victimBytes')} kB to the victim: ${factor({})} times as much.`,
  ],
  [
    '6 kB per second',
    () =>
      `The answer takes ${Math.round(measureOf(amplified(), 'delay', 2000))} ms before the attack, ` +
      `and ${seconds(measureOf(amplified(), 'delay'))} at the end.`,
  ],
  ['Address validation', () => `The factor falls from ${factor({})} to ${factor({ proof: true }, 'factor', 1)}.`],
  [
    'Address validation',
    () => `The victim's peers wait ${factor({ proof: true }, 'delay')} ms, about as long as without an attack.`,
  ],
  [
    'A score that forgets',
    () => `The traitors are never out, and ${score(0.5, 'harm')} of their bad shares are let in.`,
  ],
  [
    'A score that forgets',
    () =>
      `The first traitor is out after ${seconds(score(0.9, 'caughtAfter'), 0)}, ` +
      `${score(0.9, 'harm')} bad shares are let in, and no honest peer is out.`,
  ],
  [
    'A score that forgets',
    () =>
      `Only ${score(0.99, 'harm')} bad shares are let in. But ${outOf(0.99)} of the 21 honest peers are out as well, ` +
      `and ${score(0.99, 'lost')} good shares are ignored.`,
  ],
  [
    'A score that halves',
    () => {
      const lowest = Math.min(...traitorScore(0.5, 60).map(([, score]) => score))
      return `−${Math.round(-lowest)} again and again; the dashed line falls through −100`
    },
  ],
  ['A score that halves', () => `after ${outAfter(0.9)} s the peer is ignored`],
  [
    'A score that forgets',
    () => {
      const runs = Array.from({ length: 12 }, (_, i) => measureOf(scored(0.99, i + 1), 'wronged'))
      return `With 99 % one or two honest peers are out at the end in ${runs.filter((share) => share > 0).length} of the twelve.`
    },
  ],
  ['Three beliefs', () => `One limit for all: **${percent(servedOf(overall))}** of the honest were served.`],
  ['Three beliefs', () => `**${kilobytes('attackerBytes')} kB/s** became ${kilobytes('victimBytes')}.`],
  ['Three beliefs', () => `99 % left: **${outOf(0.99)} honest peers** out, for bad luck.`],
]

describeNumbers('08-dos', sentences)

describe('in the charts of the deck', () => {
  test.each(limits)('the honest requests that are served, with $name, are those of the run', ({ set, served }) => {
    expect(percent(served)).toBe(percent(servedOf(flood(set))))
  })

  test.each(decays)('both errors of the decay $decay are those of 12 runs', ({ decay, harm, lost }) => {
    const mean = (name: string): number =>
      Array.from({ length: 12 }, (_, i) => measureOf(scored(decay, i + 1), name)).reduce((sum, each) => sum + each) / 12
    expect(Math.round(mean('harm'))).toEqual(harm)
    expect(Math.round(mean('lost'))).toEqual(lost)
  })
})

test('the drawn traitor is caught when those of the runs are', () => {
  expect(outAfter(0.5)).toBeUndefined()
  expect(Math.abs(outAfter(0.9)! - score(0.9, 'caughtAfter') / 1000)).toBeLessThan(1)
})

test('the right answers of the predictions are those of the runs', () => {
  const rightOf = ({ options, answer }: typeof oneLimit): string => options[answer]!
  expect(Math.round(1 / servedOf(overall))).toBe(7)
  expect(rightOf(oneLimit)).toBe('about one in seven')
  const reached = measureOf(amplified(), 'victimBytes') / 6000
  expect(rightOf(reflected)).toBe(`about ${100 * Math.round(reached / 100)} kB/s`)
  expect(runOf(scored(0.5)).world.measures()['caughtAfter']).toBeNull()
  expect(rightOf(patient)).toBe('never')
})

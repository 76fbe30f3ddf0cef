/** The first deck says what its runs do: each sentence with a number is made here, and looked for where it is said. */
import type { RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { file, swarmRuns } from '../../../slides/01-centralized-vs-decentralized/plans.ts'
import { chosenKills, helpingPeers, neighbor } from '../../../slides/01-centralized-vs-decentralized/predictions.ts'
import { measured } from '../../../slides/01-centralized-vs-decentralized/components/kills.ts'
import { describeNumbers, measureOf, percent, runOf } from '../../support/deck-numbers.ts'

const seeds = Array.from({ length: 12 }, (_, i) => i + 1)

const architecture = (parameters: NonNullable<RunSpec['parameters']>, seed = 7): RunSpec => ({
  scenario: 'architectures',
  seed,
  parameters,
})
const distribution = (parameters: NonNullable<RunSpec['parameters']> = {}): RunSpec => ({
  scenario: 'file-distribution',
  seed: 7,
  parameters: { ...file, ...parameters },
})
const overlay = (nearest: number, seed = 7): RunSpec => ({
  scenario: 'overlay',
  seed,
  parameters: { rumors: 1, nearest },
})

const found = (spec: RunSpec): string => percent(measureOf(spec, 'found'))
const rounded = (spec: RunSpec, name: string): number => Math.round(measureOf(spec, name))
const time = (spec: RunSpec): number => Math.round(measureOf(spec, 'time') / 1000)
const heard = (spec: RunSpec): number => Math.round(60 * measureOf(spec, 'coverage'))

/** `3 to 23 %`: the least and the most over seeds 1 to 12. */
function range(values: readonly number[], digits = 0): string {
  return `${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)}`
}
const foundOver = (kills: string): string =>
  range(seeds.map((seed) => 100 * measureOf(architecture({ kills }, seed), 'found')))

describeNumbers('01-centralized-vs-decentralized', [
  [
    'The server dies',
    () => {
      const busiest = measureOf(
        architecture({ architecture: 'directory', kills: 'chosen', killed: 1 }),
        'busiest',
        20_000,
      )
      return `about ${10 * Math.round(10 * busiest)} % of all messages go there.`
    },
  ],
  [
    'The server dies',
    () =>
      `fall to ${found(architecture({ architecture: 'directory', kills: 'chosen', killed: 1 }))}. Say: "All 39 are still there.`,
  ],
  [
    'A search costs 128',
    () =>
      `# Asking all costs ${rounded(architecture({ architecture: 'flat', duration: 24_000 }), 'perSearch')} messages, a good name `,
  ],
  [
    'A search costs 128',
    () =>
      `whose numbers are close to the thing's name: ${rounded(architecture({ architecture: 'structured', duration: 24_000 }), 'perSearch')} messages.`,
  ],
  [
    'Random kills miss',
    () => {
      const [random, chosen] = ['random', 'chosen'].map((kills) => found(architecture({ kills })))
      return `${random} of the searches still succeed. Right: the three busiest were supernodes. ${chosen} succeed.`
    },
  ],
  [
    'Random kills miss',
    () =>
      `three kills by chance leave ${foundOver('random')} % of the searches, three chosen ones leave ${foundOver('chosen')} %.`,
  ],
  [
    'Random kills miss',
    () => `With 12 instead of 4, three chosen kills leave ${found(architecture({ supernodes: 12, kills: 'chosen' }))}.`,
  ],
  ['Without special', () => `cheapest, ${rounded(architecture({ architecture: 'directory' }), 'perSearch')} messages`],
  [
    'Each new peer',
    () =>
      `All 30 have the file after ${time(distribution())} s. The server sent ${percent(measureOf(distribution(), 'fromServer'))} of the pieces`,
  ],
  [
    'Each new peer',
    () => `${time(distribution({ size: 61 }))} s for 60 peers, ${time(distribution({ size: 101 }))} s for 100.`,
  ],
  [
    'More peers slow',
    () => swarmRuns.map(({ peers, seconds }, i) => `${seconds} s for ${peers}${i === 0 ? ' peers' : ''}`).join(', '),
  ],
  ['30 copies take', () => `our swarm needed ${time(distribution())} s instead of 45 s.`],
  [
    'A message to your neighbor',
    () => `after ${Math.round(11 * measureOf(overlay(0), 'home'))} ms in the mean, where 11 ms would have been enough.`,
  ],
  ['A message to your neighbor', () => `Here it is ${measureOf(overlay(0), 'stretch').toFixed(1)} over all peers.`],
  [
    'A message to your neighbor',
    () => `Europe hears first, in blue, and the stretch falls to ${measureOf(overlay(0.67), 'stretch').toFixed(1)}.`,
  ],
  [
    'A message to your neighbor',
    () => {
      const [random, near] = [0, 0.67].map((nearest) =>
        seeds.map((seed) => measureOf(overlay(nearest, seed), 'stretch')),
      )
      const text = (values: readonly number[]): string => range(values, 1).replace(' to ', ' and ')
      return `random links is between ${text(random!)}, with two near links of three between ${text(near!)}.`
    },
  ],
  [
    'With only nearby',
    () => {
      const { lastEventTime } = runOf(overlay(1)).world.simulation
      return `Left: all ${heard(overlay(0.67))} hear. Right: ${heard(overlay(1))} of 60 hear, after ${Math.round(lastEventTime)} ms`
    },
  ],
  [
    'With only nearby',
    () =>
      `three near links reach between ${range(seeds.map((seed) => 100 * measureOf(overlay(1, seed), 'coverage'))).replace(' to ', ' and ')} % of the peers.`,
  ],
  [
    'This demo runs',
    () => `With a finished file 30 peers have everything after about ${time(distribution({ way: 'download' }))} s.`,
  ],
  [
    'Three beliefs',
    () =>
      `Random kills: **${found(architecture({ kills: 'random' }))}** is found. Chosen ones: **${found(architecture({ kills: 'chosen' }))}.**`,
  ],
  [
    'Three beliefs',
    () => `Nobody uploads: **${time(distribution())} s** become **${time(distribution({ freeRiders: 1 }))} s.**`,
  ],
  ['Three beliefs', () => `Only near ones: **${heard(overlay(1))} of 60** hear.`],
])

test.each(measured)('the chart of the kills shows what runs with $architecture do', (row) => {
  const run = (kills: string): number =>
    Math.round(100 * measureOf(architecture({ architecture: row.architecture, kills }), 'found'))
  const quiet = architecture({ architecture: row.architecture })
  expect(row).toMatchObject({
    random: run('random'),
    chosen: run('chosen'),
    busiest: Math.round(100 * measureOf(quiet, 'busiest')),
    perSearch: rounded(quiet, 'perSearch'),
  })
})

test.each(swarmRuns)('a swarm of $peers takes $seconds s', ({ peers, seconds }) => {
  expect(time(distribution({ size: peers + 1 }))).toBe(seconds)
})

test('predictions have the answer that the runs give', () => {
  expect(chosenKills.options[chosenKills.answer]).toBe('about one in ten')
  expect(measureOf(architecture({ kills: 'chosen' }), 'found')).toBeCloseTo(0.1, 1)
  expect(helpingPeers.options[helpingPeers.answer]).toBe('about one minute')
  expect(Math.round(time(distribution()) / 60)).toBe(1)
  expect(neighbor.options[neighbor.answer]).toBe('about 500 ms')
  expect(Math.round((11 * measureOf(overlay(0), 'home')) / 100)).toBe(5)
})

test('three of 40 nodes by chance: 72 % miss all four supernodes, 0.04 % hit three', () => {
  expect(percent(((36 / 40) * 35 * 34) / 39 / 38)).toBe('72 %')
  expect(((100 * 4 * 3 * 2) / 40 / 39 / 38).toFixed(2)).toBe('0.04')
})

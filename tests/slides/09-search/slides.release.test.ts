/** Verifies that the numbers in the search deck match the simulation runs that they come from. */
import type { RunSpec } from '@peerlab/engine'
import { expectedProbes, allocateReplicas, Zipf, type ReplicationStrategy } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { walkerCosts } from '../../../slides/09-search/components/scale.ts'
import { ringSteps } from '../../../slides/09-search/components/search-steps.ts'
import { tradeoffs } from '../../../slides/09-search/components/trade.ts'
import { copyRule, floodCost, oneWord } from '../../../slides/09-search/predictions.ts'
import { describeNumbers, measureOf, percent, seconds, thousands, type Sentence } from '../../support/deck-numbers.ts'
import '../../book/09-search.ts'

type Parameters = NonNullable<RunSpec['parameters']>

/** The network used by the main demo and the slides that follow it. */
const searchSpec = (way: string, set: Parameters = {}): RunSpec => ({
  scenario: 'search',
  seed: 5,
  parameters: { way, ...set },
})
const among200 = (way: string, set: Parameters = {}): RunSpec => ({
  scenario: 'search',
  seed: 7,
  parameters: { way, size: 200, searches: 10, ...set },
})
const copies = (rule: string): RunSpec => ({
  scenario: 'copies',
  seed: 7,
  parameters: { rule, size: 400, searches: 1000, interval: 10 },
})

const messages = (spec: RunSpec): string => thousands(Math.round(measureOf(spec, 'perSearch')))
const found = (spec: RunSpec): string => percent(measureOf(spec, 'found'))
const busiest = (spec: RunSpec): string => percent(measureOf(spec, 'busiest'))
const time = (spec: RunSpec, digits = 2): string => seconds(measureOf(spec, 'time'), digits)
const duplicates = (degree: number): number => measureOf(searchSpec('flooding', { degree }), 'duplicates')
/** The number of queries in a flood that reaches all 60 nodes. */
const queryCount = (degree: number): number => 59 + duplicates(degree)
const queriesIn = (steps: typeof ringSteps): number => steps.flatMap(({ start }) => start().finish().probes).length
/** The predicted probes per search with 100,000 nodes and 1,000 songs. */
function probes(rule: ReplicationStrategy): number {
  const demand = new Zipf(1000, 1).shares()
  return expectedProbes(demand, allocateReplicas(rule, demand, 100_000), 100_000)
}

/** The fraction of queries that go to the top 1% of a million songs. */
function shareOfTop(exponent: number): number {
  let top = 0
  let all = 0
  for (let rank = 1; rank <= 1_000_000; rank++) {
    all += rank ** -exponent
    if (rank === 10_000) top = all
  }
  return top / all
}

const walkers = among200('walkers', { walkers: 16, interval: 1000 })

const sentences: readonly Sentence[] = [
  ...['flooding', 'index', 'supernodes', 'dht', 'walkers'].map((way): Sentence => [
    'search-cost',
    () => `${messages(searchSpec(way))} messages; the busiest node handles ${busiest(searchSpec(way))}`,
  ]),
  ['search-cost', () => `With 400 nodes a flood costs ${messages(large)} messages`],
  ['search-cost', () => `the busiest node of the flood handles ${busiest(large)}`],
  ['more-neighbors', () => `240 − 60 + 1 = ${queryCount(4)} queries, and ${duplicates(4)} of them are duplicates`],
  ['more-neighbors', () => `With 8 neighbors ${queryCount(8)} queries, ${duplicates(8)} of them duplicates`],
  ['beliefs', () => `4 → 8: ${duplicates(4)} → ${duplicates(8)} duplicates`],
  ...[3, 5].map((ttl): Sentence => [
    'ttl',
    () => {
      const flood = among200('flooding', { ttl })
      return `TTL ${ttl}: ${messages(flood)} messages for a search, and ${found(flood)} are found`
    },
  ]),
  [
    'ttl',
    () => {
      const [ring, flood] = ['expanding-ring', 'flooding'].map((way) => among200(way, { ttl: 5 }))
      return `up to 5 hops: ${messages(ring!)} messages, ${found(ring!)} found. It takes ${time(ring!)}, not ${time(flood!)}`
    },
  ],
  [
    'walkers',
    () => {
      const flood = among200('flooding', { interval: 1000 })
      return `A flood needs ${messages(flood)} messages and ${time(flood)}, 16 walkers need ${messages(walkers)} messages and ${time(walkers)}`
    },
  ],
  [
    'walkers',
    () => {
      const one = among200('walkers', { walkers: 1, interval: 1000 })
      return `One walker alone: ${messages(one)} messages, but ${time(one, 1)}`
    },
  ],
  [
    'exact-match',
    () => {
      const [title, word] = ['name', 'word'].map((question) => searchSpec('dht', { question }))
      return `The whole title: ${messages(title!)} messages, ${found(title!)} found. One word: ${messages(word!)} messages, ${found(word!)} found`
    },
  ],
  ['beliefs', () => `One word of the title: ${found(searchSpec('dht', { question: 'word' }))} found`],
  [
    'cost-comparison',
    () => `sent ${thousands(measureOf(searchSpec('dht'), 'upkeep'))} messages before the first search`,
  ],
  [
    'zipf',
    () => {
      const [one, flatter, flat] = [1, 0.8, 0.64].map(shareOfTop)
      return `With exponent 1, the top 1 % get ${percent(one!)}; with 0.8 it is ${percent(flatter!)}, with 0.64 only ${percent(flat!)}`
    },
  ],
  ...['equal', 'demand', 'root'].map((rule): Sentence => [
    'proportional-replication',
    () => {
      const [expected, measured] = ['expected', 'probes'].map((name) => measureOf(copies(rule), name))
      return `${Math.round(expected!)} probes by the formula, ${Math.round(measured!)} in the run`
    },
  ]),
  [
    'proportional-replication',
    () => {
      const [first, last] = [0, -1].map((song) => allocateReplicas('demand', new Zipf(20, 1).shares(), 400).at(song)!)
      return `song 1 is found after ${Math.round(400 / first!)} probes, and song 20 only after ${Math.round(400 / last!)}`
    },
  ],
  [
    'square-root-replication',
    () => {
      const [equal, demand, root] = (['equal', 'demand', 'root'] as const).map((rule) =>
        thousands(Math.round(probes(rule) / 10) * 10),
      )
      return `${equal} probes for equal copies, ${demand} for copies by demand, ${root} for the square root`
    },
  ],
  [
    'path-replication',
    () => {
      const [end, best] = ['expected', 'best'].map((name) => measureOf(copies('path'), name).toFixed(1))
      return `${measureOf(copies('path'), 'expected', 1)} probes at first and ${end} at the end; the best is ${best}`
    },
  ],
  ['path-replication', () => `After 200 searches it is ${Math.round(measureOf(copies('path'), 'expected', 2000))}.`],
  [
    'lab-intro',
    () => [4, 16].map((count) => `${messages(searchSpec('walkers', { walkers: count }))} ${count}`).join(' '),
  ],
  ['ttl', () => `${queriesIn(ringSteps.slice(1))} queries, where a TTL of 7 takes ${queriesIn(ringSteps.slice(0, 1))}`],
  ['index-poisoning', () => `1 query, ${messages(searchSpec('flooding'))} messages`],
]

const large = searchSpec('flooding', { size: 400 })

describeNumbers('09-search', sentences)

describe('search deck charts and predictions', () => {
  test.each(tradeoffs)('the cost and load chart matches the simulation for $way', ({ way, messages, busiest }) => {
    expect(Math.round(measureOf(searchSpec(way), 'perSearch'))).toBe(messages)
    expect(Math.round(100 * measureOf(searchSpec(way), 'busiest'))).toBe(busiest)
  })

  test.each(walkerCosts)('the scaling chart matches the simulation with $size nodes', ({ size, messages }) => {
    const parameters = { way: 'walkers', walkers: 16, size, copies: size / 100, searches: 20, interval: 1000 }
    expect(Math.round(measureOf({ scenario: 'search', seed: 7, parameters }, 'perSearch'))).toBe(messages)
  })

  test("each prediction's answer matches the simulation", () => {
    expect(floodCost.options[floodCost.answer]).toBe(
      `about ${Math.round(measureOf(searchSpec('flooding'), 'perSearch') / 100) * 100} messages`,
    )
    expect(measureOf(searchSpec('dht', { question: 'word' }), 'found')).toBe(0)
    expect(oneWord.options[oneWord.answer]).toBe('nothing')
    const [equal, demand, root] = ['equal', 'demand', 'root'].map((rule) => measureOf(copies(rule), 'expected'))
    expect(copyRule.options[copyRule.answer]).toBe('something in between')
    expect(root).toBeLessThan(Math.min(equal!, demand!))
  })
})

/** The discovery deck says what its runs do: each sentence with a number is made here, and looked for where it is said. */
import { constantLatency, findScenario, Simulation, topologyFromEdges, type RunSpec } from '@peerlab/engine'
import { Cyclon } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { bootnodeDies, bootnodeReturns } from '../../../slides/02-discovery/plans.ts'
import { bootnodeDeath, fewLiars } from '../../../slides/02-discovery/predictions.ts'
import { insiders, poisoned, sampled } from '../../../slides/02-discovery/components/measured.ts'
import { networksAt } from '../../../slides/02-discovery/views/networks.ts'
import { Recorder } from '../../../recording/recorder.ts'
import { Recording } from '../../../recording/recording.ts'
import { describeNumbers, measureOf, percent, thousands } from '../../support/deck-numbers.ts'

type Parameters = NonNullable<RunSpec['parameters']>
type Actions = NonNullable<RunSpec['actions']>

const newcomers = 31
const seeds = Array.from({ length: 12 }, (_, i) => i + 1)

/** As on the slides: 31 newcomers who want three connections each. */
function bootstrap(parameters: Parameters = {}, actions: Actions = [], seed = 7): RunSpec {
  return { scenario: 'bootstrap', seed, parameters: { size: 32, target: 3, duration: 40_000, ...parameters }, actions }
}

function liars(parameters: Parameters = {}, seed = 7): RunSpec {
  return { scenario: 'liars', seed, parameters: { size: 32, target: 3, ...parameters } }
}

const dyingAt = (time: number): RunSpec => bootstrap({}, [{ time, input: { action: 'crash', with: { node: 0 } } }])
const returned = (seed = 7): RunSpec => bootstrap({ duration: 60_000 }, bootnodeReturns, seed)
const killed = bootstrap({}, bootnodeDies)
const twoBootnodes = bootstrap({ bootnodes: 2 }, bootnodeDies)
const halfGone = bootstrap({ size: 41, gone: 0.5 })
const inside = (spec: RunSpec): number => newcomers - measureOf(spec, 'alone')
const shareOf = (spec: RunSpec, name: string): string => percent(measureOf(spec, name))
const known = (): string => measureOf(bootstrap(), 'known').toFixed(1)
/** `1, 2 and 3` */
const listed = (values: readonly (string | number)[]): string =>
  `${values.slice(0, -1).join(', ')} and ${values.at(-1)}`

describeNumbers('02-discovery', [
  [
    'One known address',
    () => `After 21.5 s ${measureOf(bootstrap(), 'alone', 21_500) === 0 ? 'all' : 'not all'} are connected`,
  ],
  [
    'One known address',
    () =>
      `has made ${measureOf(bootstrap(), 'outgoing')} connections of its own, and knows ${known()} addresses on average`,
  ],
  ['One known address', () => `took ${thousands(measureOf(bootstrap(), 'messages'))} packets in 40 s`],
  [
    'Without the bootnode',
    () => `${inside(killed)} of 31 are connected, and ${measureOf(killed, 'alone')} stand alone`,
  ],
  [
    'Without the bootnode',
    () => `one still dies, but ${measureOf(twoBootnodes, 'alone') === 0 ? 'all' : 'not all'} newcomers get in`,
  ],
  [
    'Without the bootnode',
    () => {
      const outside = seeds.map((seed) => measureOf(bootstrap({}, bootnodeDies, seed), 'alone'))
      return `seeds 1 to 12, between ${Math.min(...outside)} and ${Math.max(...outside)} newcomers stay outside`
    },
  ],
  [
    'The longer the bootnode',
    () => `Inside at the end are ${listed(insiders.map((each) => inside(dyingAt(1000 * each.seconds))))} of 31`,
  ],
  [
    'The bootnode is back',
    () => {
      const share = measureOf(returned(), 'together')
      return `it stays at ${percent(share)}: ${Math.round(newcomers * share)} of 31`
    },
  ],
  ['The bootnode is back', () => `At the end ${shareOf(returned(), 'connected')} are connected`],
  [
    'The bootnode is back',
    () => `in two parts ${seeds.filter((seed) => measureOf(returned(seed), 'together') < 1).length} times`,
  ],
  [
    'Half of the list',
    () => {
      const [with_, without] = [halfGone, bootstrap({ size: 21 })].map((spec) => thousands(measureOf(spec, 'messages')))
      return `${with_} packets instead of ${without}`
    },
  ],
  ['Half of the list', () => `${shareOf(halfGone, 'deadEntries')} of the addresses in the books are dead`],
  [
    'Three liars',
    () =>
      `${shareOf(liars(), 'deceived')} of the honest nodes know a liar, and ${shareOf(liars(), 'falseEntries')} of all`,
  ],
  ['Three liars', () => `${shareOf(liars(), 'fooled')} lead to a liar`],
  [
    'Three liars',
    () => {
      const shares = seeds.map((seed) => measureOf(liars({}, seed), 'falseEntries'))
      return `between ${percent(Math.min(...shares))} and ${percent(Math.max(...shares))} with seeds 1 to 12`
    },
  ],
  ['Three liars', () => `holds ${shareOf(liars({ size: 100 }), 'falseEntries')} of the entries`],
  ['Liars fill', () => `${listed(poisoned.map(({ falseShare }) => percent(falseShare)))} of the entries`],
  [
    'With shuffling',
    () => {
      const [{ beats, most, least }] = sampled
      return `After ${beats} shuffles the best known node is in ${most} views, the least known in ${least}`
    },
  ],
  ['With shuffling', () => `everybody is in ${sampled[2].least} to ${sampled[2].most} views`],
  ['Three beliefs', () => `All **${inside(killed)} inside** stayed connected`],
])

test('the predictions have the answers of their demos', () => {
  expect(bootnodeDeath.options[bootnodeDeath.answer]).toBe(`the ${inside(killed)} that were inside`)
  expect(measureOf(liars(), 'deceived')).toBe(1)
  expect(fewLiars.options[fewLiars.answer]).toBe(`all ${newcomers - Math.round(0.1 * newcomers)} nodes`)
})

test('the charts show what the runs give', () => {
  for (const each of insiders) expect(each.inside).toBe(inside(dyingAt(1000 * each.seconds)))
  for (const each of poisoned) {
    const share = measureOf(liars({ liars: each.liars / newcomers }), 'falseEntries')
    expect(share.toFixed(3)).toBe(each.falseShare.toFixed(3))
  }
})

test('the view of the parts shows the networks that the run counts: one before the bootnode dies, two after its return', () => {
  const recorder = new Recorder(returned())
  while (recorder.step());
  const recording = new Recording(recorder.finish())
  const sizesAt = (time: number): number[] =>
    networksAt(recording, findScenario('bootstrap'), time)
      .map(({ length }) => length)
      .filter((length) => length > 1)
  expect(sizesAt(9900)).toHaveLength(1)
  const largest = Math.round(newcomers * measureOf(returned(), 'together'))
  expect(sizesAt(recording.data.end)).toEqual([newcomers - largest, largest])
})

test('the chart of CYCLON shows in how many views nodes stand that all began with the same few addresses', () => {
  const size = 1000
  const nodes: Cyclon[] = []
  const edges = Array.from({ length: size }, (_, node) =>
    [0, 1, 2, 3, 4, 5].filter((peer) => peer !== node).slice(0, 5),
  ).flatMap((peers, node) => peers.map((peer): [number, number] => [node, peer]))
  const simulation = new Simulation({
    seed: 7,
    topology: topologyFromEdges(size, edges, { directed: true }),
    latency: constantLatency(50),
    protocol: (host, node) => (nodes[node] = new Cyclon(host, { period: 1000, timing: 'periodic' })),
  })
  const found = sampled.map(({ beats }) => {
    simulation.runUntil(1000 * beats)
    const counts = new Array<number>(size).fill(0)
    for (const { view } of nodes) for (const peer of view.keys()) counts[peer]!++
    counts.sort((a, b) => a - b)
    return { beats, least: counts[0], median: counts[size / 2], most: counts.at(-1) }
  })
  expect(found).toEqual(sampled)
})

/** The eclipse deck says what its runs do: each sentence with a number is made here, and looked for where it is said. */
import type { RunSpec } from '@peerlab/engine'
import { bucketsReached, captureOdds } from '@peerlab/engine/measures'
import { bitcoinCoreTable, bitcoind093Table, countermeasureNames, gethLimits } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { afterRestart, freeKeys, oneSwitch } from '../../../slides/05-eclipse/predictions.ts'
import { describeNumbers, measureOf, percent, runOf, thousands } from '../../support/deck-numbers.ts'

type Parameters = NonNullable<RunSpec['parameters']>

const strike = 20 * 60_000
const eclipse = (parameters: Parameters = {}, seed = 1): RunSpec => ({ scenario: 'eclipse', seed, parameters })
const sybil = (parameters: Parameters = {}): RunSpec => ({ scenario: 'sybil', seed: 7, parameters })

/** Right before the restart. */
const before = (name: string, parameters: Parameters = {}): number => measureOf(eclipse(parameters), name, strike - 1)
/** At the end, when it has restarted. */
const after = (name: string, parameters: Parameters = {}): number => measureOf(eclipse(parameters), name)
const odds = (parameters: Parameters = {}): string => percent(before('odds', parameters))
const captured = (parameters: Parameters = {}): string => {
  const outgoing = after('outgoing', parameters)
  return `${Math.round(after('captured', parameters) * outgoing)} of ${outgoing}`
}

/** With these countermeasures, by their numbers. */
const withOn = (...numbers: readonly number[]): Parameters =>
  Object.fromEntries(numbers.map((number) => [countermeasureNames[number - 1]!, true]))

interface Seen {
  readonly tried: readonly { readonly is: string }[]
}
const tried = (): string => {
  const { tried: all } = runOf(eclipse()).world.inspect(0) as unknown as Seen
  return `${all.filter(({ is }) => is === 'attacker').length} of the ${all.length}`
}

const places = gethLimits.buckets * gethLimits.bucketSize
const taken = (parameters: Parameters = {}): number => measureOf(sybil(parameters), 'places')

describeNumbers('05-eclipse', [
  [
    'The node prefers',
    () =>
      `Before the restart the number is ${odds({ randomSelection: true })} then; with the preference it is ${odds()}.`,
  ],
  ['The node restarts', () => `${tried()} are one person.`],
  ['The node restarts', () => `nobody is at ${percent(after('trash'))}.`],
  [
    'The node restarts',
    () => {
      const chances = Array.from({ length: 6 }, (_, i) => measureOf(eclipse({}, i + 1), 'odds', strike - 1))
      return `with seeds 1 to 6 it is between ${percent(Math.min(...chances))} and ${percent(Math.max(...chances))}.`
    },
  ],
  ['With 90 % of the table', () => `90 % gives ${percent(captureOdds(0.9))}.`],
  [
    'With 90 % of the table',
    () =>
      [
        `In the run the share was ${percent(before('tried'))}, and all eight went to the attacker.`,
        "Why more often than 43 %? Because fresh addresses are preferred, and the attacker's are fresh:",
        `${odds()} measured for this table. The formula of the paper for that case gives ${percent(before('predicted'))}`,
      ].join(' '),
  ],
  [
    '72 addresses in one group',
    () =>
      [
        `with two in each of 36 groups it wins ${odds({ perGroup: 2 })} of all restarts here;`,
        `with twelve in each of 6 groups ${before('odds', { perGroup: 12 }) === 0 ? 'none' : 'some'}.`,
      ].join(' '),
  ],
  [
    '32 groups reach',
    () => {
      const [few, some, many] = [20, 32, 67].map((groups) => Math.round(bucketsReached(groups)))
      return `20 groups reach ${few} buckets, 32 groups reach ${some}, 67 groups reach ${many}.`
    },
  ],
  ['A thousand keys', () => `${taken()} of ${places} places are one person.`],
  [
    'A thousand keys',
    () =>
      `The same 1,000 keys: ${taken({ limits: true })} places, and ${measureOf(sybil({ limits: true }), 'refused')} keys are refused.`,
  ],
  [
    'A thousand keys',
    () => {
      const ten = { limits: true, rented: 10 }
      return `Ten hosts have ${taken(ten)} places for ${measureOf(sybil(ten), 'bill')} dollars.`
    },
  ],
  [
    'Most countermeasures',
    () =>
      `the attacker wins ${odds()} of all restarts; the dotted line is the formula, ${percent(before('predicted'))}.`,
  ],
  ['Most countermeasures', () => `- 7, more outgoing connections: ${odds(withOn(7))}\n`],
  ['Most countermeasures', () => `- 6, more buckets: ${odds(withOn(7, 6))}\n`],
  ['Most countermeasures', () => `- 2, fresh addresses are not preferred: ${odds(withOn(7, 6, 2))}\n`],
  ['Most countermeasures', () => `- 3, test before evict: ${odds(withOn(7, 6, 2, 3))}\n`],
  ['Most countermeasures', () => `- 5, anchors: ${odds(withOn(7, 6, 2, 3, 5))}\n`],
  [
    'Most countermeasures',
    () => `5, anchors, alone: ${odds(withOn(5))}. 4, feelers, alone: ${odds(withOn(4))}, which is worse`,
  ],
  ['Most countermeasures', () => `Be honest about 1: it gives ${odds(withOn(1))} here`],
  ['Each countermeasure', () => `| **12 connections** | ${odds(withOn(7)).replace(' ', '&nbsp;')} |`],
  ['Each countermeasure', () => `| **more buckets** | ${odds(withOn(6)).replace(' ', '&nbsp;')} |`],
  ['Each countermeasure', () => `| **no preference** | ${odds(withOn(2)).replace(' ', '&nbsp;')} |`],
  ['Each countermeasure', () => `| **anchors** | ${odds(withOn(5)).replace(' ', '&nbsp;')} |`],
  ['Each countermeasure', () => `on slide 24 it took ${odds(withOn(7))} to ${odds(withOn(7, 6))}.`],
  [
    'Bitcoin has four times',
    () =>
      [
        `In 2015: ${bitcoind093Table.triedBuckets} buckets of tried, ${bitcoind093Table.newBuckets} of new,`,
        `eight outgoing connections. Today: ${bitcoinCoreTable.triedBuckets} and ${thousands(bitcoinCoreTable.newBuckets)}`,
      ].join(' '),
  ],
  ['Three beliefs', () => `After the restart, **${captured()}** were one.`],
  ['Three beliefs', () => `One host, 1,000 keys: **${taken()} of ${places}** places.`],
  ['Three beliefs', () => `72 in one group: **${captured({ perGroup: 72 })}** connections.`],
])

test('the right answer of each prediction is what happens', () => {
  // Before the restart all peers are honest, and afterwards none is: no old one is among them.
  expect(before('captured')).toBe(0)
  expect(captured()).toBe('8 of 8')
  expect(afterRestart.options[afterRestart.answer]).toBe('none')
  expect(freeKeys.options[freeKeys.answer]).toContain(`about ${Math.round(taken() / 10) * 10}`)
  expect(oneSwitch.question).toContain(odds())
  const alone = [7, 6, 2, 5].map((number) => before('odds', withOn(number)))
  expect(alone.indexOf(Math.min(...alone))).toBe(oneSwitch.answer)
})

test('whoever loses its address table to the attacker keeps its connections until it restarts', () => {
  expect(captured({ strike: 0 })).toBe('0 of 8')
  expect(captured({ release: 'today' })).toBe('0 of 10')
})

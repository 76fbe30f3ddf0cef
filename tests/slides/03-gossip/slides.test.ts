/** The gossip deck says what its runs do: each sentence with a number is made here, and looked for where it is said. */
import type { RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { crashes, cutAndHeal } from '../../../slides/03-gossip/plans.ts'
import { fanoutTwo, lastPeer, morePeers, repair } from '../../../slides/03-gossip/predictions.ts'
import { measured } from '../../../slides/03-gossip/components/growth.ts'
import {
  describeNumbers,
  measureOf,
  percent,
  runOf,
  seconds,
  thousands,
  type Sentence,
} from '../../support/deck-numbers.ts'

interface Numbers {
  /** How many nodes have heard, of those that are up. */
  readonly informed: number
  readonly messages: number
  readonly duplicates: number
  readonly hops: number
  /** The round in which the last heard, and the times when 50 %, 95 % and all had, in ms; NaN where that never came. */
  readonly rounds: number
  readonly time50: number
  readonly time95: number
  readonly time100: number
}

function run(
  parameters: NonNullable<RunSpec['parameters']>,
  seed = 7,
  actions: NonNullable<RunSpec['actions']> = [],
): Numbers {
  const one = runOf({ scenario: 'gossip', seed, parameters, actions })
  const measures = one.world.measures()
  const { size } = one.world.simulation
  const isUp = Array.from({ length: size }, (_, node) => one.world.simulation.isUp(node))
  const number = (name: string): number => measures[name] ?? NaN
  return {
    informed: Math.round(number('coverage') * isUp.filter(Boolean).length),
    messages: number('messages'),
    duplicates: number('duplicates'),
    hops: number('hops'),
    rounds: number('rounds'),
    time50: number('time50'),
    time95: number('time95'),
    time100: number('time100'),
  }
}

const inRounds = { size: 100, degree: 12, fanout: 1, timing: 'rounds', stop: 'never' }
const lossy = { size: 60, style: 'gossip', fanout: 2, loss: 0.2, period: 200, duration: 6000 }
const cut = { topology: 'small-world', size: 60, style: 'gossip', fanout: 3, rumors: 0, period: 200, duration: 6000 }
const flood = { size: 60, style: 'flood' }
const ofRounds = (style: string): Numbers => run({ ...inRounds, style }, 12)

/** Slide by its title, and what has to stand on it or in its notes. */
const meshRun = (set: object, seed = 7): RunSpec => ({
  scenario: 'gossipsub',
  seed,
  parameters: { size: 24, degree: 10, broken: 0.8, messages: 1, duration: 9000, ...set },
})
const blocks = (blockSize: number, seed = 1): RunSpec => ({
  scenario: 'block-propagation',
  seed,
  parameters: { duration: 300_000, blockSize },
})
const tenSeeds = Array.from({ length: 10 }, (_, i) => i + 1)
/** Of all ten runs together. */
const meanOf = (blockSize: number, name: string): number =>
  tenSeeds.reduce((sum, seed) => sum + measureOf(blocks(blockSize, seed), name), 0) / tenSeeds.length
/** Of the blocks that were found far away: how many are lost. */
function distant(size: number): string {
  const found = runOf(blocks(size)).world.history!() as unknown as readonly { isRemote: boolean; fate: string }[]
  const fates = found.flatMap(({ isRemote, fate }) => (isRemote && fate !== 'open' ? [fate] : []))
  return `${fates.filter((fate) => fate === 'lost').length} of ${fates.length}`
}
const hearing = (spec: RunSpec): number => Math.round(24 * measureOf(spec, 'coverage'))

const sentences: readonly Sentence[] = [
  ['Ten lines', () => `${run({ ...flood, topology: 'grid', ttl: 3 }).informed} of 60 hear: those within three hops`],
  [
    'Ten lines',
    () => {
      const { informed, messages, duplicates } = run({ ...flood, topology: 'grid', ttl: 10 })
      return `TTL to 10: all ${informed} hear, with ${messages} messages, ${duplicates} of them duplicates`
    },
  ],
  ...[1, 2].map((fanout) => {
    const sentence = (): string => {
      const { informed, messages, duplicates } = run({ size: 60, fanout })
      return `${informed} of 60 hear, ${messages} messages, ${duplicates} duplicate${duplicates === 1 ? '' : 's'}.`
    }
    return ['More fanout reaches', sentence] as const
  }),
  [
    'More fanout reaches',
    () => {
      const { informed, messages, duplicates, time100 } = run({ size: 60, fanout: 3 })
      return `All ${informed} hear, ${messages} messages, ${duplicates} duplicates, after ${Math.round(time100)} ms.`
    },
  ],
  [
    'More fanout reaches',
    () =>
      `fanout 5 gives ${run({ size: 60, fanout: 5 }).messages} messages and ${run({ size: 60, fanout: 5 }).duplicates} duplicates`,
  ],
  [
    'More fanout reaches',
    () => {
      const { informed, time100, duplicates } = run({ size: 60, fanout: 3, loss: 0.2 })
      const before = run({ size: 60, fanout: 3 }).duplicates
      return `all ${informed} still hear, after ${Math.round(time100)} ms. The duplicates were the reserve: they fall from ${before} to ${duplicates}.`
    },
  ],
  ['The last peers', () => `what happened: ${run({ size: 60, fanout: 2 }).informed} of 60`],
  [
    '17 times more',
    () => {
      const [small, large] = [run({ size: 60 }), run({ size: 1000 })]
      return `95 % have heard after ${Math.round(small.time95)} ms with 60 peers, and after ${Math.round(large.time95)} ms with 1,000.`
    },
  ],
  ['17 times more', () => `from ${run({ size: 60 }).hops} hops to ${run({ size: 1000 }).hops}.`],
  ['17 times more', () => `${run({ size: 60 }).messages} and ${thousands(run({ size: 1000 }).messages)}`],
  ['17 times more', () => `with 1,000 peers, ${1000 - run({ size: 1000 }).informed} never hear`],
  [
    'Pull starts late',
    () => `Push: half of the peers after ${halfOf('rumor')} rounds, all after ${ofRounds('rumor').rounds}.`,
  ],
  ['Pull starts late', () => `Pull: half after ${halfOf('pull')} rounds, all after ${ofRounds('pull').rounds}.`],
  [
    'Pull starts late',
    () =>
      `push ${thousands(ofRounds('rumor').messages)}, most of them duplicates, because here it never stops. Pull ${thousands(ofRounds('pull').messages)}`,
  ],
  [
    'Both in one call',
    () => `Push-pull: half after ${halfOf('push-pull')} rounds, all after ${ofRounds('push-pull').rounds}.`,
  ],
  ['Both in one call', () => `Push: half after ${halfOf('rumor')}, all after ${ofRounds('rumor').rounds}.`],
  [
    'Both in one call',
    () =>
      `${thousands(ofRounds('push-pull').messages)} for push-pull, ${thousands(ofRounds('rumor').messages)} for push.`,
  ],
  [
    'Predict: what does',
    () => {
      const { informed, messages } = run({ ...lossy, fanout: 6, repairRounds: 0 }, 1)
      return `with fanout 6 this network reaches all ${informed} as well, with ${messages} packets`
    },
  ],
  ['Announced IDs', () => `left side is silent with ${run({ ...lossy, repairRounds: 0 }, 1).informed} of 60`],
  [
    'Announced IDs',
    () => {
      const { informed, time100 } = run({ ...lossy, repairRounds: 8 }, 1)
      return `All ${informed} have it after ${(time100 / 1000).toFixed(1)} s.`
    },
  ],
  [
    'Announced IDs',
    () =>
      `${run({ ...lossy, repairRounds: 0 }, 1).messages} messages on the left, ${run({ ...lossy, repairRounds: 8 }, 1).messages} on the right.`,
  ],
  [
    'Announced IDs',
    () =>
      `${run({ ...lossy, repairRounds: 0 }, 1).duplicates} and ${run({ ...lossy, repairRounds: 8 }, 1).duplicates}. Repair sends content only`,
  ],
  ['18 of 60', () => `${run({ size: 60, fanout: 3 }, 7, crashes).informed} of the 42 living peers hear, 90 %.`],
  [
    '18 of 60',
    () => {
      const { informed, messages } = run({ size: 60, fanout: 5 }, 7, crashes)
      return `set fanout to 5: all ${informed} hear, with ${messages} messages.`
    },
  ],
  [
    'Repair has to last',
    () => {
      const { informed, time100 } = run({ ...cut, repairRounds: 20 }, 7, cutAndHeal)
      return `${informed} of 60 after ${(time100 / 1000).toFixed(1)} s.`
    },
  ],
  [
    'Repair has to last',
    () => `nothing happens, for ever: ${run({ ...cut, repairRounds: 8 }, 7, cutAndHeal).informed} of 60.`,
  ],
  [
    'Repair has to last',
    () =>
      `Messages: ${run({ ...cut, repairRounds: 8 }, 7, cutAndHeal).messages} and ${thousands(run({ ...cut, repairRounds: 20 }, 7, cutAndHeal).messages)}.`,
  ],
  ['One invalid', () => `1 packet in, ${1 + run({ size: 60, fanout: 3 }).messages} in all`],
  ['Three beliefs', () => `Fanout 2: **nobody chose** ${60 - run({ size: 60, fanout: 2 }).informed} of the 60.`],
  [
    'Three beliefs',
    () =>
      `Fanout 3 → 5: **${run({ size: 60, fanout: 3 }).duplicates} → ${run({ size: 60, fanout: 5 }).duplicates} duplicates,**`,
  ],
  [
    'Eight of ten',
    () => {
      const spec = meshRun({})
      const time = seconds(measureOf(spec, 'time100'))
      return `${measureOf(spec, 'repaired')} peers get the message because they ask for it, and all ${hearing(spec)} have it after ${time}.`
    },
  ],
  [
    'Eight of ten',
    () => {
      const spec = meshRun({ gossip: false })
      return `${hearing(spec)} of 24 hear, and ${measureOf(spec, 'holes')} never will.`
    },
  ],
  ['Eight of ten', () => `all 24 have it after ${Math.round(measureOf(meshRun({ broken: 0 }), 'time100'))} ms`],
  [
    'Eight of ten',
    () => {
      expect(tenSeeds.map((seed) => hearing(meshRun({}, seed)))).toEqual(tenSeeds.map(() => 24))
      const without = tenSeeds.map((seed) => hearing(meshRun({ gossip: false }, seed)))
      return `between ${Math.min(...without)} and ${Math.max(...without)} of them do.`
    },
  ],
  [
    'Twice the block',
    () => {
      const [one, two] = [250, 500].map((size) => percent(measureOf(blocks(size), 'remoteLost')))
      return `the miners far away lose ${one} of their blocks on the left and ${two} on the right.`
    },
  ],
  [
    'Twice the block',
    () => {
      const [one, two] = [250, 500].map((size) => distant(size))
      return `${one} distant blocks are lost, and then ${two}`
    },
  ],
  [
    'Twice the block',
    () => {
      const [one, two] = [250, 500].map((size) => percent(measureOf(blocks(size), 'nearLost')))
      return `Miners near the others go from ${one} to ${two}.`
    },
  ],
  [
    'Twice the block',
    () => {
      const [one, two] = [250, 500].map((size) => seconds(measureOf(blocks(size), 'time95')))
      return `A block reaches 95 % of the peers after ${one} and after ${two}.`
    },
  ],
  [
    'Twice the block',
    () => `far miners lose ${[500, 250].map((size) => percent(meanOf(size, 'remoteLost'))).join(', not ')}`,
  ],
  ...[250, 500].map((size): Sentence => [
    'Twice the block',
    () => {
      const [far, near] = ['remoteLost', 'nearLost'].map((name) => percent(meanOf(size, name)))
      return `with ${size} kB those far away lose ${far}, and those here ${near}`
    },
  ]),
  [
    'Twice the block',
    () => {
      expect(measureOf(blocks(500, 7), 'remoteLost')).toBe(0)
      return 'Seed 7 shows the opposite: far miners lose none.'
    },
  ],
  [
    'Twice the block',
    () => {
      const whole = blocks(500)
      const compact = { ...whole, parameters: { ...whole.parameters, relay: 'compact' } }
      const [now, before] = [compact, whole].map((spec) => percent(measureOf(spec, 'remoteLost')))
      return `those far away lose ${now} in the run on the right, not ${before}`
    },
  ],
]

/** The round in which half knew. */
function halfOf(style: string): number {
  return Math.floor(ofRounds(style).time50 / 1000)
}

describeNumbers('03-gossip', sentences)

describe('a number in the gossip deck', () => {
  test.each(measured)('in the chart of growth is that of the run with $size peers', ({ size, millis }) => {
    expect(Math.round(run({ size }).time95)).toBe(millis)
  })

  test('is the right answer of each prediction', () => {
    const rightOf = ({ options, answer }: typeof repair): string => options[answer]!
    expect(rightOf(fanoutTwo)).toBe(`about ${run({ size: 60, fanout: 2 }).informed}`)
    expect(rightOf(morePeers)).toBe(`about ${(run({ size: 1000 }).time95 / 1000).toFixed(2)} s`)
    expect(rightOf(repair)).toBe(`all ${run({ ...lossy, repairRounds: 8 }, 1).informed}`)
    const last = ['rumor', 'pull', 'push-pull'].map((style) => ofRounds(style).rounds)
    expect(rightOf(lastPeer)).toBe(lastPeer.options[last.indexOf(Math.min(...last))])
  })
})

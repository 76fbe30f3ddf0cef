/** The deck on partitions says what its runs do: each sentence with a number is made here, and looked for where it is said. */
import { complete, Run, type RunSpec } from '@peerlab/engine'
import { expectedForkDepth, fragmentAvailability, replicationAvailability } from '@peerlab/engine/measures'
import type { PartitionOverview } from '@peerlab/engine/scenarios'
import { describe, expect, test } from 'vitest'
import { lastPiece, repairEvery, whosePayment } from '../../../slides/04-partitions/predictions.ts'
import { measured } from '../../../slides/04-partitions/components/cliff.ts'
import {
  describeNumbers,
  measureOf,
  percent,
  runOf,
  seconds,
  thousands,
  type Sentence,
} from '../../support/deck-numbers.ts'
import { periodsUntilSame, put, replicas, traffic } from '../../support/replicas.ts'

type Values = NonNullable<RunSpec['parameters']>

const partition = (parameters: Values = {}, seed = 7): RunSpec => ({ scenario: 'partition', seed, parameters })
const churn = (parameters: Values = {}, seed = 7): RunSpec => ({ scenario: 'churn', seed, parameters })
const lastCopy = (gaps: string): RunSpec => ({
  scenario: 'last-copy',
  seed: 7,
  parameters: { gaps, pieceLength: 4, upload: 4, duration: 8000 },
})
const every10 = churn({ repairInterval: 10_000 })
const pareto = churn({ repairInterval: 10_000, tail: 'pareto' })

/** All that a run of `partition` has at a moment. */
function overviewOf(spec: RunSpec, until?: number): PartitionOverview {
  let run = runOf(spec)
  if (until !== undefined) {
    run = new Run(spec)
    run.finish({ until })
  }
  return run.world.overview!() as PartitionOverview
}

/** To whom the payment was that has vanished. */
const vanished = (spec: RunSpec): string[] =>
  overviewOf(spec).payments.flatMap(({ to, hasVanished }) => (hasVanished ? [to] : []))

/** The first moment, in steps of a tenth of a second, at which a measure has reached a value. */
function timeOf(spec: RunSpec, name: string, value: number): number {
  const run = new Run(spec)
  for (let time = 0; time < 100_000; time += 100) {
    run.finish({ until: time })
    if ((run.world.measures()[name] ?? 0) >= value) return time
  }
  throw new RangeError(`${name} does not come to ${value}`)
}

const lost = (spec: RunSpec): number => measureOf(spec, 'lost')
const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1)
/** `50 to 75 %`, over the seeds from 1. */
function spread(parameters: Values, count: number): string {
  const shares = seeds(count).map((seed) => Math.round(100 * lost(churn(parameters, seed))))
  return `${Math.min(...shares)} to ${Math.max(...shares)} %`
}

function newEntry() {
  const run = replicas({ topology: complete(2) })
  for (let i = 0; i < 1000; i++) put(run, i % 2, `key ${i}`, 'v'.repeat(100))
  periodsUntilSame(run)
  const whole = JSON.stringify(run.nodes[0]!.entries).length
  put(run, 0, 'new', 'v'.repeat(100))
  const counts = traffic(run)
  periodsUntilSame(run)
  return { ...counts, whole }
}

const sentences: readonly Sentence[] = [
  [
    'The shorter chain',
    () => {
      const { blocks } = overviewOf(partition(), 49_999)
      const of = (side: string): number => blocks!.filter(({ branch }) => branch === side).length
      return `The near side has added ${of('near')} blocks, the far side ${of('far')}.`
    },
  ],
  ['The shorter chain', () => `what a heal will undo now: ${measureOf(partition(), 'atRisk', 49_999)} blocks`],
  [
    'The shorter chain',
    () => `At ${Math.floor(timeOf(partition(), 'vanished', 1) / 1000)} s it comes: eight blocks are undone`,
  ],
  ['The shorter chain', () => `the payment to ${vanished(partition())[0]} has vanished`],
  ['The shorter chain', () => `60 %: now the payment to ${vanished(partition({ farShare: 0.6 }))[0]} vanishes`],
  [
    'The shorter chain',
    () => {
      const wins = seeds(12).filter((seed) => vanished(partition({}, seed))[0] === 'node 18').length
      return `With seeds 1 to ${wins} the near side wins each time`
    },
  ],
  [
    'The longer the cut',
    () => {
      const depth = (healAfter: number): number => measureOf(partition({ duration: 110_000, healAfter }), 'depth')
      return `After a cut of 20 s, ${depth(20_000)} blocks are undone. After 80 s it is ${depth(80_000)}.`
    },
  ],
  [
    'The longer the cut',
    () =>
      `40 % of the power on one side undoes about ${['no', 'one', 'two'][Math.round(expectedForkDepth(2.4, 3.6))]} blocks`,
  ],
  [
    'A merge keeps both',
    () => `all nodes have both after ${Math.ceil(timeOf(partition({ records: 'set' }), 'confirmed', 2) / 1000)} s`,
  ],
  [
    'A merge keeps both',
    () =>
      `${measureOf(partition(), 'confirmed')} on the left, ${measureOf(partition({ records: 'set' }), 'confirmed')} on the right`,
  ],
  ['Last writer wins', () => `the one to ${vanished(partition({ records: 'register' }))[0]}, though its side`],
  ['Build the merge', () => `Answer: the one to ${vanished(partition({ records: 'register' }))[0]}.`],
  [
    'Nine lines find',
    () =>
      `after ${Math.ceil(timeOf(partition({ records: 'set' }), 'confirmed', 2) / 1000)} s all nodes have both payments`,
  ],
  ['One new entry among 1,000', () => `found with ${newEntry().messages} messages`],
  [
    'One new entry among 1,000',
    () => {
      const { messages, characters, whole } = newEntry()
      return `${messages} messages with ${thousands(characters)} characters in all. The whole store has ${thousands(whole)}.`
    },
  ],
  [
    '97 % everywhere',
    () => {
      const run = lastCopy('scattered')
      return `after ${seconds(measureOf(run, 'time'))} all ${measureOf(run, 'complete')} peers are complete`
    },
  ],
  [
    'Fragments beat copies',
    () => `At 90 % two copies give ${percent(replicationAvailability(2, 0.9))}, three give 99.9 %`,
  ],
  [
    'Fragments beat copies',
    () =>
      `two copies give ${percent(replicationAvailability(2, 0.5))}, and 16 of 32 fragments ${percent(fragmentAvailability(16, 32, 0.5))}`,
  ],
  ['Repair too late', () => `${Math.round(40 * lost(every10))} of 40 objects are lost, ${percent(lost(every10))}`],
  ...[5000, 2500].map((repairInterval): Sentence => [
    'Repair too late',
    () => `${thousands(repairInterval)} ms: ${percent(lost(churn({ repairInterval })))} are lost.`,
  ]),
  ['Repair too late', () => `on average: ${percent(lost(churn({ repairInterval: 20_000 })))} are lost.`],
  [
    'Repair too late',
    () => {
      const [seldom, often] = [every10, churn({ repairInterval: 2500 })].map((spec) => measureOf(spec, 'messages'))
      return `${thousands(seldom!)} for a repair every 10 s, ${thousands(often!)} for every 2.5 s`
    },
  ],
  ['Repair too late', () => `With other seeds ${spread({ repairInterval: 10_000 }, 8)} are lost at 10 s.`],
  [
    'Repair too late',
    () =>
      `With five copies instead of three, ${percent(lost(churn({ repairInterval: 10_000, copies: 5 })))} are lost at 10 s.`,
  ],
  [
    'Same mean, different tail',
    () => `On the left ${percent(lost(every10))} of the objects are lost, on the right ${percent(lost(pareto))}.`,
  ],
  [
    'Same mean, different tail',
    () =>
      `${seconds(measureOf(every10, 'medianSession'))} on the left, ${seconds(measureOf(pareto, 'medianSession'))} on the right`,
  ],
  [
    'Same mean, different tail',
    () =>
      `the right side loses ${spread({ repairInterval: 10_000, tail: 'pareto' }, 8)}, the left side ${spread({ repairInterval: 10_000 }, 8)}`,
  ],
  ['Three beliefs', () => `for 20 s of stay: **${percent(lost(every10))}** lost.`],
]

describeNumbers('04-partitions', sentences)

describe('the demos on the slides of partitions', () => {
  test('undo eight blocks', () => {
    expect(measureOf(partition(), 'depth')).toBe(8)
  })

  test('leave all peers without the piece that nobody has', () => {
    expect(runOf(lastCopy('same')).world.measures()).toMatchObject({ complete: 0, rarest: 0, held: 31 / 32 })
  })

  test.each(measured)('lose so many objects with a repair every $interval ms', ({ interval, lost: share }) => {
    expect(lost(churn({ repairInterval: interval }))).toBeCloseTo(share, 9)
  })

  test('are predicted by the right answers', () => {
    expect(whosePayment.options[whosePayment.answer]).toBe('the near one counts')
    expect(vanished(partition())).toEqual(['node 18'])
    expect(runOf(lastCopy('scattered')).world.measures()).toMatchObject({ complete: 24 })
    expect(lastPiece.options[lastPiece.answer]).toBe('all of them')
    expect(repairEvery.options[repairEvery.answer]).toBe(`about ${10 * Math.round(4 * lost(every10))}`)
  })
})

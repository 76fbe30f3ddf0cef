/** The deck about limits and futures says what its runs do. */
import type { RunSpec } from '@peerlab/engine'
import { machinesBehind } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { stillTogether } from '../../../slides/15-futures/components/measured.ts'
import { machinesVote, takedownVote } from '../../../slides/15-futures/predictions.ts'
import { describeNumbers, measureOf, percent, thousands } from '../../support/deck-numbers.ts'

type Set = NonNullable<RunSpec['parameters']>

const takedown = (parameters: Set = {}, seed = 4): RunSpec => ({ scenario: 'takedown', seed, parameters })
const domains = takedown({ way: 'domains', rounds: 69 }, 3)
const radio: RunSpec = { scenario: 'radio', seed: 2 }
const handshake = (parameters: Set = {}): RunSpec => ({ scenario: 'handshake', seed: 7, parameters })
const prices = (topology: string): RunSpec => ({
  scenario: 'gossip',
  seed: 7,
  parameters: { rumors: 0, style: 'flood', duration: 3000, topology },
  actions: [{ time: 0, input: { action: 'publish', with: { node: 0 } } }],
})
const valley = (parameters: Set = {}): RunSpec => ({
  scenario: 'gossip',
  seed: 1,
  parameters: { loss: 0.3, latency: 80, rumors: 15, interval: 1000, duration: 20_000, ...parameters },
  actions: [{ time: 9000, input: { action: 'crash', with: { node: 0 } } }],
})

const share = (spec: RunSpec, name: string): string => percent(measureOf(spec, name))
const ms = (topology: string): number => Math.round(measureOf(prices(topology), 'time100'))

const twelveSeeds = Array.from({ length: 12 }, (_, i) => i + 1)
const meanTogether = (parameters: Set): number =>
  twelveSeeds.reduce((sum, seed) => sum + measureOf(takedown({ rounds: 2, ...parameters }, seed), 'reached'), 0) / 12

describeNumbers('15-futures', [
  [
    'It survives',
    () => `${share(takedown(), 'brokeAt')} are gone; on the left ${share(takedown({ removal: 'random' }), 'reached')}`,
  ],
  ['It survives', () => `On the right ${share(takedown(), 'reached')} hear the message at the end`],
  ['Losing the top', () => `In order: ${stillTogether.map(({ share: part }) => percent(part)).join(', ')}`],
  ['Without hubs', () => share(takedown({ topology: 'random-regular' }), 'reached')],
  [
    'The attacker needs',
    () =>
      `after 69 days; researchers estimate ${Math.round(measureOf(domains, 'estimate'))} machines, and there are 99`,
  ],
  [
    'How many machines',
    () =>
      `13,841 queries mean about ${Math.round(machinesBehind({ names: 50_000, tried: 500 }, 6, 13_841) / 1000)},000`,
  ],
  [
    'Post-quantum certificates',
    () => {
      const [now, today] = ['certificates', 'todaysCertificates'].map((name) => thousands(measureOf(handshake(), name)))
      return `${measureOf(handshake(), 'roundTrips')} in place of ${measureOf(handshake(), 'todaysRoundTrips')}, ${now} in place of ${today}`
    },
  ],
  [
    'Post-quantum certificates',
    () => {
      const missing = measureOf(handshake(), 'certificates') - 14_600
      return `14,600 bytes. ML-DSA-44 misses by ${missing} bytes. With 11 it is ${measureOf(handshake({ window: 11 }), 'roundTrips')}`
    },
  ],
  [
    'Post-quantum certificates',
    () => ['clientKey', 'serverKey'].map((name) => thousands(measureOf(handshake(), name))).join(', '),
  ],
  ['Prices on', () => `${ms('star')} ms on the left, and after ${ms('random-regular')} ms`],
  ['Prices on', () => ['star', 'random-regular'].map((topology) => measureOf(prices(topology), 'messages')).join(', ')],
  ['Three beliefs', () => `**${share(takedown(), 'brokeAt')}** were gone`],
  ['A messenger without', () => `${share(radio, 'lost')} of their messages`],
  ['Three beliefs', () => `**${ms('star')} ms,** the peers ${ms('random-regular')}`],
  [
    'Chat in a flooded',
    () => `${share(valley({ topology: 'star', style: 'flood' }), 'coverage')} have the latest message`,
  ],
  [
    'Chat in a flooded',
    () => {
      const peers = valley({ fanout: 6 })
      expect(measureOf(peers, 'coverage')).toBe(1)
      return `That costs ${measureOf(peers, 'perDelivery').toFixed(1)} packets`
    },
  ],
])

describe('a number in the deck about limits', () => {
  test.each(stillTogether)(
    'in the chart of takedowns is the mean of the runs: $name',
    ({ removal, removed, share: part }) => {
      expect(percent(meanTogether({ removal, removed }))).toBe(percent(part))
    },
  )

  test('is the right answer of each prediction', () => {
    expect(takedownVote.options[takedownVote.answer]).toBe(
      `about ${Math.round(100 * measureOf(takedown(), 'brokeAt'))} nodes`,
    )
    const machines = machinesBehind({ names: 50_000, tried: 500 }, 6, 13_841)
    expect(machinesVote.options[machinesVote.answer]).toBe(`about ${10 * Math.round(machines / 10_000)},000 machines`)
  })
})

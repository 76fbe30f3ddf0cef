/** The deck about trust says what its runs do. */
import type { RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cliqueShares, decoyShares, song } from '../../../slides/11-trust/components/measured.ts'
import { clique, decoys, encrypted } from '../../../slides/11-trust/predictions.ts'
import { describeNumbers, measureOf, percent } from '../../support/deck-numbers.ts'

type Set = NonNullable<RunSpec['parameters']>

const reputation = (parameters: Set = {}): RunSpec => ({ scenario: 'reputation', seed: 7, parameters })
const pollution = (notices: number, seed = 8): RunSpec => ({
  scenario: 'pollution',
  seed,
  parameters: { ...song, notices },
})
const records = (parameters: Set): RunSpec => ({ scenario: 'records', seed: 7, parameters })
const impostor = (parameters: Set = {}): RunSpec => ({ scenario: 'impostor', seed: 7, parameters })

const escrow = (way: string): RunSpec => ({ scenario: 'escrow', seed: 2, parameters: { way } })

const share = (spec: RunSpec, name: string, until?: number): string => percent(measureOf(spec, name, until))
const socialSybils = (parameters: Set = {}): RunSpec => ({ scenario: 'social-sybils', seed: 7, parameters })
/** How many readers found the newest version. */
const newest = (parameters: Set): string => share(records(parameters), 'newest')
const polluted = (notices: number): string => share(pollution(notices), 'polluted')

const twelveSeeds = Array.from({ length: 12 }, (_, i) => i + 1)
const meanPolluted = (notices: number): number =>
  twelveSeeds.reduce((sum, seed) => sum + measureOf(pollution(notices, seed), 'polluted'), 0) / twelveSeeds.length

/** The chance that one of so many answers is honest, as the table has it: whole percents, and 99.6 where that says more. */
function foundWith(answers: number, liars: number): string {
  const found = 100 * (1 - liars ** answers)
  return `${found > 99 ? found.toFixed(1) : Math.round(found)} %`
}

describeNumbers('11-trust', [
  ['1 % of misplaced', () => `the diamonds have ${share(reputation(), 'clique')} of all trust at the end`],
  ['1 % of misplaced', () => `with 10 % given back they keep ${share(reputation({ restart: 0.1 }), 'clique')}`],
  [
    '1 % of misplaced',
    () => {
      const [ten, fifty, all] = [10, 50, 300].map((rounds) => share(reputation(), 'clique', rounds * 1000))
      return `After 10 rounds it has ${ten}, after 50 rounds ${fifty}, after 300 rounds ${all}.`
    },
  ],
  ['What helps', () => `${share(reputation(), 'clique')} without a list`],
  [
    'Identities are free',
    () => {
      const runs = [{}, { sybils: 1000 }, { sybils: 1000, friendships: 2 }]
      const [first, more, friends] = runs.map((parameters) => measureOf(socialSybils(parameters), 'accepted'))
      return `${first} false identities accepted, then ${more}, then ${friends}.`
    },
  ],
  ['Half of the people', () => `${polluted(0.5)} of the copies are decoys; with 90 % it is ${polluted(0.9)}.`],
  ['Half of the people', () => `If nobody checks, ${polluted(0)} of the copies are decoys.`],
  [
    'Half of the people',
    () => {
      const first = Math.round(0.9 * song.copies)
      return `The attacker put ${first} decoys there.`
    },
  ],
  ['Decoys lose', () => [0, 0.5, 0.9].map((notices) => percent(meanPolluted(notices))).join(', ')],
  ['Decoys lose', () => `With p = 90 % and d = 50 % that is ${percent((0.9 * 0.5) / (1 - 0.9 * 0.5))}.`],
  ['Half of the nodes', () => [8, 2, 1].map((answers) => newest({ answers })).join(', ')],
  [
    'Half of the nodes',
    () => `${newest({ answers: 8, liars: 7 })}, by the first answer ${newest({ answers: 1, liars: 7 })}`,
  ],
  ...[1, 2, 8].map(
    (answers) =>
      ['One honest answer', () => `| ${answers} | ${foundWith(answers, 0.5)} | ${foundWith(answers, 0.9)} |`] as const,
  ),
  ['Perfect encryption', () => `read ${share(impostor(), 'read')} of the sentences`],
  [
    'Perfect encryption',
    () => {
      expect(measureOf(impostor({ router: 'listens' }), 'read')).toBe(0)
      return 'Set the router to "listens", without a check: it can read nothing.'
    },
  ],
  [
    'Perfect encryption',
    () => {
      const spec = impostor({ check: 'code' })
      return `${measureOf(spec, 'sentences')} sentences are read by then, and all ${measureOf(spec, 'noticed')} pairs hang up`
    },
  ],
  [
    'A name made',
    () => {
      expect(measureOf(impostor({ check: 'peer-id' }), 'sentences')).toBe(0)
      const [before, after] = ['code', 'peer-id'].map((check) => measureOf(impostor({ check }), 'noticed'))
      expect(before).toBe(after)
      return `all ${after} pairs notice on both sides. On the left, ${measureOf(impostor({ check: 'code' }), 'sentences')} sentences`
    },
  ],
  ['The third key', () => ['custodian', 'escrow'].map((way) => share(escrow(way), 'robbed')).join(', ')],
  ['The third key', () => ['custodian', 'escrow'].map((way) => share(escrow(way), 'expected')).join(', ')],
  ['The third key', () => `${share(escrow('escrow'), 'judged')} of the sales needed the third party`],
  ['The third key', () => `10 % and 5 % give ${(100 * 0.1 * 0.05).toFixed(1)} %`],
  ['Three beliefs', () => `27 of 30 were honest. The clique got **${share(reputation(), 'clique')}.**`],
  ['Three beliefs', () => `First answer: **${share(records({ answers: 1 }), 'old')}** read an old version.`],
  ['Three beliefs', () => `The router read **${share(impostor(), 'read')}.**`],
  ['Only buyers', () => `500 · 1 € · 5 % = ${500 * 0.05} €`],
])

describe('a number in the deck about trust', () => {
  test.each(cliqueShares)('in the chart of the clique is that of the run where $name returns', ({ restart, share }) => {
    expect(measureOf(reputation({ restart }), 'clique')).toBeCloseTo(share, 2)
  })

  test.each(decoyShares)('in the chart of decoys is the mean of the runs where $name checks', ({ notices, share }) => {
    expect(percent(meanPolluted(notices))).toBe(percent(share))
  })

  test('is the right answer of each prediction', () => {
    expect(clique.options[clique.answer]).toBe('nearly all')
    expect(measureOf(reputation(), 'clique')).toBeGreaterThan(0.9)
    expect(decoys.options[decoys.answer]).toBe(`about ${Math.round(10 * measureOf(pollution(0.5), 'polluted')) * 10} %`)
    expect(decoys.question).toContain(`${measureOf(pollution(0), 'downloads')} people`)
    expect(encrypted.options[encrypted.answer]).toBe('every word')
    expect(measureOf(impostor(), 'read')).toBe(1)
  })
})

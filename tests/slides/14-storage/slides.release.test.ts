/** Checks the numbers in the storage and computing deck against simulation runs. */
import type { RunSpec } from '@peerlab/engine'
import { adaptiveReplication, quorumError } from '@peerlab/engine/measures'
import { describe, expect, test } from 'vitest'
import { answers, quorumShares } from '../../../slides/14-storage/components/measured.ts'
import { modelPoisoning, page, pieces, quorum } from '../../../slides/14-storage/predictions.ts'
import { describeNumbers, measureOf, percent, runOf } from '../../support/deck-numbers.ts'
import '../../book/14-storage.ts'

type ScenarioParameters = NonNullable<RunSpec['parameters']>

const spec =
  (scenario: string) =>
  (parameters: ScenarioParameters = {}): RunSpec => ({ scenario, seed: 7, parameters })
const providers = spec('providers')
const coding = spec('coding')
const repair = spec('repair')
const volunteers = spec('volunteers')
const learning = spec('federated-learning')
const honest = (parameters: ScenarioParameters = {}): RunSpec => learning({ liars: 0, ...parameters })

const share = (run: RunSpec, name: string): string => percent(measureOf(run, name))
/** The repair traffic in multiples of the file size. */
const moved = (repairAt: number): string => String(Math.round(10 * measureOf(repair({ repairAt }), 'moved')) / 10)
/** The global model's accuracy after each round. */
const accuracies = (run: RunSpec): readonly number[] =>
  runOf(run)
    .world.curves(100)
    .measured.points.map(([, y]) => y)
const roundsTo = (accuracy: number, run: RunSpec): number => accuracies(run).findIndex((each) => each >= accuracy)

describeNumbers('14-storage', [
  ['stale-records', () => `${share(providers(), 'read')} succeed, ${share(providers(), 'misled')} find a stale record`],
  ['provider-records', () => `1 − 0.9²⁰ = ${percent(1 - 0.9 ** 20)}`],
  ['pinning', () => `${share(providers({ pins: 1 }), 'read')} of the readers`],
  ['pinning', () => `${share(providers({ cache: 12 }), 'read')} of the readers`],
  [
    'replicas-vs-pieces',
    () =>
      [0.3, 0.5].map((away) => `${share(coding({ away }), 'pieces')}, ${share(coding({ away }), 'copies')}`).join(', '),
  ],
  [
    'replicas-vs-pieces',
    () => ['pieces', 'expectedPieces', 'copies'].map((name) => share(coding({ away: 0.5 }), name)).join(', '),
  ],
  ...[0.2, 0.415, 0.5].map(
    (away) =>
      [
        'break-even',
        () => {
          const [copies, coded] = ['expectedCopies', 'expectedPieces'].map((name) => measureOf(coding({ away }), name))
          const small = coded! < 0.01 ? `${(100 * coded!).toFixed(1)}%` : percent(coded!)
          return `| ${100 * away}% | ${percent(copies!)} | ${small} |`
        },
      ] as const,
  ),
  ['eager-repair', () => `${Math.round(Number(moved(39)))} file sizes, and ${moved(25)}`],
  ...[39, 35, 25, 20].map(
    (repairAt) =>
      [
        'lazy-repair',
        () => {
          expect(measureOf(repair({ repairAt }), 'lost')).toBe(repairAt === 20 ? 1 : 0)
          return `| ${repairAt} | ${moved(repairAt)} times`
        },
      ] as const,
  ),
  [
    'matching-results',
    () => `${share(volunteers(), 'wrong')}, without it ${share(volunteers({ faulty: 0 }), 'wrong')}`,
  ],
  [
    'adaptive-replication',
    () => {
      const { checked, wrong } = adaptiveReplication(0.05, 1000)
      return `| ${percent(checked)} | ${(100 * wrong).toFixed(1)}% |`
    },
  ],
  [
    'hundred-devices',
    () => [honest(), honest({ skew: 1 })].map((run) => `${share(run, 'accuracy')}, ${share(run, 'alone')}`).join(', '),
  ],
  ['hundred-devices', () => `95% takes ${[1, 5, 20].map((epochs) => roundsTo(0.95, honest({ epochs }))).join(', ')}`],
  [
    'model-poisoning',
    () => {
      const [before, after] = accuracies(learning()).slice(20, 22).map(percent)
      return `${before} after 20 rounds, ${after} later, ${share(learning({ rule: 'median' }), 'accuracy')}`
    },
  ],
  ['beliefs', () => page.options[page.answer]!],
  ['beliefs', () => `**${share(volunteers(), 'wrong')}** of these`],
  ['beliefs', () => accuracies(learning()).slice(20, 22).map(percent).join(' to ')],
])

describe('the storage deck', () => {
  test.each(quorumShares)(
    "the chart's error rate for a quorum of $name matches quorumError()",
    ({ quorum: wanted, share: shown }) => {
      expect(percent(quorumError(0.2, wanted))).toBe(percent(shown))
    },
  )

  test("the three volunteers' results in the figure are the Collatz step counts computed with 32-bit and 64-bit arithmetic", () => {
    const steps = (bits: number): number => {
      let count = 0
      for (let n = 63_728_127n; n !== 1n; count++) n = BigInt.asUintN(bits, n % 2n === 0n ? n / 2n : 3n * n + 1n)
      return count
    }
    expect(answers).toEqual([steps(32), steps(64), steps(32)])
  })

  test("each prediction's correct answer matches the simulation", () => {
    const { reads } = runOf(providers()).world.history!() as unknown as { reads: { time: number; result: string }[] }
    expect(reads.findLast(({ result }) => result === 'page')!.time).toBeLessThan(30)
    expect(page.options[page.answer]).toBe('until hour 30')
    expect(measureOf(coding({ away: 0.5 }), 'copies')).toBeLessThan(measureOf(coding({ away: 0.5 }), 'pieces'))
    expect(pieces.options[pieces.answer]).toBe('two replicas')
    const tens = (value: number): number => 10 * Math.round(10 * value)
    expect(quorum.options[quorum.answer]).toBe(`about ${tens(measureOf(volunteers(), 'wrong'))}%`)
    expect(modelPoisoning.options[modelPoisoning.answer]).toBe(`about ${tens(measureOf(learning(), 'accuracy'))}%`)
  })
})

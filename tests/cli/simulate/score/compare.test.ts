import { expect, test } from 'vitest'
import { betterFile, compare } from '../../../../cli/simulate/score/compare.ts'
import { configWith, mildTopic } from './configs.ts'
import { printComparison } from '../../../../cli/simulate/score/print-comparison.ts'
import { terminal } from '../../support/terminal.ts'

const candidate = (file: string, changes = {}) => ({ file, config: configWith(changes), runs: [], isIncomplete: false })
const mild = candidate('mild')

test.each([
  ['P3', { topic: { meshMessageDeliveriesWeight: 0 } }],
  ['P3b', { topic: { meshFailurePenaltyWeight: 0 } }],
  ['P4', { topic: { invalidMessageDeliveriesWeight: 0 } }],
  ['P6', { params: { IPColocationFactorWeight: 0 } }],
  ['topic scores', { params: { topics: {} } }],
  ['scores for a renamed topic', { params: { topics: {} }, rates: { renamed: 1 } }],
])('a mild file beats one without %s, in either order', (_name, changes) => {
  const off = candidate('off', changes)
  expect(betterFile(compare(mild, off))).toBe('mild')
  expect(betterFile(compare(off, mild))).toBe('mild')
})

test.each([
  ['P3', { topic: { meshMessageDeliveriesWeight: -458 } }],
  ['P7', { params: { behaviourPenaltyThreshold: 2 } }],
])('a harsher %s is a trade-off between honest peers and attackers', (_name, changes) => {
  const { verdict, differences } = compare(candidate('harsh', changes), mild)
  expect(verdict).toBe('trade-off')
  for (const { side, favors } of differences) expect(favors).toBe(side === 'honest' ? 'mild' : 'harsh')
})

test.each([
  [0.995, false, 'same', null],
  [0.9, false, 'better', 'mild'],
  [0.9, true, 'incomplete', null],
])('against a delivery of %d (incomplete: %s), the verdict is %s', (share, isIncomplete, verdict, better) => {
  const runs = (delivery: number) => [{ trial: 'pause', measures: { delivery } }]
  const comparison = compare({ ...mild, runs: runs(1) }, { ...mild, file: 'lossy', runs: runs(share), isIncomplete })
  expect(comparison.verdict).toBe(verdict)
  expect(betterFile(comparison)).toBe(better)
})

test('a trade-off says which file is easier on honest peers, and which is harder on attackers', () => {
  const { out, captured } = terminal({ columns: 100 })
  const harsh = candidate('harsh', { params: { behaviourPenaltyThreshold: 2 } })
  printComparison(out, ['harsh', 'mild'], compare(harsh, mild))
  expect(captured.out).toMatch(
    /\nIt's a trade-off: mild is easier on honest peers, and harsh is harder on attackers\.\n$/,
  )
  printComparison(out, ['off', 'mild'], compare(candidate('off', { params: { topics: {} } }), mild))
  expect(captured.out).toMatch(/\nmild does better than off on these checks\.\n$/)
})

test('two files that both tolerate any number of broken promises are the same', () => {
  const changes = { params: { behaviourPenaltyWeight: 0 } }
  expect(compare(candidate('a', changes), candidate('b', changes))).toEqual({ verdict: 'same', differences: [] })
})

test.each([
  ['1900ms', 'same'],
  ['1899ms', 'better'],
])('with a margin of a twentieth of the larger value, a window of %s against 2s is %s', (window, verdict) => {
  expect(compare(candidate('narrow', { topic: { meshMessageDeliveriesWindow: window } }), mild).verdict).toBe(verdict)
})

test.each([
  { blocks: 1 / 12, votes: 1 / 12 },
  { votes: 1 / 12, blocks: 1 / 12 },
])('a file with an extra topic is compared by its worst one, given the rates %j', (rates) => {
  const topics = { blocks: mildTopic, votes: { ...mildTopic, meshFailurePenaltyWeight: 0 } }
  expect(compare(candidate('extra', { params: { topics }, rates }), mild).differences).toMatchObject([
    { scope: "each file's worst topic", favors: 'mild' },
  ])
})

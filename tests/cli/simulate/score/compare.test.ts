import { expect, test } from 'vitest'
import { betterFile, compare } from '../../../../cli/simulate/score/compare.ts'
import { configWith } from './configs.ts'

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

import { expect, test } from 'vitest'
import { assignColors, chooseLabels } from '../../../ui/dashboard/line-colors.ts'
import { endsInLongestGap } from '../../../ui/dashboard/plot.ts'

const peers = ['ann', 'bob', 'cy', 'dee', 'eli']
const graph = (unusual: string) => peers.map((name) => ({ name, values: [1, name === unusual ? 9 : 1] }))

test('a peer that stands out in one graph is labeled in the other too', () => {
  expect(chooseLabels([graph('bob'), graph('dee')], 5)).toEqual([
    ['bob', 'dee'],
    ['dee', 'bob'],
  ])
})

test('peers never share a color, but statistics in different graphs do', () => {
  const colors = assignColors([['ann'], ['bob'], ['p50', 'p99'], ['total']], new Set(peers))
  expect(new Set(colors.values()).size).toBe(4)
  expect(colors.get('total')).toBe(colors.get('p50'))
})

test('a peer keeps its color when other labels come and go', () => {
  const before = assignColors([['ann', 'bob']], new Set(peers))
  expect(assignColors([['cy', 'dee', 'bob']], new Set(peers), before).get('bob')).toBe(before.get('bob'))
})

test.each([
  ['.x.xxx.x...', true],
  ['xx...x.x...', false],
  ['xxxx..', false],
  ['....', false],
])('the samples %s end in a notable silence: %s', (pattern, expected) => {
  expect(endsInLongestGap(Array.from(pattern, (step) => (step === 'x' ? 1 : null)))).toBe(expected)
})

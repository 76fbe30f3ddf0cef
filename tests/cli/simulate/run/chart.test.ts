/** Tests the terminal chart's axes and how its curves are layered. */
import type { Curve } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { chartLines, comparisonChartLines, endingAt, overlay } from '../../../../cli/simulate/run/chart.ts'
import { terminal } from '../../support/terminal.ts'

const curve = (label: string, ...numbers: readonly number[]): Curve => ({
  label,
  points: numbers.flatMap((x, i) => (i % 2 === 0 ? [[x, numbers[i + 1]!] as const] : [])),
})
const rising = curve('up', 100, 0, 200, 1)
const plainLines = (measured: Curve, other = curve('none')): string[] =>
  comparisonChartLines(terminal({ plain: true }), measured, other)

test.each([
  [10, 20],
  [50, 39],
  [200, 60],
])('in a %i-column terminal, the chart is %i columns wide and labels both ends of the time axis', (columns, width) => {
  const lines = chartLines(terminal({ columns }), { measured: rising, formula: null })
  expect(
    lines
      .slice(0, 9)
      .map((row) => row.slice(0, 7).trim())
      .join(),
  ).toBe('100%,,,,50%,,,,0%')
  expect(lines.slice(9)).toEqual([`${' '.repeat(9)}100 ms${' '.repeat(width - 12)}200 ms`, `${' '.repeat(9)}── up`])
  expect(lines[8]).toEqual(expect.stringMatching(/^ {5}0% ┼─*╯$/))
  expect(lines[0]).toEqual(expect.stringMatching(/^ {3}100% ┼ +╭─*$/))
  expect(lines[0]).toHaveLength(width + 8)
})

test('the chart draws a second curve as dots behind the first curve, and adds it to the legend', () => {
  const lines = comparisonChartLines(terminal(), rising, curve('level', 100, 0.5, 200, 0.5))
  expect(lines.slice(0, 9).map((row) => row.includes('·'))).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8].map((row) => row === 4))
  expect(lines[4]).toEqual(expect.stringMatching(/·╭─+╯·+$/))
  expect(lines[10]!.trim()).toBe('── up   ·· level')
  const axis = ' '.repeat(9)
  expect(overlay(`${axis} ab  c`, `${axis}.. . . ..`, (text) => `<${text}>`)).toBe('.<ab>. <c> ..')
  expect(overlay(`${axis} a `, '', String)).toBe(' a')
})

test('formats values as percentages only if both curves stay between 0 and 1', () => {
  expect(plainLines(curve('up', 0, -1, 10, 0.5)).at(-1)).toBe('At 10 ms: up 0.5.')
  expect(plainLines(rising, curve('other', 100, 0, 200, 2)).at(-1)).toBe('At 200 ms: up 1; other 2.')
})

test.each<[points: readonly number[], end: string]>([
  [[100, 20, 200, 39, 1000, 40], '250 ms'],
  [[100, 20, 200, 38.9, 1000, 40], '1,000 ms'],
  [[100, 40, 200, 30, 300, 20, 9000, 20], '400 ms'],
])('cuts off the chart shortly after the curve settles within 5%% of its final value: %j', (points, end) => {
  expect(plainLines(curve('up', ...points)).at(-1)).toContain(`At ${end}:`)
})

test('extends the time axis until the slower of the two curves levels off', () => {
  expect(plainLines(curve('up', 0, 0, 10, 1, 900, 1), curve('other', 0, 0, 200, 1)).at(-1)).toContain('At 300 ms')
})

test("ends the time axis with the run, at the measured curve's final value", () => {
  const curves = { measured: curve('up', 0, 0, 110, 1), formula: curve('line', 0, 0, 200, 1) }
  const lines = chartLines(terminal({ plain: true }), endingAt(curves, 100))
  expect(lines.at(-1)).toBe('At 100 ms: up 100%; formula (line) 50%.')
})

test('the chart is omitted if the curve has no points or all of its points have the same timestamp', () => {
  expect(plainLines(curve('up'))).toEqual([])
  expect(plainLines(curve('up', 5, 0, 5, 1))).toEqual([])
})

test.each([
  ['drops late', [0, 1, 90, 1, 100, 0.25], 'At 100 ms: up 25%.'],
  ['ends in a step', [0, 0, 100, 0, 100, 0.15], 'At 100 ms: up 15%.'],
  ['is constant', [0, 1, 100, 1], 'At 100 ms: up 100%.'],
])('shows the whole of a curve that %s', (_, points, end) => {
  expect(plainLines(curve('up', ...points)).at(-1)).toBe(end)
})

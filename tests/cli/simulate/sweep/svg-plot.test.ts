/** Tests the SVG plot's layout and series styles. */
import { findScenario, type Measure } from '@peerlab/engine'
import { expect, test } from 'vitest'
import type { RunGroup } from '../../../../cli/simulate/sweep/statistics.ts'
import { maxSeries, svgPlot } from '../../../../cli/simulate/sweep/svg-plot.ts'
import { element } from '../../../../cli/simulate/sweep/svg.ts'
import { count, groupOf, share, time } from './groups.ts'

type Part = { readonly tag: string; readonly text: string } & { readonly [attribute: string]: string }

function plot(groups: readonly RunGroup[], measures: readonly Measure[] = [time], notes: string[] = []) {
  const by = Object.keys(groups[0]!.values)
  const svg = svgPlot(findScenario('gossip'), { by, isOrdered: true, measures }, groups, notes)
  const parts = [...svg.matchAll(/<(\w+)([^>]*)>([^<\n]*)/g)].map(([, tag, attributes, text]): Part => {
    const pairs = [...attributes!.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, name, value]) => [name, value])
    return { ...Object.fromEntries(pairs), tag, text: text!.replaceAll('&#61;', '=') } as Part
  })
  const all = (tag: string): Part[] => parts.filter((part) => part.tag === tag)
  const axes = all('line').filter(({ stroke }) => stroke === '#222222')
  const xTicks = axes.filter(({ x1, x2 }) => x1 === x2)
  return {
    ...{ svg, all, xTicks, axes: axes.filter(({ y1, y2 }) => y1 === y2) },
    grid: all('line').filter(({ stroke }) => stroke === '#dddddd'),
    xLabels: xTicks.map((tick) => parts[parts.indexOf(tick) + 1]!),
    yLabels: all('text').filter((part) => part['text-anchor'] === 'end'),
    texts: (start: string): Part[] => all('text').filter(({ text }) => text.startsWith(start)),
  }
}

const at = (part: Part | undefined, name: string): number => Number(part![name])
const byFanout = (...means: readonly (number | null)[]): RunGroup[] =>
  means.map((mean, i) => groupOf({ fanout: i + 1 }, mean))
const lines = (number: number): RunGroup[] =>
  Array.from({ length: number }, (_, loss) =>
    [2, 3].map((fanout) => groupOf({ fanout, loss }, 50 * fanout - 100)),
  ).flat()

test('names a metric as the table does, and gives its label as a subtitle', () => {
  const { texts } = plot(byFanout(0.5, 1), [share])
  expect(texts('Gossip')[0]!.text).toBe('Gossip: coverage')
  expect(texts('informed')).toHaveLength(1)
})

test('adds a unit to an axis title only if it differs from the name', () => {
  const { all } = plot(
    [0, 0.5].map((loss) => groupOf({ loss }, 0.5)),
    [share, count],
  )
  expect(all('text').map(({ text }) => text)).toEqual(
    expect.arrayContaining(['coverage (%)', 'messages', 'loss: packet loss']),
  )
  expect(plot([1, 2].map((latency) => groupOf({ latency }, 1))).texts('latency')[0]!.text).toMatch(
    /^latency: .+ \(ms\)$/,
  )
})

test.each<[means: readonly (number | null)[], from: string, to: string]>([
  [[20, 50], '0', '50'],
  [[75, 100], '0', '100'],
  [[80, 100], '80', '100'],
  [[-100, -80], '-100', '-80'],
  [[-100, -75], '-100', '0'],
  [[-20, 40], '-20', '40'],
  [[50, 50], '0', '50'],
  [[-50, -50], '-50', '0'],
  [[0, 0], '0', '1'],
  [[null, null], '0', '1'],
  [[null, 90, 100], '90', '100'],
])('the y-axis starts at 0 unless all of the plotted means are far from 0: %j', (means, from, to) => {
  const { yLabels, grid, axes, svg } = plot(byFanout(...means))
  expect(yLabels[0]!.text).toEqual(from)
  expect(yLabels.at(-1)!.text).toEqual(to)
  expect([grid[0], grid.at(-1)].map((each) => at(axes[0], 'y1') - at(each, 'y1'))).toEqual([0, 300])
  expect(svg).not.toMatch(/NaN|undefined|null/)
})

test('puts a tick at each numeric value if there are at most 13 values, and at round numbers otherwise', () => {
  const labels = (length: number): string[] =>
    plot(Array.from({ length }, (_, i) => groupOf({ fanout: length - i }, 1))).xLabels.map(({ text }) => text)
  expect(labels(13).join(' ')).toBe('1 2 3 4 5 6 7 8 9 10 11 12 13')
  expect(labels(14).join(' ')).toBe('2 4 6 8 10 12 14')
})

test('gives each categorical value a tick, draws no connecting line, and staggers long labels', () => {
  const rowsOf = (length: number, labelLength: number): number[] => {
    const groups = Array.from({ length }, (_, i) => groupOf({ style: i === 0 ? 'x'.repeat(labelLength) : `${i}` }, 1))
    const { xLabels, xTicks, all } = plot(groups)
    expect(all('polyline')).toEqual([])
    expect(new Set(xLabels.map((label, i) => at(label, 'y') - at(xTicks[i], 'y2'))).size).toBe(1)
    return xLabels.map((label) => Math.sign(at(label, 'y') - at(xLabels[0], 'y')))
  }
  expect(rowsOf(14, 2)).toEqual(Array(14).fill(0))
  expect(rowsOf(5, 16)).toEqual([0, 0, 0, 0, 0])
  expect(rowsOf(5, 17)).toEqual([0, 1, 0, 1, 0])
})

test('gives every series a distinct style that matches its legend entry, and a single series no legend', () => {
  const { all } = plot(lines(maxSeries))
  const styleOf = (part: Part): string => `${part['stroke']} ${part['stroke-dasharray']}`
  const samples = all('line').filter((part) => part['stroke-width'] === '2')
  expect(new Set(all('polyline').map(styleOf)).size).toBe(24)
  expect(samples.map(styleOf)).toEqual(all('polyline').map(styleOf))
  expect(plot(lines(1)).texts('loss=')).toEqual([])
})

test('element() rounds numbers, omits undefined attributes, and escapes attribute values', () => {
  expect(element('a', { x: 1.236, y: undefined, z: '"' })).toBe('<a x="1.24" z="&#34;"/>')
  expect(element('a', {}, '<b/>')).toBe('<a><b/></a>')
})

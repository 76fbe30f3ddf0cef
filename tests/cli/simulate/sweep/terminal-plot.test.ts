/** Tests the terminal chart of a sweep's means. */
import type { Measure } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { plotData } from '../../../../cli/simulate/sweep/series.ts'
import type { RunGroup } from '../../../../cli/simulate/sweep/statistics.ts'
import { terminalPlot } from '../../../../cli/simulate/sweep/terminal-plot.ts'
import { terminal } from '../../support/terminal.ts'
import { count, groupOf, share, time } from './groups.ts'

function draw(groups: readonly RunGroup[], measure: Measure = time, columns = 80): string[] {
  const shape = { by: Object.keys(groups[0]!.values), isOrdered: true, measures: [measure] }
  return terminalPlot(terminal({ columns }), measure, plotData(shape, groups, measure)!)
}

const rising = [groupOf({ fanout: 2 }, 0.2, 0.2), groupOf({ fanout: 10 }, 0.6, 0.2)]
const labelsOf = (lines: readonly string[]): string[] => lines.slice(1, 10).map((row) => row.slice(0, 7).trim())

test.each([
  [10, 29],
  [50, 48],
  [200, 69],
])('in a %i-column terminal, the chart is %i columns wide', (columns, width) => {
  const lines = draw(rising, share, columns)
  expect(lines[10]!.length).toEqual(width)
  expect(lines[1]!.length + 1).toEqual(width)
})

test.each([
  [10, '15,10,5'],
  [0, '0.5,0,-0.5'],
])('a curve with the constant value %d is drawn in the vertical center of the plot', (mean, labels) => {
  const lines = draw(
    [1, 2].map((fanout) => groupOf({ fanout }, mean)),
    count,
  )
  expect(lines[0]).toBe('messages')
  expect(labelsOf(lines).filter(Boolean).join()).toEqual(labels)
  expect(lines.slice(1, 10).map((row) => /[─·]/.test(row))).toEqual(labelsOf(lines).map((_, row) => row === 4))
})

test('draws no plot if the parameter is categorical or there is only one data point', () => {
  expect(draw(['push', 'pull'].map((style) => groupOf({ style }, 1)))).toEqual([])
  expect(draw([groupOf({ fanout: 1 }, null), groupOf({ fanout: 2 }, 1)])).toEqual([])
})

test('the terminal plot draws the first three series, and says how many more there are', () => {
  const lines = draw([0, 1, 2, 3, 4].flatMap((loss) => [1, 2].map((fanout) => groupOf({ fanout, loss }, fanout))))
  expect(lines.filter((line) => line.startsWith('time'))).toEqual(
    [0, 1, 2].map((loss) => `time: time to all (ms), loss=${loss}`),
  )
  expect(lines.slice(-2)).toEqual(['', '2 more series not shown. Use --plot FILE.svg to draw them all.'])
})

test('the x-axis uses a numeric parameter if possible, and breaks ties by choosing the parameter with the most values', () => {
  const groups = [1, 2, 3, 4].map((i) =>
    groupOf({ style: `s${i}`, loss: i % 2, fanout: i % 3, mixed: i > 1 ? i : 'x' }, 1),
  )
  const across = (...by: readonly string[]) => plotData({ by, isOrdered: false, measures: [] }, groups, time)!
  expect(
    [across('style', 'loss'), across('loss', 'fanout'), across('mixed', 'loss')].map((data) => data.xParameter),
  ).toEqual(['loss', 'fanout', 'loss'])
  expect(plotData({ by: ['style', 'loss'], isOrdered: true, measures: [] }, groups, time)!.xParameter).toBe('style')
  expect(across('mixed').isNumeric).toBe(false)
  expect(across('fanout', 'loss', 'unknown').series[0]!.label).toBe('loss=1, unknown=not set')
})

test('the legend names the points at which some runs had no value', () => {
  const groups = [
    groupOf({ fanout: 1 }, null, null, 9),
    groupOf({ fanout: 2 }, 400, 30, 5),
    groupOf({ fanout: 3 }, 200),
  ]
  expect(draw(groups).at(-1)!.trim()).toBe('Excludes runs with no value at fanout 1, 2')
})

/** Tests formatting a sweep's means as a table and as sentences. */
import { expect, test } from 'vitest'
import { formatMeanAndMargin, formatSignificant } from '../../../../cli/simulate/sweep/format-numbers.ts'
import { metricsThatFit, tableLines } from '../../../../cli/simulate/sweep/table.ts'
import { terminal } from '../../support/terminal.ts'
import { count, groupOf, share, summaryOf, time } from './groups.ts'

const groups = [
  groupOf({ style: 'push', fanout: 1 }, 1234.56, 12.3),
  { ...groupOf({ style: 'lazy-push', fanout: 10 }, 7, null, 8), failed: 2 },
  groupOf({ style: 'pull', fanout: 2 }, null, null, 9),
]
const shape = { by: ['style', 'fanout'], isOrdered: false, measures: [time] }

test('left-aligns text, right-aligns numbers, and lines up the means', () => {
  expect(tableLines(terminal(), shape, groups)).toEqual([
    '                                       time',
    'style      fanout  runs  failed          ms  none',
    'push            1     9       0  1,235 ± 12     0',
    'lazy-push      10     9       2      7          8',
    'pull            2     9       0      -          9',
  ])
})

test('omits the "failed", "none", and interval columns when they are unused, and makes the header bold', () => {
  const context = terminal({ isTTY: true, hasColor: true })
  expect(tableLines(context, { ...shape, by: [], measures: [count] }, [groupOf({}, 5)])).toEqual([
    ...['      messages', 'runs'].map(context.out.bold),
    '   9         5',
  ])
})

test('with --plain, a sweep without parameters is one group', () => {
  const lines = tableLines(terminal({ plain: true }), { ...shape, by: [], measures: [count] }, [groupOf({}, 5)])
  expect(lines).toEqual(['All: 9 runs.', '  messages: mean 5, from 9 runs.'])
})

test("metrics that don't fit move to additional tables, with at least one metric in each table", () => {
  const wide = { ...shape, by: [], measures: [share, time, count] }
  const one = [groupOf({}, 1)]
  const fit = (columns: number, plain = false): number => metricsThatFit(terminal({ columns, plain }), wide, one).length
  expect([1, 21, 22, 31, 32].map((columns) => fit(columns))).toEqual([1, 1, 2, 2, 3])
  expect(fit(1, true)).toBe(3)
  const tables = tableLines(terminal({ columns: 22 }), wide, one)
    .join('\n')
    .split('\n\n')
  expect(tables.map((table) => table.split('\n')[0]!.trim())).toEqual(['coverage  time', 'messages'])
})

test.each<[mean: number, half: number | null, factor: number, shown: readonly (string | null)[]]>([
  [0.93217, 0.0149, 100, ['93.2', '1.5']],
  [10, 2, 1, ['10.0', '2.0']],
  [1.23456, 0, 1, ['1.235', '0']],
  [-12.3456, null, 1, ['-12.35', null]],
  [0, null, 1, ['0', null]],
  [1e-9, 1e-9, 1, ['0.000000', '0.000000']],
  [54_321.5, 456, 1, ['54,322', '456']],
])(
  'rounds the margin to two significant digits and the mean to the same precision: %d ± %d',
  (mean, half, factor, shown) => {
    expect(formatMeanAndMargin(summaryOf(mean, half), { factor, unit: '' })).toEqual(shown)
  },
)

test('rounds a number to four significant digits if it has no margin of error', () => {
  expect([1234.56, 0.0123456, 0, Infinity].map(formatSignificant)).toEqual(['1,235', '0.01235', '0', '∞'])
})

import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import BarChart from '../../../ui/charts/BarChart.vue'
import RowChart from '../../../ui/charts/RowChart.vue'
import XYChart from '../../../ui/charts/XYChart.vue'
import { attributesOf, stylesOf, textsOf } from '../support/page.ts'

/** Until it's measured, a chart is 640 by 272 pixels, so one unit is one pixel. */
const plot = (props: object) =>
  mount(XYChart, {
    props: { label: '', x: { domain: [0, 640] }, y: { domain: [0, 272] }, series: [], isSparkline: true, ...props },
  })
const points = [
  [160, 68],
  [200, NaN],
  [320, 136],
]

test.each([
  ['line', ['M160 204L320 136'], []],
  ['step', ['M160 204H320V136'], []],
  ['area', ['M160 204L320 136V272H160z', 'M160 204L320 136'], []],
  ['dots', [], ['160', '320']],
  ['line-dots', ['M160 204L320 136'], ['160', '320']],
])('draws the shape "%s" through the points that have a value', (shape, paths, dots) => {
  const chart = plot({ series: [{ points: [] }, { points, shape }] })
  expect(attributesOf(chart, 'path', 'd')).toEqual(paths)
  expect(attributesOf(chart, 'circle', 'cx')).toEqual(dots)
})

test.each([
  [(x) => x - 160, /^M160 272L.*L432 0$/],
  [() => 136, /^M0 136L.*L640 136$/],
])('samples %s wherever it is inside the axes', (curve, path) => {
  expect(
    plot({ series: [{ points: curve }] })
      .get('path')
      .attributes('d'),
  ).toMatch(path)
})

test('a mark is a point with both coordinates and a rule with one, even at zero', () => {
  const marks = [{ x: 0 }, { y: 0 }, { y: 136, side: 'left' }, { x: 160, y: 0 }]
  const chart = plot({ marks: marks.map((mark) => ({ ...mark, label: 'a' })) })
  expect(attributesOf(chart, '.rule', 'd')).toEqual(['M0 0V272', 'M0 272H640', 'M0 136H640'])
  expect(chart.get('circle').attributes()).toMatchObject({ cx: '160', cy: '272' })
  expect(attributesOf(chart, 'tspan', 'x')).toEqual(['9.6', '630.4', '9.6', '160'])
})

test('labels each line once, and moves apart the labels that would overlap', () => {
  const chart = plot({
    series: [{ points, label: 'a', labelAt: [0, 68] }, { points }, { points, label: 'b' }, { points, label: 'c' }],
  })
  expect(textsOf(chart, 'text')).toEqual(['a', 'b', 'c'])
  expect(attributesOf(chart, 'tspan', 'y').map(Math.round)).toEqual([204, 136, 155])
})

test('automatic axes cover the marks as well as the data', () => {
  const chart = plot({ x: {}, y: {}, series: [{ points: [[1, 1]] }], marks: [{ x: 10 }, { y: 4 }], isSparkline: false })
  expect(textsOf(chart, '.axes text').join(' ')).toBe('0 1 2 3 4 0 2 4 6 8 10')
})

test('a bar adds up its parts and stays inside the axis', async () => {
  const rows = [
    { parts: [{ value: 1 }, { value: 3 }] },
    { value: 2, text: 'two', note: 'note' },
    { value: 20 },
    { value: -1 },
  ]
  const chart = mount(BarChart, { props: { label: '', rows, x: { domain: [0, 8], ticks: [0, 4] } } })
  expect(stylesOf(chart, '.bar', '--share')).toEqual(['0.5', '0.25', '1', '0'])
  expect(stylesOf(chart, '.bar > div', 'flex-grow').slice(0, 2)).toEqual(['0.25', '0.75'])
  expect(textsOf(chart, '.lane')).toEqual(['4', 'two note', '20', '-1'])
  expect(stylesOf(chart, '.ticks span', 'left')).toEqual(['0%', '50%'])
  await chart.setProps({ rows: rows.slice(0, 2), x: {} })
  expect(stylesOf(chart, '.bar', '--share')).toEqual(['1', '0.5'])
})

test('a row chart reads numbers from text, outlines the first series, and names each series once', () => {
  const chart = mount(RowChart, {
    props: {
      series: ['old', 'new'],
      rows: [
        ['A', '2,000 ms', '500 ms'],
        ['B', '1,000 ms', '0 ms'],
      ],
    },
  })
  expect(textsOf(chart, '.bar-row')).toEqual(['A 2,000 ms old', '500 ms new', 'B 1,000 ms', '0 ms'])
  expect(stylesOf(chart, '.is-outlined', '--share')).toEqual(['1', '0.5'])
})

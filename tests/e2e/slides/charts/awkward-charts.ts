/** A page of charts with the data that makes labels collide. Each one is drawn for a slide, half a slide, and a phone. */
import { createApp, h } from 'vue'
import '../../../../slides/theme/styles/index.css'
import BarChart from '../../../../ui/charts/BarChart.vue'
import RowChart from '../../../../ui/charts/RowChart.vue'
import XYChart from '../../../../ui/charts/XYChart.vue'
import VoteHistogram from '../../../../ui/votes/VoteHistogram.vue'

const long = 'Hedged requests after the 95th percentile of latency'
const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i))
const endingAt = (label: string, y: number) => ({ label, points: times(2, (i) => [10 * i, y * i]) })
const xy = (props: object) => h(XYChart, { label: '', x: {}, y: {}, series: [], ...props })
const bars = (rows: object[], x = {}) => h(BarChart, { label: '', rows, x })
const guesses = (answers: number[], result: number, unit: string, width: number) =>
  h(VoteHistogram, { answers: answers.map(String), result, unit, width: Math.max(width, 400), height: 400 })

const charts = {
  'lines that end together': () => xy({ series: [long, 'WWWWWWWW', 'Ζεύγος', 'b'].map((label) => endingAt(label, 5)) }),
  'many lines': () => xy({ series: times(20, (i) => endingAt(`Fanout ${i}`, 100 - i / 10)) }),
  'marks beside each other and at the ends': () =>
    xy({
      series: [endingAt('measured', 10), { ...endingAt('theory', 9), labelAt: [5, 5] }],
      marks: [
        { x: 5, y: 5, label: long, side: 'right', isLarge: true },
        { x: 10, y: 10, label: 'the end', side: 'right' },
        { x: 0, y: 0, label: 'the start', side: 'left' },
        ...times(2, (i) => ({ x: 9 + i / 10, label: 'timeout' })),
        ...times(2, (i) => ({ y: 9 + i / 10, label: 'limit' })),
      ],
    }),
  'long axes': () =>
    xy({
      x: { label: `${long}, in ms`, domain: [1e9, 9e9], ticks: times(9, (i) => 1e9 * (i + 1)) },
      y: {
        label: `${long}, in ms`,
        domain: [1, 1e20],
        isLog: true,
        ticks: times(21, (i) => 10 ** i),
        format: (y) => y.toExponential(0),
      },
    }),
  'long bars': () =>
    bars(
      [
        { label: long, value: 4e9, note: long, isLarge: true },
        { label: 'QmYwAPJzv5CZsnA625s3Xf2nemtYgPpHdWEz79', value: 4e9 },
        {
          label: 'Parts',
          parts: [1e7, 1e7, 3e9].map((value, i) => ({ value, label: `stage ${i}`, tone: ['a', 'b', 'bad'][i] })),
        },
      ],
      { label: long },
    ),
  'many bars': () =>
    h(RowChart, { series: ['before', 'after'], rows: times(10, (i) => [`Fanout ${i}`, '309 ms', '310 ms']) }),
  'many close guesses': (width) =>
    guesses([-1e9, 1e9, ...times(1500, (i) => 100_000 + (i % 14))], 100_006, 'ms', width),
  'an answer at the end of the range': (width) =>
    guesses([1, 2, 2, 3, 900], 123_456, 'messages per node and second', width),
}

const sizes = [
  [1168, 24],
  [560, 24],
  [340, 16],
]

createApp(() =>
  Object.entries(charts).flatMap(([name, draw]) =>
    sizes.map(([width, fontSize]) => {
      const style = `display: inline-flex; flex-direction: column; margin: 12px; width: ${width}px; height: 440px; --chart-font: ${fontSize}px`
      return h('section', { title: `${name}, ${width} px`, style }, draw(width))
    }),
  ),
).mount('#app')

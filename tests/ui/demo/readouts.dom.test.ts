import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { ref } from 'vue'
import { fates, Recording } from '../../../recording/recording.ts'
import DemoChart from '../../../ui/demo/DemoChart.vue'
import DemoNumbers from '../../../ui/demo/DemoNumbers.vue'
import DemoSequence from '../../../ui/demo/DemoSequence.vue'
import { attributesOf, stylesOf, textOf, textsOf } from '../support/page.ts'
import { pausedPlayer } from '../support/paused-player.ts'

const scenario = ref({
  measures: [
    { name: 'reach', label: 'reach', unit: 'share' },
    { name: 'sent', label: 'sent', unit: '' },
  ],
  states: [{}, { tone: 'dead' }],
  presentation: { headline: 'reach' },
})

/** One of five nodes crashes at 50 ms. The nth packet leaves at n ms, and only the second is lost. */
function playerAt(timeMs: number, { sent = 8, senders = [] } = {}) {
  const times = [...senders.keys()]
  const recording = new Recording({
    size: 5,
    end: 200,
    changes: { time: [50], node: [4], state: [1] },
    samples: { time: [0, 50, 100], values: { reach: [0, 0.75, 1], sent: [0, 4, sent] } },
    formula: {
      label: 'model',
      points: [
        [0, 0.1],
        [50, 0.6],
        [200, 0.9],
      ],
    },
    messageTypes: ['ping'],
    packets: {
      from: senders,
      to: times.map(() => 2),
      sent: times,
      arrival: times,
      cause: times,
      type: times.map(() => 0),
      fate: times.map((i) => (i === 1 ? fates.lost : fates.delivered)),
    },
  })
  return { ...pausedPlayer({}, recording, timeMs), scenario }
}

test('a chart counts a share of the online nodes, and draws its curve to the end of the run', () => {
  const chart = mount(DemoChart, { props: { player: playerAt(50), measure: 'reach' } })
  expect(textOf(chart)).toBe('reach 3 of 4 75% formula: model')
  expect(chart.get('.head').element.style).toMatchObject({ left: '25%', top: '25%' })
  expect(
    chart
      .getComponent({ name: 'XYChart' })
      .props('series')
      .map(({ points }) => points.at(-1)),
  ).toEqual([
    [200, 0.9],
    [200, 1],
  ])
})

test('a chart holds each sample until the next one', () => {
  const chart = mount(DemoChart, { props: { player: playerAt(25), measure: 'sent' } })
  expect(attributesOf(chart, '.curve', 'd')).toEqual(['M0 272H160V136H320V0H640V0'])
  expect(stylesOf(chart, '.head', 'top')).toEqual(['100%'])
})

test('compared charts share the larger scale, and a count has no formula', () => {
  const players = [playerAt(50), playerAt(50, { sent: 16 })]
  const chart = mount(DemoChart, { props: { player: players[0], players, measure: 'sent' } })
  expect(textOf(chart)).toBe('sent 4')
  expect(stylesOf(chart, '.head', 'top')).toEqual(['75%'])
})

test('the table samples the metric and its formula up to the end, and dims what lies ahead', () => {
  const table = mount(DemoNumbers, { props: { player: playerAt(50) } })
  expect(textsOf(table, 'tbody tr').slice(0, 2)).toEqual(['reach 75% 100%', 'sent 4 8'])
  expect(textsOf(table, 'tr:not(.ahead)').at(-1)).toBe('0.050 s 75% 60%')
  expect(textsOf(table, '.ahead').at(-1)).toBe('0.200 s 100% 90%')
})

test('the sequence orders its nodes by number, and stops a lost packet halfway', async () => {
  const diagram = mount(DemoSequence, { props: { player: playerAt(1, { senders: [10, 10, 3] }) } })
  const [left, right] = attributesOf(diagram, '.life', 'x1').map(Number)
  expect(attributesOf(diagram, '.arrow line', 'x2').map(Number)).toEqual([left, (left + right) / 2])
  await diagram.get('.arrow path').trigger('keydown', { key: 'Enter' })
  expect(diagram.emitted('why')).toEqual([[{ cause: 1, from: 10, to: 2 }, true]])
})

test.each([
  ['20 packets', () => 0, '0.010 s ping'],
  ['eight nodes', (_, i) => 10 + i, '0.023 s ping'],
])('the sequence has room for the latest %s', (_limit, senderOf, first) => {
  const diagram = mount(DemoSequence, {
    props: { player: playerAt(50, { senders: Array.from({ length: 30 }, senderOf) }) },
  })
  expect(textsOf(diagram, '.arrow')[0]).toBe(first)
})

import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { h } from 'vue'
import BeliefPanel from '../../../ui/figures/BeliefPanel.vue'
import FigureSlider from '../../../ui/figures/FigureSlider.vue'
import SliderHandle from '../../../ui/figures/live/SliderHandle.vue'
import MessageSequence from '../../../ui/figures/MessageSequence.vue'
import { attributesOf, stylesOf } from '../support/page.ts'

test('a belief panel draws each unit, and scales its bars to the longest', () => {
  const panel = mount(BeliefPanel, {
    props: {
      belief: '',
      label: '',
      units: { good: 2, idle: 3 },
      bars: [
        ['before', '0.5 s'],
        ['after', '2 s'],
      ],
    },
  })
  expect(attributesOf(panel, 'circle', 'class')).toEqual(['fill-good', 'fill-good', 'idle', 'idle', 'idle'])
  expect(attributesOf(panel, 'rect', 'width')).toEqual(['81', '324'])
  expect(attributesOf(panel, 'rect', 'class')).toEqual(['fill-idle', 'fill-bad'])
})

test('a message runs from its sender to its receiver, and a lost one ends in a cross on the way', () => {
  const messages = [
    { from: 0, to: 2 },
    { from: 2, to: 1, isLost: true },
  ]
  const figure = mount(MessageSequence, { props: { lanes: ['A', 'B', 'C'], label: '', messages } })
  const [a, b, c] = attributesOf(figure, '.lane', 'x').map(Number)
  const [delivered, lost] = figure.findAllComponents({ name: 'FigureArrow' }).map((arrow) => arrow.props())
  const crossX = Number(/[\d.]+/.exec(figure.get('.dead').attributes('transform')))
  expect(b).toBe(Number(figure.attributes('width')) / 2)
  expect(delivered).toMatchObject({ x1: a, x2: c })
  expect([c, lost.x2, crossX, b].sort((x, y) => x - y)).toEqual([b, crossX, lost.x2, lost.x1])
})

test('a slider fills its track from its minimum', async () => {
  const slider = mount(FigureSlider, { props: { label: 'Peers', min: 2, max: 10, modelValue: 2 } })
  await slider.get('input').setValue(4)
  expect(slider.emitted('update:modelValue')).toEqual([[4]])
  expect(stylesOf(slider, 'input', '--share')).toEqual(['25%'])
})

test('a handle snaps to the nearest step within its range, and follows the pointer only once pressed', async () => {
  const props = { x: 0, y: 0, text: '', tone: 'good', max: 20, step: 5, valueAt: ({ x }) => x }
  const handle = mount(() => h('svg', h(SliderHandle, { ...props, modelValue: 10 }))).getComponent(SliderHandle)
  for (const [type, clientX] of [
    ['move', 5],
    ['down', 13],
    ['move', -9],
    ['move', 99],
  ])
    await handle.trigger(`pointer${type}`, { clientX, clientY: 0, pointerId: 1 })
  for (const key of ['ArrowDown', 'ArrowUp', 'ArrowUp']) await handle.trigger('keydown', { key })
  expect(handle.emitted('update:modelValue').flat()).toEqual([15, 0, 20, 15, 20])
})

import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import SliderHandle from '../../../ui/figures/live/SliderHandle.vue'

test.each([
  ['Home', {}, 0],
  ['End', {}, 200],
  ['PageUp', {}, 70],
  ['PageDown', {}, 30],
  ['ArrowUp', {}, 55],
  ['ArrowUp', { isVertical: true }, 45],
  ['ArrowUp', { isVertical: true, growsUpward: true }, 55],
])('%s moves a handle with %j from 50 to %i', async (key, direction, expected) => {
  const props = { x: 0, y: 0, text: '', tone: 'good', max: 200, step: 5, modelValue: 50, valueAt: () => 0 } as const
  const handle = mount(SliderHandle, { props: { ...props, ...direction } })
  await handle.trigger('keydown', { key })
  expect(handle.emitted('update:modelValue')).toEqual([[expected]])
})

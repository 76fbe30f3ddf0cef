import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import PollResult from '../../../../slides/theme/overlays/PollResult.vue'
import { shownDemo } from '../../../../ui/demo/presented/shown-demo.ts'
import { polls } from '../../../../ui/room/polls.ts'

test('the presenter marks one of the demo’s metrics or a typed number, but not an empty field', async () => {
  const resolve = vi.spyOn(polls, 'resolve').mockReturnValue()
  shownDemo.value = {
    results: () => [
      { label: 'coverage', value: 90, unit: '%' },
      { label: 'latency', value: 535, unit: 'ms' },
    ],
  }
  const page = mount(PollResult)
  expect(page.text()).not.toContain('535')
  await page.trigger('submit')
  await page.get('select').setValue('1')
  await page.get('input').setValue('4')
  await page.get('input').setValue('0')
  await page.trigger('submit')
  expect(resolve.mock.calls).toEqual([
    [535, 'ms'],
    [0, ''],
  ])
})

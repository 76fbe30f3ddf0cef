import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { markRaw, ref } from 'vue'
import ParameterSlider from '../../../ui/compat/demo/ParameterSlider.vue'

test('a slider in percent starts at the default and sets a fraction, including 0', async () => {
  const spec = ref({ parameters: {} })
  const scenario = ref({ parameters: { loss: { default: 0.07 } } })
  const player = markRaw({ spec, scenario, setParameter: (name, value) => (spec.value.parameters[name] = value) })
  const page = mount(ParameterSlider, {
    props: { player, name: 'loss', label: 'Loss', min: 0, max: 50, isPercent: true },
  })
  expect(page.get('b').text()).toBe('7%')
  await page.get('input').setValue(25)
  expect(spec.value.parameters).toEqual({ loss: 0.25 })
  await page.get('input').setValue(0)
  expect(page.get('b').text()).toBe('0%')
})

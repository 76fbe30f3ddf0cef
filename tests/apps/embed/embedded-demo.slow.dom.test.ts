import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { h } from 'vue'
import { mockHostPage } from '../../ui/support/embed.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'

/** Like the real demo, this stub reads its link only when it mounts. */
const Demo = {
  props: ['link'],
  setup:
    ({ link }) =>
    () =>
      h('output', `seed ${link.spec.seed}`),
}

test('restarts the demo when an attribute changes, and recovers from an invalid value', async () => {
  const { setVisible } = mockHostPage()
  mockModules({ '/ui/demo/Demo.vue': { default: Demo } })
  const { default: EmbeddedDemo } = await import('../../../apps/embed/EmbeddedDemo.vue')
  const page = mount(EmbeddedDemo, { props: { scenario: 'hello', seed: 'seven' } })
  await setVisible(true)
  expect(page.get('[role=alert]').text()).toContain('"seven"')
  await page.setProps({ seed: '7' })
  expect(page.text()).toBe('seed 7')
  await page.setProps({ seed: '8' })
  expect(page.text()).toBe('seed 8')
})

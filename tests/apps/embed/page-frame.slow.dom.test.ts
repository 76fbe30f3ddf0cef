import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { strings } from '../../../ui/player/strings.ts'
import { mockHostPage } from '../../ui/support/embed.ts'
import { click, pass } from '../../ui/support/page.ts'

async function open() {
  const host = mockHostPage()
  const { default: PageFrame } = await import('../../../apps/embed/PageFrame.vue')
  return { ...host, page: mount(PageFrame, { slots: { default: ({ isSeen }) => (isSeen ? 'running' : 'suspended') } }) }
}

test('loads the simulator once, when the demo first scrolls into view', async () => {
  const { page, prepareSimulator, setVisible } = await open()
  expect(prepareSimulator).not.toHaveBeenCalled()
  await setVisible(true)
  await setVisible(false)
  expect(page.text()).toBe('suspended')
  await setVisible(true)
  expect(page.text()).toBe('running')
  expect(prepareSimulator).toHaveBeenCalledOnce()
})

test('shows why the simulator failed to load, and clears the error during a retry', async () => {
  const { page, prepareSimulator, setVisible } = await open()
  prepareSimulator.mockRejectedValueOnce(new Error('Blocked')).mockReturnValueOnce(new Promise(() => {}))
  await setVisible(true)
  expect(page.get('[role=alert]').text()).toContain('Blocked')
  await click(page, strings.tryAgain)
  expect(page.text()).toBe(strings.loading)
})

test("an embedded demo follows its host page's transition to a dark theme, unless the author sets a theme", async () => {
  const { page, isOnDarkGround } = await open()
  await page.get('.probe').trigger('transitionend')
  isOnDarkGround.mockReturnValue(true)
  await pass(600)
  expect(page.get('.embed').classes()).toContain('dark')
  await page.setProps({ theme: 'Light' })
  expect(page.get('.embed').classes()).not.toContain('dark')
})

import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import SiteMenu from '../../../ui/page/SiteMenu.vue'

test('Escape closes the More menu, and moves the focus to its button', () => {
  const menu = mount(SiteMenu, { props: { root: '', here: 'start' }, attachTo: document.body })
  const more = menu.get('details').element
  more.open = true
  dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }))
  expect(more.open).toBe(false)
  expect(document.activeElement).toBe(menu.get('summary').element)
})

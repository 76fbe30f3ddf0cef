import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { stubComponents } from '../../../ui/support/stub.ts'

test('a lecture’s cover doesn’t call it a workshop', async () => {
  mockModules({ '/ui/room/workshop.ts': { workshop: { title: 'One hour', agenda: [] } } })
  stubComponents({ '/slides/theme/components/FitContent.vue': [] })
  const { default: WorkshopTitle } = await import('../../../../slides/theme/components/WorkshopTitle.vue')
  const cover = mount(WorkshopTitle)
  expect(cover.get('h1').text()).toBe('One hour')
  expect(cover.get('p').text()).not.toContain('workshop')
})

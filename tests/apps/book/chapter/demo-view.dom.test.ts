import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { h } from 'vue'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { mockSize, settle, stylesOf, textsOf } from '../../../ui/support/page.ts'
import { pausedPlayer } from '../../../ui/support/paused-player.ts'
import { stubComponents } from '../../../ui/support/stub.ts'

test.each([
  [800, {}, '1', false],
  [300, {}, '0.75', false],
  [400, { view: 'wide' }, '0.5', true],
  [286, { view: 'wide', variants: [] }, '0.5', true],
])('at %i px, scales the view for %j to %s, and offers to enlarge it: %s', async (width, demo, scale, canEnlarge) => {
  mockSize(width, 300)
  const component = () => h('figure')
  mockModules({
    '/slides/views.ts': {
      viewsOf: () => [
        { id: 'narrow', component },
        { id: 'wide', component, leastWidth: 800 },
      ],
    },
  })
  stubComponents({ '/ui/demo/DemoWhy.vue': [] })
  const view = mount((await import('../../../../apps/book/chapter/DemoView.vue')).default, {
    props: { player: pausedPlayer({}), demo },
    attachTo: document.body,
  })
  await settle()
  expect(stylesOf(view, '.view-frame', '--scale')).toEqual([scale])
  await view.findAll('button')[0]?.trigger('click')
  expect(textsOf(view, 'button')).toEqual(canEnlarge ? ['Close', 'Play'] : [])
  await view.get('figure').trigger('keydown', { key: 'Escape' })
  expect(view.find('.is-enlarged').exists()).toBe(false)
  expect(document.activeElement).toBe(canEnlarge ? view.get('button').element : document.body)
})

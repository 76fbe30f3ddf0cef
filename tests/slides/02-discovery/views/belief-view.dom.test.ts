import { expect, test } from 'vitest'
import { openView } from '../../support/view.ts'

const load = () => import('../../../../slides/02-discovery/views/BeliefView.vue')

test('selects a node by click, and wraps around with the arrow keys', async () => {
  const { page, player, seek } = await openView(load, { scenario: 'bootstrap', seed: 1, parameters: { size: 12 } })
  await seek(player.end.value)
  const columns = page.findAll('.column')
  const selected = () => columns.findIndex((column) => column.find('.chosen').exists())
  await columns.at(-1).trigger('click')
  expect(selected()).toBe(columns.length - 1)
  await page.trigger('keydown', { key: 'ArrowRight' })
  expect(selected()).toBe(0)
})

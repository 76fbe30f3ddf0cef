import { expect, test } from 'vitest'
import { openView } from '../../../ui/support/view.ts'

const load = () => import('../../../../slides/12-privacy/views/OnionView.vue')

test('the attacker sees both ends only of a circuit whose entry and exit are malicious', async () => {
  const { page, player, seek } = await openView(load, { scenario: 'onion', seed: 16 })
  await seek(player.end.value)
  expect(page.get('[role=img]').attributes('aria-label')).toContain(
    'the client, neither end, neither end, the site, neither end, both ends',
  )
})

test('clicking a client builds a new circuit for it', async () => {
  const { page, actions } = await openView(load, { scenario: 'onion', seed: 1 })
  await page.findAll('.client')[1]!.trigger('click')
  expect(actions()).toEqual([{ action: 'renew', with: { node: 1 } }])
})

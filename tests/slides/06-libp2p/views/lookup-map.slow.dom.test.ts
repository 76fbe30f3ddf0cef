import { expect, test } from 'vitest'
import { openView } from '../../../ui/support/view.ts'

test('a narrow map labels each region with only its hop and its round-trip time', async () => {
  const spec = { scenario: 'kademlia', seed: 21, parameters: { size: 32, lookups: 1 } }
  const { page, player, seek } = await openView(
    () => import('../../../../slides/06-libp2p/views/LookupMap.vue'),
    spec,
    {},
    340,
  )
  await seek(player.end.value)
  expect(page.text()).toMatch(/hop \d+ ms/)
  expect(page.text()).not.toContain('ID')
})

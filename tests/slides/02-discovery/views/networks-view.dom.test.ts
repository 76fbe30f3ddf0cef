import { expect, test } from 'vitest'
import { textsOf } from '../../../ui/support/page.ts'
import { openView } from '../../../ui/support/view.ts'

const load = () => import('../../../../slides/02-discovery/views/NetworksView.vue')

test.each([
  ['before any node has joined', 1, ['bootnode crashed']],
  ['while nodes are joining', 5000, ['bootnode up', 'bootnode crashed']],
  ['after every node has joined', 15_000, ['bootnode crashed']],
])('says that the bootnode has crashed %s', async (_, time, expected) => {
  const parameters = { size: 13, target: 2, joining: 10_000, duration: 16_000 }
  const actions = [{ time, input: { action: 'crash', with: { node: 0 } } }]
  const { page, seek } = await openView(load, { scenario: 'bootstrap', seed: 116, parameters, actions })
  await seek(16_000)
  expect(textsOf(page, 'text').filter((text) => text.startsWith('bootnode'))).toEqual(expected)
})

import { expect, test } from 'vitest'
import { openView } from '../../../ui/support/view.ts'

const load = () => import('../../../../slides/01-centralized-vs-decentralized/views/FileSwarm.vue')

test("the files start empty, and end with the server's measured share of the pieces", async () => {
  const spec = { scenario: 'file-distribution', seed: 1, parameters: { size: 12, pieces: 8 } }
  const { page, player, seek } = await openView(load, spec)
  expect(page.text()).toBe('11 peers, no pieces yet')
  await seek(player.end.value)
  const share = player.recording.value!.measureAt('fromServer', Infinity)!
  expect(page.get('text.fill-special').text()).toBe(`${Math.round(100 * share)}% from the server`)
})

import { expect, test } from 'vitest'
import FileSwarm from '../../../../slides/01-centralized-vs-decentralized/views/FileSwarm.vue'
import { showRun } from '../../../ui/support/scripted-view.ts'

test("the server's share counts only pieces that have arrived and still fit in a file", async () => {
  const from = [0, 2, 0, 1, 1, 0, 0]
  const to = [1, 1, 1, 2, 2, 3, 3]
  const arrival = [1, 2, 3, 4, 10, 5, 11]
  const packets = { from, to, arrival, sent: arrival, type: to.map(() => 0), fate: [0, 0, 0, 0, 0, 2, 0] }
  const { numbers } = await showRun(FileSwarm, { size: 4, packets, messageTypes: ['piece'], parameters: { pieces: 2 } })
  expect(numbers()).toEqual([75, 25])
})

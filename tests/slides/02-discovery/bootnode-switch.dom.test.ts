import { expect, test } from 'vitest'
import BootnodeSwitch from '../../../slides/02-discovery/figures/BootnodeSwitch.vue'
import { Reader, type Move } from '../../book/figures/reader.ts'

const restart = ['Stop boot', 'Start boot']
const newcomers = ['Start E', 'Start F']

test.each<[string, Move[], string]>([
  ['nothing has happened', [], 'Try the same trick again'],
  ['newcomers join without a restart', [...newcomers, 10_000], 'F is in'],
  ['it restarts with no newcomers', restart, 'Start two newcomers'],
  ['newcomers start after its restart', [...restart, ...newcomers, 10_000], 'The network held'],
  ['newcomers start during its outage', ['Stop boot', ...newcomers, 5000, 'Start boot', 20_000], 'The network held'],
])('if the bootnode’s list is on disk and %s, the caption says so', async (_, moves, caption) => {
  const reader = await Reader.open(BootnodeSwitch, '')
  for (const move of ['On disk', ...moves]) await reader.play(move)
  expect(reader.text).toContain(caption)
})

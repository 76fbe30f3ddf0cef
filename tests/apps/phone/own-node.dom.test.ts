import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { strings } from '../../../apps/phone/strings.ts'
import { demoEntry, forgeAction, invitedEntry, seatsEntry } from '../../../stage/protocol/messages.ts'
import { nodeForParticipant } from '../../../stage/protocol/node-for-participant.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { textsOf } from '../../ui/support/page.ts'
import { joinRoom } from '../../ui/support/room.ts'

const moments = [
  { time: 0, label: 'waiting', to: [] },
  { time: 10, label: 'informed', from: 0, to: [1, 2].map((seat) => nodeForParticipant(seat, 9)) },
  { time: 20, label: 'down', tone: 'dead', to: [] },
]

async function open(acts: object, showsTags = true) {
  const session = await joinRoom(false)
  const say = vi.fn()
  mockModules({
    '/ui/room/use-participant.ts': { me: ref({ number: 3 }), useTaps: () => ({ status: ref(), send: say }) },
  })
  const page = mount((await import('../../../apps/phone/OwnNode.vue')).default, {
    props: { node: { number: 5, moments, acts }, demo: { slide: 4, size: 9, showsTags } },
  })
  return { ...session, page, say }
}

test("follows the playhead, names the node's peers, and offers the actions that fit its state once invited", async () => {
  const { page, tell, say } = await open({ crash: 'Crash', restart: 'Restart' })
  await tell(invitedEntry, 3)
  expect(textsOf(page, 'h1, button')).toEqual(['waiting'])
  await tell(invitedEntry, 4)
  await tell(demoEntry(4), { playhead: 10 })
  expect(textsOf(page, 'h1, button')).toEqual(['informed', 'Crash'])
  expect(page.text()).toContain(strings.from('node 0'))
  await tell(seatsEntry, [{ name: '' }, { name: 'Bo' }])
  expect(page.text()).toContain(strings.sendingTo([`node ${moments[1].to[0]}`, 'Bo']))
  await tell(demoEntry(4), { playhead: 20 })
  await page.get('button').trigger('click')
  expect(say).toHaveBeenCalledWith({ act: 'restart' })
})

test('the chosen attacker needs no invitation', async () => {
  expect(textsOf((await open({ [forgeAction]: 'Forge' })).page, 'button')).toEqual(['Forge'])
})

test.each([
  [true, 36, ['C']],
  [true, 37, []],
  [false, 3, []],
])('names a tag only if the slide has it (tags: %s, phones: %i)', async (showsTags, phones, markers) => {
  const { page, tell } = await open({ [forgeAction]: 'Forge' }, showsTags)
  await tell(seatsEntry, Array(phones).fill({ name: '', isHere: true }))
  expect(textsOf(page, '.marker')).toEqual(markers)
})

test('says why there are no actions while a run plays', async () => {
  const { page, tell } = await open({ restart: 'Restart' })
  await tell(invitedEntry, 4)
  await tell(demoEntry(4), { playhead: 10, isPlaying: true })
  expect(textsOf(page, '.watching, button')).toEqual([strings.isPlaying])
})

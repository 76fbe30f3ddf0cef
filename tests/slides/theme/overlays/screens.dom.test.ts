import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { ref } from 'vue'
import {
  addressEntry,
  invitationEntry,
  leaderboardEntry,
  pollEntry,
  removedEntry,
  turnoutEntry,
  votesEntry,
} from '../../../../stage/protocol/messages.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { pressKey, settle, textsOf } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'

async function open(name: string, { isPresenter = false, leads = true } = {}) {
  const session = await joinRoom(leads)
  mockModules({ '@slidev/client': { useNav: () => ({ isPresenter: ref(isPresenter) }) } })
  const page = mount((await import(`../../../../slides/theme/overlays/${name}.vue`)).default, {
    global: { stubs: { teleport: true } },
  })
  await session.tell(addressEntry, 'http://localhost:3030/')
  await session.tell(turnoutEntry, {
    asked: 5,
    best: Object.entries({ Ada: 4, Bo: 4, Cy: 1 }).map(([name, right]) => ({ name, right })),
  })
  return { ...session, page }
}

test.each([
  ['b', 'BlackScreen', '.black'],
  ['q', 'RoomInvitation', '.invitation'],
  ['w', 'RoomWinners', '.winners'],
])('the %s key shows and hides %s', async (key, name, selector) => {
  const { page } = await open(name)
  for (const isShown of [true, false]) {
    pressKey(key)
    await settle()
    expect(page.find(selector).exists()).toBe(isShown)
  }
})

test.each([
  [{ isPresenter: true, leads: true }, true],
  [{ isPresenter: false, leads: true }, false],
  [{ isPresenter: true, leads: false }, false],
])('a window with %j offers the code that controls the slides: %s', async (window, isShown) => {
  const { page, tell } = await open('RoomInvitation', window)
  await tell(invitationEntry, true)
  expect(page.find('button').exists()).toBe(isShown)
})

test('the code that controls the slides takes a click each time, because the display may be mirrored', async () => {
  const { page, tell } = await open('RoomInvitation', { isPresenter: true, leads: true })
  await tell(invitationEntry, true)
  await page.get('button').trigger('click')
  expect(page.html()).toContain('leader.svg')
  await tell(invitationEntry, false)
  await tell(invitationEntry, true)
  expect(page.html()).not.toContain('leader.svg')
})

test('winners who tie share first place', async () => {
  const { page, tell } = await open('RoomWinners')
  await tell(leaderboardEntry, true)
  expect(textsOf(page, '.first')).toEqual(['1 Ada 4 of 5', '1 Bo 4 of 5'])
  expect(textsOf(page, 'li:not(.first)')).toEqual(['3 Cy 1 of 5'])
})

test('the presenter removes every spelling of a word from a poll, and then ends it', async () => {
  const { page, tell, room } = await open('RoomPoll', { isPresenter: true })
  await tell(removedEntry, ['earlier'])
  await tell(pollEntry, { id: 'poll', slide: 1, text: '', kind: 'text' })
  await tell(votesEntry('poll'), ['spam', 'SPAM', 'fine'])
  await page.get('.word').trigger('dblclick')
  expect(room.get(removedEntry).toSorted()).toEqual(['SPAM', 'earlier', 'spam'])
  await page.get('.end').trigger('click')
  expect(page.text()).toBe('')
})

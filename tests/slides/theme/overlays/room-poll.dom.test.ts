import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { pollEntry, presenterViewEntry, turnoutEntry, votesEntry } from '../../../../stage/protocol/messages.ts'
import { click, textsOf } from '../../../ui/support/page.ts'
import { joinAsParticipant } from '../../../ui/support/participant.ts'
import { joinRoom } from '../../../ui/support/room.ts'
import { mockSlidev } from '../../../ui/support/slidev.ts'

const poll = { id: 'first', slide: 1, title: '', text: 'What was clear?', kind: 'text' }

async function open() {
  const server = await joinAsParticipant()
  mockSlidev()
  const page = mount((await import('../../../../slides/theme/overlays/RoomPoll.vue')).default)
  await server.tell(pollEntry, poll)
  return { server, page }
}

test('a poll accepts typed answers, and groups identical answers once the presenter shows the results', async () => {
  const { server, page } = await open()
  await page.get('input').setValue('gossip')
  await page.get('form').trigger('submit')
  expect(server.requests).toEqual([{ vote: { question: 'first', option: 'gossip' } }])
  await server.tell(votesEntry('first'), ['gossip', '<b>nat</b>', 'gossip'])
  expect(page.findAll('.word text').map((answer) => answer.text())).toEqual(['gossip', '2', '<b>nat</b>'])
})

test('keeps a draft while its poll is open, but does not carry it over to the next poll', async () => {
  const { server, page } = await open()
  await page.get('input').setValue('gossip')
  await server.tell(pollEntry, { ...poll })
  expect(page.get('input').element.value).toBe('gossip')
  await server.tell(pollEntry, { ...poll, id: 'second' })
  expect(page.get('input').element.value).toBe('')
})

test("a participant's choice is marked, and each option gets its own votes", async () => {
  const { server, page } = await open()
  await server.tell(pollEntry, { ...poll, kind: 'choice', options: ['Yes', 'No'] })
  await click(page, 'No')
  expect(server.requests).toEqual([{ vote: { question: 'first', option: 1 } }])
  await server.accept({ votes: { first: 1 } })
  await server.tell(votesEntry('first'), [0, 3])
  expect(textsOf(page, '[aria-pressed=true], .end, form')).toEqual(['No'])
  expect(textsOf(page, 'li')).toEqual(['Yes 0 0%', 'No 3 100%'])
})

test.each([
  ['the presenter view', true, 1, 3],
  ['the projector', false, 1, 0],
  ['a single window', false, null, 3],
])('%s shows the presenter’s buttons only if it isn’t just for the audience', async (_, isPresenter, view, count) => {
  const { tell } = await joinRoom()
  mockSlidev().isPresenter.value = isPresenter
  const page = mount((await import('../../../../slides/theme/overlays/RoomPoll.vue')).default)
  await tell(presenterViewEntry, view)
  await tell(turnoutEntry, { phones: 3, asked: 0, best: [] })
  await tell(pollEntry, poll)
  expect(page.findAll('footer button')).toHaveLength(count)
})

test('a result of zero closes a number poll', async () => {
  const { server, page } = await open()
  await server.tell(pollEntry, { ...poll, kind: 'number', result: 0, unit: 'ms' })
  expect(textsOf(page, '.mark, form')).toEqual(['Result: 0 ms'])
})

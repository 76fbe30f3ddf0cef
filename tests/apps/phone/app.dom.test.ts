import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { strings } from '../../../apps/phone/strings.ts'
import {
  activityEntry,
  demoAssignmentEntry,
  demoEntry,
  invitedEntry,
  outcomeEntry,
  votesEntry,
  slidePositionEntry,
  questionEntry,
  turnoutEntry,
} from '../../../stage/protocol/messages.ts'
import { click, textOf } from '../../ui/support/page.ts'
import { joinAsParticipant } from '../../ui/support/participant.ts'

const question = { id: 'q', slide: 1, title: 'Gossip', text: 'How many peers?', kind: 'text' }

async function open() {
  const server = await joinAsParticipant()
  await server.tell(slidePositionEntry, { slide: 1, clicks: 0 })
  const page = mount((await import('../../../apps/phone/App.vue')).default)
  await server.accept()
  return { server, page }
}

test('shows a question only while the presenter is on its slide', async () => {
  const { server, page } = await open()
  await server.tell(questionEntry, question)
  expect(textOf(page)).toBe(
    'Gossip. How many peers? Peerlab Gossip How many peers? Send Ask a question Ask Your name (optional). ' +
      'Everyone can see it, and the presenter can see how you voted. Save Session summary View the slides',
  )
  await server.tell(slidePositionEntry, { slide: 2, clicks: 0 })
  expect(page.get('main').text()).toBe(strings.waiting)
})

test('does not carry a typed answer over to the next question', async () => {
  const { server, page } = await open()
  await server.tell(questionEntry, question)
  await page.get('main input').setValue('twelve')
  await server.tell(questionEntry, { ...question, id: 'next' })
  expect(page.get('main input').element.value).toBe('')
})

test('the phone page shows the score, and how a prediction turned out on the slide that answers it', async () => {
  const { server, page } = await open()
  await server.tell(turnoutEntry, { phones: 3, asked: 2, best: [] })
  await server.accept({ right: 1, asked: 2, votes: { q: 0, n: '50' } })
  await server.tell(outcomeEntry, { ...question, kind: 'choice', options: ['few', 'all'], right: 1 })
  expect(textOf(page)).toBe(
    'Peerlab 1 of 2 points Gossip Result: all You predicted few. Follow along on the slides. The next ' +
      'question will appear here. Ask a question Ask Your name (optional). Everyone can see it, and the ' +
      'presenter can see how you voted. Save Session summary View the slides',
  )
  await server.tell(votesEntry('n'), ['53', '50', '10'])
  await server.tell(outcomeEntry, { ...question, id: 'n', kind: 'number', result: 54, unit: 'peers' })
  expect(textOf(page.get('main'))).toBe(
    'Gossip Result: 54 peers You predicted 50 peers. Your answer ranks 2 of 3. Follow along on the slides. ' +
      'The next question will appear here.',
  )
})

test('the score changes in one step, when the server has counted both of its numbers', async () => {
  const { server, page } = await open()
  await server.tell(turnoutEntry, { phones: 3, asked: 1, best: [] })
  await server.accept({ right: 2, asked: 2 })
  expect(page.get('header span').text()).toBe('2 of 2 points')
})

test.each([1, 4])('drops the outcome from slide 2 when the presenter jumps to slide %i', async (slide) => {
  const { server, page } = await open()
  await server.tell(outcomeEntry, { ...question, slide: 2, kind: 'choice', options: ['few', 'all'], right: 1 })
  await server.tell(slidePositionEntry, { slide, clicks: 0 })
  expect(page.get('main').text()).toBe(strings.waiting)
})

test('offers the links of the closing slide', async () => {
  const { server, page } = await open()
  const links = [{ path: 'playground/?puzzle=1', title: 'Solve a puzzle', text: 'It takes no code.' }]
  await server.tell(activityEntry, { slide: 1, title: 'Thank you', links })
  expect(page.get('main a').attributes('href')).toBe('/playground/?puzzle=1')
})

test('shows a server error until the phone has joined', async () => {
  const server = await joinAsParticipant()
  const page = mount((await import('../../../apps/phone/App.vue')).default)
  await server.reject('The session is full')
  expect(page.get('[role=alert]').text()).toBe('The session is full')
  await server.tell(turnoutEntry, { phones: 3, asked: 1, best: [] })
  await server.accept()
  expect(page.text()).not.toContain('The session is full')
})

test('the phone page shows the current state of its assigned node, and offers only the actions that are available', async () => {
  const { server, page } = await open()
  const moments = [
    { time: 0, label: 'running', tone: 'idle', to: [] },
    { time: 50, label: 'crashed', tone: 'dead', to: [] },
  ]
  const actions = () => page.findAll('main button').map((each) => each.text())
  await server.tell(demoAssignmentEntry, { slide: 1, size: 10, version: 1 })
  await server.accept({ node: { number: 0, moments, acts: { crash: 'Crash', restart: 'Restart' } } })
  expect(actions()).toEqual([])
  await server.tell(invitedEntry, 1)
  expect(actions()).toEqual(['Crash'])
  await server.tell(demoEntry(1), { playhead: 50 })
  expect(page.get('main h1').text()).toBe('crashed')
  expect(actions()).toEqual(['Restart'])
  await click(page, 'Restart')
  expect(server.requests.at(-1)).toEqual({ act: 'restart' })
  await server.tell(invitedEntry, 2)
  expect(actions()).toEqual([])
})

test("a prediction's outcome stays until a lab starts, and the lab only while the presenter is on its slide", async () => {
  const { server, page } = await open()
  await server.tell(outcomeEntry, { ...question, kind: 'choice', options: ['few', 'all'], right: 1 })
  await server.tell(slidePositionEntry, { slide: 2, clicks: 0 })
  expect(textOf(page.get('main'))).toBe(
    'Gossip Result: all You didn’t make a prediction. Follow along on the slides. The next question will appear here.',
  )
  await server.tell(activityEntry, { slide: 2, title: 'Gossip', lab: '03-gossip' })
  expect(textOf(page.get('main'))).toBe(
    'Gossip Open the lab in your browser Or run this on your laptop, which shares your progress anonymously: ' +
      'npx peerlab lab watch 03-gossip --session localhost',
  )
  expect(page.get('main a').attributes('href')).toBe('/practice/#03-gossip')
  await server.tell(outcomeEntry, undefined)
  await server.tell(slidePositionEntry, { slide: 3, clicks: 0 })
  expect(page.get('main').text()).toBe(strings.waiting)
})

import { expect, onTestFinished, test, vi } from 'vitest'
import { Participant } from '../../cli/present/rehearse/participant.ts'
import {
  answeredEntry,
  audienceQuestionsEntry,
  newRoomPath,
  placeEntry,
  privateVotesEntry,
  castEntry,
  questionEntry,
  storiesEntry,
  turnoutEntry,
} from '../../stage/messages.ts'
import { actsEntry, seatsEntry, type Seat } from '../../stage/messages.ts'
import { openRoom } from './support/room.ts'

test('invented people do all that people do: they have names, vote, ask, and act as nodes', async () => {
  const room = await openRoom()
  onTestFinished(room.close)
  const leader = await room.leader()
  const people = Array.from({ length: 5 }, (_, i) => new Participant(room.url, i, 1))
  for (const each of people) await each.join()
  onTestFinished(() => people.forEach((each) => each.leave()))
  await leader.until((seats) => seats?.filter(({ name }: Seat) => name !== '').length === 4, seatsEntry)
  await leader.until((questions) => questions?.length === 5, audienceQuestionsEntry)

  leader.say(placeEntry, { slide: 2, clicks: 0 })
  leader.say(questionEntry, { id: 'who', slide: 2, title: '', text: '', options: ['a', 'b'] })
  await leader.until((answers) => answers === 5, answeredEntry('who'))
  // A new group sees the same people come back.
  const begin = await fetch(room.url + newRoomPath, { method: 'POST', headers: { cookie: room.leaderCookie } })
  expect(begin.status).toBe(204)
  const next = await room.leader()
  await next.until((turnout) => turnout?.phones === 5, turnoutEntry)
  next.say(placeEntry, { slide: 2, clicks: 0 })
  next.say(storiesEntry, { slide: 2, size: 5, acts: { crash: 'crash' } })
  expect(await next.until((acts) => acts !== undefined, actsEntry)).toMatchObject([{ id: 1, action: 'crash' }])
})

async function rehearsal() {
  const room = await openRoom()
  onTestFinished(room.close)
  const presenter = await room.leader()
  const people = [0, 1].map((i) => new Participant(room.url, i, 1))
  const leave = () => people.forEach((each) => each.leave())
  onTestFinished(leave)
  for (const each of people) await each.join()
  presenter.say(placeEntry, { slide: 1, clicks: 0 })
  return { room, presenter, leave }
}

const poll = { id: 'poll', slide: 1, title: '', text: '', options: ['yes', 'no'] }

test('simulated participants answer every kind of question, also after a question or a demo has ended', async () => {
  const logged = vi.spyOn(console, 'error')
  onTestFinished(() => logged.mockRestore())
  const { presenter } = await rehearsal()
  presenter.say(storiesEntry, { slide: 1, size: 5, acts: {} })
  await presenter.until((cast) => cast !== undefined, castEntry)
  presenter.say(storiesEntry, null)
  for (const question of [poll, ...['number', 'text'].map((typed) => ({ ...poll, id: typed, options: [], typed }))]) {
    presenter.say(questionEntry, question)
    await presenter.until((count) => count === 2, answeredEntry(question.id))
    presenter.say(questionEntry, null)
  }
  expect(presenter.known.get(privateVotesEntry('text'))).toEqual(Array(2).fill(expect.stringMatching(/^[a-z]/i)))
  expect(logged.mock.calls).toEqual([])
})

test('a rehearsal leaves no votes or questions behind in a room with real people', async () => {
  const { room, presenter, leave } = await rehearsal()
  presenter.say(questionEntry, poll)
  await presenter.until((count) => count === 2, answeredEntry(poll.id))
  await presenter.until((questions) => questions.length === 2, audienceQuestionsEntry)
  const real = room.phone()
  await real.say({ name: 'Real', vote: { question: poll.id, option: 1 }, ask: 'Why?' })
  await real.open()
  leave()
  await presenter.until((questions) => questions.length === 1, audienceQuestionsEntry)
  expect(presenter.known.get(audienceQuestionsEntry)).toMatchObject([{ text: 'Why?', wanted: 1 }])
  expect(presenter.known.get(privateVotesEntry(poll.id))).toEqual([0, 1])
  expect((presenter.known.get(seatsEntry) as Seat[]).map(({ name }) => name)).toEqual(['', '', 'Real'])
  expect(await room.phone().me()).toMatchObject({ number: 4 })
})

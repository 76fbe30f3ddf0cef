import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import {
  answeredEntry,
  countdownEntry,
  slidePositionEntry,
  privateVotesEntry,
  questionEntry,
  removedEntry,
  resultsEntry,
  turnoutEntry,
  votesEntry,
  type Turnout,
} from '../../../stage/protocol/messages.ts'
import { openRoom } from '../support/room.ts'

const question = {
  id: 'fanout',
  slide: 8,
  title: 'How many nodes receive it?',
  text: 'Of 60',
  kind: 'choice',
  options: ['all', 'half', 'none'],
}
const tallyEntry = votesEntry('fanout')

let room: Awaited<ReturnType<typeof openRoom>>
let presenter: Awaited<ReturnType<typeof room.presenter>>

const vote = (option: unknown, of = 'fanout') => ({ vote: { question: of, option: option as number } })
const waitForTally = (counts: readonly number[]) =>
  presenter.until((value) => JSON.stringify(value) === JSON.stringify(counts), privateVotesEntry('fanout'))

beforeAll(async () => {
  room = await openRoom()
  presenter = await room.presenter()
})
afterAll(() => room.close())
beforeEach(async () => {
  presenter.send(slidePositionEntry, { slide: 8, clicks: 0 })
  presenter.send(questionEntry, question)
  await (await room.window()).until((asked) => asked !== undefined && asked.right === undefined, questionEntry)
})

test('each phone gets one vote, which can be changed until the answer is revealed', async () => {
  const ann = room.phone()
  const bo = room.phone()
  await ann.send(vote(0))
  await ann.send(vote(2))
  await bo.send(vote(2))
  // Simulate a reload and a second tab, both with Ann's cookie.
  await Promise.all([room.phone(ann.cookie()).send(vote(1)), room.phone(ann.cookie()).send(vote(1))])
  await waitForTally([0, 1, 1])
  presenter.send(questionEntry, { ...question, right: 1 })
  await presenter.until(({ asked }) => asked === 1, turnoutEntry)
  expect(await bo.send(vote(1))).toMatchObject({ status: 409, text: expect.stringContaining('no longer') })
  expect(await ann.me()).toMatchObject({ votes: { fanout: 1 }, right: 1 })
  expect(await bo.me()).toMatchObject({ votes: { fanout: 2 }, right: 0 })
  expect((await room.window()).state.get(tallyEntry)).toEqual([0, 1, 1])
})

test("the server rejects malformed votes with a reason, and doesn't count them", async () => {
  const before = presenter.state.get(tallyEntry)
  const phone = room.phone()
  const invalidBodies = ['', '{', 'null', '[]', '7', 'x'.repeat(100_000), vote(3), vote(-1), vote('0'), vote(0, 'else')]
  for (const body of invalidBodies) {
    const { status, text } = await phone.send(body)
    if (status === 200) continue
    const input = JSON.stringify(body).slice(0, 80)
    expect(status, input).toBe(409)
    expect(text.length, `length of the reason for refusing ${input}`).toBeGreaterThan(10)
  }
  expect(await phone.send(vote(0), { origin: 'http://elsewhere.example' })).toMatchObject({ status: 403 })
  expect(await phone.me()).toMatchObject({ votes: {} })
  expect(presenter.state.get(tallyEntry)).toEqual(before)
})

test('rejects a vote after the presenter leaves the question’s slide', async () => {
  presenter.send(slidePositionEntry, { slide: 9, clicks: 0 })
  const window = await room.window()
  await window.until(({ slide }) => slide === 9, slidePositionEntry)
  expect(await room.phone().send(vote(0))).toMatchObject({ status: 409, text: expect.stringContaining('moved on') })
})

test('a second question on the same slide closes the first question', async () => {
  const session = await openRoom()
  onTestFinished(session.close)
  const window = await session.presenter()
  const other = await session.window()
  window.send(slidePositionEntry, { slide: 8, clicks: 0 })
  for (const id of ['fanout', 'second']) window.send(questionEntry, { ...question, id })
  await other.until((shown) => shown?.id === 'second', questionEntry)
  const phone = session.phone()
  expect((await phone.send(vote(0))).status, 'a vote on the first question').toBe(409)
  expect((await phone.send(vote(0, 'second'))).status, 'a vote on the second question').toBe(200)
})

test('strips control characters from a name and truncates it to 24 characters', async () => {
  const phone = room.phone()
  await phone.send({ name: '  <b>Zoë</b>\n\u202Etxt\u0000 and a name that is far too long for a slide' })
  const { name } = await phone.me()
  expect(name).toBe('<b>Zoë</b> txt and a nam')
})

test('shows the audience the response count immediately, but hides the tally until the presenter reveals it', async () => {
  const asked = { ...question, id: 'hidden' }
  const other = await room.window()
  const phone = room.phone()
  presenter.send(questionEntry, asked)
  await presenter.until((votes) => votes !== undefined, privateVotesEntry('hidden'))
  await phone.send(vote(1, 'hidden'))
  await other.until((answered) => answered === 1, answeredEntry('hidden'))
  expect(other.state.has(votesEntry('hidden'))).toBe(false)
  expect([...other.state.keys()].filter((name) => name.startsWith('.'))).toEqual([])
  presenter.send(resultsEntry('hidden'), true)
  expect(await other.until((votes) => votes !== undefined, votesEntry('hidden'))).toEqual([0, 1, 0])
})

test('rejects votes after the countdown reaches zero', async () => {
  const asked = { ...question, id: 'timed' }
  const phone = room.phone()
  presenter.send(questionEntry, asked)
  presenter.send(countdownEntry, { question: 'timed', left: 1 })
  await (await room.window()).until((now) => now?.left === 1, countdownEntry)
  expect(await phone.send(vote(1, 'timed'))).toMatchObject({ status: 200 })
  presenter.send(countdownEntry, { question: 'timed', left: 0 })
  await (await room.window()).until((now) => now?.left === 0, countdownEntry)
  expect(await phone.send(vote(2, 'timed'))).toMatchObject({ status: 409, text: 'Time is up.' })
  expect((await phone.me()).votes).toMatchObject({ timed: 1 })
})

test('normalizes free-form number and text answers, and rejects invalid numbers', async () => {
  const phone = room.phone()
  const ask = async (kind: 'number' | 'text') => {
    presenter.send(questionEntry, { id: kind, slide: 8, title: '', text: '', kind })
    await presenter.until((votes) => votes !== undefined, privateVotesEntry(kind))
  }
  await ask('number')
  for (const text of ['many', '', '1 000 x'])
    expect(await phone.send(vote(text, 'number'))).toMatchObject({ status: 409 })
  for (const [text, number] of [
    [' 0,5 ', '0.5'],
    ['-3', '-3'],
    ['1e3', '1e3'],
  ] as const) {
    expect(await phone.send(vote(text, 'number'))).toMatchObject({ status: 200 })
    expect((await phone.me()).votes).toMatchObject({ number })
  }
  await ask('text')
  await phone.send(vote(' <b>NAT</b>\n ', 'text'))
  expect(await presenter.until((votes) => votes.length === 1, privateVotesEntry('text'))).toEqual(['<b>NAT</b>'])
})

test('the leaderboard lists the top five, excluding participants with no name or no correct answers', async () => {
  const other = await openRoom()
  onTestFinished(other.close)
  const presenter = await other.presenter()
  presenter.send(slidePositionEntry, { slide: 8, clicks: 0 })
  const names = ['none', 'Ann', 'Bo', 'Cem', 'Dan', 'Eve', 'Fay', 'Rude', '']
  const phones = names.map(() => other.phone())
  for (const [i, phone] of phones.entries()) await phone.send({ name: names[i]! })
  presenter.send(removedEntry, ['rude'])
  // Fay and the next two participants answer the first question correctly. Everyone except the participant named "none"
  // answers the second question correctly.
  for (const [id, isRight, expected] of [
    ['first', (i: number) => i > 5, ['Fay 1']],
    ['second', (i: number) => i > 0, ['Fay 2', 'Ann 1', 'Bo 1', 'Cem 1', 'Dan 1']],
  ] as const) {
    presenter.send(questionEntry, { ...question, id })
    await presenter.until((votes) => votes !== undefined, privateVotesEntry(id))
    for (const [i, phone] of phones.entries()) await phone.send(vote(isRight(i) ? 1 : 0, id))
    presenter.send(questionEntry, { ...question, id, right: 1 })
    const { best } = (await presenter.until(({ asked }) => asked === (id === 'first' ? 1 : 2), turnoutEntry)) as Turnout
    expect(best.map(({ name, right }) => `${name} ${right}`)).toEqual(expected)
  }
})

import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import {
  answeredEntry,
  countdownEntry,
  placeEntry,
  privateVotesEntry,
  questionEntry,
  removedEntry,
  resultsEntry,
  turnoutEntry,
  votesEntry,
  type Turnout,
} from '../../stage/messages.ts'
import { openRoom } from './support/room.ts'

const question = { id: 'fanout', slide: 8, title: 'How many hear?', text: 'Of 60', options: ['all', 'half', 'none'] }
const counted = votesEntry('fanout')

let room: Awaited<ReturnType<typeof openRoom>>
let leader: Awaited<ReturnType<typeof room.leader>>

const vote = (option: unknown, of = 'fanout') => ({ vote: { question: of, option: option as number } })
const told = (counts: readonly number[]) =>
  leader.until((value) => JSON.stringify(value) === JSON.stringify(counts), privateVotesEntry('fanout'))

beforeAll(async () => {
  room = await openRoom()
  leader = await room.leader()
})
afterAll(() => room.close())
beforeEach(async () => {
  leader.say(placeEntry, { slide: 8, clicks: 0 })
  leader.say(questionEntry, question)
  await (await room.window()).until((asked) => asked !== undefined && asked.right === undefined, questionEntry)
})

test('a phone has one vote, which it may change until the leader shows what happened', async () => {
  const [ann, bo] = [room.phone(), room.phone()]
  await ann.say(vote(0))
  await ann.say(vote(2))
  await bo.say(vote(2))
  // The same phone, loaded again, and in a second page.
  await Promise.all([room.phone(ann.cookie()).say(vote(1)), room.phone(ann.cookie()).say(vote(1))])
  await told([0, 1, 1])
  leader.say(questionEntry, { ...question, right: 1 })
  await leader.until(({ asked }) => asked === 1, turnoutEntry)
  expect(await bo.say(vote(1))).toMatchObject({ status: 409, text: expect.stringContaining('no longer') })
  expect(await ann.me()).toMatchObject({ votes: { fanout: 1 }, right: 1 })
  expect(await bo.me()).toMatchObject({ votes: { fanout: 2 }, right: 0 })
  expect((await room.window()).known.get(counted)).toEqual([0, 1, 1])
})

test('rubbish counts for nothing and is answered with a reason', async () => {
  const before = leader.known.get(counted)
  const phone = room.phone()
  const rubbish = ['', '{', 'null', '[]', '7', 'x'.repeat(100_000), vote(3), vote(-1), vote('0'), vote(0, 'else')]
  for (const said of rubbish) {
    const { status, text } = await phone.say(said)
    if (status === 200) continue
    const input = JSON.stringify(said).slice(0, 80)
    expect(status, input).toBe(409)
    expect(text.length, `length of the reason for refusing ${input}`).toBeGreaterThan(10)
  }
  expect(await phone.say(vote(0), { origin: 'http://elsewhere.example' })).toMatchObject({ status: 403 })
  expect(await phone.me()).toMatchObject({ votes: {} })
  expect(leader.known.get(counted)).toEqual(before)
})

test('the room votes on what it is shown, and on nothing that comes later or was before', async () => {
  leader.say(placeEntry, { slide: 9, clicks: 0 })
  const window = await room.window()
  await window.until(({ slide }) => slide === 9, placeEntry)
  expect(await room.phone().say(vote(0))).toMatchObject({ status: 409, text: expect.stringContaining('moved on') })
})

test('a second question on the same slide closes the first one', async () => {
  const own = await openRoom()
  onTestFinished(own.close)
  const [window, other] = [await own.leader(), await own.window()]
  window.say(placeEntry, { slide: 8, clicks: 0 })
  for (const id of ['fanout', 'second']) window.say(questionEntry, { ...question, id })
  await other.until((shown) => shown?.id === 'second', questionEntry)
  const phone = own.phone()
  expect((await phone.say(vote(0))).status, 'a vote on the first question').toBe(409)
  expect((await phone.say(vote(0, 'second'))).status, 'a vote on the second question').toBe(200)
})

test('a name stands in the results as one short line of text', async () => {
  const phone = room.phone()
  await phone.say({ name: '  <b>Zoë</b>\n\u202Etxt\u0000 and a name that is far too long for a slide' })
  const { name } = await phone.me()
  expect(name).toBe('<b>Zoë</b> txt and a nam')
})

test('the room sees how many have answered, and how they have only once the leader shows it', async () => {
  const asked = { ...question, id: 'hidden' }
  const [other, phone] = [await room.window(), room.phone()]
  leader.say(questionEntry, asked)
  await leader.until((votes) => votes !== undefined, privateVotesEntry('hidden'))
  await phone.say(vote(1, 'hidden'))
  await other.until((answered) => answered === 1, answeredEntry('hidden'))
  expect(other.known.has(votesEntry('hidden'))).toBe(false)
  expect([...other.known.keys()].filter((name) => name.startsWith('.'))).toEqual([])
  leader.say(resultsEntry('hidden'), true)
  expect(await other.until((votes) => votes !== undefined, votesEntry('hidden'))).toEqual([0, 1, 0])
})

test('when the countdown is over, no answer counts any more', async () => {
  const asked = { ...question, id: 'timed' }
  const phone = room.phone()
  leader.say(questionEntry, asked)
  leader.say(countdownEntry, { question: 'timed', left: 1 })
  await (await room.window()).until((now) => now?.left === 1, countdownEntry)
  expect(await phone.say(vote(1, 'timed'))).toMatchObject({ status: 200 })
  leader.say(countdownEntry, { question: 'timed', left: 0 })
  await (await room.window()).until((now) => now?.left === 0, countdownEntry)
  expect(await phone.say(vote(2, 'timed'))).toMatchObject({ status: 409, text: 'Time is up.' })
  expect((await phone.me()).votes).toMatchObject({ timed: 1 })
})

test('people can type a number or a word, as they write it', async () => {
  const phone = room.phone()
  const ask = async (typed: 'number' | 'text') => {
    leader.say(questionEntry, { id: typed, slide: 8, title: '', text: '', options: [], typed })
    await leader.until((votes) => votes !== undefined, privateVotesEntry(typed))
  }
  await ask('number')
  for (const text of ['many', '', '1 000 x'])
    expect(await phone.say(vote(text, 'number'))).toMatchObject({ status: 409 })
  for (const [text, number] of [
    [' 0,5 ', '0.5'],
    ['-3', '-3'],
    ['1e3', '1e3'],
  ] as const) {
    expect(await phone.say(vote(text, 'number'))).toMatchObject({ status: 200 })
    expect((await phone.me()).votes).toMatchObject({ number })
  }
  await ask('text')
  await phone.say(vote(' <b>NAT</b>\n ', 'text'))
  expect(await leader.until((votes) => votes.length === 1, privateVotesEntry('text'))).toEqual(['<b>NAT</b>'])
})

test('the five with the most right answers are named, and nobody without a name or without a right one', async () => {
  const other = await openRoom()
  onTestFinished(other.close)
  const teacher = await other.leader()
  teacher.say(placeEntry, { slide: 8, clicks: 0 })
  const names = ['none', 'Ann', 'Bo', 'Cem', 'Dan', 'Eve', 'Fay', 'Rude', '']
  const phones = names.map(() => other.phone())
  for (const [i, phone] of phones.entries()) await phone.say({ name: names[i]! })
  teacher.say(removedEntry, ['rude'])
  // Only Fay and those behind her are right at first, and then everyone but the first.
  for (const [id, isRight, expected] of [
    ['first', (i: number) => i > 5, ['Fay 1']],
    ['second', (i: number) => i > 0, ['Fay 2', 'Ann 1', 'Bo 1', 'Cem 1', 'Dan 1']],
  ] as const) {
    teacher.say(questionEntry, { ...question, id })
    await teacher.until((votes) => votes !== undefined, privateVotesEntry(id))
    for (const [i, phone] of phones.entries()) await phone.say(vote(isRight(i) ? 1 : 0, id))
    teacher.say(questionEntry, { ...question, id, right: 1 })
    const { best } = (await teacher.until(({ asked }) => asked === (id === 'first' ? 1 : 2), turnoutEntry)) as Turnout
    expect(best.map(({ name, right }) => `${name} ${right}`)).toEqual(expected)
  }
})

import { afterAll, beforeAll, expect, test } from 'vitest'
import * as names from '../../stage/protocol/messages.ts'
import type { SessionSummary } from '../../stage/protocol/summary.ts'
import { openRoom } from './support/room.ts'

let room: Awaited<ReturnType<typeof openRoom>>
let presenter: Awaited<ReturnType<typeof room.presenter>>
const site = 'https://example.org/p2p/'
const question = { slide: 1, title: '', text: 'How many?' }

const set = (...entry: names.Entry) => presenter.sendRaw(JSON.stringify({ entry }))
async function summaryOf(phone: { cookie(): string }): Promise<SessionSummary> {
  const response = await fetch(room.url + names.summaryPath, { headers: { cookie: phone.cookie() } })
  return (await response.json()) as SessionSummary
}

beforeAll(async () => {
  room = await openRoom({ shared: { key: 'the-leaders-key', host: () => '127.0.0.1', siteUrl: site } })
  presenter = await room.presenter()
  await set(names.slidePositionEntry, { slide: 1, clicks: 0 })
})
afterAll(() => room.close())

test('an outcome from a later slide scores the prediction, publishes its votes, and closes voting', async () => {
  const asked = { ...question, id: 'choice', kind: 'choice', options: ['few', 'all'] }
  const phone = room.phone()
  await set(names.questionEntry, asked)
  await phone.send({ vote: { question: 'choice', option: 1 } })
  await set(names.outcomeEntry, { ...asked, slide: 3, right: 1 })
  expect(await presenter.until(Boolean, names.votesEntry('choice'))).toEqual([0, 1])
  expect(await phone.me()).toMatchObject({ right: 1 })
  expect(await phone.send({ vote: { question: 'choice', option: 0 } })).toMatchObject({ status: 409 })
})

test('a number question reads thousands separators and decimal commas, and its result is in the summary', async () => {
  const asked = { ...question, id: 'number', kind: 'number', unit: 'ms' }
  const phone = room.phone()
  await set(names.questionEntry, asked)
  for (const [option, saved] of Object.entries({ '0,125': '0.125', '５０%': '50', '1,200': '1200' })) {
    await phone.send({ vote: { question: 'number', option } })
    expect((await phone.me()).votes['number']).toBe(saved)
  }
  await set(names.outcomeEntry, { ...asked, result: 535 })
  expect((await summaryOf(phone)).votes).toEqual([{ title: '', text: 'How many?', own: '1,200 ms', right: '535 ms' }])
})

test('a word keeps the joiners that Persian and emoji need, but not other invisible characters', async () => {
  const phone = room.phone()
  await set(names.questionEntry, { ...question, id: 'word', kind: 'text' })
  await phone.send({ vote: { question: 'word', option: '\u200dمی\u200cروم 👩\u200d💻\u202e' } })
  expect((await phone.me()).votes['word']).toBe('می\u200cروم 👩\u200d💻')
})

test('a written answer marks an audience question as answered, and the presenter can reopen it', async () => {
  await room.phone().send({ ask: 'Who pays?' })
  await set(names.answersEntry, { 1: 'Volunteers' })
  const listed = await presenter.until((all) => all?.[0]?.isAnswered, names.audienceQuestionsEntry)
  expect(listed).toMatchObject([{ answer: 'Volunteers' }])
  await set(names.markQuestionEntry, { id: 1, isAnswered: false })
  await presenter.until(([first]) => !first.isAnswered, names.audienceQuestionsEntry)
})

test('the summary lists the chapters and demos that the presenter has shown', async () => {
  const phone = room.phone()
  const demo = { title: 'Fanout', runs: [{ label: '', link: 'peerlab:gossip?seed=7' }] }
  await phone.me()
  await set(names.chapterEntry('03-gossip'), 'Gossip')
  await set(names.demoLinksEntry(demo.title), demo)
  expect(await summaryOf(phone)).toMatchObject({
    chapters: [{ module: '03-gossip', title: 'Gossip' }],
    demos: [demo],
    site,
  })
})

import { expect, onTestFinished, test } from 'vitest'
import {
  slidePositionEntry,
  privateVotesEntry,
  questionEntry,
  removedEntry,
  turnoutEntry,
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

const vote = (option: unknown, of = 'fanout') => ({ vote: { question: of, option: option as number } })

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

test("a malformed vote, or one from another site's page, is refused and not counted", async () => {
  const room = await openRoom()
  onTestFinished(room.close)
  const presenter = await room.presenter()
  presenter.send(slidePositionEntry, { slide: 8, clicks: 0 })
  presenter.send(questionEntry, question)
  await presenter.until((votes) => votes !== undefined, privateVotesEntry('fanout'))
  const phone = room.phone()
  for (const body of ['{', 'null', '7', 'x'.repeat(100_000), vote(3), vote(-1), vote('0'), vote(0, 'else')])
    expect((await phone.send(body)).status, JSON.stringify(body).slice(0, 80)).toBe(409)
  expect((await phone.send(vote(0), { origin: 'http://elsewhere.example' })).status).toBe(403)
  expect((await phone.me()).votes).toEqual({})
})

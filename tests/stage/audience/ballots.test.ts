import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readSession } from '../../../cli/present/room/read-session.ts'
import { bothCall } from '../../../slides/07-nat/predictions.ts'
import {
  handsEntry,
  outcomeEntry,
  slidePositionEntry,
  privateVotesEntry,
  questionEntry,
  removedEntry,
  turnoutEntry,
  type Turnout,
} from '../../../stage/protocol/messages.ts'
import { Store } from '../../../stage/session/store.ts'
import { openRoom } from '../support/room.ts'
import { createTempDir } from '../../support/temp-dir.ts'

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

const formerNatVote = {
  ...question,
  id: 'nat-both-call',
  options: ['both dials keep failing', 'one dial gets through', 'it takes port forwarding'],
  right: 1,
}

/** Resumes a session in which two questions got votes, and the second also got hand counts and its answer. */
async function resumeSession() {
  const file = join(createTempDir(), 'session.jsonl')
  const lines = [
    { peerlab: 'room', version: 3, slides: [], id: 'saved', began: '2026-01-05T09:00:00.000Z' },
    ['asked', 'fanout', question],
    ['votes fanout', '1', 2],
    ['asked', 'nat-both-call', formerNatVote],
    ['votes nat-both-call', '1', 0],
    ['votes nat-both-call', '2', 1],
    ['entries', 'hands nat-both-call', { counts: [5, 0, 3], isRevealed: true }],
  ]
  writeFileSync(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(''))
  const room = await openRoom({ store: () => new Store(file) })
  onTestFinished(room.close)
  const presenter = await room.presenter()
  presenter.send(slidePositionEntry, { slide: 8, clicks: 0 })
  const reportedVotes = () =>
    readSession(file, [], false).votes.map(({ options, answers, hands }) => [
      options,
      answers.map(({ answer }) => answer),
      hands,
    ])
  return { room, presenter, reportedVotes }
}

test.each([
  ['a new ID', bothCall.id],
  ['the same ID', formerNatVote.id],
])('a resumed session starts over on a prediction with new options and %s, and reports both votes', async (_, id) => {
  const { room, presenter, reportedVotes } = await resumeSession()
  presenter.send(questionEntry, { ...question, id, options: bothCall.options })
  await presenter.until(() => presenter.acknowledged.includes(questionEntry), questionEntry)
  expect((await room.phone().send(vote(2, id))).status).toBe(200)

  expect(await presenter.until((votes) => votes?.[2] === 1, privateVotesEntry(id))).toEqual([0, 0, 1])
  expect(presenter.state.get(handsEntry(id))).toBeUndefined()
  expect(presenter.state.get(privateVotesEntry('fanout'))).toEqual([0, 0, 1])
  expect(new Set(reportedVotes())).toEqual(
    new Set([
      [question.options, [2], []],
      [formerNatVote.options, [0, 1], [5, 0, 3]],
      [bothCall.options, [2], []],
    ]),
  )
})

test("a session that resumes on the answer's slide doesn't count earlier votes for new options", async () => {
  const { presenter } = await resumeSession()
  presenter.send(outcomeEntry, { ...formerNatVote, options: bothCall.options, right: 0 })
  const votes = await presenter.until((counts) => counts[0] === 0, privateVotesEntry(formerNatVote.id))
  expect(votes).toEqual([0, 0, 0])
})

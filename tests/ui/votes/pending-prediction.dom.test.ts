import { expect, test } from 'vitest'
import { addressEntry, answeredEntry, outcomeEntry } from '../../../stage/protocol/messages.ts'
import { joinRoom } from '../support/room.ts'

const prediction = { id: 'p', question: 'How many?', options: ['few', 'all'], answer: 1 }

async function open() {
  return { ...(await joinRoom()), ...(await import('../../../ui/votes/pending-prediction.ts')) }
}

test.each([
  ['is not answered by an unrelated demo', [{ layout: 'demo' }], true, false],
  ['is not answered while its demo is still playing', [{ answers: 'p' }], false, false],
  ['is answered when its demo ends', [{}, { answers: 'p' }], true, true],
  ['is answered when the presenter leaves its demo', [{ answers: 'p' }, {}], false, true],
  ['is answered at the next module if a plan skips its demo', [{}, { module: '04-partitions' }], false, true],
])('a prediction %s', async (_, since, hasDemoEnded, expected) => {
  expect((await open()).isAnswered('p', since, hasDemoEnded)).toBe(expected)
})

test('opening the next prediction resolves the previous one, but going back does not', async () => {
  const { predictions, questionOf, room, tell } = await open()
  for (const id of ['p', 'q']) await tell(answeredEntry(id), 1)
  predictions.open(questionOf({ ...prediction, id: 'q' }, {}), 9)
  predictions.open(questionOf(prediction, {}), 5)
  expect(room.get(outcomeEntry)).toBeUndefined()
  predictions.open(questionOf({ ...prediction, id: 'q' }, {}), 9)
  expect(room.get(outcomeEntry)).toMatchObject({ id: 'p', right: 1, slide: 9 })
})

test('a prediction with an estimate asks for a number only in a shared session', async () => {
  const { questionOf, tell } = await open()
  const estimated = { ...prediction, estimate: { result: 54, unit: 'peers' } }
  expect(questionOf(estimated, {})).toMatchObject({ id: 'p', right: 1 })
  await tell(addressEntry, 'http://192.0.2.1:3030/')
  expect(questionOf(estimated, {})).toMatchObject({ id: 'p estimate', kind: 'number', result: 54 })
})

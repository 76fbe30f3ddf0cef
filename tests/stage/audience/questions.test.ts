import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  audienceQuestionsEntry,
  removedEntry,
  seatsEntry,
  shownQuestionEntry,
} from '../../../stage/protocol/messages.ts'
import type { AudienceQuestion, Seat } from '../../../stage/protocol/messages.ts'
import { openRoom } from '../support/room.ts'

let room: Awaited<ReturnType<typeof openRoom>>
let presenter: Awaited<ReturnType<typeof room.presenter>>

/** Waits until the audience sees exactly these questions, in this order. */
const waitForQuestions = async (...texts: string[]) =>
  (await (
    await room.window()
  ).until(
    (all) => JSON.stringify((all ?? []).map(({ text }: AudienceQuestion) => text)) === JSON.stringify(texts),
    audienceQuestionsEntry,
  )) as AudienceQuestion[]

beforeAll(async () => {
  room = await openRoom()
  presenter = await room.presenter()
})
afterAll(() => room.close())

test('sorts questions by upvotes, counts one upvote per phone, and lets only the author withdraw a question', async () => {
  const ann = room.phone()
  const bo = room.phone()
  const cem = room.phone()
  await ann.send({ ask: ' Why <b>\nnot</b> four? ' })
  await ann.send({ ask: 'Why <b> not</b> four?' })
  await bo.send({ ask: 'Who pays?' })
  const [first, second] = await waitForQuestions('Why <b> not</b> four?', 'Who pays?')
  for (const phone of [ann, bo, cem]) await phone.send({ want: second!.id })
  await presenter.until(([{ wanted, text }]) => wanted === 3 && text === 'Who pays?', audienceQuestionsEntry)
  await cem.send({ want: second!.id })
  expect(await cem.me()).toMatchObject({ asks: [], wants: [] })
  expect(await ann.me()).toMatchObject({ asks: [first!.id], wants: [first!.id, second!.id] })
  expect(await cem.send({ want: 7 })).toMatchObject({ status: 409 })

  presenter.send(shownQuestionEntry, second!.id)
  presenter.send(shownQuestionEntry, null)
  expect(await waitForQuestions('Why <b> not</b> four?', 'Who pays?')).toMatchObject([{}, { isAnswered: true }])
  await cem.send({ takeBack: first!.id })
  await waitForQuestions('Why <b> not</b> four?', 'Who pays?')
  await ann.send({ takeBack: first!.id })
  await waitForQuestions('Who pays?')
})

test("a name or question that the presenter removes is hidden, and the same text is rejected if it's submitted again", async () => {
  const rude = room.phone()
  await rude.send({ name: 'Rude', ask: 'Something rude' })
  await rude.open()
  await presenter.until((seats) => seats?.some(({ name }: Seat) => name === 'Rude'), seatsEntry)
  presenter.send(removedEntry, ['Rude', 'Something rude'])
  await presenter.until((seats) => seats.every(({ name }: Seat) => name === ''), seatsEntry)
  await waitForQuestions('Who pays?')
  expect(await rude.me()).toMatchObject({ name: '' })
  for (const again of [{ name: ' rude' }, { ask: 'something RUDE' }])
    expect(await rude.send(again)).toMatchObject({ status: 409, text: expect.stringContaining('removed') })
})

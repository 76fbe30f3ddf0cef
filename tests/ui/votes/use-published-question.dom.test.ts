import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import {
  slidePositionEntry,
  progressEntry,
  questionEntry,
  shownCodeEntry,
  volunteersEntry,
} from '../../../stage/protocol/messages.ts'
import { mockModules } from '../support/mock-modules.ts'
import { mountComposable } from '../support/page.ts'
import { joinRoom } from '../support/room.ts'
import { mockSlide } from '../support/host.ts'

const slideQuestion = { id: 'fanout', text: 'How many?', kind: 'choice', options: ['1', '2'] }

async function open(context = 'slide', title?: string) {
  const { room, takeSent, tell } = await joinRoom()
  const source = await import('../../../ui/room/polls.ts')
  const isActive = ref(true)
  const question = ref<object>(slideQuestion)
  mockSlide({ isActive, renderContext: ref(context), title })
  const { usePublishedQuestion } = await import('../../../ui/votes/use-published-question.ts')
  mountComposable(() => usePublishedQuestion(question))
  return {
    ...source,
    room,
    isActive,
    question,
    tell,
    takeEntries: async () => (await takeSent()).map(({ entry }) => entry),
  }
}

test.each([
  ['slide', true],
  ['presenter', true],
  ['overview', false],
  ['previewNext', false],
])('whether a slide rendered in the "%s" context publishes its question: %s', async (context, publishes) => {
  const { takeEntries } = await open(context, 'Guess')
  expect(await takeEntries()).toEqual(
    publishes ? [[questionEntry, { ...slideQuestion, slide: 1, title: 'Guess' }]] : [],
  )
})

test('a question is republished only if the question has changed and its slide is active', async () => {
  const { isActive, question, takeEntries } = await open()
  await takeEntries()
  question.value = { ...slideQuestion }
  expect(await takeEntries()).toEqual([])
  isActive.value = false
  question.value = { ...slideQuestion, right: 1 }
  expect(await takeEntries()).toEqual([])
  isActive.value = true
  expect(await takeEntries()).toEqual([[questionEntry, { ...slideQuestion, right: 1, slide: 1, title: '' }]])
})

test("an ad hoc poll replaces the slide's question until the poll ends", async () => {
  const { polls, quickPolls, room, takeEntries, tell } = await open()
  expect(new Set(quickPolls.map(([label]) => label)).size).toBe(6)
  for (const [, poll] of quickPolls) {
    // Each poll is either multiple choice or free-form.
    expect(poll.text).not.toBe('')
    if (poll.kind === 'choice') expect(poll.options.length).toBeGreaterThanOrEqual(2)
    polls.start(poll)
    await takeEntries()
    expect(room.get(questionEntry)).toMatchObject({ ...poll, slide: 1 })
  }
  await tell(slidePositionEntry, { slide: 1, clicks: 2 })
  polls.end()
  await takeEntries()
  expect(room.get(questionEntry)).toMatchObject(slideQuestion)
})

test.each([
  [true, false, undefined, true, 1],
  [true, false, { votes: {} }, true, 0],
  [true, true, undefined, false, 0],
  [false, false, undefined, false, 0],
])(
  'only participants connected to a server can vote (server: %s, presenter: %s, cached record: %j)',
  async (isServed, isPresenter, cachedRecord, expectedCanVote, fetchCount) => {
    const me = ref<object | undefined>(cachedRecord)
    const say = vi.fn()
    const look = vi.fn()
    await joinRoom(isPresenter)
    mockModules({
      '/ui/room/use-participant.ts': { me, contactServer: look, useTaps: () => ({ send: say }) },
      '/ui/room/served.ts': { isServed },
    })
    const { useBallot } = await import('../../../ui/votes/use-ballot.ts')
    const { canVote, own, vote } = useBallot(() => 'fanout')
    expect(canVote.value).toEqual(expectedCanVote)
    expect(look).toHaveBeenCalledTimes(fetchCount)
    expect(own.value).toBeUndefined()
    await vote(1)
    me.value = { votes: { other: 0, fanout: 1 } }
    expect(say.mock.calls).toEqual([[{ vote: { question: 'fanout', option: 1 } }]])
    expect(own.value).toBe(1)
  },
)

test('lab progress is undefined until the server sends it', async () => {
  const { tell } = await joinRoom()
  const { useProgress } = await import('../../../ui/labs/use-progress.ts')
  const progress = useProgress()
  expect(progress.value).toBeUndefined()
  await tell(progressEntry, { isReadable: true, labs: {} })
  expect(progress.value).toEqual({ isReadable: true, labs: {} })
})

test('selecting a volunteer for one lab leaves the selections for other labs unchanged', async () => {
  const { room, tell } = await joinRoom()
  const { useVolunteers } = await import('../../../ui/demo/presented/use-volunteers.ts')
  const lab = ref<string | undefined>('a')
  const { volunteers, credit, select } = useVolunteers(() => lab.value)
  expect(volunteers.value).toEqual([])
  expect(credit.value).toBeUndefined()
  await tell(volunteersEntry, [
    { id: 7, name: 'Ada', number: 1, labs: ['a'] },
    { id: 8, name: 'Bo', number: 2, labs: ['b'] },
    { id: 9, name: '', number: 3, labs: ['a', 'b'] },
  ])
  await tell(shownCodeEntry, { b: 8 })
  const captionOf = (id: number | undefined): string | undefined => {
    select(id)
    return credit.value?.label
  }
  expect([7, 8, undefined, 9].map(captionOf)).toEqual(['Code by Ada', undefined, undefined, 'Code by Volunteer 3'])
  expect(volunteers.value.map(({ id }) => id)).toEqual([7, 9])
  expect(room.get(shownCodeEntry)).toEqual({ a: 9, b: 8 })
  lab.value = undefined
  expect(volunteers.value).toEqual([])
})

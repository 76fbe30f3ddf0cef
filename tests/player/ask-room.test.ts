/** Questions to the room and its answers, on the slide itself. */
import { expect, test, vi } from 'vitest'
import { ref, type Ref } from 'vue'
import type * as Progress from '../../slides/theme/progress/use-progress.ts'
import type * as Polls from '../../slides/theme/stage-client/polls.ts'
import type * as Ballot from '../../slides/theme/stage-client/use-ballot.ts'
import type * as Volunteers from '../../slides/theme/stage-client/use-volunteers.ts'
import { strings } from '../../slides/theme/strings.ts'
import { placeEntry, progressEntry, questionEntry, shownCodeEntry, volunteersEntry } from '../../stage/messages.ts'
import { load } from './support/load.ts'
import { joinRoom, mount } from './support/page.ts'

const asked = { id: 'fanout', text: 'How many?', options: ['1', '2'] }

async function open(context = 'slide', $route: object | undefined = undefined) {
  const { state, room, takeSaid, tell } = await joinRoom()
  const source = await load<typeof Polls>('theme/stage-client/polls.ts', { './room-state.ts': state })
  const [isActive, question] = [ref(true), ref<object>(asked)]
  const { askRoom } = await load<{ askRoom(question: Ref<object>): void }>('theme/stage-client/ask-room.ts', {
    '@slidev/client': {
      useIsSlideActive: () => isActive,
      useSlideContext: () => ({ $page: ref(1), $renderContext: ref(context), $route }),
    },
    './room-state.ts': state,
    './polls.ts': source,
  })
  mount(() => askRoom(question))
  return { ...source, room, isActive, question, tell, said: async () => (await takeSaid()).map(({ entry }) => entry) }
}

test.each([
  ['slide', true],
  ['presenter', true],
  ['overview', false],
  ['previewNext', false],
])('a slide that is drawn as "%s" asks the room: %s', async (context, asks) => {
  const { said } = await open(context, { meta: { slide: { title: 'Guess' } } })
  expect(await said()).toEqual(asks ? [[questionEntry, { ...asked, slide: 1, title: 'Guess' }]] : [])
})

test('a question is asked again only when it has changed, and only while its slide is shown', async () => {
  const { isActive, question, said } = await open()
  await said()
  question.value = { ...asked }
  expect(await said()).toEqual([])
  isActive.value = false
  question.value = { ...asked, right: 1 }
  expect(await said()).toEqual([])
  isActive.value = true
  expect(await said()).toEqual([[questionEntry, { ...asked, right: 1, slide: 1, title: '' }]])
})

test('quick polls come before the question of the slide, which returns after them', async () => {
  const { polls, quickPolls, room, said, tell } = await open()
  expect(new Set(quickPolls.map(([label]) => label)).size).toBe(6)
  for (const [, poll] of quickPolls) {
    // People either choose or type.
    expect([poll.text.length > 0, poll.options.length >= 2]).toEqual([true, poll.typed === undefined])
    if (poll.typed !== undefined) expect(poll.options).toEqual([])
    polls.start(poll)
    await said()
    expect(room.get(questionEntry)).toMatchObject({ ...poll, slide: 1 })
  }
  await tell(placeEntry, { slide: 1, clicks: 2 })
  polls.end()
  await said()
  expect(room.get(questionEntry)).toMatchObject(asked)
})

test.each([
  [true, false, undefined, true, 1],
  [true, false, { votes: {} }, true, 0],
  [true, true, undefined, false, 0],
  [false, false, undefined, false, 0],
])(
  'a ballot is for participants of a server only (server: %s, leads: %s, known: %j)',
  async (isServed, leads, known, can, looks) => {
    const [me, say, look] = [ref<object | undefined>(known), vi.fn(), vi.fn()]
    const { useBallot } = await load<typeof Ballot>('theme/stage-client/use-ballot.ts', {
      './me.ts': { useMe: () => ({ me, say, look }) },
      './room-state.ts': (await joinRoom(leads)).state,
      './served.ts': { isServed },
    })
    const { canVote, own, vote } = useBallot(() => 'fanout')
    expect([canVote.value, look.mock.calls.length, own.value]).toEqual([can, looks, undefined])
    await vote(1)
    me.value = { votes: { other: 0, fanout: 1 } }
    expect([say.mock.calls, own.value]).toEqual([[[{ vote: { question: 'fanout', option: 1 } }]], 1])
  },
)

test('the overview has no progress until the server tells it, and then follows it', async () => {
  const { state, tell } = await joinRoom()
  const { useProgress } = await load<typeof Progress>('theme/progress/use-progress.ts', {
    '../stage-client/room-state.ts': state,
  })
  const progress = useProgress()
  expect(progress.value).toBeUndefined()
  await tell(progressEntry, { isReadable: true, labs: {} })
  expect(progress.value).toEqual({ isReadable: true, labs: {} })
})

test('the leader chooses among the volunteers of a lab, and the choice for other labs stays', async () => {
  const { state, room, tell } = await joinRoom()
  const { useVolunteers } = await load<typeof Volunteers>('theme/stage-client/use-volunteers.ts', {
    './room-state.ts': state,
  })
  const lab = ref<string | undefined>('a')
  const { volunteers, caption, show } = useVolunteers(() => lab.value)
  expect([volunteers.value, caption.value]).toEqual([[], undefined])
  await tell(volunteersEntry, [
    { id: 7, name: 'Ada', number: 1, labs: ['a'] },
    { id: 8, name: 'Bo', number: 2, labs: ['b'] },
    { id: 9, name: '', number: 3, labs: ['a', 'b'] },
  ])
  await tell(shownCodeEntry, { b: 8 })
  const captionOf = (id: number | undefined): string | undefined => {
    show(id)
    return caption.value
  }
  const { runs, number } = strings.volunteers
  expect([7, 8, undefined, 9].map(captionOf)).toEqual([runs('Ada'), undefined, undefined, runs(number(3))])
  expect([volunteers.value.map(({ id }) => id), room.get(shownCodeEntry)]).toEqual([[7, 9], { a: 9, b: 8 }])
  lab.value = undefined
  expect(volunteers.value).toEqual([])
})

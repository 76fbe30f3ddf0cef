/** The presenter's pointer, timer and pen on all screens. */
import { expect, test, vi } from 'vitest'
import { reactive, ref } from 'vue'
import { strings } from '../../../../slides/theme/strings.ts'
import { strokeEntry } from '../../../../stage/messages.ts'
import { mockModules } from '../../support/mock-modules.ts'
import { mountComposable } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'

/** A window that joins a room which already knows these entries. */
async function open(known: { readonly [name: string]: unknown } = {}) {
  const confirm = vi.fn<(question: string) => boolean>()
  vi.stubGlobal('confirm', confirm)
  const { takeSaid, tell } = await joinRoom()
  for (const [name, value] of Object.entries(known)) await tell(name, value)
  const shared = reactive<{ cursor?: { x: number } | undefined; timer: { status: string } | undefined }>({
    timer: { status: 'stopped' },
  })
  const drawings = reactive<{ [slide: number]: string | undefined }>({})
  const updates: object[] = []
  const updateOf = (target: object) => (news: object) => updates.push(news) && Object.assign(target, news)
  mockModules({
    '#slidev/slides': { slides: ref([{ no: 1 }, { no: 2 }]) },
    '@slidev/client': {
      ...{ sharedState: shared, onSharedUpdate: updateOf(shared) },
      ...{ drawingState: drawings, onDrawingUpdate: updateOf(drawings) },
    },
  })
  const { shareState } = await import('../../../../slides/theme/stage-client/share-state.ts')
  mountComposable(shareState)
  return { shared, drawings, updates, confirm, tell, said: async () => (await takeSaid()).map(({ entry }) => entry) }
}

test('a window takes the pointer from the room without an echo, and tells the room when its own moves or leaves', async () => {
  const { shared, updates, tell, said } = await open({ cursor: { x: 1 } })
  await tell('cursor', { x: 2 })
  expect(shared.cursor).toEqual({ x: 2 })
  expect(await said()).toEqual([])
  shared.cursor!.x = 3
  expect(await said()).toEqual([['cursor', { x: 3 }]])
  shared.cursor = undefined
  expect(await said()).toEqual([['cursor', null]])
  expect(updates).toHaveLength(2)
  expect(shared.timer).toEqual({ status: 'stopped' })
})

test('a timer that runs is reset only if the leader confirms it', async () => {
  const { shared, confirm, said } = await open({ timer: { status: 'running' } })
  confirm.mockReturnValueOnce(false).mockReturnValueOnce(true)
  shared.timer = { status: 'stopped' }
  expect(await said()).toEqual([])
  expect(shared.timer).toEqual({ status: 'running' })
  shared.timer = { status: 'stopped' }
  expect(await said()).toEqual([['timer', { status: 'stopped' }]])
  expect(confirm.mock.calls).toEqual([[strings.stage.resetTimer], [strings.stage.resetTimer]])
})

test('all other changes of the timer go out without a question', async () => {
  const { shared, confirm, said } = await open()
  const timers = [
    { status: 'stopped', at: 1 },
    { status: 'stopped', at: 2 },
    { status: 'running' },
    { status: 'paused' },
    undefined,
  ]
  for (const timer of timers) {
    shared.timer = timer
    expect(await said()).toEqual([['timer', timer ?? null]])
  }
  expect(confirm).not.toHaveBeenCalled()
})

test('each stroke of the pen is shared once, and an eraser removes it for everyone', async () => {
  const { drawings, updates, said } = await open()
  const draw = (svg: string | undefined) => {
    drawings[2] = svg
    return said()
  }
  const [first, second] = ['2 0', '2 1'].map(strokeEntry)
  expect(await draw('<path></path>')).toEqual([[first, '<path></path>']])
  expect(await draw('<path></path><line></line>')).toEqual([[second, '<line></line>']])
  expect(await draw('<line></line>')).toEqual([
    [first, '<line></line>'],
    [second, null],
  ])
  expect(await draw(undefined)).toEqual([[first, null]])
  expect(updates).toEqual([])
})

test('a window shows the drawings of the room, and redraws only the slide that has changed', async () => {
  const { updates, tell, said } = await open({
    [strokeEntry('1 0')]: '<path></path>',
    [strokeEntry('1 1')]: '<line></line>',
  })
  await tell(strokeEntry('2 0'), '<rect></rect>')
  await tell(strokeEntry('2 0'), null)
  expect(updates).toEqual([{ 1: '<path></path><line></line>' }, { 2: '<rect></rect>' }, { 2: '' }])
  expect(await said()).toEqual([])
})

import { expect, test, vi } from 'vitest'
import { reactive, ref } from 'vue'
import { strings } from '../../../../slides/theme/strings.ts'
import { strokeEntry } from '../../../../stage/protocol/messages.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { mountComposable } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'

/** Opens a window in a session that already has these entries. */
async function open(initialEntries: { readonly [name: string]: unknown } = {}) {
  const confirm = vi.fn<(question: string) => boolean>()
  vi.stubGlobal('confirm', confirm)
  const { takeSent, tell } = await joinRoom()
  for (const [name, value] of Object.entries(initialEntries)) await tell(name, value)
  const shared = reactive<{ cursor?: { x: number } | undefined; timer: { status: string } | undefined }>({
    timer: { status: 'stopped' },
  })
  const drawings = reactive<{ [slide: number]: string | undefined }>({})
  const updates: object[] = []
  const updateOf = (target: object) => (update: object) => updates.push(update) && Object.assign(target, update)
  mockModules({
    '#slidev/slides': { slides: ref([{ no: 1 }, { no: 2 }]) },
    '@slidev/addon-drawing/client/state.ts': { drawingState: drawings, onDrawingUpdate: updateOf(drawings) },
    '@slidev/client': { sharedState: shared, onSharedUpdate: updateOf(shared) },
  })
  const { shareState } = await import('../../../../slides/theme/deck/share-state.ts')
  mountComposable(shareState)
  return {
    shared,
    drawings,
    updates,
    confirm,
    tell,
    takeEntries: async () => (await takeSent()).map(({ entry }) => entry),
  }
}

test('applies a remote cursor without echoing it, and publishes local cursor changes', async () => {
  const { shared, updates, tell, takeEntries } = await open({ cursor: { x: 1 } })
  await tell('cursor', { x: 2 })
  expect(shared.cursor).toEqual({ x: 2 })
  expect(await takeEntries()).toEqual([])
  shared.cursor!.x = 3
  expect(await takeEntries()).toEqual([['cursor', { x: 3 }]])
  shared.cursor = undefined
  expect(await takeEntries()).toEqual([['cursor', null]])
  expect(updates).toHaveLength(2)
  expect(shared.timer).toEqual({ status: 'stopped' })
})

test('resets a running timer only if the presenter confirms', async () => {
  const { shared, confirm, takeEntries } = await open({ timer: { status: 'running' } })
  confirm.mockReturnValueOnce(false).mockReturnValueOnce(true)
  shared.timer = { status: 'stopped' }
  expect(await takeEntries()).toEqual([])
  expect(shared.timer).toEqual({ status: 'running' })
  shared.timer = { status: 'stopped' }
  expect(await takeEntries()).toEqual([['timer', { status: 'stopped' }]])
  expect(confirm.mock.calls).toEqual([[strings.stage.resetTimer], [strings.stage.resetTimer]])
})

test('timer changes other than resetting a running timer are published without asking for confirmation', async () => {
  const { shared, confirm, takeEntries } = await open()
  const timers = [
    { status: 'stopped', at: 1 },
    { status: 'stopped', at: 2 },
    { status: 'running' },
    { status: 'paused' },
    undefined,
  ]
  for (const timer of timers) {
    shared.timer = timer
    expect(await takeEntries()).toEqual([['timer', timer ?? null]])
  }
  expect(confirm).not.toHaveBeenCalled()
})

test('publishes each pen stroke once, and deletes erased strokes', async () => {
  const { drawings, updates, takeEntries } = await open()
  const draw = (svg: string | undefined) => {
    drawings[2] = svg
    return takeEntries()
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

test("applies the session's drawings, and redraws only the slide that changed", async () => {
  const { updates, tell, takeEntries } = await open({
    [strokeEntry('1 0')]: '<path></path>',
    [strokeEntry('1 1')]: '<line></line>',
  })
  await tell(strokeEntry('2 0'), '<rect></rect>')
  await tell(strokeEntry('2 0'), null)
  expect(updates).toEqual([{ 1: '<path></path><line></line>' }, { 2: '<rect></rect>' }, { 2: '' }])
  expect(await takeEntries()).toEqual([])
})

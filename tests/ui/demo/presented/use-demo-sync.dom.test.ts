import type { RunSpec } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { useClock } from '../../../../ui/player/use-clock.ts'
import type { StageState } from '../../../../ui/demo/presented/stage-state.ts'
import { demoEntry } from '../../../../stage/protocol/messages.ts'
import { mountComposable, settle } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'
import { mockSlide } from '../../support/host.ts'

const name = demoEntry(4)
const specOf = (seed: number): RunSpec => ({ scenario: 'hello', seed })
const initialState: StageState = { specs: [specOf(1), specOf(2)], playhead: 0, isPlaying: false, speed: 1 }

/** Opens a comparison of two 10,000 ms runs, which play in real time. */
async function open(isPresenter: boolean, before?: StageState) {
  vi.stubGlobal('requestAnimationFrame', () => 0)
  vi.stubGlobal('cancelAnimationFrame', () => undefined)
  const { takeSent, tell } = await joinRoom(isPresenter)
  if (before !== undefined) await tell(name, before)
  mockSlide({ slideNumber: ref(4) })
  const { useDemoSync } = await import('../../../../ui/demo/presented/use-demo-sync.ts')
  const isActive = ref(true)
  const end = ref(10_000)
  const shown: [seed: number, delay: number][] = []
  const players = initialState.specs.map((first) => {
    const spec = shallowRef(first)
    const show = (next: RunSpec, delay: number): void => void shown.push([(spec.value = next).seed, delay])
    return { spec, recording: shallowRef<object>(), show }
  })
  const { clock, stage } = mountComposable(() => {
    const own = useClock(isActive)
    own.join({ end, firstMove: ref(0), isWorking: ref(false) })
    return { clock: own, stage: useDemoSync(players, own, isActive) }
  }).result
  const presenterUpdate = (overrides: Partial<StageState>) => tell(name, { ...initialState, ...overrides })
  return { stage, clock, players, shown, isActive, end, takeSent, lead: presenterUpdate }
}

test('a presenter window controls the demo from its first interaction until another window takes over', async () => {
  const { stage, clock, players, takeSent, lead: presenterUpdate } = await open(true)
  clock.seek(5)
  expect(await takeSent()).toEqual([])
  expect(stage.moves()).toBe(false)
  stage.touch()
  clock.seek(7)
  expect(await takeSent()).toEqual([{ entry: [name, { ...initialState, playhead: 7 }], goesOn: false }])
  players[1]!.spec.value = specOf(9)
  const specs = [specOf(1), specOf(9)]
  expect(await takeSent()).toEqual([{ entry: [name, { ...initialState, specs, playhead: 7 }], goesOn: true }])
  expect(stage.moves()).toBe(true)
  expect(clock.limit.value).toBe(Infinity)
  expect(stage.isAlone.value).toBe(false)
  await presenterUpdate({ playhead: 50 })
  expect(await takeSent()).toEqual([])
  expect(stage.moves()).toBe(false)
  expect(clock.playhead.value).toBe(50)
})

test("a follower mirrors the presenter's runs and playhead, and recomputes only the run that differs", async () => {
  const {
    clock,
    shown,
    lead: presenterUpdate,
  } = await open(false, { ...initialState, specs: [specOf(1), specOf(5)], playhead: 300, speed: 2 })
  expect(shown).toEqual([[5, 0]])
  expect(clock.playhead.value).toBe(300)
  expect(clock.limit.value).toBe(300)
  expect(clock.speed.value).toBe(2)
  await presenterUpdate({ specs: [specOf(1)] })
  expect(shown).toHaveLength(1)
})

test('a following window keeps playing if it is at most 0.7 s behind the presenter, and jumps ahead otherwise', async () => {
  const { clock, lead: presenterUpdate } = await open(false)
  const after = async (playhead: number): Promise<number> => {
    await presenterUpdate({ playhead, isPlaying: true, speed: 2 })
    return clock.playhead.value
  }
  expect(await after(1400)).toBe(0)
  expect(await after(1401)).toBe(1401)
  expect(clock.isPlaying.value).toBe(true)
})

test("a follower window syncs to the presenter's playhead when its run finishes computing or its slide becomes active", async () => {
  const { clock, players, isActive, end, lead: presenterUpdate } = await open(false)
  end.value = 0
  await presenterUpdate({ playhead: 300 })
  end.value = 10_000
  players[0]!.recording.value = {}
  await settle()
  isActive.value = false
  await presenterUpdate({ playhead: 600 })
  expect(clock.playhead.value).toBe(300)
  isActive.value = true
  await settle()
  expect(clock.playhead.value).toBe(600)
})

test('a hidden slide publishes no demo state', async () => {
  const { stage, clock, isActive, takeSent } = await open(true)
  stage.touch()
  isActive.value = false
  clock.seek(7)
  expect(await takeSent()).toEqual([])
})

test('interacting with a demo stops it from following the presenter until the user chooses to follow again', async () => {
  const { stage, clock, lead: presenterUpdate } = await open(false)
  stage.touch()
  expect(stage.isAlone.value).toBe(false)
  for (const [i, event] of ['Pointerdown', 'Keydown', 'Input', 'Click'].entries()) {
    await presenterUpdate({ playhead: i })
    stage.touches[`on${event}Capture`]!()
    await presenterUpdate({ playhead: 500 })
    expect(stage.isAlone.value).toBe(true)
    expect(stage.moves()).toBe(false)
    expect(clock.playhead.value).toEqual(i)
    expect(clock.limit.value).toBe(Infinity)
    stage.follow()
    await settle()
    expect(stage.isAlone.value).toBe(false)
    expect(clock.playhead.value).toBe(500)
  }
})

/** One demo in several windows: who moves it, and what the others show. */
import type { RunSpec } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { useClock } from '../../../../slides/theme/player/use-clock.ts'
import type { StageState } from '../../../../slides/theme/stage-client/stage-state.ts'
import { demoEntry } from '../../../../stage/messages.ts'
import { mockModules } from '../../support/mock-modules.ts'
import { mountComposable, settle } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'

const name = demoEntry(4)
const specOf = (seed: number): RunSpec => ({ scenario: 'hello', seed })
const still: StageState = { specs: [specOf(1), specOf(2)], playhead: 0, isPlaying: false, speed: 1 }

/** A comparison of two runs of 10,000 ms: they are shown in real time. */
async function open(leads: boolean, before?: StageState) {
  vi.stubGlobal('requestAnimationFrame', () => 0)
  vi.stubGlobal('cancelAnimationFrame', () => undefined)
  const { takeSaid, tell } = await joinRoom(leads)
  if (before !== undefined) await tell(name, before)
  mockModules({ '@slidev/client': { useSlideContext: () => ({ $page: ref(4) }) } })
  const { useStage } = await import('../../../../slides/theme/stage-client/use-stage.ts')
  const [isActive, end] = [ref(true), ref(10_000)]
  const shown: [seed: number, delay: number][] = []
  const players = still.specs.map((first) => {
    const spec = shallowRef(first)
    const show = (next: RunSpec, delay: number): void => void shown.push([(spec.value = next).seed, delay])
    return { spec, recording: shallowRef<object>(), show }
  })
  const { clock, stage } = mountComposable(() => {
    const own = useClock(isActive)
    own.join({ end, firstMove: ref(0), isWorking: ref(false) })
    return { clock: own, stage: useStage(players, own, isActive) }
  }).result
  const lead = (more: Partial<StageState>) => tell(name, { ...still, ...more })
  return { stage, clock, players, shown, isActive, end, takeSaid, lead }
}

test('a leader’s window moves the demo from its first touch until a different window does', async () => {
  const { stage, clock, players, takeSaid, lead } = await open(true)
  clock.seek(5)
  expect(await takeSaid()).toEqual([])
  expect(stage.moves()).toBe(false)
  stage.touch()
  clock.seek(7)
  expect(await takeSaid()).toEqual([{ entry: [name, { ...still, playhead: 7 }], goesOn: false }])
  players[1]!.spec.value = specOf(9)
  const specs = [specOf(1), specOf(9)]
  expect(await takeSaid()).toEqual([{ entry: [name, { ...still, specs, playhead: 7 }], goesOn: true }])
  expect(stage.moves()).toBe(true)
  expect(clock.limit.value).toBe(Infinity)
  expect(stage.isAlone.value).toBe(false)
  await lead({ playhead: 50 })
  expect(await takeSaid()).toEqual([])
  expect(stage.moves()).toBe(false)
  expect(clock.playhead.value).toBe(50)
})

test('a follower shows the leader’s runs at the leader’s moment, and makes only the run that differs', async () => {
  const { clock, shown, lead } = await open(false, { ...still, specs: [specOf(1), specOf(5)], playhead: 300, speed: 2 })
  expect(shown).toEqual([[5, 0]])
  expect(clock.playhead.value).toBe(300)
  expect(clock.limit.value).toBe(300)
  expect(clock.speed.value).toBe(2)
  await lead({ specs: [specOf(1)] })
  expect(shown).toHaveLength(1)
})

test('a follower that is up to 0.7 s behind plays on by itself, and otherwise jumps', async () => {
  const { clock, lead } = await open(false)
  const after = async (playhead: number): Promise<number> => {
    await lead({ playhead, isPlaying: true, speed: 2 })
    return clock.playhead.value
  }
  expect(await after(1400)).toBe(0)
  expect(await after(1401)).toBe(1401)
  expect(clock.isPlaying.value).toBe(true)
})

test('a follower catches up when its run is made, and when its slide is shown', async () => {
  const { clock, players, isActive, end, lead } = await open(false)
  end.value = 0
  await lead({ playhead: 300 })
  end.value = 10_000
  players[0]!.recording.value = {}
  await settle()
  isActive.value = false
  await lead({ playhead: 600 })
  expect(clock.playhead.value).toBe(300)
  isActive.value = true
  await settle()
  expect(clock.playhead.value).toBe(600)
})

test('a hidden slide tells the room nothing', async () => {
  const { stage, clock, isActive, takeSaid } = await open(true)
  stage.touch()
  isActive.value = false
  clock.seek(7)
  expect(await takeSaid()).toEqual([])
})

test('a follower who touches a demo that is led goes on alone, until they follow again', async () => {
  const { stage, clock, lead } = await open(false)
  stage.touch()
  expect(stage.isAlone.value).toBe(false)
  for (const [i, event] of ['Pointerdown', 'Keydown', 'Input', 'Click'].entries()) {
    await lead({ playhead: i })
    stage.touches[`on${event}Capture`]!()
    await lead({ playhead: 500 })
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

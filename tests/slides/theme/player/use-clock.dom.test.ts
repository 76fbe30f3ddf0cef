/** Where the playhead stands while a demo plays. A run of 10,000 ms is shown in real time. */
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { useClock } from '../../../../slides/theme/player/use-clock.ts'
import { mountComposable, settle } from '../../support/page.ts'

const runOf = (end: number, firstMove = 0) => ({ end: ref(end), firstMove: ref(firstMove), isWorking: ref(false) })

/** A clock on which somebody pressed play at the time 0. */
async function play(...runs: readonly ReturnType<typeof runOf>[]) {
  const frames = new Map<number, (time: number) => void>()
  let last = 0
  vi.stubGlobal('requestAnimationFrame', (callback: (time: number) => void) => frames.set(++last, callback) && last)
  vi.stubGlobal('cancelAnimationFrame', (frame: number) => frames.delete(frame))
  const isActive = ref(true)
  const { result: clock, unmount } = mountComposable(() => useClock(isActive))
  const leaves = runs.map(clock.join)
  const now = vi.spyOn(performance, 'now').mockReturnValue(0)
  clock.togglePlay()
  await settle().finally(() => now.mockRestore())
  /** Shows a frame, and returns the playhead. */
  const show = (time: number): number => {
    const due = [...frames.values()]
    frames.clear()
    for (const callback of due) callback(time)
    return clock.playhead.value
  }
  return { clock, show, frames, isActive, unmount, leaves }
}

test('a frame that is older than the click does not move the playhead, and one after a long time moves it a little', async () => {
  const { show } = await play(runOf(10_000))
  expect([-20, 30, 5000].map(show)).toEqual([0, 50, 150])
})

test('a run that begins with a pause moves after a tenth of a second, and from its first packet on at its own pace', async () => {
  const { show } = await play(runOf(1000, 600))
  expect([0, 50, 100, 150, 250].map(show)).toEqual([0, 300, 600, 605, 615])
})

test('speed multiplies the pace, and a follower does not pass its leader', async () => {
  const { clock, show } = await play(runOf(10_000))
  clock.speed.value = 4
  clock.limit.value = 300
  expect([50, 100, 150].map(show)).toEqual([200, 300, 300])
  expect(clock.isPlaying.value).toBe(true)
})

test('runs side by side play from the first move of any to the end of the longest', async () => {
  const { clock, show, leaves } = await play(runOf(500, 400), runOf(10_000, 800))
  expect([100, 150].map(show)).toEqual([400, 450])
  const soughtAt = (time: number): number[] => {
    clock.seek(time)
    return [clock.playhead.value, clock.readout.value]
  }
  expect([-1, 700, 1e6].flatMap(soughtAt)).toEqual([0, 0, 700, 700, 10_000, 10_000])
  leaves[1]!()
  expect(clock.end.value).toBe(500)
})

test('numbers change ten times per second, and are exact when the playhead stands still', async () => {
  const { clock, show } = await play(runOf(10_000))
  const readAt = (time: number): number => {
    show(time)
    return clock.readout.value
  }
  expect([99, 100, 199, 200, 230].map(readAt)).toEqual([0, 100, 100, 200, 200])
  clock.togglePlay()
  await settle()
  expect(clock.readout.value).toBe(230)
  expect(show(300)).toBe(230)
  clock.togglePlay()
  expect(clock.playhead.value).toBe(230)
})

test('playing stops at the end once all runs are made, and then begins again at the start', async () => {
  const slow = runOf(10_000)
  const { clock, show, frames } = await play(runOf(10_000), slow)
  clock.seek(9980)
  slow.isWorking.value = true
  expect(show(30)).toBe(10_000)
  expect(clock.isPlaying.value).toBe(true)
  slow.isWorking.value = false
  show(30)
  expect(clock.isPlaying.value).toBe(false)
  expect(clock.readout.value).toBe(10_000)
  expect(frames.size).toBe(0)
  clock.togglePlay()
  expect(clock.playhead.value).toBe(0)
  expect(clock.isPlaying.value).toBe(true)
  clock.seek(10_000)
  clock.togglePlay()
  expect(clock.playhead.value).toBe(10_000)
})

test('a slide that is hidden or removed asks for no more frames', async () => {
  const hidden = await play(runOf(10_000))
  hidden.isActive.value = false
  await settle()
  expect(hidden.frames.size).toBe(0)
  expect(hidden.clock.isPlaying.value).toBe(false)
  const removed = await play(runOf(10_000))
  removed.unmount()
  expect(removed.frames.size).toBe(0)
})

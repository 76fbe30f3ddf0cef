/** Tests when the player computes and displays runs, using fake workers that respond on demand. */
import type { RunSpec } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { overviewNode } from '../../../recording/inspections.ts'
import { record } from '../../../recording/record.ts'
import type { RecordingData } from '../../../recording/recording.ts'
import { strings } from '../../../ui/player/strings.ts'
import { parameterOf, useHistory, useOverview, useStates, valueOf } from '../../../ui/player/use-overview.ts'
import { labEntry } from '../../../stage/protocol/messages.ts'
import { mockModules } from '../support/mock-modules.ts'
import { mountComposable, pass, settle } from '../support/page.ts'
import { joinRoom } from '../support/room.ts'
import { pageWithWorkers } from '../support/workers.ts'

const plain: RunSpec = { scenario: 'hello', seed: 1 }
const first: RunSpec = { ...plain, actions: [{ time: 5, input: { action: 'crash', with: { node: 2 } } }] }
const small = record(plain)

/** Creates a player whose first run hasn't finished yet. */
async function createPlayer(initial = first, isShown = true) {
  const frames: ((time: number) => void)[] = []
  vi.stubGlobal('requestAnimationFrame', frames.push.bind(frames))
  vi.stubGlobal('cancelAnimationFrame', () => undefined)
  const { tell } = await joinRoom()
  const { workers, prepare } = await pageWithWorkers()
  const fetchRecorded = vi.fn<(spec: RunSpec) => Promise<RecordingData>>().mockResolvedValue(small)
  mockModules({ '/ui/player/fetch-recorded.ts': { fetchRecorded } })
  const { usePlayer } = await import('../../../ui/player/use-player.ts')
  const isActive = ref(isShown)
  const { result: player, unmount } = mountComposable(() => usePlayer(initial, isActive))
  const answer = (response: object): Promise<void> => workers.at(-1)!.answer(response)
  return {
    ...{ player, unmount, workers, frames, tell, fetchRecorded, prepare, answer },
    asked: () => workers.flatMap(({ asked }) => asked.map(({ spec }) => spec as RunSpec)),
    recorded: (recording: object = small) => answer({ kind: 'recording', recording }),
    async show(isShownNow: boolean): Promise<void> {
      isActive.value = isShownNow
      await settle()
    },
  }
}

/** Creates a player on a visible slide and finishes its first run. */
async function open(initial = first) {
  const page = await createPlayer(initial)
  await page.recorded()
  return page
}

test("dragging a slider starts a single new run that uses the slider's final value and keeps only the scripted actions", async () => {
  const { player, asked, recorded } = await open()
  player.perform('crash', { node: 3 })
  await pass(0)
  await recorded()
  player.seek(7)
  for (const size of [4, 5, 6]) player.setParameter('size', size)
  player.setParameter('latency', 9)
  await pass(59)
  expect(asked()).toHaveLength(2)
  expect(player.playhead.value).toBe(0)
  expect(player.isCurrent.value).toBe(false)
  // The old recording stays visible until the new one is ready.
  expect(player.recording.value?.data).toBe(small)
  await pass(1)
  expect(asked().slice(2)).toEqual([{ ...first, parameters: { size: 6, latency: 9 } }])
  await recorded()
  expect(player.isCurrent.value).toBe(true)
})

test("a user's action is applied at the playhead's time, resumes playback, and is kept when the seed changes", async () => {
  const { player, asked, answer, recorded } = await open()
  player.seek(3)
  player.perform('crash', { node: 4 })
  await pass(0)
  const spec = { ...first, actions: [{ time: 3, input: { action: 'crash', with: { node: 4 } } }] }
  expect(asked().at(-1)).toEqual(spec)
  expect(player.state.value).toEqual({ spec, playhead: 3, isPlaying: true, speed: 1 })
  await recorded()
  player.setSeed(8)
  await pass(60)
  expect(asked().at(-1)).toEqual({ ...spec, seed: 8 })
  expect(player.playhead.value).toBe(0)
  await answer({ kind: 'progress', events: 70 })
  expect(player.eventsSoFar.value).toBe(70)
  player.stop()
  await settle()
  // Canceling reverts to the run on screen.
  expect(player.spec.value.seed).toBe(1)
  expect(player.isCurrent.value).toBe(true)
  expect(player.eventsSoFar.value).toBeUndefined()
  expect(player.problem.value).toBeUndefined()
})

test('a failed run reports its error and can be retried', async () => {
  const { player, answer, recorded } = await open()
  player.setSeed(2)
  await pass(60)
  player.isPlaying.value = true
  await answer({ kind: 'refused', message: 'no room' })
  expect(player.problem.value).toBe('no room')
  expect(player.isPlaying.value).toBe(false)
  expect(player.isCurrent.value).toBe(false)
  player.retry()
  expect(player.problem.value).toBeUndefined()
  await recorded()
  expect(player.isCurrent.value).toBe(true)
})

test('the player shows a message if its first run is stopped before finishing', async () => {
  const { player, workers } = await createPlayer()
  player.stop()
  expect(player.problem.value).toEqual(strings.stopped)
  expect(player.spec.value).toEqual(first)
  expect(workers[0]!.isTerminated).toBe(true)
})

test('a hidden slide starts no runs, and keeps its recording only if the recording is small', async () => {
  const { player, asked, recorded, show } = await createPlayer(first, false)
  const seeds = (): number[] => asked().map(({ seed }) => seed)
  player.setSeed(2)
  await pass(60)
  expect(seeds()).toEqual([])
  await show(true)
  await recorded()
  await show(false)
  await show(true)
  expect(seeds()).toEqual([2])
  player.setSeed(3)
  await pass(60)
  await recorded({ ...small, links: new Int32Array(2 ** 21) })
  await show(false)
  expect(player.recording.value?.data.size, 'size of the retained recording').toBeUndefined()
  await show(true)
  expect(seeds()).toEqual([2, 3, 3])
})

test.each(['hidden', 'removed'])("a slide that is %s cancels its run and doesn't start the next run", async (how) => {
  const { player, workers, asked, unmount, show } = await open()
  player.setSeed(2)
  await pass(60)
  player.setSeed(3)
  if (how === 'hidden') await show(false)
  else unmount()
  await pass(60)
  expect(workers[0]!.isTerminated).toBe(true)
  expect(asked().map(({ seed }) => seed)).toEqual([1, 2])
})

test('the player discards a superseded run without clearing the progress of the newer run', async () => {
  const { player, recorded } = await createPlayer()
  player.setSeed(2)
  await recorded()
  expect(player.recording.value).toBeUndefined()
  expect(player.isRecorded.value).toBe(false)
  await pass(60)
  player.setSeed(3)
  await pass(60)
  expect(player.eventsSoFar.value).toBe(0)
  expect(player.problem.value).toBeUndefined()
})

test('switching scenarios clears the recording immediately, and setScript replaces the scripted actions', async () => {
  const { player } = await open()
  player.show({ scenario: 'gossip', seed: 1 })
  expect(player.recording.value).toBeUndefined()
  expect(player.scenario.value.id).toBe('gossip')
  player.setScript({ scenario: 'gossip', seed: 1 })
  player.perform('crash', { node: 1 })
  player.setParameter('size', 9)
  expect(player.spec.value).toStrictEqual({ scenario: 'gossip', seed: 1, parameters: { size: 9 } })
})

test('the playhead is clamped to the end of a shorter run, and stepping pauses playback at the adjacent event', async () => {
  const { player, recorded } = await createPlayer()
  player.step(1)
  expect(player.playhead.value).toBe(0)
  expect(player.end.value).toBe(0)
  await recorded({ ...small, end: 10 * small.end })
  player.seek(Infinity)
  player.retry()
  await recorded()
  expect(player.playhead.value).toBe(small.end)
  player.isPlaying.value = true
  player.step(-1)
  expect(player.playhead.value).toEqual(small.log.time.at(-2))
  expect(player.isPlaying.value).toBe(false)
})

test('playback waits at the end while the next run is being computed', async () => {
  const { player, frames, recorded } = await open()
  player.seek(Infinity)
  player.perform('crash', { node: 3 })
  await pass(0)
  frames.shift()!(0)
  expect(player.isPlaying.value).toBe(true)
  await recorded()
  frames.shift()!(0)
  expect(player.isPlaying.value).toBe(false)
})

test('skips the idle time at the start of a run, and detaches from the clock when unmounted', async () => {
  const { player, frames, recorded, unmount } = await createPlayer()
  player.togglePlay()
  await settle()
  frames.shift()!(0)
  const late = Float64Array.of(900)
  await recorded({
    ...small,
    end: 1000,
    packets: { ...small.packets, sent: [] },
    changes: { time: late, node: [1], state: [1] },
  })
  frames.shift()!(100)
  expect(player.playhead.value).toBe(900)
  unmount()
  expect(player.end.value).toBe(0)
})

test('showRecorded discards all changes, plays the prerecorded run from the start, and sets isRecorded', async () => {
  const { player, workers, asked, fetchRecorded, recorded } = await open()
  fetchRecorded.mockRejectedValueOnce(new Error('no such file'))
  await player.showRecorded()
  expect(player.problem.value).toBe('no such file')
  expect(player.isRecorded.value).toBe(false)
  player.retry()
  player.setSeed(2)
  player.seek(9)
  await player.showRecorded()
  await pass(60)
  expect(fetchRecorded).toHaveBeenLastCalledWith(first)
  expect(player.state.value).toEqual({ spec: first, playhead: 0, isPlaying: true, speed: 1 })
  expect(player.isRecorded.value).toBe(true)
  expect(player.isCurrent.value).toBe(true)
  expect(player.problem.value).toBeUndefined()
  expect(asked()).toHaveLength(2)
  expect(workers[0]!.isTerminated).toBe(true)
  player.retry()
  await recorded()
  expect(player.isRecorded.value).toBe(false)
})

test('reruns lab code in a new sandbox after each save, but only while the slide is visible', async () => {
  const { player, workers, tell, prepare, recorded, show } = await open({ ...plain, lab: '00-hello' })
  const runsAfter = async (state: string | null): Promise<number> => {
    await tell(labEntry('00-hello'), state)
    return workers.length
  }
  expect(prepare).toHaveBeenCalledOnce()
  // Neither the file's initial state nor a reconnect counts as a change.
  expect(await runsAfter('a')).toBe(1)
  expect(await runsAfter(null)).toBe(1)
  expect(await runsAfter('a')).toBe(1)
  expect(await runsAfter('b')).toBe(2)
  expect(player.isCurrent.value).toBe(false)
  await recorded()
  await show(false)
  expect(await runsAfter('c')).toBe(2)
  await show(true)
  expect(workers).toHaveLength(3)
})

test("a demo without a lab doesn't prepare a sandbox", async () => {
  expect((await createPlayer()).prepare).not.toHaveBeenCalled()
})

test('a view gets the overview, history, and node states at the playhead, or default values until the run has been computed', async () => {
  const { player, recorded } = await createPlayer()
  const { now, last } = useOverview(player, 'none')
  const history = useHistory(player)
  const states = useStates(player)
  const seen = () => ({ now: now.value, last: last.value, history: history.value, state: states.value[1]?.id })
  expect(seen()).toEqual({ now: 'none', last: 'none' })
  const overview = { node: overviewNode, time: Float64Array.of(0, small.end), data: ['early', 'late'] }
  await recorded({ ...small, inspections: [overview], history: ['all'] })
  expect(seen()).toEqual({ now: 'early', last: 'late', history: ['all'], state: 'silent' })
  player.seek(small.end)
  expect(seen()).toEqual({ now: 'late', last: 'late', history: ['all'], state: 'answered' })
})

test("a view gets a parameter's current value, or the parameter's default if it isn't set", async () => {
  const { player } = await createPlayer()
  expect(parameterOf(player, 'latency')).toBe(50)
  expect(valueOf(player, 'unknown')).toBeUndefined()
  player.setParameter('latency', 0)
  expect(parameterOf(player, 'latency')).toBe(0)
  expect(parameterOf(player, 'size')).toBe(8)
})

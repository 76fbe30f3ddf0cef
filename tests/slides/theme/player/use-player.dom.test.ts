/** What a slide shows of a run, and when a new one is made: with workers that answer when a test wants it. */
import type { RunSpec } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { whole } from '../../../../recording/inspections.ts'
import { record } from '../../../../recording/record.ts'
import type { RecordingData } from '../../../../recording/recording.ts'
import { strings } from '../../../../slides/theme/player/strings.ts'
import {
  parameterOf,
  useHistory,
  useOverview,
  useStates,
  valueOf,
} from '../../../../slides/theme/player/use-overview.ts'
import { labEntry } from '../../../../stage/messages.ts'
import { mockModules } from '../../support/mock-modules.ts'
import { mountComposable, pass, settle } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'
import { pageWithWorkers } from '../../support/workers.ts'

const plain: RunSpec = { scenario: 'hello', seed: 1 }
const first: RunSpec = { ...plain, actions: [{ time: 5, input: { action: 'crash', with: { node: 2 } } }] }
const small = record(plain)

/** A player whose first run is not made yet. */
async function begin(initial = first, isShown = true) {
  const frames: ((time: number) => void)[] = []
  vi.stubGlobal('requestAnimationFrame', frames.push.bind(frames))
  vi.stubGlobal('cancelAnimationFrame', () => undefined)
  const { tell } = await joinRoom()
  const { workers, prepare } = await pageWithWorkers()
  const fetchRecorded = vi.fn<(spec: RunSpec) => Promise<RecordingData>>().mockResolvedValue(small)
  mockModules({ '/slides/theme/recorded/fetch-recorded.ts': { fetchRecorded } })
  const { usePlayer } = await import('../../../../slides/theme/player/use-player.ts')
  const isActive = ref(isShown)
  const { result: player, unmount } = mountComposable(() => usePlayer(initial, isActive))
  const answer = (said: object): Promise<void> => workers.at(-1)!.answer(said)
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

/** A player on a slide that is shown, with its first run. */
async function open(initial = first) {
  const page = await begin(initial)
  await page.recorded()
  return page
}

test('a drag of a slider makes one run: from the beginning, with the last value, and with what the slide does in each', async () => {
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
  // The old run is seen until the new one is there.
  expect(player.recording.value?.data).toBe(small)
  await pass(1)
  expect(asked().slice(2)).toEqual([{ ...first, parameters: { size: 6, latency: 9 } }])
  await recorded()
  expect(player.isCurrent.value).toBe(true)
})

test('what somebody does is done at the playhead, plays on, and is kept with a new seed', async () => {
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
  // Given up: the run that is seen counts again.
  expect(player.spec.value.seed).toBe(1)
  expect(player.isCurrent.value).toBe(true)
  expect(player.eventsSoFar.value).toBeUndefined()
  expect(player.problem.value).toBeUndefined()
})

test('a run that cannot be made says why, and can be tried again', async () => {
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

test('a first run that is stopped says so', async () => {
  const { player, workers } = await begin()
  player.stop()
  expect(player.problem.value).toEqual(strings.stopped)
  expect(player.spec.value).toEqual(first)
  expect(workers[0]!.isEnded).toBe(true)
})

test('a slide that is not shown makes no run, and keeps a small one', async () => {
  const { player, asked, recorded, show } = await begin(first, false)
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

test.each(['hidden', 'removed'])('a slide that is %s ends its run, and does not begin the next one', async (how) => {
  const { player, workers, asked, unmount, show } = await open()
  player.setSeed(2)
  await pass(60)
  player.setSeed(3)
  if (how === 'hidden') await show(false)
  else unmount()
  await pass(60)
  expect(workers[0]!.isEnded).toBe(true)
  expect(asked().map(({ seed }) => seed)).toEqual([1, 2])
})

test('an outdated run is never shown, and its end does not hide that a newer one is being made', async () => {
  const { player, recorded } = await begin()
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

test('a different scenario clears the picture at once, and has a script of its own', async () => {
  const { player } = await open()
  player.show({ scenario: 'gossip', seed: 1 })
  expect(player.recording.value).toBeUndefined()
  expect(player.scenario.value.id).toBe('gossip')
  player.setScript(undefined)
  player.perform('crash', { node: 1 })
  player.setParameter('size', 9)
  expect(player.spec.value).toStrictEqual({ scenario: 'gossip', seed: 1, parameters: { size: 9 } })
})

test('the playhead stays inside a shorter run, and a step pauses at the next event', async () => {
  const { player, recorded } = await begin()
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

test('a demo that plays waits at its end while the next run is being made', async () => {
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

test('a demo that begins with a pause skips to its first move, and a removed one leaves its clock', async () => {
  const { player, frames, recorded, unmount } = await begin()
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

test('the recorded run is the slide’s own: it forgets all changes, plays from the start, and says what it is', async () => {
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
  expect(workers[0]!.isEnded).toBe(true)
  player.retry()
  await recorded()
  expect(player.isRecorded.value).toBe(false)
})

test('a lab’s file runs again in a new sandbox each time it is saved, once its slide is shown', async () => {
  const { player, workers, tell, prepare, recorded, show } = await open({ ...plain, lab: '00-hello' })
  const runsAfter = async (state: string | null): Promise<number> => {
    await tell(labEntry('00-hello'), state)
    return workers.length
  }
  expect(prepare).toHaveBeenCalledOnce()
  // The first news of a file, and a lost connection, are not changes.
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

test('a demo without a lab prepares no sandbox', async () => {
  expect((await begin()).prepare).not.toHaveBeenCalled()
})

test('views read overview, history and states at the moment of the player, and nothing before the run is made', async () => {
  const { player, recorded } = await begin()
  const [{ now, last }, history, states] = [useOverview(player, 'none'), useHistory(player), useStates(player)]
  const seen = () => ({ now: now.value, last: last.value, history: history.value, state: states.value[1]?.id })
  expect(seen()).toEqual({ now: 'none', last: 'none' })
  const overview = { node: whole, time: Float64Array.of(0, small.end), data: ['early', 'late'] }
  await recorded({ ...small, inspections: [overview], history: ['all'] })
  expect(seen()).toEqual({ now: 'early', last: 'late', history: ['all'], state: 'silent' })
  player.seek(small.end)
  expect(seen()).toEqual({ now: 'late', last: 'late', history: ['all'], state: 'answered' })
})

test('views read a parameter as it was chosen, and otherwise its default', async () => {
  const { player } = await begin()
  expect(parameterOf(player, 'latency')).toBe(50)
  expect(valueOf(player, 'unknown')).toBeUndefined()
  player.setParameter('latency', 0)
  expect(parameterOf(player, 'latency')).toBe(0)
  expect(parameterOf(player, 'size')).toBe(8)
})

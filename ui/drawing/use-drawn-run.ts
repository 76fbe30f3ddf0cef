import { useEventListener, usePreferredReducedMotion } from '@vueuse/core'
import { computed, onMounted, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue'
import { gossipLab, hopMs, specOf, type DrawnRun } from '../../recording/drawn-run.ts'
import { labEntry } from '../../stage/protocol/messages.ts'
import { compileForPlayer, sandboxes } from '../labs/code/browser-runs.ts'
import { labAddress } from '../player/run-place.ts'
import { workStore } from '../labs/code/work-store.ts'
import { allFiles } from '../labs/code/work.ts'
import { takeWorker, type RunWorker } from '../player/idle-worker.ts'
import { RunClient, Superseded } from '../player/run-client.ts'
import { useClock } from '../player/use-clock.ts'
import { room } from '../room/room-state.ts'
import { isServed } from '../room/served.ts'
import { resultKey } from './edits.ts'
import { outcomeOf, type Outcome } from './outcome.ts'
import { strings } from './strings.ts'

export type DrawnPlayer = ReturnType<typeof useDrawnRun>

export interface Playback {
  /** Simulated time in ms. */
  readonly playhead: number
  readonly isPlaying: boolean
}

/** Several times what a correct protocol needs on the largest drawing. It stops a broadcast storm before memory runs out. */
const maxEvents = 50_000

const gossipManifest = { id: gossipLab, exports: ['Gossip'], files: ['gossip.ts'] }

const secondsPerHop = 0.45
const maxSeconds = 8

/** Runs a drawing in a worker after every change that can affect the result, and plays the rumor from the start. */
export function useDrawnRun(run: Readonly<Ref<DrawnRun>>, isActive: Ref<boolean> = ref(true)) {
  const client = new RunClient(takeWorkerWithSavedCode)
  const clock = useClock(isActive)
  const motion = usePreferredReducedMotion()
  const key = computed(() => resultKey(run.value))
  /** The last run that finished. Its text stays on screen while the next one is being computed. */
  const latest = shallowRef<Outcome>()
  const previous = shallowRef<Outcome>()
  const outcome = computed(() => (latest.value && resultKey(latest.value.run) === key.value ? latest.value : undefined))
  const problem = ref<string>()
  const isRunnable = computed(() => specOf(run.value) !== undefined)
  const isRunning = computed(() => isRunnable.value && outcome.value === undefined && problem.value === undefined)
  clock.join({ end: computed(() => latest.value?.end ?? 0), firstMove: ref(0), isWorking: ref(false) })

  /** Runs a drawing without showing it, and cancels the run in progress. */
  function simulate(requested: DrawnRun): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      const onProgress = (events: number): void => {
        if (events < maxEvents) return
        reject(new Error(strings.tooManyEvents(maxEvents)))
        client.dispose()
      }
      client.run(specOf(requested)!, onProgress).then((data) => resolve(outcomeOf(requested, data)), reject)
    })
  }

  async function rerun(): Promise<void> {
    problem.value = undefined
    if (!isRunnable.value) client.dispose()
    try {
      show(isRunnable.value ? await simulate(run.value) : undefined)
    } catch (error) {
      if (error instanceof Superseded) return
      problem.value = (error as Error).message
      show(undefined)
    }
  }

  function show(next: Outcome | undefined): void {
    previous.value = latest.value
    latest.value = next
    const { start: from = 0, end: until = 0 } = next ?? {}
    clock.segment.value = { from, until, seconds: Math.min(((until - from) / hopMs) * secondsPerHop, maxSeconds) }
    replay()
  }

  function replay(): void {
    const isPlaying = isActive.value && motion.value !== 'reduce'
    setPlayback({ playhead: isPlaying ? (latest.value?.start ?? 0) : Infinity, isPlaying })
  }

  function setPlayback({ playhead, isPlaying }: Playback): void {
    clock.seek(playhead)
    clock.isPlaying.value = isPlaying
  }

  /** A worker keeps the lab code that it started with, so this takes a new one. */
  function restart(): void {
    client.dispose()
    void rerun()
  }

  // The book prerenders the drawing in Node, which has no workers.
  onMounted(rerun)
  watch(key, rerun, { flush: 'sync' })
  watch(isActive, replay)
  watch(
    () => room.get(labEntry(gossipLab)),
    (_, before) => before !== undefined && run.value.protocol === 'lab' && restart(),
  )
  useEventListener('storage', ({ key: saved }) => {
    if (saved === workStore.storageKey(gossipLab) && run.value.protocol === 'lab') restart()
  })
  onScopeDispose(() => client.dispose())

  const { playhead, isPlaying } = clock
  return { latest, previous, outcome, problem, isRunning, playhead, isPlaying, simulate, setPlayback, restart }
}

/** A Peerlab server reads a lab's code from disk. On a published site, the student's code is in this browser. */
function takeWorkerWithSavedCode(lab: string | undefined): RunWorker {
  const work = lab === undefined || isServed ? undefined : workStore.read(lab)
  if (work === undefined) return takeWorker(lab)
  const compiled = compileForPlayer(gossipManifest, allFiles(work), labAddress(gossipLab))
  return { worker: sandboxes.take(compiled), lab, isReady: false }
}

import { findScenario, type RunSpec, type Scenario } from '@peerlab/engine'
import { computed, onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue'
import { labEntry, retriesEntry } from '../../stage/protocol/messages.ts'
import { fetchRecorded } from './fetch-recorded.ts'
import { room } from '../room/room-state.ts'
import { branchAt, type PlayerState } from './player-state.ts'
import { runKey } from '../../recording/beats.ts'
import { isLarge, type Recording } from '../../recording/recording.ts'
import { RunCache } from './run-cache.ts'
import { RunClient, sharedRun, Superseded } from './run-client.ts'
import { sandboxes } from './run-place.ts'
import { strings } from './strings.ts'
import { useClock } from './use-clock.ts'
import { withoutUserActions, withUserAction } from './user-actions.ts'

/** Dragging a slider produces many specs, so we wait for the slider to stop moving and run only the last spec. */
const debounceMs = 60

export type Player = ReturnType<typeof usePlayer>

/**
 * Manages one demo's spec, recording, and playback. A worker computes the entire run up front, so the playhead can seek
 * anywhere at any time.
 *
 * @param initial the spec that the slide defines
 * @param isActive whether the slide is visible. A hidden demo uses no CPU.
 * @param clock the playhead. Two players can share a clock to show variants side by side.
 * @param stopsAtFailure whether to show the run up to an exception in lab code, instead of reporting a problem
 * @param prefetch the runs to compute in the background and keep
 * @param sharesRuns whether to reuse other players' runs, because a PDF has a copy of the demo on each of its pages
 * @param fitsActions whether a user's action may also change the run's parameters, as {@link withUserAction} does
 */
export function usePlayer(
  initial: RunSpec,
  isActive: Ref<boolean>,
  clock = useClock(isActive),
  {
    stopsAtFailure = false,
    prefetch = [] as readonly RunSpec[],
    sharesRuns = false,
    fitsActions = (): boolean => false,
  } = {},
) {
  const client = new RunClient()
  const cache = new RunCache(prefetch)
  let prefetching: { readonly key: string; readonly recording: Promise<Recording> } | undefined
  // Warm up a sandbox now, even if the slide isn't visible yet.
  if (initial.lab !== undefined) sandboxes.prepare()
  const spec = shallowRef<RunSpec>(initial)
  const recording = shallowRef<Recording>()
  const { playhead, isPlaying } = clock
  const problem = ref<string>()
  /** The number of events processed by the run in progress. Undefined if there isn't one. */
  const eventsSoFar = ref<number>()
  /** True if the recording was created at build time rather than in this browser. */
  const isRecorded = ref(false)
  const scenario = computed<Scenario>(() => findScenario(spec.value.scenario))
  /** The lab whose code runs in the current spec, or in another beat. */
  const lab = computed(() => [spec.value, ...prefetch].find((run) => run.lab !== undefined)?.lab)
  /** The spec that produced the current recording. */
  const recordedSpec = shallowRef<RunSpec>()
  const isCurrent = computed(() => recordedSpec.value === spec.value)
  let timer: ReturnType<typeof setTimeout> | undefined
  let attempts = 0
  /** The run that the slide defines at this point. */
  let script = initial
  /** Without `fitsActions`, every parameter's value is the user's own choice. */
  const withoutActions = (run: RunSpec): RunSpec =>
    withoutUserActions(fitsActions() ? script : { ...script, parameters: run.parameters ?? {} }, run)
  const leaveClock = clock.join({
    end: computed(() => recording.value?.data.end ?? 0),
    firstMove: computed(() => recording.value?.firstMove ?? 0),
    // A run starts a moment after it's requested, and playback mustn't stop at the old run's end in between.
    isWorking: computed(() => eventsSoFar.value !== undefined || (!isCurrent.value && problem.value === undefined)),
  })

  async function computeRun(): Promise<void> {
    const requestedSpec = spec.value
    const attempt = ++attempts
    eventsSoFar.value = 0
    problem.value = undefined
    try {
      const cached = cache.get(requestedSpec)
      const loaded =
        cached ?? (await (prefetching?.key === runKey(requestedSpec) ? prefetching.recording : record(requestedSpec)))
      if (requestedSpec !== spec.value) return
      recording.value = loaded
      recordedSpec.value = requestedSpec
      if (cached === undefined) isRecorded.value = false
      clock.seek(playhead.value)
      void prefetchNext()
    } catch (error) {
      if (error instanceof Superseded) return
      problem.value = error instanceof Error ? error.message : String(error)
      isPlaying.value = false
    } finally {
      if (attempt === attempts) eventsSoFar.value = undefined
    }
  }

  async function record(run: RunSpec): Promise<Recording> {
    const onProgress = (events: number): void => {
      if (eventsSoFar.value !== undefined) eventsSoFar.value = events
    }
    return cache.add(run, await (sharesRuns ? sharedRun(run) : client.run(run, onProgress, stopsAtFailure)))
  }

  async function prefetchNext(): Promise<void> {
    const [next] = cache.missing
    if (next === undefined || prefetching !== undefined || recordedSpec.value !== spec.value) return
    prefetching = { key: runKey(next), recording: record(next) }
    try {
      await prefetching.recording
    } catch (error) {
      if (!(error instanceof Superseded)) problem.value = (error as Error).message
      return
    } finally {
      prefetching = undefined
    }
    await prefetchNext()
  }

  /** Cancels the run in progress and reverts to the run that's on screen. */
  function stop(): void {
    client.dispose()
    if (recordedSpec.value === undefined) problem.value = strings.stopped
    else spec.value = recordedSpec.value
  }

  /**
   * Switches to another run. If the scenario is the same, the old recording stays on screen until the new recording is
   * ready.
   */
  function show(next: RunSpec, delay = debounceMs): void {
    const isNewScenario = next.scenario !== spec.value.scenario
    // Set the spec before clearing the recording. Otherwise the demo sync, which watches the spec and the recording,
    // would restore the old run.
    spec.value = next
    if (isNewScenario) {
      recordedSpec.value = undefined
      recording.value = undefined
    }
    clearTimeout(timer)
    if (!isActive.value) return
    if (cache.get(next) !== undefined) void computeRun()
    else timer = setTimeout(() => void computeRun(), delay)
  }

  function setParameter(name: string, value: unknown): void {
    // Drop the user's actions, because they were timed for a run with different parameters.
    const run = withoutActions(spec.value)
    clock.seek(0)
    show({ ...run, parameters: { ...run.parameters, [name]: value } })
  }

  /** Returns to the run that the slide defines. With `keepsParameters`, it only drops the user's actions. */
  function reset({ keepsParameters = false } = {}): void {
    const next = keepsParameters ? withoutActions(spec.value) : initial
    if (next !== spec.value) show(next, 0)
  }

  function setSeed(seed: number): void {
    clock.seek(0)
    show({ ...spec.value, seed })
  }

  /** Performs an action at the playhead. This branches the run and discards any later actions. */
  function perform(action: string, values: { readonly [name: string]: unknown }): void {
    if (fitsActions()) {
      const branch = withUserAction(script, spec.value, playhead.value, action, values)
      clock.seek(branch.time)
      show(branch.spec, 0)
    } else {
      show(branchAt(spec.value, playhead.value, action, values), 0)
    }
    isPlaying.value = true
  }

  /** Plays the slide's prerecorded run, which works without the simulator. Discards the user's changes. */
  async function showRecorded(): Promise<void> {
    clearTimeout(timer)
    client.dispose()
    try {
      const run = prefetch.find((each) => runKey(each) === runKey(spec.value)) ?? prefetch[0] ?? initial
      for (const each of cache.missing) cache.add(each, await fetchRecorded(each))
      recording.value = cache.get(run) ?? cache.add(run, await fetchRecorded(run))
      recordedSpec.value = run
      spec.value = run
      problem.value = undefined
      isRecorded.value = true
      clock.seek(0)
      isPlaying.value = true
    } catch (error) {
      problem.value = error instanceof Error ? error.message : String(error)
    }
  }

  function step(direction: -1 | 1): void {
    isPlaying.value = false
    if (recording.value !== undefined) clock.seek(recording.value.neighborEvent(playhead.value, direction))
  }

  /** Frees a large recording while its slide is hidden. Runs are deterministic, so we can recompute it later. */
  function releaseIfLarge(): void {
    cache.releaseLarge()
    if (recording.value === undefined || !isLarge(recording.value.data)) return
    recording.value = undefined
    recordedSpec.value = undefined
  }

  /** Reruns the current spec after the student saves their code. */
  function reloadLab(): void {
    cache.invalidateLabRuns()
    prefetching = undefined
    recordedSpec.value = undefined
    client.dispose()
    if (isActive.value) void computeRun()
  }

  watch(
    () => (lab.value === undefined ? undefined : room.get(labEntry(lab.value))),
    (now, before) => {
      if (before !== undefined && now !== undefined) reloadLab()
    },
  )

  /** A run that has failed here has usually failed on the projector too. */
  function retry(): void {
    void computeRun()
    room.say(retriesEntry, (room.get(retriesEntry) ?? 0) + 1)
  }

  watch(
    () => room.get(retriesEntry),
    () => {
      if (problem.value !== undefined && isActive.value) void computeRun()
    },
  )

  watch(
    isActive,
    (active) => {
      if (active && recordedSpec.value !== spec.value) void computeRun()
      else if (active) void prefetchNext()
      else {
        clearTimeout(timer)
        client.dispose()
        releaseIfLarge()
      }
    },
    { immediate: true },
  )

  onScopeDispose(() => {
    clearTimeout(timer)
    client.dispose()
    leaveClock()
  })

  return {
    ...clock,
    isActive,
    scenario,
    spec,
    lab,
    recording,
    /** A beat's recording without the users' actions. A view takes its layout from it, so that no action moves a node. */
    original: computed(() => (recordedSpec.value && cache.get(withoutActions(recordedSpec.value))) ?? recording.value),
    /** True if the recording matches the spec. It's false while a new run is being computed, or if that run failed. */
    isCurrent,
    problem,
    eventsSoFar,
    isRecorded,
    showRecorded,
    client,
    cache,
    show,
    setParameter,
    setSeed,
    reset,
    /** Call this when the slide moves on to another of its runs. */
    setScript: (run: RunSpec) => {
      script = run
    },
    perform,
    step,
    retry,
    stop,
    state: computed((): PlayerState => ({
      spec: spec.value,
      playhead: playhead.value,
      isPlaying: isPlaying.value,
      speed: clock.speed.value,
    })),
  }
}

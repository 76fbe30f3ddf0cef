import { computed, ref, watch, watchSyncEffect } from 'vue'
import { runKey, type ResolvedBeat } from '../../../recording/beats.ts'
import { BeatRun } from '../../player/beat-runs.ts'
import type { Player } from '../../player/use-player.ts'
import { userActions } from '../../player/user-actions.ts'
import type { Step } from '../../room/clicker.ts'
import type { LabBeats } from '../presented/use-lab-beats.ts'
import { differsFrom } from '../what-if.ts'
import { strings } from './strings.ts'

export type Beats = ReturnType<typeof useBeats>

/** How to enter a beat: paused on its first frame, playing, or paused on its last frame. */
type Cue = 'start' | 'play' | 'end'

/**
 * Steps a player through a slide's beats.
 *
 * @param touch makes this window the one that controls the demo
 * @param labBeats set if the first beats run a lab's code on a slide
 */
export function useBeats(beats: readonly ResolvedBeat[], player: Player, touch: () => void, labBeats?: LabBeats) {
  /** How many beats have started. At 0, the slide waits on the first frame of the first beat. */
  const position = ref(0)
  const showsControls = ref(false)
  /** The index of the first beat to play. */
  const first = computed(() =>
    labBeats?.areSkipped.value
      ? Math.max(
          0,
          beats.findIndex(({ spec }) => spec.lab === undefined),
        )
      : 0,
  )
  const index = computed(() => Math.min(Math.max(position.value, first.value + 1), beats.length) - 1)
  const current = computed(() => beats[index.value]!)
  /** True if a control or an action has replaced the beat's run, so that its caption no longer applies. */
  const isWhatIf = computed(() => differsFrom(current.value.spec, player.spec.value))
  /** We can't seek until the run is computed, so the cue waits here. */
  const pendingCue = ref<Cue>()

  const endMs = computed(() => Math.min(current.value.until, player.end.value))
  const hasEnded = computed(
    () =>
      position.value > 0 &&
      player.isCurrent.value &&
      pendingCue.value === undefined &&
      player.readout.value >= endMs.value,
  )
  /** How much of the current beat has played, from 0 to 1. */
  const played = computed(() => {
    const { from } = current.value
    return endMs.value <= from ? 1 : Math.min(1, Math.max(0, player.readout.value - from) / (endMs.value - from))
  })

  /** Every beat at its last frame. An entry is undefined until its run is computed. */
  const outcomes = computed(() =>
    beats.map(({ spec, until, label }) => {
      const recording = player.cache.get(spec)
      return recording && new BeatRun(spec, recording, until, label)
    }),
  )

  /** The beats so far, followed by the what-if run if there is one. The list stops at a run that isn't computed yet. */
  const runs = computed(() => {
    const { spec, recording, readout, isCurrent } = player
    const { until, label } = isWhatIf.value ? { until: Infinity, label: strings.whatIf } : current.value
    const live = isCurrent.value
      ? new BeatRun(spec.value, recording.value!, Math.min(readout.value, until), label)
      : undefined
    const all = [...outcomes.value.slice(0, index.value + Number(isWhatIf.value)), live, undefined]
    return all.slice(0, all.indexOf(undefined)) as BeatRun[]
  })

  /** The runs that belong in the current picture, which never mixes close-ups with other beats. */
  const comparedRuns = computed(() =>
    runs.value.filter((_, i) => i > index.value || beats[i]!.closeUp === current.value.closeUp),
  )

  watchSyncEffect(() => {
    const { spec, from, until, seconds } = current.value
    player.setScript(spec)
    // An action by the presenter or the audience may take effect after the beat's end, so that run plays to its own end.
    const latest = userActions(spec, player.spec.value).at(-1)
    const played = latest === undefined ? { from, until } : { from: latest.time, until: Infinity }
    player.segment.value = seconds === 0 ? undefined : { ...played, seconds }
  })

  function cue(how: Cue): void {
    touch()
    const { from, until, seconds } = current.value
    const isReady = player.isCurrent.value
    const isStill = seconds === 0 || from >= endMs.value || matchMedia('(prefers-reduced-motion: reduce)').matches
    pendingCue.value = isReady ? undefined : how
    player.seek(!isReady ? 0 : how === 'end' || (how === 'play' && isStill) ? until : from)
    player.isPlaying.value = isReady && how === 'play' && !isStill
  }

  function go(target: number, how: Cue): void {
    position.value = target
    showCurrentRun()
    cue(how)
  }

  function showCurrentRun(): void {
    if (runKey(player.spec.value) !== runKey(current.value.spec)) player.show(current.value.spec, 0)
  }

  if (labBeats !== undefined) {
    labBeats.followBest(() => position.value > 0)
    watch(first, showCurrentRun, { immediate: true })
  }

  // A cue is stale once another window has moved to a different beat.
  watch(position, () => (pendingCue.value = undefined), { flush: 'sync' })
  watch(player.isCurrent, (isReady) => {
    if (!isReady) return
    if (pendingCue.value !== undefined) cue(pendingCue.value)
    else if (position.value === 0 && player.playhead.value === 0) player.seek(current.value.from)
  })
  // The Play button starts the first beat, just as Next does.
  watch(player.isPlaying, (isPlaying) => (position.value ||= isPlaying ? first.value + 1 : 0), { flush: 'sync' })

  function next(): Step | undefined {
    const target = Math.max(position.value, first.value) + 1
    if (target > beats.length) return skip()
    return { label: strings.play(target - first.value, beats.length - first.value), run: () => go(target, 'play') }
  }

  /** Returns the step that jumps to the end of the current beat, unless it's already there. */
  function skip(): Step | undefined {
    if (position.value === 0) return undefined
    // A second press leaves the slide even if the run never finishes.
    if ((hasEnded.value && !isWhatIf.value) || pendingCue.value === 'end') return undefined
    return { label: strings.skip, run: () => go(index.value + 1, 'end') }
  }

  function previous(): Step | undefined {
    const earlier = isWhatIf.value ? position.value : position.value - 1
    const target = earlier > first.value ? earlier : Math.min(earlier, 0)
    return target < 0 ? undefined : { label: strings.back, run: () => go(target, target === 0 ? 'start' : 'end') }
  }

  function toggleControls(): void {
    touch()
    showsControls.value = !showsControls.value
  }

  /** A close-up follows a node and a moment that were chosen for its own run, so a what-if needs the next full beat. */
  function leaveCloseUp(): void {
    const target = beats.findIndex(({ closeUp }, i) => i >= index.value && !closeUp)
    if (target > index.value) go(target + 1, 'start')
  }

  /** Replays the current beat with another value. */
  function setParameter(name: string, value: unknown): void {
    leaveCloseUp()
    position.value ||= first.value + 1
    player.setParameter(name, value)
    cue('play')
  }

  function reset(): void {
    showsControls.value = false
    go(0, 'start')
  }

  return {
    list: beats,
    first,
    /** Replaces a beat's own words if it runs lab code other than the file on disk, which they call "your code". */
    creditOf: (beat: ResolvedBeat) => (beat.spec.lab === undefined ? undefined : labBeats?.credit.value),
    position,
    index,
    current,
    showsControls,
    isWhatIf,
    hasEnded,
    played,
    outcomes,
    runs,
    comparedRuns,
    isFinished: computed(() => position.value >= beats.length && hasEnded.value),
    next,
    skip,
    previous,
    toggleControls,
    leaveCloseUp,
    setParameter,
    reset,
    showLastFrame: (beat = beats.length) => go(beat, 'end'),
  }
}

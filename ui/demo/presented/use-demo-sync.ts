import { computed, ref, watch, type Ref } from 'vue'
import type { RunSpec } from '@peerlab/engine'
import { demoEntry } from '../../../stage/protocol/messages.ts'
import type { Beats } from '../beats/use-beats.ts'
import type { Clock } from '../../player/use-clock.ts'
import { room } from '../../room/room-state.ts'
import { followerSeekTarget, type StageState } from './stage-state.ts'
import { useSlide } from '../../page/host.ts'

/** The subset of a player that we synchronize. */
interface SyncedPlayer {
  readonly spec: Readonly<Ref<RunSpec>>
  readonly recording: Readonly<Ref<unknown>>
  show(spec: RunSpec, delay?: number): void
}

/** About a second. We count frames rather than time, so that a hidden or busy window never takes over. */
const takeoverFrames = 60

/**
 * Keeps a slide's demo in sync across windows. The presenter window that last interacted with the demo controls it, and
 * the other windows show the same run without ever getting ahead. A participant who interacts with the demo stops
 * following the presenter.
 */
export function useDemoSync(
  players: readonly SyncedPlayer[],
  clock: Clock,
  isActive: Readonly<Ref<boolean>>,
  beats?: Beats,
) {
  const entryName = demoEntry(useSlide().slideNumber.value)
  const isAlone = ref(false)
  /**
   * The state that this window last published. This window controls the demo until another window replaces that state.
   */
  let published: StageState | undefined
  let isTouched = false

  const state = (): StageState => ({
    specs: players.map(({ spec }) => JSON.parse(JSON.stringify(spec.value)) as RunSpec),
    playhead: clock.readout.value,
    isPlaying: clock.isPlaying.value,
    speed: clock.speed.value,
    ...(beats && { beat: beats.position.value, showsControls: beats.showsControls.value }),
  })

  function touch(): void {
    clock.limit.value = Infinity
    if (room.leads.value) isTouched = true
    else isAlone.value = room.get(entryName) !== undefined
  }

  function follow(): void {
    isAlone.value = false
  }

  /** Returns true if this window controls the demo for everyone. */
  const moves = (): boolean => isTouched || (published !== undefined && published === room.get(entryName))

  const beatState = beats ? [beats.position, beats.showsControls] : []
  watch(
    [() => players.map(({ spec }) => spec.value), clock.readout, clock.isPlaying, clock.speed, ...beatState],
    () => {
      if (!moves() || !isActive.value) return
      // An update from another window may have arrived since the interaction, and its limit would freeze playback.
      clock.limit.value = Infinity
      published = state()
      room.say(entryName, published, !isTouched)
      isTouched = false
    },
  )

  function apply(remote: StageState): void {
    if (beats !== undefined) {
      // A session that was saved before the slide had beats holds a run that none of them describes.
      if (remote.beat === undefined) return
      const isNewBeat = beats.position.value !== remote.beat
      beats.position.value = remote.beat
      beats.showsControls.value = remote.showsControls === true
      if (isNewBeat) clock.seek(remote.playhead)
    }
    for (const [i, player] of players.entries()) {
      // Since the state was published, a choice of code may have skipped the lab's beat or brought it back.
      const beatSpec = beats?.current.value.spec
      const spec = beatSpec && beatSpec.lab !== remote.specs[i]?.lab ? beatSpec : remote.specs[i]
      if (spec !== undefined && JSON.stringify(spec) !== JSON.stringify(player.spec.value)) player.show(spec, 0)
    }
    clock.speed.value = remote.speed
    clock.limit.value = remote.playhead
    const seekTarget = followerSeekTarget(remote, clock.playhead.value, clock.pace.value)
    if (seekTarget !== undefined) clock.seek(seekTarget)
    clock.isPlaying.value = remote.isPlaying
  }

  // The deck clears a demo's state to make it start over.
  const opening = { ...state(), playhead: beats?.list[0]!.from ?? 0 }
  watch(
    () => room.get(entryName),
    (remote) => {
      if (remote === undefined && !isAlone.value) apply(opening)
    },
  )

  // Leaving the slide interrupts a beat just as a reload does.
  watch(isActive, (active) => {
    if (!active && beats !== undefined && published?.isPlaying) published = undefined
  })

  watch(
    [() => room.get(entryName), isActive, isAlone, () => players.map(({ recording }) => recording.value)],
    ([remote, active, alone], _, onCleanup) => {
      if (remote === undefined || remote === published || !active || alone) return
      apply(remote)
      // If the updates stop in the middle of a beat, the window that played it was reloaded, closed, or hidden.
      const canResume = beats !== undefined && players.every(({ recording }) => recording.value !== undefined)
      if (remote.isPlaying && canResume && room.leads.value) onCleanup(afterFrames(takeoverFrames, touch))
    },
    { immediate: true },
  )

  /** Bind these handlers to the demo's element to detect any interaction with it. */
  const touches = {
    onPointerdownCapture: touch,
    onKeydownCapture: touch,
    onInputCapture: touch,
    onClickCapture: touch,
  }
  return { touches, touch, follow, moves, isAlone: computed(() => isAlone.value) }
}

/** Returns a function that cancels the callback. */
function afterFrames(count: number, callback: () => void): () => void {
  let frame = requestAnimationFrame(function countDown() {
    if (--count > 0) frame = requestAnimationFrame(countDown)
    else callback()
  })
  return () => cancelAnimationFrame(frame)
}

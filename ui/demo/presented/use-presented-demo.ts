import { computed, onScopeDispose, shallowRef, watch, type Ref } from 'vue'
import type { Progress } from '../../../course/decks/script.ts'
import type { ResolvedControl } from '../../../recording/controls.ts'
import { demoEntry, invitedEntry } from '../../../stage/protocol/messages.ts'
import type { Beats } from '../beats/use-beats.ts'
import type { Clock } from '../../player/use-clock.ts'
import type { Player } from '../../player/use-player.ts'
import { strings } from '../../room/strings.ts'
import { useSlideSteps, type Deck, type PendingRun, type Step } from '../../room/clicker.ts'
import { room } from '../../room/room-state.ts'
import type { StageState } from './stage-state.ts'
import type { PhoneNodes } from './use-phone-nodes.ts'
import { useKeys } from '../../page/use-keys.ts'
import { useSlide } from '../../page/host.ts'

export interface PresentedDemoOptions {
  /** One player for a demo, or two for a comparison. */
  readonly players: readonly Player[]
  readonly clock: Clock
  /** Makes this window the one that controls the demo. */
  readonly touch: () => void
  readonly controls?: Readonly<Ref<readonly ResolvedControl[]>>
  /** Only a demo in which phones are nodes has this. */
  readonly cast?: Pick<PhoneNodes, 'attacker' | 'showsTags'> | undefined
  /** True if the slide chooses the parameters at runtime, so that a reset must keep them. */
  readonly keepsParameters?: boolean
  readonly beats?: Beats | undefined
}

export interface PresentedDemo extends Pick<PresentedDemoOptions, 'touch' | 'beats'> {
  readonly player: Player
  readonly controls: PresentedDemoOptions['controls']
  readonly canInvite: Readonly<Ref<boolean>>
  readonly isInvited: Readonly<Ref<boolean>>
  togglePlay(): void
  toggleInvitation(): void
  /** Restores the slide's own run, hides its finding, and takes the demo back from the audience. */
  reset(): void
}

/** The demo on the current slide, for the presenter's buttons. */
export const currentDemo = shallowRef<PresentedDemo>()

/** Lets the clicker, the remote, and the presenter view operate a slide's demo. */
export function usePresentedDemo(options: PresentedDemoOptions): void {
  const { players, clock, touch, controls, cast, keepsParameters = false, beats } = options
  const player = players[0]!
  const initial = player.spec.value
  const { isPresented, goToClick, slideNumber, clicks, frontmatter } = useSlide()
  const isInvited = computed(() => room.get(invitedEntry) === slideNumber.value)
  const canInvite = computed(() => cast?.showsTags.value === true)
  const isComputed = computed(() => players.every(({ isCurrent }) => isCurrent.value))
  const entryName = demoEntry(slideNumber.value)
  const sharedState = (): StageState | undefined => room.get(entryName)
  /** The session's playhead counts too, because this window stays at 0 until it has computed the run. */
  const hasStarted = computed(
    () => clock.isPlaying.value || clock.readout.value > 0 || (sharedState()?.playhead ?? 0) > 0,
  )

  function togglePlay(): void {
    touch()
    clock.togglePlay()
  }

  function pauseAt(time: number): void {
    touch()
    clock.isPlaying.value = false
    clock.seek(time)
  }

  function skipToEnd(): void {
    const shared = sharedState()
    if (isComputed.value || shared === undefined) return pauseAt(clock.end.value)
    // We don't know the end time yet. Each window clamps this playhead to the end as soon as it has the run.
    clock.isPlaying.value = false
    room.say(entryName, { ...shared, playhead: Number.MAX_SAFE_INTEGER, isPlaying: false } satisfies StageState)
  }

  function reset(): void {
    pauseAt(0)
    clock.speed.value = 1
    if (beats !== undefined) beats.reset()
    else for (const each of players) each.reset({ keepsParameters })
    endInvitation()
    // On a lab's slide, a click switches to another demo instead of revealing a finding.
    if (clicks.value > 0 && room.leads.value && initial.lab === undefined) goToClick(0)
  }

  function endInvitation(): void {
    if (cast?.attacker.value !== undefined) cast.attacker.value = undefined
    if (isInvited.value) room.say(invitedEntry, null)
  }

  function toggleInvitation(): void {
    if (isInvited.value) return room.say(invitedEntry, null)
    if (!canInvite.value || !room.leads.value) return
    beats?.leaveCloseUp()
    // An action at the very end of a run would have no visible effect, so the audience starts from the beginning.
    if (clock.playhead.value >= clock.end.value) pauseAt(0)
    room.say(invitedEntry, slideNumber.value)
  }

  // An invitation ends at a beat whose picture has no tags.
  watch(
    () => canInvite.value && !beats?.current.value.closeUp,
    (hasTags) => {
      if (!hasTags && isPresented.value) endInvitation()
    },
  )

  const asksQuestion = (): boolean => frontmatter['asks'] !== undefined
  const isRevealed = computed(() => asksQuestion() && clicks.value > 0)
  const isPlayable = computed(
    () =>
      isPresented.value &&
      players.every(({ problem }) => problem.value === undefined) &&
      (beats !== undefined || !isComputed.value || clock.end.value > 0),
  )

  function next(deck: Deck): Step | undefined {
    if (!isPlayable.value) return undefined
    const hasClicksLeft = deck.clicks.value < deck.clicksTotal.value
    if (beats !== undefined) {
      const reveal = { label: strings.steps.revealFinding, run: () => deck.next() }
      const waitsForFinding = hasClicksLeft && beats.list[beats.position.value]?.afterFinding === true
      const step = waitsForFinding ? beats.skip() : beats.next()
      return step ?? (asksQuestion() && hasClicksLeft ? reveal : undefined)
    }
    if (isRevealed.value) return undefined
    if (!hasStarted.value) return { label: strings.steps.play, run: togglePlay }
    if (asksQuestion() && hasClicksLeft) {
      const reveal = (): unknown => {
        // A paused demo stays where it is, because the presenter chose that moment.
        if (clock.isPlaying.value) skipToEnd()
        return deck.next()
      }
      return { label: strings.steps.revealFinding, run: reveal }
    }
    return clock.isPlaying.value && !hasClicksLeft ? { label: strings.steps.skip, run: skipToEnd } : undefined
  }

  function previous(deck: Deck): Step | undefined {
    if (!isPlayable.value || (deck.clicks.value > 0 && !beats?.current.value.afterFinding)) return undefined
    if (beats !== undefined) return beats.previous()
    return clock.readout.value > 0 ? { label: strings.steps.rewind, run: () => pauseAt(0) } : undefined
  }

  function progress({ pressed, total }: Progress): Progress | undefined {
    if (!isPlayable.value) return undefined
    if (beats === undefined)
      return { pressed: pressed + Number(hasStarted.value || isRevealed.value), total: total + 1 }
    // A step back from the next slide reveals the finding even if the demo hasn't played, but Next still plays it first.
    const position = beats.position.value
    const hasReachedClicks = position >= beatsBeforeFinding(beats)
    return { pressed: position + (hasReachedClicks ? pressed : 0), total: total + beats.list.length }
  }

  function pendingRun(): PendingRun | undefined {
    if (!isPlayable.value) return undefined
    const run = beats === undefined ? unfinishedRun() : unfinishedBeat(beats)
    const skippedBeat = beats && firstUncomputedBeat(beats)
    if (skippedBeat !== undefined) return { press: skippedBeat, state: 'computing', skip: run?.skip }
    if (!isComputed.value) return { press: run?.press ?? 0, state: 'computing', skip: run?.skip }
    return run && { ...run, state: clock.isPlaying.value ? 'playing' : 'paused' }
  }

  function unfinishedRun(): Omit<PendingRun, 'state'> | undefined {
    const played = isComputed.value ? clock.readout.value / clock.end.value : 0
    // After a click, the script has moved on, even if the presenter left the run paused.
    if (!hasStarted.value || clicks.value > 0 || played >= 1) return undefined
    return { press: 1, played, skip: isComputed.value || clock.isPlaying.value ? skipToEnd : undefined }
  }

  function unfinishedBeat(story: Beats): Omit<PendingRun, 'state'> | undefined {
    const position = story.position.value
    if (position === 0 || story.hasEnded.value) return undefined
    const press = position > beatsBeforeFinding(story) ? position + clicks.value : position
    return { press, played: story.played.value, skip: story.skip()?.run }
  }

  const isLoading = (): boolean => isPlayable.value && players.some(({ recording }) => recording.value === undefined)

  useSlideSteps({ next, previous, progress, pendingRun, isLoading })
  useKeys({ 0: reset, i: toggleInvitation }, isPresented)

  const demo = {
    player,
    beats,
    controls,
    touch,
    togglePlay,
    reset,
    toggleInvitation,
    isInvited,
    canInvite,
  }
  const withdraw = (): void => {
    if (currentDemo.value === demo) currentDemo.value = undefined
  }
  watch(
    isPresented,
    (isShown) => {
      if (isShown) currentDemo.value = demo
      else withdraw()
    },
    { immediate: true },
  )
  onScopeDispose(withdraw)
}

export function beatsBeforeFinding({ list }: Beats): number {
  const count = list.findIndex(({ afterFinding }) => afterFinding)
  return count === -1 ? list.length : count
}

/** After a reload or a jump, the picture may lack the results of earlier beats. The number counts from 1. */
function firstUncomputedBeat({ outcomes, first, index }: Beats): number | undefined {
  const missing = outcomes.value.slice(0, index.value).indexOf(undefined, first.value)
  return missing === -1 ? undefined : missing + 1
}

/** Decides what Next and Previous do, so that a clicker alone can play demos, reveal votes, and close overlays. */
import { onScopeDispose, shallowReactive, shallowRef, watch } from 'vue'
import type { Progress } from '../../course/decks/script.ts'
import {
  blackoutEntry,
  drawingShownEntry,
  invitationEntry,
  leaderboardEntry,
  questionEntry,
  shownQuestionEntry,
  type Question,
} from '../../stage/protocol/messages.ts'
import { strings } from './strings.ts'
import { polls } from './polls.ts'
import { room } from './room-state.ts'
import { votes } from './votes.ts'
import { correctAnswerOf } from '../../stage/protocol/question-kinds.ts'

/** What one press of Next or Previous does. */
export interface Step {
  /** Describes the step on the presenter's button, such as "Play the demo". */
  readonly label: string
  readonly run: () => unknown
}

/** A run or an animation that hasn't reached its result, so the script's lines about it have to wait. */
export interface PendingRun {
  /** The press that started it, as {@link slideProgress} counts them. It's 0 while the first frame is computed. */
  readonly press: number
  readonly state: 'computing' | 'playing' | 'paused'
  /** How much of it has played, from 0 to 1, if its length is known. */
  readonly played?: number | undefined
  /** Jumps to the result. It's undefined if that was already requested, and the run is still being computed. */
  readonly skip: (() => unknown) | undefined
}

/** The subset of Slidev's navigation that we use. */
export interface Deck {
  readonly currentSlideNo: { readonly value: number }
  /** The number of clicks that the current slide has consumed. */
  readonly clicks: { readonly value: number }
  readonly clicksTotal: { readonly value: number }
  /** Each slide has its own context, which is mounted once the slide has loaded. */
  readonly clicksContext?: { readonly value: { readonly isMounted: boolean } }
  readonly currentLayout?: { readonly value: string }
  /** If a slide fails to load, Slidev returns its error page instead of a module with a default export. */
  readonly currentSlideRoute?: { readonly value: { load(): Promise<object> } }
  next(): unknown
  prev(): unknown
}

/** A component's steps, which come before the deck moves. Each function returns undefined if there's nothing to do. */
export interface SlideSteps {
  next(deck: Deck): Step | undefined
  previous?(deck: Deck): Step | undefined
  /** Adds the steps that the script counts as presses. A step that's needed only sometimes doesn't count. */
  progress?(before: Progress): Progress | undefined
  pendingRun?(): PendingRun | undefined
  /** True while a demo has no picture yet, unless it has failed. */
  isLoading?(): boolean
  /** Set this to take precedence over the slide's own components. */
  readonly comesFirst?: boolean
  /** Whether a later slide shows the votes and the answer for this slide's question, so that Next must do neither. */
  defersVote?(): boolean
}

const registered = shallowReactive(new Set<SlideSteps>())

/** Adds a component's steps until it unmounts. The component must offer steps only while its slide is showing. */
export function useSlideSteps(steps: SlideSteps): void {
  registered.add(steps)
  onScopeDispose(() => registered.delete(steps))
}

/** Returns what Next does now. The result is reactive. In an audience window, Next only moves the deck. */
export function nextStep(deck: Deck): Step {
  if (!room.leads.value) return moveStep(deck)
  // A quiz shows its votes with the click that reveals the answer.
  const voteStep = hasClicksLeft(deck) ? undefined : showVotesStep(questionToResolve(deck))
  return closeOverlayStep() ?? pollStep() ?? voteStep ?? loadingStep(deck) ?? slideStep(deck)
}

/** Returns what Previous does now. See {@link nextStep}. */
export function previousStep(deck: Deck): Step {
  const move = { label: strings.steps.back, run: () => deck.prev() }
  if (!room.leads.value) return move
  const step = closeOverlayStep() ?? endPollStep() ?? firstStep((steps) => steps.previous?.(deck)) ?? move
  function run(): unknown {
    earlyPress.value?.forget()
    return step.run()
  }
  return { ...step, run }
}

/** Counts the current slide's presses: its clicks, a demo's beats, and a prediction's reveal. The result is reactive. */
export function slideProgress({ clicks, clicksTotal, clicksContext }: Deck): Progress {
  if (clicksContext?.value.isMounted === false) return { pressed: 0, total: Infinity }
  const byClicks = { pressed: Math.min(clicks.value, clicksTotal.value), total: clicksTotal.value }
  return Array.from(registered).reduce((before, steps) => steps.progress?.(before) ?? before, byClicks)
}

/** Returns the run that the current slide's script is waiting for, if any. The result is reactive. */
export function pendingRun(): PendingRun | undefined {
  return Array.from(registered, (steps) => steps.pendingRun?.()).find((run) => run !== undefined)
}

/** Returns the question that the audience can see on the current slide, if there is one. */
export function questionOn({ currentSlideNo }: Pick<Deck, 'currentSlideNo'>): Question | undefined {
  const question = room.get(questionEntry)
  return question?.slide === currentSlideNo.value ? question : undefined
}

function questionToResolve(deck: Deck): Question | undefined {
  return Array.from(registered).some((steps) => steps.defersVote?.()) ? undefined : questionOn(deck)
}

const hasClicksLeft = (deck: Deck): boolean => deck.clicks.value < deck.clicksTotal.value

const slideStep = (deck: Deck): Step => firstStep((steps) => steps.next(deck)) ?? moveStep(deck)

function moveStep(deck: Deck): Step {
  return { label: hasClicksLeft(deck) ? clickLabel(deck) : strings.steps.nextSlide, run: () => deck.next() }
}

function clickLabel(deck: Deck): string {
  const question = questionToResolve(deck)
  return question !== undefined && correctAnswerOf(question) === undefined
    ? strings.steps.revealAnswer
    : strings.steps.continue
}

function firstStep(stepOf: (steps: SlideSteps) => Step | undefined): Step | undefined {
  const all = Array.from(registered)
  return [...all.filter(({ comesFirst }) => comesFirst), ...all].map(stepOf).find((step) => step !== undefined)
}

/** How long Next ignores repeated presses while a slide loads. A slide that never loads must not block the clicker. */
const maxLoadWaitMs = 5000

/** Set from the first press on a slide that's loading, until that slide has loaded or the presenter has left it. */
const earlyPress = shallowRef<{ readonly ignoresRepeats: boolean; forget(): void }>()

/** The first press counts, but the repeats don't, because the presenter hasn't seen its effect yet. */
function loadingStep(deck: Deck): Step | undefined {
  if (!isLoading(deck) || earlyPress.value?.ignoresRepeats === false) return undefined
  if (earlyPress.value !== undefined) return { label: strings.steps.waitForSlide, run: () => {} }
  return { label: isMounted(deck) ? slideStep(deck).label : strings.steps.continue, run: () => pressEarly(deck) }
}

const isMounted = (deck: Deck): boolean => deck.clicksContext?.value.isMounted !== false

function isLoading(deck: Deck): boolean {
  if (isMounted(deck)) return Array.from(registered).some((steps) => steps.isLoading?.())
  return hasClicksLeft(deck) || ['demo', 'code-demo'].includes(deck.currentLayout?.value ?? '')
}

/** A demo takes the press at once, and plays when its run is ready. But it has no steps until its slide has mounted. */
function pressEarly(deck: Deck): void {
  const slide = deck.currentSlideNo.value
  const clicks = deck.clicks.value
  const press = shallowReactive({ ignoresRepeats: true, forget })
  setTimeout(() => (press.ignoresRepeats = false), maxLoadWaitMs)
  void deck.currentSlideRoute?.value.load().then((loaded) => (press.ignoresRepeats &&= 'default' in loaded))
  const stopWatching = watch(
    [() => deck.currentSlideNo.value !== slide, () => isMounted(deck), () => isLoading(deck)],
    ([hasLeft, hasMounted, isStillLoading], [, hadMounted]) => {
      if (hasMounted && !hadMounted && !hasLeft && deck.clicks.value === clicks) slideStep(deck).run()
      if (hasLeft || !isStillLoading) forget()
    },
    { flush: 'post' },
  )
  function forget(): void {
    stopWatching()
    earlyPress.value = undefined
  }
  earlyPress.value = press
  if (isMounted(deck)) slideStep(deck).run()
}

/** The overlays that cover a slide, topmost first. The deck never moves while the audience can't see it. */
const overlays: readonly { readonly entry: string; readonly label: string }[] = [
  { entry: blackoutEntry, label: strings.steps.endBlackout },
  { entry: invitationEntry, label: strings.steps.hideCode },
  { entry: shownQuestionEntry, label: strings.steps.closeQuestion },
  { entry: leaderboardEntry, label: strings.steps.hideWinners },
  { entry: drawingShownEntry, label: strings.steps.closeDrawing },
]

function closeOverlayStep(): Step | undefined {
  const overlay = overlays.find(({ entry }) => (room.get(entry) ?? false) !== false)
  return overlay && { label: overlay.label, run: () => room.say(overlay.entry, null) }
}

const pollStep = (): Step | undefined => showVotesStep(polls.open()) ?? endPollStep()

const endPollStep = (): Step | undefined => polls.open() && { label: strings.steps.endPoll, run: () => polls.end() }

function showVotesStep(question: Question | undefined): Step | undefined {
  if (question === undefined || correctAnswerOf(question) !== undefined) return undefined
  return votes.areHidden(question.id)
    ? { label: strings.steps.showVotes, run: () => votes.show(question.id) }
    : undefined
}

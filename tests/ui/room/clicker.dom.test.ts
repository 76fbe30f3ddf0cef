import type { RunSpec } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { useClock } from '../../../ui/player/use-clock.ts'
import { strings } from '../../../slides/theme/strings.ts'
import * as entries from '../../../stage/protocol/messages.ts'
import { mountComposable, pressKey, settle } from '../support/page.ts'
import { joinRoom } from '../support/room.ts'
import { mockSlide } from '../support/host.ts'

const { steps } = strings
const question = { id: 'q', slide: 4, title: '', text: 'How many?', kind: 'choice', options: ['1', '2'] }

/** Opens slide 4, which has the given number of clicks. */
async function open({ clicks = 0, isPresenter = true } = {}) {
  const session = await joinRoom(isPresenter)
  const { nextStep, previousStep } = await import('../../../ui/room/clicker.ts')
  const deck = {
    ...{ currentSlideNo: ref(4), clicks: ref(0), clicksTotal: ref(clicks) },
    next: () => (deck.clicks.value < clicks ? deck.clicks.value++ : deck.currentSlideNo.value++),
    prev: () => (deck.clicks.value > 0 ? deck.clicks.value-- : deck.currentSlideNo.value--),
  }
  /** Presses a button on the clicker, and returns the label of each step that it ran. */
  const press = (stepOf: typeof nextStep) => async (times: number) => {
    const labels = []
    for (let i = 0; i < times; i++) {
      const step = stepOf(deck)
      step.run()
      await settle()
      labels.push(step.label)
    }
    return labels
  }
  return { ...session, deck, next: press(nextStep), previous: press(previousStep) }
}

/** Opens a slide with a demo whose run ends at 1,000 ms. */
async function openDemo({ hasFinding = false, isPresenter = true, renderContext = 'presenter' } = {}) {
  vi.stubGlobal('requestAnimationFrame', () => 0)
  vi.stubGlobal('cancelAnimationFrame', () => undefined)
  const slide = await open({ clicks: Number(hasFinding), isPresenter })
  mockSlide({
    slideNumber: ref(4),
    clicks: slide.deck.clicks,
    renderContext: ref(renderContext),
    frontmatter: hasFinding ? { asks: 'What is left?' } : {},
    goToClick: (clicks) => (slide.deck.clicks.value = clicks),
  })
  const { usePresentedDemo } = await import('../../../ui/demo/presented/use-presented-demo.ts')
  const initial = { scenario: 'gossip', seed: 1, parameters: { fanout: 1 } }
  const spec = shallowRef<RunSpec>(initial)
  const show = (run: RunSpec): void => void (spec.value = run)
  const player = {
    spec,
    show,
    recording: ref({}),
    isCurrent: ref(true),
    problem: ref<string>(),
    reset: vi.fn<() => void>(() => show(initial)),
  }
  const isActive = ref(true)
  const end = ref(1000)
  const attacker = ref<number>()
  const clock = mountComposable(() => {
    const own = useClock(isActive)
    own.join({ end, firstMove: ref(0), isWorking: ref(false) })
    usePresentedDemo({ players: [player], clock: own, touch: () => {}, cast: { attacker, showsTags: ref(true) } })
    return own
  }).result
  return { ...slide, player, clock, end, attacker }
}

test('the script waits for a demo without beats from its first press until its end', async () => {
  const { next, clock } = await openDemo()
  const { pendingRun } = await import('../../../ui/room/clicker.ts')
  expect(pendingRun()).toBeUndefined()
  await next(1)
  clock.seek(250)
  expect(pendingRun()).toEqual({ press: 1, state: 'playing', played: 0.25, skip: expect.any(Function) })
  await next(1)
  expect(pendingRun()).toBeUndefined()
})

test('Next plays a demo, then reveals its finding at the end of the run, and then leaves the slide', async () => {
  const { next, clock, deck } = await openDemo({ hasFinding: true })
  expect(await next(1)).toEqual([steps.play])
  expect([clock.isPlaying.value, deck.clicks.value]).toEqual([true, 0])
  expect(await next(1)).toEqual([steps.revealFinding])
  expect([clock.playhead.value, deck.clicks.value]).toEqual([1000, 1])
  expect(await next(1)).toEqual([steps.nextSlide])
})

test('revealing the finding leaves a paused demo where it is', async () => {
  const { next, clock } = await openDemo({ hasFinding: true })
  clock.seek(400)
  expect(await next(1)).toEqual([steps.revealFinding])
  expect(clock.playhead.value).toBe(400)
})

test('Next never waits for a changed run to be computed, and sends every window to its end', async () => {
  const { next, player, end, room, tell } = await openDemo()
  ;[player.isCurrent.value, end.value] = [false, 0]
  expect(await next(1)).toEqual([steps.play])
  await tell(entries.demoEntry(4), { specs: [], playhead: 0, isPlaying: true, speed: 1 })
  expect(await next(2)).toEqual([steps.skip, steps.nextSlide])
  expect(room.get(entries.demoEntry(4))).toMatchObject({ playhead: Number.MAX_SAFE_INTEGER, isPlaying: false })
})

test('Next leaves the slide if its demo has failed or has nothing to play', async () => {
  const { next, player, end } = await openDemo()
  player.problem.value = 'Infinite loop'
  expect(await next(1)).toEqual([steps.nextSlide])
  ;[player.problem.value, end.value] = [undefined, 0]
  expect(await next(1)).toEqual([steps.nextSlide])
})

test.each([{ isPresenter: false }, { renderContext: 'overview' }])(
  "Next doesn't play a demo with %o",
  async (options) => {
    const { next } = await openDemo(options)
    expect(await next(1)).toEqual([steps.nextSlide])
  },
)

test('Previous hides the finding, then rewinds the demo, and then leaves the slide', async () => {
  const { next, previous, clock, deck } = await openDemo({ hasFinding: true })
  await next(2)
  expect(await previous(3)).toEqual([steps.back, steps.rewind, steps.back])
  expect([clock.playhead.value, deck.currentSlideNo.value]).toEqual([0, 3])
})

test('resetting a demo hides its finding and starts over', async () => {
  const { next, deck } = await openDemo({ hasFinding: true })
  await next(2)
  pressKey('0')
  expect(deck.clicks.value).toBe(0)
  expect(await next(1)).toEqual([steps.play])
})

test.each([
  { fanout: 2, isListed: true },
  { fanout: -1, isListed: false },
])(
  'before its run is computed, a demo with fanout $fanout is in the summary: $isListed',
  async ({ fanout, isListed }) => {
    const { room } = await openDemo()
    const { useShownDemo } = await import('../../../ui/demo/presented/use-shown-demo.ts')
    const spec = ref({ scenario: 'gossip', seed: 1, parameters: { fanout } })
    mountComposable(() => useShownDemo([{ spec, scenario: ref({ title: 'Gossip' }), recording: ref() }]))
    expect(room.get(entries.demoLinksEntry('Gossip')) !== undefined).toBe(isListed)
  },
)

test('resetting a demo restores its run and takes it back from the audience', async () => {
  const { room, clock, player, attacker } = await openDemo()
  pressKey('i')
  expect(room.get(entries.invitedEntry)).toBe(4)
  attacker.value = 2
  clock.seek(400)
  pressKey('0')
  expect(player.reset).toHaveBeenCalledOnce()
  expect([clock.playhead.value, attacker.value, room.get(entries.invitedEntry)]).toEqual([0, undefined, undefined])
})

test("Next shows a prediction's votes before it leaves the slide, unless nobody has voted", async () => {
  const { next, previous, tell, room } = await open()
  await tell(entries.questionEntry, question)
  expect(await next(1)).toEqual([steps.nextSlide])
  await previous(1)
  await tell(entries.answeredEntry('q'), 3)
  expect(await next(2)).toEqual([steps.showVotes, steps.nextSlide])
  expect(room.get(entries.resultsEntry('q'))).toBe(true)
})

test('Next closes the overlays and finishes an open poll before it moves the deck', async () => {
  const { next, tell } = await open()
  await tell(entries.slidePositionEntry, { slide: 4, clicks: 0 })
  await tell(entries.pollEntry, question)
  await tell(entries.answeredEntry('q'), 3)
  await tell(entries.shownQuestionEntry, 0)
  await tell(entries.blackoutEntry, true)
  await tell(entries.leaderboardEntry, false)
  expect(await next(5)).toEqual([
    steps.endBlackout,
    steps.closeQuestion,
    steps.showVotes,
    steps.endPoll,
    steps.nextSlide,
  ])
})

test.each([
  ['count as one', 0, 1],
  ['are dropped if the presenter goes back', 1, 0],
])('presses on a slide that is still loading %s', async (_, backPresses, clicks) => {
  const { deck, next, previous } = await open({ clicks: 3 })
  const { clicksContext } = Object.assign(deck, { clicksContext: ref({ isMounted: false }) })
  await next(5)
  await previous(backPresses)
  clicksContext.value.isMounted = true
  await settle()
  expect(deck.clicks.value).toBe(clicks)
})

test("a second press leaves a demo's slide that has failed to load", async () => {
  const { deck, next } = await open()
  const currentSlideRoute = ref({ load: async () => ({}) })
  Object.assign(deck, { clicksContext: ref({ isMounted: false }), currentLayout: ref('demo'), currentSlideRoute })
  expect(await next(2)).toEqual([steps.continue, steps.nextSlide])
})

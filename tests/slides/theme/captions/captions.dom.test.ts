import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { computed, effectScope, ref, shallowRef } from 'vue'
import {
  addressEntry,
  captionsEntry,
  pendingPredictionEntry,
  presenterViewEntry,
  questionEntry,
} from '../../../../stage/protocol/messages.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { click, settle, textsOf } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'

const lines = ['SAY Setup', 'ASK Why?', 'DO Wait', 'SAY Because', 'NEXT A row', 'SAY Result']
const noteHTML = lines.map((line) => `<li>${line.replace(/^\w+/, '<strong>$&</strong>')}</li>`).join('')
const slides = [
  { noteHTML, frontmatter: {} },
  { title: 'Six do', frontmatter: { answers: 'reach', asks: 'How many?', answerBeat: 1 } },
]

async function open(query: object = { captions: 'on' }, workshop: object = { hasCaptions: true }) {
  const session = await joinRoom()
  const slide = ref(1)
  const clicks = ref(0)
  const deck = {
    slides: ref(slides.map((each) => ({ meta: { slide: each } }))),
    currentSlideNo: slide,
    clicks,
    clicksTotal: computed(() => (slide.value === 1 ? 1 : 2)),
    clicksContext: ref({ isMounted: true }),
    hasNext: ref(true),
    isPrintMode: ref(false),
    next: () => clicks.value++,
    prev: () => clicks.value--,
  }
  const currentRoute = ref({ query })
  mockModules({
    '@slidev/client': { useNav: () => deck },
    '@slidev/client/state/index.ts': { toggleOverview: () => {} },
    'vue-router': { useRouter: () => ({ currentRoute, replace: (route) => (currentRoute.value = route) }) },
    '/ui/room/workshop.ts': { workshop },
    '/slides/theme/deck/select-slides.ts': { shownSlides: slides.map(() => ({ isCaptioned: true })) },
  })
  const page = mount((await import('../../../../slides/theme/captions/SlideCaptions.vue')).default)
  await settle()
  return { ...session, page, deck, slide, clicks, current: () => textsOf(page, 'p[data-state=current]') }
}

test('steps through the spoken lines in both directions, and pauses after a question', async () => {
  const { page, current } = await open()
  const seen = [current()]
  for (const button of ['Continue', 'Next', 'Back', 'Back']) {
    await click(page, button)
    seen.push(current())
  }
  expect(seen).toEqual([['Setup', 'Why?'], ['Because'], ['Result'], ['Because'], ['Setup', 'Why?']])
})

/** Gives the slide a run that its click starts, and that's pending until the test clears it. */
async function addRun(state: string, clicks: { value: number }) {
  const run = shallowRef<object | undefined>({ press: 1, state, skip: () => (run.value = undefined) })
  const { useSlideSteps } = await import('../../../../ui/room/clicker.ts')
  const pendingRun = () => (clicks.value > 0 ? run.value : undefined)
  effectScope().run(() => useSlideSteps({ next: () => undefined, pendingRun }))
  return run
}

test.each([
  ['computing', 'Running the simulation…'],
  ['playing', 'Watch what happens…'],
  ['paused', 'The demo is paused.'],
])("holds a beat's lines while its run is %s", async (state, status) => {
  const { page, clicks } = await open()
  const run = await addRun(state, clicks)
  await click(page, 'Continue')
  await click(page, 'Next')
  expect(textsOf(page, '.caption-lines p')).toEqual(['Setup', 'Why?', 'Because', status])
  run.value = undefined
  await settle()
  expect(textsOf(page, '.caption-lines p')).toEqual(['Setup', 'Why?', 'Because', 'Result'])
})

test('holds the opening lines until the slide has loaded and has its first picture', async () => {
  const { deck, current } = await open()
  const run = await addRun('computing', { value: 1 })
  const seen = []
  for (const [isMounted, pending] of [[false], [true, { press: 0, state: 'computing' }], [true]]) {
    deck.clicksContext.value = { isMounted }
    run.value = pending
    await settle()
    seen.push(current())
  }
  expect(seen).toEqual([[], ['Running the simulation…'], ['Setup', 'Why?']])
})

test.each([
  ['finishes when the visitor steps back to it', { from: 3, clicks: 0, beat: 0 }, 2],
  ['finishes when the URL reveals its finding', { from: 1, clicks: 1, beat: 1 }, 2],
  ['keeps its beat when the visitor steps forward to it', { from: 1, clicks: 0, beat: 1 }, 1],
  ['keeps its beat when a presenter steps back to it', { from: 3, clicks: 1, beat: 0, query: {} }, 0],
])('a demo %s', async (_, { from, clicks, beat, query }, expectedBeat) => {
  const { deck, slide, tell } = await open(query)
  slide.value = from
  await tell(captionsEntry, true)
  slide.value = 2
  deck.clicks.value = clicks
  await settle()
  const { currentDemo } = await import('../../../../ui/demo/presented/use-presented-demo.ts')
  const position = ref(beat)
  currentDemo.value = { beats: { list: [{}, {}], position, showLastFrame: () => (position.value = 2) } }
  await settle()
  expect(position.value).toBe(expectedBeat)
})

test("a press before the slide's first picture goes to the slide", async () => {
  const { page, clicks } = await open()
  const run = await addRun('computing', { value: 1 })
  run.value = { press: 0, state: 'computing' }
  await page.get('.caption-next').trigger('click')
  expect(clicks.value).toBe(1)
})

test.each([
  [{ captions: 'on' }, false, 'How many?'],
  [{}, true, 'DemoSix do'],
  [{}, false, 'The picture'],
])('with the query %j and a demo (%s), a thumbnail shows "%s"', async (query, hasDemo, text) => {
  await open(query)
  const { useHost } = await import('../../../../ui/page/host.ts')
  const { default: SlideThumbnail } = await import('../../../../slides/theme/deck/SlideThumbnail.vue')
  const slide = { setup: () => void (hasDemo && useHost().onDemo()), render: () => 'The picture' }
  const thumbnail = mount(SlideThumbnail, { props: { no: 2 }, slots: { default: slide } })
  await settle()
  expect(thumbnail.text()).toBe(text)
})

test('a press during a run skips to its result instead of passing its lines', async () => {
  const { page, clicks, current } = await open()
  const run = await addRun('playing', clicks)
  for (const button of ['Continue', 'Next', 'Skip ahead']) await click(page, button)
  expect([run.value, clicks.value, current()]).toEqual([undefined, 1, ['Result']])
})

test('a visitor can still read the lines of a run that never finishes', async () => {
  const { page, clicks, current } = await open()
  const run = await addRun('computing', clicks)
  run.value = { ...run.value, skip: () => (run.value = { press: 1, state: 'computing' }) }
  for (const button of ['Continue', 'Next', 'Skip ahead']) await click(page, button)
  expect(current()).toEqual(['Running the simulation…'])
  await click(page, 'Continue')
  expect(current()).toEqual(['Result'])
})

test("a projector's captions wait for the run too, but leave the presses to the presenter", async () => {
  const { tell, deck, clicks, current } = await open({})
  await tell(captionsEntry, true)
  await addRun('playing', clicks)
  clicks.value = 1
  await settle()
  const { nextStep } = await import('../../../../ui/room/clicker.ts')
  expect([current(), nextStep(deck).label]).toEqual([['Watch what happens…'], 'Go to the next slide'])
})

test("a press scrolls to the end of lines that don't fit before it moves on", async () => {
  const { page, current } = await open()
  const script = page.get('.caption-lines').element
  let scrolledPx = 0
  script.getBoundingClientRect = () => new DOMRect(0, 0, 200, 300)
  for (const line of script.children) line.getBoundingClientRect = () => new DOMRect(0, -scrolledPx, 200, 340)
  script.scrollBy = vi.fn(({ top }) => {
    scrolledPx += top
    script.dispatchEvent(new Event('scroll'))
  })
  await page.get('.caption-lines').trigger('scroll')
  await click(page, 'More')
  expect([current(), page.get('.caption-next').text()]).toEqual([['Setup', 'Why?'], 'Continue'])
})

test.each([
  [320, true, 'Continue'],
  [400, false, 'More'],
])('tightens %i px of lines in a 300 px box only if that makes them fit', async (heightPx, isTight, label) => {
  const { page, deck } = await open()
  const script = page.get('.caption-lines').element
  script.getBoundingClientRect = () => new DOMRect(0, 0, 200, 300)
  vi.spyOn(HTMLParagraphElement.prototype, 'getBoundingClientRect').mockImplementation(
    () => new DOMRect(0, 0, 200, heightPx * (script.hasAttribute('data-tight') ? 0.85 : 1)),
  )
  for (const isMounted of [false, true]) {
    deck.clicksContext.value = { isMounted }
    await settle()
  }
  expect([script.hasAttribute('data-tight'), page.get('.caption-next').text()]).toEqual([isTight, label])
})

test('shows nothing until the presenter asks, and then whole beats without buttons', async () => {
  const { page, tell, current } = await open({})
  expect(page.text()).toBe('')
  await tell(captionsEntry, true)
  expect(current()).toEqual(['Setup', 'Why?', 'Because'])
  expect(page.findAll('button')).toEqual([])
})

test('takes no presses of its own in a shared session', async () => {
  const { tell, current } = await open()
  await tell(addressEntry, 'http://localhost:3030/')
  expect(current()).toEqual(['Setup', 'Why?', 'Because'])
})

test('shows nothing for a plan without captions, even if the link asks', async () => {
  expect((await open({ captions: 'on' }, {})).page.text()).toBe('')
})

test.each([
  ['closes when a presenter view opens', 60_000, false],
  ['stays open if the presenter view was there first', -60_000, true],
])('%s', async (_, offsetMs, staysOn) => {
  const { page, tell } = await open()
  await tell(presenterViewEntry, Date.now() + offsetMs)
  expect(page.find('.captions').exists()).toBe(staysOn)
})

test.each([
  ['A all', 'You predicted “all”. Answer: six.'],
  ['B six', 'You predicted “six”. You were right.'],
])('recalls the guess "%s" on the slide that answers the prediction, and never sends it', async (option, recap) => {
  const { page, tell, takeSent, slide, clicks } = await open()
  const question = { id: 'reach', kind: 'choice', text: '', options: ['all', 'six'], slide: 1, title: '' }
  await tell(questionEntry, question)
  await tell(pendingPredictionEntry, { ...question, right: 1 })
  await click(page, option)
  slide.value = 2
  expect(await takeSent()).toEqual([])
  expect(page.get('.own-recap').text()).toBe(recap)
  clicks.value = 2
  await settle()
  expect(page.find('.own-recap').exists(), 'after the beat that answers it').toBe(false)
})

test('recalls a guess after a reload', async () => {
  const before = await open()
  const question = { id: 'reach', kind: 'choice', text: '', options: ['all', 'six'], slide: 1, title: '' }
  await before.tell(questionEntry, question)
  await before.tell(pendingPredictionEntry, { ...question, right: 1 })
  await click(before.page, 'A all')
  const { page, slide } = await open()
  slide.value = 2
  await settle()
  expect(page.get('.own-recap').text()).toBe('You predicted “all”. Answer: six.')
})

test.each([
  [{ captions: 'on' }, 'How many?'],
  [{}, 'Six do'],
])('with the query %j, Go to lists the answer to a prediction as "%s"', async (query, title) => {
  await open(query)
  const { default: SlideTitle } = await import('../../../../slides/theme/deck/SlideTitle.vue')
  expect(mount(SlideTitle, { props: { no: 2 } }).text()).toBe(title)
})

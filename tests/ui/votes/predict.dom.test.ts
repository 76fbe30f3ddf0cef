import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { ref } from 'vue'
import { strings } from '../../../slides/theme/strings.ts'
import {
  addressEntry,
  answeredEntry,
  handsEntry,
  presenterViewEntry,
  questionEntry,
  resultsEntry,
  turnoutEntry,
} from '../../../stage/protocol/messages.ts'
import { mockSlide } from '../support/host.ts'
import { button, click, pass, textOf } from '../support/page.ts'
import { joinAsParticipant } from '../support/participant.ts'
import { joinRoom } from '../support/room.ts'
import { mockSlidev } from '../support/slidev.ts'

const prediction = { id: 'spread', question: 'How far?', options: ['half', 'everyone'], answer: 1 }

async function open(reveal = false, renderContext = 'presenter', frontmatter = {}) {
  mockSlidev()
  mockSlide({ renderContext: ref(renderContext), frontmatter })
  return mount((await import('../../../ui/votes/Predict.vue')).default, {
    props: { prediction, reveal },
  })
}

test('revealing and hiding the outcome preserves the counts of raised hands', async () => {
  const { room, tell } = await joinRoom()
  const page = await open()
  await tell(handsEntry('spread'), { counts: [0, 12], isRevealed: false })
  await click(page, strings.predict.reveal)
  expect(textOf(page)).toBe('How far? A half 0 0% B everyone actual result 12 100% Hide the result')
  expect(room.get(questionEntry)).toHaveProperty('right', 1)
  await click(page, strings.predict.hide)
  expect(textOf(page)).toBe('How far? A half 0 0% B everyone 12 100% Raise your hand to vote Show what happened')
  expect(room.get(questionEntry).right).toBeUndefined()
  expect(room.get(handsEntry('spread'))).toHaveProperty('counts', [0, 12])
})

test.each([
  [true, {}, 1],
  [false, { revealsAnswer: true }, 1],
  [false, {}, undefined],
])(
  'with reveal=%s and the front matter %j, pressing Next publishes the answer %s',
  async (reveal, frontmatter, right) => {
    const { room } = await joinRoom()
    await open(reveal, 'slide', frontmatter)
    const { nextStep } = await import('../../../ui/room/clicker.ts')
    const deck = { currentSlideNo: { value: 1 }, clicks: { value: 0 }, clicksTotal: { value: 0 }, next() {}, prev() {} }
    nextStep(deck).run()
    await pass(0)
    expect((room.get(questionEntry) as { right?: number }).right).toBe(right)
  },
)

test('the presenter can start a countdown, and can show the votes once there are any', async () => {
  const { room, tell } = await joinRoom()
  const page = await open()
  await tell(turnoutEntry, { phones: 3, asked: 0, best: [] })
  expect(button(page, strings.votes.show).attributes()).toHaveProperty('disabled')
  await click(page, strings.votes.countdown)
  expect(page.get('[role=timer]').text()).toBe(strings.votes.left(20))
  await tell(answeredEntry('spread'), 2)
  await click(page, strings.votes.show)
  expect(room.get(resultsEntry('spread'))).toBe(true)
})

test('a participant can vote until the outcome is revealed, but cannot reveal it', async () => {
  const server = await joinAsParticipant()
  const page = await open()
  expect(textOf(page)).toBe('How far? A half B everyone Click a letter to vote')
  await click(page, 'half')
  await server.tell(handsEntry('spread'), { counts: [0, 0], isRevealed: true })
  await click(page, 'everyone')
  expect(server.requests).toEqual([{ vote: { question: 'spread', option: 0 } }])
})

test('the projector of a shared session shows the raised hands once the presenter does, without inputs or buttons', async () => {
  const { tell } = await joinRoom()
  await tell(addressEntry, 'http://localhost:3030/')
  await tell(turnoutEntry, { phones: 2, asked: 0, best: [] })
  await tell(handsEntry('spread'), { counts: [4, 12], isRevealed: false })
  const page = await open(false, 'slide')
  expect(textOf(page)).not.toContain('75%')
  await tell(resultsEntry('spread'), true)
  expect(textOf(page)).toBe(
    'How far? A half 4 25% B everyone 12 75% Vote with your phone localhost:3030 0 of 2 have answered',
  )
  expect(page.findAll('input, button')).toEqual([])
})

test("the projector hides the raised hands while the phones' votes are hidden", async () => {
  const { tell } = await joinRoom()
  await tell(answeredEntry('spread'), 2)
  await tell(handsEntry('spread'), { counts: [0, 12], isRevealed: false })
  expect(textOf(await open(false, 'slide'))).toBe(
    'How far? A half B everyone Raise your hand to vote Show what happened',
  )
})

test.each([true, false])('a PDF marks the answer only if its own slide reveals it (reveal=%s)', async (reveal) => {
  await joinRoom()
  expect((await open(reveal, 'print')).find('.predict-mark').exists()).toBe(reveal)
})

test('revealing the answer counts as a press, which Previous takes back', async () => {
  await joinRoom()
  await open(true, 'slide')
  const { nextStep, previousStep, slideProgress } = await import('../../../ui/room/clicker.ts')
  const deck = { currentSlideNo: ref(1), clicks: ref(0), clicksTotal: ref(0) }
  nextStep(deck).run()
  expect(slideProgress(deck)).toEqual({ pressed: 1, total: 1 })
  previousStep(deck).run()
  expect(slideProgress(deck)).toEqual({ pressed: 0, total: 1 })
})

test('without sharing, a projector asks for hands, and loses its buttons once a presenter view is open', async () => {
  const { tell } = await joinRoom()
  const page = await open(false, 'slide')
  expect(page.findAll('button')).toHaveLength(1)
  await tell(presenterViewEntry, 1)
  expect(page.get('.predict-foot').text()).toBe('Raise your hand to vote')
})

import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { h, ref } from 'vue'
import PrintedPages from '../../../slides/theme/deck/PrintedPages.vue'
import { strings } from '../../../slides/theme/strings.ts'
import { questionEntry } from '../../../stage/protocol/messages.ts'
import { mockSlide } from '../support/host.ts'
import { button, click, pressKey, settle, textOf } from '../support/page.ts'
import { joinAsParticipant } from '../support/participant.ts'
import { joinRoom } from '../support/room.ts'
import { mockSlidev } from '../support/slidev.ts'

const questions = [
  { question: 'Transport?', options: [{ text: 'TCP' }, { text: 'UDP', right: true }], because: 'No handshake.' },
  { question: 'Topology?', options: [{ text: 'Mesh', right: true }, { text: 'Star' }], because: 'No center.' },
]

async function open() {
  const slide = mockSlidev()
  const { default: Quiz } = await import('../../../ui/votes/Quiz.vue')
  return { slide, page: mount(Quiz, { props: { questions } }) }
}

test('withholds each answer from the slide and the phones until the presenter reveals it', async () => {
  const { room } = await joinRoom()
  const { page } = await open()
  const shown = () => [textOf(page), room.get(questionEntry).right]
  expect(shown()).toEqual(['Transport? A TCP B UDP Question 1 of 2 Show the answer', undefined])
  await click(page, 'TCP')
  expect(shown()).toEqual(['Transport? A TCP your choice UDP correct No handshake. Question 1 of 2 Next question', 1])
  await click(page, strings.quiz.next)
  expect(shown()).toEqual(['Topology? A Mesh B Star Question 2 of 2 Show the answer', undefined])
  await click(page, strings.quiz.reveal)
  expect(shown()).toEqual(['Topology? Mesh correct B Star No center. Question 2 of 2', 0])
})

test('a number key selects the matching option only if the option exists, none is selected yet, and the slide is active', async () => {
  await joinRoom()
  const { slide, page } = await open()
  slide.isActive.value = false
  pressKey('1')
  slide.isActive.value = true
  for (const key of '321') pressKey(key)
  await settle()
  expect(button(page, 'UDP').text()).toContain(strings.quiz.yours)
  expect(slide.clicks.value).toBe(1)
})

test("a participant's vote doesn't reveal the correct answer", async () => {
  const server = await joinAsParticipant()
  const { page } = await open()
  await click(page, 'TCP')
  expect(server.requests).toEqual([{ vote: { question: 'Transport?', option: 0 } }])
  await server.accept({ votes: { 'Transport?': 0 } })
  expect(textOf(page)).toBe('Transport? A TCP your choice B UDP Question 1 of 2')
})

test('leaves out the questions that the plan omits', async () => {
  const { room } = await joinRoom()
  mockSlide({ frontmatter: { omittedQuestions: [0] } })
  mount((await import('../../../ui/votes/Quiz.vue')).default, { props: { questions } })
  expect(room.get(questionEntry)).toHaveProperty('text', 'Topology?')
})

test('a reordered question counts a key press for the option shown there, and gives the phones the same order', async () => {
  const { room } = await joinRoom()
  const { page } = await open()
  await page.setProps({ questions: [{ ...questions[0], order: [1, 0] }] })
  expect(page.findAll('.quiz-option').map((option) => option.text())).toEqual(['AUDP', 'BTCP'])
  pressKey('1')
  await settle()
  expect(button(page, 'UDP').text()).toContain(strings.quiz.yours)
  expect(room.get(questionEntry)).toMatchObject({ options: ['TCP', 'UDP'], order: [1, 0], right: 1 })
})

test.each([
  ['each question before and after its reveal', false, ['', 'No handshake.', '', 'No center.']],
  ['no extra quiz pages if it already has every click', true, ['']],
])('a PDF has %s', async (_, withClicks, explanations) => {
  await joinRoom()
  mockSlide({ renderContext: ref('print') })
  const { default: Quiz } = await import('../../../ui/votes/Quiz.vue')
  const page = mount(PrintedPages, { props: { withClicks }, slots: { default: () => h(Quiz, { questions }) } })
  await settle()
  expect(page.findAll('.quiz-because').map((each) => each.text())).toEqual(explanations)
})

import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { strings } from '../../../../apps/practice/strings.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { pass, textOf } from '../../../ui/support/page.ts'
import { mockPracticeSite } from '../../../ui/support/practice.ts'

const run = { given: '', notes: '', trace: [{ event: 'ping', from: 'P', actions: [{ text: 'pong', to: 'P' }] }] }
const questions = [{ id: 'sent', text: 'How many?', answer: '1', because: 'It replies.', replay: '', run }]

async function open() {
  const graders = mockPracticeSite()
  mockModules({ '/apps/practice/RunPanel.vue': { default: { render: () => null } } })
  const { default: QuestionList } = await import('../../../../apps/practice/questions/QuestionList.vue')
  const page = mount(QuestionList, { props: { code: { lab: 'alpha' }, isOpen: true } })
  async function answer(text: string): Promise<void> {
    await page.get('input').setValue(text)
    await page.get('form').trigger('submit')
  }
  return { page, answer, respond: (message: object) => graders.at(-1).say(message) }
}

test("shows the run's events at once, and its actions only after a valid answer", async () => {
  const { page, answer, respond } = await open()
  await respond({ kind: 'questions', questions })
  await answer('many')
  expect(textOf(page)).toBe('your node 1 P ping ? How many? Submit Enter a number.')
  await answer('4')
  expect(textOf(page)).toBe('your node 1 P ping pong → P How many? Submit Not quite. The answer is 1. It replies.')
})

test('keeps the answers when the list reopens, unless the code has changed', async () => {
  const { page, answer, respond } = await open()
  await respond({ kind: 'questions', questions })
  await answer('1')
  for (const isOpen of [false, true]) await page.setProps({ isOpen })
  expect(page.text()).toContain(strings.questions.right)
  await page.setProps({ code: { lab: 'alpha', source: 'edited' } })
  await respond({ kind: 'questions', questions })
  expect(page.get('input').element.value).toBe('')
})

test('reports code that hangs', async () => {
  const { page, respond } = await open()
  await respond({ kind: 'alive' })
  await pass(8000)
  expect(page.text()).toBe(strings.checks.hung)
})

test('removes the old questions when the code no longer compiles', async () => {
  const { page, respond } = await open()
  await respond({ kind: 'questions', questions })
  await page.setProps({ code: undefined })
  expect(page.text()).toBe(strings.run.broken)
})

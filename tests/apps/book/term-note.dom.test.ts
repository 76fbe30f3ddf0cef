import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { courseModules } from '../../../slides/modules.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { settle } from '../../ui/support/page.ts'

const [first, second] = courseModules.flatMap(({ glossary }) => glossary)

async function open(explanations = {}) {
  mockModules({ 'virtual:explanations': { explanations } })
  const note = mount((await import('../../../apps/book/TermNote.vue')).default, { attachTo: document.body })
  async function clickTerm(term: string): Promise<HTMLElement> {
    const button = document.body.appendChild(Object.assign(document.createElement('button'), { className: 'term' }))
    button.dataset['term'] = term
    button.appendChild(document.createElement('em')).click()
    await settle()
    return button
  }
  return { note, clickTerm }
}

test('shows the definition of the last term clicked, and returns focus to that term on close', async () => {
  const { note, clickTerm } = await open()
  await clickTerm(first.term)
  const button = await clickTerm(second.term)
  expect(note.text()).toBe(`${second.term} ${second.meaning}`)
  expect(document.activeElement).toBe(note.element)
  await note.trigger('keydown', { key: 'Escape' })
  expect(note.isVisible()).toBe(false)
  expect(document.activeElement).toBe(button)
})

test('the definition popover opens only for a term that is in the glossary', async () => {
  const { note, clickTerm } = await open()
  await clickTerm('no such term')
  expect(note.isVisible()).toBe(false)
  await clickTerm(first.term)
  expect(note.isVisible()).toBe(true)
})

test('a click closes the definition only if it is outside', async () => {
  const { note, clickTerm } = await open()
  await clickTerm(first.term)
  await note.get('b').trigger('click')
  expect(note.isVisible()).toBe(true)
  document.body.click()
  await settle()
  expect(note.isVisible()).toBe(false)
})

test.each([
  ['Tab', false],
  ['Shift+Tab', true],
])('%s leaves the definition by way of its term', async (_, shiftKey) => {
  const { note, clickTerm } = await open()
  const button = await clickTerm(first.term)
  await note.trigger('keydown', { key: 'Tab', shiftKey })
  expect(document.activeElement).toBe(button)
})

test('Tab visits the link to the chapter before it leaves the definition', async () => {
  const { note, clickTerm } = await open({
    [courseModules[0].id]: { [first.term]: { name: 'A', path: 'read/a/#b:c' } },
  })
  const button = await clickTerm(first.term)
  await note.trigger('keydown', { key: 'Tab' })
  expect(note.isVisible()).toBe(true)
  note.get('a').element.focus()
  await note.get('a').trigger('keydown', { key: 'Tab' })
  expect(document.activeElement).toBe(button)
})

import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { courseModules } from '../../../slides/modules.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { settle } from '../../ui/support/page.ts'

const [first, second] = courseModules.flatMap(({ glossary }) => glossary)

async function open() {
  mockModules({ 'virtual:explanations': { explanations: {} } })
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

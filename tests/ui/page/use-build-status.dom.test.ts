import { mount } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import SiteMenu from '../../../ui/page/SiteMenu.vue'

/** Clicks a link in the menu, and leaves its navigation pending. */
function clickLink(name: string, { href = 'http://localhost/', root = './', ctrlKey = false } = {}): void {
  vi.useFakeTimers()
  location.href = href
  const menu = mount(SiteMenu, { props: { root, here: 'start' }, attachTo: document.body })
  onTestFinished(() => void vi.useRealTimers())
  window.addEventListener('click', (event) => event.preventDefault(), { once: true })
  const link = menu.findAll('a').find((each) => each.text() === name)!
  link.element.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, ctrlKey }))
}

function statusAfter(delayMs: number): string {
  vi.advanceTimersByTime(delayMs)
  return document.querySelector('[role=status]')?.textContent ?? ''
}

const inBook = { href: 'http://localhost/read/', root: '../' }

test.each([
  ['Book', 'Building the book', {}],
  ['Labs', 'Building the labs', inBook],
])('a slow click on %s shows "%s"', (name, message, options) => {
  clickLink(name, options)
  expect(statusAfter(300)).toBe('')
  expect(statusAfter(700)).toContain(message)
})

test.each([
  ['a page that needs no build', 'Slides', {}],
  ['a link within the book', 'Search', inBook],
  ['a new tab', 'Book', { ctrlKey: true }],
  ['a published site', 'Book', { href: 'https://course.example/' }],
])('shows no status for %s', (_case, name, options) => {
  clickLink(name, options)
  expect(statusAfter(1000)).toBe('')
})

test.each([
  ['leaving the page', new Event('pagehide')],
  ['Escape', new KeyboardEvent('keydown', { key: 'Escape' })],
])('%s removes the status', (_case, event) => {
  clickLink('Book')
  expect(statusAfter(1000)).not.toBe('')
  window.dispatchEvent(event)
  expect(statusAfter(0)).toBe('')
})

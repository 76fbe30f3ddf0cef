import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { strings } from '../../../apps/book/strings.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { settle } from '../../ui/support/page.ts'

const entryOf = (name: string) => ({ name, about: '', path: name, text: 'A zebra & a yak.' })

async function open(query: string, state: unknown = null) {
  location.href = `http://localhost/read/search/${query}`
  history.replaceState(state, '')
  const manual = Promise.withResolvers<Response>()
  vi.stubGlobal('fetch', () => manual.promise)
  mockModules({ 'virtual:search': { entries: [entryOf('Chapter')] }, 'virtual:explanations': { explanations: {} } })
  const page = mount((await import('../../../apps/book/SearchPage.vue')).default, { attachTo: document.body })
  return { page, manual, results: () => page.findAll('li a').map((link) => link.text()) }
}

test('the search page runs the query from the URL, and adds results from the manual once the manual has loaded', async () => {
  const { page, manual, results } = await open('?q=zebra')
  expect(results()).toEqual(['Chapter'])
  expect(page.get('[role=status]').text()).toBe(strings.search.loading)
  manual.resolve(Response.json([entryOf('Manual')]))
  await settle()
  expect(results()).toEqual(['Chapter', 'Manual'])
  expect(page.get('[role=status]').text()).toBe(strings.search.found(2))
})

test("lists the manual's results first when the search started in the manual", async () => {
  const { manual, results } = await open('?q=zebra&from=manual')
  manual.resolve(Response.json([entryOf('Manual')]))
  await settle()
  expect(results()).toEqual(['Manual', 'Chapter'])
})

test('if the manual fails to load, the search page shows a warning and keeps the results from the rest of the course', async () => {
  const { page, manual, results } = await open('?q=zebra')
  manual.resolve(new Response('Not found', { status: 404 }))
  await settle()
  expect(results()).toEqual(['Chapter'])
  expect(page.get('[role=alert]').text()).toBe(strings.search.noManual)
})

test('the search page focuses its input field and keeps the URL in sync with the query', async () => {
  const { page } = await open('')
  const replaceState = vi.spyOn(history, 'replaceState')
  expect(document.activeElement).toBe(page.get('input').element)
  await page.get('input').setValue('zebra & yak')
  expect(replaceState).toHaveBeenLastCalledWith(null, '', '?q=zebra%20%26%20yak')
})

test('after Back, the result that the reader followed has the focus', async () => {
  for (const isBack of [false, true]) {
    const { page, manual } = await open('?q=zebra', isBack ? history.state : null)
    manual.resolve(Response.json([entryOf('Manual')]))
    await settle()
    const link = page.findAll('li a')[1].element
    expect(document.activeElement === link).toBe(isBack)
    link.addEventListener('click', (event) => event.preventDefault())
    link.click()
    page.unmount()
  }
})

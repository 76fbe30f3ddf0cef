import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { click, notifyStorageChange, settle } from '../../../../ui/support/page.ts'

const questions = [
  { question: 'Transport?', options: [{ text: 'TCP' }, { text: 'UDP', right: true }], because: 'No handshake.' },
  { question: 'Topology?', options: [{ text: 'Mesh', right: true }, { text: 'Star' }], because: 'No center.' },
]

async function openTab() {
  vi.resetModules()
  return mount((await import('../../../../../apps/book/chapter/parts/Quiz.vue')).default, { props: { questions } })
}

const chosenIn = (page) => page.findAll('[aria-pressed=true] > span:nth-child(2)').map((option) => option.text())

test("the quiz shows an explanation only for the answered question, and a second click doesn't change the answer", async () => {
  const page = await openTab()
  await click(page, 'TCP')
  await click(page, 'UDP')
  expect(chosenIn(page)).toEqual(['TCP'])
  expect(page.get('.is-right').text()).toContain('UDP')
  expect(page.text()).toContain('No handshake.')
  expect(page.text()).not.toContain('No center.')
})

test('merges the answers from two tabs even if neither received a storage event', async () => {
  const first = await openTab()
  const second = await openTab()
  await click(first, 'TCP')
  await click(second, 'Mesh')
  expect(chosenIn(await openTab())).toEqual(['TCP', 'Mesh'])
})

test('shows an answer from another tab without a reload', async () => {
  const first = await openTab()
  const second = await openTab()
  await click(first, 'TCP')
  notifyStorageChange('peerlab.read')
  await settle()
  expect(chosenIn(second)).toEqual(['TCP'])
})

test('a saved answer stays with its option when the question gets another order', async () => {
  await click(await openTab(), 'TCP')
  const page = await openTab()
  await page.setProps({ questions: [{ ...questions[0], order: [1, 0] }] })
  expect(page.get('.choice').text()).toContain('UDP')
  expect(chosenIn(page)).toEqual(['TCP'])
})

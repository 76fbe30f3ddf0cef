import { mount } from '@vue/test-utils'
import { beforeEach, expect, test } from 'vitest'
import { strings } from '../../../../slides/theme/strings.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { settle } from '../../../ui/support/page.ts'
import { mockSlidev } from '../../../ui/support/slidev.ts'

const glossary = [
  { term: 'TTL', also: ['hop limit'], meaning: 'How far a message travels.' },
  { term: 'fanout', meaning: 'How many peers get a message before its TTL ends.' },
]
const claims = [
  {
    claim: 'Gossip is free',
    instead: 'It sends duplicates.',
    verdict: 'wrong',
    slide: '',
    passage: 'copies',
    sources: [],
  },
]

beforeEach(() => history.replaceState(null, ''))

async function open(attrs: object) {
  mockSlidev()
  mockModules({
    '/slides/modules.ts': { courseModules: [{ id: 'gossip', title: 'Gossip', glossary, claims }], sources: {} },
  })
  const page = mount((await import('../../../../slides/theme/pages/Glossary.vue')).default, { attrs })
  await settle()
  return { page, terms: () => page.findAll('dt > :first-child').map((term) => term.text()) }
}

test('the glossary lists the term in the URL first, and all terms alphabetically once the query is cleared', async () => {
  const { page, terms } = await open({ initialSearch: 'ttls' })
  expect(terms()).toEqual(['TTL', 'fanout'])
  await page.get('input').setValue('')
  expect(terms()).toEqual(['fanout', 'TTL'])
})

test('searches synonyms, definitions, and claims, ignoring case and surrounding spaces', async () => {
  const { page, terms } = await open({})
  await page.get('input').setValue(' HOP ')
  expect(terms()).toEqual(['TTL'])
  await page.get('input').setValue('peers')
  expect(terms()).toEqual(['fanout'])
  expect(page.text()).not.toContain('Gossip is free')
  await page.get('input').setValue('duplicates')
  expect(page.text()).toContain(strings.glossary.none)
  expect(page.text()).toContain('Gossip is free')
})

const linksOf = (page): string[] => page.findAll('.entry a').map((link) => link.attributes('href'))

test('links each entry to its section, and an entry without one to nothing', async () => {
  const gossip = { TTL: { path: 'read/gossip/#hops' }, 'Gossip is free': { path: 'read/gossip/#cost' } }
  const { page } = await open({ explanations: { gossip } })
  expect(linksOf(page)).toEqual(['./read/gossip/#hops', './read/gossip/#cost'])
})

test("among the slides, asks the book's search page for each entry's section", async () => {
  const { page } = await open({})
  expect(linksOf(page)).toEqual(['fanout', 'TTL', 'Gossip+is+free'].map((q) => `./read/search/?q=${q}&module=gossip`))
})

test('restores the filter when the reader comes back, and keeps the rest of the history entry', async () => {
  history.replaceState({ position: 3 }, '')
  const { page } = await open({ initialSearch: 'TTL' })
  await page.get('input').setValue('peers')
  page.unmount()
  const { terms } = await open({ initialSearch: 'TTL' })
  expect(terms()).toEqual(['fanout'])
  expect(history.state.position).toBe(3)
})

import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { strings } from '../../../../slides/theme/strings.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { settle } from '../../../ui/support/page.ts'
import { mockSlidev } from '../../../ui/support/slidev.ts'

const glossary = [
  { term: 'TTL', also: ['hop limit'], meaning: 'How far a message travels.' },
  { term: 'fanout', meaning: 'How many peers get a message.' },
]
const claims = [
  { claim: 'Gossip is free', instead: 'It sends duplicates.', verdict: 'wrong', slide: '', section: 7, sources: [] },
]

async function open(attrs: object) {
  mockSlidev()
  mockModules({
    '/slides/modules.ts': { courseModules: [{ id: 'gossip', title: 'Gossip', glossary, claims }], sources: {} },
  })
  const page = mount((await import('../../../../slides/theme/pages/Glossary.vue')).default, { attrs })
  await settle()
  return { page, terms: () => page.findAll('dt > :first-child').map((term) => term.text()) }
}

test('the glossary applies the search query from the URL, and lists all terms alphabetically once the query is cleared', async () => {
  const { page, terms } = await open({ initialSearch: 'TTL' })
  expect(terms()).toEqual(['TTL'])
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

test("links a claim to its own section, even when its slide's number differs", async () => {
  const { page } = await open({ claimSlides: { 'Gossip is free': 9 } })
  expect(page.get('section.entry a').attributes('href')).toBe('./read/gossip/#7')
})

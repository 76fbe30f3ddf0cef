import { mount, RouterLinkStub } from '@vue/test-utils'
import { beforeEach, expect, test } from 'vitest'
import { systems } from '../../../../course/field-guide/index.ts'
import { strings } from '../../../../slides/theme/strings.ts'
import { settle } from '../../../ui/support/page.ts'

beforeEach(() => history.replaceState(null, ''))

async function open(attrs: object) {
  const { default: FieldGuide } = await import('../../../../slides/theme/pages/FieldGuide.vue')
  const page = mount(FieldGuide, { attrs, global: { stubs: { RouterLink: RouterLinkStub } } })
  await settle()
  return page
}

test('the field guide filters its entries by the search query in the URL, and shows a message when nothing matches', async () => {
  const page = await open({ initialSearch: 'napster' })
  expect(page.findAll('h3').map((name) => name.text())).toContain('Napster')
  expect(page.findAll('h3').length).toBeLessThan(systems.length)
  await page.get('input').setValue('no such system')
  expect(page.text()).toContain(strings.systems.none)
})

test('the field guide shows the code sample for every system that has one', async () => {
  const page = await open({})
  for (const { id } of systems.filter(({ code }) => code !== undefined))
    expect(page.get(`[id="${id}"] code`).text(), `the sample of ${id}`).not.toBe('')
})

test('the field guide hides the region markers of a sample that a slide also quotes', async () => {
  expect((await open({})).text()).not.toMatch(/#(?:end)?region/)
})

test("a search for a system's name lists that system first", async () => {
  const page = await open({})
  for (const { name } of systems) {
    await page.get('input').setValue(name)
    expect.soft(page.get('h3').text()).toBe(name)
  }
})

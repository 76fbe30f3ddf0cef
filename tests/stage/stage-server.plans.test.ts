import { expect, onTestFinished, test, vi } from 'vitest'
import { offeredPlansTag, presentationPath } from '../../stage/protocol/presentation.ts'
import { Store } from '../../stage/session/store.ts'
import { openRoom } from './support/room.ts'

async function serve(resumedPlan?: string) {
  const store = vi.fn(() => new Store())
  const page = { version: '1', head: () => '<!-- The talk -->', files: new Map() }
  const room = await openRoom({
    offeredPlans: new Map([['talk', () => ({ shows: 'talk', page, store })]]),
    resumedPlan,
  })
  onTestFinished(() => room.close())
  return {
    store,
    page: async (cookie = room.presenterCookie) => (await fetch(room.url, { headers: { cookie } })).text(),
    present: async (body: string, cookie = room.presenterCookie) =>
      (await fetch(room.url + presentationPath, { method: 'POST', body, headers: { cookie } })).status,
  }
}

test('the presenter switches the audience to an offered plan, and back', async () => {
  const { page, present } = await serve()
  await present('talk')
  expect(await page('')).toContain('The talk')
  await present('')
  expect(await page('')).not.toContain('The talk')
})

test('a resumed plan keeps its session when the presenter opens it again', async () => {
  const { page, present, store } = await serve('talk')
  expect(await page()).toContain('The talk')
  await present('talk')
  expect(store.mock.calls).toEqual([[false]])
})

test('only the presenter can choose, and only among the offered plans', async () => {
  const { page, present } = await serve()
  expect(await page()).toContain(offeredPlansTag)
  expect(await page('')).not.toContain(offeredPlansTag)
  expect(await present('talk', '')).toBe(403)
  expect(await present('other')).toBe(409)
})

import { expect, test, vi } from 'vitest'
import { readLastPlace } from '../../../ui/page/last-place.ts'
import { mountComposable, pass, stopTime } from '../../ui/support/page.ts'

/** Each section takes at least 10 seconds to read. */
const outline = ['a', 'b', 'c'].map((anchor, i) => ({
  anchor,
  title: anchor,
  words: 150,
  replaces: [10 * i + 1],
  aliases: [`old#${anchor}`],
}))

async function openTab(stored: object = {}, hash = '') {
  stopTime()
  location.href = `http://localhost/read/m/${hash}`
  localStorage.setItem('peerlab.read', JSON.stringify(stored))
  vi.resetModules()
  const { countRead, placeIn, progress } = await import('../../../apps/book/progress/progress.ts')
  const { useReadingProgress } = await import('../../../apps/book/chapter/use-reading-progress.ts')
  document.body.innerHTML = outline.map(({ anchor }) => `<section id="${anchor}"></section>`).join('')
  /** Each section is two screens tall. */
  async function stayAt(screens: number, seconds: number): Promise<void> {
    vi.stubGlobal('scrollY', screens * innerHeight)
    for (const [i, section] of [...document.querySelectorAll('section')].entries())
      section.getBoundingClientRect = () => new DOMRect(0, (2 * i - screens) * innerHeight, 1, 2 * innerHeight)
    await pass(1000 * seconds)
  }
  mountComposable(() => useReadingProgress('m', outline))
  const file = await import('../../../apps/book/progress/progress-file.ts')
  const placeOf = (id: string) => placeIn({ id, outline })?.anchor
  return { stayAt, progress, placeOf, countRead: () => countRead({ id: 'm', module: 'm', outline }), ...file }
}

test("scrolling past a chapter's sections moves the bookmark but doesn't count them as read", async () => {
  const { stayAt, progress, countRead } = await openTab()
  for (const screens of [0, 1, 2, 3, 4]) await stayAt(screens, 1)
  expect(countRead()).toBe(0)
  expect(progress.now.at).toEqual({ module: 'm', number: 21, title: 'c', anchor: 'c' })
})

test('a section counts as read once the reader has spent time in it and reached its end', async () => {
  const { stayAt, progress, countRead } = await openTab()
  await stayAt(2, 60)
  expect(countRead()).toBe(0)
  await stayAt(3, 1)
  expect(progress.now.sections).toEqual(['m#b'])
})

test('progress stored by an earlier release still counts, and is left unchanged', async () => {
  const { stayAt, countRead } = await openTab({ read: { m: 5 }, answers: {} })
  expect(countRead()).toBe(1)
  await stayAt(5, 60)
  expect(countRead()).toBe(2)
  expect(JSON.parse(localStorage.getItem('peerlab.read')!)).toMatchObject({ read: { m: 5 } })
})

test.each([
  ['an earlier release', { read: { m: 15 } }, 3],
  ['before a section moved', { sections: ['old#a'] }, 2],
  ['this release', { sections: ['m#a', 'other#b', 7] }, 2],
])('importing a progress file from %s adds to the sections read in this browser', async (_, read, count) => {
  const { importRecord, countRead } = await openTab({ sections: ['m#c'], at: { module: 'm', number: 1, title: 'a' } })
  importRecord(JSON.stringify({ peerlab: 1, read, labs: {} }))
  expect(countRead()).toBe(count)
})

const inOther = { at: { module: 'other', number: 11, title: 'b', anchor: 'b' }, read: {}, answers: {} }

test.each([
  ['a quick scroll through it', '', [0, 2, 4], 5],
  ['a long look at one linked spot', '#b:term', [2], 300],
])('Continue stays in another chapter after %s', async (_, hash, stops, seconds) => {
  const { stayAt, progress } = await openTab(inOther, hash)
  for (const screens of stops) await stayAt(screens, seconds)
  expect(progress.now.at).toEqual(inOther.at)
  expect(readLastPlace()).toBeUndefined()
})

test('a short visit gives the chapter a place of its own', async () => {
  const { stayAt, placeOf } = await openTab(inOther)
  for (const screens of [0, 4]) await stayAt(screens, 2)
  expect([placeOf('m'), placeOf('other')]).toEqual(['c', 'b'])
})

test.each([
  ['an anchor', inOther.at],
  ['only a number', { module: 'other', number: 11, title: 'b' }],
])('reading a chapter moves Continue, and keeps a place that an earlier release stored with %s', async (_, at) => {
  const earlier = { read: { other: 11 }, sections: ['other#a'], revealed: ['p'], answers: { q: 1 } }
  const { stayAt, placeOf } = await openTab({ ...earlier, at }, '#a')
  for (const screens of [0, 2]) await stayAt(screens, 30)
  expect(readLastPlace()?.path).toBe('read/m/#b')
  expect(placeOf('other')).toBe('b')
  expect(JSON.parse(localStorage.getItem('peerlab.read')!)).toMatchObject({
    ...earlier,
    sections: ['other#a', 'm#a'],
    at: { module: 'm' },
  })
})

test.each([
  ['at its top', '', 0, 'b'],
  ['at a term', '#c:term', 4, 'b'],
  ['with Continue, and moving on', '#b', 4, 'c'],
])('the bookmark moves only if the reader goes on from it (opened %s)', async (_, hash, screens, anchor) => {
  const { stayAt, progress } = await openTab({ at: { ...inOther.at, module: 'm' } }, hash)
  await stayAt(screens, 5)
  expect(progress.now.at?.anchor).toBe(anchor)
})

test('importing an older progress file adds places only for the chapters that have none', async () => {
  const { importRecord, placeOf } = await openTab({ ...inOther, visitedAt: 2 })
  importRecord(JSON.stringify({ peerlab: 1, read: { visitedAt: 1, places: { other: 'a', m: 'c' } } }))
  expect([placeOf('m'), placeOf('other')]).toEqual(['c', 'b'])
})

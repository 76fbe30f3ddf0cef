import { expect, test } from 'vitest'
import { readChapter } from '../../../apps/book/build/chapter-files.ts'
import { chapterComponent, chaptersPlugin, componentOf, demosOf } from '../../../apps/book/build/chapters-plugin.ts'
import { readContents } from '../../../apps/book/build/contents.ts'
import { findComponent } from '../../../apps/book/build/find-component.ts'
import { listPages } from '../../../apps/book/build/list-pages.ts'
import { parseChapter } from '../../../apps/book/build/parse-chapter.ts'
import type { Renderer } from '../../../apps/book/build/renderer.ts'
import type { SlideDemo } from '../../../recording/extract-demos.ts'

const parse = (...blocks: string[]) => parseChapter('05-eclipse', ['# Title', ...blocks].join('\n\n'))

test('each demo and comparison gets the still of its own run', async () => {
  const chapter = parse(
    '<Demo scenario="a" />',
    '`<Demo scenario="quoted" />`',
    `<Compare scenario="b" :variants="[{ label: 'x', set: {} }, { label: 'y', set: {} }]" />`,
    '<Demo scenario="c"\n  :seed="2" />',
  )
  const drawn = (await demosOf(chapter)).map(({ specs }) => specs[0]!.scenario)
  const uses = (await componentOf(chapter)).matchAll(/chapterStills\[(\d+)\]/g)
  expect(drawn).toEqual(['a', 'b', 'c'])
  expect(Array.from(uses, ([, index]) => drawn[Number(index)])).toEqual(drawn)
})

test("a chapter's stills are drawn with each demo's own settings", async () => {
  const renderer = { draw: async (demo: SlideDemo) => demo } as unknown as Renderer
  const load = chaptersPlugin(renderer).load as (id: string) => Promise<string>
  for (const { id } of readContents()) {
    const source = await load(`\0virtual:chapter-stills/${id}`)
    const demos = JSON.stringify(await demosOf(readChapter(id)))
    expect(JSON.parse(source.replace('export default', '')), id).toMatchObject(JSON.parse(demos))
  }
})

test("the book's version of a component overrides the one for slides", () => {
  expect(findComponent('slides/05-eclipse', 'MessageSequence')).toMatch(/book.chapter.parts/)
})

test('each chapter has a page with its own title, component, and short description', () => {
  const pages = listPages()
  for (const { id, title } of readContents()) {
    const page = pages.find((each) => each.id === id)!
    expect(page.title).toContain(title)
    expect(page.components).toContain(chapterComponent(id))
    expect(page.description).toMatch(/^.{20,200}$/s)
  }
  expect(new Set(pages.map(({ description }) => description)).size).toBe(pages.length)
})

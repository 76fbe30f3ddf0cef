import MarkdownIt from 'markdown-it'
import { expect, test } from 'vitest'
import { math } from '../../../apps/book/build/math.ts'

test("the book renders each term of a slide's formula in that term's tone", () => {
  const html = new MarkdownIt().use(math).render(String.raw`$$\term{1}{bad}{f}^{\term{2}{good}{8}}$$`)
  expect(Array.from(html.matchAll(/mathcolor="(\w+)"/g), ([, color]) => color)).toEqual(['tonebad', 'tonegood'])
})

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from '@slidev/parser'
import { slidesPage } from '../build/page-script/urls.ts'

export interface DeckPage {
  /** The module's id, and the page's folder. */
  readonly id: string
  readonly title: string
  readonly description: string
  /** The number of its first slide in the whole course. */
  readonly slide: number
}

/**
 * The site's first page: that of `read/`, a folder higher. An address with a slide or another page of the slides behind a #
 * leads there.
 */
export function firstPage(page: string): string {
  const script = `
      const lead = () => {
        const { search, hash, href } = location
        if (hash.startsWith('#/')) location.replace(new URL('${slidesPage}' + search + hash, href))
      }
      lead()
      addEventListener('hashchange', lead)
    `
  return page.replace('<head>', () => `<head>\n    <script>${script}</script>\n    <base href="read/" />`)
}

/**
 * A deck is a part of the one page of the course. What others are told of it needs a page of its own, which leads
 * there.
 */
export async function deckPages(slides: string): Promise<readonly DeckPage[]> {
  const read = async (file: string) => (await parse(readFileSync(join(slides, file), 'utf8'), file)).slides
  const pages: DeckPage[] = []
  let slide = 1
  for (const { frontmatter } of await read('course.md')) {
    const source = frontmatter['src'] as string | undefined
    const deck = source === undefined ? undefined : await read(source)
    const { module: id, info: description } = (deck?.[0]?.frontmatter ?? {}) as { module?: string; info: string }
    if (id !== undefined) pages.push({ id, title: deck![0]!.title!, description, slide })
    slide += deck?.length ?? 1
  }
  return pages
}

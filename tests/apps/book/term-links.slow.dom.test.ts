/** Follows the links for every glossary entry into the chapters' markup. */
import { describe, expect, test, vi } from 'vitest'
import { chapterFiles, readChapter } from '../../../apps/book/build/chapter-files.ts'
import { chapterTemplate } from '../../../apps/book/build/chapter-template.ts'
import { findExplanations, searchEntriesOf } from '../../../apps/book/build/explanations.ts'
import { createSearch } from '../../../apps/book/search-index.ts'
import { findTarget } from '../../../apps/book/term-links.ts'
import { courseModules } from '../../../slides/modules.ts'
import { mentions, nameKey } from '../../../slides/term-names.ts'

// The highlighter's WebAssembly doesn't load in the test's DOM.
vi.mock('../../../apps/book/manual/markdown.ts', () => ({ highlight: () => '<pre ></pre>' }))

const chapters = await Promise.all(
  chapterFiles().map(async ({ id, module }) => {
    const chapter = readChapter(id)
    const html = (await chapterTemplate(chapter))
      .replace(/<ChapterSection anchor=/g, '<section id=')
      .replaceAll('</ChapterSection>', '</section>')
      // A component may hide its contents or load them late, so a link can't lead into one.
      .replace(/<[A-Z]\w+(?:[^>"]|"[^"]*")*\/>/g, '')
      .replace(/<([A-Z]\w+)[^]*?<\/\1>/g, '')
    return { id, module, html, sections: searchEntriesOf(chapter, id) }
  }),
)

const terms = courseModules.flatMap((module) => {
  const own = chapters.filter((chapter) => chapter.module === module.id).flatMap(({ sections }) => sections)
  const explanations = findExplanations(module, own)
  return module.glossary.map(({ term, also = [], meaning }) => ({
    name: term,
    about: 'Glossary',
    path: `glossary/?search=${term}`,
    text: meaning,
    defines: [term, ...also],
    explainedAt: explanations.get(term)!.path,
  }))
})
const search = createSearch([...terms, ...chapters.flatMap(({ sections }) => sections)])
const searches = terms.flatMap((entry) => entry.defines.map((name) => ({ entry, name, hits: search(name) })))

test('a search for any name of a term lists its entry first, and then the link that the entry has', () => {
  expect(searches.map(({ hits }) => hits.slice(0, 2).map(({ path }) => path))).toEqual(
    searches.map(({ entry }) => [entry.path, entry.explainedAt]),
  )
})

/** Returns a link's target, and restores the text for the next link, as a page load would. */
function follow(fragment: string): Element {
  const target = findTarget(fragment)!
  const parent = target.parentElement!
  if (target.matches('mark')) target.replaceWith(target.textContent)
  parent.normalize()
  return target
}

describe.each(chapters)('in $id', ({ id, html }) => {
  const prefix = `read/${id}/#`
  const isName = (element: Element | null, names: readonly string[]): boolean =>
    names.map(nameKey).includes(nameKey(element?.textContent ?? ''))
  const startsName = (element: Element, names: readonly string[]): boolean =>
    element.matches('strong, mark') && names.some((name) => nameKey(name).startsWith(nameKey(element.textContent)))

  test('each glossary link leads to its term, even without JavaScript', () => {
    document.body.innerHTML = html
    const missed = terms
      .filter(({ explainedAt }) => explainedAt.startsWith(prefix))
      .filter(({ explainedAt, defines }) => !isName(document.getElementById(explainedAt.slice(prefix.length)), defines))
    expect(missed.map(({ explainedAt }) => explainedAt)).toEqual([])
  })

  test('each search result that mentions a term leads to the term', () => {
    document.body.innerHTML = html
    const missed = searches.flatMap(({ entry, name, hits }) =>
      hits
        .filter(
          ({ path, text }) => path.startsWith(prefix) && text.split('. ').some((sentence) => mentions(sentence, name)),
        )
        .filter(({ path }) => !startsName(follow(path.slice(prefix.length)), entry.defines))
        .map(({ path }) => `${name}: ${path}`),
    )
    expect(missed).toEqual([])
  })
})

test('a link to a term that the text no longer has leads to its heading', () => {
  document.body.innerHTML =
    '<section id="votes"><h2>Votes</h2><p>Count them.</p><h3>Ties</h3><p>A quorum.</p></section>'
  expect(findTarget('votes:quorum')?.id).toBe('votes')
})

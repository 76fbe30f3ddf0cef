/** Finds the sections that explain the glossary's entries. No entry names its section, so no link can go stale. */
import type { CourseModule, Term } from '../../../slides/course-module.ts'
import { mentions, nameKey } from '../../../slides/term-names.ts'
import type { SearchEntry } from '../search-entries.ts'
import { termLink } from '../term-links.ts'
import { anchorOf, boldPhrases, type Chapter } from './parse-chapter.ts'

/** Returns an entry for the text under each heading and subheading. */
export function searchEntriesOf({ id, sections }: Chapter, about: string): SearchEntry[] {
  const blocks = sections.flatMap(({ heading, blocks }) => [heading, ...blocks])
  const starts = blocks.flatMap(({ tag }, i) => (['h1', 'h2', 'h3'].includes(tag) ? [i] : []))
  return starts.map((start, i) => {
    const name = blocks[start]!.text
    const body = blocks.slice(start + 1, starts[i + 1])
    const text = body.flatMap((block) => block.text || []).join(' ')
    const defines = body.flatMap(boldPhrases).map(({ phrase }) => phrase)
    return { name, about, path: `read/${id}/#${anchorOf(name)}`, text, defines }
  })
}

/**
 * Maps a module's terms and claims to the sections of its chapters that explain them, with the path of the term itself
 * where it's bold. It omits any that no section mentions, and throws if a claim's passage isn't there.
 */
export function findExplanations(
  { glossary, claims }: Pick<CourseModule, 'glossary' | 'claims'>,
  sections: readonly SearchEntry[],
): Map<string, SearchEntry> {
  const explanations = new Map<string, SearchEntry>()
  for (const entry of glossary) {
    const section = findDefinition(entry, sections) ?? findMention(entry.term, sections)
    if (section !== undefined) explanations.set(entry.term, section)
  }
  for (const { claim, passage } of claims) {
    if (passage === undefined) continue
    const section = findMention(passage, sections)
    if (section === undefined)
      throw new Error(`No section says "${passage}". Restore it, or update the passage of this claim: ${claim}`)
    explanations.set(claim, section)
  }
  return explanations
}

/** A chapter defines a term where it first puts it in bold. A synonym counts only if the term itself is never bold. */
export function findDefinition({ term, also = [] }: Term, sections: readonly SearchEntry[]): SearchEntry | undefined {
  for (const name of [term, ...also]) {
    const section = sections.find(({ defines }) => defines?.map(nameKey).includes(nameKey(name)))
    if (section !== undefined) return { ...section, path: termLink(section.path, name) }
  }
  return undefined
}

function findMention(phrase: string, sections: readonly SearchEntry[]): SearchEntry | undefined {
  return sections.find(({ name, text }) => mentions(`${name} ${text}`, phrase))
}

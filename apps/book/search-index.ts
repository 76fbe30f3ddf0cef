import { groupBy } from '@peerlab/engine'
import MiniSearch, { type SearchOptions } from 'minisearch'
import { findName, nameKey } from '../../slides/term-names.ts'
import type { SearchEntry } from './search-entries.ts'
import { termLink, withoutTerm } from './term-links.ts'

export interface SearchHit extends SearchEntry {
  /** The part of the text around the first matching word. */
  readonly excerpt: string
  /** True if the entry matches only after correcting a typo. */
  readonly isGuess: boolean
}

/** People type questions, and these words say nothing about the topic. */
const fillerWords = new Set(
  'a an and are can do does for how i in is it of on or the to what when where which who why work works'.split(' '),
)

/** The defaults favor short texts so much that a reading list beats the section that explains the topic. */
const bm25 = { k: 2, b: 0.2, d: 0.2 }

/** A shorter query is the start of too many terms to guess which one the reader means. */
const minPrefixLength = 4

const maxResults = 40
const excerptLength = 180

/** Indexes the entries, and returns a function that searches them. Definitions come first, and then the best matches. */
export function createSearch(entries: readonly SearchEntry[]): (query: string) => SearchHit[] {
  const index = new MiniSearch({
    fields: ['name', 'about', 'text'],
    searchOptions: { boost: { name: 3, about: 2 }, combineWith: 'AND', prefix: true, bm25 },
  })
  index.addAll(entries.map((entry, id) => ({ ...entry, id })))
  // We guess at typos only in words that match nothing. Swapping two letters counts as two edits.
  const fuzzy: SearchOptions['fuzzy'] = (word) =>
    word.length > 3 && index.search(word).length === 0 && (word.length > 5 ? 2 : 1)
  return (query) => {
    const results = index.search(withoutFiller(query), { fuzzy })
    const byPage = groupBy(results, ({ id }) => pageOf(entries[id as number]!))
    const hits = results.map(({ id, score, terms, queryTerms }) => {
      const entry = entries[id as number]!
      const onPage = byPage.get(pageOf(entry))!
      // A chapter that keeps returning to a word is about it, so its best section gets the score of them all.
      const rank = onPage[0]!.id === id ? onPage.reduce((sum, each) => sum + each.score, 0) : score
      const isGuess = queryTerms.some((word) => !terms.some((term) => term.startsWith(word)))
      return { ...entry, rank, isGuess, excerpt: excerptOf(entry.text, terms) }
    })
    const definitions = findDefinitions(entries, query)
    const others = hits.filter((hit) => !definitions.some(({ path }) => path === hit.path))
    const best = [...definitions, ...others.sort((a, b) => b.rank - a.rank)].slice(0, maxResults)
    const terms = definitions.filter(({ explainedAt }) => explainedAt !== undefined)
    const names = [...terms.flatMap(({ defines = [] }) => defines), query]
    return best.map((hit) => ({ ...hit, path: pathToName(hit, names) }))
  }
}

/** Leads a result in a chapter to one of the names, and prefers one that the section defines. */
function pathToName({ path, text, defines }: SearchEntry, names: readonly string[]): string {
  if (defines === undefined || !path.startsWith('read/')) return path
  const name =
    names.find((each) => defines.map(nameKey).includes(nameKey(each))) ??
    names.find((each) => findName(text, nameKey(each)) !== undefined)
  return name === undefined ? path : termLink(path, name)
}

/** Returns the glossary entry that the query names, then its section, and then any other section that defines it. */
function findDefinitions(entries: readonly SearchEntry[], query: string): SearchHit[] {
  const words = query.toLowerCase().split(/\s+/)
  // In "what is proof of work", only the first filler words aren't part of the term.
  const subject = words.slice(words.findIndex((word) => !fillerWords.has(word))).join(' ')
  const defining = (isMatch: (key: string) => boolean): SearchEntry[] =>
    entries.filter(({ defines }) => defines?.map(nameKey).some(isMatch))
  const prefix = nameKey(subject)
  const candidates = [
    ...[query, subject, withoutFiller(query)].map(nameKey).map((name) => defining((key) => key === name)),
    defining((key) => prefix.length >= minPrefixLength && key.startsWith(prefix))
      .filter(({ explainedAt }) => explainedAt !== undefined)
      .slice(0, 1),
  ]
  const found = candidates.find(({ length }) => length > 0) ?? []
  const withSections = found.flatMap((entry) => [
    entry,
    ...entries.filter(({ path }) => path === withoutTerm(entry.explainedAt ?? '')),
  ])
  const names = found.flatMap(({ defines = [] }) => defines.map((name) => name.toLowerCase()))
  return [...new Set(withSections)].map((entry) => ({
    ...entry,
    isGuess: false,
    excerpt: entry.explainedAt === undefined ? excerptOf(entry.text, [subject, ...names]) : entry.text,
  }))
}

function pageOf({ path }: SearchEntry): string {
  return path.startsWith('read/') ? path.replace(/#.*/, '') : path
}

/** A query that isn't a question, such as "proof of work", keeps all of its words. */
function withoutFiller(query: string): string {
  const words = query.toLowerCase().match(/[^\s?]+/g) ?? []
  if (!fillerWords.has(words[0] ?? '')) return query
  return words.filter((word) => !fillerWords.has(word)).join(' ') || query
}

function excerptOf(text: string, words: readonly string[]): string {
  const wordStarts = ` ${text.toLowerCase().replace(/[(“]/g, ' ')}`
  const at = words.map((word) => wordStarts.indexOf(` ${word}`)).find((index) => index >= 0) ?? 0
  const from = at < 80 ? 0 : text.indexOf(' ', at - 80) + 1
  const to = from + excerptLength
  return `${from > 0 ? '… ' : ''}${text.slice(from, to)}${to < text.length ? ' …' : ''}`
}

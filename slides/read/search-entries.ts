/// <reference types="vite/client" />
import { scenarios } from '@peerlab/engine'
import { entries as sections } from 'virtual:search'
import { systems } from '../../course/field-guide/index.ts'
import { courseModules } from '../modules.ts'
import { sitePages } from '../theme/site-menu.ts'
import { siteAddress } from './addresses.ts'

/** Something that can be found. */
export interface SearchEntry {
  readonly name: string
  /** Where it is from: a module, or a page of the site. */
  readonly about: string
  /** From the site's root on. */
  readonly path: string
  readonly text: string
}

interface Manifest {
  readonly id: string
  readonly title: string
  readonly tasks: readonly { readonly title: string }[]
}

const manifests = import.meta.glob<Manifest>('../../labs/*/manifest.json', { import: 'default', eager: true })
const named = (id: (typeof sitePages)[number]['id']): string => sitePages.find((page) => page.id === id)!.name

/** All that the site has, the words of the glossary first. */
const entries: readonly SearchEntry[] = [
  ...courseModules.flatMap(({ glossary }) =>
    glossary.map(({ term, also = [], meaning }) => ({
      name: [term, ...also].join(', '),
      about: named('glossary'),
      path: `glossary/?search=${encodeURIComponent(term)}`,
      text: meaning,
    })),
  ),
  ...sections,
  ...systems.map(({ name, finds, moves, center, taught }) => ({
    name,
    about: named('systems'),
    path: `systems/?search=${encodeURIComponent(name)}`,
    text: [finds, moves, center, taught].join(' '),
  })),
  ...Object.values(manifests).map(({ id, title, tasks }) => ({
    name: title,
    about: named('practice'),
    path: `practice/#${id}`,
    text: tasks.map((task) => task.title).join('. '),
  })),
  ...scenarios.map(({ id, title }) => ({
    name: title,
    about: named('playground'),
    path: `#/playground/${id}`,
    text: id,
  })),
]

/** The manual is built after the book, so its sections are in a file of their own. Rejects if that can't be loaded. */
export async function loadManualEntries(): Promise<readonly SearchEntry[]> {
  const response = await fetch(siteAddress('read/manual/search.json'))
  return (await response.json()) as readonly SearchEntry[]
}

/** More are not read. */
const most = 40

/**
 * Returns the entries that contain all of the words, with matches in the name first.
 *
 * @param isManualFirst puts the manual's entries before the course's, for a search that started in the manual
 */
export function find(wanted: string, manual: readonly SearchEntry[], isManualFirst = false): readonly SearchEntry[] {
  const words = wanted.toLowerCase().split(/\s+/).filter(Boolean)
  if (words.length === 0) return []
  const has = (text: string): boolean => words.every((word) => text.toLowerCase().includes(word))
  const sources = [entries, manual].map((source) => {
    const inName = source.filter(({ name }) => has(name))
    const inText = source.filter((entry) => !inName.includes(entry) && has(`${entry.name} ${entry.text}`))
    // Each source has its own limit, so that a word that's common in the course can't crowd out the manual.
    return [...inName, ...inText].slice(0, most)
  })
  if (isManualFirst) return sources.toReversed().flat()
  return sources.flat().toSorted((a, b) => Number(has(b.name)) - Number(has(a.name)))
}

/** The piece of a text around the first of the words. */
export function excerpt(text: string, wanted: string): string {
  const [word = ''] = wanted.toLowerCase().trim().split(/\s+/)
  const at = Math.max(0, text.toLowerCase().indexOf(word))
  const from = at < 80 ? 0 : text.indexOf(' ', at - 80) + 1
  const piece = text.slice(from, from + 180)
  return `${from > 0 ? '… ' : ''}${piece}${from + 180 < text.length ? ' …' : ''}`
}

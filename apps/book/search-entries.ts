/// <reference types="vite/client" />
import { scenarios } from '@peerlab/engine'
import { explanations } from 'virtual:explanations'
import { entries as sections } from 'virtual:search'
import { systems } from '../../course/field-guide/index.ts'
import '../../course/modules/module-scenarios.ts'
import { courseModules } from '../../slides/modules.ts'
import { sitePages } from '../../ui/page/site-menu.ts'
import { siteAddress } from './addresses.ts'

/** One item in the search index. */
export interface SearchEntry {
  readonly name: string
  /** The module or site page that the item belongs to. */
  readonly about: string
  /** Relative to the site root. */
  readonly path: string
  readonly text: string
  /** A glossary entry's names, or the phrases that a section has in bold. */
  readonly defines?: readonly string[]
  /** The path of a glossary entry's definition in a chapter. */
  readonly explainedAt?: string | undefined
}

interface Manifest {
  readonly id: string
  readonly title: string
  readonly tasks: readonly { readonly title: string }[]
}

const manifests = import.meta.glob<Manifest>('../../labs/*/manifest.json', { import: 'default', eager: true })
const pageName = (id: (typeof sitePages)[number]['id']): string => sitePages.find((page) => page.id === id)!.name

/** The search entries for everything except the manual. */
export const courseEntries: readonly SearchEntry[] = [
  ...courseModules.flatMap(({ id, glossary }) =>
    glossary.map(({ term, also = [], meaning }) => ({
      name: [term, ...also].join(', '),
      about: pageName('glossary'),
      path: `glossary/?search=${encodeURIComponent(term)}`,
      text: meaning,
      defines: [term, ...also],
      explainedAt: explanations[id]?.[term]?.path,
    })),
  ),
  ...sections,
  ...systems.map(({ name, finds, moves, center, taught }) => ({
    name,
    about: pageName('systems'),
    path: `systems/?search=${encodeURIComponent(name)}`,
    text: [finds, moves, center, taught].join(' '),
  })),
  ...Object.values(manifests).map(({ id, title, tasks }) => ({
    name: title,
    about: pageName('practice'),
    path: `practice/#${id}`,
    text: tasks.map((task) => task.title).join('. '),
  })),
  ...scenarios.map(({ id, title }) => ({
    name: title,
    about: pageName('playground'),
    path: `#/playground/${id}`,
    text: id,
  })),
]

/** The manual is built after the book, so it has a separate index. Rejects if that index can't be loaded. */
export async function loadManualEntries(): Promise<readonly SearchEntry[]> {
  const response = await fetch(siteAddress('read/manual/search.json'))
  return (await response.json()) as readonly SearchEntry[]
}

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { SearchEntry } from '../search-entries.ts'
import { strings } from '../strings.ts'
import { articleHtml, indexHtml } from './layout.ts'
import type { Manual } from './read-manual.ts'

/**
 * Returns the contents of the site's `read/manual/` directory, keyed by path.
 *
 * @param styleSheet the path of the built style sheet within that directory
 */
export function manualFiles(
  root: string,
  manual: Manual,
  styleSheet: string,
): ReadonlyMap<string, string | Uint8Array> {
  const files = new Map<string, string | Uint8Array>()
  files.set('index.html', indexHtml(manual, styleSheet))
  files.set('search.json', JSON.stringify(searchEntries(manual)))
  for (const page of manual.pages) files.set(`${page.path}index.html`, articleHtml(page, manual, styleSheet))
  for (const image of manual.images) files.set(`images/${image}`, readFileSync(join(root, image)))
  return files
}

function searchEntries({ groups }: Manual): readonly SearchEntry[] {
  const pages = new Set(groups.flatMap(({ entries }) => entries.map(({ page }) => page)))
  return [...pages].flatMap(({ title, path, sections }) =>
    sections.map(({ level, anchor, heading, text }) => ({
      name: heading,
      about: level === 1 ? strings.manual.name : `${strings.manual.name}: ${title}`,
      path: `read/manual/${path}${level === 1 ? '' : `#${anchor}`}`,
      text,
    })),
  )
}

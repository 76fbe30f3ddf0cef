import { copyFileSync, existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { withHead } from '../../../shared/page-head.ts'
import { redirectPage } from '../build/redirect-page.ts'
import { addedModules } from '../../shared/course-contents.ts'
import { projectRoot } from '../../shared/project.ts'
import { deckPages } from './deck-pages.ts'

/** Adds a page to share for each deck, with the metadata for link previews. */
export function addCoursePages(site: string): void {
  copyDirectory(join(import.meta.dirname, 'previews'), join(site, 'previews'))
  copyFileSync(join(projectRoot, 'tools', 'typedoc', 'icon.svg'), join(site, 'icon.svg'))
  for (const page of deckPages(join(projectRoot, 'slides'))) {
    // Link previews are screenshots in this repository, so only the built-in decks have them.
    if (addedModules().some(({ id }) => id === page.id)) continue
    const image = existsSync(join(site, 'previews', `${page.id}.jpg`)) ? page.id : 'course'
    const html = redirectPage(page.slide, 'Open the slides')
    writeFileSync(join(site, page.id, 'index.html'), withHead(html, { ...page, imageUrl: `../previews/${image}.jpg` }))
  }
}

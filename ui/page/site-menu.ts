import { escapeMarkup } from '../../shared/escape-markup.ts'

/** The entries in the site's navigation menu. Paths are relative to the site root. */
export const sitePages = [
  { id: 'start', path: '', name: 'Peerlab', group: 'main' },
  { id: 'slides', path: '#/decks', name: 'Slides', group: 'main' },
  { id: 'read', path: 'read/', name: 'Book', group: 'main' },
  { id: 'practice', path: 'practice/', name: 'Labs', group: 'main' },
  { id: 'playground', path: 'playground/', name: 'Playground', group: 'main' },
  { id: 'progress', path: 'read/progress/', name: 'My progress', group: 'tools' },
  { id: 'search', path: 'read/search/', name: 'Search', group: 'tools' },
  { id: 'glossary', path: 'glossary/', name: 'Glossary', group: 'more' },
  { id: 'systems', path: 'systems/', name: 'Field guide', group: 'more' },
  { id: 'manual', path: 'read/manual/', name: 'Manual', group: 'more' },
] as const

export type SitePage = (typeof sitePages)[number]['id']

export const siteMenuLabel = 'Site'

/** The book's overview, which the start page links to. */
export const essayId = 'how-p2p-works'

/**
 * Returns the contents of the menu's `nav` element. It's plain HTML because the manual's pages don't run Vue.
 *
 * @param root the URL of the site's root, such as `../`
 */
export function siteMenuHtml(root: string, here: SitePage): string {
  const links = (group: (typeof sitePages)[number]['group']): string =>
    sitePages
      .filter((page) => page.group === group)
      .map(
        ({ id, path, name }) =>
          `<a href="${escapeMarkup(root + path)}"${id === here ? ' aria-current="page"' : ''}>${name}</a>`,
      )
      .join('')
  const more = `<details><summary>More</summary><div>${links('more')}</div></details>`
  return `<div>${links('main')}</div><div>${links('tools')}${more}</div>`
}

/** Adds what only a site's publisher knows: its URL and its repository. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import { UsageError } from '../../shared/failure.ts'
import { listFiles } from './site-record.ts'

export interface PublicUrls {
  /** The site's URL, which link previews and the sitemap need. */
  readonly address?: string | undefined
  /** The URL that the footer links to for the source. */
  readonly repository?: string | undefined
}

/** Normalizes the URLs. Throws a `UsageError` if one can't be published. */
export function checkPublicUrls({ address, repository }: PublicUrls): PublicUrls {
  const site = parseUrl('--site-url', address)
  if (site !== undefined && /[?#]/.test(site))
    throw new UsageError(`Invalid URL "${address}" for --site-url.`, 'Remove its query string and fragment.')
  return { address: site?.replace(/\/?$/, '/'), repository: parseUrl('--repository', repository) }
}

export function addPublicUrls(siteDir: string, { address, repository }: PublicUrls): void {
  const pages = listFiles(siteDir).filter((path) => /(?:^|\/)index\.html$|^slides\.html$/.test(path))
  if (repository !== undefined) {
    const link = ` <a href="${escapeMarkup(repository)}">View the source</a>`
    for (const path of pages)
      editFile(join(siteDir, path), (html) =>
        html.replace(/<footer class="site-footer">.*?(?=<\/footer>)/s, (start) => start + link),
      )
  }
  if (address === undefined) return
  for (const path of pages) editFile(join(siteDir, path), (html) => withAbsoluteUrls(html, path, address))
  editFile(join(siteDir, '404.html'), (html) =>
    html.replace('<base href="/"', () => `<base href="${escapeMarkup(new URL(address).pathname)}"`),
  )
  const listed = pages.filter((path) => /^(?:glossary|systems|practice|read)\/(?!(?:search|progress)\/)/.test(path))
  writeFileSync(
    join(siteDir, 'sitemap.xml'),
    sitemapOf(['index.html', ...listed].map((path) => canonicalUrl(path, address))),
  )
}

export function editFile(file: string, transform: (text: string) => string): void {
  writeFileSync(file, transform(readFileSync(file, 'utf8')))
}

function parseUrl(flag: string, value: string | undefined): string | undefined {
  if (value === undefined) return undefined
  const url = /^https?:\/\//.test(value) ? URL.parse(value) : null
  if (url === null)
    throw new UsageError(
      `Invalid URL "${value}" for ${flag}.`,
      `Use an HTTP or HTTPS URL, such as ${flag} https://example.org/peerlab/`,
    )
  if (url.username !== '' || url.password !== '')
    throw new UsageError(`The URL for ${flag} contains credentials.`, 'Remove them, because the site would show them.')
  return url.href
}

function canonicalUrl(path: string, address: string): string {
  return address + encodeURI(path.replace(/index\.html$/, ''))
}

function withAbsoluteUrls(html: string, path: string, address: string): string {
  const url = escapeMarkup(canonicalUrl(path, address))
  const base = new URL(path === 'index.html' ? 'read/' : path, address)
  return html.replace(/<meta property="og:image" content="(\.[^"]*)">/, (_, image: string) =>
    [
      `<meta property="og:image" content="${escapeMarkup(new URL(image, base).href)}">`,
      `<meta property="og:url" content="${url}">`,
      `<link rel="canonical" href="${url}">`,
    ].join('\n'),
  )
}

function sitemapOf(urls: readonly string[]): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">',
    ...urls.toSorted().map((url) => `  <url><loc>${escapeMarkup(url)}</loc></url>`),
    '</urlset>\n',
  ].join('\n')
}

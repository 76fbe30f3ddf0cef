/**
 * The manual's pages are static HTML, so they need no framework, and a link to a heading works without waiting for a
 * script.
 */
import { siteImage, withHead } from '../../../shared/page-head.ts'
import { siteMenuHtml, siteMenuLabel } from '../../../ui/page/site-menu.ts'
import { footerHtml } from '../footer.ts'
import { framedLinksScript } from '../framed-links.ts'
import { strings } from '../strings.ts'
import { upFrom } from './links.ts'
import { escapeHtml } from './markdown.ts'
import type { Group, Manual, Page } from './read-manual.ts'

const icon = `data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Ccircle cx='8' cy='8' r='7' fill='%230062b8'/%3E%3C/svg%3E`

/** The presentation server also serves a page when the URL has no trailing slash, which would break relative links. */
const headScript = `if (!/(\\/|\\.html)$/.test(location.pathname)) location.pathname += '/'`

/** When the lists are laid out as sidebars, expands the table of contents and scrolls to the current page. */
const sidebarScript = `{
const contents = document.querySelector('.contents details')
if (contents) contents.open = getComputedStyle(contents.parentNode).position === 'sticky'
const current = document.querySelector('.pages [aria-current]')
if (current) current.closest('.pages').scrollTop = current.offsetTop - innerHeight * 0.75
}`

/** @param styleSheet relative to the manual */
export function articleHtml(page: Page, { groups }: Manual, styleSheet: string): string {
  const body = `<div class="manual">
${contents(page)}
<main>${page.html}</main>
${pageList(groups, page)}
</div>
<script>${sidebarScript}</script>`
  return documentHtml({ ...page, title: `${page.title} | ${strings.manual.title}` }, body, styleSheet)
}

/** @param styleSheet relative to the manual */
export function indexHtml({ groups, pages }: Manual, styleSheet: string): string {
  const { title, intro, quickStart, absent } = strings.manual
  const readme = pages.find(({ file }) => file === 'README.md')
  const sections = groups.map(({ name, entries }) => {
    const items = entries.map(
      ({ label, page }) => `<li>${link(page.path, label)}<p>${escapeHtml(firstSentence(page.summary))}</p></li>`,
    )
    return `<section><h2>${escapeHtml(name)}</h2><ul>${items.join('')}</ul></section>`
  })
  const lead = `<p>${intro} ${readme === undefined ? '' : link(readme.path, quickStart)}</p>${searchForm('')}`
  const body = `<main class="manual-index"><h1>${title}</h1>
${groups.length === 0 ? `<p>${absent}</p>` : lead}
${sections.join('\n')}</main>`
  return documentHtml({ path: '', title, summary: intro }, body, styleSheet)
}

function documentHtml(page: Pick<Page, 'path' | 'title' | 'summary'>, body: string, styleSheet: string): string {
  const manual = upFrom(page.path)
  const menu = siteMenuHtml(`${manual}../../`, 'manual')
  const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title></title>
<link rel="icon" href="${icon}">
<script>${headScript}</script>
${framedLinksScript}
<link rel="stylesheet" href="${manual}${styleSheet}">
</head>
<body>
<nav class="site-menu" aria-label="${siteMenuLabel}">${menu}</nav>
${body}
${footerHtml}
</body>
</html>
`
  const description = firstSentence(page.summary)
  return withHead(html, { title: page.title, description, imageUrl: `${manual}../../${siteImage}` })
}

function pageList(groups: readonly Group[], current: Page): string {
  const manual = upFrom(current.path)
  const lists = groups.map(({ name, entries }) => {
    const items = entries.map(({ label, page }) => `<li>${link(manual + page.path, label, page === current)}</li>`)
    return `<h2>${escapeHtml(name)}</h2><ul>${items.join('')}</ul>`
  })
  return `<nav class="pages" aria-label="${strings.manual.title}">${searchForm(current.path)}${lists.join('')}</nav>`
}

function contents({ sections }: Page): string {
  const headings = sections.filter(({ level }) => level === 2 || level === 3)
  // Omit subheadings that repeat throughout a reference page, such as "Examples", because they'd crowd out the more
  // useful headings.
  const items = headings
    .filter(({ level, heading }) => level === 2 || headings.filter((other) => other.heading === heading).length === 1)
    .map(({ level, anchor, heading }) => `<li class="level-${level}">${link(`#${anchor}`, heading)}</li>`)
  if (items.length < 2) return ''
  const list = `<details><summary>${strings.contents}</summary><ul>${items.join('')}</ul></details>`
  return `<nav class="contents" aria-label="${strings.contents}">${list}</nav>`
}

function searchForm(from: string): string {
  const { title } = strings.search
  const input = `<input type="search" name="q" placeholder="${title}" aria-label="${title}">`
  return `<form role="search" action="${upFrom(from)}../search/">${input}<input type="hidden" name="from" value="manual"></form>`
}

function link(href: string, text: string, isCurrent = false): string {
  return `<a href="${escapeHtml(encodeURI(href))}"${isCurrent ? ' aria-current="page"' : ''}>${escapeHtml(text)}</a>`
}

function firstSentence(text: string): string {
  return text.split(/(?<=\.) (?=[A-Z])/)[0]!
}

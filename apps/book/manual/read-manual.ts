import { existsSync, globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { messageBoard } from '../../../course/labs/message-board.ts'
import { contentsFile, pagePath, resolveLink, upFrom, type Target } from './links.ts'
import { escapeHtml, readLinkTable, unescapeHtml, type Rendered } from './markdown.ts'
import { renderFile } from './render-file.ts'

export interface Page extends Rendered {
  /** The source file's path, relative to the repository root. */
  readonly file: string
  /** The page's path relative to the manual's root, with a trailing slash. */
  readonly path: string
  readonly title: string
}

export interface Group {
  readonly name: string
  readonly entries: readonly { readonly label: string; readonly page: Page }[]
}

export interface Manual {
  /**
   * The pages in `docs/`, the README, and every file reachable from them. Their links are rewritten for the website.
   */
  readonly pages: readonly Page[]
  /** The table of contents. It's empty in a student repository, which has no `docs/`. */
  readonly groups: readonly Group[]
  /**
   * The paths of the images. Each image has the same relative path in the repository and in the manual's `images/`
   * directory.
   */
  readonly images: ReadonlySet<string>
  /** One message per broken link. Pages show those links as plain text, so a typo can't block a build. */
  readonly brokenLinks: readonly string[]
}

/** Code blocks are already escaped at this point, so this matches only real tags. */
const linkTags = /<(a|img|source)\b([^>]*?)\s(href|src|srcset)=(["'])(.*?)\4/g

/** Reads the manual from the repository at `root`. */
export async function readManual(root: string): Promise<Manual> {
  const docs = globSync('*.md', { cwd: join(root, 'docs') }).map((name) => `docs/${name}`)
  const hasReadme = docs.length > 0 && existsSync(join(root, 'README.md'))
  // The book and the labs link to this page, even in a student repository.
  const project = [`${messageBoard.dir}/README.md`].filter((file) => existsSync(join(root, file)))
  const rendered = await renderReachable(root, [...docs.sort(), ...(hasReadme ? ['README.md'] : []), ...project])
  const images = new Set<string>()
  const brokenLinks: string[] = []

  const pages = Array.from(rendered, ([file, page]): Page => {
    const path = pagePath(file)
    const html = page.html.replace(linkTags, (original, tag: string, rest: string, name: string, _, value: string) => {
      const href = unescapeHtml(value)
      const target = resolveLink(root, file, href)
      const problem = findProblem(target, tag !== 'a', rendered)
      if (problem !== undefined) {
        brokenLinks.push(`${file} links to ${href}, but ${problem}.`)
        return `<${tag}${rest}`
      }
      if (target.kind === 'image') images.add(target.file)
      const url = urlOf(target, path)
      // Browsers would otherwise request the image before the site's page script has added a missing trailing slash.
      const loading = tag === 'img' ? ' loading="lazy"' : ''
      return url === undefined ? original : `<${tag}${rest}${loading} ${name}="${escapeHtml(encodeURI(url))}"`
    })
    return { ...page, html, file, path, title: page.sections[0]?.heading ?? file }
  }).filter(({ file }) => file !== contentsFile)
  return { pages, groups: groupPages(root, pages, docs), images, brokenLinks }
}

async function renderReachable(root: string, start: readonly string[]): Promise<ReadonlyMap<string, Rendered>> {
  const rendered = new Map<string, Rendered>()
  const queue = new Set(start)
  // The loop also visits the files that are added to the queue while it runs.
  for (const file of queue) {
    const page = await renderFile(root, file)
    rendered.set(file, page)
    for (const match of page.html.matchAll(linkTags)) {
      const target = resolveLink(root, file, unescapeHtml(match[5]!))
      if (target.kind === 'page') queue.add(target.file)
    }
  }
  return rendered
}

function findProblem(target: Target, isImage: boolean, rendered: ReadonlyMap<string, Rendered>): string | undefined {
  if (target.kind === 'broken') return target.reason
  if (isImage && target.kind !== 'image') return 'the manual works offline, so it shows only images in the repository'
  if (target.kind !== 'page' || target.anchor === '') return undefined
  const { sections, html } = rendered.get(target.file)!
  const exists = sections.some(({ anchor }) => anchor === target.anchor) || html.includes(` id="${target.anchor}"`)
  return exists ? undefined : `${target.file} has no such heading`
}

function urlOf(target: Target, from: string): string | undefined {
  const manual = upFrom(from)
  if (target.kind === 'image') return `${manual}images/${target.file}`
  if (target.kind === 'course') return `${manual}../../${target.url}`
  if (target.kind !== 'page') return undefined
  const path = pagePath(target.file)
  if (target.anchor === '') return manual + path
  return `${path === from ? '' : manual + path}#${target.anchor}`
}

/** Orders the pages as in the table of contents. Pages that aren't in the table come last. */
function groupPages(root: string, pages: readonly Page[], docs: readonly string[]): readonly Group[] {
  const contents = docs.includes(contentsFile) ? readFileSync(join(root, contentsFile), 'utf8') : ''
  const listed = readLinkTable(contents).map(({ name, links }) => ({
    name,
    entries: links.flatMap(({ label, href }) => {
      const target = resolveLink(root, contentsFile, href)
      const page = pages.find(({ file }) => target.kind === 'page' && file === target.file)
      return page === undefined ? [] : [{ label, page }]
    }),
  }))
  const listedPages = new Set(listed.flatMap(({ entries }) => entries.map(({ page }) => page)))
  const others = pages.filter((page) => docs.includes(page.file) && !listedPages.has(page))
  const more = { name: 'More', entries: others.map((page) => ({ label: page.title, page })) }
  return [...listed, more].filter(({ entries }) => entries.length > 0)
}

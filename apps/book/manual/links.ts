/** Maps links between the repository's files to URLs on the website. */
import { existsSync, statSync } from 'node:fs'
import { join, posix } from 'node:path'
import { deckPath } from '../../../course/decks/deck-link.ts'
import { furtherChapterId } from '../../../course/modules/chapter-id.ts'

export type Target =
  /** A file or directory that gets a page in the manual. `file` is relative to the repository. */
  | { readonly kind: 'page'; readonly file: string; readonly anchor: string }
  | { readonly kind: 'image'; readonly file: string }
  /** A lab, deck, or chapter, which has its own place on the site. `url` is relative to the site's root. */
  | { readonly kind: 'course'; readonly url: string }
  | { readonly kind: 'web' }
  | { readonly kind: 'broken'; readonly reason: string }

/** The table of contents, which becomes the manual's index and sidebar. */
export const contentsFile = 'docs/README.md'

/** Presenters solve the labs in place, so a lab's own source files may contain a solution too. Its tasks have the answers. */
const solutionFiles = /^(?:solutions(?:\/|$)|labs\/[^/]+\/(?:(?:src\/)?[^/]+\.ts|tasks\.md)$)/

/** Resolves a link in the file `from`, as GitHub does. */
export function resolveLink(root: string, from: string, href: string): Target {
  if (/^(?:[a-z][a-z\d+.-]*:|\/\/)/i.test(href)) return { kind: 'web' }
  const [path = '', anchor = ''] = href.split('#').map((part) => decode(part.replace(/\?.*/, '')))
  const dir = path.startsWith('/') ? '.' : posix.dirname(from)
  const file = path === '' ? from : posix.join(dir, path).replace(/\/$/, '')
  if (file.split('/').some((name) => name.startsWith('.') || name === 'node_modules'))
    return { kind: 'broken', reason: "the website doesn't include hidden files or files outside the project" }
  const stats = statSync(join(root, file), { throwIfNoEntry: false })
  if (stats === undefined) return { kind: 'broken', reason: `${file} doesn't exist` }
  if (solutionFiles.test(file)) return { kind: 'broken', reason: 'publishing it could reveal a solution' }
  const url = courseUrl(root, file)
  if (url !== undefined) return { kind: 'course', url }
  if (/\.(?:png|jpe?g|gif|svg|webp|avif)$/i.test(file)) return { kind: 'image', file }
  const readme = `${file}/README.md`
  return { kind: 'page', file: stats.isDirectory() && existsSync(join(root, readme)) ? readme : file, anchor }
}

/** The directory of a file's page within the manual, such as `install/` or `files/engine-readme-md/`. */
export function pagePath(file: string): string {
  if (file === contentsFile) return ''
  const name = /^docs\/([^/]+)\.md$/.exec(file)?.[1]
  // Some web hosts treat any path with a dot as a file, so directory names must not contain dots.
  return name === undefined ? `files/${file.toLowerCase().replace(/[^a-z\d]+/g, '-')}/` : `${name}/`
}

/** The relative URL of the manual's directory, from the page at `path`. */
export function upFrom(path: string): string {
  return path.replace(/[^/]+/g, '..') || './'
}

function courseUrl(root: string, file: string): string | undefined {
  const lab = /^labs\/([^/]+)(?:\/README\.md)?$/.exec(file)?.[1]
  if (lab !== undefined && existsSync(join(root, 'labs', lab, 'manifest.json'))) return `practice/#${lab}`
  const [, module, name, topic] = /^slides\/([^/]+)\/(slides|chapter(?:-([^/]+))?)\.md$/.exec(file) ?? []
  if (module === undefined) return undefined
  if (name === 'slides') return deckPath(module)
  return `read/${topic === undefined ? module : furtherChapterId(module, topic)}/`
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text // A stray percent sign means that the text wasn't encoded.
  }
}

/** Earlier releases didn't record what they wrote, so we have to recognize their output by name and content. */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { listFiles } from '../present/build/site-record.ts'

const typedocPage = /class="tsd-page-toolbar"/
const generatedPage = new RegExp(
  [
    typedocPage.source,
    'property="slidev:version"',
    '<div id="app"></div>\\s*<noscript>',
    "<script>location\\.replace\\('\\.\\./",
    '<title>Peerlab(?: demo|: no such page|: page not found)</title>',
  ].join('|'),
)

/** Infers from the directory's content whether it holds an earlier build. */
export function looksLikeSite(siteDir: string): boolean {
  return ['index.html', 'slides.html', 'practice/index.html'].some((page) => {
    const text = existsSync(join(siteDir, page)) ? readFileSync(join(siteDir, page), 'utf8') : ''
    return generatedPage.test(text) && text.includes('Peerlab')
  })
}

/**
 * Finds the files that an earlier build wrote. When in doubt, a file counts as the user's.
 *
 * @param newFiles the paths that the current build writes
 */
export function findGeneratedFiles(siteDir: string, newFiles: ReadonlySet<string>): ReadonlySet<string> {
  const read = (path: string): string => readFileSync(join(siteDir, path), 'utf8')
  // Any other directory belongs to the user, even if it holds a copy of an old site.
  const ownDirs = new Set(Array.from(newFiles, (path) => posix.dirname(path)))
  const files = listFiles(siteDir).filter((path) => ownDirs.has(posix.dirname(path)))

  const isGenerated = (path: string): boolean => {
    if (newFiles.has(path)) return !path.endsWith('.html') || generatedPage.test(read(path))
    if (/^api\/.*\.html$/.test(path)) return typedocPage.test(read(path))
    if (/^lab-code\/.*\.json$/.test(path)) return read(path).startsWith('{"name":"labs/')
    return /^(?:recorded\/[\da-f]{24}\.run|read\/stills\/[\da-f]{16}\.svg)$/.test(path)
  }
  const generated = new Set(files.filter(isGenerated))

  // A bundle's name changes with its content, so we follow the references from the pages. The loop also visits the
  // files that it adds.
  const bundles = Map.groupBy(files.filter(isBundleName), (path) => posix.basename(path))
  for (const path of generated) {
    if (!/\.(?:html|js|css)$/.test(path)) continue
    for (const [word] of read(path).matchAll(/[\w.-]+/g)) bundles.get(word)?.forEach((bundle) => generated.add(bundle))
  }
  return generated
}

/**
 * Vite appends a hash of eight base64url characters. An all-lowercase suffix is more likely a word, as in
 * `site-override.css`.
 */
function isBundleName(path: string): boolean {
  return /(?:^|\/)assets\/.*-(?![a-z-]{8})[\w-]{8}\.\w+$/.test(path)
}

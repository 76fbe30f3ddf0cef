import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { namesIn } from '../../shared/list-files.ts'
import { manualPage } from '../../tools/verify/readers.ts'
import { labReadmes } from '../docs/support/manual.ts'

const root = resolve(import.meta.dirname, '..', '..')
const docs = namesIn(join(root, 'docs')).filter((name) => name.endsWith('.md'))
const sourceDirs = 'apps,cli,course,docs,engine,labs/message-board,network,recording,sdk,slides,stage,tests,tools,ui'
const pages = globSync(['{README,CONTRIBUTING,SECURITY,CHANGELOG}.md', `{${sourceDirs}}/**/*.md`], {
  cwd: root,
  exclude: ['**/{node_modules,dist,target}'],
})
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => manualPage.test(file))

/** Returns the anchors that GitHub generates for a page's headings. */
function anchorsOf(file: string): readonly string[] {
  const text = readFileSync(file, 'utf8').replace(/^```[^]*?^```/gm, '')
  return [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  )
}

/** On the practice site, an anchor can also open a tab, run the checks, or go to another lab. */
function isPracticeAnchor(anchor: string): boolean {
  return anchor === 'check' || anchor.startsWith('tab-') || labReadmes.includes(`labs/${anchor}/README.md`)
}

test.each([...pages, ...labReadmes])('%s links only to files and headings that exist', (page) => {
  const file = join(root, page)
  const prose = readFileSync(file, 'utf8').replace(/^```[^]*?^```|`[^`\n]+`/gm, '')
  const links = [...prose.matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]+))?\)/g)]
  const broken = links.filter(([, path = '', anchor]) => {
    if (labReadmes.includes(page) && path === '' && isPracticeAnchor(anchor ?? '')) return false
    const target = path === '' ? file : resolve(dirname(file), path)
    return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor))
  })
  expect(
    broken.map(([link]) => link),
    "Correct the link's path or heading",
  ).toEqual([])
})

test.each(docs.filter((name) => name !== 'README.md'))('the table of contents links to docs/%s', (name) => {
  expect(readFileSync(join(root, 'docs', 'README.md'), 'utf8'), 'Link the page from docs/README.md').toContain(
    `](${name})`,
  )
})

/** Tests how the manual is built for the website. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { namesIn } from '../../../shared/list-files.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { pagePath } from '../../../apps/book/manual/links.ts'
import { manualFiles } from '../../../apps/book/manual/manual-files.ts'
import { readManual, type Manual } from '../../../apps/book/manual/read-manual.ts'
import { writeFiles } from '../../cli/support/class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

/** Builds the manual of a repository that has only these files. */
async function build(sources: Record<string, string>): Promise<Manual & { readonly text: (path: string) => string }> {
  const root = createTempDir()
  writeFiles(root, sources)
  const manual = await readManual(root)
  const files = manualFiles(root, manual, 'style.css')
  return { ...manual, text: (path) => String(files.get(path) ?? expect.fail(`The manual has no ${path}`)) }
}

const realManual = await readManual(projectRoot)

test('lists every page in docs/ and has no broken links', () => {
  const { groups, brokenLinks } = realManual
  const docs = namesIn(join(projectRoot, 'docs')).filter((name) => name.endsWith('.md') && name !== 'README.md')
  const listed = groups.flatMap(({ entries }) => entries.map(({ page }) => page.path))
  expect(listed).toEqual(expect.arrayContaining(docs.map((name) => pagePath(`docs/${name}`))))
  expect(brokenLinks).toEqual([])
})

test('groups the pages as the table of contents does, and puts unlisted pages last', async () => {
  const { groups } = await build({
    'docs/README.md': '# Contents\n\n| To | Read |\n|-|-|\n| Study | **[Zed](z.md)**, [`b`](b.md) |\n',
    'docs/a.md': '# First',
    'docs/b.md': '# Second',
    'docs/z.md': '# Last',
  })
  expect(groups.map(({ name, entries }) => [name, ...entries.map(({ label }) => label)])).toEqual([
    ['Study', 'Zed', 'b'],
    ['More', 'First'],
  ])
})

test.each([
  ['b.md#usage', '../b/#usage'],
  ['#a', '#a'],
  ['../engine/', '../files/engine-readme-md/'],
  ['examples/job.sh', '../files/docs-examples-job-sh/'],
  ['../labs/01-x/README.md', '../../../practice/#01-x'],
  ['../slides/01-x/slides.md', '../../../#/1?module=01-x'],
  ['../slides/01-x/chapter.md', '../../../read/01-x/'],
  ['../slides/01-x/chapter-y.md', '../../../read/01-y/'],
  ['https://example.org/?a&b', 'https://example.org/?a&amp;b'],
])('rewrites a link to %s as %s', async (href, url) => {
  const { text } = await build({
    'docs/a.md': `# A\n\n[link](${href})`,
    'docs/b.md': '# B\n\n## Usage',
    'docs/examples/job.sh': 'echo',
    'engine/README.md': '# Engine',
    'labs/01-x/README.md': '# Lab',
    'labs/01-x/manifest.json': '{}',
    'slides/01-x/slides.md': '# Deck',
    'slides/01-x/chapter.md': '# Chapter',
    'slides/01-x/chapter-y.md': '# Another chapter',
  })
  expect(text('a/index.html')).toContain(`<a href="${url}">link</a>`)
})

test.each([
  ['[x](b.md)', "b.md, but docs/b.md doesn't exist"],
  ['[x](#b)', '#b, but docs/a.md has no such heading'],
  ['[x](../labs/01-x/x.ts)', '../labs/01-x/x.ts, but publishing it could reveal a solution'],
  ['[x](../labs/01-x/tasks.md)', '../labs/01-x/tasks.md, but publishing it could reveal a solution'],
  ['[x](../../x)', "../../x, but the website doesn't include hidden files"],
  ['![x](https://example.org/x.png)', 'https://example.org/x.png, but the manual works offline'],
])('reports the broken link %s with its page, and removes the link', async (link, problem) => {
  const { brokenLinks, pages } = await build({
    'docs/a.md': `# A\n\n${link}`,
    'labs/01-x/x.ts': '',
    'labs/01-x/tasks.md': '',
  })
  expect(brokenLinks).toEqual([expect.stringContaining(`docs/a.md links to ${problem}`)])
  expect(pages[0]!.html).not.toMatch(/href=|src=/)
})

test('generates the same heading anchors as GitHub', async () => {
  const { pages } = await build({ 'docs/a.md': "# A\n## `--seed` & co.\n## Can't: Größe\n## Use\n### Use\n## Use" })
  const anchors = pages[0]!.sections.map(({ anchor }) => anchor)
  expect(anchors).toEqual(['a', '--seed--co', 'cant-größe', 'use', 'use-1', 'use-2'])
})

test('publishes both images in a <picture> element, but ignores markup in code blocks', async () => {
  const picture = '<picture>\n<source srcset="dark.png">\n<img src="light.png">\n</picture>'
  const { text, brokenLinks } = await build({
    'docs/a.md': `# A\n\n${picture}\n\n\`\`\`text\n<img src="example.png">\n\`\`\``,
    'docs/dark.png': 'dark',
    'docs/light.png': 'light',
  })
  expect(text('a/index.html')).toContain('srcset="../images/docs/dark.png"')
  expect(text('images/docs/dark.png')).toBe('dark')
  expect(text('images/docs/light.png')).toBe('light')
  expect(brokenLinks).toEqual([])
})

test('indexes each section for search, including its code', async () => {
  const { text } = await build({ 'docs/a.md': '# Help\n\n## Ports\n\nIf you *see*:\n\n```text\nEADDRINUSE\n```' })
  expect(JSON.parse(text('search.json'))).toContainEqual({
    name: 'Ports',
    about: 'Manual: Help',
    path: 'read/manual/a/#ports',
    text: 'If you see: EADDRINUSE',
  })
})

test('explains that the manual is missing in a student repository without docs/', async () => {
  const { text } = await build({ 'README.md': '# Our class' })
  expect(text('index.html')).toContain('doesn’t include the manual')
  expect(text('search.json')).toBe('[]')
})

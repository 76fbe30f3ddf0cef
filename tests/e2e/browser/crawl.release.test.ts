/** Opens every page of the published site, including the API reference. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { fromLink } from '@peerlab/engine'
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { courseModules } from '../../../slides/modules.ts'
import { open, publishedSite } from './published-site.ts'

const typedoc = 'node_modules/typedoc/bin/typedoc'
const { visit } = publishedSite((dir) =>
  promisify(execFile)(process.execPath, [typedoc, '--out', join(dir, 'api')], { cwd: projectRoot }),
)

const isLabLink = (url: string): boolean => /\/practice\/(?:index\.html)?#./.test(url)

/** Removes the current page's content, because changing only the hash would leave it in place while we check `next`. */
async function clear(page: Page, next: string): Promise<void> {
  const labList = next.replace(/#.*/, '#')
  // The practice site takes long to start, so go from lab to lab through its list instead of loading it again.
  if (isLabLink(next) && page.url().startsWith(labList)) {
    await page.goto(labList)
    await page.locator('.lab-list').waitFor()
  } else await page.goto('about:blank')
}

/** Links that differ only in a section, a search term, a run's settings, a step of a lab, or a deck open the same page. */
const pageKey = (url: string): string =>
  url
    .replace(/#\d*$|(?<=#[\w-]+)\/[\w-]+$|(?<=\/read\/.*)#.*|\?(?:search|q)=.*|(?<=\/playground\/[^?]+)\?.*/, '')
    .replace(/(?<=\?module=).*/, '')
    .replace('index.html', '')

test('every internal link opens a page with content, no error text, and no console errors', async () => {
  const { root, page, consoleErrors } = await visit()
  // No page links to these directly, but people share them.
  const sharedPages = ['', 'read/search/?q=gossip', 'slides.html#/2', ...courseModules.map(({ id }) => `${id}/`)]
  const queue = new Map(sharedPages.map((path) => [pageKey(root + path), { url: root + path, from: 'a shared link' }]))
  const problems: string[] = []
  const redirectTargets = new Set<string>()
  for (const { url, from } of queue.values()) {
    if (redirectTargets.has(url)) continue
    await clear(page, url)
    const found = [...(await open(page, url, isLabLink(url) ? '.lab-page' : 'body')), ...consoleErrors.splice(0)]
    problems.push(...found.map((problem) => `${url} (linked from ${from}): ${problem}`))
    redirectTargets.add(page.url())
    // TypeDoc validates the links among its own hundreds of pages.
    if (url.startsWith(`${root}api/`)) continue
    const links = await page.evaluate<string[]>('[...document.links].map((link) => link.href)')
    for (const link of links.filter((each) => new URL(each).origin === new URL(root).origin)) {
      // The browser opens one run of each scenario, so check the settings of the others here.
      if (/\/playground\/[^?]+\?/.test(link)) expect(() => fromLink(link), `${link} (linked from ${url})`).not.toThrow()
      if (!queue.has(pageKey(link))) queue.set(pageKey(link), { url: link, from: url })
    }
  }
  expect(problems).toEqual([])
  const reached = ['playground/', 'read/15-futures/', 'read/manual/install/', 'practice/#03-gossip', 'api/']
  expect([...queue.keys()]).toEqual(expect.arrayContaining(reached.map((path) => root + path)))
}, 900_000)

test('each kind of page opens on a host that removes trailing slashes and .html', async () => {
  const { root, page, consoleErrors } = await visit({ cleanUrls: true })
  for (const [path, expected] of [
    ['', '.start-page'],
    ['read/', '.course-page'],
    ['read/05-eclipse/index.html?utm_source=news#3).', '.chapter'],
    ['read/manual/experiments/', '.manual img'],
    ['03-gossip/?fbclid=1', '.slidev-layout'],
    ['practice/#03-gossip.', '.lab-page'],
    ['playground/?utm_source=news', '.drawing-page'],
    ['embed/gossip/?seed%3D7%3Bsize%3D12&fbclid=1', 'peerlab-demo'],
    // The presentation server rewrites the menu's link to this route.
    ['#/playground/', '.drawing-page'],
    ['glossary/?search=TTL', '.glossary'],
    ['#/12', '.slidev-layout'],
    ['api/', '.tsd-page-toolbar'],
  ] as const)
    expect([...(await open(page, root + path, expected)), ...consoleErrors], path).toEqual([])
}, 300_000)

/** Browses the published site as a reader would: under a sub-path, on different hosts, and from mangled links. */
import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { fromLink } from '@peerlab/engine'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { publishSite } from '../../../cli/present/build/publish-site.ts'
import { resolvePresentation } from '../../../cli/present/plan/presentation.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { addCoursePages } from '../../../cli/present/site/course-pages.ts'
import { courseModules } from '../../../slides/modules.ts'
import { terminal } from '../../cli/support/terminal.ts'
import { serveStatic, type HostOptions } from '../../support/static-server.ts'
import { eventually } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'

const siteDir = mkdtempSync(join(tmpdir(), 'peerlab-crawl-'))
let browser: Browser

beforeAll(async () => {
  const typedoc = ['node_modules/typedoc/bin/typedoc', '--out']
  const extend = async (dir: string): Promise<void> => {
    await promisify(execFile)(process.execPath, [...typedoc, join(dir, 'api')], { cwd: projectRoot })
    addCoursePages(dir)
  }
  await publishSite(terminal(), { siteDir, withNotes: false, extend })
  browser = await launchBrowser()
})

afterAll(async () => {
  await browser?.close()
  rmSync(siteDir, { recursive: true, force: true })
})

interface Visit {
  readonly root: string
  readonly page: Page
  readonly consoleErrors: string[]
}

async function visit(host: HostOptions = {}): Promise<Visit> {
  const { url: root, server } = await serveStatic(siteDir, '/a/path/', host)
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  onTestFinished(async () => {
    await page.close()
    server.close()
    server.closeAllConnections()
  })
  const consoleErrors: string[] = []
  page.on('pageerror', (error) => consoleErrors.push(error.message))
  page.on('console', (message) => {
    if (message.type() === 'error') consoleErrors.push(`${message.text()} (${message.location().url})`)
  })
  return { root, page, consoleErrors }
}

/** True once a page has its content or an error. A prerendered page also has to be hydrated. */
const isSettled = `(() => {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility())
  if (shown('[role=alert]').some((each) => each.innerText.trim() !== '')) return true
  if (document.querySelector('[data-prerendered]')) return false
  if (document.querySelector('.playground, peerlab-demo')) {
    return (document.querySelector('peerlab-demo')?.shadowRoot ?? document).querySelector('.demo[data-events]') !== null
  }
  const sections = [...document.querySelectorAll('.contents a')].map((link) => link.hash.slice(1))
  return shown('h1, .slidev-layout').length > 0 && sections.every((id) => document.getElementById(id) !== null)
})()`

/** Opens a URL, and returns the error messages that its page shows. */
async function open(page: Page, url: string, expected = 'body'): Promise<string[]> {
  await page.goto(url, { waitUntil: 'commit' })
  try {
    await page.locator(expected).locator('visible=true').first().waitFor()
    await page.waitForFunction(isSettled)
  } catch {
    // Reading the text times out as well if the page is frozen.
    const text = await page.innerText('body', { timeout: 5000 }).catch(() => expect.fail(`${url} is frozen`))
    return [`the page is empty or incomplete: "${text.slice(0, 200)}"`]
  }
  const alerts = await page.getByRole('alert').allInnerTexts()
  const errorText =
    /^Page .* not found$|Page not found|An error occurred.*|\[object Object\]/im.exec(await page.innerText('body')) ??
    []
  return [...alerts, ...errorText].filter((text) => text.trim() !== '')
}

const isLabLink = (url: string): boolean => /\/practice\/(?:index\.html)?#./.test(url)

/** Removes the current page's content, because changing only the hash would leave it in place while we check `next`. */
async function clear(page: Page, next: string): Promise<void> {
  const labList = next.replace(/#.*/, '#')
  // The practice site is a single large file, so go from lab to lab through its list instead of loading it again.
  if (isLabLink(next) && page.url().startsWith(labList)) {
    await page.goto(labList)
    await page.locator('.lab-list').waitFor()
  } else await page.goto('about:blank')
}

/** Links that differ only in a section, a search term, a run's settings, a step of a lab, or a deck open the same page. */
const pageKey = (url: string): string =>
  url
    .replace(/#\d*$|(?<=#[\w-]+)\/[\w-]+$|(?<=\/read\/.*)#.*|\?search=.*|(?<=\/playground\/[^?]+)\?.*/, '')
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
})

test.each(['read/', 'read/how-p2p-works/', 'read/11-trust/', 'glossary/', 'systems/'])(
  'the page at /%s has its text, styles, and figures without JavaScript',
  async (path) => {
    const { root } = await visit()
    const page = await browser.newPage({
      javaScriptEnabled: false,
      colorScheme: 'dark',
      viewport: { width: 390, height: 844 },
    })
    onTestFinished(() => page.close())
    await page.goto(root + path)
    expect((await page.innerText('main')).length).toBeGreaterThan(1000)
    expect(await page.evaluate('getComputedStyle(document.body).fontFamily')).toContain('Atkinson')
    expect(await page.evaluate('getComputedStyle(document.body).colorScheme')).toBe('dark')
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
    expect(await page.locator('.still:visible').count()).toBe(await page.locator('.chapter-demo').count())
  },
)

test('the start page opens the lecture in one click, and offers to continue it on the next visit', async () => {
  const { root, page, consoleErrors } = await visit()
  await open(page, root)
  await page.getByRole('link', { name: 'Start the one-hour lecture' }).click()
  await page.locator('.slidev-layout:visible').waitFor()
  await page.keyboard.press('ArrowRight')
  const second = `${root}slides.html#/${resolvePresentation(undefined, 'lecture').slides[1]!.id}?plan=lecture`
  await page.waitForURL(second)
  await open(page, root)
  expect(await page.getByRole('link', { name: /^Continue/ }).getAttribute('href')).toBe(second)
  expect(consoleErrors).toEqual([])
})

test("the manual's search box finds a section of the manual and scrolls to it", async () => {
  const { root, page, consoleErrors } = await visit()
  await page.goto(`${root}read/manual/install/`)
  await page.getByRole('searchbox').fill('peerlab sweep')
  await page.keyboard.press('Enter')
  await page.getByRole('link', { name: 'peerlab sweep', exact: true }).click()
  await page.waitForURL(`${root}read/manual/cli-reference/#peerlab-sweep`)
  await page.waitForFunction(`Math.abs(document.querySelector(':target')?.getBoundingClientRect().top) < 100`)
  expect(consoleErrors).toEqual([])
})

test('each kind of page opens on a host that removes trailing slashes and .html', async () => {
  const { root, page, consoleErrors } = await visit({ cleanUrls: true })
  for (const [path, expected] of [
    ['', '.start-page'],
    ['read/', '.course-page'],
    ['read/05-eclipse/index.html?utm_source=news#3).', '.chapter'],
    ['read/manual/large-messages/', '.manual img'],
    ['03-gossip/?fbclid=1', '.slidev-layout'],
    ['practice/#03-gossip.', '.lab-page'],
    ['playground/?utm_source=news', '.playground'],
    ['embed/gossip/?seed%3D7%3Bsize%3D12&fbclid=1', 'peerlab-demo'],
    // The presentation server rewrites the menu's link to this route.
    ['#/playground/', '.playground'],
    ['glossary/?search=TTL', '.glossary'],
    ['#/12', '.slidev-layout'],
    ['api/', '.tsd-page-toolbar'],
  ] as const)
    expect([...(await open(page, root + path, expected)), ...consoleErrors], path).toEqual([])
})

test.each(['404.html', 'index.html'] as const)(
  'on a web host that serves %s for unknown paths, a malformed URL redirects to the intended page and a 404 links to the course',
  async (fallback) => {
    const { root, page } = await visit({ fallback })
    expect(await open(page, `${root}read%2F05-eclipse/).`, '.chapter')).toEqual([])
    await page.goto(`${root}no/such/page`)
    await page.waitForFunction(`[...document.links].some((link) => link.href === '${root}')`)
  },
)

test.each([undefined, 'index.html'] as const)(
  'a demo offers a reload after a new build replaces its scripts, and works after the reload (fallback page: %s)',
  async (fallback) => {
    let isOutdated = true
    const isGone = (path: string): boolean => isOutdated && path.includes('/assets/worker-')
    const { root, page } = await visit({ isGone, ...(fallback && { fallback }) })
    await page.goto(`${root}read/11-trust/#11`)
    const demo = page.locator('.chapter-demo').last()
    // The chapter keeps growing while it loads, which can push the demo out of view again.
    const scrollUntil = (selector: string): Promise<void> =>
      eventually(async () => {
        await demo.scrollIntoViewIfNeeded()
        return await demo.locator(selector).count()
      }).toBe(1)
    await scrollUntil('[role=alert]')
    expect(await demo.getByRole('alert').innerText()).not.toContain('Check')
    isOutdated = false
    await Promise.all([page.waitForEvent('load'), demo.getByRole('button', { name: 'Reload the page' }).click()])
    await scrollUntil('[data-events]')
  },
)

test('a page asks for a reload when a lazy-loaded script is missing', async () => {
  const { root, page } = await visit({ isGone: (path) => path.includes('/assets/Glossary-') })
  expect(await open(page, `${root}glossary/`, '[role=alert]')).toEqual([expect.stringContaining('Reload the page')])
})

test('pages opened from file:// explain how to serve the site, but the practice site works', async () => {
  const { page } = await visit()
  const openFile = (path: string, expected: string): Promise<string[]> =>
    open(page, pathToFileURL(join(siteDir, path)).href, expected)
  for (const path of ['index.html', 'read/03-gossip/index.html', 'playground/index.html'])
    expect(await openFile(path, '[role=alert]'), path).toEqual([expect.stringContaining('needs a web server')])
  expect(await openFile('practice/index.html', '.lab-list')).toEqual([])
})

test('the site turns off Jekyll, which would drop some of its scripts on GitHub Pages', () => {
  expect(existsSync(join(siteDir, '.nojekyll'))).toBe(true)
})

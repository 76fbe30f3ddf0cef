import type { Server } from 'node:http'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished } from 'vitest'
import { publishSite } from '../../../cli/present/build/publish-site.ts'
import { addCoursePages } from '../../../cli/present/site/course-pages.ts'
import { terminal } from '../../cli/support/terminal.ts'
import { serveStatic, type HostOptions } from '../../support/static-server.ts'
import { launchBrowser } from '../support/launch-browser.ts'
import { createTempDir } from '../../support/temp-dir.ts'

interface Visit {
  readonly root: string
  readonly page: Page
  readonly server: Server
  readonly consoleErrors: string[]
}

/** Publishes the site and launches a browser before the file's tests. `addPages` can add to the site's directory. */
export function publishedSite(addPages?: (dir: string) => Promise<unknown>) {
  const siteDir = createTempDir()
  const context = terminal({ isTTY: true })
  let browser: Browser

  beforeAll(async () => {
    const run = async (dir: string): Promise<void> => {
      await addPages?.(dir)
      addCoursePages(dir)
    }
    await publishSite(context, { siteDir, withNotes: false, extraSteps: [{ title: 'Finishing the site', run }] })
    browser = await launchBrowser()
  }, 900_000)

  afterAll(() => browser?.close())

  async function visit(host: HostOptions = {}, options: BrowserContextOptions = {}): Promise<Visit> {
    const { url: root, server } = await serveStatic(siteDir, '/a/path/', host)
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce', ...options })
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
    return { root, page, server, consoleErrors }
  }

  return { siteDir, visit, printed: context.captured }
}

/** True once a page has its content or an error. A prerendered page also has to be hydrated. */
const isSettled = `(() => {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility())
  if (shown('[role=alert]').some((each) => each.innerText.trim() !== '')) return true
  if (document.querySelector('[data-prerendered]')) return false
  if (document.querySelector('.playground:not(.is-list), peerlab-demo')) {
    return (document.querySelector('peerlab-demo')?.shadowRoot ?? document).querySelector('.demo[data-events]') !== null
  }
  const sections = [...document.querySelectorAll('.contents a')].map((link) => link.hash.slice(1))
  return shown('h1, .slidev-layout').length > 0 && sections.every((id) => document.getElementById(id) !== null)
})()`

/** Opens a URL, and returns the error messages that its page shows. */
export async function open(page: Page, url: string, expected = 'body'): Promise<string[]> {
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

import type { Browser, Page } from 'playwright-core'
import { onTestFinished } from 'vitest'
import { launchBrowser } from './launch-browser.ts'

export type Scheme = 'light' | 'dark'

export const schemes: readonly Scheme[] = ['light', 'dark']

const permissions = ['clipboard-read', 'clipboard-write']

/** A browser that records errors from all of its pages. */
export class Visitor {
  /** Console errors, uncaught exceptions, and external requests. */
  readonly errors: string[] = []
  readonly #browser: Browser
  readonly #url: string

  private constructor(browser: Browser, url: string) {
    this.#browser = browser
    this.#url = url
  }

  /** Waits for the site to respond, which for the first caller includes building it. */
  static async at(url: string): Promise<Visitor> {
    const response = await fetch(url)
    if (!response.ok) throw new Error(`${url} responded with ${response.status}: ${await response.text()}`)
    return new Visitor(await launchBrowser(), url)
  }

  /** Opens a path on the site in a new context with clipboard access, and closes it when the test ends. */
  async open(address: string, colorScheme: Scheme = 'light', hasTouch = false): Promise<Page> {
    const page = await this.openShared(address, colorScheme, hasTouch)
    onTestFinished(() => page.context().close())
    return page
  }

  /** Like {@link open}, but the page stays open until {@link close}, so that several tests can share it. */
  async openShared(address: string, colorScheme: Scheme = 'light', hasTouch = false): Promise<Page> {
    const context = await this.#browser.newContext({ viewport: { width: 1280, height: 720 }, colorScheme, hasTouch })
    await context.grantPermissions(permissions)
    const page = await context.newPage()
    page.on('console', (message) => {
      if (message.type() === 'error') this.errors.push(`${page.url()}: ${message.text()}`)
    })
    page.on('pageerror', (error) => this.errors.push(`${page.url()}: ${error.message}`))
    page.on('request', (request) => {
      if (!/^(?:blob|data):|^http:\/\/(?:127\.0\.0\.1|localhost):/.test(request.url()))
        this.errors.push(`${page.url()}: external request to ${request.url()}`)
    })
    page.setDefaultTimeout(60_000)
    await page.goto(this.#url + address)
    await page
      .locator('.slidev-page, .drawing-page, .playground, .lab-list, .lab-page, .course-page, .chapter, .embed')
      .locator('visible=true')
      .first()
      .waitFor()
    return page
  }

  async close(): Promise<void> {
    await this.#browser.close()
  }
}

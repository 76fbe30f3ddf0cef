/** Tests what the practice site downloads, and when. */
import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { strings } from '../../../apps/practice/strings.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { builtPractice } from '../../../cli/present/start/build-decks.ts'
import { createContext } from '../../../cli/shared/context.ts'
import { releaseTest, sample } from '../../support/sample.ts'
import { serveStatic } from '../../support/static-server.ts'
import { eventually } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'

const tools = /esbuild|compile-worker|language-service/
const picture = '.picture-pane .subject:not(:empty), .incident-panel svg'

let folder: string
let browser: Browser

beforeAll(async () => {
  folder = await builtPractice(createContext([]))
  browser = await launchBrowser()
}, 300_000)
afterAll(() => browser?.close())

/** The host forbids caching, so the page can only rely on what it keeps itself. */
async function visit() {
  const { url, server } = await serveStatic(folder, '/practice/', { headers: { 'cache-control': 'no-store' } })
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  onTestFinished(() => page.close().then(() => server.close().closeAllConnections()))
  const errors: string[] = []
  const files = new Set<string>()
  page.on('pageerror', ({ message }) => errors.push(message))
  // A missing file is the page's probe for a session, or a failure that the test has arranged.
  page.on(
    'console',
    (message) => message.type() === 'error' && !/load resource/.test(message.text()) && errors.push(message.text()),
  )
  page.on('requestfinished', (request) => {
    if (request.url().startsWith(url))
      files.add(new URL(request.url()).pathname.slice('/practice/'.length) || 'index.html')
  })
  return { url, page, errors, files }
}

function megabytesOf(files: Iterable<string>): number {
  const sizes: number[] = [...files].map(
    (file) => statSync([`${file}.gz`, file].map((each) => join(folder, each)).find(existsSync)).size,
  )
  return sizes.reduce((sum, size) => sum + size) / 1e6
}

const check = (page: Page) => page.getByRole('button', { name: strings.check, exact: true }).click()

test.each(sample(readManifests(), ({ id }) => id === '03-gossip'))(
  '$id draws its picture from a small download, and checks its starter without the compiler',
  async ({ id, tasks }) => {
    const { url, page, errors, files } = await visit()
    await page.route(tools, () => undefined)
    await page.goto(`${url}#${id}`)
    await page.locator(picture).first().waitFor()
    expect(megabytesOf([...files].filter((file) => !file.includes('/sandbox-')))).toBeLessThan(1)
    // The design lab's checks take a link to any scenario.
    expect(megabytesOf(files)).toBeLessThan(id === '15-design' ? 1.5 : 1.3)
    for (const task of tasks) {
      await page.evaluate(`location.hash = '${id}/${task.id}'`)
      await page.locator('.task-pane').waitFor({ state: 'attached' })
    }
    await page.evaluate(`location.hash = '${id}/results'`)
    const failures = () => page.evaluate(`JSON.parse(localStorage['peerlab.practice.${id}'] ?? '{}')`)
    await eventually(() =>
      failures().then(({ passed = [], failures = {} }) => passed.length + Object.keys(failures).length),
    ).toBe(tasks.length)
    expect(await page.innerText('#app')).not.toMatch(/Unknown ?scenario/i)
    expect(errors).toEqual([])
  },
)

releaseTest('an open tab still has the other labs after the network is gone', async () => {
  const { url, page, errors } = await visit()
  const lastLab = page.waitForEvent('requestfinished', (request) => /sandbox-17-full-node-\w+\.js/.test(request.url()))
  await page.goto(`${url}#00-hello`)
  await lastLab
  await page.context().setOffline(true)
  await page.evaluate("location.hash = '07-nat/checks'")
  await page.locator('.cm-content').pressSequentially(' ')
  await check(page)
  await page.locator('.failure-pane').waitFor()
  expect(errors).toEqual([])
})

releaseTest("a check says that the compiler couldn't be downloaded, and the next one downloads it", async () => {
  const { url, page } = await visit()
  await page.route(/esbuild/, (route) => route.abort())
  await page.goto(`${url}#00-hello/checks`)
  await page.locator('.cm-content').pressSequentially(' ')
  await check(page)
  await page.getByText(strings.checks.notDownloaded('the compiler')).first().waitFor()
  await page.unroute(/esbuild/)
  await check(page)
  await page.locator('.failure-pane .drawing, .failure-pane .sequence-diagram').first().waitFor()
})

test("a lab that can't be downloaded says so, and opens after a reload", async () => {
  const { url, page } = await visit()
  await page.route(/assets\/03-gossip-/, (route) => route.abort(), { times: 1 })
  await page.goto(`${url}#03-gossip`)
  await page.getByRole('button', { name: strings.loading.reload }).click()
  await page.locator(picture).waitFor()
})

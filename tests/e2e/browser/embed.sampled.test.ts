/** Tests demos embedded in a third-party page, as an iframe and as a custom element. */
import type { Server } from 'node:http'
import { Run, scenarios } from '@peerlab/engine'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createContext } from '../../../cli/shared/context.ts'
import { builtDemos } from '../../../cli/present/start/build-decks.ts'
import { sample } from '../../support/sample.ts'
import { serveStatic } from '../../support/static-server.ts'
import { eventually } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'

let site: { readonly url: string; readonly server: Server }
let browser: Browser

beforeAll(async () => {
  site = await serveStatic(await builtDemos(createContext([])), '/a/path/embed/')
  browser = await launchBrowser()
}, 300_000)

afterAll(async () => {
  await browser?.close()
  site?.server.close()
  site?.server.closeAllConnections()
})

/** Returns each demo's event count, in page order. */
const eventsOf = async (page: Page): Promise<readonly (string | null)[]> =>
  Promise.all((await page.locator('.demo').all()).map((demo) => demo.getAttribute('data-events')))

function eventsIn(seed: number, size: number): string {
  const run = new Run({ scenario: 'gossip', seed, parameters: { size } })
  run.finish()
  return String(run.session.simulation.events)
}

test.each(['gossip', 'gossip/'])(
  'the iframe page runs the simulation in its URL, with or without a trailing slash: %s',
  async (name) => {
    const page = await browser.newPage({ viewport: { width: 320, height: 640 } })
    await page.goto(`${site.url}${name}?seed=7;size=40`)
    await eventually(() => eventsOf(page)).toEqual([eventsIn(7, 40)])
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(320)
    await page.close()
  },
)

test("an embedded demo is unaffected by the host page's CSS, detects a dark background, and runs only when visible", async () => {
  const page = await browser.newPage()
  await page.goto(`${site.url}gossip/`)
  await page.setContent(`
    <style>* { font-size: 40px !important; color: red; padding: 9px } body { background: #222 }</style>
    <peerlab-demo scenario="gossip" seed="7" set="size=40"></peerlab-demo>
    <peerlab-demo scenario="gosip"></peerlab-demo>
    <div style="height: 3000px"></div>
    <peerlab-demo scenario="gossip" seed="8" set="size=20"></peerlab-demo>
    <script src="${site.url}peerlab-demo.js"></script>`)
  await eventually(() => eventsOf(page)).toEqual([eventsIn(7, 40)])
  expect(await page.getByRole('alert').innerText()).toContain('there is no scenario "gosip"')
  expect(await page.locator('.embed.dark').count()).toBe(3)
  const word = "document.querySelector('peerlab-demo').shadowRoot.querySelector('.word')"
  expect(await page.evaluate(`getComputedStyle(${word}).fontSize`)).toBe('18px')
  await page.locator('peerlab-demo').last().scrollIntoViewIfNeeded()
  await eventually(() => eventsOf(page)).toEqual([eventsIn(7, 40), eventsIn(8, 20)])
  await page.close()
})

const crowded = sample(scenarios, ({ id }) => ['choking', 'eclipse', 'gossip'].includes(id))

test.each(crowded)('$id fits the frame of its embed code, in a column and on a phone', async ({ id }) => {
  const page = await browser.newPage()
  await page.goto(`${site.url}${id}/`)
  await page.locator('.demo[aria-busy=false]').waitFor()
  for (const width of [680, 358]) {
    await page.setViewportSize({ width, height: 720 })
    const size = await page.evaluate('[document.documentElement.scrollWidth, document.documentElement.scrollHeight]')
    expect(size).toEqual([width, 720])
  }
  await page.close()
})

test('an embed opens in the view that its URL or its attribute names, and reports an unknown one', async () => {
  const page = await browser.newPage()
  await page.goto(`${site.url}gossip/?seed=7;view=hops`)
  expect(await page.locator('.demo-picture').getAttribute('data-view')).toBe('hops')
  await page.evaluate(`document.querySelector('peerlab-demo').view = 'hop'`)
  expect(await page.getByRole('alert').innerText()).toBe(
    'The scenario "gossip" has no view "hop".\nUse one of these: network, hops, coverage, phones.',
  )
  await page.close()
})

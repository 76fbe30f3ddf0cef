/** Tests drawing a network on the built site: in the playground, and over a slide. */
import { join } from 'node:path'
import { readLink, Run } from '@peerlab/engine'
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, inject, test } from 'vitest'
import { builtPractice } from '../../../cli/present/start/build-decks.ts'
import { createContext } from '../../../cli/shared/context.ts'
import { strings } from '../../../ui/drawing/strings.ts'
import { esbuildPath } from '../../../ui/labs/code/esbuild-path.ts'
import { workStorageKey } from '../../../ui/labs/code/work.ts'
import { releaseTest } from '../../support/sample.ts'
import { accessibilityViolations } from '../support/axe.ts'
import { DemoPage, eventually } from '../support/demo.ts'
import { fanoutDemo, slideWith } from '../support/slides.ts'
import { Visitor } from '../support/visitor.ts'

let visitor: Visitor
let practiceDir: string

beforeAll(async () => {
  visitor = await Visitor.at(inject('siteUrl'))
  practiceDir = await builtPractice(createContext([]))
}, 600_000)
afterEach(() => expect(visitor.errors.splice(0)).toEqual([]))
afterAll(() => visitor?.close())

const node = (page: Page, name: string): Locator => page.locator(`[role=button][aria-label^="${name},"]`)
const heard = (page: Page) => eventually(() => page.locator('.drawing-editor > [aria-live]').textContent())

async function pointAt(page: Page, name: string): Promise<void> {
  await page.locator('.paper canvas').waitFor()
  const { x, y, width, height } = (await node(page, name).boundingBox())!
  await page.mouse.move(x + width / 2, y + height / 2)
}

async function drag(page: Page, from: string, to: string): Promise<void> {
  await pointAt(page, from)
  await page.mouse.down()
  await pointAt(page, to)
  await page.mouse.up()
}

test('a user solves two puzzles with the keyboard and the mouse, and copies a link that replays', async () => {
  const page = await visitor.open('#/playground')
  await node(page, 'c').press('ArrowRight')
  await page.keyboard.press('Enter')
  await heard(page).toBe('Crashed d. With d down, the rumor reaches 6 of 13 nodes, with 4 duplicates. Solved.')
  await page.getByRole('button', { name: strings.puzzle.next }).click()
  await drag(page, 'f', 'm')
  await heard(page).toContain('all 13 nodes, with 12 duplicates. Survived all 14 crashes.')
  expect(await accessibilityViolations(page)).toEqual([])

  await page.getByRole('button', { name: strings.copy.link.label }).click()
  const link = await page.evaluate<string>('navigator.clipboard.readText()')
  const { spec, fingerprint } = readLink(link)
  const run = new Run(spec)
  run.finish()
  expect(fingerprint).toBe(run.session.simulation.fingerprint)

  await page.goto(link.replace(',f-m', ',f-z'))
  await eventually(() => page.getByRole('alert').innerText()).toContain(`"f-z" names a node that isn't in the drawing`)
  await page.goto(link.slice(0, link.indexOf(',f-m')))
  await eventually(() => page.getByRole('alert').innerText()).toContain(strings.noPublisher)
  expect(await page.locator('.drawing-editor').count()).toBe(0)
  await page.goto(link.replace(',f-m', ''))
  await heard(page).toContain('With d down, the rumor reaches 6 of 13 nodes')
})

test("an edit's delayed update of the URL doesn't replace a broken link that was opened since", async () => {
  const page = await visitor.open('#/playground')
  const broken = '#/playground/gossip?drawing=broken'
  await node(page, 'd').press('Enter')
  // The page's timers fire in order, so this one follows the update.
  await page.evaluate(`location.hash = '${broken}'; new Promise((resolve) => setTimeout(resolve, 500))`)
  expect(new URL(page.url()).hash).toBe(broken)
})

releaseTest('a reload and a copied link keep the puzzle, and a pause before a drag crashes nothing', async () => {
  const page = await visitor.open('#/playground?puzzle=4')
  async function hold(name: string): Promise<void> {
    await pointAt(page, name)
    await page.mouse.down()
    // The page's timers fire in order, so this one follows the one that makes it a long press.
    await page.evaluate('new Promise((resolve) => setTimeout(resolve, 300))')
  }
  await hold('h')
  const { x, y } = (await node(page, 'h').boundingBox())!
  await page.mouse.move(x - 10, y - 10, { steps: 4 })
  await page.mouse.up()
  await hold('d')
  await page.mouse.up()
  await heard(page).toMatch(/^Crashed d\. With d down, .* The rumor still reaches m\.$/)
  await page.getByRole('button', { name: strings.copy.link.label }).click()
  expect(readLink(await page.evaluate<string>('navigator.clipboard.readText()')).puzzle).toBe(4)
  await page.waitForURL(/puzzle=4;.*do=crash/)
  await page.reload()
  await heard(page).toMatch(/With d down, .* The rumor still reaches m\.$/)
})

releaseTest('blames the starter code for sending nothing, unless the publisher is down', async () => {
  const page = await visitor.open('#/playground')
  await page.getByLabel(strings.protocol.label).selectOption('lab')
  await heard(page).toContain('The lab code sent no messages.')
  expect(await page.getByRole('link', { name: strings.openLab }).getAttribute('href')).toMatch(/practice\/#03-gossip$/)
  await node(page, 'a').press('Enter')
  await heard(page).toContain('With the publisher down')
})

test("stops a broadcast storm in the lab code that's saved in the browser", async () => {
  const page = await visitor.open('#/playground')
  // The published site also has the practice site, which holds the compiler.
  const path = join(practiceDir, esbuildPath)
  await page.route(`**/practice/${esbuildPath}`, (route) => route.fulfill({ path }))
  const storm = `export class Gossip {
    constructor(private host) {}
    onCommand() { this.onMessage() }
    onMessage() { for (const peer of this.host.neighbors) this.host.send(peer, { type: 'rumor' }) }
  }`
  const work = JSON.stringify({ files: { 'gossip.ts': storm } })
  await page.evaluate(`localStorage.setItem('${workStorageKey('03-gossip')}', ${JSON.stringify(work)})`)
  await page.getByLabel(strings.protocol.label).selectOption('lab')
  await eventually(() => page.getByRole('alert').innerText()).toContain('still busy after 50,000 events')
})

releaseTest(
  'the audience follows a drawing in the presenter view, and Next returns both windows to the same beat',
  async () => {
    const slide = await slideWith('course.md', fanoutDemo)
    const audience = await visitor.open(`#/${slide}`)
    const demo = await DemoPage.on(audience)
    const presenter = await audience.context().newPage()
    await presenter.goto(`${inject('siteUrl')}#/presenter/${slide}`)
    const presented = await DemoPage.on(presenter)
    const beats = () => eventually(() => Promise.all([presented.beat(), demo.beat()]))
    await presenter.keyboard.press('PageDown')
    await beats().toEqual([1, 1])

    await presenter.keyboard.press('n')
    await node(presenter, 'd').press('Enter')
    await eventually(() => audience.locator('.room-drawing h2').innerText()).toContain('6 of 13 nodes')
    // This key would reset the demo if it reached the slide.
    await presenter.keyboard.press('0')
    await presenter.keyboard.press('PageDown')
    await audience.locator('.room-drawing').waitFor({ state: 'detached' })
    await presenter.locator('.drawing-editor').waitFor({ state: 'detached' })
    await beats().toEqual([1, 1])
    await presenter.keyboard.press('PageDown')
    await beats().toEqual([2, 2])
  },
)

/** Tests mouse interaction with a demo in the gossip deck. See keys.release.test.ts for keyboard input. */
import { findScenario, readLink, Run, toLink } from '@peerlab/engine'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest'
import { clock, strings } from '../../../ui/player/strings.ts'
import { eventually, frames, DemoPage, slideNumber } from '../support/demo.ts'
import { fanoutDemo, slideWith } from '../support/slides.ts'
import { ResettableDemo } from '../support/resettable-demo.ts'
import { Visitor } from '../support/visitor.ts'

const { states, parameters, measures } = findScenario('gossip')
const labelOf = (id: string): string => states.find((state) => state.id === id)!.label

let visitor: Visitor
let slide = 0
let untouched: ResettableDemo

beforeAll(async () => {
  slide = await slideWith('course.md', fanoutDemo)
  visitor = await Visitor.at(inject('siteUrl'))
  untouched = new ResettableDemo(visitor, slide)
}, 300_000)

afterAll(() => visitor?.close())

async function openDemo(): Promise<{ readonly page: Page; readonly demo: DemoPage }> {
  const demo = await untouched.show()
  return { page: demo.page, demo }
}

/** Replays a link in Node up to its playhead. */
function runAt(link: string): Run {
  const { spec, playhead } = readLink(link)
  const run = new Run(spec)
  run.finish({ until: playhead! })
  return run
}

/** Shift-clicks a node to open its explanation. */
async function requestExplanation(demo: DemoPage, node: number): Promise<void> {
  const { x, y } = await demo.node(node)
  await demo.page.keyboard.down('Shift')
  await demo.page.mouse.click(x, y)
  await demo.page.keyboard.up('Shift')
}

/** Expects exactly one explanation, which matches the node's state at the playhead. */
async function expectExplanation(demo: DemoPage, node: number): Promise<void> {
  const has = runAt(await demo.link()).world.state(node) === 'unaware' ? 'never received' : 'has had'
  await eventually(() => demo.why.locator('p').allInnerTexts()).toEqual([
    expect.stringMatching(`^node ${node} ${has} m0`),
  ])
}

const percentOf = (run: Run): number => Math.round(100 * run.world.measures()['coverage']!)
const reachedIn = (run: Run): number => Math.round(run.session.simulation.size * run.world.measures()['coverage']!)

/** Counts the distinct colors in an element's screenshot. An invisible element has only one. */
async function countColors(element: Locator): Promise<number> {
  const screenshot = (await element.screenshot()).toString('base64')
  return await element.page().evaluate(`(async () => {
    const image = new Image()
    image.src = 'data:image/png;base64,${screenshot}'
    await image.decode()
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')
    context.drawImage(image, 0, 0)
    return new Set(new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer)).size
  })()`)
}

function fingerprintOf(link: string): string {
  const run = runAt(link)
  run.finish()
  return run.session.simulation.fingerprint
}

// A demo behaves the same in both color schemes. walk.sampled.test.ts checks how it looks in the dark one.
describe('a demo', () => {
  test('a demo shows the same state at a given time regardless of the seek order', async () => {
    const { demo } = await openDemo()
    const end = await demo.end()
    const { spec } = readLink(await demo.link())
    const seen = new Map<number, string>()
    for (const fraction of [0, 1, 0.3, 0.7, 0.3, 1, 0]) {
      await demo.scrub(end * fraction)
      expect(await demo.time()).toBeCloseTo(end * fraction, 3)
      expect(await demo.result()).toBe(reachedIn(runAt(toLink(spec, { playhead: await demo.time() }))))
      const readings = await demo.readings()
      expect(readings).toBe(seen.get(fraction) ?? readings)
      seen.set(fraction, readings)
    }
    expect(new Set(seen.values()).size).toBe(4)
  })

  test('a demo keeps its controls visible in forced-colors mode', async () => {
    const { page, demo } = await openDemo()
    await page.emulateMedia({ forcedColors: 'active' })
    for (const part of [demo.scrubber, demo.control('fanout'), demo.playButton, demo.network])
      expect.soft(await countColors(part), String(part)).toBeGreaterThan(2)
    await page.emulateMedia({ forcedColors: 'none' })
  })

  test('a demo advances while playing and stops when paused', async () => {
    const { page, demo } = await openDemo()
    const time = await demo.time()
    const reached = await demo.result()
    await demo.playUntil(async () => (await demo.result()) > reached)
    const paused = await demo.time()
    expect(paused).toBeGreaterThan(time)
    await frames(page)
    expect(await demo.time()).toBe(paused)
    expect(await demo.result()).toBe(reachedIn(runAt(await demo.link())))
  })

  test('a demo steps forward and back through the same events', async () => {
    const { demo } = await openDemo()
    await demo.scrub((await demo.end()) / 2)
    const steps: [number, string][] = []
    for (let step = 0; step < 4; step++) {
      await demo.button(strings.stepForward).click()
      steps.push([await demo.time(), await demo.readings()])
    }
    for (const [i, [time]] of steps.slice(1).entries()) expect(time).toBeGreaterThan(steps[i]![0])
    await demo.scrub((steps.at(-2)![0] + steps.at(-1)![0]) / 2)
    for (const [time, readings] of steps.slice(0, -1).reverse()) {
      await demo.button(strings.stepBack).click()
      expect(await demo.time()).toEqual(time)
      expect(await demo.readings()).toEqual(readings)
    }
  })

  test('a demo replays its beat as a what-if run when a parameter changes', async () => {
    const { demo } = await openDemo()
    await demo.scrub(await demo.end())
    const before = await demo.link()
    await demo.control(parameters['fanout']!.label).fill('5')
    await demo.settled()
    expect(await demo.time()).toBeLessThan(await demo.end())
    expect(await demo.isPlaying()).toBe(true)
    expect(await demo.caption()).toMatch(/^fanout\D+5 instead of \d$/)
    await demo.scrub(await demo.end())
    const after = await demo.link()
    expect(readLink(after).spec.parameters).toEqual({ ...readLink(before).spec.parameters, fanout: 5 })
    expect(readLink(after).fingerprint).toBe(fingerprintOf(after))
    expect(await demo.result()).toBe(reachedIn(runAt(after)))
  })

  test('a demo crashes a node on double-click and restarts it on a second double-click', async () => {
    const { page, demo } = await openDemo()
    await demo.scrub((await demo.end()) / 2)
    const node = 7
    const { x, y } = await demo.node(node)
    for (const [action, state] of [
      ['crash', 'down'],
      ['restart', 'unaware'],
    ] as const) {
      await page.mouse.dblclick(x, y)
      await eventually(() => demo.isPlaying()).toBe(true)
      await demo.playButton.click()
      await demo.settled()
      const link = await demo.link()
      expect(readLink(link).spec.actions?.at(-1)?.input).toEqual({ action, with: { node } })
      expect(readLink(link).fingerprint).toBe(fingerprintOf(link))
      expect((await demo.node(node)).text).toBe(strings.nodeLabel(node, labelOf(state)))
      const events = await demo.openDrawer('log')
      await eventually(() => events.innerText()).toContain(`${node}\t${action}`)
      await demo.drawer.getByRole('button', { name: strings.close }).click()
    }
  })

  test('a demo publishes a message from the clicked node', async () => {
    const { page, demo } = await openDemo()
    const { x, y } = await demo.node(3)
    await page.mouse.click(x, y)
    await eventually(() => demo.isPlaying()).toBe(true)
    await demo.settled()
    const link = await demo.link()
    expect(readLink(link).spec.actions?.map(({ input }) => input)).toEqual([{ action: 'publish', with: { node: 3 } }])
    expect(readLink(link).fingerprint).toBe(fingerprintOf(link))
  })

  test('a demo has a drawer with the controls, event log, messages, metrics, and legend', async () => {
    const { demo } = await openDemo()
    await demo.scrub(await demo.end())
    const run = runAt(await demo.link())
    const { events, packets } = run.session.simulation
    const controls = await demo.openDrawer('controls')
    for (const { label } of Object.values(parameters))
      expect(await controls.getByLabel(label, { exact: true }).count()).toBe(1)
    const log = await demo.openDrawer('log')
    // The log omits each node's start event.
    const { size } = run.session.simulation
    expect(await log.locator('tbody tr').count()).toBe(events - size)
    const messages = await demo.openDrawer('sequence')
    expect(packets.sent).toBeGreaterThan(0)
    expect(await messages.locator('.arrow').count()).toBe(Math.min(packets.sent, 20))
    const numbers = await demo.openDrawer('table')
    const rows = await numbers.locator('table').first().locator('tbody tr').allInnerTexts()
    expect(rows.map((row) => row.split('\t')[0])).toEqual(measures.map(({ label }) => label))
    expect(rows[0]!.split('\t').slice(1)).toEqual([`${percentOf(run)}%`, `${percentOf(run)}%`])
    const legend = await demo.openDrawer('legend')
    for (const { label } of states) expect(await legend.getByText(label, { exact: true }).count()).toBe(1)
    await demo.drawer.getByRole('button', { name: strings.close }).click()
    expect(await demo.drawer.count()).toBe(0)
  })

  test('a demo explains a node’s state, including after a parameter change and after returning to the slide', async () => {
    const { page, demo } = await openDemo()
    await demo.scrub(await demo.end())
    await requestExplanation(demo, 4)
    await expectExplanation(demo, 4)
    const time = await demo.time()
    await demo.control(parameters['fanout']!.label).fill('5')
    await demo.settled()
    await demo.playButton.click()
    await demo.scrub(time)
    await expectExplanation(demo, 4)
    await demo.why.getByRole('button', { name: strings.close }).click()
    for (const [key, number] of [
      ['Shift+ArrowRight', slide + 1],
      ['Shift+ArrowLeft', slide],
    ] as const) {
      await page.keyboard.press(key)
      await eventually(() => slideNumber(page)).toBe(number)
    }
    await requestExplanation(demo, 6)
    await expectExplanation(demo, 6)
  })

  test('a long press on a node opens its explanation without triggering the click action', async () => {
    const { demo } = await openDemo()
    await demo.scrub(await demo.end())
    const link = await demo.link()
    const { x, y } = await demo.node(5)
    await demo.network.dispatchEvent('pointerdown', { pointerId: 1, pointerType: 'touch', clientX: x, clientY: y })
    await expectExplanation(demo, 5)
    expect(await demo.link()).toBe(link)
  })

  test('a demo finishes loading a node’s explanation after the user leaves the slide and returns', async () => {
    const { page, demo } = await openDemo()
    await demo.scrub(await demo.end())
    await page.evaluate(`{
      window.isHeld = true
      const post = Worker.prototype.postMessage
      Worker.prototype.postMessage = function (...message) { if (!isHeld) post.apply(this, message) }
    }`)
    await requestExplanation(demo, 4)
    await demo.why.waitFor()
    await page.keyboard.press('Shift+ArrowRight')
    await eventually(() => page.workers()).toHaveLength(0)
    await page.evaluate('window.isHeld = false')
    expect(await page.locator('.demo-why p').count()).toBe(0)
    await page.keyboard.press('Shift+ArrowLeft')
    await expectExplanation(demo, 4)
  })

  test('a demo copies a link that opens the same run at the same time in the playground', async () => {
    const { demo } = await openDemo()
    await demo.scrub((await demo.end()) / 3)
    const link = await demo.link()
    const time = await demo.clock()
    const playground = await DemoPage.on(await visitor.open(link.slice(link.indexOf('#'))))
    await eventually(() => playground.clock()).toBe(time)
    expect(await playground.percent()).toBe(percentOf(runAt(link)))
    expect(await playground.link()).toBe(link)
    await eventually(() => playground.page.url()).toBe(link)
    expect(readLink(link).fingerprint).toBe(fingerprintOf(link))
    expect(clock(readLink(link).playhead!)).toBe(time)
    expect(await playground.box.locator('p[role=status]').count()).toBe(0)
  })
})

test('no page logged an error or made an external request', () => {
  expect(visitor.errors).toEqual([])
})

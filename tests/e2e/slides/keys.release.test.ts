/** Checks that a presentation remote works after any mouse interaction, and that every control works by keyboard. */
import { findScenario, readLink } from '@peerlab/engine'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest'
import { strings } from '../../../ui/player/strings.ts'
import { eventually, frames, DemoPage, slideNumber } from '../support/demo.ts'
import { fanoutDemo, slideWith } from '../support/slides.ts'
import { ResettableDemo } from '../support/resettable-demo.ts'
import { Visitor } from '../support/visitor.ts'

const { parameters } = findScenario('gossip')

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

/** Drags a control slightly to the right from its center. */
async function drag(page: Page, control: Locator): Promise<void> {
  const { x, y, width, height } = (await control.boundingBox())!
  await page.mouse.move(x + width / 2, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + width / 2 + 20, y + height / 2, { steps: 3 })
  await page.mouse.up()
}

type Interaction = (demo: DemoPage, page: Page) => Promise<void>

const mouseInteractions: readonly (readonly [what: string, use: Interaction])[] = [
  ['clicking Play', (demo) => demo.playButton.click()],
  ['clicking Step', (demo) => demo.button(strings.stepForward).click()],
  ['dragging the scrubber', (demo, page) => drag(page, demo.scrubber)],
  ['dragging a parameter slider', (demo, page) => drag(page, demo.control(parameters['fanout']!.label))],
  ['changing the speed', (demo) => demo.button(/^Speed/).click()],
  ['changing the seed', (demo) => demo.button(/^New seed/).click()],
  ['copying the link', async (demo) => void (await demo.link())],
  [
    'clicking a node',
    async (demo, page) => {
      const { x, y } = await demo.node(3)
      await page.mouse.click(x, y)
      await eventually(() => demo.isPlaying()).toBe(true) // The demo first waits for a possible double-click.
    },
  ],
  [
    'Shift-clicking a node',
    async (demo, page) => {
      const { x, y } = await demo.node(3)
      await page.keyboard.down('Shift')
      await page.mouse.move(x, y)
      await page.mouse.down()
      await page.keyboard.down('Shift') // Simulates key repeat.
      await page.mouse.up()
      await page.keyboard.up('Shift')
      await demo.why.waitFor()
    },
  ],
  ['opening the drawer', async (demo) => void (await demo.openDrawer('log'))],
  [
    'changing a parameter in the drawer',
    async (demo, page) => {
      const controls = await demo.openDrawer('controls')
      await drag(page, controls.getByLabel(parameters['loss']!.label, { exact: true }))
    },
  ],
  [
    'closing the drawer',
    async (demo) => {
      await demo.openDrawer('legend')
      await demo.drawer.getByRole('button', { name: strings.close }).click()
      await demo.drawer.waitFor({ state: 'detached' })
    },
  ],
]

describe('the remote after mouse input', () => {
  // Remotes send one of these two keys, so we alternate between them.
  const cases = mouseInteractions.map(
    ([what, interact], i) => [what, i % 2 === 0 ? 'ArrowRight' : 'PageDown', interact] as const,
  )
  test.each(cases)('after %s, %s plays the next beat', async (_what, key, interact) => {
    const { page, demo } = await openDemo()
    await interact(demo, page)
    await page.keyboard.press(key)
    await eventually(() => demo.beat()).toBe(2)
    await page.keyboard.press('PageUp')
    await eventually(() => demo.beat()).toBe(1)
  })
})

/** Presses Tab until the control has focus. */
async function tabTo(page: Page, control: Locator): Promise<void> {
  // A lookup by role scans the whole page, so we do it only once.
  const found = await control.elementHandle()
  const hasFocus = (): Promise<boolean> => found.evaluate((element) => element === element.ownerDocument.activeElement)
  for (let key = 0; !(await hasFocus()); key++) {
    if (key > 60) throw new Error(`Couldn't reach ${String(control)} with the Tab key.`)
    await page.keyboard.press('Tab')
  }
}

describe('keyboard-only use', () => {
  test('the keyboard can reach every demo control, and the focused control has an outline', async () => {
    const { page, demo } = await openDemo()
    const controls = demo.box.locator(':is(button, input, select, [tabindex="0"]):not([inert] *)')
    const count = await controls.count()
    expect(count).toBeGreaterThan(9)
    for (let i = 0; i < count; i++) {
      await tabTo(page, controls.nth(i))
      const [style, width] = (await controls.nth(i).evaluate((element) => {
        const { outlineStyle, outlineWidth } = element.ownerDocument.defaultView!.getComputedStyle(element)
        return [outlineStyle, parseFloat(outlineWidth)]
      })) as [string, number]
      expect.soft(style, `the outline of ${String(controls.nth(i))}`).not.toBe('none')
      expect.soft(width, `the outline of ${String(controls.nth(i))}`).toBeGreaterThan(0)
    }
  })

  test('plays, pauses, and steps without changing the slide', async () => {
    const { page, demo } = await openDemo()
    await tabTo(page, demo.playButton)
    await page.keyboard.press('Space')
    expect(await demo.isPlaying()).toBe(true)
    await eventually(() => demo.time()).toBeGreaterThan(0)
    await page.keyboard.press('Enter')
    expect(await demo.isPlaying()).toBe(false)
    const time = await demo.time()
    await tabTo(page, demo.button(strings.stepForward))
    await page.keyboard.press('Enter')
    expect(await demo.time()).toBeGreaterThan(time)
    await page.keyboard.press('Shift+Tab')
    await page.keyboard.press('Enter')
    expect(await demo.time()).toBeLessThanOrEqual(time)
    expect([await slideNumber(page), await demo.beat()]).toEqual([slide, 1])
  })

  test('the keyboard can seek, start playback from the scrubber, and change the parameters, speed, and seed', async () => {
    const { page, demo } = await openDemo()
    const end = await demo.end()
    await tabTo(page, demo.scrubber)
    await page.keyboard.press('End')
    expect(await demo.time()).toBe(end)
    await page.keyboard.press('ArrowLeft')
    expect(await demo.time()).toBeLessThan(end)
    await page.keyboard.press('Home')
    expect(await demo.time()).toBe(0)
    await page.keyboard.press('Space')
    expect(await demo.isPlaying()).toBe(true)
    const before = readLink(await demo.link()).spec
    await tabTo(page, demo.control(parameters['fanout']!.label))
    await page.keyboard.press('ArrowRight')
    await tabTo(page, demo.button(/^New seed/))
    await page.keyboard.press('Enter')
    await tabTo(page, demo.button(/^Speed/))
    await page.keyboard.press('Enter')
    expect(await demo.button(/^Speed/).innerText()).toBe('2×')
    const after = readLink(await demo.link()).spec
    expect(after.seed).toBe(before.seed + 1)
    expect(after.parameters!['fanout']).toBe((before.parameters!['fanout'] as number) + 1)
    await frames(page)
    expect([await slideNumber(page), await demo.beat()]).toEqual([slide, 1])
  })

  test('the keyboard can select a node, trigger its action, and open its explanation, and focus is restored afterward', async () => {
    const { page, demo } = await openDemo()
    await tabTo(page, demo.network)
    for (const key of ['ArrowRight', 'ArrowDown', 'ArrowLeft', 'ArrowUp', 'ArrowRight', 'ArrowRight'])
      await page.keyboard.press(key)
    expect(await demo.box.locator('.label').innerText()).toMatch(/^node 1:/)
    for (const key of ['Delete', 'Delete', 'Enter']) {
      await page.keyboard.press(key)
      await demo.settled()
    }
    const inputs = readLink(await demo.link()).spec.actions?.map(({ input }) => input)
    expect(inputs).toEqual(['crash', 'restart', 'publish'].map((action) => ({ action, with: { node: 1 } })))
    await tabTo(page, demo.network)
    await page.keyboard.press('?')
    await eventually(() => demo.why.locator('.answer').count()).toBe(1)
    await page.keyboard.press('Escape')
    expect(await demo.why.count()).toBe(0)
    await eventually(() => demo.network.evaluate((canvas) => canvas === canvas.ownerDocument.activeElement)).toBe(true)
    expect([await slideNumber(page), await demo.beat()]).toEqual([slide, 1])
  })

  test('opens the drawer, operates its tabs and controls, and restores focus', async () => {
    const { page, demo } = await openDemo()
    const more = demo.button(strings.more)
    await tabTo(page, more)
    await page.keyboard.press('Enter')
    for (const tab of Object.values(strings.tabs)) {
      await tabTo(page, demo.drawer.getByRole('tab', { name: tab }))
      await page.keyboard.press('Enter')
      expect(await demo.drawer.getByRole('tabpanel').getAttribute('aria-label')).toBe(tab)
    }
    await tabTo(page, demo.drawer.getByRole('tab', { name: strings.tabs.controls }))
    await page.keyboard.press('Enter')
    await tabTo(page, demo.drawer.getByLabel(parameters['style']!.label, { exact: true }))
    await page.keyboard.press('ArrowUp')
    await page.keyboard.press('Escape')
    expect(await demo.drawer.count()).toBe(0)
    await eventually(() => more.evaluate((button) => button === button.ownerDocument.activeElement)).toBe(true)
    expect(readLink(await demo.link()).spec.parameters!['style']).toBe('flood')
    expect([await slideNumber(page), await demo.beat()]).toEqual([slide, 1])
  })
})

test('no page logged an error or made an external request', () => {
  expect(visitor.errors).toEqual([])
})

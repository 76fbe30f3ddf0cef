import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { controlsKey } from '../../../ui/demo/beats/strings.ts'
import { strings } from '../../../ui/player/strings.ts'

/** Polls an assertion. The timeout is long because a worker may have to start on a busy machine. */
export const eventually = <T>(read: () => T | Promise<T>) => expect.poll(read, { timeout: 60_000, interval: 20 })

/** A page object for the demo or comparison on the current slide. */
export class DemoPage {
  readonly page: Page
  readonly box: Locator

  private constructor(page: Page) {
    this.page = page
    this.box = page.locator('.demo, .compare').locator('visible=true').first()
  }

  /** Waits for the page's demo to finish loading its run. */
  static async on(page: Page): Promise<DemoPage> {
    const demo = new DemoPage(page)
    await demo.box.waitFor()
    await demo.settled()
    return demo
  }

  /** Waits until the requested run has loaded or failed. */
  async settled(): Promise<void> {
    await eventually(() => this.box.getAttribute('aria-busy')).toBe('false')
  }

  /** Opens the controls, which a demo with beats hides at first. */
  async showControls(): Promise<void> {
    if (!(await this.playButton.isVisible())) await this.page.keyboard.press(controlsKey)
    await this.playButton.waitFor()
  }

  /** Returns how many beats have started. */
  async beat(): Promise<number> {
    return Number(await this.box.locator('.beat-stage').getAttribute('data-beat'))
  }

  async caption(): Promise<string> {
    return await this.box.locator('.beat-caption').innerText()
  }

  /** Returns the current beat's first result, without its unit. */
  async result(): Promise<number> {
    return parseInt(await this.box.locator('.result.is-current .amount').first().innerText(), 10)
  }

  button(name: string | RegExp): Locator {
    return this.box.getByRole('button', { name, exact: true })
  }

  get playButton(): Locator {
    return this.box.locator('.play')
  }

  get scrubber(): Locator {
    return this.box.getByRole('slider', { name: strings.timeline })
  }

  get network(): Locator {
    return this.box.getByRole('img', { name: strings.network }).first()
  }

  get drawer(): Locator {
    return this.box.locator('.demo-drawer')
  }

  get why(): Locator {
    return this.box.getByRole('dialog')
  }

  control(label: string): Locator {
    return this.box.locator('.side').getByLabel(label, { exact: true })
  }

  /** Returns the run's duration in milliseconds. */
  async end(): Promise<number> {
    return Number(await this.scrubber.getAttribute('max'))
  }

  /** Returns the playhead position in milliseconds. */
  async time(): Promise<number> {
    return Number(await this.scrubber.inputValue())
  }

  async clock(): Promise<string> {
    return await this.box.locator('.time').innerText()
  }

  /** Returns the headline percentage of a demo without beats. For a comparison, `side` selects the run. */
  async percent(side = 0): Promise<number> {
    return parseInt(await this.box.locator('.demo-chart .number').nth(side).innerText(), 10)
  }

  /** Returns the clock and every result that a demo with beats shows. */
  async readings(): Promise<string> {
    return (await this.box.locator('.time, .amount').allInnerTexts()).join(' ')
  }

  async isPlaying(): Promise<boolean> {
    return (await this.playButton.getAttribute('aria-label')) === strings.pause
  }

  /** Moves the playhead with the scrubber. */
  async scrub(millis: number): Promise<void> {
    await this.scrubber.fill(String(millis))
  }

  /** Plays until the condition holds, and then pauses. */
  async playUntil(condition: () => Promise<boolean>): Promise<void> {
    await this.playButton.click()
    await eventually(condition).toBe(true)
    if (await this.isPlaying()) await this.playButton.click()
    expect(await this.isPlaying()).toBe(false)
  }

  /** Selects a node with the keyboard and returns its screen position and label text. */
  async node(node: number): Promise<{ readonly x: number; readonly y: number; readonly text: string }> {
    const label = this.box.locator('.label').first()
    await this.page.mouse.move(1, 1)
    await this.network.focus()
    const labelPattern = new RegExp(`^node ${node}:`)
    for (let key = 0; !(await label.isVisible()) || !labelPattern.test(await label.innerText()); key++) {
      if (key > node + 1)
        throw new Error(`Couldn't reach node ${node} with the arrow key. The label is: ${await label.innerText()}`)
      await this.network.press('ArrowRight')
    }
    const text = await label.innerText()
    const style = (await label.getAttribute('style')) ?? ''
    const [left, top] = ['left', 'top'].map((side) => Number(new RegExp(`${side}: ([\\d.]+)px`).exec(style)?.[1]))
    const isRight = ((await label.getAttribute('class')) ?? '').includes('right')
    const canvas = (await this.network.boundingBox())!
    // The label is offset from its node in slide pixels, which equal screen pixels at the tests' viewport size.
    return { x: canvas.x + left! + (isRight ? 16 : -16), y: canvas.y + top! + 14, text }
  }

  /** Clicks Copy link and returns the clipboard's contents. */
  async link(): Promise<string> {
    await this.page.evaluate(`navigator.clipboard.writeText('')`)
    // The button's label changes briefly after a click. We take the first match, because the embed code button may
    // match too.
    await this.button(new RegExp(`^(?:${strings.copyLink}|${strings.copied})$`))
      .first()
      .click()
    const read = (): Promise<string> => this.page.evaluate('navigator.clipboard.readText()')
    await eventually(read).not.toBe('')
    return await read()
  }

  async openDrawer(tab: keyof typeof strings.tabs): Promise<Locator> {
    if (!(await this.drawer.isVisible())) await this.button(strings.more).click()
    await this.drawer.getByRole('tab', { name: strings.tabs[tab] }).click()
    return this.drawer.getByRole('tabpanel')
  }
}

/** Returns the 1-based number of the current slide. */
export async function slideNumber(page: Page): Promise<number> {
  const current = page.locator('#slideshow .slidev-page:not([style*="display: none"])')
  return Number(await current.first().getAttribute('data-slidev-no'))
}

/** Waits for several animation frames, so that any running animation has advanced. */
export async function frames(page: Page, count = 10): Promise<void> {
  await page.evaluate(`(async () => {
    for (let i = 0; i < ${count}; i++) await new Promise((resolve) => requestAnimationFrame(resolve))
  })()`)
}

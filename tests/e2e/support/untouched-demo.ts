import { readLink, type RunSpec } from '@peerlab/engine'
import type { StageState } from '../../../slides/theme/stage-client/stage-state.ts'
import { strings } from '../../../slides/theme/player/strings.ts'
import { demoEntry } from '../../../stage/messages.ts'
import { eventually, ShownDemo } from './demo.ts'
import type { Visitor } from './visitor.ts'

/**
 * One window for all tests of a demo, each of which finds it as if nobody had been there. To load the deck again would do
 * that too, and takes seconds of the processor.
 */
export class UntouchedDemo {
  readonly #visitor: Visitor
  readonly #slide: number
  readonly #sides: readonly NonNullable<RunSpec['parameters']>[]
  #first: { readonly demo: ShownDemo; readonly link: string } | undefined

  /** @param sides what is different on each side of a comparison */
  constructor(visitor: Visitor, slide: number, sides: readonly NonNullable<RunSpec['parameters']>[] = [{}]) {
    this.#visitor = visitor
    this.#slide = slide
    this.#sides = sides
  }

  /** After the click that shows the finding: the next one leaves the slide. */
  get #address(): string {
    return `#/${this.#slide}?clicks=1`
  }

  async show(): Promise<ShownDemo> {
    if (this.#first !== undefined) return await this.#showAgain(this.#first)
    const demo = await ShownDemo.on(await this.#visitor.openForAll(this.#address))
    this.#first = { demo, link: await demo.link() }
    return demo
  }

  async #showAgain({ demo, link }: { readonly demo: ShownDemo; readonly link: string }): Promise<ShownDemo> {
    const { page, why, drawer } = demo
    // Where a test failed, it may have ended elsewhere.
    await page.evaluate(`location.hash = '${this.#address}'`)
    await demo.box.waitFor()
    for (const panel of [why, drawer])
      if (await panel.isVisible()) await panel.getByRole('button', { name: strings.close }).click()
    // A click where no node is: none is chosen any more.
    for (const event of ['pointerdown', 'click']) await demo.network.dispatchEvent(event)
    const { spec, playhead = 0 } = readLink(link)
    const specs = this.#sides.map((side) => ({ ...spec, parameters: { ...spec.parameters, ...side } }))
    const state: StageState = { specs, playhead, isPlaying: false, speed: 1 }
    // Another window of the browser has the demo where it was at first.
    const said = { entry: [demoEntry(this.#slide), state], by: 'another window' }
    await page.evaluate(`{
      new BroadcastChannel('peerlab-room').postMessage(${JSON.stringify(said)})
      document.activeElement.blur()
    }`)
    await page.mouse.move(1, 1)
    await eventually(() => demo.link()).toBe(link)
    await demo.settled()
    return demo
  }
}

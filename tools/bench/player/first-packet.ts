import type { Locator } from 'playwright-core'

/**
 * From the click on play to the first frame that shows a packet, in ms; undefined where none came within five seconds, as in
 * pictures that have no network.
 */
export async function timeFirstPacket(demo: Locator): Promise<number | undefined> {
  return await demo.evaluate(async (element) => {
    const canvas = element.querySelector<HTMLCanvasElement>('.demo-network > canvas')
    if (canvas === null || canvas.width === 0) return undefined
    const context = canvas.getContext('2d')!
    // Every second pixel of every second row: a packet has more.
    const look = (): number => {
      const { data, width, height } = context.getImageData(0, 0, canvas.width, canvas.height)
      let seen = 0
      for (let y = 0; y < height; y += 2)
        for (let x = 0; x < width; x += 2) if (data[4 * (y * width + x) + 3] !== 0) seen++
      return seen
    }
    const before = look()
    const start = performance.now()
    element.querySelector<HTMLButtonElement>('.play')!.click()
    for (;;) {
      const now = await new Promise<number>((resolve) => requestAnimationFrame(resolve))
      if (look() !== before) return now - start
      if (now - start > 5000) return undefined
    }
  })
}

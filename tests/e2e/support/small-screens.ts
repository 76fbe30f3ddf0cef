import type { Page } from 'playwright-core'

/** A phone, and a laptop at 200 % zoom. */
export const smallScreens = [
  { width: 390, height: 844 },
  { width: 640, height: 360 },
] as const

/** What a thumb does not reach on a page: controls past its edges or under 44 px, and what makes it wider than the screen. */
export async function misfitsOf(page: Page): Promise<string[]> {
  return await page.evaluate(`(() => {
    const { clientWidth, scrollWidth } = document.documentElement
    const controls = [...document.querySelectorAll('button, select, summary, input:not([type=radio], [type=checkbox])')]
    const misfits = controls.flatMap((control) => {
      const { left, right, width, height } = control.getBoundingClientRect()
      const fits = left >= 0 && right <= clientWidth + 1 && width >= 43.5 && height >= 43.5
      const name = control.getAttribute('aria-label') ?? control.textContent.trim()
      return fits || !control.checkVisibility() ? [] : [name + ': ' + [left, right, width, height].map(Math.round)]
    })
    return scrollWidth > clientWidth ? ['the page: ' + scrollWidth, ...misfits] : misfits
  })()`)
}

/** The size of the network that a demo on a page shows, as shares of the screen. */
export async function networkShare(page: Page): Promise<{ readonly width: number; readonly height: number }> {
  const { width, height } = (await page.locator('.demo-network').boundingBox())!
  const screen = page.viewportSize()!
  return { width: width / screen.width, height: height / screen.height }
}

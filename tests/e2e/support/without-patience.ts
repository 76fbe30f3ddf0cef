import type { Page } from 'playwright-core'

/**
 * Does something in which code never comes back. The page gives up as soon as it may be late, and not after its usual time:
 * that long a processor would do nothing but turn in a loop.
 *
 * @param patience how long the page usually waits for it, in ms
 */
export async function withoutPatience(page: Page, patience: number, work: () => Promise<void>): Promise<void> {
  await page.evaluate(`{
    window.usualTimeout = setTimeout
    window.setTimeout = (run, time, ...more) => usualTimeout(run, time === ${patience} ? 100 : time, ...more)
  }`)
  try {
    await work()
  } finally {
    await page.evaluate('window.setTimeout = usualTimeout')
  }
}

import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Page } from 'playwright-core'

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/** What WCAG 2.2 asks for at its levels A and AA: a third quicker than with axe's own advice. */
export const byWcag = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa']

/**
 * In a page that has axe: the serious and critical faults of accessibility in an element, each with its places.
 *
 * @param runOnly tags of axe's rules; default: all of them
 */
export const seriousFaults = (runOnly?: readonly string[]): string => `(element) =>
  axe.run(element, ${JSON.stringify({ resultTypes: ['violations'], selectors: false, preload: false, runOnly })}).then(({ violations }) => violations
  .filter(({ impact }) => impact === 'serious' || impact === 'critical')
  .map(({ id, nodes }) => id + ': ' + nodes.map(({ html }) => html.slice(0, 160)).join(' | ')))`

/** Brings axe into a page; once is enough. */
export async function bringAxe(page: Page): Promise<void> {
  if (await page.evaluate(`typeof axe === 'undefined'`)) await page.evaluate(axe)
}

/**
 * The faults in all that a page shows. Slidev's own bar is left out: it has buttons in buttons, which this project cannot
 * mend, and nothing that the keys cannot do as well.
 */
export async function faultsOf(page: Page): Promise<string[]> {
  await bringAxe(page)
  // axe does not judge the contrast of text that something covers, and Slidev's empty layer for drawings covers each slide.
  await page.addStyleTag({ content: '#slide-content > svg { display: none }' })
  return await page.evaluate(`(${seriousFaults()})({ exclude: ['nav'] })`)
}

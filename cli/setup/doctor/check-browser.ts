import { existsSync } from 'node:fs'
import { findBrowser, howToGetBrowser, wishedBrowser } from '../../shared/browser/find-browser.ts'
import type { Finding } from '../../shared/finding.ts'

const check = 'browser'

/** For those who export or test. Slides and labs are content with any, such as Safari, and so is the doctor. */
export async function checkBrowser(find = findBrowser): Promise<Finding> {
  const wish = wishedBrowser()
  if (wish !== undefined && !existsSync(wish)) {
    return {
      check,
      message: `PEERLAB_BROWSER is "${wish}", but there is no such file.`,
      fix: 'Set it to the path of Chromium, Chrome or Edge, or unset it.',
    }
  }
  const path = await find()
  if (path !== undefined) return { check, message: `The browser for tests and export is ${path}.` }
  return { check, message: `Slides and labs run in your browser. To export or rehearse decks: ${howToGetBrowser}` }
}

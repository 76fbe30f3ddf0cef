import type { Browser } from 'playwright-core'
import { inject } from 'vitest'
import { launch } from '../../support/find-browser.ts'

/** Chromium optimizes code on a second processor. The pages of tests close before most of that work pays off. */
const optimizeLess = '--js-flags=--no-turbofan --invocation-count-for-maglev=5000'

/**
 * Starts the browser of all tests. The first ones may have to wait until it is installed.
 *
 * @param isOptimizing it compiles as a user's browser does: for tests of what is computed, to the last bit
 */
export async function launchBrowser({ isOptimizing = false } = {}): Promise<Browser> {
  const response = await fetch(inject('browserUrl'))
  const answer = await response.text()
  if (!response.ok) throw new Error(answer)
  return launch(answer, isOptimizing ? [] : [optimizeLess])
}

import { existsSync } from 'node:fs'
import { findBrowser, howToGetBrowser, configuredBrowser } from '../../shared/browser/find-browser.ts'
import type { DoctorResult } from '../../shared/doctor-result.ts'
import { describeMissingPackages, optionalPackages } from '../../shared/optional-packages.ts'

const check = 'browser'

/**
 * Only exporting and testing need Chromium. The slides and labs work in any browser, so the check passes without it.
 */
export async function checkBrowser(find = findBrowser): Promise<DoctorResult> {
  const configuredPath = configuredBrowser()
  if (configuredPath !== undefined && !existsSync(configuredPath)) {
    return {
      check,
      message: `PEERLAB_BROWSER is set to "${configuredPath}", but that file doesn't exist.`,
      fix: 'Set it to the path of Chromium, Chrome, or Edge, or unset it.',
    }
  }
  const path = await find()
  const packages = describeMissingPackages(optionalPackages.browser)
  if (path !== undefined && packages === undefined)
    return { check, message: `Found a browser for exports and tests: ${path}` }
  const message = [
    "Exports, rehearsals, and the audience's PDF of the slides won't work yet.",
    ...(path === undefined ? [howToGetBrowser] : []),
    ...(packages === undefined ? [] : [`They need ${packages.what}. ${packages.fix}`]),
  ]
  return { check, message: message.join(' '), isWarning: true }
}

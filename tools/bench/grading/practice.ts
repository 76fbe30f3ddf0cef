/**
 * `npm run bench -- practice` measures how long the practice site takes to check each reference solution, from the
 * keypress to the last result: once while the page is still starting, and once after a later edit. Run it on an idle machine.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { createContext } from '../../../cli/shared/context.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../../../cli/grading/lab/manifest.ts'
import { builtPractice } from '../../../cli/present/start/build-decks.ts'
import { strings } from '../../../apps/practice/strings.ts'
import { launchBrowser } from '../../../tests/support/find-browser.ts'
import { serveStatic } from '../../../tests/support/static-server.ts'

const { url, server } = await serveStatic(await builtPractice(createContext([])), '/')
const browser = await launchBrowser()
try {
  // The other labs open on a form or a dashboard instead of the editor.
  for (const lab of readManifests().filter(({ id }) => !/^1[56]/.test(id))) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
    await page.goto(`${url}#${lab.id}/${lab.tasks.at(-1)!.id}`)
    const first = await timeCheckSeconds(page, lab, '')
    await page.waitForTimeout(10_000) // The browser optimizes the compiler in the background at first.
    const later = await timeCheckSeconds(page, lab, '\n')
    console.log(`${lab.id.padEnd(24)} first ${first.toFixed(2)} s, later ${later.toFixed(2)} s`)
    await page.close()
  }
} finally {
  await browser.close()
  server.close()
}

async function timeCheckSeconds(page: Page, { id, files, tasks }: Manifest, suffix: string): Promise<number> {
  const editor = page.locator('.cm-content')
  // CodeMirror renders only the lines near the cursor, so fill() alone would leave the other lines in place.
  await editor.press('ControlOrMeta+A')
  await editor.press('Delete')
  await editor.fill(readFileSync(join(foldersOf(id).solution, files[0]!), 'utf8') + suffix)
  await page.waitForTimeout(1000)
  const start = performance.now()
  await editor.press('Control+Enter')
  await page.waitForFunction(
    (summary) => document.body.textContent.includes(summary),
    strings.checks.passes(tasks.length - 1),
    { polling: 20 },
  )
  return (performance.now() - start) / 1000
}

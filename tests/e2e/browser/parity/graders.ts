/** The places that grade a submission. Each `use…` function starts one for the current suite. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { build } from 'vite'
import { afterAll, beforeAll, expect } from 'vitest'
import type { Grader } from '../../../../cli/grading/grader.ts'
import type { TaskReport } from '../../../../cli/grading/report.ts'
import { builtPractice } from '../../../../cli/present/start/build-decks.ts'
import { createContext } from '../../../../cli/shared/context.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { workStorageKey } from '../../../../ui/labs/code/work.ts'
import { dirWith } from '../../../cli/support/class.ts'
import { isRelease } from '../../../support/sample.ts'
import { serveStatic } from '../../../support/static-server.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { launchBrowser } from '../../support/launch-browser.ts'
import { launchWebKit, type WebKit } from '../../support/webkit.ts'
import type { Submission } from './submissions.ts'

/** Returns a report with only the submission's tasks, and their outcomes by ID, which a browser has to match. */
export async function gradeInSandbox(grader: Grader, { lab, files, tasks }: Submission, onRun?) {
  const manifest = { ...lab, tasks: lab.tasks.filter(({ id }) => tasks.includes(id)) }
  const report = await grader.grade(manifest, { folder: dirWith(files), onRun })
  const outcomes = Object.fromEntries(report.tasks.map((task) => [task.id, outcomeOf(task)]))
  // Otherwise, two sides that graded nothing would agree.
  expect(Object.keys(outcomes)).toEqual(tasks)
  return { ...report, outcomes }
}

/** An `error` is code that doesn't load or exceeds a limit, so that the checks reach no verdict. */
function outcomeOf({ id, status, details, replay, message }: TaskReport) {
  if (status === 'passed' || details !== undefined) {
    // The message in a link may quote the browser's own wording of an error.
    return { status, rule: details?.rule, thrown: details?.thrown, replay: replay?.replace(/;failed-check=.*/, '') }
  }
  expect(status, `${id}: ${message}`).toBeOneOf(['crashed', 'timed-out'])
  return { status: 'error' }
}

/** Runs the practice site's compiler and worker, without its interface. */
export function useChromium() {
  let browser: Browser
  let page: Page
  let site

  beforeAll(async () => {
    const input = join(import.meta.dirname, 'check-in-page.ts')
    const outDir = createTempDir()
    await build({
      configFile: join(projectRoot, 'apps', 'practice', 'vite.config.ts'),
      logLevel: 'error',
      build: { outDir, rolldownOptions: { input, output: { entryFileNames: 'assets/check-in-page.js' } } },
    })
    writeFileSync(join(outDir, 'index.html'), '<body><script type="module" src="assets/check-in-page.js"></script>')
    site = await serveStatic(outDir, '/')
    browser = await launchBrowser({ isOptimizing: isRelease })
    // Lab code has the same locale everywhere.
    page = await browser.newPage({ locale: 'sv-SE' })
    await page.goto(site.url)
    await page.waitForFunction('globalThis.checkInPage')
  }, 600_000)
  afterAll(async () => {
    await browser?.close()
    site?.server.close()
  })

  const requestFor = ({ lab, files, tasks }: Submission) => ({ lab: lab.id, className: lab.exports[0], files, tasks })
  return {
    outcomes: (submission: Submission) => page.evaluate((each) => globalThis.checkInPage(each), requestFor(submission)),
    fingerprint: (submission: Submission, spec) =>
      page.evaluate((each) => globalThis.replayInPage(each), { ...requestFor(submission), spec }),
  }
}

/** Opens Results on a built site, which grades every task of the lab. */
export function useWebKit() {
  let webkit: WebKit
  let site

  beforeAll(async () => {
    site = await serveStatic(await builtPractice(createContext([])), '/')
    webkit = await launchWebKit()
    await webkit.open(site.url)
  }, 600_000)
  afterAll(async () => {
    await webkit?.close()
    site?.server.close()
  })

  return {
    async passedTasks({ lab, files }: Submission): Promise<string[]> {
      const key = JSON.stringify(workStorageKey(lab.id))
      const pick = (isOwn) => Object.fromEntries(Object.entries(files).filter(([f]) => lab.files.includes(f) === isOwn))
      const work = { files: pick(true), helpers: pick(false), passed: [], hints: {} }
      await webkit.evaluate(`localStorage.setItem(${key}, ${JSON.stringify(JSON.stringify(work))})`)
      await webkit.evaluate(`location.hash = '${lab.id}/results'`)
      const saved = async () => JSON.parse(await webkit.evaluate(`localStorage.getItem(${key})`))
      const countResults = ({ passed, failures = {} }) => passed.length + Object.keys(failures).length
      await expect
        .poll(async () => countResults(await saved()), { timeout: 600_000, interval: 250 })
        .toBe(lab.tasks.length)
      const { passed } = await saved()
      await webkit.evaluate("location.hash = ''")
      return lab.tasks.map(({ id }) => id).filter((id) => passed.includes(id))
    },
  }
}

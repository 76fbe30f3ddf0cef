/**
 * Measures how long a user waits after `npm start`, beginning with no builds. Run it on an idle machine. It sets the
 * clone's builds aside, and restores them afterward.
 *
 *     npm run bench -- start               all measurements, which include two minutes of reading slides
 *     npm run bench -- start --port 4000   on another port than 3930
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import type { Page } from 'playwright-core'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { launchBrowser } from '../../../tests/support/find-browser.ts'

const { port } = parseArgs({ options: { port: { type: 'string', default: '3930' } } }).values
const url = `http://localhost:${port}/`
const laterStarts = 5
const reading = { slides: 12, msPerSlide: 10_000 }

const cacheDir = join(projectRoot, '.peerlab', 'cache')
const savedCacheDir = `${cacheDir}-before-bench`
/** The workspace, so that the user's own sessions stay as they are. */
const tempDir = mkdtempSync(join(tmpdir(), 'peerlab-bench-'))

copyDirectory(join(projectRoot, 'labs'), join(tempDir, 'labs'))
// An interrupted run may have left the saved builds behind.
if (existsSync(cacheDir) && !existsSync(savedCacheDir)) renameSync(cacheDir, savedCacheDir)
const browser = await launchBrowser()
try {
  await firstStart(async (page, elapsed) => {
    await page.locator('h1').first().waitFor()
    report('First start, until a page shows', elapsed())
    await openLecture(page)
    report("First start, until the lecture's first slide", elapsed())
    report('First click on the book, at once', await timeBook(page))
  })
  await firstStart(async (page) => {
    await openLecture(page)
    for (let i = 0; i < reading.slides; i++) {
      await page.waitForTimeout(reading.msPerSlide)
      await page.keyboard.press('Shift+ArrowRight')
    }
    report('First click on the book, after two minutes', await timeBook(page))
  })
  const times: number[] = []
  for (let i = 0; i < laterStarts; i++) {
    await start(async (page, elapsed) => {
      await page.locator('.start-page').waitFor()
      times.push(elapsed())
    })
  }
  report(`Later start, until the start page (median of ${laterStarts})`, times.sort((a, b) => a - b)[laterStarts >> 1]!)
} finally {
  await browser.close()
  rmSync(tempDir, { recursive: true })
  if (existsSync(savedCacheDir)) {
    rmSync(cacheDir, { recursive: true, force: true })
    renameSync(savedCacheDir, cacheDir)
  }
}

type Visit = (page: Page, elapsedMs: () => number) => Promise<void>

async function firstStart(visit: Visit): Promise<void> {
  for (const dir of [cacheDir, join(tempDir, 'compile-cache')]) rmSync(dir, { recursive: true, force: true })
  await start(visit)
}

/** Runs `npm start`, and opens its URL as soon as it's printed. The browser is already running, with an empty cache. */
async function start(visit: Visit): Promise<void> {
  const page = await browser.newPage()
  page.setDefaultTimeout(600_000)
  const startedAt = performance.now()
  const child = spawn('npm', ['start', '--', '--no-open', '--new-session', '--port', port], {
    cwd: projectRoot,
    env: {
      ...process.env,
      NODE_COMPILE_CACHE: join(tempDir, 'compile-cache'),
      PEERLAB_WORKSPACE: tempDir,
    },
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
  })
  const closed = once(child, 'close')
  // npm doesn't pass a signal on, so we send it to the process group, as a terminal does.
  const stop = (): unknown => child.exitCode ?? process.kill(-child.pid!, 'SIGINT')
  process.once('exit', stop)
  try {
    await new Promise<void>((resolve, reject) => {
      child.stdout.on('data', (text: Buffer) => text.includes(url) && resolve())
      child.once('close', () => reject(new Error("The server didn't start.")))
    })
    await page.goto(url, { waitUntil: 'commit' })
    await visit(page, () => performance.now() - startedAt)
  } finally {
    await page.close()
    process.off('exit', stop)
    stop()
    await closed
  }
}

async function openLecture(page: Page): Promise<void> {
  await page.locator('.start-page .main-action').last().click()
  await page.locator('.slidev-layout').locator('visible=true').first().waitFor()
}

async function timeBook(page: Page): Promise<number> {
  const startedAt = performance.now()
  await page.goto(`${url}read/`, { waitUntil: 'commit' })
  await page.locator('#app h1').first().waitFor()
  return performance.now() - startedAt
}

function report(label: string, ms: number): void {
  console.log(`${label.padEnd(50)} ${(ms / 1000).toFixed(1).padStart(5)} s`)
}

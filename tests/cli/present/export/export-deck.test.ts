/** Tests `peerlab export` with a fake browser and server. The end-to-end tests export real decks. */
import fs, { readdirSync, readFileSync } from 'node:fs'
import { EventEmitter } from 'node:events'
import { runInNewContext } from 'node:vm'
import { chromium } from 'playwright-core'
import { describe, expect, test, vi } from 'vitest'
import { findBrowser, installedBrowser } from '../../../../cli/shared/browser/find-browser.ts'
import { launchBrowser } from '../../../../cli/shared/browser/launch-browser.ts'
import { addNotesScript, notesStyle } from '../../../../cli/present/export/add-notes.ts'
import { exportDeck, type ExportRequest } from '../../../../cli/present/export/export-deck.ts'
import { printSlides } from '../../../../cli/present/export/print-slides.ts'
import {
  countWorkerMessagesScript,
  progressScript,
  stretchTimeoutsScript,
  printStatusScript,
  waitForPaintScript,
  type PrintStatus,
} from '../../../../cli/present/export/page-scripts.ts'
import { readDecks } from '../../../../cli/present/start/decks.ts'
import type { withStageServer } from '../../../../cli/present/start/serve-stage.ts'
import { fakePorts, cliErrorOf, replace, restoreAfterEach } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

restoreAfterEach()

const progress = (unfinished: readonly number[]) => ({ jsonValue: () => JSON.stringify({ pages: 3, unfinished }) })

function fakeBrowser(status: Partial<PrintStatus> = {}) {
  /** The scripts and styles injected into the page, in order. */
  const steps: string[] = []
  const page = Object.assign(new EventEmitter(), {
    emulateMedia: vi.fn(),
    goto: vi.fn<(url: string, options: object) => unknown>(),
    waitForFunction: vi.fn(async () => progress([])),
    waitForTimeout: vi.fn(),
    addInitScript: (script: string) => steps.push(script),
    addStyleTag: ({ content }: { readonly content: string }) => steps.push(content),
    evaluate: (script: string) => (
      steps.push(script),
      { pages: 3, unfinished: [], broken: [], unframed: [], ...status }
    ),
    pdf: vi.fn(() => Buffer.from('PDF')),
  })
  const browser = { newPage: vi.fn(() => page), contexts: () => [], close: vi.fn() }
  const launch = vi.spyOn(chromium, 'launch').mockResolvedValue(browser as never)
  vi.stubEnv('PEERLAB_BROWSER', process.execPath)
  return { browser, page, steps, launch }
}

describe('peerlab export', () => {
  function setUpExport(status?: Partial<PrintStatus>) {
    process.chdir(createTempDir())
    fakePorts()
    const serve = vi.fn<typeof withStageServer>(async (_context, _shown, work) => {
      await work('server/', new Promise(() => {}))
    })
    const run = async (request: Partial<ExportRequest>, isTTY = false) => {
      const context = terminal({ isTTY })
      const defaults = { module: undefined, output: undefined, withClicks: false, withNotes: false }
      await exportDeck(context, { ...defaults, ...request }, serve)
      return context.captured
    }
    return { run, serve, ...fakeBrowser(status) }
  }

  test('exports one deck from a separate server and closes the browser', async () => {
    const { run, serve, browser, page, steps } = setUpExport()
    expect(await run({ module: 'gossip' })).toEqual({
      out: expect.stringMatching(/^Wrote .*peerlab-03-gossip\.pdf \(3 pages\)\n$/),
      err: '',
    })
    expect(readFileSync('peerlab-03-gossip.pdf', 'utf8')).toBe('PDF')
    expect(browser.close.mock.calls).toHaveLength(1)
    expect(serve.mock.lastCall![1]).toMatchObject({ port: 3031, shows: '03-gossip' })
    expect(page.goto.mock.lastCall![0]).toBe('server/?print=true&range=all#/print')
    expect(steps).not.toContain(addNotesScript)
  })

  test('exports every deck into the output directory if no module is given', async () => {
    const { run } = setUpExport()
    const folder = createTempDir()
    const decks = readDecks().map(({ id }) => id)
    expect((await run({ output: folder }, true)).err).toBe(decks.map((id) => `Exporting ${id}…\n`).join(''))
    expect(readdirSync(folder).sort()).toEqual(decks.map((id) => `peerlab-${id}.pdf`))
  })

  test('exports a workshop plan as one PDF with click steps and notes', async () => {
    const { run, serve, page, steps } = setUpExport()
    expect((await run({ plan: 'half-day', withClicks: true, withNotes: true })).out).toContain(
      'peerlab-half-day.pdf (3 pages, plus speaker notes)',
    )
    expect(page.goto.mock.lastCall![0]).toContain('print=clicks')
    expect(serve.mock.lastCall![1].shows).toBe('half-day')
    expect(steps).toEqual([
      stretchTimeoutsScript,
      countWorkerMessagesScript,
      waitForPaintScript,
      notesStyle,
      addNotesScript,
      expect.stringContaining('last-child'),
      printStatusScript,
    ])
  })

  test("the export warns about slides whose demo failed, and about slides whose demo doesn't specify a frame to print", async () => {
    const { run } = setUpExport({ broken: [2], unframed: [2, 3, 5] })
    expect((await run({ module: 'gossip', output: 'a.pdf' })).err).toMatch(
      /^On slide 2, a demo failed to run.*\nOn slides 3, 5, a demo doesn't specify a frame.*\n$/,
    )
  })

  test('names the slides that stopped making progress, and suggests commands that keep the plan', async () => {
    const { run, page } = setUpExport()
    page.waitForFunction.mockResolvedValueOnce(progress([4, 7, 9])).mockResolvedValueOnce(progress([4, 7]))
    page.waitForFunction.mockRejectedValue(Object.assign(new Error(), { name: 'TimeoutError' }))
    expect(await cliErrorOf(() => run({ plan: 'half-day', withNotes: true }))).toMatch(
      /^3 Slides 4, 7 made no progress.*\n.* start --plan half-day\n.* export --plan half-day --out .+ --with-notes$/,
    )
  })

  test('writes nothing and closes the browser when interrupted', async () => {
    const { run, serve, browser } = setUpExport()
    serve.mockResolvedValue()
    expect(await cliErrorOf(() => run({ module: 'gossip' }))).toMatch(/^3 The export was interrupted/)
    expect(readdirSync('.')).toEqual([])
    expect(browser.close).toHaveBeenCalledOnce()
  })
})

describe('the print page', () => {
  const server = 'server/'

  test('uses the slide size, a light color scheme, reduced motion, a PDF outline, and page numbers', async () => {
    const { browser, page, steps } = fakeBrowser()
    await printSlides(browser as never, server)
    const footer = {
      displayHeaderFooter: true,
      headerTemplate: '<span></span>',
      footerTemplate: expect.stringContaining('pageNumber'),
    }
    const size = { width: 1280, height: 720 }
    expect([browser.newPage, page.emulateMedia, page.pdf, page.goto].map((spy) => spy.mock.lastCall)).toEqual([
      [{ viewport: size, deviceScaleFactor: 2 }],
      [{ media: 'screen', colorScheme: 'light', reducedMotion: 'reduce' }],
      [{ ...size, ...footer, printBackground: true, preferCSSPageSize: true, tagged: true, outline: true }],
      ['server/?print=true&range=all#/print', expect.anything()],
    ])
    expect(steps).not.toContain(addNotesScript)
  })

  test("counts a simulation's message as progress, even if no slide changes", () => {
    const page = { document: { querySelectorAll: () => [] }, Worker: EventTarget, window: { Worker: EventTarget } }
    runInNewContext(countWorkerMessagesScript, page)
    const before = runInNewContext(progressScript(''), page)
    expect(runInNewContext(progressScript(before), page)).toBe(false)
    new page.window.Worker().dispatchEvent(new Event('message'))
    expect(runInNewContext(progressScript(before), page)).not.toBe(false)
  })
})

describe('the headless browser', () => {
  const fakeExistingPaths = (...paths: readonly string[]): void =>
    replace(fs, { existsSync: (path: string) => paths.includes(path) })

  test("the browser is found through PEERLAB_BROWSER first, then in the standard locations, then in Playwright's downloads", async () => {
    const all = ['mine', '/usr/bin/google-chrome', chromium.executablePath()]
    vi.stubEnv('PEERLAB_BROWSER', 'mine')
    for (const first of [0, 1, 2, 3]) {
      fakeExistingPaths(...all.slice(first))
      expect(await findBrowser()).toEqual(all[first])
      expect(installedBrowser()).toEqual(all.slice(0, 2)[first])
    }
  })

  test('the browser resolves no hostname except localhost and leaves signal handling to the CLI', async () => {
    const { launch } = fakeBrowser()
    await launchBrowser()
    expect(launch.mock.lastCall![0]).toEqual({
      ...{
        executablePath: process.execPath,
        args: expect.arrayContaining([expect.stringContaining('MAP * ~NOTFOUND')]),
      },
      ...{ handleSIGINT: false, handleSIGTERM: false, handleSIGHUP: false },
    })
  })

  test.each([
    [process.execPath, /^3 The browser .+ failed to start\.\nInstall Chromium/],
    ['gone', /^3 PEERLAB_BROWSER is set to "gone", but that file doesn't exist/],
    ['', /^3 Couldn't find Chromium, Chrome, or Edge/],
  ])("reports an error if it's missing or fails to start (%#)", async (configuredPath, expected) => {
    fakeBrowser().launch.mockRejectedValue(new Error('no'))
    vi.stubEnv('PEERLAB_BROWSER', configuredPath)
    fakeExistingPaths(process.execPath)
    expect(await cliErrorOf(launchBrowser)).toMatch(expected)
  })
})

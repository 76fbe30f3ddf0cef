/** `peerlab export` with a fake browser and a fake server: tests/browser prints real decks. */
import fs, { readdirSync, readFileSync } from 'node:fs'
import { EventEmitter } from 'node:events'
import { chromium } from 'playwright-core'
import { describe, expect, test, vi } from 'vitest'
import { findBrowser, installedBrowser } from '../../../../cli/shared/browser/find-browser.ts'
import { launchBrowser } from '../../../../cli/shared/browser/launch-browser.ts'
import { addNotes, notesStyle } from '../../../../cli/present/export/add-notes.ts'
import { exportDeck, type ExportRequest } from '../../../../cli/present/export/export-deck.ts'
import { layOutSlides } from '../../../../cli/present/export/lay-out-slides.ts'
import { printSlides } from '../../../../cli/present/export/print-slides.ts'
import { moreTime, showFrames, survey, untilDrawn, type Survey } from '../../../../cli/present/export/survey.ts'
import { readDecks } from '../../../../cli/present/start/decks.ts'
import type { whileOnStage } from '../../../../cli/present/start/serve-stage.ts'
import { fakePorts, newFolder, refusalOf, replace, restoreAfterEach } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'

restoreAfterEach()

function fakeBrowser(found: Partial<Survey> = {}) {
  /** The scripts and styles that the page got, in order. */
  const steps: string[] = []
  const page = Object.assign(new EventEmitter(), {
    emulateMedia: vi.fn(),
    goto: vi.fn<(url: string, options: object) => unknown>(),
    waitForFunction: vi.fn(),
    addInitScript: (script: string) => steps.push(script),
    addStyleTag: ({ content }: { readonly content: string }) => steps.push(content),
    evaluate: (script: string) => (
      steps.push(script),
      { pages: 3, unfinished: [], broken: [], unframed: [], ...found }
    ),
    pdf: vi.fn(() => Buffer.from('PDF')),
  })
  const browser = { newPage: vi.fn(() => page), contexts: () => [], close: vi.fn() }
  const launch = vi.spyOn(chromium, 'launch').mockResolvedValue(browser as never)
  vi.stubEnv('PEERLAB_BROWSER', process.execPath)
  return { browser, page, steps, launch }
}

describe('peerlab export', () => {
  function exporting(found?: Partial<Survey>) {
    process.chdir(newFolder())
    fakePorts()
    const serve = vi.fn<typeof whileOnStage>(async (_context, _shown, work) => {
      await work('server/', new Promise(() => {}))
    })
    const run = async (request: Partial<ExportRequest>, isTTY = false) => {
      const context = terminal({ isTTY })
      const defaults = { module: undefined, output: undefined, withClicks: false, withNotes: false }
      await exportDeck(context, { ...defaults, ...request }, serve)
      return context.said
    }
    return { run, serve, ...fakeBrowser(found) }
  }

  test('prints one deck from its own server, and closes the browser', async () => {
    const { run, serve, browser, page, steps } = exporting()
    expect(await run({ module: 'gossip' })).toEqual({
      out: expect.stringMatching(/^Wrote .*peerlab-03-gossip\.pdf \(3 pages\)\n$/),
      err: '',
    })
    expect(readFileSync('peerlab-03-gossip.pdf', 'utf8')).toBe('PDF')
    expect(browser.close.mock.calls).toHaveLength(1)
    expect(serve.mock.lastCall![1]).toMatchObject({ port: 3031, shows: '03-gossip' })
    expect(page.goto.mock.lastCall![0]).toBe('server/?print=true&range=all#/print')
    expect(steps).not.toContain(addNotes)
  })

  test('without a name prints each deck into the folder', async () => {
    const { run } = exporting()
    const folder = newFolder()
    const decks = readDecks().map(({ id }) => id)
    expect((await run({ output: folder }, true)).err).toBe(decks.map((id) => `Printing ${id} …\n`).join(''))
    expect(readdirSync(folder).sort()).toEqual(decks.map((id) => `peerlab-${id}.pdf`))
  })

  test('prints a workshop as one file, with clicks and notes', async () => {
    const { run, serve, page, steps } = exporting()
    expect((await run({ plan: 'half-day', withClicks: true, withNotes: true })).out).toContain(
      'peerlab-half-day.pdf (3 slides, each with its notes)',
    )
    expect(page.goto.mock.lastCall![0]).toContain('print=clicks')
    expect(serve.mock.lastCall![1].shows).toBe('half-day')
    expect(steps).toEqual([
      moreTime,
      showFrames,
      untilDrawn,
      notesStyle,
      addNotes,
      expect.stringContaining('last-child'),
      survey,
    ])
  })

  test('names slides with a broken demo, and the others that have no frame', async () => {
    const { run } = exporting({ broken: [2], unframed: [2, 3, 5] })
    expect((await run({ module: 'gossip', output: 'a.pdf' })).err).toMatch(
      /^On slide 2 a demo could not run.*\nOn slides 3, 5 a demo has no frame.*\n$/,
    )
  })

  test('writes nothing and closes the browser if it is interrupted', async () => {
    const { run, serve, browser } = exporting()
    serve.mockResolvedValue()
    expect(await refusalOf(() => run({ module: 'gossip' }))).toMatch(/^3 The export was stopped/)
    expect(readdirSync('.')).toEqual([])
    expect(browser.close).toHaveBeenCalledOnce()
  })
})

describe('the page that is printed', () => {
  const server = 'server/'

  test('has the size of a slide, light colors, no motion, and an outline', async () => {
    const { browser, page, steps } = fakeBrowser()
    await printSlides(browser as never, server)
    const size = { width: 1280, height: 720 }
    expect([browser.newPage, page.emulateMedia, page.pdf, page.goto].map((spy) => spy.mock.lastCall)).toEqual([
      [{ viewport: size, deviceScaleFactor: 2 }],
      [{ media: 'screen', colorScheme: 'light', reducedMotion: 'reduce' }],
      [{ ...size, printBackground: true, preferCSSPageSize: true, tagged: true, outline: true }],
      ['server/?print=true&range=all#/print', { timeout: 180_000 }],
    ])
    expect(page.waitForFunction.mock.lastCall![2]).toMatchObject({ timeout: 180_000 })
    expect(steps).not.toContain(addNotes)
  })

  test.each([
    [[], 'did not appear within 180 seconds.'],
    [[4, 7], 'not complete after 180 seconds: 4, 7.'],
  ])('names the slides that take too long: %j', async (unfinished, says) => {
    const { browser, page } = fakeBrowser({ unfinished })
    page.waitForFunction.mockRejectedValue(new Error('timeout'))
    await expect(layOutSlides(browser as never, server)).rejects.toThrow(says)
  })
})

describe('the browser', () => {
  const having = (...paths: readonly string[]): void =>
    replace(fs, { existsSync: (path: string) => paths.includes(path) })

  test('is the one that somebody named, or an installed one, or that of Playwright', async () => {
    const all = ['mine', '/usr/bin/google-chrome', chromium.executablePath()]
    vi.stubEnv('PEERLAB_BROWSER', 'mine')
    for (const first of [0, 1, 2, 3]) {
      having(...all.slice(first))
      expect(await findBrowser()).toEqual(all[first])
      expect(installedBrowser()).toEqual(all.slice(0, 2)[first])
    }
  })

  test('finds no host but this computer, and leaves signals to the command', async () => {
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
    [process.execPath, /^3 The browser .+ did not start\.\nInstall Chromium/],
    ['gone', /^3 PEERLAB_BROWSER is "gone", but there is no such file/],
    ['', /^3 No Chromium, Chrome or Edge was found/],
  ])('is named if it is missing or does not start (%#)', async (wish, says) => {
    fakeBrowser().launch.mockRejectedValue(new Error('no'))
    vi.stubEnv('PEERLAB_BROWSER', wish)
    having(process.execPath)
    expect(await refusalOf(launchBrowser)).toMatch(says)
  })
})

/** `peerlab export` with a fake browser and a fake server: tests/browser prints real decks. */
import fs, { readdirSync, readFileSync } from 'node:fs'
import { EventEmitter } from 'node:events'
import { basename } from 'node:path'
import { chromium } from 'playwright-core'
import { describe, expect, test, vi } from 'vitest'
import { findBrowser, installedBrowser } from '../../../cli/browser/find-browser.ts'
import { launchBrowser } from '../../../cli/browser/launch-browser.ts'
import { addNotes, notesStyle } from '../../../cli/export/add-notes.ts'
import { exportDeck, printServer } from '../../../cli/export/export-deck.ts'
import { layOutSlides } from '../../../cli/export/lay-out-slides.ts'
import { printSlides } from '../../../cli/export/print-slides.ts'
import { moreTime, showFrames, survey, untilDrawn, type Survey } from '../../../cli/export/survey.ts'
import { runCommandLine } from '../../../cli/main.ts'
import { readDecks } from '../../../cli/start/decks.ts'
import { SlideServer } from '../../../cli/start/slide-server.ts'
import { fakePorts, fakeProcesses, newFolder, refusalOf, replace, restoreAfterEach } from '../support/fakes.ts'
import { terminal } from '../support/terminal.ts'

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
  const browser = { newPage: vi.fn(() => page), close: vi.fn() }
  const launch = vi.spyOn(chromium, 'launch').mockResolvedValue(browser as never)
  vi.stubEnv('PEERLAB_BROWSER', process.execPath)
  return { browser, page, steps, launch }
}

describe('peerlab export', () => {
  function exporting(found?: Partial<Survey>, isReady = true) {
    process.chdir(newFolder())
    fakePorts()
    vi.spyOn(SlideServer.prototype, 'ready').mockResolvedValue(isReady)
    const run = async (line: string, isTTY = false) => {
      const context = terminal({ isTTY })
      return { code: await runCommandLine(line.split(' '), context), ...context.said }
    }
    return { run, servers: fakeProcesses(), ...fakeBrowser(found) }
  }

  test('prints one deck from a server of its own, and ends server and browser', async () => {
    const { run, servers, browser, page, steps } = exporting()
    expect(await run('export gossip')).toEqual({
      code: 0,
      out: expect.stringMatching(/^Wrote .*peerlab-03-gossip\.pdf \(3 pages\)\n$/),
      err: '',
    })
    expect([readFileSync('peerlab-03-gossip.pdf', 'utf8'), browser.close.mock.calls.length]).toEqual(['PDF', 1])
    expect(servers.map(({ args, options }) => [...args.slice(2), basename(options.cwd!)])).toEqual([
      [printServer, 'slides.md', '--port', '3031', '03-gossip'],
    ])
    expect(page.goto.mock.lastCall![0]).toMatch(/print\?print=true&range=all&shows=$/)
    expect(steps).not.toContain(addNotes)
  })

  test('without a name prints each deck into the folder', async () => {
    const { run } = exporting()
    const folder = newFolder()
    const decks = readDecks().map(({ id }) => id)
    expect((await run(`export --output ${folder}`, true)).err).toBe(decks.map((id) => `Printing ${id} …\n`).join(''))
    expect(readdirSync(folder).sort()).toEqual(decks.map((id) => `peerlab-${id}.pdf`))
  })

  test('prints a workshop as one file, with clicks and notes', async () => {
    const { run, page, steps } = exporting()
    expect((await run('export --plan half-day --with-clicks --with-notes')).out).toContain(
      'peerlab-half-day.pdf (3 slides, each with its notes)',
    )
    expect(page.goto.mock.lastCall![0]).toMatch(/print=clicks&range=all&shows=half-day$/)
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
    expect((await run('export gossip --output a.pdf')).err).toMatch(
      /^On slide 2 a demo could not run.*\nOn slides 3, 5 a demo has no frame.*\n$/,
    )
  })

  test.each([false, true])('writes nothing if it is stopped, with a server that was ready: %s', async (isReady) => {
    const { page, browser } = exporting({}, isReady)
    page.goto.mockImplementation(() => new Promise(() => process.emit('SIGINT')))
    const request = { module: 'gossip', output: undefined, withClicks: false, withNotes: false }
    expect(await refusalOf(() => exportDeck(terminal(), request))).toMatch(/^3 The export was stopped/)
    expect([readdirSync('.'), browser.newPage.mock.calls.length, browser.close.mock.calls.length]).toEqual([
      [],
      isReady ? 1 : 0,
      1,
    ])
  })
})

describe('the page that is printed', () => {
  const server = { url: 'server/', failure: (what: string) => new Error(what) } as SlideServer

  test('has the size of a slide, light colors, no motion, and an outline', async () => {
    const { browser, page, steps } = fakeBrowser()
    await printSlides(browser as never, server)
    const size = { width: 1280, height: 720 }
    expect([browser.newPage, page.emulateMedia, page.pdf, page.goto].map((spy) => spy.mock.lastCall)).toEqual([
      [{ viewport: size, deviceScaleFactor: 2 }],
      [{ media: 'screen', colorScheme: 'light', reducedMotion: 'reduce' }],
      [{ ...size, printBackground: true, preferCSSPageSize: true, tagged: true, outline: true }],
      ['server/print?print=true&range=all&shows=', { timeout: 180_000 }],
    ])
    expect([page.waitForFunction.mock.lastCall![2], steps.includes(addNotes)]).toMatchObject([
      { timeout: 180_000 },
      false,
    ])
  })

  test.each([
    [[], 'did not appear within 180 seconds.'],
    [[4, 7], 'not complete after 180 seconds: 4, 7.'],
  ])('names the slides that take too long: %j', async (unfinished, says) => {
    const { browser, page } = fakeBrowser({ unfinished })
    page.waitForFunction.mockRejectedValue(new Error('timeout'))
    await expect(layOutSlides(browser as never, server)).rejects.toThrow(says)
  })

  test('fails at the first file that the server cannot make, unless it is a lab file', async () => {
    const { browser, page } = fakeBrowser()
    page.goto.mockImplementation(async () => {
      await Promise.resolve()
      for (const [path, status] of [
        ['a', 404],
        ['labs/b', 500],
        ['c', 500],
      ] as const)
        page.emit('response', { url: () => `file:///${path}`, status: () => status })
      await new Promise(() => {})
    })
    await expect(layOutSlides(browser as never, server)).rejects.toThrow('/c has an error')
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
      expect([await findBrowser(), installedBrowser()]).toEqual([all[first], all.slice(0, 2)[first]])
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

/**
 * Checks that the projector, presenter view, presenter's phone, and participants stay in sync, and that only the
 * presenter controls them. All windows run in one browser, and only the presenter's windows have the presenter cookie.
 */
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest'
import { strings as words } from '../../../slides/theme/strings.ts'
import { strings } from '../../../ui/player/strings.ts'
import { fallbackKey } from '../../../ui/player/fallback-key.ts'
import { demoEntry, handsEntry, slidePositionEntry, roomPath } from '../../../stage/protocol/messages.ts'
import type { StageServer } from '../../../stage/stage-server.ts'
import { Store } from '../../../stage/session/store.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { isRelease } from '../../support/sample.ts'
import { eventually, DemoPage, slideNumber } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'
import { key, serveDeck } from '../support/shared-stage.ts'
import { fanoutDemo, slideWith } from '../support/slides.ts'

const deck = '03-gossip'

let port = 0
let server: StageServer
let browser: Browser
let demoSlide = 0
let predictSlide = 0
let [projector, notes, phone, first, second] = [] as unknown as Page[]

/** An in-memory stand-in for the saved state that survives a server restart. */
const store = new Store()
const serve = (): Promise<StageServer> => serveDeck({ shows: deck, store: () => store }, port)

async function open(
  path = '',
  context = browser.newContext({ viewport: { width: 1280, height: 720 } }),
): Promise<Page> {
  const page = await (await context).newPage()
  page.setDefaultTimeout(60_000)
  await page.goto(`http://localhost:${port}/${path}`)
  await page.locator('.slidev-layout').locator('visible=true').first().waitFor()
  return page
}

/** Waits until every window shows the given slide. */
async function expectAllAt(slide: number, pages = [projector, notes, phone, first, second]): Promise<void> {
  await eventually(() => Promise.all(pages.map((page) => slideNumber(page!)))).toEqual(pages.map(() => slide))
}

beforeAll(async () => {
  await fetch(inject('siteUrl')) // Triggers the build.
  port = await unusedPort()
  demoSlide = await slideWith(`${deck}/slides.md`, fanoutDemo)
  predictSlide = await slideWith(`${deck}/slides.md`, /<Predict /)
  ;[server, browser] = await Promise.all([serve(), launchBrowser()])
  projector = await open(`?key=${key}`)
  first = await open()
}, 600_000)

afterAll(async () => {
  await browser?.close()
  await server?.close()
})

test('all windows follow the projector, and a window that joins late syncs without changing the other windows', async () => {
  await projector!.keyboard.press('ArrowRight')
  await projector!.keyboard.press('ArrowRight')
  await expectAllAt(3, [projector, first])
  // The slide change is announced to screen readers.
  const announcement = first!.getByRole('status').filter({ hasText: words.stage.slide(3, '') })
  await eventually(() => announcement.count()).toBe(1)
  notes = await open('presenter', Promise.resolve(projector!.context()))
  phone = await open(`presenter?key=${key}`)
  second = await open()
  await expectAllAt(3)
  await phone.keyboard.press('ArrowRight')
  await expectAllAt(4)
  await notes.keyboard.press('ArrowLeft')
  await expectAllAt(3)
})

test("the key's link gets the presenter's page when it's clicked on another site", async () => {
  const page = await browser.newPage()
  page.setDefaultTimeout(60_000)
  await page.setContent(`<a href="http://localhost:${port}/?key=${key}#/presenter">Remote</a>`)
  // The audience's page loads first, and reaches the same final URL before the presenter's page replaces it. Chromium
  // can ignore a close during that navigation, so wait for it to commit.
  const signedIn = /\?signed-in=/
  const [request] = await Promise.all([page.waitForRequest(signedIn), page.waitForURL(signedIn), page.click('a')])
  expect((await request.headerValue('cookie'))?.split('; ')).toContain(`peerlab-${port}=${key}`)
  await page.waitForURL(`http://localhost:${port}/#/presenter/${deck}/*`)
  await eventually(() => page.locator('.slidev-note').first().innerText()).toMatch(/\w{3}/)
  await page.close()
})

test('a participant cannot change the shared slide, demo, or votes, even with forged messages', async () => {
  await first!.keyboard.press('ArrowLeft')
  await eventually(() => slideNumber(first!)).toBe(2)
  // A participant can catch up with the presenter but can't move ahead.
  for (let i = 0; i < 3; i++) await first!.keyboard.press('ArrowRight')
  await eventually(() => slideNumber(first!)).toBe(3)
  await first!.keyboard.press('ArrowLeft')
  const changes = [
    [slidePositionEntry, { slide: 9, clicks: 0 }],
    [demoEntry(3), { specs: [], playhead: 9, isPlaying: true, speed: 1 }],
    [handsEntry('fanout'), { counts: [9], isRevealed: true }],
  ].map((entry) => JSON.stringify({ entry }))
  const serverState = await first!.evaluate<string>(`(async () => {
    const open = () => new Promise((done) => {
      const socket = new WebSocket('${roomPath}')
      socket.onmessage = ({ data }) => done([socket, data])
    })
    const [socket] = await open()
    for (const change of ${JSON.stringify(changes)}) socket.send(change)
    socket.close()
    await new Promise((done) => socket.onclose = done)
    return (await open())[1]
  })()`)
  expect(JSON.parse(serverState)).toMatchObject({ welcome: { leads: false } })
  expect(serverState).toContain('["place",{"slide":3,"clicks":0,')
  expect(serverState).not.toMatch(/"demo|"hands/)
  await expectAllAt(3, [projector, notes, phone, second])
  // A participant who navigated away resyncs on the presenter's next step.
  await notes!.keyboard.press('ArrowRight')
  await expectAllAt(4)
})

test('a participant cannot fetch the presenter token, the speaker notes, or files outside the site', async () => {
  const forbiddenPaths = [
    'package.json',
    '../package.json',
    '%2e%2e/package.json',
    '@fs/etc/hosts',
    '.peerlab/leader-key',
    'leader.svg',
    'notes.json',
    'notes.json/',
    '%6eotes.json',
  ]
  for (const path of forbiddenPaths) {
    expect((await fetch(`http://localhost:${port}/${path}`)).status, path).toBe(404)
  }
  expect((await fetch(`http://localhost:${port}/`, { method: 'POST' })).status).toBe(405)
  const page = await open('presenter')
  expect(await page.locator('.slidev-presenter').count()).toBe(0)
  expect(await notes!.locator('.slidev-note').first().innerText()).toMatch(/\w{3}/)
  await page.context().close()
})

describe.runIf(isRelease)('during a talk', () => {
  test('a show-of-hands tally appears in every window, and only the presenter can edit the tally', async () => {
    await projector!.evaluate(`location.hash = '#/${predictSlide}'`)
    await expectAllAt(predictSlide)
    const hands = (page: Page) => page.locator('.raised-hands input').first()
    await hands(notes!).fill('17')
    const tally = (page: Page) => page.locator(`.slidev-page-${predictSlide} .predict-track b`).first().textContent()
    for (const page of [projector, phone, first]) await eventually(() => tally(page!)).toBe('17')
    for (const page of [projector, first]) expect(await hands(page!).count()).toBe(0)
    await notes!.evaluate('document.activeElement.blur()')
  })

  test('an audience window follows the beats that the projector and the presenter view play', async () => {
    await projector!.evaluate(`location.hash = '#/${demoSlide}'`)
    await expectAllAt(demoSlide)
    const presenter = await DemoPage.on(projector!)
    const follower = await DemoPage.on(first!)
    for (const [page, press, beat] of [
      [projector, 'PageDown', 1],
      [notes, 'PageDown', 2],
      [projector, 'PageDown', 3],
      [projector, 'PageUp', 2],
    ] as const) {
      await page!.keyboard.press(press)
      for (const demo of [presenter, follower]) await eventually(() => demo.beat()).toBe(beat)
    }
    await eventually(() => follower.caption()).toMatch(/^Fanout 2.* 54 peers/s)
    expect(await follower.result()).toBe(54)
    expect(await follower.playButton.count()).toBe(0)
  })

  test('the demo in an audience window stays in sync and never runs ahead of the projector, even after the projector reloads', async () => {
    const presenter = await DemoPage.on(projector!)
    const follower = await DemoPage.on(first!)
    await presenter.showControls()
    await presenter.control('fanout').fill('4')
    await presenter.settled()
    await eventually(() => follower.control('fanout').inputValue()).toBe('4')
    await eventually(async () => {
      // Reading the follower first gives the presenter's clock more time to advance.
      const behind = await follower.time()
      const ahead = await presenter.time()
      expect(behind).toBeLessThanOrEqual(ahead)
      return behind
    }).toBeGreaterThan(0)
    await projector!.reload()
    const reloaded = await DemoPage.on(projector!)
    // The interrupted beat resumes, and stops at its end.
    await eventually(() => follower.isPlaying()).toBe(false)
    const pausedAt = await follower.time()
    expect(pausedAt).toBeGreaterThan(0)
    await eventually(() => reloaded.time()).toBeCloseTo(pausedAt, 3)
    expect(await reloaded.control('fanout').inputValue()).toBe('4')
    // The reloaded projector is still in control.
    await reloaded.scrub(pausedAt / 2)
    await eventually(() => follower.time()).toBeCloseTo(await reloaded.time(), 3)
    await projector!.evaluate('document.activeElement.blur()')
    await projector!.keyboard.press('Shift+ArrowRight')
    await expectAllAt(demoSlide + 1)
  })

  test('a suspended phone catches up when it resumes, without rewinding the other windows', async () => {
    const session = await phone!.context().newCDPSession(phone!)
    await session.send('Page.setWebLifecycleState', { state: 'frozen' })
    await projector!.evaluate(`location.hash = '#/${demoSlide + 2}'`)
    await expectAllAt(demoSlide + 2, [projector, notes, first, second])
    await session.send('Page.setWebLifecycleState', { state: 'active' })
    await expectAllAt(demoSlide + 2)
  })

  test('after a server restart, every window keeps its slide and the presenter stays in control', async () => {
    // A window drops a key press until it has reconnected.
    const reconnected = phone!.waitForEvent('websocket').then((socket) => socket.waitForEvent('framereceived'))
    await server.close()
    server = await serve()
    await reconnected
    const late = await open()
    await eventually(() => slideNumber(late)).toBe(demoSlide + 2)
    await phone!.keyboard.press('PageUp')
    await expectAllAt(demoSlide + 1, [projector, notes, phone, first, second, late])
    await late.context().close()
  })

  test('pressing Q shows the join URL everywhere, and offers the presenter’s QR code only in the presenter view', async () => {
    await projector!.keyboard.press('q')
    for (const page of [projector, notes, phone, first, second]) {
      const codes = page!.locator('.invitation')
      await eventually(() => codes.innerText()).toContain(`127.0.0.1:${port}`)
      const isPresenterView = page === notes || page === phone
      expect(await codes.getByRole('button', { name: words.stage.showKey }).count()).toBe(isPresenterView ? 1 : 0)
      expect(await codes.getByRole('img', { name: words.stage.phone }).count()).toBe(0)
    }
    await notes!.keyboard.press('q')
    await eventually(() => first!.locator('.invitation').count()).toBe(0)
  })

  test('pressing B blacks out every screen, and the presenter’s drawings appear on all of them', async () => {
    await projector!.keyboard.press('B') // The shortcut must also work with Caps Lock on.
    await eventually(() => first!.locator('.black').count()).toBe(1)
    await projector!.keyboard.press('.')
    await eventually(() => first!.locator('.black').count()).toBe(0)
    const lines = () => first!.locator('path:is([fill="#ff595e"], [stroke="#ff595e"])').locator('visible=true').count()
    await projector!.keyboard.press('p')
    await projector!.mouse.move(300, 300)
    await projector!.mouse.down()
    await projector!.mouse.move(500, 400, { steps: 5 })
    await projector!.mouse.up()
    await eventually(lines).toBe(1)
    await projector!.keyboard.press('c')
    await eventually(lines).toBe(0)
    await projector!.keyboard.press('Escape')
  })

  test('the pen’s toolbar stays off a projector that shares a browser profile with the presenter view', async () => {
    const profile = browser.newContext({ viewport: { width: 1280, height: 720 } })
    const presenter = await open(`presenter?key=${key}`, profile)
    await presenter.getByRole('button', { name: words.tools.pen, exact: true }).click()
    await presenter.getByRole('button', { name: 'Pin drawing' }).click()
    const screen = await open('', profile)
    await screen.waitForLoadState('networkidle')
    const toolbars = [presenter, screen].map((page) => page.getByRole('button', { name: 'Draw with stylus' }).count())
    expect(await Promise.all(toolbars)).toEqual([1, 0])
    await (await profile).close()
  })

  test('a keyboard shortcut shows the slide’s recorded run when the simulator fails to start', async () => {
    await projector!.reload()
    // While it starts, a reloaded window ignores its URL and goes to the session's slide.
    await projector!.locator('.slidev-layout').locator('visible=true').first().waitFor()
    await projector!.evaluate(`window.Worker = class { constructor() { throw new Error('no worker today') } }`)
    await projector!.evaluate(`location.hash = '#/${demoSlide}?clicks=1'`)
    const demo = await DemoPage.on(projector!)
    await eventually(() => demo.box.getByRole('alert').innerText()).toContain('no worker today')
    await projector!.keyboard.press(fallbackKey)
    await demo.showControls()
    await eventually(() => demo.time()).toBeGreaterThan(0)
    expect(await demo.box.innerText()).toContain(strings.isRecorded)
  })
})

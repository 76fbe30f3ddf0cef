/**
 * Measures the latency of `peerlab start` for the presenter and the audience. Run it on an idle machine.
 *
 *     npm run bench -- stage   takes about a minute
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { WebSocket } from 'ws'
import { projectRoot } from '../../../cli/shared/project.ts'
import { slidePositionEntry, roomPath } from '../../../stage/protocol/messages.ts'
import { launchBrowser } from '../../../tests/support/find-browser.ts'

const repetitions = 5
const followers = 40
/** Lighthouse's "slow 4G" profile. Throughput is in bytes per second, and latency is the round-trip time in ms. */
const slowNetwork = { offline: false, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8, latency: 150 }

const browser = await launchBrowser()
const running = new Set<ChildProcess>()
try {
  const starts: number[] = []
  for (let i = 0; i < repetitions; i++) {
    // The browser is already running, but its cache is empty.
    const page = await (await browser.newContext()).newPage()
    const begin = performance.now()
    const { child, address } = await startStage()
    await openFirstSlide(page, address)
    starts.push(performance.now() - begin)
    await page.context().close()
    await stop(child)
  }
  report('command to first slide', starts)

  const { address } = await startStage()
  const presenter = await (await browser.newContext()).newPage()
  await openFirstSlide(presenter, address)
  report('next slide', await repeat(() => timeNextSlide(presenter)))
  report('reload', await repeat(() => reload(presenter)))
  report('first visit at 1.6 Mbit/s', await repeat(() => visitSlowly(browser, address)))
  const sockets = await Promise.all(Array.from({ length: followers }, () => follow(address)))
  report(`next slide for ${followers} followers`, await repeat(() => timeBroadcast(presenter, sockets)))
} finally {
  await browser.close()
  await Promise.all([...running].map(stop))
}

/** Runs `peerlab start` and resolves once it prints its URL. */
async function startStage(): Promise<{ child: ChildProcess; address: string }> {
  const command = [join(projectRoot, 'cli/bin/peerlab.js'), 'start', '--no-open']
  const child = spawn(process.execPath, command, { cwd: projectRoot, stdio: ['ignore', 'pipe', 'inherit'] })
  running.add(child)
  let output = ''
  for await (const text of child.stdout.setEncoding('utf8') as AsyncIterable<string>) {
    output += text
    const address = /http:\/\/localhost:\d+\//.exec(output)?.[0]
    if (address !== undefined) return { child, address }
  }
  throw new Error(`The server didn't start: ${output}`)
}

async function stop(child: ChildProcess): Promise<void> {
  running.delete(child)
  if (child.exitCode !== null) return
  child.kill()
  await once(child, 'exit')
}

async function openFirstSlide(page: Page, address: string): Promise<void> {
  page.setDefaultTimeout(120_000)
  await page.goto(`${address}#/1`, { waitUntil: 'commit' })
  await firstSlide(page)
}

function firstSlide(page: Page): Promise<void> {
  return page.locator('.slidev-layout').locator('visible=true').first().waitFor()
}

/** Returns the milliseconds from the presenter's keypress until the next slide is visible. */
async function timeNextSlide(presenter: Page): Promise<number> {
  const next = (await slideOf(presenter)) + 1
  const begin = performance.now()
  await presenter.keyboard.press('Shift+ArrowRight')
  await presenter.locator(`.slidev-page-${next}`).locator('visible=true').waitFor()
  return performance.now() - begin
}

async function slideOf(page: Page): Promise<number> {
  const current = page.locator('#slideshow .slidev-page').locator('visible=true').last()
  return Number(await current.getAttribute('data-slidev-no'))
}

/** Simulates an audience member with a bare WebSocket, because 40 real browsers wouldn't share one machine's CPU. */
async function follow(address: string): Promise<WebSocket> {
  const socket = new WebSocket(new URL(roomPath, address.replace('http', 'ws')))
  await once(socket, 'message')
  return socket
}

/** Returns the milliseconds from the presenter's keypress until every audience client has received the update. */
async function timeBroadcast(presenter: Page, sockets: readonly WebSocket[]): Promise<number> {
  const update = `["${slidePositionEntry}",{"slide":${(await slideOf(presenter)) + 1},`
  const received = sockets.map(
    (socket) =>
      new Promise<void>((done) => {
        socket.on('message', function onMessage(data: Buffer) {
          if (!data.toString().includes(update)) return
          socket.off('message', onMessage)
          done()
        })
      }),
  )
  const begin = performance.now()
  await presenter.keyboard.press('Shift+ArrowRight')
  await Promise.all(received)
  return performance.now() - begin
}

async function reload(page: Page): Promise<number> {
  const begin = performance.now()
  await page.reload({ waitUntil: 'commit' })
  await firstSlide(page)
  return performance.now() - begin
}

async function visitSlowly(browser: Browser, address: string): Promise<number> {
  const context = await browser.newContext()
  const page = await context.newPage()
  page.setDefaultTimeout(120_000)
  const session = await context.newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', slowNetwork)
  const begin = performance.now()
  await page.goto(`${address}#/1`, { waitUntil: 'commit' })
  await firstSlide(page)
  const millis = performance.now() - begin
  await context.close()
  return millis
}

async function repeat(measure: () => Promise<number>): Promise<number[]> {
  const measured: number[] = []
  for (let i = 0; i < repetitions; i++) measured.push(await measure())
  return measured
}

function report(label: string, millis: readonly number[]): void {
  const seconds = [...millis].sort((a, b) => a - b).map((each) => (each / 1000).toFixed(2))
  console.log(`${label.padEnd(32)} median ${seconds[repetitions >> 1]} s, from ${seconds[0]} to ${seconds.at(-1)} s`)
}

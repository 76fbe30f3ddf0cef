/** Checks that `peerlab trace --open` shows a network trace as a demo in the browser. */
import { once } from 'node:events'
import { join } from 'node:path'
import { beforeAll, expect, inject, onTestFinished, test } from 'vitest'
import { call, waitForExit, start } from '../../cli/support/peerlab.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { DemoPage } from '../support/demo.ts'
import { Visitor } from '../support/visitor.ts'
import { createTempDir } from '../../support/temp-dir.ts'

beforeAll(async () => {
  await fetch(inject('siteUrl')) // Builds the site that the command serves.
}, 600_000)

// Tests can't send Ctrl+C on Windows.
test.skipIf(process.platform === 'win32')(
  'peerlab trace --open serves the trace as a demo until it is interrupted',
  async () => {
    const folder = createTempDir()
    const file = join(folder, 'node.json')
    await call(['run', 'gossipsub', '--set', 'size=20', '--set', 'degree=8', '--trace', file])
    const port = await unusedPort()
    const command = start(['trace', file, '--open', '--port', String(port)])
    const ended = waitForExit(command)
    await Promise.race([once(command.stdout!, 'data'), ended])
    const visitor = await Visitor.at(`http://localhost:${port}/`)
    onTestFinished(() => visitor.close())
    const page = await visitor.open('playground/replay')
    const demo = await DemoPage.on(page)
    // The run has four messages, and the last one is published at 15 s.
    expect(await demo.end()).toBeGreaterThan(15_000)
    expect(await demo.box.innerText()).toContain('received the latest message')
    expect(visitor.errors).toEqual([])
    command.kill('SIGINT')
    const { code, stdout, stderr } = await ended
    expect(code).toBe(0)
    expect(stderr).toMatch(/^Read [\d,]+ events from 1 JSON file\.\n$/)
    expect(stdout).toMatch(
      /^20 nodes, [^]+\nThe replay is at http:\/\/localhost:\d+\/playground\/replay \(press Ctrl\+C to stop\)\n$/,
    )
  },
)

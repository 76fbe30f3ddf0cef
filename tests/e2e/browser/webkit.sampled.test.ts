/** A short run in Safari's engine. It needs the packages that .ci/install-webkit installs, and is skipped without them. */
import { readFileSync } from 'node:fs'
import { Run } from '@peerlab/engine'
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest'
import { strings as phone } from '../../../apps/phone/strings.ts'
import { strings as practice } from '../../../apps/practice/strings.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { builtDemos, builtPractice } from '../../../cli/present/start/build-decks.ts'
import { createContext } from '../../../cli/shared/context.ts'
import { workStorageKey } from '../../../ui/labs/code/work.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { releaseTest } from '../../support/sample.ts'
import { serveStatic, type HostOptions } from '../../support/static-server.ts'
import { eventually } from '../support/demo.ts'
import { serveDeck } from '../support/shared-stage.ts'
import { hasWebKit, launchWebKit, type WebKit } from '../support/webkit.ts'

const lab = findManifest('00-hello')
const solution = readFileSync(new URL('../../../solutions/00-hello/hello.ts', import.meta.url), 'utf8')

let webkit: WebKit
let practiceDir: string
let demosDir: string
/** The body also has 200 kB of hints as JSON, which we don't want to copy on each poll. */
const pageText = (): Promise<unknown> => webkit.evaluate("document.querySelector('#app').textContent")

async function serve(folder: string, base: string, host?: HostOptions): Promise<string> {
  const { url, server } = await serveStatic(folder, base, host)
  onTestFinished(() => server.close().closeAllConnections())
  return url
}

async function checkLab(code: string): Promise<void> {
  const url = await serve(practiceDir, '/practice/')
  const work = JSON.stringify({ files: { 'hello.ts': code }, passed: [], hints: {} })
  // Any page of this origin can write to its storage, and the site takes seconds to load.
  await webkit.open(`${url}missing.html`)
  await webkit.evaluate(`localStorage.setItem('${workStorageKey(lab.id)}', ${JSON.stringify(work)})`)
  await webkit.open(`${url}index.html#${lab.id}`)
  await webkit.press(practice.check)
}

describe.skipIf(!hasWebKit)('in WebKit', () => {
  beforeAll(async () => {
    await fetch(inject('siteUrl')) // Triggers the build.
    practiceDir = await builtPractice(createContext([]))
    demosDir = await builtDemos(createContext([]))
    webkit = await launchWebKit()
  }, 600_000)
  afterAll(() => webkit?.close())

  test('a participant joins the session and saves a name', async () => {
    const port = await unusedPort()
    const server = await serveDeck({ shows: '03-gossip' }, port)
    onTestFinished(() => server.close())
    await webkit.open(`http://localhost:${port}/phone/`)
    await webkit.type('#name', 'Ann')
    await webkit.press(phone.keep)
    await eventually(() => webkit.evaluate("document.querySelector('#name ~ button').disabled")).toBe(true)
    expect(await pageText()).toContain(phone.waiting)
  })

  test('a demo runs as many events as it does in Node', async () => {
    const run = new Run({ scenario: 'gossip', seed: 7, parameters: { size: 40 } })
    run.finish()
    await webkit.open(`${await serve(demosDir, '/embed/')}gossip?seed=7;size=40`)
    const events = "document.querySelector('peerlab-demo').shadowRoot?.querySelector('.demo')?.dataset.events"
    await eventually(() => webkit.evaluate(events)).toBe(String(run.session.simulation.events))
  })

  releaseTest('the practice site names the source that a policy lacks for WebAssembly', async () => {
    const headers = { 'content-security-policy': "default-src 'self' 'unsafe-inline' blob: data:" }
    await webkit.open(`${await serve(practiceDir, '/practice/', { headers })}#${lab.id}`)
    await eventually(pageText).toContain(practice.checks.wasmBlocked)
  })

  releaseTest('infinite recursion in a tail call is reported with its line', async () => {
    const handler = /^ +onMessage\(.*\{$/m
    const line = solution.split('\n').findIndex((text) => handler.test(text)) + 1
    await checkLab(solution.replace(handler, '$& return this.onMessage(from, message);'))
    await eventually(pageText).toMatch(new RegExp(`Maximum call stack size exceeded.*hello\\.ts, line ${line}\\b`, 's'))
  })
})

/** Does a lab on a published site: on awkward hosts, offline, and after the instructor has withheld the answers. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { strings } from '../../../apps/practice/strings.ts'
import { publishSite } from '../../../cli/present/build/publish-site.ts'
import { createOrUpdateClass } from '../../../cli/setup/student-repo/new-class.ts'
import { offlineFile } from '../../../course/labs/practice-files.ts'
import { workStorageKey } from '../../../ui/labs/code/work.ts'
import { strings as drawing } from '../../../ui/drawing/strings.ts'
import { terminal } from '../../cli/support/terminal.ts'
import { findAnswers, searchedTasks } from '../../support/find-answers.ts'
import { releaseTest, sample } from '../../support/sample.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { eventually } from '../support/demo.ts'
import { publishedSite } from './published-site.ts'

const { siteDir, visit } = publishedSite()

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')
const policy = /^Content-Security-Policy: (.*wasm.*)$/m.exec(read('docs/publishing.md'))![1]
const solution = `${read('solutions/00-hello/hello.ts')}// Grüße\n`
const work = JSON.stringify({ files: { 'hello.ts': solution }, passed: [], hints: {}, editedAt: 1 })

/** Opens the lab as a student who has solved it, so that a check needs the compiler. */
async function openSolved(page: Page, url: string): Promise<void> {
  await page.addInitScript(
    `if (window === top) localStorage['${workStorageKey('00-hello')}'] ??= ${JSON.stringify(work)}`,
  )
  await page.goto(`${url}#00-hello/checks`)
}

async function expectToPass(page: Page): Promise<void> {
  await page.getByRole('button', { name: strings.check, exact: true }).click()
  await page.getByText(strings.checks.passes(0)).waitFor()
  expect(await page.locator('.cm-content').innerText()).toContain('onMessage')
}

test("a lab passes under the manual's policy, on a host that declares Latin-1", async () => {
  const host = { headers: { 'content-security-policy': policy }, charset: 'ISO-8859-1' }
  const { root, page, consoleErrors } = await visit(host)
  await openSolved(page, `${root}practice/`)
  await page.getByText(strings.editor.noTypeErrors).waitFor()
  await expectToPass(page)
  await page.getByRole('button', { name: strings.drawers.chapter }).click()
  await page.frameLocator('.lab-drawer iframe').locator('.chapter').waitFor()
  const texts = [page.innerText('body'), page.frameLocator('.lab-drawer iframe').locator('body').innerText()]
  expect((await Promise.all(texts)).join().match(/.{0,20}[ÂÃâ].{0,20}/g)).toBeNull()
  await page.evaluate('navigator.serviceWorker.ready')
  expect(consoleErrors).toEqual([])
})

releaseTest("the slides' demos run lab code under the manual's policy", async () => {
  const { root, page, consoleErrors } = await visit({ headers: { 'content-security-policy': policy } })
  await page.goto(`${root}playground/`)
  await page.getByLabel(drawing.protocol.label).selectOption('lab')
  await page.getByText('The lab code sent no messages.').first().waitFor()
  expect(consoleErrors).toEqual([])
})

test.each(
  sample(
    [
      [/ 'wasm-unsafe-eval'/, "add 'wasm-unsafe-eval' to script-src"],
      [/(?<=worker-src[^;]*) blob:/, 'add blob: to worker-src'],
      [/(?<=script-src[^;]*) blob:/, 'add blob: to script-src'],
      [/(?<=script-src[^;]*) 'unsafe-inline'/, "add 'unsafe-inline' to script-src"],
    ],
    (_, i) => i < 2,
  ),
)('without %s in the policy, the page says to %s', async (source, advice) => {
  const { root, page } = await visit({ headers: { 'content-security-policy': policy.replace(source, '') } })
  await page.goto(`${root}practice/#00-hello/checks`)
  await page.getByText(advice).first().waitFor()
  expect((await page.innerText('body')).match(/add \S+ to \S+-src/g)).toEqual([advice])
})

test('a browser without WebAssembly is told so', async () => {
  const { root, page } = await visit()
  await page.addInitScript('delete globalThis.WebAssembly')
  await page.goto(`${root}practice/#00-hello/checks`)
  await page.getByText(strings.checks.noWasm).first().waitFor()
})

test('the file that the list of labs offers works on its own, without a network', async () => {
  const { root, page, consoleErrors } = await visit()
  await page.goto(`${root}practice/`)
  const download = page.waitForEvent('download')
  await page.getByRole('link', { name: strings.list.offline }).click()
  const file = join(createTempDir(), 'renamed.html')
  await (await download).saveAs(file)
  await page.goto('about:blank')
  await page.context().setOffline(true)
  await openSolved(page, pathToFileURL(file).href)
  await page.getByText(strings.editor.noTypeErrors).waitFor()
  await expectToPass(page)
  // This lab signs messages, which must work without the crypto library asking for system randomness.
  await page.evaluate("location.hash = '11-records/checks'")
  await page.getByRole('button', { name: strings.check, exact: true }).click()
  await page.locator('.failure-pane .drawing').first().waitFor()
  expect(consoleErrors).toEqual([])
})

test('with the answers, only the practice page and its offline file have them', () => {
  expect(searchedTasks.length).toBeGreaterThan(50)
  expect(findAnswers(join(siteDir, 'practice'))).toEqual([
    { file: 'index.html', tasks: searchedTasks },
    { file: offlineFile, tasks: searchedTasks },
  ])
})

// This test withholds the site's answers, which the next one relies on.
test("labs reload offline after one visit, and a republished site replaces them at once and keeps the student's code", async () => {
  // GitHub Pages lets browsers reuse a page for ten minutes.
  const { root, page, server } = await visit({ headers: { 'cache-control': 'max-age=600' } })
  const hasAnswers = () => page.evaluate(`document.getElementById('peerlab-hints').text.includes('"isAnswer":true')`)
  const connect = () => new Promise((resolve) => server.listen(Number(new URL(root).port), '127.0.0.1', resolve))
  const disconnect = (): void => server.close().closeAllConnections()
  await openSolved(page, `${root}practice/`)
  await page.evaluate('navigator.serviceWorker.ready')

  disconnect()
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache')
  await page.reload()
  await expectToPass(page)
  await page.getByRole('button', { name: strings.drawers.chapter }).click()
  await page.getByText(strings.loading.chapter).waitFor()
  await page.evaluate("location.hash = '07-nat'")
  await page.locator('.picture-pane .subject:not(:empty)').waitFor()

  await connect()
  await page.reload()
  expect(await hasAnswers()).toBe(true)
  await publishSite(terminal(), { siteDir, withNotes: false, answers: false, extraSteps: [] })
  await page.reload()
  expect(await hasAnswers()).toBe(false)

  const cachedPages = `caches.keys().then(([name]) => caches.open(name)).then(async (cache) => {
    const pages = await cache.matchAll('index.html', { ignoreSearch: true })
    return Promise.all(pages.map(async (each) => (await each.text()).includes('"isAnswer":true')))
  })`
  await eventually(() => page.evaluate(cachedPages)).toContain(false)
  disconnect()
  await page.reload()
  expect(await hasAnswers()).toBe(false)

  // The new worker takes over once the labs are closed, and deletes the old page.
  await connect()
  await page.goto(`${root}404.html`)
  const stateOfWorker = `navigator.serviceWorker.getRegistration('practice/').then((each) => (each.waiting ?? each.active).state)`
  await eventually(() => page.evaluate(stateOfWorker)).toBe('activated')
  disconnect()
  await page.goto(`${root}practice/#00-hello/checks`)
  expect(await page.evaluate(cachedPages)).toEqual([false])
  expect(await hasAnswers()).toBe(false)
  expect(JSON.parse(await page.evaluate(`localStorage['${workStorageKey('00-hello')}']`)).files).toEqual({
    'hello.ts': solution,
  })
}, 600_000)

test("no file of a withheld site, its offline file, or a class's repository has an answer's code", () => {
  const dir = createTempDir()
  createOrUpdateClass(terminal(), { folder: join(dir, 'class'), key: join(dir, 'key') })
  expect(readFileSync(join(dir, 'class', 'labs', '03-gossip', 'tasks.md'), 'utf8')).toContain('### Hint')
  expect(findAnswers(siteDir)).toEqual([])
  expect(findAnswers(join(dir, 'class'))).toEqual([])
})

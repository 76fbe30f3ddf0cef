/** Tests audience participation end to end: votes, phones acting as nodes, questions, and shared lab code. */
import { fromLink, readLink, Run } from '@peerlab/engine'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, inject, test } from 'vitest'
import { strings } from '../../../apps/phone/strings.ts'
import { strings as words } from '../../../slides/theme/strings.ts'
import { labWorkPath, type LabWork } from '../../../stage/protocol/messages.ts'
import type { StageServer } from '../../../stage/stage-server.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { eventually, DemoPage } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'
import { key, openPhone, serveDeck } from '../support/shared-stage.ts'
import { fanoutDemo, slidesOf, slideWith } from '../support/slides.ts'
import { codeHash, solution } from '../support/student.ts'

const deck = '03-gossip'

let [server, browser] = [] as unknown as [StageServer, Browser]
let url = ''
let projector: Page
let [ann, bo, cem] = [] as unknown as Page[]

const goTo = (slide: number): Promise<unknown> => projector.evaluate(`location.hash = '#/${slide}'`)

beforeAll(async () => {
  await fetch(inject('siteUrl')) // Triggers the build.
  const port = await unusedPort()
  url = `http://localhost:${port}/`
  ;[server, browser] = await Promise.all([serveDeck({ shows: deck }, port), launchBrowser()])
  const context = await browser.newContext({
    viewport: { width: 1280, height: 720 },
    permissions: ['clipboard-read', 'clipboard-write'],
  })
  projector = await context.newPage()
  projector.setDefaultTimeout(60_000)
  await projector.goto(`${url}?key=${key}`)
  await projector.locator('.slidev-layout').locator('visible=true').first().waitFor()
  ;[ann, bo, cem] = await Promise.all([1, 2, 3].map(() => openPhone(browser, url)))
}, 600_000)

afterAll(async () => {
  await browser?.close()
  await server?.close()
})

test('votes from phones update the projector, and are locked once the presenter reveals the answer', async () => {
  await goTo(await slideWith(`${deck}/slides.md`, /<Predict /))
  const counts = () => projector.locator('.predict-track b').locator('visible=true').allInnerTexts()
  await Promise.all([ann!, bo!, cem!].map((phone) => phone.locator('main button').nth(0).tap()))
  const answered = () => projector.locator('.vote-controls').locator('visible=true').innerText()
  await eventually(answered).toContain(words.votes.answered(3, 3))
  expect(await counts()).toEqual([])
  // The question is announced to screen readers.
  expect(await ann!.getByRole('status').first().innerText()).toContain(await ann!.locator('main p').first().innerText())
  const notes = await projector.context().newPage()
  await notes.goto(`${url}presenter`)
  await notes.locator('.predict').getByRole('button', { name: words.votes.show }).locator('visible=true').click()
  await eventually(counts).toEqual(['3', '0', '0', '0'])
  // Ann changes her vote, Bo reloads the page, and Cem does nothing.
  await ann!.locator('main button').nth(1).tap()
  await bo!.reload()
  await eventually(() => bo!.locator('main button').nth(0).getAttribute('aria-pressed')).toBe('true')
  await eventually(counts).toEqual(['2', '1', '0', '0'])
  await notes.getByRole('button', { name: 'Show what happened' }).locator('visible=true').click()
  await notes.close()
  await eventually(() => ann!.locator('main button').nth(2).isDisabled()).toBe(true)
  await eventually(() => ann!.locator('main').innerText()).toContain(strings.right)
  expect(await counts()).toEqual(['2', '1', '0', '0'])
})

test('an ad hoc poll closes when the slide changes, and phones show the new slide’s prediction question', async () => {
  const notes = await projector.context().newPage()
  await notes.goto(`${url}presenter`)
  await notes.getByText(words.room.title(3)).click()
  await notes.getByRole('button', { name: words.polls.yesOrNo }).click()
  await ann!.getByRole('button', { name: words.polls.yes }).tap()
  await eventually(() => projector.locator('.poll').innerText()).toContain(words.votes.answered(1, 3))
  const other = (await slidesOf(`${deck}/slides.md`)).findLastIndex((text) => text.includes('<Predict ')) + 1
  await goTo(other)
  await eventually(() => projector.locator('.poll').count()).toBe(0)
  await eventually(() => ann!.locator('main h1').innerText()).toContain('Predict')
  await notes.close()
})

test('phones act as nodes that can receive messages and crash, and the run’s link replays the participants’ actions', async () => {
  await ann!.getByLabel(strings.name).fill('<i>Ann</i>')
  await ann!.getByRole('button', { name: strings.keep }).tap()
  await goTo(await slideWith(`${deck}/slides.md`, fanoutDemo))
  const demo = await DemoPage.on(projector)
  await demo.showControls()
  await demo.control('fanout').fill('4')
  await demo.settled()
  await demo.playButton.click()
  await eventually(() => ann!.locator('main').innerText()).toContain(strings.notInvited)
  await projector.evaluate('document.activeElement.blur()')
  await projector.keyboard.press('i')
  await eventually(() => demo.box.locator('.name').allInnerTexts()).toContainEqual(
    expect.stringContaining('<i>Ann</i>'),
  )
  await demo.scrub(1)
  const heading = (phone: Page) => phone.getByRole('heading').innerText()
  await eventually(() => heading(ann!)).toBe('not received yet')
  await ann!.getByRole('button', { name: 'crash' }).tap()
  await eventually(() => heading(ann!)).toBe('crashed')
  await eventually(() => demo.caption()).toMatch(/node \d+ \(. <i>Ann<\/i>\) crashed/)
  await demo.settled()
  if (await demo.isPlaying()) await demo.playButton.click()
  await demo.scrub(await demo.end())
  await eventually(() => heading(bo!)).toBe('received')
  expect(await heading(ann!)).toBe('crashed')
  const spec = fromLink(await demo.link())
  expect(spec.actions?.map(({ input }) => input.action)).toEqual(['crash'])
  const run = new Run(spec)
  run.finish()
  // Ann's node index depends on the order in which the phones joined.
  expect(run.world.state(spec.actions![0]!.input.with['node'] as number)).toBe('down')
})

test('keyboard shortcuts show the top-voted question as escaped text and remove the question permanently', async () => {
  const questions = ['Why?', 'Who is <b>Eve</b>?']
  for (const [i, phone] of [ann!, bo!].entries()) {
    await phone.locator('summary').first().tap()
    await phone.getByPlaceholder(strings.ask).fill(questions[i]!)
    await phone.getByRole('button', { name: strings.send, exact: true }).tap()
  }
  const eve = (phone: Page) => phone.getByRole('button', { name: strings.want(questions[1]!) })
  await eve(ann!).tap()
  await eventually(() => eve(ann!).innerText()).toContain('2')
  await projector.keyboard.press('a')
  const shown = projector.locator('aside.question')
  await eventually(() => shown.allInnerTexts()).toEqual([questions[1]])
  await projector.keyboard.press('x')
  await eventually(() => shown.count()).toBe(0)
  await eventually(() => eve(ann!).count()).toBe(0)
  await eventually(() => bo!.getByRole('button', { name: strings.takeBack(questions[1]!) }).count()).toBe(0)
})

test('the slide runs a participant’s code in a sandbox that cannot reach the server', async () => {
  await goTo(await slideWith(`${deck}/slides.md`, /<Demo [^>]*protocol="lab"/))
  const demo = await DemoPage.on(projector)
  const probe = `const request = new (globalThis as any).XMLHttpRequest()
request.open('GET', '${url}${labWorkPath.slice(1)}', false)
request.send()`
  const source = `${solution}\nlet isReached = true\ntry {\n${probe}\n} catch { isReached = false }\nif (isReached) throw new Error('reached')\n`
  const work: LabWork = { from: 'dee', name: 'Dee', lab: deck, files: { 'gossip.ts': source } }
  const sent = await fetch(url + labWorkPath.slice(1), { method: 'POST', body: JSON.stringify(work) })
  expect(await sent.text()).toContain('number')
  await demo.showControls()
  await demo.openDrawer('controls')
  await demo.button('Dee').click()
  await eventually(() => demo.link().then((link) => readLink(link).code)).toBe(codeHash(source))
  expect(await demo.box.getByRole('alert').count()).toBe(0)
})

test("the presenter's retry of a participant's failed run reaches the projector, which doesn't say to fix a file", async () => {
  const files = { 'gossip.ts': `${solution}\nthrow new Error('Broken')\n` }
  await fetch(url + labWorkPath.slice(1), {
    method: 'POST',
    body: JSON.stringify({ from: 'dee', name: 'Dee', lab: deck, files }),
  })
  const problem = projector.locator('.demo .problem:visible')
  await eventually(() => problem.innerText()).toContain('Broken')
  expect(await problem.innerText()).not.toContain('lab watch')
  const notes = await projector.context().newPage()
  await notes.goto(`${url}presenter`)
  const firstFailure = await problem.elementHandle()
  await notes.getByRole('button', { name: 'Try again' }).click()
  await eventually(() => firstFailure.evaluate((element) => element.isConnected)).toBe(false)
})

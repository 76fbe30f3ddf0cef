/** Gives a presenter's own version of the lecture, and checks that the projector, the remote, and a phone agree. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, inject, test } from 'vitest'
import { strings } from '../../../apps/phone/strings.ts'
import { resolvePresentation } from '../../../cli/present/plan/presentation.ts'
import { strings as words } from '../../../slides/theme/strings.ts'
import { Store } from '../../../stage/session/store.ts'
import { strings as roomStrings } from '../../../ui/room/strings.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { eventually } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'
import { key, openPhone, serveDeck } from '../support/shared-stage.ts'

const dir = createTempDir()
writeFileSync(join(dir, 'logo.svg'), '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>')
writeFileSync(
  join(dir, 'ours.md'),
  `# Transport\n\n<Poll :options="['TCP', 'QUIC']" />\n\n<!-- - **SAY** A secret. -->`,
)
writeFileSync(
  join(dir, 'talk.yaml'),
  `logo: logo.svg
agenda: [{ slides: ours.md }, { plan: lecture }, { module: 09-search }]
course-slides: [{ slide: flooding, notes: '- **SAY** Another secret.' }]`,
)
const { page, slides } = resolvePresentation(undefined, join(dir, 'talk.yaml'))
const store = new Store()

let port, server, browser, projector, remote, phone
const serve = () => serveDeck({ shows: 'talk', page, store: () => store }, port)

beforeAll(async () => {
  await fetch(inject('siteUrl')) // Triggers the build.
  port = await unusedPort()
  const url = `http://localhost:${port}/`
  ;[server, browser] = await Promise.all([serve(), launchBrowser()])
  projector = await browser.newPage({ viewport: { width: 1280, height: 720 } })
  await projector.goto(`${url}?key=${key}`)
  await projector.locator('.slidev-layout:visible').waitFor({ timeout: 60_000 })
  remote = await openPhone(browser, `${url}presenter?key=${key}`)
  phone = await openPhone(browser, url)
}, 600_000)

afterAll(async () => {
  await browser?.close()
  await server?.close()
})

async function goTo(id: string): Promise<void> {
  await projector.evaluate(`location.hash = '#/${id}'`)
  await eventually(() => remote.url()).toContain(id)
}

async function tapOnRemote(tab: string, name: string): Promise<void> {
  await remote.locator('.presenter-tabs').getByRole('button', { name: tab }).tap()
  await remote.getByRole('button', { name, exact: true }).last().tap()
}

test("the projector captions the lecture's lines, but never the presenter's own or reworded notes", async () => {
  await tapOnRemote(words.tabs.slide, words.captions.title)
  const captions = () => projector.locator('.caption-lines').innerText()
  await eventually(captions).toContain('Who sent them')
  await remote.reload() // The captions don't depend on the window that turned them on.
  for (const id of ['03-gossip/flooding', 'ours/transport']) {
    await goTo(id)
    await eventually(captions).toBe(words.captions.none)
    await eventually(() => remote.locator('.presenter-notes').innerText()).toContain('secret')
  }
  await tapOnRemote(words.tabs.slide, words.captions.title)
})

test("the remote's Dark mode switches the projector, but not the audience", async () => {
  const areDark = () => Promise.all([projector, phone].map((each) => each.locator('html.dark').count()))
  await tapOnRemote(words.tabs.slide, words.tools.dark)
  await eventually(areDark).toEqual([1, 0])
  await tapOnRemote(words.tabs.slide, words.tools.dark)
  await eventually(areDark).toEqual([0, 0])
})

async function startQuickPoll(): Promise<void> {
  await goTo('course/agenda')
  await remote.locator('.presenter-tabs').getByRole('button', { name: words.tabs.audience }).tap()
  await remote.getByText(words.room.title(1)).tap()
  await remote.getByRole('button', { name: words.polls.yesOrNo }).tap()
}

test.each([
  ['poll', () => goTo('ours/transport'), '.predict-track b'],
  ['quiz', () => goTo(slides.findLast(({ source }) => source.frontmatter.layout === 'quiz').id), '.quiz-count b'],
  ['quick poll', startQuickPoll, '.poll .vote-bar b'],
])('raised hands in a %s count on the projector and on the phones', async (_, ask, bars) => {
  await ask()
  const field = remote.locator('.raised-hands input').nth(1)
  await eventually(() => field.inputValue()).toBe('')
  expect((await field.boundingBox()).height).toBeGreaterThanOrEqual(44)
  await field.fill('5')
  await remote.locator('.step-controls').getByRole('button', { name: words.votes.show, exact: true }).tap()
  await phone.locator('main button').first().tap()
  const firstTwo = async (counts) => (await counts.allInnerTexts()).slice(0, 2)
  await eventually(() => firstTwo(projector.locator(`${bars}:visible`))).toEqual(['1', '5'])
  await eventually(() => firstTwo(phone.locator('main button .count'))).toEqual(['1', '5'])
})

test('a countdown goes on after the window that started it reloads', async () => {
  await goTo(slides.find(({ source }) => source.id.startsWith('predict')).id)
  await remote.locator('.step-controls').getByRole('button', { name: words.votes.countdown }).tap()
  await remote.reload()
  const secondsLeft = async () => parseInt(await phone.getByRole('timer').innerText()) || 0
  const afterReload = await secondsLeft()
  await eventually(secondsLeft).toBeLessThan(Math.max(1, afterReload))
})

async function ask(question: string): Promise<void> {
  await phone.getByPlaceholder(strings.ask).fill(question)
  await phone.getByRole('button', { name: strings.send, exact: true }).tap()
}

/** Returns the alerts, each with whether it's on the screen and follows the question's form. */
const alerts = () =>
  phone.getByRole('alert').evaluateAll((notes) =>
    notes.map((note) => {
      const { top, bottom } = note.getBoundingClientRect()
      return [note.textContent.trim(), top >= 0 && bottom <= innerHeight && note.matches('details form + *')]
    }),
  )

test('a refusal appears beside its tap, and only until its reason is gone', async () => {
  await phone.locator('summary').first().tap()
  for (const question of ['One?', 'Two?', 'Three?']) {
    await ask(question)
    await phone.getByRole('button', { name: strings.takeBack(question) }).waitFor()
  }
  await ask('Four?')
  await eventually(alerts).toEqual([[expect.stringContaining('Withdraw one'), true]])
  await projector.keyboard.press('x')
  await eventually(alerts).toEqual([])
  await ask('Four?')
  await phone.getByRole('button', { name: strings.takeBack('Four?') }).waitFor()
})

test('Next moves on once the author has withdrawn the projected question', async () => {
  const next = () => remote.locator('.step-next span').innerText()
  await projector.keyboard.press('a')
  await eventually(next).toBe(words.steps.closeQuestion)
  await phone.getByRole('button', { name: strings.takeBack('Two?') }).tap()
  await eventually(next).not.toBe(words.steps.closeQuestion)
})

test("a phone that opens the glossary isn't left on the voting page", async () => {
  const reader = await openPhone(browser, `http://localhost:${port}/#/glossary?search=churn`)
  await reader.getByRole('term').filter({ hasText: 'churn' }).first().waitFor()
  await reader.close()
})

test("after an outage, a phone says only that its tap wasn't sent", async () => {
  await server.close()
  await phone.getByText(strings.reconnecting).waitFor()
  await ask('Five?')
  await phone.getByText(roomStrings.taps.lost).waitFor()
  server = await serve()
  await eventually(alerts).toEqual([[roomStrings.taps.lost, true]])
})

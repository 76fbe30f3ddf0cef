/**
 * Tests the built practice site, mostly offline. The tests start from a lab's starter code, introduce errors, and
 * finish with a full score.
 */
import { readFileSync } from 'node:fs'
import type { Locator, Page } from 'playwright-core'
import { strToU8, unzipSync } from 'fflate'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createContext } from '../../../cli/shared/context.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { builtPractice, builtPracticeWithoutAnswers } from '../../../cli/present/start/build-decks.ts'
import { strings } from '../../../apps/practice/strings.ts'
import { workStorageKey } from '../../../ui/labs/code/work.ts'
import { filesUnder } from '../../../shared/list-files.ts'
import { findAnswers } from '../../support/find-answers.ts'
import { releaseTest } from '../../support/sample.ts'
import { serveStatic } from '../../support/static-server.ts'
import { accessibilityViolations } from '../support/axe.ts'
import { eventually } from '../support/demo.ts'
import { countPdfPages } from '../support/pdf.ts'
import { layoutProblems, smallScreens } from '../support/small-screens.ts'
import { solution } from '../support/student.ts'
import { Visitor } from '../support/visitor.ts'
import { withShortTimeout } from '../support/short-timeout.ts'

const lab = findManifest('03-gossip')
const handler = 'onMessage(from: Address, message: GossipMessage): void {'

let folder: string
let site: Awaited<ReturnType<typeof serveStatic>>
let visitor: Visitor
let folderWithoutAnswers: string
/** The tests share one page, and each continues from where the previous one ended. */
let page: Page
let editor: Locator

beforeAll(async () => {
  folder = await builtPractice(createContext([]))
  folderWithoutAnswers = await builtPracticeWithoutAnswers(createContext([]))
  site = await serveStatic(folder, '/a/path/')
  visitor = await Visitor.at(site.url)
  page = await visitor.openShared('')
  editor = page.locator('.cm-content')
}, 600_000)

afterAll(async () => {
  await visitor?.close()
  site?.server.close()
  site?.server.closeAllConnections()
})

test('no file of the build without answers has one, even a compressed file', async () => {
  const filesWithAnswer = (dir) => findAnswers(dir).map(({ file }) => file)
  expect(filesWithAnswer(folder)).toEqual(['index.html', 'index.html.gz'])
  expect(filesWithAnswer(folderWithoutAnswers)).toEqual([])
})

const waitForText = (text: string) => page.getByText(text).first().waitFor()

async function check(text: string): Promise<void> {
  // CodeMirror renders only the lines near the cursor, so fill() alone would leave the other lines in place.
  await editor.press('ControlOrMeta+A')
  await editor.press('Delete')
  await editor.fill(text)
  // The editor picks up inserted text asynchronously, so wait until the page has saved it.
  const savedCode = (): Promise<string> => page.evaluate(`localStorage.getItem('${workStorageKey(lab.id)}')`)
  await eventually(savedCode).toContain(JSON.stringify(text).slice(1, -1))
  await editor.press('Control+Enter')
}

const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click()

async function fromHistory(action: string): Promise<void> {
  await press(strings.files.history)
  await press(action)
}

test("a lab opens from the list, with the cursor in the first task's method and the provided code folded", async () => {
  expect(await accessibilityViolations(page)).toEqual([])
  await page.locator(`.stop-link[href="#${lab.id}"]`).click()
  await page.getByRole('link', { name: strings.steps.start(0) }).click()
  await waitForText(strings.editor.noTypeErrors)
  await page.waitForLoadState('networkidle')
  // From here on, the site must work offline.
  await page.context().setOffline(true)
  expect(await page.locator('.cm-focused .cm-activeLine').innerText()).toMatch(/\/\/ todo/i)
  expect(await editor.innerText()).not.toContain('interface Rumor')
  expect(await accessibilityViolations(page)).toEqual([])
})

test('the editor has room for 24 lines of 80 columns at 1280×720', async () => {
  const viewport = page.viewportSize()!
  await page.setViewportSize({ width: 1280, height: 720 })
  const { lines, columns } = await page.locator('.cm-scroller').evaluate((scroller) => {
    const sample = Object.assign(document.createElement('span'), { textContent: 'x', style: 'position: absolute' })
    scroller.append(sample)
    const { width, height } = sample.getBoundingClientRect()
    sample.remove()
    const linePadding = 8
    const textWidth = scroller.querySelector('.cm-content')!.clientWidth - linePadding
    return { lines: scroller.clientHeight / height, columns: textWidth / width }
  })
  await page.setViewportSize(viewport)
  expect(lines).toBeGreaterThanOrEqual(24)
  expect(columns).toBeGreaterThanOrEqual(80)
})

test('a failed check draws the failure, and its replay opens the debugger at the same time', async () => {
  await press(strings.check)
  const failedAt = Number.parseFloat(await page.locator('.sequence-diagram [role=slider]').innerText())
  await page.locator('.event-card').waitFor()
  expect(await page.locator('.cm-event-error').innerText()).toContain('onMessage')
  expect(await accessibilityViolations(page)).toEqual([])
  await press('Replay this run')
  const debuggerTime = async () => Number.parseFloat(await page.locator('.lab-debugger .clock').innerText())
  await eventually(debuggerTime).toBeCloseTo(failedAt, 0)
  expect(await accessibilityViolations(page)).toEqual([])
})

test('the editor highlights the handler of the event that is selected in the debugger', async () => {
  await eventually(() => page.locator('.cm-event-handler').first().innerText()).toMatch(/^\s*on[A-Z]\w+\(/)
})

test('dragging the divider resizes the editor, and a double click resets it', async () => {
  const divider = page.getByRole('separator', { name: strings.editor.resize })
  const width = async () => (await page.locator('.code-editor').boundingBox())!.width
  const initial = await width()
  await divider.dragTo(page.locator('.code-editor'))
  await eventually(width).toBeLessThan(initial - 100)
  await divider.dblclick()
  await eventually(width).toBe(initial)
})

test('a syntax error shows its line, and moves the cursor there', async () => {
  await check(solution.replace(handler, `${handler}\n    const = 3`))
  const line = solution.slice(0, solution.indexOf(handler)).split('\n').length + 1
  await waitForText(`Line ${line} of gossip.ts`)
  await eventually(() => page.locator('.cm-activeLine').innerText()).toContain('const = 3')
})

test('the editor reports type errors and offers autocompletion while offline', async () => {
  await check("const n: number = 'x'\nn")
  await waitForText(strings.editor.typeErrors(1))
  await editor.press('ControlOrMeta+End')
  await editor.pressSequentially('.toF')
  await page.getByRole('option', { name: 'toFixed' }).waitFor()
})

test('Enter starts a new line when the selected completion is already typed', async () => {
  await editor.pressSequentially('ixed')
  await page.locator('.cm-completionInfo').waitFor()
  await editor.press('Enter')
  await eventually(() => page.locator('.cm-line').count()).toBe(3)
})

test('an infinite loop is stopped and reported, and the page stays responsive', async () => {
  await withShortTimeout(page, 8000, async () => {
    await check(solution.replace(handler, `${handler}\n    for (;;) {}`))
    await waitForText(strings.checks.hung)
  })
})

test('the reference solution earns a full score, and the score and code survive a reload', async () => {
  await page.getByTitle(lab.tasks.at(-1)!.title).click()
  await check(solution)
  await waitForText(strings.checks.passes(lab.tasks.length - 1))
  await waitForText('reaches 60')
  await page.context().setOffline(false)
  await page.reload()
  await page.getByText(strings.score(100)).waitFor()
  await editor.press('ControlOrMeta+End')
  await eventually(() => editor.innerText()).toContain(solution.trimEnd().split('\n').at(-2)!.trim())
})

test('the downloaded file is a valid submission, and resetting to the starter code can be undone', async () => {
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: strings.files.download }).click()
  const path = await (await download).path()
  expect(unzipSync(readFileSync(path))).toEqual({ '03-gossip/gossip.ts': strToU8(solution) })
  await fromHistory(strings.files.starter)
  await eventually(() => editor.innerText()).not.toContain('#push')
  await fromHistory(strings.files.undo)
  await eventually(() => editor.innerText()).not.toMatch(/\/\/ todo/i)
})

releaseTest('code that was replaced can be restored after a reload', async () => {
  await fromHistory(strings.files.starter)
  await check('// second try')
  await fromHistory(strings.files.starter)
  await page.reload()
  await fromHistory(strings.versions.restore)
  await eventually(() => editor.innerText()).toContain('// second try')
})

releaseTest("the last picture's numbers stay legible while the code doesn't run", async () => {
  await fromHistory(strings.files.starter)
  await page.locator('.picture-pane:not(.is-dimmed) .numbers').waitFor()
  await fromHistory(strings.versions.restore)
  await page.locator('.picture-pane.is-dimmed .numbers').waitFor()
  expect(await accessibilityViolations(page)).toEqual([])
})

test("a phone in landscape shows a lab's start button without scrolling", async () => {
  const phone = await visitor.open('#00-hello')
  await phone.setViewportSize({ width: 844, height: 390 })
  const { y, height } = (await phone.locator('.lab-intro > .button').boundingBox())!
  expect(y + height).toBeLessThanOrEqual(390)
})

releaseTest(
  'a lab page fits on a phone screen and at 200% zoom with the editor in a tab, and printing includes the full instructions',
  async () => {
    for (const size of smallScreens) {
      await page.setViewportSize(size)
      for (const tab of [strings.tabs.task, strings.tabs.picture, strings.tabs.code]) {
        await page.getByRole('tab', { name: tab }).click()
        expect(await layoutProblems(page), tab).toEqual([])
      }
      expect(await editor.isVisible()).toBe(true)
    }
    await page.setViewportSize({ width: 1280, height: 720 })
    await editor.waitFor()
    expect(countPdfPages(await page.pdf())).toBeGreaterThan(1)
  },
)

test('the build has no local paths or source maps', () => {
  const scripts = filesUnder(folder).filter(
    (file) => /\.(?:js|html|css)$/.test(file) && !file.includes('language-service'),
  )
  for (const text of [projectRoot, '.js.map', '__VITE_PRELOAD__'])
    expect(
      scripts.filter((file) => readFileSync(file).includes(text)),
      text,
    ).toEqual([])
})

test('no page logged an error or made an external request', () => {
  expect(visitor.errors).toEqual([])
})

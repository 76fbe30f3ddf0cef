/** Tests that an author's own data, code, and images stay legible. */
import { spawn, type ChildProcess } from 'node:child_process'
import { join } from 'node:path'
import vue from '@vitejs/plugin-vue'
import type { Page } from 'playwright-core'
import { build } from 'vite'
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test, vi } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { writeFiles } from '../../cli/support/class.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { serveStatic } from '../../support/static-server.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { DemoPage, eventually } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'
import { Visitor } from '../support/visitor.ts'
import { collisionsScript } from './legibility.ts'

async function collisionsOn(page: Page, selector: string): Promise<string[]> {
  return await page.evaluate<string[]>(`document.fonts.ready.then(() =>
    [...document.querySelectorAll('${selector}')].flatMap((each) =>
      (${collisionsScript})(each).map((fault) => each.title + ' ' + fault)))`)
}

test("a chart's labels stay apart and inside it, even if they're long, many, or in the same place", async () => {
  const outDir = createTempDir()
  const root = join(import.meta.dirname, 'charts')
  await build({ configFile: false, logLevel: 'error', root, plugins: [vue()], build: { outDir } })
  const { url, server } = await serveStatic(outDir, '/')
  const browser = await launchBrowser()
  onTestFinished(() => browser.close().then(() => void server.close()))
  const page = await browser.newPage()
  await page.goto(url)
  expect(await page.locator('section > *').count()).toBe(24)
  await eventually(() => collisionsOn(page, 'section')).toEqual([])
})

const demoWith = (labels: readonly string[], props: string): string => {
  const beats = labels.map((label, i) => `{ label: '${label}', set: { fanout: ${i + 2} }, caption: 'Done.' }`)
  const results = "[{ value: 'time95' }, { value: 'messages', unit: 'msgs' }]"
  return `<Demo scenario="gossip" :seed="7" :set="{ size: 30 }" :beats="[${beats.join()}]" :results="${results}" ${props} />`
}

const slides = {
  beside: demoWith(['Two', 'Three', 'Four'], ''),
  many: demoWith([...'ABCDEF', 'Every peer forwards the message to eight of its neighbors'], 'chart="coverage"'),
  below: demoWith([...'ABCDE'], 'arrange="below"'),
  image: '![A black square](square.svg)\n\n1. Run:\n\n   ```sh\n   echo "<!-- shown -->"\n   ```\n\n<!-- Notes -->',
}

describe("a plan's slides", () => {
  let server: ChildProcess
  let visitor: Visitor

  beforeAll(async () => {
    await fetch(inject('siteUrl')) // Builds the site that the command serves.
    const cwd = createTempDir()
    writeFiles(cwd, {
      'plan.yaml': 'agenda:\n  - slides: own.md\n  - module: 05-eclipse\n  - module: 07-nat\n',
      'own.md': Object.entries(slides)
        .map(([title, body]) => `# ${title}\n\n${body}\n`)
        .join('\n---\n\n'),
      'square.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40"><path d="M0 0h40v40H0"/></svg>',
    })
    const port = await unusedPort()
    const args = ['start', '--plan', join(cwd, 'plan.yaml'), '--no-open', '--port', String(port)]
    server = spawn(process.execPath, [join(projectRoot, 'cli', 'bin', 'peerlab.js'), ...args])
    visitor = await vi.waitFor(() => Visitor.at(`http://localhost:${port}/`), { timeout: 120_000, interval: 200 })
  }, 900_000)

  afterAll(async () => {
    server?.kill()
    await visitor?.close()
  })

  test.each(['beside', 'many', 'below'])('the results of a demo stay apart: %s', async (id) => {
    const page = await visitor.open(`#/own/${id}`)
    const demo = await DemoPage.on(page)
    while ((await demo.box.locator('.beat-stage').getAttribute('data-finished')) !== 'true')
      await page.keyboard.press('ArrowRight')
    await eventually(() => collisionsOn(page, '.beat-stage')).toEqual([])
  })

  test.each([
    ['05-eclipse/predict-countermeasure', '05-eclipse/countermeasure-costs'],
    ['07-nat/predict-probes', '07-nat/birthday-paradox'],
  ])('a chart stays legible next to the votes from %s', async (question, answer) => {
    const presenter = await visitor.open(`#/presenter/${question}`)
    await presenter.locator('.raised-hands input').first().fill('12')
    await presenter.evaluate(`location.hash = '#/presenter/${answer}'`)
    const page = await visitor.open(`#/${answer}`)
    await page.locator('.predict-result .vote-bar:visible').first().waitFor()
    await eventually(() => collisionsOn(page, '.comparison-side')).toEqual([])
  })

  test('in dark mode, a transparent image gets light paper, and code keeps its comment', async () => {
    const page = await visitor.open('#/own/image', 'dark')
    expect(await page.locator('pre:visible').innerText()).toBe('echo "<!-- shown -->"')
    const paper = await page.evaluate('getComputedStyle(document.querySelector(".own-content img")).backgroundColor')
    expect(paper).toBe('rgb(251, 250, 247)')
  })
})

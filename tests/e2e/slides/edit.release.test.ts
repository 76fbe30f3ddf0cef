import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { SlideServer } from '../../../cli/present/start/slide-server.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { eventually } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'

test.each(['presenter/1', 'overview', 'notes-edit'])(
  '/%s follows a saved note, and has no editor',
  async (path) => {
    const deck = join(createTempDir(), 'slides.md')
    const theme = join(projectRoot, 'slides', 'theme')
    const save = (note: string) => writeFileSync(deck, `---\ntheme: ${theme}\n---\n\n# One\n\n<!-- ${note} -->\n`)
    save('Old')
    const server = new SlideServer(deck, await unusedPort())
    onTestFinished(() => server.stop())
    const [browser] = await Promise.all([launchBrowser(), server.ready()])
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    page.setDefaultTimeout(120_000)
    const request = page.waitForRequest(/useSlideInfo/)
    await page.goto(server.url + path)
    const slideInfoUrl = (await request).url()
    await page.getByText('Old', { exact: true }).dblclick()
    expect(await page.locator('textarea').count()).toBe(0)
    // A save while the page is loading makes Vite load this module a second time.
    await page.evaluate(`import(${JSON.stringify(`${slideInfoUrl}&t=1`)})`)
    save('Unformatted')
    await setTimeout(20) // A formatter writes the file again right away.
    save('New')
    await eventually(() => page.locator('.slidev-note').allInnerTexts()).toEqual(['New'])
  },
  600_000,
)

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { launchBrowser } from '../../cli/shared/browser/launch-browser.ts'
import type { Context } from '../../cli/shared/context.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { deckPages } from '../../cli/present/site/deck-pages.ts'
import { defaultPort } from '../../cli/present/start/choose-port.ts'
import { askedDeck } from '../../cli/present/start/decks.ts'
import { freePort } from '../../cli/present/start/ports.ts'
import { whileOnStage } from '../../cli/present/start/serve-stage.ts'

const folder = join(projectRoot, 'cli', 'present', 'site', 'previews')
/** Previews are nearly twice as wide as they are high: the edges of a slide are left out. */
const clip = { x: 0, y: 24, width: 1280, height: 672 }

/** The pictures that stand beside links to the site: the first slide of the course, and of each deck. */
export async function takePreviews(context: Context): Promise<void> {
  const slides = [{ id: 'course', slide: 1 }, ...(await deckPages(join(projectRoot, 'slides')))]
  const shown = { port: await freePort(defaultPort + 1), entry: askedDeck(undefined).path }
  mkdirSync(folder, { recursive: true })
  await whileOnStage(context, shown, async (url) => {
    const browser = await launchBrowser()
    try {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, colorScheme: 'light' })
      for (const { id, slide } of slides) {
        await page.goto(`${url}#/${slide}`)
        await page.locator(`.slidev-page-${slide}`).locator('visible=true').waitFor()
        const picture = await page.screenshot({ clip, animations: 'disabled', type: 'jpeg', quality: 80 })
        writeFileSync(join(folder, `${id}.jpg`), picture)
      }
    } finally {
      await browser.close()
    }
  })
  context.out.line(`Wrote the previews of the site into ${folder}`)
}

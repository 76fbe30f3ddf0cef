import type { Browser, Page } from 'playwright-core'
import { inject } from 'vitest'
import { starterCodeOf } from '../../../cli/present/start/starter-code.ts'
import { workspaceRoot } from '../../../cli/shared/project.ts'
import { bundleForSlide } from '../../../compiler/labs/bundle-for-slide.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { WorkerPool } from '../../../cli/present/workers/worker-pool.ts'
import { recordingMaker } from '../../../recording/make-recordings.ts'
import { StageServer } from '../../../stage/stage-server.ts'
import type { Presented } from '../../../stage/stage-options.ts'

/** The presenter token. */
export const key = 'the-leaders-key'

/** Serves a deck as `peerlab start --share` does. Request `siteUrl` first, so that the site has been built. */
export async function serveDeck(presented: Presented, port: number): Promise<StageServer> {
  const server = new StageServer({
    decks: async () => inject('siteFolder'),
    practice: () => Promise.reject(new Error('Not available in this test.')),
    embed: () => Promise.reject(new Error('Not available in this test.')),
    read: () => Promise.reject(new Error('Not available in this test.')),
    phone: async () => inject('phoneFolder'),
    starterCode: starterCodeOf,
    record: recordingMaker(),
    runLive: async () => ({}),
    bundleFile: bundleForSlide,
    buildUpload(lab, files, context) {
      const workers = new WorkerPool()
      return workers.run('buildUpload', [lab, files], context).finally(() => workers.close())
    },
    labs: new Map(readManifests().map((lab) => [lab.id, lab])),
    workspace: workspaceRoot,
    port,
    entry: 'slides.md',
    shared: { key, host: () => '127.0.0.1' },
    ...presented,
  })
  await server.listen()
  return server
}

/** Opens a URL on an emulated phone that has its own cookies. */
export async function openPhone(browser: Browser, url: string): Promise<Page> {
  const userAgent = 'Mozilla/5.0 (Linux; Android 16) Chrome/150.0 Mobile'
  const page = await browser.newPage({
    userAgent,
    isMobile: true,
    hasTouch: true,
    viewport: { width: 390, height: 844 },
  })
  page.setDefaultTimeout(60_000)
  await page.goto(url)
  return page
}

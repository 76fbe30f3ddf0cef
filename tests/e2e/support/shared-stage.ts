import { inject } from 'vitest'
import { starterCodeOf } from '../../../cli/present/start/starter-code.ts'
import { workspaceRoot } from '../../../cli/shared/project.ts'
import { bundleForSlide } from '../../../compiler/labs/bundle-for-slide.ts'
import { bundleUpload } from '../../../cli/grading/bundle-upload.ts'
import { recordingMaker } from '../../../recording/make-recordings.ts'
import { StageServer } from '../../../stage/stage-server.ts'
import type { Store } from '../../../stage/session/store.ts'

/** The presenter token. */
export const key = 'the-leaders-key'

/** Serves a deck as `peerlab start --share` does. Request `siteUrl` first, so that the site has been built. */
export async function serveDeck(deck: string, port: number, store?: Store): Promise<StageServer> {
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
    bundleSent: bundleUpload,
    workspace: workspaceRoot,
    port,
    shows: deck,
    entry: 'slides.md',
    shared: { key, host: () => '127.0.0.1' },
    ...(store && { store: () => store }),
  })
  await server.listen()
  return server
}

/** Global setup for the browser tests. Serves the course from a subpath of a static server, and builds it on demand. */
import type { TestProject } from 'vitest/node'
import { createContext } from '../../cli/shared/context.ts'
import { builtDecks, builtPhonePage, decksFolder, phoneFolder } from '../../cli/present/start/build-decks.ts'
import { serveStatic } from './static-server.ts'

declare module 'vitest' {
  export interface ProvidedContext {
    /** The first request to this URL triggers the build and waits for the build to finish. */
    readonly siteUrl: string
    /** The build's output directory, which may be empty until the first request to `siteUrl`. */
    readonly siteFolder: string
    /** The output directory of the phone page, which is built together with the site. */
    readonly phoneFolder: string
  }
}

export async function setup({ provide }: TestProject): Promise<() => void> {
  const folder = decksFolder()
  let built: Promise<unknown> | undefined
  const { url, server } = await serveStatic(folder, '/a/path/', {
    withStarters: true,
    async prepare() {
      await (built ??= builtPhonePage(createContext([])).then(() => builtDecks(createContext([]))))
    },
  })
  provide('siteUrl', url)
  provide('siteFolder', folder)
  provide('phoneFolder', phoneFolder())
  return () => server.close().closeAllConnections()
}

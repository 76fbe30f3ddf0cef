/** Once for all browser tests: the course, built when a test first asks for it, on a plain file server below a path. */
import type { TestProject } from 'vitest/node'
import { createContext } from '../../cli/shared/context.ts'
import { builtDecks, builtPhonePage, decksFolder, phoneFolder } from '../../cli/present/start/build-decks.ts'
import { serveStatic } from './static-server.ts'

declare module 'vitest' {
  export interface ProvidedContext {
    /** Where the built course is. The first request builds it, and waits for that. */
    readonly siteUrl: string
    /** Its files; none before that. */
    readonly siteFolder: string
    /** The page for phones, built with it. */
    readonly phoneFolder: string
  }
}

let close: (() => void) | undefined

export async function setup({ provide }: TestProject): Promise<void> {
  const folder = decksFolder()
  let built: Promise<unknown> | undefined
  const { url, server } = await serveStatic(folder, '/a/path/', {
    async prepare() {
      await (built ??= builtPhonePage(createContext([])).then(() => builtDecks(createContext([]))))
    },
  })
  close = () => {
    server.close()
    server.closeAllConnections()
  }
  provide('siteUrl', url)
  provide('siteFolder', folder)
  provide('phoneFolder', phoneFolder())
}

export function teardown(): void {
  close?.()
}

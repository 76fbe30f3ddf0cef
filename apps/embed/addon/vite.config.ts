import { createRequire } from 'node:module'
import { dirname, join, relative } from 'node:path'
import type { Plugin } from 'vite'
import { guardLoops } from '../../../compiler/scenarios/guard-loops.ts'
import { entryPointsPlugin } from '../../../ui/build/entry-points-plugin.ts'

/**
 * Vite pre-bundles a dependency the first time a slide imports it and then reloads the page, even in the middle of an
 * export. Declaring the engine up front avoids that reload. The engine is installed only in decks that have custom
 * scenarios.
 */
function installedEngineEntries(): readonly string[] {
  const names = ['', '/measures', '/protocols', '/scenarios'].map((entry) => `@peerlab/engine${entry}`)
  const require = createRequire(join(process.cwd(), 'slides.md'))
  return names.filter((name) => {
    try {
      return require.resolve(name)
    } catch {
      return false
    }
  })
}

/** The deck's own scenarios run on the page's main thread, where an infinite loop would freeze the tab. */
const guardLoopsPlugin = {
  name: 'peerlab-guard-loops',
  enforce: 'pre' as const,
  transform(source: string, id: string) {
    if (!/\.[cm]?[jt]s$/.test(id) || /^\0|^\/@|\/node_modules\//.test(id)) return undefined
    return { code: guardLoops(source, relative('', id)), map: null }
  },
}

/** Provides `@peerlab/ui` if the deck has Peerlab installed, which the addon doesn't require. */
function installedUiPlugin(): Plugin | undefined {
  try {
    const manifest = createRequire(join(process.cwd(), 'slides.md')).resolve('peerlab/package.json')
    return entryPointsPlugin(join(dirname(manifest), 'ui'))
  } catch {
    return undefined
  }
}

export default {
  plugins: [guardLoopsPlugin, installedUiPlugin()],
  optimizeDeps: { include: installedEngineEntries() },
}

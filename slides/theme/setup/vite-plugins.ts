import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineVitePluginsSetup } from '@slidev/types'
import { cursorPlugin } from '../plugins/cursor-plugin.ts'
import { firstSlidePlugin } from '../plugins/first-slide-plugin.ts'
import { mathFontsPlugin } from '../plugins/math-fonts-plugin.ts'
import { notesPlugin } from '../plugins/notes-plugin.ts'
import { quotedPathsPlugin } from '../plugins/quoted-paths-plugin.ts'
import { scriptPlugin } from '../../../ui/sandbox/script-plugin.ts'
import { slideSourcesPlugin } from '../plugins/slide-sources-plugin.ts'
import { stagePlugin } from '../plugins/stage-plugin.ts'

const project = join(dirname(fileURLToPath(import.meta.url)), '..', '..', '..')

export default defineVitePluginsSetup(({ data, utils }) => {
  // We import the pen's state, which Slidev leaves undefined if a deck turns drawings off.
  if (utils.serverRefs?.has('drawings') === false) utils.serverRefs.set('drawings', { initial: {} })
  return [
    stagePlugin(process.env['PEERLAB_WORKSPACE'] ?? project),
    notesPlugin(),
    firstSlidePlugin(),
    cursorPlugin(),
    mathFontsPlugin(),
    quotedPathsPlugin(project),
    scriptPlugin(),
    slideSourcesPlugin(data.slides),
  ]
})

import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineVitePluginsSetup } from '@slidev/types'
import { cursorPlugin } from '../cursor-plugin.ts'
import { firstSlidePlugin } from '../first-slide-plugin.ts'
import { mathFontsPlugin } from '../math-fonts-plugin.ts'
import { nearbySlidesPlugin } from '../nearby-slides-plugin.ts'
import { notesPlugin } from '../notes/notes-plugin.ts'
import { quotedPathsPlugin } from '../quoted-paths-plugin.ts'
import { scriptPlugin } from '../sandbox/script-plugin.ts'
import { stagePlugin } from '../stage-client/stage-plugin.ts'

const project = join(dirname(fileURLToPath(import.meta.url)), '..', '..', '..')

export default defineVitePluginsSetup(() => [
  stagePlugin(process.env['PEERLAB_WORKSPACE'] ?? project, project),
  notesPlugin(),
  firstSlidePlugin(),
  nearbySlidesPlugin(),
  cursorPlugin(),
  mathFontsPlugin(),
  quotedPathsPlugin(project),
  scriptPlugin(),
])

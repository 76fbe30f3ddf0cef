/** In the theme, so that a deck that is shown alone has it as well: Slidev reads the theme's and the deck's folder. */
import { globSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { demoDependencies } from './demo-dependencies.ts'
import { printPlugin } from './print-plugin.ts'

const project = join(dirname(fileURLToPath(import.meta.url)), '..', '..')
const slidev = dirname(createRequire(import.meta.url).resolve('@slidev/client/package.json'))

export default {
  // A slide names a component, and Slidev finds it: among its own, the theme's and those of the modules.
  slidev: { components: { dirs: [join(slidev, 'builtin'), ...globSync(join(project, 'slides', '*', 'components'))] } },
  plugins: [printPlugin],
  optimizeDeps: { include: [...demoDependencies] },
  // One style sheet: twenty small ones cost the first slide more than their bytes.
  build: { cssCodeSplit: false },
  worker: { format: 'iife' as const }, // a sandbox starts no modules
  // A broken file has its message on the slide; Vite's own would cover the deck.
  server: { hmr: { overlay: false } },
}

/**
 * This config lives in the theme so that it also applies to a standalone deck. Slidev reads the configs of both the
 * theme and the deck.
 */
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import iconsResolver from 'unplugin-icons/resolver'
import { demoDependencies } from './plugins/demo-dependencies.ts'
import { fontDirs } from './plugins/font-dirs.ts'
import { hookFiltersPlugin } from './plugins/hook-filters-plugin.ts'
import { moduleComponentsPlugin } from './plugins/module-components-plugin.ts'
import { slidevPatchesPlugin } from '../../course/decks/slidev-patches.ts'
import { sharedComponentDirs } from '../../course/modules/shared-components.ts'
import { progressPlugin } from '../../shared/build-progress.ts'
import { entryPointsPlugin } from '../../ui/build/entry-points-plugin.ts'

const slides = join(dirname(fileURLToPath(import.meta.url)), '..')
const { resolve } = createRequire(createRequire(import.meta.url).resolve('@slidev/cli/package.json'))
const slidevDir = (name: string): string => dirname(resolve(`@slidev/${name}/package.json`))

export default {
  slidev: {
    components: {
      dirs: [
        join(slidevDir('client'), 'builtin'),
        ...['katex', 'mermaid', 'monaco', 'plantuml'].map((name) => join(slidevDir(`addon-${name}`), 'components')),
        ...sharedComponentDirs.map((dir) => join(slides, '..', dir)),
      ],
      // Slidev would also turn each script and README into a tag, such as `<Strings>`. Parentheses are special in a glob.
      globsExclude: ['ui/**/*.ts', 'ui/**/*.md'].map((glob) => join(join(slides, '..').replace(/[()]/g, '[$&]'), glob)),
      // Otherwise, an unknown `<Citation>` would be taken for the icon `ci:tation`, and fail the whole course's build.
      resolvers: [iconsResolver({ prefix: '', strict: true })],
    },
  },
  plugins: [
    slidevPatchesPlugin,
    entryPointsPlugin(),
    moduleComponentsPlugin(slides),
    hookFiltersPlugin,
    progressPlugin(),
  ],
  optimizeDeps: { include: [...demoDependencies] },
  // One style sheet loads faster than twenty small ones, even though the first slide doesn't need all of it.
  build: { cssCodeSplit: false, reportCompressedSize: false },
  worker: { format: 'iife' as const }, // The sandbox can't start module workers.
  server: {
    // Errors in lab code appear on the slide, so don't let Vite's overlay cover the deck.
    hmr: { overlay: false },
    // By default, we'd miss a second write within 50 ms, as from a formatter, and a slow save that replaces the file.
    watch: { atomic: 1000, awaitWriteFinish: { stabilityThreshold: 100, pollInterval: 20 } },
    // Slidev adds the deck's directories and its own.
    fs: { allow: fontDirs(join(slides, 'theme'), slidevDir('client')) },
  },
}

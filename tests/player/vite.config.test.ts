/** What the builds depend on. Vite itself is not loaded: that takes a second. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { demoDependencies } from '../../slides/theme/demo-dependencies.ts'
import { load } from './support/load.ts'

const root = join(import.meta.dirname, '..', '..')
const slides = join(root, 'slides')
const vite = {
  vite: { defineConfig: (config: object) => config },
  '@vitejs/plugin-vue': { default: () => ({ name: 'vue' }) },
}
const scripts = { scriptPlugin: (options?: object) => ({ name: 'script', ...options }) }
const named = (...names: string[]) => names.map((name) => ({ name }))

test('the practice site is one file, and its player gets the site’s own stand-ins for Slidev and for the place of runs', async () => {
  type Config = { readonly resolve: { readonly alias: { find: string | RegExp; replacement: string }[] } }
  const { default: config } = await load<{ default: Config }>('practice/vite.config.ts', {
    ...vite,
    '../theme/sandbox/script-plugin.ts': scripts,
  })
  expect(config).toMatchObject({
    plugins: [...named('vue', 'peerlab:readme', 'peerlab:starters'), { isInPage: true }, ...named('peerlab:one-page')],
    server: { fs: { allow: [root] } },
    build: {
      outDir: join(slides, 'dist', 'practice'),
      emptyOutDir: true,
      rolldownOptions: { output: { codeSplitting: false } },
    },
  })
  const resolved = (id: string): string | undefined => {
    const alias = config.resolve.alias.find(({ find }) => (typeof find === 'string' ? find === id : find.test(id)))
    return alias && id.replace(alias.find, () => alias.replacement)
  }
  const ids = ['@slidev/client', './run-place.ts', '../player/run-place.ts', 'a.b/run-place.ts', './run-place.ts?raw']
  const own = ['no-slides.ts', 'run-place.ts', 'run-place.ts'].map((name) => join(slides, 'practice', name))
  expect(ids.map(resolved)).toEqual([...own, undefined, undefined])
})

test('the page for phones is built beside the decks, for any address', async () => {
  expect(await load('phone/vite.config.ts', vite)).toMatchObject({
    default: { base: './', plugins: named('vue'), build: { outDir: join(slides, 'dist', 'phone'), emptyOutDir: true } },
  })
})

test('a deck finds the components of Slidev, the theme and all modules, and its workers can start in a sandbox', async () => {
  const { default: config } = await load<{ default: { slidev: { components: { dirs: string[] } } } }>(
    'theme/vite.config.ts',
  )
  const { dirs } = config.slidev.components
  expect([dirs.every(existsSync), dirs[0]!.endsWith('builtin')]).toEqual([true, true])
  expect(dirs).toEqual(expect.arrayContaining(['theme', '03-gossip'].map((name) => join(slides, name, 'components'))))
  expect(config).toMatchObject({
    ...{ optimizeDeps: { include: demoDependencies }, build: { cssCodeSplit: false } },
    ...{ worker: { format: 'iife' }, server: { hmr: { overlay: false } } },
  })
})

test('Slidev gets all our plugins, and the labs of the user’s workspace if there is one', async () => {
  const { default: setUp } = await load<{ default(): object[] }>('theme/setup/vite-plugins.ts', {
    '@slidev/types': { defineVitePluginsSetup: (own: unknown) => own },
    '../sandbox/script-plugin.ts': scripts,
    '../stage-client/stage-plugin.ts': { stagePlugin: (workspace: string) => ({ workspace }) },
    '../quoted-paths-plugin.ts': { quotedPathsPlugin: (project: string) => ({ project }) },
  })
  onTestFinished(() => void vi.unstubAllEnvs())
  const others = named(
    'peerlab:notes',
    'peerlab:first-slide',
    'peerlab:nearby-slides',
    'peerlab:cursor',
    'peerlab:math-fonts',
  )
  for (const workspace of [undefined, 'mine']) {
    vi.stubEnv('PEERLAB_WORKSPACE', workspace)
    expect(setUp()).toMatchObject([{ workspace: workspace ?? root }, ...others, { project: root }, { name: 'script' }])
  }
})

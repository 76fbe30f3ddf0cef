/** The ways to run a test file. vitest.config.ts decides which files get which. */
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import vue from '@vitejs/plugin-vue'
import { defaultExclude, type Plugin } from 'vitest/config'
import type { InlineConfig } from 'vitest/node'
import { junkPatterns } from '../../shared/junk-files.ts'
import { entryPointsPlugin } from '../../ui/build/entry-points-plugin.ts'

interface Project {
  readonly test: InlineConfig
  readonly plugins?: Plugin[]
}

const isolation = ['tests/support/isolate-user-state.ts', 'tests/support/reset-environment.ts']
const nodeSetup = [...isolation, 'tests/support/load-esbuild.ts']
const sharedProcessSetup = [...nodeSetup, 'tests/support/reset-scenarios.ts']

/** Runs tests in plain Node. Files share a process, because no module holds state and the engine takes a second to load. */
export function nodeProject({ testTimeout = 120_000, env, exclude = [], ...overrides }: InlineConfig): Project {
  return {
    test: {
      testTimeout,
      hookTimeout: testTimeout,
      exclude: [...defaultExclude, ...junkPatterns.map((pattern) => `**/${pattern}`), ...exclude],
      setupFiles: sharedProcessSetup,
      isolate: false,
      // Use Node's native TypeScript support. Vite's transform routes every import through an object, which makes
      // simulations about a third slower.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      // Simulations allocate many short-lived objects, and the other cores are busy running tests.
      execArgv: ['--min-semi-space-size=32', '--initial-old-space-size=1024', '--single-threaded-gc'],
      // Without the cache, every process would strip the types from the same 600 files.
      env: { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'), ...env },
      ...overrides,
    },
  }
}

/** Gives each file its own process, for tests of a module that reads its environment when it's loaded. */
export function isolatedProject(options: InlineConfig): Project {
  return nodeProject({ isolate: true, setupFiles: nodeSetup, experimental: { viteModuleRunner: false }, ...options })
}

/** Shortens the timeouts of the files that drive a browser. */
export const endToEndSetup = [...sharedProcessSetup, 'tests/support/browser-timeout.ts']

/** Also compares each file's results with the table in docs/published-results.md. */
export const publishedOptions: InlineConfig = {
  testTimeout: 600_000,
  setupFiles: [...sharedProcessSetup, 'tests/published/setup.ts'],
}

/** Runs tests through Vite, with a DOM, Vue components, and module mocks. */
export function domProject(options: InlineConfig): Project {
  const { test } = nodeProject({
    environment: 'happy-dom',
    environmentOptions: { happyDOM: { settings: { navigation: { disableMainFrameNavigation: true } } } },
    setupFiles: [...isolation, 'tests/ui/support/setup.ts'],
    experimental: { viteModuleRunner: true },
    server: { deps: { external: [...loadedByNode] } },
    ...options,
  })
  return { test, plugins: [mockableBuild, entryPointsPlugin(), vue()] }
}

const root = join(import.meta.dirname, '..', '..')
const rootPattern = root.replaceAll('\\', '/').replace(/[^\w/]/g, '.')

/** Each test reimports the modules that Vite transforms, so we leave everything but the UI to Node, which loads it once. */
const loadedByNode = [
  new RegExp(`${rootPattern}/(?!apps/|slides/|ui/|tests/).*\\.ts$`),
  /\/slides\/modules\.ts$/,
  /\/(?:guard-[\w-]+|temp-dir|cli\/support\/workspace)\.ts$/,
]

/** Lets tests mock what only Slidev or a site's build provides: virtual modules, and `import.meta.hot` as `viteHot`. */
const mockableBuild: Plugin = {
  name: 'peerlab:mockable-build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^(?:virtual:|#slidev\/|@slidev\/client(?:$|\/pages\/))/ },
    handler: (id) => `\0empty:${id}.js`,
  },
  load: (id) => (id.startsWith('\0empty:') ? 'export {}' : undefined),
  transform: {
    filter: { id: '**/{ui,slides/theme}/**/*.ts', code: 'import.meta.hot' },
    handler: (code) => ({ code: code.replaceAll('import.meta.hot', 'globalThis.viteHot'), map: null }),
  },
}

import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defaultExclude, defineConfig, type Plugin } from 'vitest/config'
import type { InlineConfig } from 'vitest/node'
import { listModules } from './cli/labs/course/list-modules.ts'
import { LongestFirstSequencer } from './tests/support/browsers-apart.ts'
import { ProgressReporter } from './tests/support/progress-reporter.ts'

listModules(import.meta.dirname)

/**
 * A test file's suffix determines how it runs. Files without a special suffix are quick tests that run in plain Node.
 */
const domTests = 'tests/**/*.dom.test.ts'
/** `npm test` leaves these out. The suffix combines with the others, as in `.slow.dom.test.ts`. */
const slowTests = 'tests/**/*.slow.*'
/** These need a process of their own, because they test a module that reads its environment when it's loaded. */
const isolatedTests = 'tests/**/*.isolated.test.ts'
const studentTests = 'tests/labs/*.test.ts'

const isolation = ['tests/support/isolate-user-state.ts', 'tests/support/reset-environment.ts']
const nodeSetup = [...isolation, 'tests/support/load-esbuild.ts']

const project = (name: string, include: string[], testTimeout = 120_000, overrides: InlineConfig = {}) => ({
  test: {
    name,
    include,
    testTimeout,
    hookTimeout: testTimeout,
    setupFiles: [...nodeSetup, 'tests/support/reset-scenarios.ts'],
    // Test files share a process, because no module holds state and reloading the engine takes about a second.
    isolate: false,
    // Use Node's native TypeScript support. Vite's transform routes every import through an object, which makes
    // simulations about a third slower.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Simulations allocate many short-lived objects, and the other cores are busy running tests.
    execArgv: ['--min-semi-space-size=32', '--initial-old-space-size=1024', '--single-threaded-gc'],
    ...overrides,
    // Without the cache, every process would strip the types from the same 600 files.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'), ...overrides.env },
    exclude: [...defaultExclude, ...(overrides.exclude ?? [])],
  },
})

const ownProcess = { isolate: true, setupFiles: nodeSetup, experimental: { viteModuleRunner: false } }

/** The browser is found, and the site is built, only if a test asks for them. */
const withBrowser = {
  globalSetup: ['tests/support/browser-setup.ts', 'tests/support/built-site.ts'],
  env: { PEERLAB_TEST_CHILD_SERVERS: '1' },
}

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

const rootPattern = import.meta.dirname.replaceAll('\\', '/').replace(/[^\w/]/g, '.')

/** Tests that need a DOM, Vue components, or module mocks. It's a function so that lab runs don't load Vue's compiler. */
const dom =
  (name: string, include: string, exclude: string[] = []) =>
  async () => ({
    plugins: [mockableBuild, (await import('@vitejs/plugin-vue')).default()],
    assetsInclude: ['**/README.md'],
    test: {
      ...project(name, [include], undefined, { exclude }).test,
      environment: 'happy-dom',
      environmentOptions: { happyDOM: { settings: { navigation: { disableMainFrameNavigation: true } } } },
      setupFiles: [...isolation, 'tests/ui/support/setup.ts'],
      experimental: { viteModuleRunner: true },
      // Each test reimports the modules that Vite transforms, so we leave everything but the UI to Node, which loads it once.
      server: {
        deps: {
          external: [
            new RegExp(`${rootPattern}/(?!apps/|slides/|ui/|tests/).*\\.ts$`),
            /\/slides\/modules\.ts$/,
            /\/guard-[\w-]+\.ts$/,
          ],
        },
      },
    },
  })

const quick = (name: string, directories: string) =>
  project(name, [`tests/${directories}/**/*.test.ts`], undefined, {
    exclude: [domTests, slowTests, isolatedTests, studentTests],
  })

/** `npm run test:full` runs the projects whose names begin with "full", and `npm test` runs the others. */
const projects = [
  quick('engine', '{engine,labs}'),
  quick('cli', 'cli'),
  quick('stage', '{stage,network}'),
  quick('slides', '{apps,slides,ui,recording}'),
  quick('repository', '!(engine|labs|cli|stage|network|apps|slides|ui|recording|new-module|languages)'),
  dom('dom', domTests, [slowTests]),
  project('isolated', [isolatedTests], undefined, { ...ownProcess, exclude: [slowTests] }),
  dom('full-dom', 'tests/**/*.slow.dom.test.ts'),
  project('full-isolated', ['tests/**/*.slow.isolated.test.ts'], undefined, ownProcess),
  project('full-engine', ['tests/engine/**/*.slow.test.ts'], 600_000),
  // Each file registers a hook that compares its results with the manual, so it needs its own copy of that module.
  project('full-published', ['tests/published/*.slow.test.ts'], 600_000, { isolate: true }),
  project('full-product', ['tests/**/*.slow.test.ts'], 900_000, {
    ...withBrowser,
    exclude: ['tests/{engine,published}/**'],
  }),
]

/**
 * Checks students' lab files, so it fails until the labs are solved. It uses Vite's module runner, which reloads the
 * files as they're edited, and it keeps the student's environment variables.
 */
const labs = project('labs', [studentTests], undefined, {
  setupFiles: ['tests/support/load-esbuild.ts'],
  experimental: { viteModuleRunner: true },
})

const peerlabTests: InlineConfig = {
  projects,
  globalSetup: ['tests/support/starter-workspace.ts'],
  reporters: ['minimal', new ProgressReporter()],
}

export default defineConfig({
  test: {
    ...(process.env['PEERLAB_LABS'] === '1' ? { projects: [labs] } : peerlabTests),
    // By default Vitest leaves one core idle, which is half of a small machine.
    maxWorkers: '100%',
    sequence: { sequencer: LongestFirstSequencer },
  },
})

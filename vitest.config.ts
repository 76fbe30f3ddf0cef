import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defaultExclude, defineConfig, type Plugin } from 'vitest/config'
import type { InlineConfig } from 'vitest/node'
import { listModules } from './cli/labs/course/list-modules.ts'
import { BrowsersApart } from './tests/support/browsers-apart.ts'

listModules(import.meta.dirname)

const domTests = 'tests/**/*.dom.test.ts'

const project = (name: string, include: string[], testTimeout = 120_000, others: InlineConfig = {}) => ({
  test: {
    name,
    include,
    testTimeout,
    hookTimeout: testTimeout,
    setupFiles: ['tests/support/load-esbuild.ts'],
    // Files of a project share a process: nothing here keeps state in a module, and loading the engine anew costs a second.
    isolate: false,
    // Node reads TypeScript itself. What Vite makes of a module reaches each import through an object, and simulates a
    // third slower.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Each process would remove the types of the same 600 files again.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache') },
    // Simulations make many objects that soon die, and the other processors have tests of their own.
    execArgv: ['--min-semi-space-size=32', '--initial-old-space-size=1024', '--single-threaded-gc'],
    ...others,
    exclude: [...defaultExclude, domTests, ...(others.exclude ?? [])],
  },
})

const withBrowser = { globalSetup: ['tests/support/found-browser.ts', 'tests/support/built-site.ts'] }

/** Hundreds of runs for each scenario with a formula. */
const longOfEngine = ['tests/engine/scenarios/registry.expected.slow.test.ts']

/** Tests of the command that judge or sweep a lot, install or connect for real, or need the decks, which take a minute to build. */
const longOfCommand = [
  'tests/cli/class/grade-class.breakdown.slow.test.ts',
  'tests/docs/class.slow.test.ts',
  'tests/cli/setup/student-repo/new-class.end-to-end.slow.test.ts',
  'tests/cli/grading/grader.slow.test.ts',
  'tests/cli/commands/live.slow.test.ts',
  'tests/cli/commands/open.slow.test.ts',
  'tests/cli/commands/start.slow.test.ts',
  'tests/cli/commands/sweep.slow.test.ts',
]

/** One makes the whole API reference, and one runs tests in a copy of the project. */
const longOfRepository = ['tests/repository/api-reference.slow.test.ts', 'tests/repository/new-module.slow.test.ts']

/** They take turns on the processors. In one project, because a process ends where the next file belongs to a different one. */
const wholeProduct = [
  'tests/{attacks,browser,course,package,platforms,slides}/**/*.test.ts',
  ...longOfCommand,
  ...longOfRepository,
]

/** The command finds its workspace once, when it is loaded: here it must not be loaded already. */
const ownWorkspace = [
  'tests/stage/labs-of-room.command.isolated.test.ts',
  'tests/cli/present/room/saved-room.isolated.test.ts',
]

/** Lets tests mock what only Slidev or a site's build provides: virtual modules, and `import.meta.hot` as `viteHot`. */
const mockableBuild: Plugin = {
  name: 'peerlab:mockable-build',
  enforce: 'pre',
  resolveId: { filter: { id: /^(?:virtual:|#slidev\/|@slidev\/client$)/ }, handler: (id) => `\0empty:${id}` },
  load: (id) => (id.startsWith('\0empty:') ? 'export {}' : undefined),
  transform: {
    filter: { id: '**/slides/theme/**/*.ts', code: 'import.meta.hot' },
    handler: (code) => ({ code: code.replaceAll('import.meta.hot', 'globalThis.viteHot'), map: null }),
  },
}

const rootPattern = import.meta.dirname.replaceAll('\\', '/').replace(/[^\w/]/g, '.')

/** Tests that need a DOM, Vue components, or module mocks. It's a function so that lab runs don't load Vue's compiler. */
const dom = async () => ({
  plugins: [mockableBuild, (await import('@vitejs/plugin-vue')).default()],
  assetsInclude: ['**/README.md'],
  test: {
    ...project('dom', [domTests]).test,
    exclude: defaultExclude,
    environment: 'happy-dom',
    environmentOptions: { happyDOM: { settings: { navigation: { disableMainFrameNavigation: true } } } },
    setupFiles: ['tests/slides/support/setup.ts'],
    experimental: { viteModuleRunner: true },
    // Each test reimports the modules that Vite transforms, so we leave everything but the UI to Node, which loads it once.
    server: { deps: { external: [new RegExp(`${rootPattern}/(?!slides/|tests/).*\\.ts$`), /\/slides\/modules\.ts$/] } },
  },
})

/** `npm test` runs those whose names do not begin with "full", and `npm run test:full` the others, which take long. */
const projects = [
  project('engine', ['tests/engine/**/*.test.ts'], undefined, { exclude: longOfEngine }),
  project('judging', ['tests/judging/**/*.test.ts']),
  project('repository', ['tests/repository/**/*.test.ts'], undefined, { exclude: longOfRepository }),
  project('released', ['tests/released/**/*.test.ts']),
  project('stage', ['tests/stage/**/*.test.ts'], undefined, { exclude: ownWorkspace }),
  project('workspace', ownWorkspace, undefined, {
    isolate: true,
    experimental: { viteModuleRunner: false },
  }),
  project('player', ['tests/player/**/*.test.ts']),
  dom,
  project('decks', ['tests/decks/**/*.test.ts']),
  project('libp2p', ['tests/libp2p/**/*.test.ts']),
  project('cli', ['tests/cli/**/*.test.ts'], undefined, { exclude: longOfCommand }),
  project('full-engine', longOfEngine, 600_000),
  project('full-published', ['tests/published/**/*.test.ts'], 600_000),
  project('full-product', wholeProduct, 900_000, withBrowser),
]

/**
 * Judges the lab files as they stand: for students, and red until they are solved. Vite finds their files while they are
 * written, and loads them anew.
 */
const labs = project('labs', ['tests/labs/**/*.test.ts'], undefined, { experimental: { viteModuleRunner: true } })

export default defineConfig({
  test: {
    projects: process.env['PEERLAB_LABS'] === '1' ? [labs] : projects,
    // By default one processor is kept free, which is half of a small machine.
    maxWorkers: '100%',
    sequence: { sequencer: BrowsersApart },
  },
})

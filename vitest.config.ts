/**
 * Peerlab's own tests. A file's name selects its tier and how it runs, as in `.slow.dom.test.ts`.
 * The labs (vitest.labs.config.ts) and tests/languages (Rust and Go) have configurations of their own.
 */
import './cli/bin/require-node.js'
import { defineConfig } from 'vitest/config'
import { parseCLI, type InlineConfig } from 'vitest/node'
import { assertTestableRoot } from './cli/vitest/check-root.ts'
import { selectsLabs } from './cli/vitest/lab-filters.ts'
import { ProgressReporter } from './tests/support/progress-reporter.ts'
import { domProject, endToEndSetup, isolatedProject, nodeProject, publishedOptions } from './tests/support/projects.ts'
import { releaseParts } from './tests/support/release-parts.ts'
import { EndToEndFirstSequencer } from './tests/support/sequencer.ts'

declare module 'vitest' {
  export interface ProvidedContext {
    readonly isRelease?: true
  }
}

const commandLine = parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true })

/** tests/new-module is a fixture. */
const otherSuites = ['tests/{languages,new-module}/**']

const endToEnd: InlineConfig = {
  testTimeout: 15 * 60_000,
  setupFiles: endToEndSetup,
  // CI's summary has only the assertion's message, which by default shortens a value to `[ Array(1) ]`.
  chaiConfig: { truncateThreshold: 400 },
  // This builds the site, but only if a test asks for it.
  globalSetup: ['tests/support/built-site.ts'],
  env: { PEERLAB_TEST_CHILD_SERVERS: '1' },
}

/**
 * Returns a project for each way to run the files with these stems, which end before `.dom.test.ts` or `.test.ts`. The
 * scripts in package.json select them by their common prefix.
 */
function projects(name: string, stems: string[], excluded: string[], options: InlineConfig, nodeOptions = {}) {
  const files = (kind: string): string[] => stems.map((stem) => `tests/${stem}${kind}.test.ts`)
  const dom = files('.dom')
  const isolated = files('.isolated')
  const exclude = [...excluded, ...otherSuites]
  return [
    nodeProject({ name, include: files(''), exclude: [...exclude, ...dom, ...isolated], ...options, ...nodeOptions }),
    domProject({ name: `${name}-dom`, include: dom, exclude, ...options }),
    isolatedProject({ name: `${name}-isolated`, include: isolated, exclude, ...options }),
  ]
}

function releaseProjects() {
  return Object.entries(releaseParts).flatMap(([part, prefixes], index, parts) => {
    const stems = prefixes.map((prefix) => `${prefix}*.{release,sampled}`)
    const earlier = parts.slice(0, index).flatMap(([, each]) => each.map((prefix) => `tests/${prefix}*`))
    const nodeOptions = part === 'published' ? publishedOptions : endToEnd
    return projects(`release-${part}`, stems, earlier, { provide: { isRelease: true } }, nodeOptions)
  })
}

/** These load each release test's file and run none of its tests, so that a push notices one that's broken. */
function loadOnlyProjects() {
  // A pattern on the command line would replace ours.
  if (commandLine.options.testNamePattern !== undefined) return []
  return projects('full-load', ['**/*.release'], [], { testNamePattern: /^$/, provide: { isRelease: true } }, endToEnd)
}

const ownTests = defineConfig({
  test: {
    projects: [
      ...projects('quick', ['**/*'], ['tests/**/*.{slow,sampled,release}.*'], {}),
      ...projects('full', ['**/*.{slow,sampled}'], [], {}, endToEnd),
      ...loadOnlyProjects(),
      ...releaseProjects(),
    ],
    globalSetup: [
      'tests/support/own-tests-notice.ts',
      'tests/support/starter-workspace.ts',
      'tests/support/browser-setup.ts',
    ],
    reporters: ['minimal', new ProgressReporter()],
    sequence: { sequencer: EndToEndFirstSequencer },
    // By default Vitest leaves one core idle, which is half of a small machine.
    maxWorkers: '100%',
  },
})

assertTestableRoot(import.meta.dirname)

export default selectsLabs(import.meta.dirname, commandLine)
  ? (await import('./vitest.labs.config.ts')).default
  : ownTests

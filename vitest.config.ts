/**
 * Peerlab's own tests. A file's suffix decides how it runs, and suffixes combine, as in `.slow.dom.test.ts`.
 * tests/labs (students' lab files) and tests/languages (Rust and Go) have configurations of their own.
 */
import { defineConfig } from 'vitest/config'
import { LongestFirstSequencer } from './tests/support/browsers-apart.ts'
import { ProgressReporter } from './tests/support/progress-reporter.ts'
import { domProject, isolatedProject, nodeProject } from './tests/support/projects.ts'

const slowTests = 'tests/**/*.slow.*'
const domTests = 'tests/**/*.dom.test.ts'
const isolatedTests = 'tests/**/*.isolated.test.ts'
const studentTests = 'tests/labs/labs.test.ts'
const specialTests = [slowTests, domTests, isolatedTests, studentTests]
const minuteMs = 60_000

/** `npm test` runs these. */
const quickProjects = [
  nodeProject({ name: 'engine', include: ['tests/{engine,labs}/**/*.test.ts'], exclude: specialTests }),
  nodeProject({ name: 'cli', include: ['tests/cli/**/*.test.ts'], exclude: specialTests }),
  nodeProject({ name: 'stage', include: ['tests/{stage,network}/**/*.test.ts'], exclude: specialTests }),
  nodeProject({ name: 'slides', include: ['tests/{apps,slides,ui,recording}/**/*.test.ts'], exclude: specialTests }),
  nodeProject({
    name: 'repository',
    // Every other directory, so that a new one can't be forgotten. tests/new-module is a fixture.
    include: ['tests/!(engine|labs|cli|stage|network|apps|slides|ui|recording|new-module|languages)/**/*.test.ts'],
    exclude: specialTests,
  }),
  domProject({ name: 'dom', include: [domTests], exclude: [slowTests] }),
  isolatedProject({ name: 'isolated', include: [isolatedTests], exclude: [slowTests] }),
]

/** `npm run test:full` runs these, which it selects by the prefix "full-". */
const slowProjects = [
  domProject({ name: 'full-dom', include: ['tests/**/*.slow.dom.test.ts'] }),
  isolatedProject({ name: 'full-isolated', include: ['tests/**/*.slow.isolated.test.ts'] }),
  nodeProject({ name: 'full-engine', include: ['tests/engine/**/*.slow.test.ts'], testTimeout: 10 * minuteMs }),
  nodeProject({
    name: 'full-published',
    include: ['tests/published/*.slow.test.ts'],
    testTimeout: 10 * minuteMs,
    // Each file registers a hook that compares its results with the manual, so it needs its own copy of that module.
    isolate: true,
  }),
  nodeProject({
    name: 'full-product',
    include: ['tests/**/*.slow.test.ts'],
    exclude: ['tests/{engine,published}/**'],
    testTimeout: 15 * minuteMs,
    // These find a browser and build the site, but only if a test asks for them.
    globalSetup: ['tests/support/browser-setup.ts', 'tests/support/built-site.ts'],
    env: { PEERLAB_TEST_CHILD_SERVERS: '1' },
  }),
]

export default defineConfig({
  test: {
    projects: [...quickProjects, ...slowProjects],
    globalSetup: ['tests/support/starter-workspace.ts'],
    reporters: ['minimal', new ProgressReporter()],
    sequence: { sequencer: LongestFirstSequencer },
    // By default Vitest leaves one core idle, which is half of a small machine.
    maxWorkers: '100%',
  },
})

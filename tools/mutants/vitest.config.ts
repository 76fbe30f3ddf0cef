import { defineConfig } from 'vitest/config'
import type { TestSpecification } from 'vitest/node'

const tests = (process.env['PEERLAB_MUTANT_TESTS'] ?? '').split('\n')
const placeOf = ({ moduleId }: TestSpecification): number => tests.findIndex((test) => moduleId.endsWith(test))

/** The tests that run.ts has chosen, in its order and in one process. */
export default defineConfig({
  test: {
    root: `${import.meta.dirname}/../..`,
    include: tests,
    setupFiles: ['tests/support/load-esbuild.ts'],
    isolate: false,
    maxWorkers: 1,
    testTimeout: 120_000,
    // The runner leaves out files that have nothing more to notice.
    passWithNoTests: true,
    experimental: { viteModuleRunner: false },
    sequence: {
      sequencer: class {
        shard = (files: TestSpecification[]): TestSpecification[] => files
        sort = (files: TestSpecification[]): TestSpecification[] => files.sort((a, b) => placeOf(a) - placeOf(b))
      },
    },
    runner: `${import.meta.dirname}/repeating-runner.ts`,
  },
})

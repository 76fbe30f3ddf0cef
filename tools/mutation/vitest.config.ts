import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineConfig } from 'vitest/config'
import { reuseWorker } from './reuse-worker.ts'

export default defineConfig({
  plugins: [reuseWorker()],
  test: {
    include: [
      'tests/apps/practice/workspace/*.test.ts',
      'tests/cli/class/{grades,merge,term}/*.test.ts',
      'tests/cli/class/exam/{grade-exam,release-exams}.test.ts',
      'tests/cli/class/outputs/platform-export.test.ts',
      'tests/cli/class/history/{identify-students,follow-assignments,update-uploads,stored-owners}.test.ts',
      'tests/cli/grading/submission/choose-work*.test.ts',
      'tests/cli/labs/{progress,workspace/disk-workspace}.test.ts',
      'tests/cli/simulate/score/*.test.ts',
      'tests/engine/judging/{search,fuzz.one-node}.test.ts',
    ],
    exclude: ['**/*.{slow,sampled,release}.*'],
    // Stryker does the reporting.
    reporters: [{}],
    isolate: false,
    // A test that timed out on a busy machine would count as a kill.
    testTimeout: 0,
    hookTimeout: 0,
    // Vite reloads the test files for each mutant. Node loads everything else once.
    server: { deps: { external: [/(?<!\.test)\.ts$/] } },
    // Property tests run for hundreds of mutants, so they get a tenth of their cases.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'), PEERLAB_PROPERTY_RUNS: '0.1' },
  },
})

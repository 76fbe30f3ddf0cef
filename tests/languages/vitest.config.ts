import { join } from 'node:path'
import { defineConfig } from 'vitest/config'

/**
 * `npm run test:languages`. These tests need Rust and Go, and they fail instead of skipping if either is missing.
 * `--mode sample` leaves out the SDKs' linters and unit tests, and grades fewer solutions.
 */
export default defineConfig(({ mode }) => ({
  test: {
    name: 'languages',
    root: join(import.meta.dirname, '..', '..'),
    include: ['tests/languages/*.test.ts'],
    ...(mode === 'sample' ? { exclude: ['**/projects.test.ts'] } : { provide: { isRelease: true } }),
    globalSetup: ['tests/support/starter-workspace.ts'],
    setupFiles: [
      'tests/support/isolate-user-state.ts',
      'tests/support/reset-environment.ts',
      'tests/support/load-esbuild.ts',
    ],
    // The first test to compile anything also builds the SDK.
    testTimeout: 900_000,
    hookTimeout: 900_000,
    isolate: false,
    maxWorkers: '100%',
    experimental: { viteModuleRunner: false, nodeLoader: false },
  },
}))

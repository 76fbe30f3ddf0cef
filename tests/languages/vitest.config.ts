import { join } from 'node:path'
import { defineConfig } from 'vitest/config'

/** `npm run test:languages`. These tests need Rust and Go, and they fail instead of skipping if either is missing. */
export default defineConfig({
  test: {
    name: 'languages',
    root: join(import.meta.dirname, '..', '..'),
    include: ['tests/languages/*.test.ts'],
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
})

import { join } from 'node:path'
import { defineConfig } from 'vitest/config'

/**
 * `npm run test:labs` checks the student's lab files, so it fails until the labs are solved. Unlike Peerlab's own tests,
 * it uses the real workspace and environment variables.
 */
export default defineConfig({
  test: {
    name: 'labs',
    root: join(import.meta.dirname, '..', '..'),
    include: ['tests/labs/labs.test.ts'],
    setupFiles: ['tests/support/load-esbuild.ts'],
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
})

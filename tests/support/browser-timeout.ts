/**
 * Makes a stuck browser test fail long before the other end-to-end tests' timeout, because some Playwright calls, such
 * as `close()` and `evaluate()`, have no timeout. Build a site in a hook with an explicit, longer timeout.
 */
import { expect, vi } from 'vitest'
import { needsBrowser } from './sequencer.ts'

/** Leaves room for a slow, busy machine, and outlasts a single wait, whose error says more about what went wrong. */
const timeoutMs = 180_000

// Vitest restores the configuration after each file. The hook timeout also covers `onTestFinished()`.
if (needsBrowser(expect.getState().testPath!)) vi.setConfig({ testTimeout: timeoutMs, hookTimeout: timeoutMs })

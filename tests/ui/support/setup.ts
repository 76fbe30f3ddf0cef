/** The DOM tests share one process and one window for speed, so we restore both to a blank page around each test. */
import { config, disableAutoUnmount, enableAutoUnmount } from '@vue/test-utils'
import { afterAll, afterEach, beforeEach, vi } from 'vitest'
import { createApp } from 'vue'
import { resizeWindow } from './page.ts'

// The first Vue app starts a timer to wait for Vue's devtools. That timer must not show up in tests that count their
// fake timers.
createApp({})

/** If Vue rethrew these errors itself, its scheduler would stay blocked for all later tests. */
const componentErrors: unknown[] = []
config.global.config.errorHandler = (error) => void componentErrors.push(error)
config.global.config.warnHandler = (warning, _, trace) => void componentErrors.push(new Error(`${warning}\n${trace}`))

let listenerSpy

beforeEach(() => {
  vi.resetModules()
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')))
  listenerSpy = vi.spyOn(globalThis, 'addEventListener')
  location.href = 'http://localhost/'
  resizeWindow(1280)
})

afterEach(() => {
  // Some modules add listeners on import and never remove them.
  for (const listener of listenerSpy.mock.calls) removeEventListener(...listener)
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
  localStorage.clear()
  sessionStorage.clear()
  document.head.replaceChildren()
  document.body.replaceChildren()
  if (componentErrors.length > 0) throw componentErrors.splice(0)[0]
})

// Otherwise, the next file's static imports would get the modules of this file's last test, with their state.
afterAll(() => void vi.resetModules())

// This file runs once per test file, but Vue Test Utils accepts only one hook at a time.
disableAutoUnmount()
// Hooks run in reverse order, so components unmount before the cleanup above.
enableAutoUnmount(afterEach)

/** Runs the bundler's child process code inside the test process. */
import { expect, test, vi } from 'vitest'
import type { BundleResponse, BundleRequest } from '../../../cli/grading/bundle-process.ts'
import { stepCounterName } from '../../../compiler/runtime/step-name.ts'
import { dirWith } from '../support/class.ts'

// Intercept the listener, because this process's real IPC messages belong to the test runner.
const on = vi.spyOn(process, 'on').mockReturnValue(process)
await import('../../../cli/grading/bundle-process.ts')
const onRequest = on.mock.calls.find(([event]) => event === 'message')![1] as (request: BundleRequest) => void
on.mockRestore()

async function bundle(source: string, isForPlayer: boolean): Promise<BundleResponse> {
  const dir = dirWith({ 'a.ts': source, 'x/@noble/own.ts': 'export function own() {}' })
  const send = Reflect.get(process, 'send')
  return await new Promise<BundleResponse>((resolve) => {
    Object.assign(process, { send: resolve })
    onRequest({ folder: dir, file: 'a.ts', isForPlayer })
  }).finally(() => Object.assign(process, { send }))
}

async function codeOf(source: string, isForPlayer: boolean): Promise<string> {
  return ((await bundle(source, isForPlayer)) as Extract<BundleResponse, { script: unknown }>).script.code
}

test('adds execution step counters to all student files, regardless of their paths, but not to the hash library', async () => {
  const code = await codeOf("export { sha256 } from '@peerlab/engine/lab'\nexport * from './x/@noble/own.ts'", false)
  expect(code).toContain(`function own() {${stepCounterName}();`)
  expect(code).toMatch(/function createView\(arr\) \{\n/)
})

test("adds no step counters for a slide's player, and reports a syntax error in its response", async () => {
  expect(await codeOf('export function own() {}', true)).not.toContain(stepCounterName)
  expect(await bundle('\nclass {', false)).toEqual({ problem: expect.stringMatching(/^a\.ts:2:/) as string })
})

/** The program of the bundler, run in this process. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { BundleMessage, BundleOrder } from '../../../cli/grading/bundle-process.ts'
import { stepName } from '../../../cli/grading/sandbox/step-name.ts'
import { writeFiles } from '../support/class.ts'

// The messages of this process belong to the test runner.
const on = vi.spyOn(process, 'on').mockReturnValue(process)
await import('../../../cli/grading/bundle-process.ts')
const take = on.mock.calls.find(([event]) => event === 'message')![1] as (order: BundleOrder) => void
on.mockRestore()

async function bundle(source: string, isCounted: boolean): Promise<BundleMessage> {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-bundle-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFiles(folder, { 'a.ts': source, 'x/@noble/own.ts': 'export function own() {}' })
  const send = Reflect.get(process, 'send')
  const said: BundleMessage[] = []
  await new Promise<void>((resolve) => {
    const keep = (message: BundleMessage): boolean => (said.push(message) === 2 && resolve(), true)
    Object.assign(process, { send: keep })
    take({ folder, file: 'a.ts', isCounted })
  }).finally(() => Object.assign(process, { send }))
  expect(said[0]).toBe('begun')
  return said[1]!
}

async function codeOf(source: string, isCounted: boolean): Promise<string> {
  return ((await bundle(source, isCounted)) as Extract<BundleMessage, { script: unknown }>).script.code
}

test("steps are counted in all of a student's files, whatever their names are, and not in the hash library", async () => {
  const code = await codeOf("export { sha256 } from '@peerlab/engine/lab'\nexport * from './x/@noble/own.ts'", true)
  expect(code).toContain(`function own() {${stepName}();`)
  expect(code).toMatch(/function rotr\(word, shift\) \{\n/)
})

test('steps are counted only on request, and a mistake in the file is an answer', async () => {
  expect(await codeOf('export function own() {}', false)).not.toContain(stepName)
  expect(await bundle('\nclass {', true)).toEqual({ problem: expect.stringMatching(/^a\.ts:2:/) as string })
})

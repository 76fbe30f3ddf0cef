import { runInThisContext } from 'node:vm'
import { afterEach, expect, test, vi } from 'vitest'

afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

test('finds the file and line in a WebKit stack trace, where evaluated code has no location', async () => {
  const url = 'blob:null/831a8888-888a-401c-b18a-c9e0440d8b6c'
  let source = ''
  vi.spyOn(URL, 'createObjectURL').mockReturnValue(url)
  vi.stubGlobal('eval', () => 'eval code@\neval@[native code]')
  vi.stubGlobal('Blob', function (parts: string[]) {
    source = parts.join('')
  })
  vi.stubGlobal('importScripts', () => void runInThisContext(source))
  // The module probes `eval` when it's first loaded, so this test needs a process of its own.
  const { loadCode, extractStudentFrames } = await import('../../../../ui/labs/code/load-code.ts')
  const code = { lab: 'a', class: 'A', source: '', scripts: { 'hello.ts': 'exports.a = 1' } }
  expect(loadCode(code)).toEqual({ a: 1 })
  // The format is from WebKitGTK 2.50.
  const stack = `send@blob:null/29fadd86-9098-4483-9ad8-7d63d8016568:6:141\nf@${url}:3:12\n@${url}:8:2`
  expect(extractStudentFrames(stack, code)).toBe('    at hello.ts:3:12\n    at hello.ts:8:2')
})

/** Grades WebAssembly modules in the real sandbox. A fake compiler supplies them, so no toolchain is needed. */
import { afterAll, expect, test, vi } from 'vitest'
import { Grader } from '../../../cli/grading/grader.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import type { CompileResult } from '../../../cli/grading/languages/index.ts'
import type { LabReport } from '../../../cli/grading/report.ts'
import { callHost, forever, grow, helloModule, int, trap } from '../../support/wasm-modules.ts'
import { folderWith } from './isolated.ts'

const compile = vi.hoisted(() => vi.fn<() => Promise<CompileResult>>())
vi.mock('../../../cli/grading/languages/compile.ts', () => ({ compile }))

const hello = findManifest('00-hello')
const grader = new Grader({ concurrency: 1 })
afterAll(() => grader.close())

function grade(result: Uint8Array | CompileResult): Promise<LabReport> {
  compile.mockResolvedValue(result instanceof Uint8Array ? { kind: 'compiled', module: result, warnings: '' } : result)
  return grader.grade(hello, { folder: folderWith('hello.rs', '// Rust') })
}

test('gives a correct module full points, and labels what it prints', async () => {
  const report = await grade(helloModule((text) => callHost('print', int(1), text('got a hello'))))
  expect(report).toMatchObject({ score: report.max, language: 'rust' })
  expect(report.output).toMatch(/^\[[\d.,]+ ms, node \d+\] got a hello$/m)
})

const panic = { message: 'oops', file: 'src/hello.rs', line: 7 }

test.each<[string, Uint8Array | CompileResult, string, string]>([
  ['panics', helloModule((text) => callHost('fail', text(panic))), 'crashed', 'panic: oops, at hello.rs:7'],
  ['traps', helloModule(() => trap), 'crashed', 'the code trapped'],
  ['loops forever', helloModule(() => forever()), 'timed-out', 'infinite loop in onMessage'],
  ['hogs memory', helloModule(() => forever(grow(16))), 'crashed', 'exceeded the memory limit of 64 MiB'],
  ['is malformed', Uint8Array.of(0, 1, 2), 'crashed', "isn't valid WebAssembly"],
  ["doesn't compile", { kind: 'rejected', output: 'error[E0425]: no x' }, 'crashed', 'error[E0425]: no x'],
])('fails the task of a module that %s', async (_, result, status, message) => {
  const [task] = (await grade(result)).tasks
  expect(task!.status).toBe(status)
  expect(task!.message!.replace(/\s+/g, ' ')).toContain(message)
})

test.each(['toolchain', 'timeout'] as const)('gives no grade if the compiler is unavailable (%s)', async (reason) => {
  await expect(grade({ kind: 'unavailable', reason, message: 'No Rust.', fix: 'Install it.' })).rejects.toMatchObject({
    exitCode: 3,
    fix: 'Install it.',
    unsupportedLanguage: reason === 'toolchain' ? 'rust' : undefined,
  })
})

test('grades TypeScript after a module with the same grader', async () => {
  await grade(helloModule())
  const source = "export class Hello { onMessage() { throw new Error('from TypeScript') } }"
  const { tasks } = await grader.grade(hello, { folder: folderWith('hello.ts', source) })
  expect(tasks[0]!.message).toContain('from TypeScript')
})

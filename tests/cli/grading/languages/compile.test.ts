/** Tests the parts of the compile step that need no toolchain. tests/languages uses the real compilers. */
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { findForeignInput } from '../../../../cli/grading/languages/compile-rust.ts'
import { compile } from '../../../../cli/grading/languages/index.ts'
import { runTool } from '../../../../cli/grading/languages/run-tool.ts'
import { cachedSdk, withLock } from '../../../../cli/grading/languages/sdk-cache.ts'
import { findGo, findRust } from '../../../../cli/grading/languages/toolchains.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

restoreAfterEach()

describe('rustc’s dep-info', () => {
  const files = [
    { path: 'a.rs', text: '' },
    { path: 'b/c.rs', text: '' },
  ]
  const depInfo = (paths: string): string => `inputs.d: ${paths}\n\nliba.a: ${paths}\n\nsrc/a.rs:\n`

  test('passes if it lists only the submission’s files', () => {
    expect(findForeignInput(depInfo(String.raw`src/a.rs src\b\c.rs src/b/../a.rs`), files)).toBeUndefined()
  })

  test.each(['/key', 'src/../../key', String.raw`src/a.rs\ src/a.rs`, 'src/a.rs\n/../key'])('fails for %j', (path) => {
    expect(findForeignInput(depInfo(`src/a.rs ${path}`), files)).toMatch(/can't read files/)
  })

  test('fails if it lists an environment variable', () => {
    expect(findForeignInput(`${depInfo('src/a.rs')}\n# env-dep:KEY\n`, files)).toMatch(/environment variables/)
  })
})

test.each(['../a.go', '-o.go', '@args.go', '/a.go', 'a.s'])(
  'a file named %s is rejected before any tool runs',
  async (path) => {
    const files = [
      { path: 'hello.go', text: '' },
      { path, text: '' },
    ]
    const result = await compile({ language: 'go', lab: '00-hello', main: 'hello.go', dir: '', files })
    expect(result).toEqual({ kind: 'rejected', output: expect.stringContaining(`can't compile "${path}"`) as string })
  },
)

describe.skipIf(process.platform === 'win32')('a toolchain', () => {
  /** Returns an environment whose only programs are these shell scripts. */
  function machine(scripts: Record<string, string>): NodeJS.ProcessEnv {
    const dir = createTempDir()
    for (const [name, script] of Object.entries(scripts))
      writeFileSync(join(dir, name), `#!/bin/sh\n${script}`, { mode: 0o755 })
    return { PATH: dir }
  }
  const rust = (version: string) => ({ cargo: '', rustc: `[ $1 = -vV ] && echo release: ${version} || echo /nowhere` })

  test.each([
    [{}, "Rust isn't installed", 'https://rustup.rs'],
    [rust('1.9.0'), 'Rust 1.9.0 is too old', 'rustup update stable'],
    [rust('1.100.0'), 'without the wasm32-unknown-unknown target', 'rustup target add wasm32-unknown-unknown'],
  ])('that can’t compile Rust says what to install (%#)', async (scripts, message, fix) => {
    const error = await findRust(machine(scripts)).catch((cause: unknown) => cause)
    expect(error).toMatchObject({
      message: expect.stringContaining(message) as string,
      fix: expect.stringContaining(fix) as string,
    })
  })

  test.each([
    [{}, "Go isn't installed"],
    [{ go: 'echo go1.19.8; echo root; echo tools' }, 'Go 1.19.8 is too old'],
  ])('that can’t compile Go says what to install (%#)', async (scripts, message) => {
    const error = await findGo(machine(scripts)).catch((cause: unknown) => cause)
    expect(error).toMatchObject({
      message: expect.stringContaining(message) as string,
      fix: expect.stringContaining('Go 1.24 or newer') as string,
    })
  })

  test.each([
    ['echo warning; kill -XCPU $$', 'stopped'],
    ['echo warning; kill -TERM $$', 'stopped'],
    ['echo warning; exit 129', 'stopped'],
    ['echo unshare: sigprocmask unblock failed; exit 1', 'stopped'],
    ['echo runtime: failed to create new OS thread; exit 2', 'stopped'],
    ['exit 2', 'stopped'],
    ['echo error; exit 1', 'failed'],
    ['echo memory allocation failed; kill -ABRT $$', 'failed'],
    ['kill -XFSZ $$', 'failed'],
  ])('that ends with "%s" counts as %s', async (script, status) => {
    const options = { cwd: '.', env: {}, timeoutMs: 60_000 }
    expect(await runTool(['/bin/sh', '-c', `ulimit -c 0; ${script}`], options)).toMatchObject({ status })
  })
})

describe('the SDK cache', () => {
  const request = (build: () => Promise<void>) =>
    cachedSdk({ language: 'go', toolchainId: 'fake', onCacheMiss: () => {}, build })

  test('builds once for requests that arrive together', async () => {
    vi.stubEnv('PEERLAB_CACHE', createTempDir())
    const build = vi.fn(() => Promise.resolve())
    expect(new Set(await Promise.all([request(build), request(build)])).size).toBe(1)
    expect(build).toHaveBeenCalledOnce()
  })

  test('builds again after a failed build', async () => {
    vi.stubEnv('PEERLAB_CACHE', createTempDir())
    await expect(request(() => Promise.reject(new Error('offline')))).rejects.toThrow('offline')
    const build = vi.fn(() => Promise.resolve())
    await request(build)
    expect(build).toHaveBeenCalledOnce()
  })

  test('takes over the lock of a process that died', async () => {
    const lock = join(createTempDir(), 'lock')
    mkdirSync(lock)
    utimesSync(lock, 0, 0)
    await expect(withLock(lock, () => Promise.resolve())).resolves.toBeUndefined()
  })
})

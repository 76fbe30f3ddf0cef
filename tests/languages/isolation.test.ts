/** Submissions that try to read a made-up key file while they're compiled. */
import { existsSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { writeFiles } from '../../cli/grading/languages/compiler.ts'
import { confinements, findConfinement, isWorking, unconfined } from '../../cli/grading/languages/confine.ts'
import { compile, detectInDirectory, type Source } from '../../cli/grading/languages/index.ts'
import { build, compiledLanguages, helloWith, labs, solutionOf } from './support.ts'
import { createTempDir } from '../support/temp-dir.ts'

const scratch = createTempDir()
const secret = 'made_up_secret'
const keyPath = join(scratch, 'key')
const brokenPath = join(scratch, 'broken.rs')
writeFileSync(keyPath, secret)
writeFileSync(brokenPath, `fn ${secret}( { "`)
const key = JSON.stringify(keyPath)
const broken = JSON.stringify(brokenPath)

afterEach(() => vi.unstubAllEnvs())

async function expectRejected(source: Source, reason: RegExp, confinement = unconfined): Promise<void> {
  const result = await compile(source, { confinement })
  expect(result).toEqual({ kind: 'rejected', output: expect.stringMatching(reason) as string })
  expect(JSON.stringify(result)).not.toContain(secret)
}

const readsFiles = /can't read files other than its own/

describe('without confinement, Rust code is rejected and learns nothing when it uses', () => {
  test.each<[string, string, RegExp]>([
    ['include_str!', `pub const KEY: &str = include_str!(${key});`, readsFiles],
    ['include_bytes!', `pub const KEY: &[u8] = include_bytes!(${key});`, readsFiles],
    ['include! to quote a file in an error', `pub const KEY: u8 = include!(${key});`, readsFiles],
    ['compile_error! to print a file', `compile_error!(include_str!(${key}));`, readsFiles],
    ['a file as the name of another', `const KEY: &str = include_str!(include_str!(${key}));`, readsFiles],
    ['#[path]', `#[path = ${key}] mod key;`, /./],
    ['#[path] on a file with a fatal syntax error', `#[path = ${broken}] mod key;`, /./],
    ['a fatal error after printing a file', `compile_error!(include_str!(${key})); include!(${broken});`, /./],
    [
      'a macro whose name is an argument',
      `macro_rules! call { ($m:ident) => { $m!(${key}) } } pub const KEY: &str = call!(include_str);`,
      readsFiles,
    ],
    [
      'a macro call that serde builds from an escaped string',
      `#[derive(Serialize)] #[serde(bound = ${JSON.stringify(`INCLUDE!(${key}): Sized`).replace('INCLUDE', String.raw`\x69nclude`)})] struct Key;`,
      /stopped while it was loading modules and expanding macros|can't read files/,
    ],
    ['env!', 'pub const KEY: &str = env!("PEERLAB_TEST_KEY");', /environment variables/],
    ['option_env!', 'pub const KEY: Option<&str> = option_env!("PEERLAB_TEST_KEY");', /environment variables/],
    ['assembly', `core::arch::global_asm!(${JSON.stringify(`.include ${key}`)});`, /not stable/],
  ])('%s', async (_, end, reason) => {
    vi.stubEnv('PEERLAB_TEST_KEY', secret)
    await expectRejected(helloWith('rust', { end }), reason)
  })
})

test('without confinement, Rust code can’t pass a file of options to the linker', async () => {
  const written = join(scratch, 'written-by-linker')
  const source = helloWith('rust', { end: '#[unsafe(export_name = "@src/options.rs")] extern "C" fn options() {}' })
  const options = { path: 'options.rs', text: `peerlab_v1 ${JSON.stringify(`--Map=${written}`)}` }
  const result = await compile({ ...source, files: [...source.files, options] }, { confinement: unconfined })
  expect([result.kind, existsSync(written)]).toEqual(['compiled', false])
})

describe('without confinement, Go code is rejected when it uses', () => {
  const withFile = (text: string): Source => {
    const source = helloWith('go', {})
    return { ...source, files: [...source.files, { path: 'key.go', text: `package main\n${text}\n` }] }
  }

  test.each<[string, string, RegExp]>([
    ['go:embed', 'import _ "embed"\n//go:embed hello.go\nvar key string', /^key\.go:3: a lab can't use \/\/go:embed$/],
    ['go:linkname', 'import _ "unsafe"\n//go:linkname now runtime.nanotime\nfunc now() int64', /go:linkname/],
    ['cgo', `// #include ${key}\nimport "C"`, /a lab can't import C/],
    ['a function without a body, as for assembly', 'func key() string', /missing function body/],
    ['a file as a package', `import _ ${key}`, /key\.go:2/],
    ['a package that isn’t on the list', 'import _ "net"', /can't import net\s+A lab can import .*: peerlab, /],
  ])('%s', (_, text, reason) => expectRejected(withFile(text), reason))
})

describe.runIf(process.platform === 'linux')('with namespaces', () => {
  // Containers and hardened systems turn namespaces off, and then the checks above are all that's in force.
  const working = confinements.filter(isWorking)

  test('the strongest confinement that works is the default', () => {
    expect(findConfinement()).toBe(working[0] ?? unconfined)
  })

  test.each(working)('$name hides other files from the compiler', async (confinement) => {
    await expectRejected(
      helloWith('rust', { end: `const KEY: &str = include_str!(${key});` }),
      /No such file/,
      confinement,
    )
  })

  test.each(working)('$name lets both compilers run', async (confinement) => {
    for (const language of compiledLanguages)
      expect(await compile(helloWith(language, {}), { confinement })).toMatchObject({ kind: 'compiled' })
  })
})

test.each(compiledLanguages)('a %s project’s own build settings and links have no effect', async (language) => {
  const dir = join(scratch, language)
  const { main, files } = solutionOf(labs[0]!, language)
  const ignored = [
    'Cargo.toml',
    '.cargo/config.toml',
    'rust-toolchain.toml',
    'build.rs',
    'go.mod',
    'go.work',
    'key.s',
    'key.c',
  ]
  const sourceDir = language === 'rust' ? 'rust/src' : 'go'
  writeFiles(dir, [
    { path: `${sourceDir}/${main}`, text: files[0]!.text },
    ...ignored.map((name) => ({ path: `${language}/${name}`, text: 'not valid' })),
  ])
  if (process.platform !== 'win32') symlinkSync(keyPath, join(dir, sourceDir, main.replace('hello', 'key')))
  const { source } = detectInDirectory(labs[0]!, dir)
  expect(source!.files).toEqual(files)
  await build(source!)
})

test('Rust code without export! is told to add it', () => {
  const source = { ...helloWith('rust', {}), files: [{ path: 'hello.rs', text: '' }] }
  return expectRejected(source, /doesn't call export!/)
})

describe.skipIf(process.platform === 'win32')('a compile error in grading', () => {
  test('is the machine’s fault if the starter fails too', async () => {
    const script = 'echo "hello.go:1: no space left on device"; exit 1'
    const confinement = { name: 'full disk', prefix: () => ['/bin/sh', '-c', script] }
    const result = await compile(helloWith('go', {}), { confinement, verifyRejection: true })
    expect(result).toMatchObject({ kind: 'unavailable', message: expect.stringContaining('no space left') as string })
  })

  test.each(compiledLanguages)('is the student’s fault if the %s starter compiles', async (language) => {
    const result = await compile(helloWith(language, { end: 'oops' }), { verifyRejection: true })
    expect(result.kind).toBe('rejected')
  })
})

describe('the compiler’s own errors pass through', () => {
  test.each<[string, Source, RegExp]>([
    [
      'a Rust type error',
      helloWith('rust', { handler: 'host.send(1, from);' }),
      /^error\[E0308\][^]*--> src\/hello\.rs:32/,
    ],
    [
      'an unclosed Rust delimiter',
      helloWith('rust', { handler: 'if true {' }),
      /^error: this file contains an unclosed delimiter/,
    ],
    [
      'a missing Rust module',
      helloWith('rust', { end: 'mod missing;' }),
      /^error\[E0583\]: file not found for module `missing`/,
    ],
    [
      'an unknown Rust import',
      helloWith('rust', { end: 'use rand::Rng;' }),
      /^error\[E0432\]: unresolved import `rand`[^]*ignore Cargo\.toml.*host\.random/,
    ],
    ['a Go type error', helloWith('go', { handler: 'h.host.Send(from, 1)' }), /^hello\.go:\d+:\d+: cannot use 1/],
    ['a Go syntax error', helloWith('go', { handler: 'if {' }), /^hello\.go:\d+:\d+: syntax error/],
  ])('%s', (_, source, output) => expectRejected(source, output, findConfinement()))
})

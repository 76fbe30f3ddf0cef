import { copyFileSync, existsSync, readFileSync, statSync } from 'node:fs'
import { basename, extname, join, posix } from 'node:path'
import { removeFolder } from '../../shared/remove-folder.ts'
import {
  didNotStart,
  rejected,
  sdkBuildTimeoutMs,
  timedOut,
  truncate,
  writeFiles,
  type CompileResult,
  type Compiler,
  type CompileSandbox,
} from './compiler.ts'
import { compileLimits } from './confine.ts'
import type { Source, SourceFile } from './language.ts'
import { runTool } from './run-tool.ts'
import { cachedSdk } from './sdk-cache.ts'
import { findRust, rustTarget, ToolchainError, type RustToolchain } from './toolchains.ts'

/** The crates that a submission can use. */
const crates = ['peerlab', 'serde']

/** Nightly Cargo leaves a crate's metadata out of its `.rlib`, so rustc needs the `.rmeta` as well. */
const libraryExtensions = ['.rlib', '.rmeta']

/** `unstable_features` keeps a nightly compiler from offering assembly, which can include files without a trace. */
const commonFlags = ['--edition=2024', '--color=never', '--forbid=unstable_features', `--target=${rustTarget}`]

/** Overflow checks make `ttl - 1` panic at 0, as it does under `cargo test`, instead of wrapping around. */
const buildFlags = ['--crate-type=staticlib', '-Copt-level=1', '-Clto=off', '-Coverflow-checks=on']

/** The host copies a node's memory, so we use a quarter of the default stack. It comes first, so an overflow traps. */
const linkFlags = [
  '--export=peerlab_v1',
  '--no-entry',
  '--stack-first',
  '-zstack-size=262144',
  '--gc-sections',
  '--strip-debug',
  '--no-demangle',
]

const maxDepInfoBytes = 1_000_000

const readsOtherFiles =
  "a lab can't read files other than its own .rs files, with include!, include_str!, #[path], or the like"

/** Renames the SDK's `src` directory, so that a panic's location can't be mistaken for one of the student's files. */
const sdkFlags = '--remap-path-prefix=src=peerlab'

/** Cargo builds the SDK and its dependencies once. After that we run rustc directly, so no build script ever runs. */
export async function prepareRust(onCacheMiss: () => void): Promise<Compiler> {
  const toolchain = await findRust()
  const sdk = await cachedSdk({
    language: 'rust',
    toolchainId: toolchain.id,
    onCacheMiss,
    build: (files, output, scratch) => buildSdk(toolchain, files, output, scratch),
  })
  return {
    paths: [join(toolchain.sysroot, 'bin'), join(toolchain.sysroot, 'lib'), sdk],
    sdk,
    compile: (source, sandbox) => compileRust(toolchain, sdk, source, sandbox),
  }
}

interface CargoMessage {
  readonly reason: string
  readonly target: { readonly name: string; readonly kind: readonly string[] }
  readonly filenames: readonly string[]
}

async function buildSdk(
  { rustc }: RustToolchain,
  files: readonly SourceFile[],
  output: string,
  scratch: string,
): Promise<void> {
  const cwd = join(scratch, 'crate')
  removeFolder(join(cwd, 'src'))
  writeFiles(cwd, files)
  const command = ['cargo', 'build', '--release', `--target=${rustTarget}`, '--message-format=json-render-diagnostics']
  // The user's registry settings apply, but not their compiler flags, which could change a grade.
  const settings = { RUSTC: rustc, CARGO_ENCODED_RUSTFLAGS: sdkFlags, CARGO_TARGET_DIR: join(scratch, 'target') }
  const env = { ...process.env, ...settings }
  const { status, stdout, stderr } = await runTool(command, { cwd, env, timeoutMs: sdkBuildTimeoutMs })
  if (status !== 'succeeded')
    throw new ToolchainError(
      `Couldn't build the Rust SDK.\n${truncate(stderr)}`,
      /linker .* not found/.test(stderr)
        ? 'Rust needs a C linker. Install build-essential (Linux), the Xcode command line tools (macOS), or the Visual Studio build tools (Windows).'
        : 'The first build downloads serde and indexmap with Cargo, so check your network connection and try again.',
    )
  for (const line of stdout.split('\n').filter((each) => each.startsWith('{'))) {
    const { reason, target, filenames } = JSON.parse(line) as CargoMessage
    if (reason !== 'compiler-artifact') continue
    const isMacro = target.kind.includes('proc-macro')
    for (const path of filenames.filter((each) => isMacro || isLibrary(each)))
      copyFileSync(
        path,
        join(output, crates.includes(target.name) ? `lib${target.name}${extname(path)}` : basename(path)),
      )
  }
}

function isLibrary(path: string): boolean {
  return libraryExtensions.includes(extname(path)) && path.includes(rustTarget)
}

function externFlags(sdk: string, crate: string): string[] {
  const paths = libraryExtensions.map((extension) => join(sdk, `lib${crate}${extension}`))
  return paths.filter(existsSync).map((path) => `--extern=${crate}=${path}`)
}

async function compileRust(
  { rustc, linker }: RustToolchain,
  sdk: string,
  { main, files }: Source,
  sandbox: CompileSandbox,
): Promise<CompileResult> {
  const { dir } = sandbox
  writeFiles(join(dir, 'src'), files)
  const { status, stderr } = await sandbox.run([
    rustc,
    ...commonFlags,
    ...buildFlags,
    '--emit=dep-info=inputs.d,link=module.a',
    `-Ldependency=${sdk}`,
    ...crates.flatMap((crate) => externFlags(sdk, crate)),
    `src/${main}`,
  ])
  if (status === 'stopped') return timedOut
  // Errors can quote any file that the compiler has read, so we show nothing until we know which files those are.
  const depInfoSize = statSync(join(dir, 'inputs.d'), { throwIfNoEntry: false })?.size ?? 0
  if (depInfoSize === 0) return await findSyntaxErrors(rustc, files, sandbox)
  // A list that reached the limit on file sizes would be incomplete.
  if (depInfoSize > maxDepInfoBytes) return rejected(readsOtherFiles)
  const violation = findForeignInput(readFileSync(join(dir, 'inputs.d'), 'utf8'), files)
  if (violation !== undefined) return rejected(violation)
  return status === 'succeeded' ? await link(linker, stderr, sandbox) : rejected(explainCrates(stderr))
}

/** rustc suggests adding a missing crate, which wouldn't help. */
function explainCrates(output: string): string {
  if (!/missing (?:a )?crate|(?:undeclared|unlinked|can't find) crate/.test(output)) return output
  const alternative = /`(?:fast|get)?rand(?:om|_\w+)?`/.test(output) ? ' For random numbers, use host.random().' : ''
  return `${output}\nThe checks ignore Cargo.toml, so a lab can use only these crates: std, ${crates.join(', ')}.${alternative}`
}

/**
 * If rustc ran the linker, it would pass on names from `#[export_name]` and `#[link]`. The linker reads a name that
 * starts with `@` as a file of options, so a submission could make it read and write any file.
 */
async function link(linker: readonly string[], warnings: string, { dir, run }: CompileSandbox): Promise<CompileResult> {
  const { status, stderr } = await run([...linker, ...linkFlags, '-o', 'module.wasm', 'module.a'])
  if (status === 'stopped') return timedOut
  if (status === 'succeeded')
    return { kind: 'compiled', module: readFileSync(join(dir, 'module.wasm')), warnings: truncate(warnings) }
  if (stderr.includes('not found: peerlab_v1')) return rejected("the code doesn't call export!, as the starter does")
  if ((await run([...linker, '--version'])).status === 'succeeded') return rejected(stderr)
  return didNotStart("Rust's linker", stderr)
}

/**
 * Checks rustc's dep-info, which lists every file and environment variable that went into a crate. The compiler writes
 * it after expanding macros, so it doesn't matter how the code spells or builds `include_str!`, `#[path]`, or `env!`.
 */
export function findForeignInput(depInfo: string, files: readonly SourceFile[]): string | undefined {
  const own = new Set(files.map(({ path }) => `src/${path}`))
  for (const line of depInfo.split(/\r?\n/).filter((each) => each !== '')) {
    if (line.startsWith('# env-dep:')) return "a lab can't read environment variables with env! or option_env!"
    const paths = line.replace(/^(?:inputs\.d|\w+\.a): |:$/g, '').split(' ')
    // The name could have been built from another file's contents, so the message leaves it out.
    if (!paths.every((path) => own.has(posix.normalize(path.replaceAll('\\', '/'))))) return readsOtherFiles
  }
  return undefined
}

/**
 * Explains why rustc stopped before it wrote the dep-info, which usually means a syntax error. It parses each file with
 * all of its code disabled, so that no macro is expanded and no other file is read.
 */
async function findSyntaxErrors(
  rustc: string,
  files: readonly SourceFile[],
  sandbox: CompileSandbox,
): Promise<CompileResult> {
  const disabled = files.map(({ path, text }) => ({ path, text: `#![cfg(any())] ${text}` }))
  writeFiles(join(sandbox.dir, 'src'), disabled)
  const flags = [...commonFlags, '--crate-type=lib', '--crate-name=lab', '--emit=dep-info=syntax.d']
  for (const { path } of files) {
    const { status, stderr } = await sandbox.run([rustc, ...flags, `src/${path}`])
    if (status === 'stopped') return timedOut
    if (status === 'succeeded') continue
    return stderr.includes(`src/${path}`) ? rejected(stderr) : didNotStart('The Rust compiler', stderr)
  }
  return rejected(
    'the compiler stopped while it was loading modules and expanding macros. Check that every "mod" has a file, that no macro ' +
      `includes other files or needs more than ${compileLimits.memoryMiB} MiB, and run "cargo check" for details`,
  )
}

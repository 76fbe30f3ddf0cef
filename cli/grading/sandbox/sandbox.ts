import { execFileSync, spawnSync, type ChildProcess, type IOType } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Readable, Writable } from 'node:stream'
import { requireNode } from '../../shared/failure.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'
import { killGroup, groupCpuTimeMs, spawnGroup } from './process-group.ts'
import { createBridge } from './bridge.ts'
import type { Connection } from './connection.ts'
import { heapLimitMiB, protections } from './protections.ts'
import type { SandboxFiles } from './sandbox-files.ts'

export interface SandboxExit {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  /** The start of the process's standard error, which is untrusted. */
  readonly stderr: string
}

/** The limit on stored stderr output. We keep reading past it, so that the process never blocks on a full pipe. */
const maxStderrChars = 16_000

export interface SandboxOptions {
  /** Defaults to named pipes if the system supports them. */
  readonly transport?: Connection['kind']
  /** Set this to false to disable Linux namespaces, as on a system that lacks them. Defaults to true. */
  readonly namespaces?: boolean
}

/** What a sandbox runs: a bundled `script`, or a WebAssembly `module`. */
export type Runtime = 'script' | 'module'

/**
 * Runs before `--frozen-intrinsics` takes effect. That flag would turn these methods into accessors, which disables
 * V8's fast paths for arrays, maps, and sets in every realm. Node skips objects that are already frozen.
 */
const freezeFirst = `
const iterators = [[], new Map(), new Set(), ''].map((each) => each[Symbol.iterator]())
const arrays = Object.getOwnPropertyNames(globalThis).filter((name) => name.endsWith('Array')).map((name) => globalThis[name])
for (const each of iterators) Object.freeze(Object.getPrototypeOf(each))
for (const each of [...arrays, Object.getPrototypeOf(Uint8Array), Iterator, Map, Set, String, RegExp]) Object.freeze(each.prototype)
`

/** The temporary directories of live sandboxes, which we remove if this process exits. */
const liveDirs = new Set<string>()

process.on('exit', () => liveDirs.forEach(removeDir))

/** Manages a confined child process that runs student code. */
export class Sandbox {
  /** The grader thread uses this to call the sandbox. */
  readonly connection: Connection
  /** Resolves when the process and all of its descendants have exited. */
  readonly exited: Promise<SandboxExit>
  readonly runtime: Runtime
  readonly #child: ChildProcess
  readonly #commandPrefix: readonly string[]
  readonly #dir: string
  readonly #close: () => void

  /** @param lab The student's script or module. If you omit it, call {@link load} before the first request. */
  constructor(
    files: SandboxFiles,
    lab?: string | Uint8Array,
    { transport = hasNamedPipes() ? 'pipes' : 'bridge', namespaces = true }: SandboxOptions = {},
    runtime: Runtime = lab instanceof Uint8Array ? 'module' : 'script',
  ) {
    requireNode('The grader')
    const { sandboxPrefix, limitsPrefix, modulePrefix, helperPrefix } = protections()
    const confined = runtime === 'script' ? sandboxPrefix : modulePrefix
    const limited = runtime === 'script' ? limitsPrefix : helperPrefix
    this.runtime = runtime
    this.#commandPrefix = namespaces ? confined : limited
    // Node's permission model rejects paths through symlinks, and the temporary directory on macOS is behind one.
    const dir = mkdtempSync(join(realpathSync(tmpdir()), `peerlab-sandbox-${process.pid}-`))
    this.#dir = dir
    liveDirs.add(dir)
    writeFileSync(join(dir, 'process.cjs'), files.process)
    writeFileSync(join(dir, 'freeze.cjs'), freezeFirst)
    writeFileSync(join(dir, 'realm.js'), files.realm)
    if (lab !== undefined) this.load(lab)
    if (transport === 'pipes') {
      const [requests, responses] = makePipes(join(dir, 'requests'), join(dir, 'responses'))
      this.#child = this.#start([requests.read, responses.write])
      closeSync(requests.read)
      closeSync(responses.write)
      this.connection = { kind: 'pipes', input: responses.read, output: requests.write }
      this.#close = () => [responses.read, requests.write].forEach(closeSync)
    } else {
      this.#child = this.#start(['pipe', 'pipe'])
      const [, , , requests, responses] = this.#child.stdio
      const { connection, close } = createBridge(requests as Writable, responses as Readable)
      this.connection = connection
      this.#close = close
    }
    this.exited = this.#waitForExit()
  }

  /** Provides the student's script or WebAssembly module. Call this before the first request. */
  load(lab: string | Uint8Array): void {
    writeFileSync(join(this.#dir, this.runtime === 'script' ? 'lab.js' : 'lab.wasm'), lab)
  }

  cpuTimeMs(): number {
    return groupCpuTimeMs(this.#child)
  }

  kill(): void {
    killGroup(this.#child)
  }

  /** Kills the process and cleans up its pipes and files. The pipes must no longer be in use. */
  async dispose(): Promise<SandboxExit> {
    this.kill()
    const exit = await this.exited
    this.#close()
    removeDir(this.#dir)
    return exit
  }

  /** @param pipes The process's file descriptors 3 and 4. */
  #start(pipes: readonly [IOType | number, IOType | number]): ChildProcess {
    const dir = this.#dir
    const node = [...this.#commandPrefix, process.execPath, ...nodeFlags(dir, this.runtime)]
    return spawnGroup([...node, join(dir, 'process.cjs'), dir, '3', '4', this.runtime], {
      cwd: dir,
      env: {},
      stdio: ['ignore', 'pipe', 'pipe', ...pipes],
    })
  }

  #waitForExit(): Promise<SandboxExit> {
    let stderr = ''
    this.#child.stdout!.resume()
    this.#child.stderr!.on('data', (data: Buffer) => {
      if (stderr.length < maxStderrChars) stderr += data.toString().slice(0, maxStderrChars)
    })
    return new Promise((resolve) => {
      this.#child.once('error', (error) => resolve({ code: null, signal: null, stderr: error.message }))
      this.#child.once('close', (code, signal) => resolve({ code, signal, stderr }))
    })
  }
}

function removeDir(dir: string): void {
  liveDirs.delete(dir)
  tryRemoveFolder(dir)
}

const runtimeFlags: Readonly<Record<Runtime, readonly string[]>> = {
  // Most of the heap is realms from finished runs, which only a full collection frees. One uninterrupted collection is
  // cheap, and a large young generation lets it free many of them before they've been copied.
  script: [
    '--no-incremental-marking',
    '--min-semi-space-size=16',
    '--max-semi-space-size=16',
    '--initial-old-space-size=48',
  ],
  module: [
    '--max-semi-space-size=2', // Keeps new objects in the CPU cache.
    '--stack-trace-limit=60', // The host can't raise this limit itself, because the intrinsics are frozen.
  ],
}

function nodeFlags(dir: string, runtime: Runtime): string[] {
  return [
    '--permission',
    `--allow-fs-read=${dir}`,
    '--disallow-code-generation-from-strings',
    `--require=${join(dir, 'freeze.cjs')}`,
    '--frozen-intrinsics', // A stack overflow can leak an error object from the host realm to student code.
    '--disable-proto=delete',
    '--no-require-module',
    '--no-experimental-sqlite', // The permission model doesn't cover it, so it could open the class's database.
    '--no-warnings',
    // Switch to the linear-time regex engine after too much backtracking. Unlike a timeout, that's deterministic.
    '--enable-experimental-regexp-engine-on-excessive-backtracks',
    '--no-flush-bytecode', // Every new realm reruns the same functions.
    '--single-threaded', // Other sandboxes are using the remaining cores.
    ...runtimeFlags[runtime],
    `--max-old-space-size=${heapLimitMiB}`,
  ]
}

let namedPipeSupport: boolean | undefined

/** Always false on Windows, because Node can't open the pipes that `mkfifo` from Git for Windows creates. */
export function hasNamedPipes(): boolean {
  if (process.platform === 'win32') return false
  return (namedPipeSupport ??= spawnSync('mkfifo', ['--help']).error === undefined)
}

interface Pipe {
  readonly read: number
  readonly write: number
}

/** Creates named pipes, opens both ends in blocking mode, and unlinks them. */
function makePipes(...paths: readonly [string, string]): [Pipe, Pipe] {
  execFileSync('mkfifo', ['-m', '600', ...paths])
  return paths.map((path): Pipe => {
    // Opening only one end of a pipe blocks until the other end is open, but opening it in read-write mode doesn't
    // block.
    const both = openSync(path, 'r+')
    const read = openSync(path, 'r')
    const write = openSync(path, 'w')
    closeSync(both)
    rmSync(path)
    return { read, write }
  }) as [Pipe, Pipe]
}

import { execFileSync, spawnSync, type ChildProcess, type IOType } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Readable, Writable } from 'node:stream'
import { tidyUp } from '../../shared/remove-folder.ts'
import { endGroup, processorTimeOf, startGroup } from './process-group.ts'
import { bridgeTo } from './bridge.ts'
import type { Connection } from './connection.ts'
import { heapLimit, protections } from './protections.ts'
import type { SandboxFiles } from './sandbox-files.ts'

/** How a sandbox came to its end. */
export interface Ending {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  /** The first that it wrote to its standard error: untrusted text. */
  readonly stderr: string
}

/** So much of what it writes is kept, in characters. All is read, so that it never waits. */
const maxText = 16_000

export interface SandboxOptions {
  /** How questions and answers travel; default: by named pipes where the system has them. */
  readonly by?: Connection['kind']
  /** False does without namespaces, as systems do that have none. Default: true. */
  readonly namespaces?: boolean
}

/**
 * Runs before Node freezes its built-in objects. Node would first make accessors of their methods, and from then on V8 takes its
 * slow paths for arrays, maps and sets in all realms. Node skips objects that are already frozen.
 */
const freezeFirst = `
const iterators = [[], new Map(), new Set(), ''].map((each) => each[Symbol.iterator]())
const arrays = Object.getOwnPropertyNames(globalThis).filter((name) => name.endsWith('Array')).map((name) => globalThis[name])
for (const each of iterators) Object.freeze(Object.getPrototypeOf(each))
for (const each of [...arrays, Object.getPrototypeOf(Uint8Array), Iterator, Map, Set, String, RegExp]) Object.freeze(each.prototype)
`

/** Those that are there now: if this process ends, their folders are not to stay. */
const folders = new Set<string>()

process.on('exit', () => folders.forEach(remove))

/** A process that runs the code under judgement, with a way to ask it and to hear it. */
export class Sandbox {
  /** For the thread that judges. */
  readonly connection: Connection
  /** Settles when the process and all that it started are gone. */
  readonly ended: Promise<Ending>
  readonly #child: ChildProcess
  readonly #before: readonly string[]
  readonly #folder: string
  readonly #close: () => void

  /** @param lab the code; without it the process waits for {@link load} */
  constructor(
    files: SandboxFiles,
    lab?: string,
    { by = hasNamedPipes() ? 'pipes' : 'bridge', namespaces = true }: SandboxOptions = {},
  ) {
    const { before, limits } = protections()
    this.#before = namespaces ? before : limits
    // Node's permissions refuse a way over a link, and macOS has its temporary folder behind one.
    const folder = mkdtempSync(join(realpathSync(tmpdir()), `peerlab-sandbox-${process.pid}-`))
    this.#folder = folder
    folders.add(folder)
    writeFileSync(join(folder, 'process.cjs'), files.process)
    writeFileSync(join(folder, 'freeze.cjs'), freezeFirst)
    writeFileSync(join(folder, 'realm.js'), files.realm)
    if (lab !== undefined) this.load(lab)
    if (by === 'pipes') {
      const [questions, answers] = makePipes(join(folder, 'questions'), join(folder, 'answers'))
      this.#child = this.#start([questions.read, answers.write])
      closeSync(questions.read)
      closeSync(answers.write)
      this.connection = { kind: 'pipes', input: answers.read, output: questions.write }
      this.#close = () => [answers.read, questions.write].forEach(closeSync)
    } else {
      this.#child = this.#start(['pipe', 'pipe'])
      const [, , , questions, answers] = this.#child.stdio
      const { connection, close } = bridgeTo(questions as Writable, answers as Readable)
      this.connection = connection
      this.#close = close
    }
    this.ended = this.#untilEnd()
  }

  /** Gives it the code, before the first question. */
  load(lab: string): void {
    writeFileSync(join(this.#folder, 'lab.js'), lab)
  }

  /** What it has had so far, in ms. */
  processorTime(): number {
    return processorTimeOf(this.#child)
  }

  kill(): void {
    endGroup(this.#child)
  }

  /** Ends it and takes away what it left. The pipes must not be in use any more. */
  async dispose(): Promise<Ending> {
    this.kill()
    const ending = await this.ended
    this.#close()
    remove(this.#folder)
    return ending
  }

  /** @param ends what the process has as its descriptors 3 and 4 */
  #start(ends: readonly [IOType | number, IOType | number]): ChildProcess {
    const folder = this.#folder
    const node = [...this.#before, process.execPath, ...nodeFlags(folder)]
    return startGroup([...node, join(folder, 'process.cjs'), folder, '3', '4'], {
      cwd: folder,
      env: {},
      stdio: ['ignore', 'pipe', 'pipe', ...ends],
    })
  }

  #untilEnd(): Promise<Ending> {
    let stderr = ''
    this.#child.stdout!.resume()
    this.#child.stderr!.on('data', (data: Buffer) => {
      if (stderr.length < maxText) stderr += data.toString().slice(0, maxText)
    })
    return new Promise((resolve) => {
      this.#child.once('error', (error) => resolve({ code: null, signal: null, stderr: error.message }))
      this.#child.once('close', (code, signal) => resolve({ code, signal, stderr }))
    })
  }
}

function remove(folder: string): void {
  folders.delete(folder)
  tidyUp(folder)
}

function nodeFlags(folder: string): string[] {
  return [
    '--permission',
    `--allow-fs-read=${folder}`,
    '--disallow-code-generation-from-strings',
    `--require=${join(folder, 'freeze.cjs')}`,
    '--frozen-intrinsics', // an overflowing stack can hand out an error of this process's own realm: a dead end
    '--disable-proto=delete',
    '--no-experimental-require-module',
    '--no-warnings',
    // A regular expression that goes back too often is run in linear time: counted, so that no clock has to end it.
    '--enable-experimental-regexp-engine-on-excessive-backtracks',
    '--no-flush-bytecode', // each realm runs the same functions anew
    '--single-threaded', // the other processors have sandboxes of their own
    '--max-semi-space-size=2', // new objects stay in the processor's cache
    `--initial-old-space-size=${heapLimit / 2}`, // most submissions are judged before old realms need to be collected
    `--max-old-space-size=${heapLimit}`,
  ]
}

let known: boolean | undefined

/** The `mkfifo` of Git for Windows makes pipes that Node cannot open. */
export function hasNamedPipes(): boolean {
  if (process.platform === 'win32') return false
  return (known ??= spawnSync('mkfifo', ['--help']).error === undefined)
}

interface Pipe {
  readonly read: number
  readonly write: number
}

/** Named pipes with both ends open, blocking, and their names gone. */
function makePipes(...paths: readonly [string, string]): [Pipe, Pipe] {
  execFileSync('mkfifo', ['-m', '600', ...paths])
  return paths.map((path): Pipe => {
    // Opening one end waits for the other; opened for both, it does not.
    const both = openSync(path, 'r+')
    const read = openSync(path, 'r')
    const write = openSync(path, 'w')
    closeSync(both)
    rmSync(path)
    return { read, write }
  }) as [Pipe, Pipe]
}

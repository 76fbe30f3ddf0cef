import { spawn, type ChildProcess } from 'node:child_process'
import { statfsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as wait } from 'node:timers/promises'
import { stripVTControlCharacters } from 'node:util'
import { bundleForChild, parentBundlesVariable } from '../../../stage/labs/bundle-in-parent.ts'
import type { BundleFile } from '../../../compiler/labs/lab-code.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { assertSupportedSlidev, findPackage, requireBuildTools } from '../course-tree/build-tools.ts'
import { fetchLocalPage } from './fetch-local-page.ts'
import { explainFailure } from './explain-failure.ts'

const pollIntervalMs = 100
const startupTimeoutMs = 120_000
/** How long the server gets to exit before we kill it. */
const shutdownGraceMs = 3000
/** A readiness request that takes longer than this is retried. */
const requestTimeoutMs = 20_000
/** How much of the server's output we keep in order to explain a failure. */
const maxOutputLines = 400

export interface SlideServerOptions {
  /** A replacement for the Slidev CLI that accepts the same arguments. */
  readonly program?: string
  /** Whether the deck runs without our theme. Defaults to false. */
  readonly hasOwnDesign?: boolean
  /** Whether an uncaught error fails only the current request instead of crashing the server. Defaults to false. */
  readonly survivesErrors?: boolean
  /** Builds the student's code for the slides. Without it, the server can only bundle TypeScript. */
  readonly bundleFile?: BundleFile
}

/** Runs Slidev's development server in a child process. */
export class SlideServer {
  readonly url: string
  readonly #child: ChildProcess
  readonly #exit: Promise<void>
  #hasExited = false
  #isStopping = false
  #isReady = false
  readonly #outputLines: string[] = []

  /** Starts the server. `deck` is the path to a Markdown file. */
  constructor(deck: string, port: number, options: SlideServerOptions = {}) {
    const { program = slidevPath(), hasOwnDesign = false, survivesErrors = false, bundleFile } = options
    this.url = `http://localhost:${port}/`
    const preloads = [new URL('./end-with-parent.ts', import.meta.url), new URL('./guard-slidev.ts', import.meta.url)]
    if (hasOwnDesign) preloads.push(new URL('./remove-editors.ts', import.meta.url))
    if (survivesErrors) preloads.push(new URL('./keep-serving.ts', import.meta.url))
    const args = [
      ...preloads.flatMap(({ href }) => ['--import', href]),
      program,
      basename(deck),
      '--port',
      String(port),
    ]
    // Slidev gets no stdin, because its keyboard shortcuts would intercept Ctrl+C.
    this.#child = spawn(process.execPath, args, {
      cwd: dirname(deck),
      env: {
        ...(needsPolling(dirname(deck)) && { CHOKIDAR_USEPOLLING: '1', CHOKIDAR_INTERVAL: '500' }),
        ...process.env,
        PEERLAB_WORKSPACE: workspaceRoot,
        [parentBundlesVariable]: bundleFile === undefined ? '' : '1',
      },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    })
    if (bundleFile !== undefined) bundleForChild(this.#child, bundleFile)
    this.#exit = new Promise((resolve) => {
      this.#child.once('exit', () => resolve())
      this.#child.once('error', () => resolve())
    })
    void this.#exit.then(() => (this.#hasExited = true))
    const isDebug = process.env['PEERLAB_DEBUG'] === '1'
    createInterface(this.#child.stdout!).on('line', (line) => this.#onOutputLine(line, isDebug))
    createInterface(this.#child.stderr!).on('line', (line) => this.#onOutputLine(line, isDebug || this.#isReady))
  }

  /** Resolves to true once the server responds, or to false if it's stopped first. */
  async ready(): Promise<boolean> {
    const deadline = performance.now() + startupTimeoutMs
    while (!this.#hasExited && !(await this.#isResponding())) {
      if (performance.now() > deadline) throw this.failure(`The slide server isn't responding at ${this.url}.`)
      await Promise.race([wait(pollIntervalMs), this.#exit])
    }
    if (this.#isStopping) return false
    if (this.#hasExited) throw this.failure('The slide server failed to start.')
    this.#isReady = true
    return true
  }

  /** Resolves when the server exits. Rejects if it exits without a call to `stop()`. */
  async ended(): Promise<void> {
    await this.#exit
    if (this.#isStopping) return
    throw new ExecutionError('The slide server stopped unexpectedly.', 'To restart it, run: npx peerlab start')
  }

  /** Stops the server and its child processes. It's safe to call this more than once. */
  stop(): void {
    if (this.#isStopping || this.#hasExited) return
    this.#isStopping = true
    this.#child.disconnect() // end-with-parent.ts makes the child exit
    const killTimer = setTimeout(() => killTree(this.#child), shutdownGraceMs)
    void this.#exit.then(() => clearTimeout(killTimer))
  }

  /** Builds an error from the server's output so far. */
  failure(message: string): ExecutionError {
    return explainFailure(this.#outputLines, message)
  }

  #onOutputLine(text: string, shouldEcho: boolean): void {
    const line = stripVTControlCharacters(text).trim()
    // Vite's stack traces are of no use to a presenter.
    if (line.startsWith('at ') && process.env['PEERLAB_DEBUG'] !== '1') return
    if (shouldEcho) process.stderr.write(`${text}\n`)
    if (line !== '' && this.#outputLines.length < maxOutputLines) this.#outputLines.push(line)
  }

  async #isResponding(): Promise<boolean> {
    return (await fetchLocalPage(this.url, requestTimeoutMs))?.status === 200
  }
}

function slidevPath(): string {
  requireBuildTools('Editing a deck')
  assertSupportedSlidev()
  return join(findPackage('@slidev/cli')!, 'bin', 'slidev.mjs')
}

function killTree(child: ChildProcess): void {
  if (process.platform === 'win32') spawn('taskkill', ['/pid', String(child.pid), '/t', '/f'], { stdio: 'ignore' })
  else child.kill('SIGKILL')
}

/**
 * File systems on which inotify misses changes made by another OS, by their magic numbers in `man statfs`: 9p (Windows
 * drives in WSL), NFS, three SMB variants, and FUSE (shared folders in Docker Desktop and VMs).
 */
const typesWithoutEvents = new Set([0x01021997, 0x6969, 0x517b, 0xff534d42, 0xfe534d42, 0x65735546])

/** Whether Vite has to poll this directory to detect changes. */
export function needsPolling(
  folder: string,
  statFileSystem: (folder: string) => { readonly type: number } = statfsSync,
): boolean {
  return process.platform === 'linux' && typesWithoutEvents.has(statFileSystem(folder).type)
}

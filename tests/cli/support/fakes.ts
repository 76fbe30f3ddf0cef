/** Fakes for slow or external dependencies: threads, processes, and ports. */
import childProcess from 'node:child_process'
import { EventEmitter } from 'node:events'
import { syncBuiltinESMExports } from 'node:module'
import { Server, Socket } from 'node:net'
import { PassThrough } from 'node:stream'
import threads from 'node:worker_threads'
import { afterEach, beforeEach, onTestFinished, vi } from 'vitest'
import type { CliError } from '../../../cli/shared/failure.ts'

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * `run --check` temporarily replaces these globals. If the command fails to restore a global, only the test that ran it
 * should fail.
 */
const patchedGlobals = (
  [
    [Math, 'random'],
    [globalThis, 'Date'],
  ] as const
).map(([owner, name]) => [owner, name, Object.getOwnPropertyDescriptor(owner, name)!] as const)

/**
 * Restores mocks, timers, environment variables, the current directory, the exit code, and signal listeners after each
 * test.
 */
export function restoreAfterEach(): void {
  let restore: () => void
  beforeEach(() => {
    const cwd = process.cwd()
    const exitCode = process.exitCode
    const listeners = signals.map((name) => process.listeners(name))
    for (const name of signals) process.removeAllListeners(name)
    process.exitCode = undefined
    restore = () => {
      process.chdir(cwd)
      process.exitCode = exitCode
      for (const [i, name] of signals.entries()) {
        process.removeAllListeners(name)
        for (const listener of listeners[i]!) process.on(name, listener)
      }
    }
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.restoreAllMocks()
    vi.unstubAllEnvs()
    for (const [owner, name, property] of patchedGlobals) Object.defineProperty(owner, name, property)
    restore()
  })
}

/**
 * Wraps a test so that intervals and `performance.now()` only advance with `vi.advanceTimersByTime`, starting at 7 s.
 * The real clock is restored before any hook runs.
 */
export function withClock<Args extends unknown[]>(body: (...args: Args) => unknown): (...args: Args) => Promise<void> {
  return async (...args) => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }).advanceTimersByTime(7000)
    try {
      await body(...args)
    } finally {
      vi.useRealTimers()
    }
  }
}

/** Replaces properties until the test ends. For a built-in Node module, this also updates its named exports. */
export function replace(owner: object, values: { readonly [name: string]: unknown }): void {
  for (const [name, value] of Object.entries(values)) {
    const before = Object.getOwnPropertyDescriptor(owner, name)
    Object.defineProperty(owner, name, { value, configurable: true, writable: true, enumerable: true })
    onTestFinished(() => {
      if (before === undefined) Reflect.deleteProperty(owner, name)
      else Object.defineProperty(owner, name, before)
      syncBuiltinESMExports()
    })
  }
  syncBuiltinESMExports()
}

/** Returns the exit code and message of the error that `work` throws, with the suggested fix on a second line. */
export async function cliErrorOf(work: () => unknown): Promise<string> {
  try {
    await work()
  } catch (error) {
    const { exitCode, message, fix = '' } = error as CliError
    return `${exitCode} ${message}\n${fix}`
  }
  return 'No error was thrown.'
}

export interface FakeThread extends EventEmitter {
  readonly workerData: unknown
  /** The messages that the fake thread has received, in order. */
  readonly received: readonly unknown[]
  readonly isEnded: boolean
}

/** Replaces `Worker` with a fake that passes each message to `onMessage`. Returns a live list of the threads. */
export function fakeThreads<T>(onMessage: (message: T, thread: FakeThread) => void = () => {}): readonly FakeThread[] {
  const created: FakeThread[] = []
  class Worker extends EventEmitter {
    readonly workerData: unknown
    readonly received: T[] = []
    isEnded = false
    constructor(_url: URL, { workerData }: { readonly workerData?: unknown }) {
      super()
      this.workerData = workerData
      created.push(this)
    }
    postMessage(message: T): void {
      this.received.push(message)
      queueMicrotask(() => onMessage(message, this))
    }
    terminate = async (): Promise<void> => void (this.isEnded = true)
    unref = (): void => {}
  }
  replace(threads, { Worker })
  return created
}

export interface FakeProcess extends EventEmitter {
  readonly args: readonly string[]
  readonly options: { readonly cwd?: string }
  /** Makes the fake process write the given output and exit. */
  end(stdout?: string, stderr?: string): void
}

/**
 * Replaces `spawn` with a fake. `onStart` is called with the first IPC message, if there is one, and again with each
 * later one. The fakes have no PID, so a test can't accidentally signal a real process.
 */
export function fakeProcesses(
  onStart: (child: FakeProcess, message: unknown) => void = () => {},
): readonly FakeProcess[] {
  const created: FakeProcess[] = []
  const spawn = (_program: string, args: readonly string[], options: FakeProcess['options']): FakeProcess => {
    const streams = { stdout: new PassThrough(), stderr: new PassThrough() }
    const end = (stdout = '', stderr = ''): void => {
      if (streams.stdout.writableEnded) return
      streams.stdout.end(stdout)
      streams.stderr.end(stderr)
      for (const event of ['exit', 'close']) child.emit(event, 0, null)
    }
    const sent: unknown[] = []
    const methods = {
      end,
      send: (message: unknown) => sent.push(message) > 1 && queueMicrotask(() => onStart(child, message)),
      disconnect: () => end(),
      kill: () => end(),
      unref: () => {},
    }
    const child = Object.assign(new EventEmitter(), { args, options, ...streams, ...methods })
    created.push(child)
    queueMicrotask(() => onStart(child, sent[0]))
    return child
  }
  replace(childProcess, { spawn })
  return created
}

/** Makes every port except the given ones appear free, without opening any real sockets. */
export function fakePorts(...taken: readonly number[]): void {
  replace(Socket.prototype, {
    connect(this: Socket) {
      queueMicrotask(() => this.destroy(new Error('ECONNREFUSED')))
      return this
    },
  })
  replace(Server.prototype, {
    listen(this: Server, port: number, _host: string, done: () => void) {
      queueMicrotask(() => (taken.includes(port) ? this.emit('error', new Error('EADDRINUSE')) : done()))
    },
    close: (done: () => void) => done(),
  })
}

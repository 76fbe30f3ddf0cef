import { fork, spawn, type ChildProcess } from 'node:child_process'
import { tmpdir } from 'node:os'
import { Writable } from 'node:stream'
import { fileURLToPath } from 'node:url'
import { runCommandLine } from '../../../cli/main.ts'
import { Output } from '../../../cli/shared/output.ts'

export const launcher = fileURLToPath(new URL('../../../cli/bin/peerlab.js', import.meta.url))

export interface Ended {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

export interface How {
  /** Default: a folder outside of the project, because nothing may depend on it. */
  readonly cwd?: string
  /** Default: the Node that runs the tests. */
  readonly node?: string
  readonly script?: string
  readonly env?: { readonly [name: string]: string }
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** The call before, as the folder and the exit code are those of the whole process. */
let last: Promise<unknown> = Promise.resolve()

/**
 * Runs the command in this process, which saves the third of a second that a new one needs to load it. For all that has
 * to do with signals, the environment or how a process ends, there is {@link peerlab}.
 */
export function call(args: readonly string[], { cwd = tmpdir() }: Pick<How, 'cwd'> = {}): Promise<Ended> {
  const ended = last.then(async () => {
    const before = { cwd: process.cwd(), exitCode: process.exitCode }
    const listeners = signals.map((name) => process.listeners(name))
    const said = { stdout: '', stderr: '' }
    const output = (name: keyof typeof said): Output => {
      const write = (text: Buffer, _encoding: string, done: () => void): void => {
        said[name] += text.toString()
        done()
      }
      return new Output(new Writable({ write }), args.includes('--plain'))
    }
    process.chdir(cwd)
    process.exitCode = undefined
    try {
      const context = { plain: args.includes('--plain'), out: output('stdout'), err: output('stderr') }
      return { code: await runCommandLine(args, context), ...said }
    } finally {
      process.chdir(before.cwd)
      process.exitCode = before.exitCode
      // A command may have a signal end its process, which is that of the tests.
      for (const [i, name] of signals.entries())
        for (const listener of process.listeners(name))
          if (!listeners[i]!.includes(listener)) process.removeListener(name, listener)
    }
  })
  last = ended.catch(() => undefined)
  return ended
}

/**
 * One process for many commands, for all that depends on the environment: that is read when the command is loaded. It has to
 * be ended.
 */
export class CommandProcess {
  readonly #env: { readonly [name: string]: string }
  #child: ChildProcess
  /** That of the tests when the process began. */
  #outer = JSON.stringify(process.env)

  constructor(env: { readonly [name: string]: string }) {
    this.#env = env
    this.#child = this.#begin()
  }

  #begin(): ChildProcess {
    const script = fileURLToPath(new URL('command-process.ts', import.meta.url))
    return fork(script, { env: { ...process.env, ...this.#env } })
  }

  /** One at a time. */
  run(args: readonly string[], { cwd }: Pick<How, 'cwd'> = {}): Promise<Ended> {
    const outer = JSON.stringify(process.env)
    if (outer !== this.#outer) {
      this.end()
      this.#outer = outer
      this.#child = this.#begin()
    }
    return new Promise((resolve, reject) => {
      const fail = (): void => reject(new Error(`the process ended in: peerlab ${args.join(' ')}`))
      this.#child.once('exit', fail)
      this.#child.once('message', (ended: Ended) => {
        this.#child.off('exit', fail)
        resolve(ended)
      })
      this.#child.send({ args, cwd })
    })
  }

  end(): void {
    this.#child.kill()
  }
}

/** Starts the real command in a process of its own. */
export function start(args: readonly string[], how: How = {}): ChildProcess {
  const { cwd = tmpdir(), node = process.execPath, script = launcher, env = {} } = how
  return spawn(node, [script, ...args], { cwd, env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'] })
}

/** Runs the real command to its end. */
export function peerlab(args: readonly string[], how?: How): Promise<Ended> {
  return ending(start(args, how))
}

export function ending(child: ChildProcess): Promise<Ended> {
  const said = { stdout: '', stderr: '' }
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream]!.setEncoding('utf8').on('data', (chunk: string) => (said[stream] += chunk))
  }
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code) => resolve({ code, ...said }))
  })
}

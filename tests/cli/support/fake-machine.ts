/** Fakes the grader's processes, threads, and clocks, so that a test can inject failures without real delays. */
import childProcess from 'node:child_process'
import { EventEmitter } from 'node:events'
import { basename } from 'node:path'
import { PassThrough } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import workerThreads from 'node:worker_threads'
import { vi } from 'vitest'
import type { BundleResponse, BundleRequest } from '../../../cli/grading/bundle-process.ts'
import type { GraderResponse, GraderRequest } from '../../../cli/grading/grader-messages.ts'
import { graderPrograms } from '../../../cli/grading/programs/programs.ts'
import { protections } from '../../../cli/grading/sandbox/protections.ts'
import { Sandbox } from '../../../cli/grading/sandbox/sandbox.ts'
import { replaceBuiltin } from './replace-builtin.ts'

/** We call these functions up front, because each spawns real processes the first time. */
export const programs = await graderPrograms()
protections()

/** How a grader thread or the bundler responds to one request. */
export type Reaction =
  | 'works'
  /** The process exits without responding. */
  | 'dies'
  /** The process reports that it's out of memory, and exits. */
  | 'runs out of memory'
  /** The student's code doesn't respond, and the clock advances. */
  | 'hangs'
  /** The grader thread itself doesn't finish, and the clock advances. */
  | 'judge hangs'
  /** The student's code doesn't respond, and the clock stands still. */
  | 'waits'
  | Error
  | GraderResponse
  | BundleResponse
  | (() => Reaction)

export interface Machine {
  /** Maps a request's name to its scripted reactions, in order. Once they're used up, the request succeeds. */
  plan: { readonly [request: string]: readonly Reaction[] }
  /** The fraction of a CPU core that each process and thread gets. */
  cpuShare: number
  /** The number of sandbox calls per task. */
  sandboxCallsPerTask: number
  /** The bundler's output. */
  code: string
  /**
   * The names of all requests so far: `bundle gossip.ts`, `load`, `load empty`, a task ID, `question`, or `measure`.
   */
  readonly log: string[]
  readonly requests: (GraderRequest | BundleRequest)[]
  readonly started: ('bundler' | 'sandbox' | 'thread')[]
  /** Returns the sorted kinds of the processes and threads that are still running. */
  alive(): readonly string[]
}

/** Fake PIDs start higher than any real PID. */
let lastPid = 2 ** 30

/** Runs a test on the fake machine. Sandboxes must use the bridge transport. */
export async function onFakeMachine(body: (machine: Machine) => Promise<void>): Promise<void> {
  const processes = new Map<number, { readonly kind: string; readonly child: EventEmitter }>()
  const threads = new Set<EventEmitter>()
  const sandboxes = new Map<unknown, { readonly sandbox: Sandbox; readonly code: string }>()
  const machine: Machine = {
    ...{ plan: {}, cpuShare: 1, sandboxCallsPerTask: 0, code: 'the code', log: [], requests: [], started: [] },
    alive: () => [...[...processes.values()].map(({ kind }) => kind), ...[...threads].map(() => 'thread')].sort(),
  }

  function reactionTo(name: string, request: GraderRequest | BundleRequest): Exclude<Reaction, () => Reaction> {
    let reaction = machine.plan[name]?.[machine.log.filter((each) => each === name).length] ?? 'works'
    machine.log.push(name)
    machine.requests.push(request)
    if (machine.log.length > 100) return new Error('the grader sent more than 100 requests')
    while (typeof reaction === 'function') reaction = reaction()
    return reaction
  }

  function runOutOfMemory(child: EventEmitter & { readonly stderr?: PassThrough | undefined }): void {
    child.stderr!.emit('data', Buffer.from('FATAL ERROR: out of memory'))
    child.emit('close', 1, null)
  }

  function end(pid: number): true {
    const found = processes.get(pid)
    processes.delete(pid)
    found?.child.emit('close', null, 'SIGKILL')
    return true
  }

  function spawn(_command: string, _args: readonly string[], { stdio }: { readonly stdio: readonly string[] }) {
    const pid = ++lastPid
    const kind = stdio.includes('ipc') ? 'bundler' : 'sandbox'
    const streams = stdio.map(() => new PassThrough())
    const send = (request: BundleRequest): void =>
      queueMicrotask(() => {
        const reaction = reactionTo(`bundle ${basename(request.file)}`, request)
        if (reaction === 'works') child.emit('message', { script: { code: machine.code, map: {} } })
        else if (reaction === 'dies') child.emit('close', 1, null)
        else if (reaction === 'runs out of memory') runOutOfMemory(child)
        else if (reaction === 'hangs') vi.runAllTimers()
        else if (reaction !== 'waits') child.emit('message', reaction)
      })
    const parts = { pid, stdio: streams, stdout: streams[1], stderr: streams[2], send, kill: () => end(pid) }
    const child = Object.assign(new EventEmitter(), parts)
    processes.set(pid, { kind, child })
    machine.started.push(kind)
    return child
  }

  class Thread extends EventEmitter {
    readonly #turnCounter: Int32Array
    #loaded: { readonly sandbox: Sandbox; readonly code: string } | undefined

    constructor(_program: URL, { workerData }: { readonly workerData: Int32Array }) {
      super()
      this.#turnCounter = workerData
      threads.add(this)
      machine.started.push('thread')
    }

    postMessage(request: GraderRequest, transferred: readonly unknown[]): void {
      const port = request.kind === 'load' && request.connection.kind === 'bridge' ? request.connection.port : undefined
      if (transferred[0] !== port) throw new TypeError('expected only the bridge port to be transferred')
      if (request.kind === 'load') this.#loaded = sandboxes.get(request.connection)
      queueMicrotask(() => this.#react(request))
    }

    async terminate(): Promise<void> {
      if (threads.delete(this)) this.emit('exit', 1)
    }

    #react(request: GraderRequest): void {
      const isEmpty = request.kind === 'load' && this.#loaded?.code !== machine.code
      const name = request.kind === 'judge' ? request.task : isEmpty ? 'load empty' : request.kind
      const reaction = reactionTo(name, request)
      const reportSandboxLost = (): boolean => this.emit('message', { kind: 'lost', why: undefined, place: undefined })
      if (request.kind === 'judge') this.#turnCounter[0]! += 2 * machine.sandboxCallsPerTask
      this.emit('message', { kind: 'printed', text: `${name}\n` })
      if (reaction instanceof Error) {
        this.emit('error', reaction)
        void this.terminate()
      } else if (typeof reaction === 'object') this.emit('message', reaction)
      else if (reaction === 'works') this.emit('message', responseTo(request))
      else if (reaction === 'dies') reportSandboxLost()
      else if (reaction === 'runs out of memory') {
        runOutOfMemory([...processes.values()].findLast(({ kind }) => kind === 'sandbox')!.child)
        reportSandboxLost()
      } else {
        if (reaction !== 'judge hangs') {
          this.#turnCounter[0]!++
          void this.#loaded!.sandbox.exited.then(() => {
            this.#turnCounter[0]!++
            reportSandboxLost()
          })
        }
        // No test needs more than two simulated hours.
        if (reaction !== 'waits') for (let i = 0; i < 7200 && vi.getTimerCount() > 0; i++) vi.advanceTimersByTime(1000)
      }
    }
  }

  const load = Reflect.get(Sandbox.prototype, 'load')
  const kill = process.kill.bind(process)
  const cpuTimeMs = (): number => performance.now() * machine.cpuShare
  const spies = [
    vi.spyOn(process, 'kill').mockImplementation((pid, signal) => (-pid > 2 ** 30 ? end(-pid) : kill(pid, signal))),
    vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: cpuTimeMs() * 750, system: cpuTimeMs() * 250 })),
    vi.spyOn(Sandbox.prototype, 'cpuTimeMs').mockImplementation(cpuTimeMs),
    vi.spyOn(Sandbox.prototype, 'load').mockImplementation(function (this: Sandbox, code) {
      sandboxes.set(this.connection, { sandbox: this, code })
      load.call(this, code)
    }),
  ]
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] })
  // A clock that started at 0 would hide bugs that confuse timestamps with durations.
  vi.advanceTimersByTime(1_000_000)
  const undo = [
    () => threads.forEach((thread) => thread.emit('exit', 1)),
    replaceBuiltin(childProcess, 'spawn', spawn),
    replaceBuiltin(workerThreads, 'Worker', Thread),
    ...spies.map((spy) => () => spy.mockRestore()),
    () => void vi.useRealTimers(),
  ]
  let isOver = false
  // Nothing here uses real time, so a test that's still pending after many event loop turns has deadlocked.
  const deadlock = async (): Promise<never> => {
    for (let turn = 0; turn < 1000 && !isOver; turn++) await nextTurn()
    throw new Error(`the test deadlocked after these requests: ${machine.log.join(', ')}`)
  }
  try {
    await Promise.race([body(machine), deadlock()])
  } finally {
    isOver = true
    for (const each of undo) each()
  }
}

export const question = { id: 'who', text: 'Who?', answer: 'Ann', because: 'she sent it', replay: 'peerlab:gossip' }

function responseTo(request: GraderRequest): GraderResponse {
  if (request.kind === 'judge') return { kind: 'verdict', verdict: { task: request.task, status: 'passed' } }
  if (request.kind === 'question') return { kind: 'questions', questions: [question] }
  if (request.kind === 'load') return { kind: 'loaded' }
  return { kind: 'reference', reference: { measured: [], hasFuzzer: true } }
}

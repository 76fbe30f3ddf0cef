/** The grader's processes, threads and clocks as fakes: a test decides which one fails, and nobody waits for it. */
import childProcess from 'node:child_process'
import { EventEmitter } from 'node:events'
import { basename } from 'node:path'
import { PassThrough } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import workerThreads from 'node:worker_threads'
import { vi } from 'vitest'
import type { BundleAnswer, BundleOrder } from '../../../cli/grading/bundle-process.ts'
import type { Answer, Order } from '../../../cli/grading/judge-worker.ts'
import { graderPrograms } from '../../../cli/grading/programs/programs.ts'
import { protections } from '../../../cli/grading/sandbox/protections.ts'
import { Sandbox } from '../../../cli/grading/sandbox/sandbox.ts'
import { replaceBuiltin } from './replace-builtin.ts'

/** Both start real processes the first time. */
export const programs = await graderPrograms()
protections()

/** How a thread or a bundler reacts to one order. */
export type Reaction =
  | 'works'
  /** The process ends without an answer. */
  | 'dies'
  /** The code does not answer, and time passes. */
  | 'hangs'
  /** The thread itself does not finish, and time passes. */
  | 'judge hangs'
  /** The code does not answer, and no time passes. */
  | 'waits'
  | Error
  | Answer
  | BundleAnswer
  | (() => Reaction)

export interface Machine {
  /** By the name of an order: the next reactions to it. After the last one, it works. */
  plan: { readonly [order: string]: readonly Reaction[] }
  /** The share of a processor that each process and thread gets. */
  share: number
  /** How many answers the code gives for each task. */
  answers: number
  /** The result of the bundler. */
  code: string
  /** The names of all orders: `bundle gossip.ts`, `load`, `load empty`, the id of a task, `question`, `measure`. */
  readonly log: string[]
  readonly orders: (Order | BundleOrder)[]
  readonly started: ('bundler' | 'sandbox' | 'thread')[]
  /** The kinds of all that was started and has not ended, sorted. */
  alive(): readonly string[]
}

/** No system has process ids this high. */
let lastPid = 2 ** 30

/** Runs a test on the fake machine. Sandboxes must use a bridge. */
export async function onFakeMachine(body: (machine: Machine) => Promise<void>): Promise<void> {
  const processes = new Map<number, { readonly kind: string; readonly child: EventEmitter }>()
  const threads = new Set<EventEmitter>()
  const sandboxes = new Map<unknown, { readonly sandbox: Sandbox; readonly code: string }>()
  const machine: Machine = {
    ...{ plan: {}, share: 1, answers: 0, code: 'the code', log: [], orders: [], started: [] },
    alive: () => [...[...processes.values()].map(({ kind }) => kind), ...[...threads].map(() => 'thread')].sort(),
  }

  function reactionTo(name: string, order: Order | BundleOrder): Exclude<Reaction, () => Reaction> {
    let reaction = machine.plan[name]?.[machine.log.filter((each) => each === name).length] ?? 'works'
    machine.log.push(name)
    machine.orders.push(order)
    if (machine.log.length > 100) return new Error('the grader does not stop')
    while (typeof reaction === 'function') reaction = reaction()
    return reaction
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
    const send = (order: BundleOrder): void =>
      queueMicrotask(() => {
        const reaction = reactionTo(`bundle ${basename(order.file)}`, order)
        child.emit('message', 'begun')
        if (reaction === 'works') child.emit('message', { script: { code: machine.code, map: {} } })
        else if (reaction === 'dies') child.emit('exit', 1, null)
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
    readonly #turns: Int32Array
    #loaded: { readonly sandbox: Sandbox; readonly code: string } | undefined

    constructor(_program: URL, { workerData }: { readonly workerData: Int32Array }) {
      super()
      this.#turns = workerData
      threads.add(this)
      machine.started.push('thread')
    }

    postMessage(order: Order, transferred: readonly unknown[]): void {
      const port = order.kind === 'load' && order.connection.kind === 'bridge' ? order.connection.port : undefined
      if (transferred[0] !== port) throw new TypeError('the port of a bridge must be transferred, and nothing else')
      if (order.kind === 'load') this.#loaded = sandboxes.get(order.connection)
      queueMicrotask(() => this.#react(order))
    }

    async terminate(): Promise<void> {
      if (threads.delete(this)) this.emit('exit', 1)
    }

    #react(order: Order): void {
      const isEmpty = order.kind === 'load' && this.#loaded?.code !== machine.code
      const name = order.kind === 'judge' ? order.task : isEmpty ? 'load empty' : order.kind
      const reaction = reactionTo(name, order)
      const lose = (): boolean => this.emit('message', { kind: 'lost', why: undefined, place: undefined })
      if (order.kind === 'judge') this.#turns[0]! += 2 * machine.answers
      this.emit('message', { kind: 'printed', text: `${name}\n` })
      if (reaction instanceof Error) {
        this.emit('error', reaction)
        void this.terminate()
      } else if (typeof reaction === 'object') this.emit('message', reaction)
      else if (reaction === 'works') this.emit('message', answerTo(order))
      else if (reaction === 'dies') lose()
      else {
        if (reaction !== 'judge hangs') {
          this.#turns[0]!++
          void this.#loaded!.sandbox.ended.then(() => {
            this.#turns[0]!++
            lose()
          })
        }
        // Each test ends long before two hours have passed.
        if (reaction !== 'waits') for (let i = 0; i < 7200 && vi.getTimerCount() > 0; i++) vi.advanceTimersByTime(1000)
      }
    }
  }

  const load = Reflect.get(Sandbox.prototype, 'load')
  const kill = process.kill.bind(process)
  const spent = (): number => performance.now() * machine.share
  const spies = [
    vi.spyOn(process, 'kill').mockImplementation((pid, signal) => (-pid > 2 ** 30 ? end(-pid) : kill(pid, signal))),
    vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: spent() * 750, system: spent() * 250 })),
    vi.spyOn(Sandbox.prototype, 'processorTime').mockImplementation(spent),
    vi.spyOn(Sandbox.prototype, 'load').mockImplementation(function (this: Sandbox, code) {
      sandboxes.set(this.connection, { sandbox: this, code })
      load.call(this, code)
    }),
  ]
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] })
  // A clock that starts at 0 hides the difference between a time and a duration.
  vi.advanceTimersByTime(1_000_000)
  const undo = [
    () => threads.forEach((thread) => thread.emit('exit', 1)),
    replaceBuiltin(childProcess, 'spawn', spawn),
    replaceBuiltin(workerThreads, 'Worker', Thread),
    ...spies.map((spy) => () => spy.mockRestore()),
    () => void vi.useRealTimers(),
  ]
  let isOver = false
  // Nothing here needs real time, so a test that is still waiting after many turns of the event loop waits forever.
  const deadlock = async (): Promise<never> => {
    for (let turn = 0; turn < 1000 && !isOver; turn++) await nextTurn()
    throw new Error(`the test waits for something that never happens, after: ${machine.log.join(', ')}`)
  }
  try {
    await Promise.race([body(machine), deadlock()])
  } finally {
    isOver = true
    for (const each of undo) each()
  }
}

export const question = { id: 'who', text: 'Who?', answer: 'Ann', because: 'she sent it', replay: 'peerlab:gossip' }

function answerTo(order: Order): Answer {
  if (order.kind === 'judge') return { kind: 'verdict', verdict: { task: order.task, status: 'passed' } }
  if (order.kind === 'question') return { kind: 'questions', questions: [question] }
  if (order.kind === 'load') return { kind: 'loaded' }
  return { kind: 'reference', reference: { measured: [], hasFuzzer: true } }
}

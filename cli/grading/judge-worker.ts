/**
 * A thread that judges: it holds the contract and the simulation, asks the sandbox over its pipes and waits for each
 * answer. The process that started it watches the clock, and ends the sandbox when an answer does not come.
 */
import { existsSync } from 'node:fs'
import type { SourceMapPayload } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parentPort, workerData } from 'node:worker_threads'
import {
  explain,
  fuzzerOf,
  hiddenDraw,
  judgeTask,
  LocalSubject,
  publicDraw,
  replayLink,
  SubjectGone,
  type Contract,
  type ContractTask,
  type Draw,
  type Measurement,
  type Question,
  type SubjectFactory,
  type SubjectOptions,
  type Verdict,
} from '@peerlab/engine/judging'
import { foldersOf } from './lab/lab-folders.ts'
import { findManifest } from './lab/manifest.ts'
import { fuzzerSeed } from './lab/with-fuzzer.ts'
import type { TaskVerdict } from './report.ts'
import { askOver, type Connection } from './sandbox/connection.ts'
import { ChannelAbused } from './sandbox/line-channel.ts'
import { EndlessLoop, placeOf, RemoteSubject, type Ask } from './sandbox/remote-subject.ts'

/** Each has one last answer; the submission comes first. */
export type Order =
  | ({ readonly kind: 'load' } & LoadOrder)
  | { readonly kind: 'judge'; readonly task: string }
  /** Asks questions on a run with this seed. */
  | { readonly kind: 'question'; readonly seed: number }
  /** Judges the reference in the tasks that measure something. */
  | { readonly kind: 'measure'; readonly lab: string; readonly contract: string; readonly tasks: readonly string[] }

/** What is to be judged, and where. */
export interface LoadOrder {
  readonly lab: string
  /** The module of the lab's contract. */
  readonly contract: string
  readonly key: Uint8Array | undefined
  readonly sourceMap: SourceMapPayload
  readonly connection: Connection
}

export type Answer =
  | { readonly kind: 'loaded' }
  /** The file cannot be loaded, or has none of what is asked for. */
  | { readonly kind: 'unloadable'; readonly message: string }
  | { readonly kind: 'verdict'; readonly verdict: TaskVerdict }
  | { readonly kind: 'questions'; readonly questions: readonly Question[] }
  | { readonly kind: 'reference'; readonly reference: Reference }
  /** The sandbox is gone, or must go: it said what it may not. */
  | {
      readonly kind: 'lost'
      readonly why: string | undefined
      readonly place: string | undefined
      readonly isEndless?: boolean
    }

/** Comes before an answer: untrusted text. */
export interface Printed {
  readonly kind: 'printed'
  readonly text: string
}

/** What a finished answer can be compared with, and what is left to do. */
export interface Reference {
  readonly measured: readonly Measurement[]
  /** There is a fuzzer that may find more. */
  readonly hasFuzzer: boolean
}

/** So much may all nodes say for one task in one draw, in characters. No solution needs more than 17 million. */
const maxHeard = 24e6

/** And so many steps may they take, of loops and calls, where no solution needs a hundredth. */
const maxSteps = 30e9

/** What they have said of it, and the steps that they took. */
let [heard, steps] = [0, 0]

/** Odd while an answer is awaited; one more with each question and with each answer. */
const clock = workerData as Int32Array

/** The submission at hand. */
interface Loaded {
  readonly contract: Contract
  readonly draws: readonly Draw[]
  readonly subject: SubjectFactory
}

let loaded: Loaded | undefined

parentPort!.on('message', (order: Order) => void carryOut(order))

async function carryOut(order: Order): Promise<void> {
  try {
    tell(await answerTo(order))
  } catch (error) {
    if (!(error instanceof SubjectGone)) throw error
    tell({ kind: 'lost', why: error.offence, place: error.place, isEndless: error instanceof EndlessLoop })
  }
}

async function answerTo(order: Order): Promise<Answer> {
  if (order.kind === 'load') return await load(order)
  if (order.kind === 'measure') return { kind: 'reference', reference: await measure(order) }
  const { contract, draws, subject } = loaded!
  if (order.kind === 'question') {
    return { kind: 'questions', questions: (await contract.questions?.(subject, order.seed)) ?? [] }
  }
  const began = performance.now()
  const verdict = await verdictOn(contract, order.task, draws, subject)
  return { kind: 'verdict', verdict: { ...verdict, seconds: (performance.now() - began) / 1000 } }
}

async function load({ lab, contract: module, key, sourceMap, connection }: LoadOrder): Promise<Answer> {
  heard = steps = 0 // of an earlier submission
  const askNow = askOver(connection)
  const ask: Ask = (line) => {
    Atomics.add(clock, 0, 1)
    try {
      const said = askNow(line)
      heard += said?.length ?? 0
      if (heard > maxHeard) throw new ChannelAbused(`its nodes send more than ${maxHeard / 1e6} MB in one task`)
      return said
    } finally {
      Atomics.add(clock, 0, 1)
    }
  }
  const onPrint = (text: string): void => tell({ kind: 'printed', text })
  const onSteps = (more: number): void => {
    steps += more
    if (steps <= maxSteps) return
    throw new SubjectGone(`its nodes take more than ${maxSteps / 1e9} billion steps in one task, of loops and calls`)
  }
  const subject = (options: SubjectOptions = {}): RemoteSubject =>
    new RemoteSubject({ ...options, ask, sourceMap, onPrint, onSteps })
  const reply = subject().load()
  if (!reply.ok) {
    const { name, message } = reply.error
    return {
      kind: 'unloadable',
      message: `the file could not be loaded: ${name}: ${message}${placeOf(reply.error)}`,
    }
  }
  const contract = await contractIn(module)
  const draws = key === undefined ? [publicDraw] : [publicDraw, hiddenDraw(key, lab)]
  loaded = { contract, draws, subject: async (options) => subject(options) }
  return { kind: 'loaded' }
}

async function contractIn(module: string): Promise<Contract> {
  const { contract, solution } = (await import(module)) as {
    readonly contract: Contract
    readonly solution?: Readonly<Record<string, unknown>>
  }
  if (solution !== undefined) solutions.set(contract.lab, solution)
  return contract
}

/** Of other modules: their contracts bring them. */
const solutions = new Map<string, Readonly<Record<string, unknown>>>()

/** The reference is ours: it needs no sandbox, and measures the same without one. */
async function measure(order: Extract<Order, { readonly kind: 'measure' }>): Promise<Reference> {
  const contract = await contractIn(order.contract)
  const solution = order.tasks.length === 0 ? undefined : await solutionOf(order.lab)
  const measured: Measurement[] = []
  for (const task of solution === undefined ? [] : contract.tasks(publicDraw)) {
    if (!order.tasks.includes(task.id)) continue
    const verdict = await judgeTask(task, async () => new LocalSubject(solution!))
    if (verdict.status === 'passed') measured.push(...verdict.measured)
  }
  return { measured, hasFuzzer: fuzzerOf(contract) !== undefined }
}

/** What the reference exports; undefined where students have none. */
async function solutionOf(lab: string): Promise<Readonly<Record<string, unknown>> | undefined> {
  const own = solutions.get(lab)
  if (own !== undefined) return own
  const file = join(foldersOf(lab).solution, findManifest(lab).files[0]!)
  return existsSync(file) ? ((await import(pathToFileURL(file).href)) as Record<string, unknown>) : undefined
}

async function verdictOn(
  contract: Contract,
  id: string,
  draws: readonly Draw[],
  subject: SubjectFactory,
): Promise<TaskVerdict> {
  let verdict: TaskVerdict = { task: id, status: 'missing', message: `the contract has no task ${id}` }
  for (const draw of draws) {
    heard = steps = 0
    const task = taskOf(contract, draw, id)
    if (task === undefined) return verdict
    const judged = await judgeTask(task, subject).catch((error: unknown) => checkThrew(error, task, contract.lab))
    if ('message' in judged) return judged
    if (judged.status !== 'passed') return failureOf(judged, contract.lab, draw.isHidden)
    // What is measured in public networks is what everybody can compare.
    if (!draw.isHidden) verdict = { task: id, status: 'passed', measured: judged.measured }
  }
  return verdict
}

/** By its id. `fuzzer-7` is none of the manifest: each run of that search may say and do as much as a task. */
function taskOf(contract: Contract, draw: Draw, id: string): ContractTask | undefined {
  const seed = fuzzerSeed(id)
  if (seed === undefined) return contract.tasks(draw).find((candidate) => candidate.id === id)
  const check: ContractTask['check'] = async (subject) => {
    const anew: SubjectFactory = (options) => ((heard = steps = 0), subject(options))
    return (await fuzzerOf(contract)?.(anew, seed)) ?? {}
  }
  return { id, check }
}

/**
 * A check threw over what the code did. Throws as well where the fault is ours: then a right answer fares no better.
 */
async function checkThrew(error: unknown, task: ContractTask, lab: string): Promise<TaskVerdict & { message: string }> {
  if (error instanceof SubjectGone) throw error
  const solution = (await solutionOf(lab)) ?? {}
  await judgeTask(task, async () => new LocalSubject(solution))
  return { task: task.id, status: 'failed', message: `no check can read the results of the code: ${String(error)}` }
}

function failureOf(
  { task, status, finding }: Exclude<Verdict, { readonly status: 'passed' }>,
  lab: string,
  isHidden: boolean,
): TaskVerdict {
  const message = explain(finding, lab, isHidden, task)
  if (isHidden) return { task, status, message, isHidden }
  return { task, status, message, seed: finding.spec.seed, replay: replayLink(finding, lab) }
}

function tell(message: Answer | Printed): void {
  parentPort!.postMessage(message)
}

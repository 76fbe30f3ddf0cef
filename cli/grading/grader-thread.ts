/**
 * The grader thread, which runs the checks and the simulation and makes blocking calls to the sandbox. The main thread
 * enforces the time limits, and kills the sandbox if a call doesn't return.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parentPort, workerData } from 'node:worker_threads'
import {
  formatExplanation,
  toExplanation,
  hiddenDraw,
  judgeTask,
  LocalSubject,
  publicDraw,
  replayLink,
  SubjectGone,
  TaskRecorder,
  type Contract,
  type ContractTask,
  type Draw,
  type FailingRun,
  type Finding,
  type Measurement,
  type SearchRun,
  type SubjectFactory,
  type SubjectOptions,
  type Verdict,
} from '@peerlab/engine/judging'
import { writeQuestions } from '../../course/labs/exam/write-questions.ts'
import { settlePredictions } from '../../course/labs/guesses.ts'
import { hasQuiz, writeQuiz } from '../../course/labs/quiz.ts'
import { sendConsoleToStderr } from '../shared/console-to-stderr.ts'
import type {
  GraderRequest,
  GraderResponse,
  LoadRequest,
  OutputMessage,
  ProgressMessage,
  ReferenceResult,
  ThreadVerdict,
} from './grader-messages.ts'
import { foldersOf } from './lab/lab-folders.ts'
import { findManifest } from './lab/manifest.ts'
import { fuzzerSeed } from './lab/with-fuzzer.ts'
import { maxOutputChars } from './printable.ts'
import type { TaskVerdict } from './report.ts'
import { createSandboxCaller } from './sandbox/connection.ts'
import { EndlessLoop, formatErrorLocation } from '../../compiler/runtime/endless-loop.ts'
import { RemoteSubject, type SandboxCaller } from './sandbox/remote-subject.ts'
import { TaskUsage } from '../../compiler/runtime/task-usage.ts'

sendConsoleToStderr()

const usage = new TaskUsage()

/** Incremented before and after each sandbox call, so an odd value means that a call is in progress. */
const turnCounter = workerData as Int32Array

interface LoadedSubmission {
  readonly contract: Contract
  readonly draws: readonly Draw[]
  readonly subject: SubjectFactory
}

let loaded: LoadedSubmission | undefined

let hasSandboxExited = false
let isInHiddenTest = false

/** Labels the console output of the task that's being graded. */
let recorder: TaskRecorder | undefined

/** The most recent public test, and the details of its failure if it failed. */
let publicTest: { readonly recorder: TaskRecorder; readonly finding?: Finding } | undefined

parentPort!.on('message', (request: GraderRequest) => void handleRequest(request))

async function handleRequest(request: GraderRequest): Promise<void> {
  try {
    const response = await execute(request)
    // A lab's checks may have caught the error, and blamed it on the code.
    if (hasSandboxExited) throw new SubjectGone(undefined, 'in the code')
    postToParent(response)
  } catch (error) {
    if (isInHiddenTest) return postToParent(toHiddenLoss(error))
    if (!(error instanceof SubjectGone)) throw error
    const run = 'withRun' in request ? publicTest?.recorder.latestRun('threw') : undefined
    postToParent({
      kind: 'lost',
      why: error.offence,
      place: error.place,
      isInfiniteLoop: error instanceof EndlessLoop,
      position: error instanceof EndlessLoop ? error.position : undefined,
      call: recorder?.latestCall,
      ...(run && { run }),
    })
  }
}

/** The error's message and location can depend on the test's inputs, so neither may reach a report. */
function toHiddenLoss(error: unknown): GraderResponse {
  if (!(error instanceof SubjectGone))
    throw new Error("the lab's checks threw an error in a hidden test", { cause: error })
  const why = error.offence && 'it exceeded a limit'
  return { kind: 'lost', why, place: 'in a hidden test', isHidden: true, isInfiniteLoop: error instanceof EndlessLoop }
}

async function execute(request: GraderRequest): Promise<GraderResponse> {
  recorder = undefined
  publicTest = undefined
  hasSandboxExited = false
  isInHiddenTest = false
  if (request.kind === 'load') return await load(request)
  if (request.kind === 'measure') return { kind: 'reference', reference: await measure(request) }
  const { contract, subject } = loaded!
  if (request.kind === 'exam') return { kind: 'exam', exam: await writeQuestions(contract, subject, request) }
  if (request.kind === 'question') {
    return { kind: 'questions', questions: (await writeQuiz(contract, subject, request.seed)) ?? [] }
  }
  if (request.kind === 'predictions') {
    return { kind: 'predictions', outcomes: await settlePredictions(request.predictions, request.className, subject) }
  }
  const startedAt = performance.now()
  const verdict = await gradeTask(loaded!, request)
  const seconds = (performance.now() - startedAt) / 1000
  const run = request.withRun === true ? await runToDebug() : undefined
  return { kind: 'verdict', verdict: { ...verdict, seconds }, ...(run && { run }) }
}

async function runToDebug(): Promise<FailingRun | undefined> {
  usage.reset()
  recorder = publicTest?.recorder
  const finding = publicTest?.finding
  return finding === undefined ? recorder?.latestRun('start') : await recorder?.failingRun(finding)
}

async function load({
  lab,
  contract: module,
  key,
  assignedSeeds,
  revision,
  stepLimit,
  sourceMap,
  connection,
}: LoadRequest): Promise<GraderResponse> {
  usage.reset() // Don't count the previous submission's usage.
  const callDirectly = createSandboxCaller(connection)
  const callSandbox: SandboxCaller = (line) => {
    Atomics.add(turnCounter, 0, 1)
    try {
      const response = callDirectly(line)
      hasSandboxExited ||= response === undefined
      return response
    } finally {
      Atomics.add(turnCounter, 0, 1)
    }
  }
  const onPrint = (text: string): void => {
    if (recorder === undefined) postToParent({ kind: 'printed', text })
    else recorder.print(text.replace(/\n$/, ''))
  }
  const subject = (options: SubjectOptions = {}): RemoteSubject =>
    new RemoteSubject({ ...options, callSandbox, sourceMap, onPrint, usage })
  if (stepLimit !== undefined) subject().limitSteps(stepLimit)
  const reply = subject().load()
  if (!reply.ok) {
    const { name, message } = reply.error
    return {
      kind: 'unloadable',
      message: `the file failed to load: ${name}: ${message}${formatErrorLocation(reply.error)}`,
    }
  }
  const contract = await importChecks(module)
  const draws = key === undefined ? [publicDraw] : [publicDraw, hiddenDraw(key, lab)]
  loaded = {
    contract,
    draws: draws.map((draw) => ({ ...draw, assignedSeeds, revision })),
    subject: async (options) => subject(options),
  }
  return { kind: 'loaded' }
}

async function importChecks(module: string): Promise<Contract> {
  const { contract, solution } = (await import(module)) as {
    readonly contract: Contract
    readonly solution?: Readonly<Record<string, unknown>>
  }
  if (solution !== undefined) solutions.set(contract.lab, solution)
  return contract
}

/** Reference solutions for third-party labs, which are bundled with their checks. */
const solutions = new Map<string, Readonly<Record<string, unknown>>>()

/** The reference solution is trusted, and its metrics are the same without a sandbox, so it runs in this thread. */
async function measure(request: Extract<GraderRequest, { readonly kind: 'measure' }>): Promise<ReferenceResult> {
  const contract = await importChecks(request.contract)
  const solution = request.tasks.length === 0 ? undefined : await importSolution(request.lab)
  const measured: Measurement[] = []
  for (const task of solution === undefined ? [] : contract.tasks(publicDraw)) {
    if (!request.tasks.includes(task.id)) continue
    const verdict = await judgeTask(task, async () => new LocalSubject(solution!))
    if (verdict.status === 'passed') measured.push(...verdict.measured)
  }
  const postmortem = contract.postmortem?.()
  const hasFuzzer = contract.fuzzer !== undefined
  return { measured, hasFuzzer, hasQuiz: hasQuiz(contract), ...(postmortem && { postmortem }) }
}

/** Returns the reference solution's exports, or undefined if it isn't installed. */
async function importSolution(lab: string): Promise<Readonly<Record<string, unknown>> | undefined> {
  const bundled = solutions.get(lab)
  if (bundled !== undefined) return bundled
  const file = join(foldersOf(lab).solution, findManifest(lab).files[0]!)
  return existsSync(file) ? ((await import(pathToFileURL(file).href)) as Record<string, unknown>) : undefined
}

async function gradeTask(
  { contract, draws, subject }: LoadedSubmission,
  { task: id, sources, replay }: Extract<GraderRequest, { readonly kind: 'judge' }>,
): Promise<ThreadVerdict> {
  const publicProperties = new Set<string>()
  let verdict: TaskVerdict = { task: id, status: 'missing', message: `the lab has no checks for task ${id}` }
  for (const draw of draws) {
    usage.reset()
    isInHiddenTest = draw.isHidden
    const task = findTask(contract, draw, id, replay)
    if (task === undefined) return verdict
    let hasFailed = false
    const startRun: SubjectFactory = (options) => {
      // The runs that only explain a failure don't count against the task's limits.
      if (hasFailed) usage.reset()
      if (!draw.isHidden) for (const title of options?.properties ?? []) publicProperties.add(title)
      return subject(options)
    }
    // Students read the console output, and code that logs its arguments would show them a hidden test's inputs.
    const onOutput = draw.isHidden ? () => undefined : createOutputSender()
    recorder = new TaskRecorder(Object.assign(startRun, { source: subject }), onOutput)
    if (!draw.isHidden) publicTest = { recorder }
    const result = await judgeTask(task, recorder.subject, undefined, () => usage.reset()).catch((error: unknown) =>
      replay !== undefined && error instanceof RangeError
        ? {
            task: id,
            status: 'failed' as const,
            message: `Can't replay this run: ${error.message}.\nCopy the test again from: npx peerlab lab fuzz ${contract.lab}`,
          }
        : handleCheckError(error, task, contract.lab),
    )
    if (draw.isHidden) {
      // Only report metrics from the public tests, because those are comparable between students.
      if (result.status === 'passed') return verdict
      const { rule, property } = 'finding' in result ? result.finding : { rule: 'output/unreadable', property: '' }
      const hidden = {
        rule,
        property,
        publicProperties: [...publicProperties],
        hasFuzzer: contract.fuzzer !== undefined,
      }
      return { task: id, status: result.status, hidden }
    }
    if ('message' in result) return result
    if (result.status !== 'passed') {
      hasFailed = true
      publicTest = { recorder, finding: result.finding }
      const finding = await recorder.annotate(await recorder.noteSharedState(result.finding), sources)
      return toFailedVerdict({ ...result, finding }, contract.lab)
    }
    verdict = result
  }
  return verdict
}

/**
 * Returns a function that forwards console lines to the main thread until there are more lines than a report can show.
 */
function createOutputSender(): (line: string) => void {
  let sentChars = 0
  return (line) => {
    if (sentChars <= maxOutputChars) postToParent({ kind: 'printed', text: `${line}\n` })
    sentChars += line.length + 1
  }
}

/**
 * Looks up a task by ID. An ID such as `fuzzer-7` selects the fuzzer, whose runs each get the resource limits of a
 * whole task.
 */
function findTask(contract: Contract, draw: Draw, id: string, replay: SearchRun | undefined): ContractTask | undefined {
  const seed = fuzzerSeed(id)
  if (seed === undefined) return contract.tasks(draw).find((candidate) => candidate.id === id)
  const check: ContractTask['check'] = async (subject) => {
    if (replay !== undefined && contract.fuzzer === undefined) throw new RangeError('this lab has no search')
    const withFreshLimits: SubjectFactory = (options) => {
      usage.reset()
      return subject(options)
    }
    return (
      (await contract.fuzzer?.(withFreshLimits, seed, {
        replay,
        onProgress: (progress) => postToParent({ kind: 'progress', progress }),
      })) ?? {}
    )
  }
  return { id, check }
}

/**
 * Fails the task if a check throws on the submission's output. If the check also throws for the reference solution, the
 * bug is ours, so that error propagates.
 */
async function handleCheckError(
  error: unknown,
  task: ContractTask,
  lab: string,
): Promise<TaskVerdict & { message: string }> {
  if (error instanceof SubjectGone) throw error
  const solution = (await importSolution(lab)) ?? {}
  await judgeTask(task, async () => new LocalSubject(solution))
  return {
    task: task.id,
    status: 'failed',
    message: `the checks couldn't process your code's output: ${String(error)}`,
  }
}

function toFailedVerdict(
  { task, status, finding, search }: Exclude<Verdict, { readonly status: 'passed' }>,
  lab: string,
): TaskVerdict {
  const explanation = toExplanation(finding, { lab, task })
  const message = formatExplanation(explanation)
  const details = { rule: finding.rule, errorName: finding.errorName, thrown: finding.thrown, explanation }
  const { spec, diagram } = finding
  return {
    task,
    status,
    message,
    details,
    seed: spec.seed,
    replay: replayLink(finding, lab),
    ...(diagram && { diagram }),
    ...(search && { search }),
  }
}

function postToParent(message: GraderResponse | OutputMessage | ProgressMessage): void {
  parentPort!.postMessage(message)
}

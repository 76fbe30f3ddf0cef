import { sha256 } from '@peerlab/engine'
import {
  explainMissingGlobal,
  judgeTask,
  LocalSubject,
  mapEffectStacks,
  publicDraw,
  TaskRecorder,
  type CallReply,
  type ConsoleBudget,
  type ContractTask,
  type NodeEvent,
  type NodeState,
  type Reply,
  type SearchProgress,
  type StateSize,
  type Subject,
  type Verdict,
} from '@peerlab/engine/judging'
import { settlePredictions } from '../../../course/labs/guesses.ts'
import { writeQuiz } from '../../../course/labs/quiz.ts'
import { previewDesign } from '../../../labs/15-design/contract/grade-design.ts'
import { contractOf } from './lab-checks.ts'
import { labPredictions } from './lab-predictions.ts'
import { loadCode, extractStudentFrames } from './load-code.ts'
import { LoopWatch } from './loop-watch.ts'
import type { LabCode, WorkerMessage, GradingRequest } from './messages.ts'

const heartbeatIntervalMs = 200

/** Unlike the CLI's sandbox, the worker loads the code once per run rather than once per node. */
const nodesShareRealm = true

/** Connects the student's `console` to the checks. */
export interface ConsoleRoute {
  /** Receives output that's ready to display. */
  readonly show: (text: string) => void
  readonly budget?: ConsoleBudget
  /** While a task runs, console output has to go through the task's recorder before it's displayed. */
  recorder?: TaskRecorder
}

/**
 * Runs a lab's checks or answers another request, and reports progress through `send`. Resolves after the last message.
 */
export async function gradeCode(
  order: GradingRequest,
  send: (message: WorkerMessage) => void,
  now: () => number,
  route: ConsoleRoute = { show: () => undefined },
): Promise<void> {
  const { code } = order
  let lastHeartbeatAt = now()
  const loops = new LoopWatch(now, (loop) => send({ kind: 'looping', loop }))
  const heartbeat = (): void => {
    loops.onReturn()
    route.budget?.beginCall()
    if (now() - lastHeartbeatAt < heartbeatIntervalMs) return
    lastHeartbeatAt = now()
    send({ kind: 'alive' })
  }
  const subject = async (): Promise<Subject> => {
    route.budget?.beginRun()
    return new MonitoredSubject(code, heartbeat, loops)
  }
  try {
    loadCode(code, undefined, loops)
  } catch (error) {
    const [topFrame = ''] = extractStudentFrames(error instanceof Error ? String(error.stack) : '', code).split('\n')
    return send({
      kind: 'broken',
      message: `Your file threw an error while loading: ${explainMissingGlobal(String(error))}${topFrame.replace('   ', '')}`,
    })
  }
  const contract = contractOf(code.lab)
  const { fuzzer } = contract
  if (order.kind === 'has-search') return send({ kind: 'has-search', hasSearch: fuzzer !== undefined })
  if (order.kind === 'questions') {
    return send({ kind: 'questions', questions: await writeQuiz(contract, subject, seedOf(code)) })
  }
  if (order.kind === 'predictions') {
    const outcomes = await settlePredictions(labPredictions(code.lab), code.class, subject)
    return send({ kind: 'predictions', outcomes })
  }
  if (order.kind === 'design') return send({ kind: 'design', ...previewDesign(order.tasks![0]!, await subject()) })
  const judge = async (task: ContractTask, stage?: 'short' | 'soak'): Promise<Verdict> => {
    send({ kind: 'begin', task: task.id })
    const recorder = new TaskRecorder(subject, route.show)
    route.recorder = recorder
    const verdict = await judgeTask(task, recorder.subject, stage)
    if (verdict.status === 'passed') return verdict
    const finding = await recorder.noteSharedState(verdict.finding, nodesShareRealm)
    return { ...verdict, finding: await recorder.annotate(finding, code.scripts) }
  }
  if (order.kind === 'search') {
    const onProgress = (progress: SearchProgress): void => send({ kind: 'progress', progress })
    const verdict = await judge({
      id: 'search',
      check: (recorded) => fuzzer!(recorded, order.seed ?? 1, { onProgress }),
    })
    send({ kind: 'verdict', verdict })
    return send({ kind: 'done' })
  }
  // All soak tests run last, so that an earlier task's don't delay the current task's failure.
  const awaitingSoak = new Map<ContractTask, Verdict>()
  for (const task of contract.tasks(publicDraw).filter(({ id }) => order.tasks?.includes(id) ?? true)) {
    const verdict = await judge(task, task.hasSoak ? 'short' : undefined)
    if (task.hasSoak && verdict.status === 'passed') awaitingSoak.set(task, verdict)
    else send({ kind: 'verdict', verdict })
  }
  for (const [task, passed] of awaitingSoak) {
    const verdict = await judge(task, 'soak')
    send({ kind: 'verdict', verdict: verdict.status === 'passed' ? passed : verdict })
  }
  send({ kind: 'done' })
}

/** Sends a heartbeat whenever the student's code returns, and trims stack traces to the student's own frames. */
class MonitoredSubject implements Required<Omit<Subject, 'onNodeStart'>> {
  readonly #code: LabCode
  readonly #inner: LocalSubject
  readonly #heartbeat: () => void

  constructor(code: LabCode, heartbeat: () => void, loops: LoopWatch) {
    this.#code = code
    this.#inner = new LocalSubject(loadCode(code, undefined, loops))
    this.#heartbeat = heartbeat
  }

  create(...args: Parameters<Subject['create']>): Reply {
    return this.#onReply(this.#inner.create(...args))
  }

  deliver(node: number, event: NodeEvent): Reply {
    const reply = this.#onReply(this.#inner.deliver(node, event))
    return event.withStacks ? mapEffectStacks(reply, (stack) => extractStudentFrames(stack, this.#code)) : reply
  }

  call(...args: Parameters<Subject['call']>): CallReply {
    return this.#onReply(this.#inner.call(...args))
  }

  remove(node: number): void {
    this.#inner.remove(node)
  }

  inspect(node: number): NodeState | undefined {
    return this.#inner.inspect(node)
  }

  measure(node: number): StateSize | undefined {
    return this.#inner.measure(node)
  }

  #onReply<R extends Reply | CallReply>(reply: R): R {
    this.#heartbeat()
    if (reply.ok) return reply
    return { ...reply, error: { ...reply.error, stack: extractStudentFrames(reply.error.stack ?? '', this.#code) } }
  }
}

/** Derives the seed from the student's source code, so that different solutions get questions about different runs. */
function seedOf({ source }: LabCode): number {
  const [a = 0, b = 0] = sha256(new TextEncoder().encode(source))
  return 1000 + 256 * a + b
}

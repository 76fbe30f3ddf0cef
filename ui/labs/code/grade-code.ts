import { sha256 } from '@peerlab/engine'
import {
  judgeTask,
  publicDraw,
  SubjectGone,
  TaskRecorder,
  type Contract,
  type ContractTask,
  type SearchProgress,
  type SubjectFactory,
  type Verdict,
} from '@peerlab/engine/judging'
import { EndlessLoop, formatErrorLocation } from '../../../compiler/runtime/endless-loop.ts'
import { TaskUsage } from '../../../compiler/runtime/task-usage.ts'
import { settlePredictions } from '../../../course/labs/guesses.ts'
import { hasQuiz, writeQuiz } from '../../../course/labs/quiz.ts'
import { previewDesign } from '../../../labs/15-design/contract/grade-design.ts'
import { strings } from '../strings.ts'
import { labPredictions } from './lab-predictions.ts'
import type { GradingRequest, LabCode, WorkerMessage } from './messages.ts'
import { WorkerSubject, type LabRuntime } from './worker-subject.ts'

export interface GradingHost {
  readonly contract: Contract
  readonly runtime: LabRuntime
  readonly send: (message: WorkerMessage) => void
  /** Receives console output that's ready to display. */
  readonly show: (text: string) => void
}

/** Runs a lab's checks or answers another request, and reports progress through `send`. Resolves after the last message. */
export async function gradeCode(order: GradingRequest, host: GradingHost): Promise<void> {
  const session = new GradingSession(order.code, host)
  try {
    host.send(await session.answer(order))
  } catch (error) {
    host.send(await session.describeError(error))
  }
}

class GradingSession {
  readonly #code: LabCode
  readonly #host: GradingHost
  readonly #subject: SubjectFactory = async (options) => this.#createSubject(options?.together)
  /** What the current task has used. Any other run, such as one that explains a failure, has limits of its own. */
  #usage: TaskUsage | undefined
  /** While a task runs, console output has to go through its recorder. */
  #recorder: TaskRecorder | undefined
  #task: ContractTask | undefined

  constructor(code: LabCode, host: GradingHost) {
    this.#code = code
    this.#host = host
  }

  /** Resolves to the last message. */
  async answer({ kind, tasks, seed = 1 }: GradingRequest): Promise<WorkerMessage> {
    const { contract, send } = this.#host
    const subject = this.#subject
    const loaded = this.#createSubject().load()
    if (!loaded.ok)
      return {
        kind: 'unloadable',
        message: strings.checks.unloadable(
          `${loaded.error.name}: ${loaded.error.message}${formatErrorLocation(loaded.error)}`,
        ),
      }
    switch (kind) {
      case 'extras':
        return { kind, hasSearch: contract.fuzzer !== undefined, hasQuiz: hasQuiz(contract) }
      case 'questions':
        return { kind, questions: await writeQuiz(contract, subject, seedOf(this.#code)) }
      case 'predictions':
        return { kind, outcomes: await settlePredictions(labPredictions(contract.lab), this.#code.className, subject) }
      case 'design':
        return { kind, ...previewDesign(tasks![0]!, await subject()) }
      case 'search': {
        const onProgress = (progress: SearchProgress): void => send({ kind: 'progress', progress })
        const check: ContractTask['check'] = (recorded) => contract.fuzzer!(recorded, seed, { onProgress })
        send({ kind: 'verdict', verdict: await this.#judge({ id: 'search', check }) })
        return { kind: 'done' }
      }
      case 'judge': {
        const all = contract.tasks(publicDraw)
        await this.#judgeAll(tasks?.flatMap((task) => all.filter(({ id }) => id === task)) ?? all)
        return { kind: 'done' }
      }
    }
  }

  async describeError(error: unknown): Promise<WorkerMessage> {
    if (error instanceof EndlessLoop)
      return { kind: 'stopped', message: strings.checks.endless(error.place!, error.message), loop: error.position }
    if (error instanceof SubjectGone) return { kind: 'stopped', message: strings.checks.overLimit(error.message) }
    // The grader also fails a task whose checks throw on the code's output, unless they throw on any code's.
    if (this.#task !== undefined && (await this.#acceptsReference(this.#task)))
      return { kind: 'stopped', message: strings.checks.unreadable(String(error)) }
    return { kind: 'broken', message: String(error) }
  }

  async #acceptsReference(task: ContractTask): Promise<boolean> {
    const { reference } = this.#host.contract
    try {
      if (reference !== undefined) await judgeTask(task, reference, 'short')
      return true
    } catch {
      return false
    }
  }

  /** All soak tests run last, so that an earlier task's don't delay the current task's failure. */
  async #judgeAll(tasks: readonly ContractTask[]): Promise<void> {
    const { send } = this.#host
    const awaitingSoak: { task: ContractTask; passed: Verdict; usage: TaskUsage }[] = []
    for (const task of tasks) {
      const usage = new TaskUsage()
      this.#usage = usage
      const verdict = await this.#judge(task, task.hasSoak ? 'short' : undefined)
      if (task.hasSoak && verdict.status === 'passed') awaitingSoak.push({ task, passed: verdict, usage })
      else send({ kind: 'verdict', verdict })
    }
    for (const { task, passed, usage } of awaitingSoak) {
      this.#usage = usage
      const verdict = await this.#judge(task, 'soak')
      send({ kind: 'verdict', verdict: verdict.status === 'passed' ? passed : verdict })
    }
  }

  async #judge(task: ContractTask, stage?: 'short' | 'soak'): Promise<Verdict> {
    this.#host.send({ kind: 'begin', task: task.id })
    const recorder = new TaskRecorder(this.#subject, this.#host.show)
    this.#recorder = recorder
    this.#task = task
    const verdict = await judgeTask(task, recorder.subject, stage, () => this.#usage?.reset())
    if (verdict.status === 'passed') return verdict
    this.#usage = undefined
    const finding = await recorder.noteSharedState(verdict.finding)
    return { ...verdict, finding: await recorder.annotate(finding, this.#code.files) }
  }

  #createSubject(together = false): WorkerSubject {
    const onPrint = (text: string): void => {
      const line = text.replace(/\n$/, '')
      if (this.#recorder === undefined) this.#host.show(line)
      else this.#recorder.print(line)
    }
    return new WorkerSubject(this.#host.runtime, { together, usage: this.#usage ?? new TaskUsage(), onPrint })
  }
}

/** Derives the seed from the student's source code, so that different solutions get questions about different runs. */
function seedOf({ source }: LabCode): number {
  const [a = 0, b = 0] = sha256(new TextEncoder().encode(source))
  return 1000 + 256 * a + b
}

import { onScopeDispose, ref, shallowReactive, shallowRef } from 'vue'
import { drawInfiniteLoop, type FailureDiagram, type Verdict } from '@peerlab/engine/judging'
import { checkerRule, compileRule } from '../../../stage/protocol/lab-board.ts'
import { gradeInWorker, type GradingResult } from './grade-in-worker.ts'
import type { LabCode } from '../../../ui/labs/code/messages.ts'
import { sandboxes } from '../run-place.ts'

/** A task whose code had to be stopped. It has a diagram if the infinite loop's line is known. */
interface Timeout {
  readonly task: string
  readonly status: 'timed-out'
  readonly message: string
  readonly diagram: FailureDiagram | undefined
}

/** Why a check ended without a verdict. */
interface CheckError {
  readonly message: string
  readonly diagram?: FailureDiagram | undefined
  /** For the presenter's lab board. With `compileRule`, the code doesn't load, so it can't pass any task. */
  readonly rule: string | undefined
}

/** Runs a lab's checks one task at a time. Starting a new check cancels the one in progress. */
export function useChecks(onTaskResult: (task: string, hasPassed: boolean) => void) {
  const verdicts = shallowReactive(new Map<string, Verdict | Timeout>())
  const current = ref<string>()
  const isRunning = ref(false)
  const error = shallowRef<CheckError>()
  const printed = ref('')
  const checkedCode = shallowRef<LabCode>()
  let controller = new AbortController()
  sandboxes.prepare()

  /**
   * Resolves to false if the check was canceled.
   *
   * @param outlastsTimeouts whether to go on after a task times out, as the grader does
   */
  async function check(code: LabCode, tasks: readonly string[], outlastsTimeouts = false): Promise<boolean> {
    controller.abort()
    const { signal } = (controller = new AbortController())
    if (code !== checkedCode.value) verdicts.clear()
    for (const task of tasks) verdicts.delete(task)
    printed.value = ''
    error.value = undefined
    isRunning.value = true
    checkedCode.value = code
    let remaining = tasks
    while (remaining.length > 0) {
      current.value = undefined
      const result = await gradeInWorker({ kind: 'judge', code, tasks: remaining }, signal, {
        onTaskStart: (task) => (current.value = task),
        onVerdict: addVerdict,
        onOutput: (text) => (printed.value += `${text}\n`),
      })
      if (signal.aborted) return false
      const hasTimedOut = result.kind !== 'done' && explainEarlyEnd(result)
      remaining = hasTimedOut && outlastsTimeouts ? remaining.filter((task) => !verdicts.has(task)) : []
    }
    stop()
    return true
  }

  function addVerdict(verdict: Verdict | Timeout): void {
    verdicts.set(verdict.task, verdict)
    onTaskResult(verdict.task, verdict.status === 'passed')
  }

  /** Returns true if only the current task is to blame. */
  function explainEarlyEnd(result: Exclude<GradingResult, { kind: 'done' }>): boolean {
    const task = current.value
    const { message } = result
    if (result.kind !== 'stopped') {
      const rule = result.kind === 'unloadable' ? compileRule : checkerRule
      error.value = { message, rule: task === undefined ? rule : undefined }
      return false
    }
    const diagram = result.loop && drawInfiniteLoop(result.loop)
    if (task === undefined) error.value = { message, diagram, rule: compileRule }
    else addVerdict({ task, status: 'timed-out', message, diagram })
    return task !== undefined
  }

  function stop(): void {
    controller.abort()
    isRunning.value = false
    current.value = undefined
  }
  onScopeDispose(stop)

  return { verdicts, current, isRunning, error, printed, checkedCode, check, stop }
}

export type Checks = ReturnType<typeof useChecks>

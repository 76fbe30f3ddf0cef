import type { GraderResponse } from './grader-messages.ts'
import { printable } from './printable.ts'
import type { TaskVerdict } from './report.ts'
import type { SandboxExit } from './sandbox/sandbox.ts'
import type { TimeoutKind } from './time-limits.ts'

/** Explains why the sandbox exited or was killed before a task's checks could finish. */
export interface SandboxFailure extends Pick<TaskVerdict, 'status' | 'message'> {
  readonly message: string
  /** Whether the submission is definitely the cause. */
  readonly isSubmissionFault: boolean
}

/** Matches the out-of-memory errors of V8, Node, Go, and the C++ runtime. A process that's killed prints none of them. */
export const outOfMemoryPattern = /out of memory|allocation failed|invalid size error|bad_alloc|terminate called/i

/**
 * @param timeout Which time limit expired, if any.
 * @param callLimitMs The CPU time limit per sandbox call.
 */
export function classifySandboxFailure(
  timeout: TimeoutKind | undefined,
  {
    why: violation,
    place: location = 'in the code',
    isInfiniteLoop = false,
    isHidden = false,
  }: Extract<GraderResponse, { readonly kind: 'lost' }>,
  { code, signal, stderr }: SandboxExit,
  callLimitMs: number,
): SandboxFailure {
  const timedOut = (message: string): SandboxFailure => ({
    isSubmissionFault: isInfiniteLoop,
    status: 'timed-out',
    message,
  })
  if (isInfiniteLoop) return timedOut(`infinite loop ${location}: ${violation}`)
  // The step limit didn't trigger, so the time was spent inside a single call to a built-in function.
  if (timeout === 'sandbox') return timedOut(`a call ${location} timed out twice after ${callLimitMs / 1000} s`)
  if (timeout === 'judge') return timedOut('the code produced too much data to check in time')
  const crashed = (message: string): SandboxFailure => ({ isSubmissionFault: true, status: 'crashed', message })
  if (violation !== undefined) return crashed(`the sandbox was stopped because ${violation}`)
  if (outOfMemoryPattern.test(stderr)) return crashed('the code exceeded the memory limit')
  const detail = isHidden ? 'a hidden test was running' : firstLine(stderr)
  const exitReason = signal ?? `exit code ${String(code)}`
  return {
    ...crashed(`the sandbox was killed or crashed (${exitReason}): ${detail}`),
    isSubmissionFault: false,
  }
}

function firstLine(text: string): string {
  const line = printable(text).trim().split('\n')[0] ?? ''
  return line === '' ? 'no error output' : line.slice(0, 200)
}

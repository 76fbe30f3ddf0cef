/** The time limits must distinguish slow code from code that isn't getting CPU time. */
import type { ChildProcess } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { bundleOnce } from '../../../cli/grading/bundler.ts'
import { TimeLimits, type TimeoutKind } from '../../../cli/grading/time-limits.ts'

const limitMs = 10_000

/**
 * Polls a hung sandbox or grader every 50 ms until it times out, on a machine that gives it the specified share of a
 * CPU.
 */
function pollUntilTimeout(
  turn: number,
  share: number,
  start = 0,
): { readonly timeout: TimeoutKind | undefined; readonly time: number } {
  let now = start
  const budget = { limitMs, cpuTimeMs: () => now * share }
  const limits = new TimeLimits({ sandbox: budget, judge: budget }, () => start + 300_000)
  for (; ; now += 50) {
    const timeout = limits.check(now, turn)
    if (timeout !== undefined) return { timeout, time: now - start }
  }
}

describe('a sandbox or grader thread that hangs', () => {
  test.each([
    ['sandbox', 7],
    ['judge', 8],
  ] as const)('times out once the %s has used its CPU time, regardless of wall-clock time', (timeout, turn) => {
    expect(pollUntilTimeout(turn, 1)).toEqual({ timeout, time: limitMs })
    // The first turn starts at the first poll, whatever the clock's initial value is.
    expect(pollUntilTimeout(turn % 2, 1, 1e6)).toEqual({ timeout, time: limitMs })
    const busy = pollUntilTimeout(turn, 0.1)
    expect(busy.timeout).toBe(timeout)
    expect(busy.time).toBeGreaterThan(8 * limitMs)
  })

  test('a hung sandbox or thread that gets almost no CPU time is stopped by the wall-clock deadline, not the CPU limit', () => {
    expect(pollUntilTimeout(7, 0.001)).toEqual({ timeout: 'both', time: 300_050 })
  })
})

test('never times out a series of sandbox calls that each finish within the limit', () => {
  let now = 0
  const budget = { limitMs, cpuTimeMs: () => now }
  const limits = new TimeLimits({ sandbox: budget, judge: budget }, () => Infinity)
  const result = new Set<TimeoutKind | undefined>()
  for (; now < 100 * limitMs; now += 50) result.add(limits.check(now, Math.floor(now / (limitMs - 50))))
  expect([...result]).toEqual([undefined])
})

describe('bundleOnce', () => {
  /** Bundles with a fake child process that runs `act` when it receives the request. */
  function bundle(
    act: (child: EventEmitter, fail: (error: Error | null) => void) => void,
    signal = new AbortController().signal,
  ) {
    const child = new EventEmitter()
    const send = (_request: object, done: (error: Error | null) => void): void => act(child, done)
    const bundler = Object.assign(child, { send }) as unknown as ChildProcess
    return bundleOnce(bundler, { folder: 'folder', file: 'a.ts', isForPlayer: false }, signal)
  }

  test("bundleOnce() returns the bundler process's first response, or an explanation if the process fails", async () => {
    const problem = { problem: 'a.ts:1: what?' }
    const answering = bundle((child, done) => {
      done(null)
      for (const result of [problem, { problem: 'late' }]) child.emit('message', result)
    })
    expect(await answering).toEqual(problem)
    for (const [act, processFailure] of [
      [(child: EventEmitter) => child.emit('close', 7, null), 'the process exited with code 7'],
      [(child: EventEmitter) => child.emit('close', null, 'SIGKILL'), 'the process exited with SIGKILL'],
      [(child: EventEmitter) => child.emit('error', new Error('no memory')), 'no memory'],
      [(_: EventEmitter, fail: (error: Error) => void) => fail(new Error('channel closed')), 'channel closed'],
    ] as const)
      expect(await bundle(act)).toMatchObject({ processFailure })
  })

  test("bundling gives up when it's canceled or after one minute", async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const controller = new AbortController()
    const attempts = [bundle(() => undefined, controller.signal), bundle(() => undefined, AbortSignal.abort())]
    controller.abort()
    for (const attempt of attempts) expect(await attempt).toEqual({ processFailure: 'it was canceled' })
    const silent = bundle(() => undefined)
    expect(vi.getTimerCount()).toBe(1)
    vi.advanceTimersByTime(60_000)
    expect(await silent).toMatchObject({ processFailure: 'it timed out after 60 s' })
  })
})

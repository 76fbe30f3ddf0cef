/** Who takes too long is told from who gets no processor. */
import type { ChildProcess } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { bundleOnce, type Attempt } from '../../../cli/grading/bundle-apart.ts'
import { TimeLimits, type Late } from '../../../cli/grading/time-limits.ts'

const limit = 10_000

/** Looks every 50 ms at a turn that does not end, on a machine that gives the one at work this share of a processor. */
function lateAfter(turn: number, share: number, start = 0): { readonly late: Late | undefined; readonly time: number } {
  let now = start
  const player = { limit, spent: () => now * share }
  const limits = new TimeLimits({ sandbox: player, judge: player }, () => start + 300_000)
  for (; ; now += 50) {
    const late = limits.late(now, turn)
    if (late !== undefined) return { late, time: now - start }
  }
}

describe('a turn that does not end', () => {
  test.each([
    ['sandbox', 7],
    ['judge', 8],
  ] as const)('of the %s is ended once it had its processor time, however long that takes', (late, turn) => {
    expect(lateAfter(turn, 1)).toEqual({ late, time: limit })
    // The first turn begins when it is looked at first, whatever the clock says.
    expect(lateAfter(turn % 2, 1, 1e6)).toEqual({ late, time: limit })
    const busy = lateAfter(turn, 0.1)
    expect(busy.late).toBe(late)
    expect(busy.time).toBeGreaterThan(8 * limit)
  })

  test('is nobody’s fault on a machine that gives it no time: all of it ends in the end', () => {
    expect(lateAfter(7, 0.001)).toEqual({ late: 'both', time: 300_050 })
  })
})

test('turns that end are never late, and their time does not add up', () => {
  let now = 0
  const player = { limit, spent: () => now }
  const limits = new TimeLimits({ sandbox: player, judge: player }, () => Infinity)
  const said = new Set<Late | undefined>()
  for (; now < 100 * limit; now += 50) said.add(limits.late(now, Math.floor(now / (limit - 50))))
  expect([...said]).toEqual([undefined])
})

describe('a process that bundles', () => {
  /** One that only does what the test says once it has its order. */
  function bundle(
    act: (child: EventEmitter, fail: (error: Error | null) => void) => void,
    signal = new AbortController().signal,
  ) {
    let begun = 0
    const child = new EventEmitter()
    const send = (_order: object, done: (error: Error | null) => void): void => act(child, done)
    const ready = Object.assign(child, { send, kill: () => true }) as unknown as ChildProcess
    const attempt = bundleOnce('folder', 'a.ts', { signal, isCounted: true, onBegin: () => void begun++, ready })
    return attempt.then((answer: Attempt) => [answer, begun])
  }

  test('answers, or is told to have ended, and how', async () => {
    const problem = { problem: 'a.ts:1: what?' }
    const answering = bundle((child, done) => {
      done(null)
      for (const said of ['begun', problem, { problem: 'late' }]) child.emit('message', said)
    })
    expect(await answering).toEqual([problem, 1])
    for (const [act, trouble] of [
      [(child: EventEmitter) => child.emit('exit', 7, null), 'its process ended with exit code 7'],
      [(child: EventEmitter) => child.emit('exit', null, 'SIGKILL'), 'its process ended with SIGKILL'],
      [(child: EventEmitter) => child.emit('error', new Error('no memory')), 'no memory'],
      [(_: EventEmitter, fail: (error: Error) => void) => fail(new Error('channel closed')), 'channel closed'],
    ] as const)
      expect(await bundle(act)).toEqual([{ trouble }, 0])
  })

  test('is given up when nobody wants the answer any more, or after a minute', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const controller = new AbortController()
    const attempts = [bundle(() => undefined, controller.signal), bundle(() => undefined, AbortSignal.abort())]
    controller.abort()
    for (const attempt of attempts) expect(await attempt).toEqual([{ trouble: 'it was given up' }, 0])
    const silent = bundle(() => undefined)
    expect(vi.getTimerCount()).toBe(1)
    vi.advanceTimersByTime(60_000)
    expect(await silent).toMatchObject([{ trouble: 'it took more than 60 s' }, 0])
  })
})

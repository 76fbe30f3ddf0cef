/** Tests the entry-by-entry comparison of two run logs. */
import type { Observer, Run } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { compareRuns, type RunFactory } from '../../../../cli/simulate/run/compare-runs.ts'
import { RunLog } from '../../../../cli/simulate/run/run-log.ts'
import { NondeterminismDetector } from '../../../../cli/simulate/run/detect-nondeterminism.ts'
import { restoreAfterEach } from '../../support/fakes.ts'

restoreAfterEach()

type Report = readonly [event: number, time: number, node: number, name: string]

/** Creates a fake run that emits one list of reports per slice. */
const fakeRun =
  (...slices: readonly (readonly Report[])[]): RunFactory =>
  (observe) => {
    const [log] = observe() as readonly Required<Observer>[]
    const remaining = [...slices]
    const finish = (): string => {
      for (const [event, time, node, name] of remaining.shift()!) log!.onReport(time, node, name, undefined, event)
      return remaining.length > 0 ? 'events' : 'idle'
    }
    return { finish, session: { simulation: { fingerprint: 'same' } } } as unknown as Run
  }
const baseline: Report = [5, 10, 1, 'a']

test.each<[second: readonly Report[], difference: object]>([
  [[[5, 11, 1, 'a']], { event: 5, time: 10, first: 'reports a', second: 'reports a' }],
  [[[5, 10, 2, 'a']], { node: 1 }],
  [[[6, 10, 1, 'a']], { event: 5, first: 'reports a', second: 'no further effects in event 5' }],
  [[[4, 10, 1, 'a']], { event: 4, first: 'no further effects in event 4', second: 'reports a' }],
  [[], { event: 5, first: 'reports a', second: 'the run has ended' }],
  [[baseline, [7, 10, 1, 'b']], { event: 7, first: 'the run has ended', second: 'reports b' }],
])(
  'when two run logs differ, the difference is reported at the earlier of the two mismatched entries: %j',
  (second, difference) => {
    expect(compareRuns(fakeRun([baseline]), fakeRun(second)).difference).toMatchObject(difference)
  },
)

test('the comparison continues until both runs end, and calls onSlice after every slice except the last', () => {
  const onSlice = vi.fn()
  const short = fakeRun([baseline])
  const long = fakeRun([baseline], [], [baseline])
  expect(compareRuns(short, long, { onSlice }).difference).toMatchObject({ first: 'the run has ended' })
  expect(compareRuns(long, short).difference).toMatchObject({ second: 'the run has ended' })
  expect(onSlice).toHaveBeenCalledTimes(2)
})

test('RunLog attributes an error to the current event and can serialize any value', () => {
  const log = new RunLog()
  const cycle: unknown[] = ['round']
  cycle.push(cycle)
  log.onError('early')
  log.onEvent(3, 20, 'message', 4, 0, Symbol('s'), 0)
  log.onReport(20, 4, 'a', cycle, 3)
  log.onError(new Error('late'))
  expect(log.take().map((entry) => Object.values(entry).join(' '))).toEqual([
    '0 0 -1 error throws: early',
    ...['message message from node 0 Symbol(s)', 'report reports a round,', 'error throws: late'].map(
      (text) => `3 20 4 ${text}`,
    ),
  ])
})

test('records the first call to each clock and randomness API without changing its behavior', () => {
  const watch = new NondeterminismDetector()
  let event = 0
  const uses = [
    () => new Date(5).getTime() + Date.UTC(1970, 0),
    () => Date(),
    () => crypto.randomUUID(),
    () => Math.random(),
    () => crypto.randomUUID(),
  ]
  const results = watch.during(
    () => event,
    () => uses.map((use) => (event++, use())),
  )
  expect(results).toEqual([5, expect.any(String), expect.any(String), expect.any(Number), expect.any(String)])
  expect([...watch.calls.values()].map(({ name, event: first }) => `${name} ${first}`)).toEqual([
    'Date 2',
    'crypto.randomUUID 3',
    'Math.random 4',
  ])
  expect(Object.hasOwn(crypto, 'randomUUID')).toBe(false)
  expect(Object.keys(Math)).toEqual([])
})

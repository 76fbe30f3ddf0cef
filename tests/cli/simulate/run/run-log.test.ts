/** What two runs are compared by, entry by entry. */
import type { Observer, Run } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { compareRuns, type MakeRun } from '../../../../cli/simulate/run/compare-runs.ts'
import { RunLog } from '../../../../cli/simulate/run/run-log.ts'
import { AmbientWatch } from '../../../../cli/simulate/run/watch-ambient.ts'
import { restoreAfterEach } from '../../support/fakes.ts'

restoreAfterEach()

type Report = readonly [event: number, time: number, node: number, name: string]

/** A run that reports these things, one list in each slice. */
const reporting =
  (...slices: readonly (readonly Report[])[]): MakeRun =>
  (observe) => {
    const [log] = observe() as readonly Required<Observer>[]
    const left = [...slices]
    const finish = (): string => {
      for (const [event, time, node, name] of left.shift()!) log!.onReport(time, node, name, undefined, event)
      return left.length > 0 ? 'events' : 'idle'
    }
    return { finish, session: { simulation: { fingerprint: 'same' } } } as unknown as Run
  }
const usual: Report = [5, 10, 1, 'a']

test.each<[second: readonly Report[], difference: object]>([
  [[[5, 11, 1, 'a']], { event: 5, time: 10, first: 'reports a', second: 'reports a' }],
  [[[5, 10, 2, 'a']], { node: 1 }],
  [[[6, 10, 1, 'a']], { event: 5, first: 'reports a', second: 'does nothing more in event 5' }],
  [[[4, 10, 1, 'a']], { event: 4, first: 'does nothing more in event 4', second: 'reports a' }],
  [[], { event: 5, first: 'reports a', second: 'nothing more happens' }],
  [[usual, [7, 10, 1, 'b']], { event: 7, first: 'nothing more happens', second: 'reports b' }],
])('the earlier side of a difference is named: %j', (second, difference) => {
  expect(compareRuns(reporting([usual]), reporting(second)).difference).toMatchObject(difference)
})

test('the comparison goes on until both runs are over, and tells of each slice before the last', () => {
  const onSlice = vi.fn()
  const [short, long] = [reporting([usual]), reporting([usual], [], [usual])]
  expect(compareRuns(short, long, { onSlice }).difference).toMatchObject({ first: 'nothing more happens' })
  expect(compareRuns(long, short).difference).toMatchObject({ second: 'nothing more happens' })
  expect(onSlice).toHaveBeenCalledTimes(2)
})

test('an error belongs to the last event, and any value has a text', () => {
  const log = new RunLog()
  const cycle: unknown[] = ['round']
  cycle.push(cycle)
  log.onError('early')
  log.onEvent(3, 20, 'message', 4, 0, Symbol('s'), 0)
  log.onReport(20, 4, 'a', cycle, 3)
  log.onError(new Error('late'))
  expect(log.take().map((entry) => Object.values(entry).join(' '))).toEqual([
    '0 0 -1 error breaks: early',
    ...['message message from node 0 Symbol(s)', 'report reports a round,', 'error breaks: late'].map(
      (text) => `3 20 4 ${text}`,
    ),
  ])
})

test('each clock and source of randomness is noted with its first event, and still works', () => {
  const watch = new AmbientWatch()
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

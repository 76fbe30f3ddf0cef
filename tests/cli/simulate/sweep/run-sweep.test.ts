/** Tests the output of `peerlab sweep` with fake worker threads. `commands/sweep.slow.test.ts` uses real ones. */
import { findScenario } from '@peerlab/engine'
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { Lock } from '../../../../cli/shared/batch/lock.ts'
import { SweepPlan } from '../../../../cli/simulate/sweep/plan.ts'
import { readAxes } from '../../../../cli/simulate/sweep/ranges.ts'
import { readSweep, type SweepRequest } from '../../../../cli/simulate/sweep/read-sweep.ts'
import { failedLine, finishedLine } from '../../../../cli/simulate/sweep/record.ts'
import { runSweep } from '../../../../cli/simulate/sweep/run-sweep.ts'
import { FailureTally } from '../../../../cli/simulate/sweep/failure-tally.ts'
import type { WorkerData } from '../../../../cli/simulate/sweep/worker.ts'
import { fakeThreads, cliErrorOf, restoreAfterEach, withClock } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { normalizePaths } from '../../../support/transcript.ts'

restoreAfterEach()

/** @param outcomeFor decides the outcome of each seed's run, which succeeds by default */
function setUpSweep(
  outcomeFor: (seed: number) => { error?: string; lost?: string } | 'hang' | undefined = () => undefined,
) {
  const file = join(createTempDir(), 'sweep.jsonl')
  const seeds: number[] = []
  const threads = fakeThreads<number>((run, thread) => {
    const plan = new SweepPlan((thread.workerData as WorkerData).spec)
    const name = { ...plan.run(run), parameters: { ...plan.defaults, ...plan.run(run).parameters } }
    seeds.push(name.seed)
    const outcome = outcomeFor(name.seed) ?? {}
    if (outcome === 'hang') return
    const result = { ...name, fingerprint: 'f', time: 0, events: 0, messages: 0, measures: {} } as never
    const line = outcome.error === undefined ? finishedLine(result) : failedLine(name, outcome.error)
    thread.emit('message', { run, line, ...outcome })
  })
  const sweep = async (request: Partial<SweepRequest>) => {
    const context = terminal()
    process.exitCode = undefined
    await runSweep(context, { scenario: 'hello', extraArgs: [], out: file, jobs: '1', ...request })
    const lines = (text: string): string[] => normalizePaths(text, { file }).split('\n').slice(0, -1)
    return { code: process.exitCode, out: lines(context.captured.out), err: lines(context.captured.err) }
  }
  return { sweep, file, seeds, threads }
}

test.each<[request: Partial<SweepRequest>, expected: readonly string[]]>([
  [{ seeds: '7', jobs: '4' }, ['Hello: 1 run with 1 seed (7).', 'Writing results to <file> (1 run at a time).']],
  [
    { seeds: '1..3', set: ['size=2..9', 'latency=1..9'], shard: '2/4', jobs: '3' },
    [
      'Hello: 216 runs across 72 points with 3 seeds (1..3), of which shard 2/4 has 54.',
      ...['  size: 2, 3, 4, 5, 6, 7, 8, 9', '  latency: 1, 2, 3, 4, …, 9 (9 values)'],
      'Writing results to <file> (3 runs at a time).',
    ],
  ],
])('--dry-run prints the plan and writes nothing: %j', async (request, expected) => {
  const { sweep, file } = setUpSweep()
  expect(await sweep({ ...request, dryRun: true })).toEqual({ code: undefined, out: [], err: expected })
  expect(existsSync(file)).toBe(false)
})

test('truncates the printed seed list at 40 characters', async () => {
  const { sweep } = setUpSweep()
  const list = '10,12,14,16,18,20,22,24,26,28,30,32,'
  expect((await sweep({ seeds: `${list}1000`, dryRun: true })).err[0]).toContain(`(${list}1000)`)
  expect((await sweep({ seeds: `${list}10000`, dryRun: true })).err[0]).toContain(`(${list}100…)`)
})

test('resuming a sweep runs only the missing seeds and reports what it skipped', async () => {
  const { sweep, file, seeds, threads } = setUpSweep()
  expect(await sweep({ seeds: '1' })).toEqual({
    code: undefined,
    out: ['Saved 1 run to <file>.', 'To see the results, run: npx peerlab sweep merge "<file>"'],
    err: [expect.any(String), expect.any(String)],
  })
  appendFileSync(file, '{"scenario":"hel')
  const second = await sweep({ seeds: '1..3', jobs: '8' })
  expect(second.err.slice(2)).toEqual([
    expect.stringContaining('incomplete last line of <file>'),
    'Skipping 1 run that is already in the file.',
  ])
  expect(second.out[0]).toBe('Saved 3 runs to <file> (2 new).')
  expect((await sweep({ seeds: '1..3' })).err.slice(2)).toEqual(['Skipping 3 runs that are already in the file.'])
  expect(seeds).toEqual([1, 2, 3])
  expect(threads).toHaveLength(3)
  expect(readFileSync(file, 'utf8').split('\n')).toHaveLength(4)
  expect(existsSync(`${file}.lock`)).toBe(false)
  expect(process.listenerCount('SIGINT')).toBe(0)
})

test('the shards of a sweep together run each seed exactly once', async () => {
  const { sweep, seeds, file } = setUpSweep()
  for (const number of [1, 2, 3]) await sweep({ seeds: '1..7', shard: `${number}/3`, out: `${file}${number}` })
  expect(seeds.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 5, 6, 7])
})

test("groups failed runs by error, prints at most five groups, and doesn't retry the failed runs", async () => {
  const errors = ['node 1 broke at 2.5 ms\nmore', 'node 22 broke at 10.25 ms\nmore', 'b', 'c', 'd', 'e', 'f', 'g']
  const { sweep, seeds } = setUpSweep((seed) => ({ error: errors[seed]! }))
  const five = await sweep({ seeds: '0..5' })
  expect(five.code).toBe(1)
  expect(five.err.slice(2, 6)).toEqual([
    expect.stringMatching(/^6 runs failed/),
    ...['  node 1 broke at 2.5 ms (and 1 similar)', '    npx peerlab run "peerlab:hello?seed=0"', '  b'],
  ])
  expect(five.err).toHaveLength(13)
  expect((await sweep({ seeds: '0..7' })).err.slice(-3)).toEqual(['  e', expect.any(String), '  … and 2 other errors.'])
  expect(seeds).toHaveLength(8)
})

test('keeps at most 1,000 distinct errors but counts every failure', () => {
  const failures = new FailureTally()
  for (let i = 0; i <= 1000; i++) failures.add({ scenario: 'hello', seed: i, parameters: {} }, 'x'.repeat(i))
  expect(failures.count).toBe(1001)
  expect(failures.groups.size).toBe(1000)
})

test("doesn't record a run that ran out of memory, and retries it on the next sweep", async () => {
  const { sweep, seeds } = setUpSweep((seed) => (seed === 2 ? { lost: 'no memory' } : undefined))
  const { code, out, err } = await sweep({ seeds: '1..3' })
  expect(code).toBe(3)
  expect(out[0]).toBe('Saved 2 runs to <file>.')
  expect(err.slice(2).join('\n')).toMatch(
    /^1 run couldn't complete on this machine.*\n {2}no memory\n.*seed=2"\n.*fewer --jobs/,
  )
  await sweep({ seeds: '1..3' })
  expect(seeds).toEqual([1, 2, 3, 2])
})

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
  ['SIGHUP', 129],
] as const)('%s keeps the finished runs and exits with code %i', async (signal, code) => {
  const { sweep } = setUpSweep((seed) => (seed === 3 ? (process.emit(signal), 'hang') : undefined))
  const ended = await sweep({ seeds: '1..5' })
  expect(ended.code).toEqual(code)
  expect(ended.out).toEqual([])
  expect(ended.err[2]).toBe('Interrupted. Saved 2 of 5 runs to <file>')
})

test('rejects a results file from a different sweep, and modifies nothing if interrupted while scanning the file', async () => {
  const { sweep, seeds, file } = setUpSweep()
  await sweep({ seeds: '1' })
  expect(await cliErrorOf(() => sweep({ seeds: '2' }))).toMatch(/^2 .* belongs to a different sweep/)
  const take = Lock.acquire.bind(Lock)
  vi.spyOn(Lock, 'acquire').mockImplementation((...args) => (process.emit('SIGINT'), take(...args)))
  const { code, err } = await sweep({ seeds: '1..2' })
  expect(code).toBe(130)
  expect(err[2]).toBe("Interrupted before any runs started. <file> wasn't modified.")
  expect(seeds).toEqual([1])
  expect(existsSync(`${file}.lock`)).toBe(false)
  expect(process.listenerCount('SIGINT')).toBe(0)
})

test('stops with an error when another process takes over the lock', async () => {
  const take = vi.spyOn(Lock, 'acquire')
  const { sweep } = setUpSweep(() => (take.mock.lastCall![1].onLost(), 'hang'))
  expect(await cliErrorOf(() => sweep({ seeds: '1' }))).toMatch(/^3 Another process took over/)
})

test(
  'the progress line counts runs completed by an earlier invocation, failed runs, and runs lost to a worker crash',
  withClock(async () => {
    const { sweep } = setUpSweep((seed) => {
      if (seed === 5) vi.advanceTimersByTime(10_000)
      return [{}, {}, {}, { error: 'a' }, { lost: 'b' }][seed]
    })
    await sweep({ seeds: '1' })
    expect((await sweep({ seeds: '1..5' })).err).toContain('3 of 5 runs (60%), 12 per minute, 10 s left, 2 failed.')
    expect(vi.getTimerCount()).toBe(0)
  }),
)

test("doesn't try out the parameters before a sweep if the networks are large", () => {
  const request = { scenario: 'gossip', extraArgs: [], seeds: '1', out: 'a', set: ['size=200001,4', 'degree=9'] }
  expect(readSweep(request).runs).toBe(2)
})

test('accepts signs and exponents in ranges, and rejects anything else', () => {
  const valuesOf = (text: string) => readAxes(findScenario('hello'), [`latency=${text}`])[0]!.values
  expect(['+1e1..3E+1:1e1', '.5..150e-2:.5', '1.0..2.', '5..5'].map(valuesOf)).toEqual([
    [10, 20, 30],
    [0.5, 1, 1.5],
    [1, 2],
    [5],
  ])
  for (const text of ['x1..2', '1..2x', '1..2:', '1..2:.', '1..2:e1', '..2'])
    expect(() => valuesOf(text)).toThrow(`Invalid range "${text}"`)
})

test('a sweep can be extended with more seeds and values', async () => {
  const { sweep } = setUpSweep()
  await sweep({ seeds: '1..3', set: ['size=3,4'] })
  expect((await sweep({ seeds: '1..5', set: ['size=2..4'] })).out[0]).toBe('Saved 15 runs to <file> (9 new).')
})

/** What `peerlab sweep` says and writes. Its threads are fakes: sweep-run.test.ts has real ones. */
import { findScenario } from '@peerlab/engine'
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { Lock } from '../../../../cli/shared/batch/lock.ts'
import { Plan } from '../../../../cli/simulate/sweep/plan.ts'
import { readAxes } from '../../../../cli/simulate/sweep/ranges.ts'
import { readSweep, type SweepRequest } from '../../../../cli/simulate/sweep/read-sweep.ts'
import { failedLine, finishedLine } from '../../../../cli/simulate/sweep/record.ts'
import { runSweep } from '../../../../cli/simulate/sweep/run-sweep.ts'
import { Troubles } from '../../../../cli/simulate/sweep/troubles.ts'
import type { WorkerData } from '../../../../cli/simulate/sweep/worker.ts'
import { fakeThreads, newFolder, refusalOf, restoreAfterEach, withClock } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'

restoreAfterEach()

/** @param fate what happens to the run of a seed; by default it ends well */
function sweeping(fate: (seed: number) => { error?: string; lost?: string } | 'silent' | undefined = () => undefined) {
  const file = join(newFolder(), 'sweep.jsonl')
  const seeds: number[] = []
  const threads = fakeThreads<number>((run, thread) => {
    const plan = new Plan((thread.workerData as WorkerData).spec)
    const name = { ...plan.run(run), parameters: { ...plan.defaults, ...plan.run(run).parameters } }
    seeds.push(name.seed)
    const found = fate(name.seed) ?? {}
    if (found === 'silent') return
    const result = { ...name, fingerprint: 'f', time: 0, events: 0, messages: 0, measures: {} } as never
    const line = found.error === undefined ? finishedLine(result) : failedLine(name, found.error)
    thread.emit('message', { run, line, ...found })
  })
  const sweep = async (request: Partial<SweepRequest>) => {
    const context = terminal()
    process.exitCode = undefined
    await runSweep(context, { scenario: 'hello', excess: [], out: file, jobs: '1', ...request })
    const lines = (text: string): string[] => text.replaceAll(file, 'FILE').split('\n').slice(0, -1)
    return { code: process.exitCode, out: lines(context.said.out), err: lines(context.said.err) }
  }
  return { sweep, file, seeds, threads }
}

test.each<[request: Partial<SweepRequest>, says: readonly string[]]>([
  [{ seeds: '7', jobs: '4' }, ['Hello: 1 run with 1 seed (7).', 'Results go to FILE, 1 run at a time.']],
  [
    { seeds: '1..3', set: ['size=2..9', 'latency=1..9'], shard: '2/4', jobs: '3' },
    [
      'Hello: 216 runs of 72 points with 3 seeds (1..3), of which shard 2/4 has 54.',
      ...['  size: 2, 3, 4, 5, 6, 7, 8, 9', '  latency: 1, 2, 3, 4, …, 9 (9 values)'],
      'Results go to FILE, 3 runs at a time.',
    ],
  ],
])('a dry run says what would run, and writes nothing: %j', async (request, says) => {
  const { sweep, file } = sweeping()
  expect(await sweep({ ...request, dryRun: true })).toEqual({ code: undefined, out: [], err: says })
  expect(existsSync(file)).toBe(false)
})

test('a list of seeds is cut after 40 letters', async () => {
  const { sweep } = sweeping()
  const list = '10,12,14,16,18,20,22,24,26,28,30,32,'
  expect((await sweep({ seeds: `${list}1000`, dryRun: true })).err[0]).toContain(`(${list}1000)`)
  expect((await sweep({ seeds: `${list}10000`, dryRun: true })).err[0]).toContain(`(${list}100…)`)
})

test('a second sweep only runs what is missing, and says what it found', async () => {
  const { sweep, file, seeds, threads } = sweeping()
  expect(await sweep({ seeds: '1' })).toEqual({
    code: undefined,
    out: ['1 run is in FILE.', 'See the results with: npx peerlab sweep merge FILE'],
    err: [expect.any(String), expect.any(String)],
  })
  appendFileSync(file, '{"scenario":"hel')
  const second = await sweep({ seeds: '1..3', jobs: '8' })
  expect(second.err.slice(2)).toEqual([
    expect.stringContaining('last line of FILE is incomplete'),
    '1 run of this sweep is already there.',
  ])
  expect(second.out[0]).toBe('3 runs are in FILE, 2 of them new.')
  expect((await sweep({ seeds: '1..3' })).err.slice(2)).toEqual(['3 runs of this sweep are already there.'])
  expect(seeds).toEqual([1, 2, 3])
  expect(threads).toHaveLength(3)
  expect(readFileSync(file, 'utf8').split('\n')).toHaveLength(4)
  expect(existsSync(`${file}.lock`)).toBe(false)
  expect(process.listenerCount('SIGINT')).toBe(0)
})

test('shards together run each seed once', async () => {
  const { sweep, seeds, file } = sweeping()
  for (const number of [1, 2, 3]) await sweep({ seeds: '1..7', shard: `${number}/3`, out: `${file}${number}` })
  expect(seeds.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 5, 6, 7])
})

test('failed runs are counted by kind, five kinds are named, and none is tried again', async () => {
  const errors = ['node 1 broke at 2.5 ms\nmore', 'node 22 broke at 10.25 ms\nmore', 'b', 'c', 'd', 'e', 'f', 'g']
  const { sweep, seeds } = sweeping((seed) => ({ error: errors[seed]! }))
  const five = await sweep({ seeds: '0..5' })
  expect(five.code).toBe(1)
  expect(five.err.slice(2, 6)).toEqual([
    expect.stringMatching(/^6 runs failed/),
    ...['  node 1 broke at 2.5 ms (and 1 like it)', '    npx peerlab run "peerlab:hello?seed=0"', '  b'],
  ])
  expect(five.err).toHaveLength(13)
  expect((await sweep({ seeds: '0..7' })).err.slice(-3)).toEqual([
    '  e',
    expect.any(String),
    '  … and 2 other reasons.',
  ])
  expect(seeds).toHaveLength(8)
})

test('at most 1,000 kinds of trouble are kept, and all are counted', () => {
  const troubles = new Troubles()
  for (let i = 0; i <= 1000; i++) troubles.add({ scenario: 'hello', seed: i, parameters: {} }, 'x'.repeat(i))
  expect(troubles.count).toBe(1001)
  expect(troubles.groups.size).toBe(1000)
})

test('a run that this machine could not make has no line, and is tried again', async () => {
  const { sweep, seeds } = sweeping((seed) => (seed === 2 ? { lost: 'no memory' } : undefined))
  const { code, out, err } = await sweep({ seeds: '1..3' })
  expect(code).toBe(3)
  expect(out[0]).toBe('2 runs are in FILE.')
  expect(err.slice(2).join('\n')).toMatch(
    /^1 run could not run on this machine.*\n {2}no memory\n.*seed=2"\n.*fewer --jobs/,
  )
  await sweep({ seeds: '1..3' })
  expect(seeds).toEqual([1, 2, 3, 2])
})

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
  ['SIGHUP', 129],
] as const)('%s keeps the finished runs, and ends with %i', async (signal, code) => {
  const { sweep } = sweeping((seed) => (seed === 3 ? (process.emit(signal), 'silent') : undefined))
  const ended = await sweep({ seeds: '1..5' })
  expect(ended.code).toEqual(code)
  expect(ended.out).toEqual([])
  expect(ended.err[2]).toBe('Stopped. 2 of 5 runs are in FILE')
})

test('a stop while the file is read changes nothing, and the file of a different sweep is refused', async () => {
  const { sweep, seeds, file } = sweeping()
  await sweep({ seeds: '1' })
  expect(await refusalOf(() => sweep({ seeds: '2' }))).toMatch(/^2 .* belongs to another sweep/)
  const take = Lock.take.bind(Lock)
  vi.spyOn(Lock, 'take').mockImplementation((...args) => (process.emit('SIGINT'), take(...args)))
  const { code, err } = await sweep({ seeds: '1..2' })
  expect(code).toBe(130)
  expect(err[2]).toBe('Stopped before anything ran; FILE was not changed.')
  expect(seeds).toEqual([1])
  expect(existsSync(`${file}.lock`)).toBe(false)
  expect(process.listenerCount('SIGINT')).toBe(0)
})

test('a sweep that loses its lock stops, and says so', async () => {
  const take = vi.spyOn(Lock, 'take')
  const { sweep } = sweeping(() => (take.mock.lastCall![1].onLost(), 'silent'))
  expect(await refusalOf(() => sweep({ seeds: '1' }))).toMatch(/^3 Another process has taken over/)
})

test(
  'progress counts the runs of before, and those that failed or were lost',
  withClock(async () => {
    const { sweep } = sweeping((seed) => {
      if (seed === 5) vi.advanceTimersByTime(10_000)
      return [{}, {}, {}, { error: 'a' }, { lost: 'b' }][seed]
    })
    await sweep({ seeds: '1' })
    expect((await sweep({ seeds: '1..5' })).err).toContain('3 of 5 runs (60 %), 12 per minute, 10 s left, 2 failed.')
    expect(vi.getTimerCount()).toBe(0)
  }),
)

test('values that do not work together are named before the first run, if the networks are small', async () => {
  const request = { scenario: 'gossip', excess: [], seeds: '1', out: 'a' }
  expect(await refusalOf(() => readSweep({ ...request, set: ['size=20,4', 'degree=9'] }))).toMatch(
    /^2 gossip cannot run with size=4 degree=9: /,
  )
  expect(readSweep({ ...request, set: ['size=200001,4', 'degree=9'] }).runs).toBe(2)
  expect(readSweep(request).plan.spec.maxEvents).toBe(1e9)
  expect(await refusalOf(() => readSweep({ ...request, out: '' }))).toContain('needs a file')
})

test.each([
  ['size=3', '--set size=3'],
  ['gossip', 'one scenario at a time'],
  ['more', 'sweep --help'],
])('the word %s behind the scenario gets a hint: %s', async (word, hint) => {
  expect(await refusalOf(() => readSweep({ scenario: 'hello', excess: [word] }))).toContain(hint)
})

test('ranges may have signs and exponents, and say what is wrong with them', async () => {
  const valuesOf = (text: string) => readAxes(findScenario('hello'), [`latency=${text}`])[0]!.values
  expect(['+1e1..3E+1:1e1', '.5..150e-2:.5', '1.0..2.', '5..5'].map(valuesOf)).toEqual([
    [10, 20, 30],
    [0.5, 1, 1.5],
    [1, 2],
    [5],
  ])
  for (const [text, says] of [
    ...['x1..2', '1..2x', '1..2:', '1..2:.', '1..2:e1', '..2'].map((each) => [each, 'not a range']),
    ...[
      ['1..2.5', 'needs a step'],
      ['0.5..2', 'needs a step'],
      ['1..1:0', 'has the step 0'],
      ['1..2:-1', 'has the step -1'],
    ],
    ...[
      ['3..1:-1', 'latency=1..3:1'],
      ['1..10001:9999.5', 'cannot be "10001"'],
      ['0..10000:0.001', '10,000,001 runs'],
    ],
  ])
    expect(await refusalOf(() => valuesOf(text!))).toContain(says)
})

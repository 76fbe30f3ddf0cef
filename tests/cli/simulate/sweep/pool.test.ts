/** How the runs of a sweep are given to threads, and what a thread answers. */
import { engineVersion, Run, scenarios, type Scenario } from '@peerlab/engine'
import { EventEmitter } from 'node:events'
import threads from 'node:worker_threads'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { resultOf } from '../../../../cli/simulate/run/outcome.ts'
import type { SweepSpec } from '../../../../cli/simulate/sweep/plan.ts'
import { runInPool, type PoolOptions } from '../../../../cli/simulate/sweep/pool.ts'
import type { WorkerAnswer, WorkerData } from '../../../../cli/simulate/sweep/worker.ts'
import { fakeThreads, replace, restoreAfterEach, type FakeThread } from '../../support/fakes.ts'

restoreAfterEach()

const spec: SweepSpec = {
  scenario: 'hello',
  axes: [{ name: 'size', values: [3] }],
  seeds: [{ first: 4, last: 5 }],
  maxEvents: 100,
}
const answer = (run: number, thread: FakeThread): void => void thread.emit('message', { run, line: '' })
const noMemory = Object.assign(new Error('heap'), { code: 'ERR_WORKER_OUT_OF_MEMORY' })

async function answersTo(runs: readonly number[], options: Partial<PoolOptions> = {}): Promise<WorkerAnswer[]> {
  const answers: WorkerAnswer[] = []
  const usual = { spec, jobs: 2, signal: new AbortController().signal, onSilence: () => {} }
  await runInPool({ ...usual, runs: runs.values(), onAnswer: (each) => void answers.push(each), ...options })
  return answers
}

describe('the pool', () => {
  test.each([
    [5, 2, 2],
    [2, 4, 2],
    [0, 2, 0],
  ])('makes each of %i runs once with %i jobs, in %i threads', async (length, jobs, used) => {
    const made = fakeThreads(answer)
    const runs = Array.from({ length }, (_, run) => run)
    expect((await answersTo(runs, { jobs })).map(({ run }) => run)).toEqual(runs)
    expect(made.map(({ isEnded, workerData }) => [isEnded, (workerData as WorkerData).spec])).toEqual(
      Array(used).fill([true, spec]),
    )
    for (const thread of made) expect(() => thread.emit('error', new Error('too late'))).not.toThrow()
  })

  test.each([1, 2])('goes on with a new thread after one ran out of memory, with %i jobs', async (jobs) => {
    fakeThreads<number>((run, thread) => (run % 2 === 1 ? thread.emit('error', noMemory) : answer(run, thread)))
    expect((await answersTo([0, 1, 2, 3], { jobs })).map((each) => 'lost' in each)).toEqual([false, true, false, true])
  })

  test('ends all threads when one breaks, or when an answer cannot be kept', async () => {
    const made = fakeThreads<number>((run, thread) => {
      if (run === 1) thread.emit('error', new Error('broken'))
      if (run === 2) answer(run, thread)
    })
    await expect(answersTo([0, 1])).rejects.toThrow('broken')
    const onAnswer = (): never => {
      throw new Error('full')
    }
    await expect(answersTo([0, 2, 4], { onAnswer })).rejects.toThrow('full')
    expect([made[0], made[2], made[3]].map((thread) => [thread!.isEnded, thread!.got])).toEqual([
      [true, [0]],
      [true, [0]],
      [true, [2]],
    ])
  })

  test('stops when it is told to, and starts nothing after that', async () => {
    const stop = new AbortController()
    const made = fakeThreads(() => stop.abort())
    expect(await answersTo([0], { signal: stop.signal })).toEqual([])
    expect(await answersTo([0], { signal: stop.signal })).toEqual([])
    expect(made.map(({ isEnded }) => isEnded)).toEqual([true])
  })

  test.each([true, false])('names a run without events once, if the scenario is one of your own: %s', async (isOwn) => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    vi.stubEnv('PEERLAB_PATIENCE', '1000')
    const made = fakeThreads()
    const silent: number[] = []
    const own = isOwn ? { module: '', version: '' } : undefined
    const ended = answersTo([7, 8, 9], { spec: { ...spec, own }, onSilence: (run) => void silent.push(run) })
    answer(7, made[0]!)
    answer(8, made[1]!)
    for (let i = 0; i < 5; i++) {
      ;(made[0]!.workerData as WorkerData).beats[0]!++
      vi.advanceTimersByTime(500)
    }
    vi.advanceTimersByTime(999)
    expect(silent).toEqual([])
    vi.advanceTimersByTime(1)
    expect(silent).toEqual(isOwn ? [9] : [])
    expect(vi.getTimerCount()).toBe(0)
    answer(9, made[0]!)
    await ended
  })
})

describe('a thread', () => {
  let loads = 0

  /** Loads the program of the thread here, and asks it for the second run. */
  async function ask(changes: Partial<SweepSpec> = {}, beats = new Int32Array(1)): Promise<WorkerAnswer> {
    const postMessage = vi.fn<(answer: WorkerAnswer) => void>()
    const parentPort = Object.assign(new EventEmitter(), { postMessage })
    replace(threads, { parentPort, workerData: { spec: { ...spec, ...changes }, beats } })
    await import(new URL(`../../../../cli/simulate/sweep/worker.ts?${loads++}`, import.meta.url).href)
    parentPort.emit('message', 1)
    return postMessage.mock.lastCall![0]
  }
  const lineOf = (found: WorkerAnswer): unknown => JSON.parse((found as { readonly line: string }).line)

  test('answers with the line of the run', async () => {
    const run = new Run({ scenario: 'hello', seed: 5, parameters: { size: 3 } })
    run.finish()
    const found = await ask()
    expect(found).toMatchObject({ run: 1, error: undefined })
    expect(lineOf(found)).toEqual({ ...resultOf(run), version: engineVersion })
  })

  test('loads a scenario of your own, counts its events, and writes its version', async () => {
    const known = scenarios.length
    onTestFinished(() => void (scenarios as Scenario[]).splice(known))
    const code = `import { findScenario } from '${import.meta.resolve('@peerlab/engine')}'; export default { ...findScenario('hello'), id: 'mine' }`
    const beats = new Int32Array(1)
    const found = await ask(
      { scenario: 'mine', own: { module: `data:text/javascript,${encodeURIComponent(code)}`, version: '1+a' } },
      beats,
    )
    expect(lineOf(found)).toMatchObject({ scenario: 'mine', version: '1+a', events: beats[0] })
  })

  test('writes down a run that does not end, with all of its parameters', async () => {
    const error = 'it has not ended after 2 events'
    const found = await ask({ maxEvents: 2 })
    expect(found).toMatchObject({ run: 1, error })
    expect(lineOf(found)).toEqual({
      scenario: 'hello',
      seed: 5,
      parameters: { size: 3, latency: 50 },
      version: engineVersion,
      error,
    })
  })

  test.each([
    [new RangeError('Array buffer allocation failed'), 'lost'],
    [new RangeError('size is too large'), 'error'],
    [new Error('allocation failed'), 'error'],
  ])('blames the machine only for a lack of memory: %s', async (error, field) => {
    vi.spyOn(Run.prototype, 'finish').mockImplementation(() => {
      throw error
    })
    expect(await ask()).toMatchObject({ run: 1, [field]: error.message })
  })
})

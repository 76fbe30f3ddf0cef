/** Tests how the pool distributes runs to worker threads, and how a worker responds. */
import { engineVersion, Run, scenarios, type Scenario } from '@peerlab/engine'
import { EventEmitter } from 'node:events'
import threads from 'node:worker_threads'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { resultOf } from '../../../../cli/simulate/run/run-result.ts'
import type { SweepSpec } from '../../../../cli/simulate/sweep/plan.ts'
import { runInPool, type PoolOptions } from '../../../../cli/simulate/sweep/pool.ts'
import type { WorkerResult, WorkerData } from '../../../../cli/simulate/sweep/worker.ts'
import { fakeThreads, replace, restoreAfterEach, type FakeThread } from '../../support/fakes.ts'

restoreAfterEach()

const spec: SweepSpec = {
  scenario: 'hello',
  axes: [{ name: 'size', values: [3] }],
  seeds: [{ first: 4, last: 5 }],
  maxEvents: 100,
}
const respond = (run: number, thread: FakeThread): void => void thread.emit('message', { run, line: '' })
const outOfMemory = Object.assign(new Error('heap'), { code: 'ERR_WORKER_OUT_OF_MEMORY' })

async function runPool(runs: readonly number[], options: Partial<PoolOptions> = {}): Promise<WorkerResult[]> {
  const results: WorkerResult[] = []
  const defaults = { spec, jobs: 2, signal: new AbortController().signal }
  await runInPool({ ...defaults, runs: runs.values(), onResult: (result) => void results.push(result), ...options })
  return results
}

describe('runInPool', () => {
  test.each([
    [5, 2, 2],
    [2, 4, 2],
    [0, 2, 0],
  ])('executes each of %i runs once with %i jobs, using %i threads', async (length, jobs, used) => {
    const workers = fakeThreads(respond)
    const runs = Array.from({ length }, (_, run) => run)
    expect((await runPool(runs, { jobs })).map(({ run }) => run)).toEqual(runs)
    expect(workers.map(({ isEnded, workerData }) => [isEnded, (workerData as WorkerData).spec])).toEqual(
      Array(used).fill([true, spec]),
    )
    for (const thread of workers) expect(() => thread.emit('error', new Error('too late'))).not.toThrow()
  })

  test.each([1, 2])('replaces a thread that runs out of memory, with %i jobs', async (jobs) => {
    fakeThreads<number>((run, thread) => (run % 2 === 1 ? thread.emit('error', outOfMemory) : respond(run, thread)))
    expect((await runPool([0, 1, 2, 3], { jobs })).map((result) => 'lost' in result)).toEqual([
      false,
      true,
      false,
      true,
    ])
  })

  test('terminates every thread when a worker or the result callback throws', async () => {
    const workers = fakeThreads<number>((run, thread) => {
      if (run === 1) thread.emit('error', new Error('broken'))
      if (run === 2) respond(run, thread)
    })
    await expect(runPool([0, 1])).rejects.toThrow('broken')
    const onResult = (): never => {
      throw new Error('full')
    }
    await expect(runPool([0, 2, 4], { onResult })).rejects.toThrow('full')
    expect([workers[0], workers[2], workers[3]].map((thread) => [thread!.isEnded, thread!.received])).toEqual([
      [true, [0]],
      [true, [0]],
      [true, [2]],
    ])
  })

  test('stops when aborted and starts no further threads', async () => {
    const stop = new AbortController()
    const workers = fakeThreads(() => stop.abort())
    expect(await runPool([0], { signal: stop.signal })).toEqual([])
    expect(await runPool([0], { signal: stop.signal })).toEqual([])
    expect(workers.map(({ isEnded }) => isEnded)).toEqual([true])
  })
})

describe('the sweep worker', () => {
  let loads = 0

  /** Loads the worker module on this thread and requests the second run. */
  async function requestRun(changes: Partial<SweepSpec> = {}): Promise<WorkerResult> {
    const postMessage = vi.fn<(respond: WorkerResult) => void>()
    const parentPort = Object.assign(new EventEmitter(), { postMessage })
    replace(threads, { parentPort, workerData: { spec: { ...spec, ...changes } } })
    await import(new URL(`../../../../cli/simulate/sweep/worker.ts?${loads++}`, import.meta.url).href)
    parentPort.emit('message', 1)
    return postMessage.mock.lastCall![0]
  }
  const lineOf = (response: WorkerResult): unknown => JSON.parse((response as { readonly line: string }).line)

  test("responds with the run's record", async () => {
    const run = new Run({ scenario: 'hello', seed: 5, parameters: { size: 3 } })
    run.finish()
    const response = await requestRun()
    expect(response).toMatchObject({ run: 1, error: undefined })
    expect(lineOf(response)).toEqual({ ...resultOf(run), version: engineVersion })
  })

  test('loads a custom scenario and records its version', async () => {
    const builtInCount = scenarios.length
    onTestFinished(() => void (scenarios as Scenario[]).splice(builtInCount))
    const code = `import { findScenario } from "${import.meta.resolve('@peerlab/engine')}"; export default { ...findScenario('hello'), id: 'mine' }`
    const response = await requestRun({
      scenario: 'mine',
      customScenario: { module: `data:text/javascript,${encodeURIComponent(code)}`, version: '1+a' },
    })
    expect(lineOf(response)).toMatchObject({ scenario: 'mine', version: '1+a' })
  })

  test('records a run that exceeds the event limit as failed, with all of its parameters', async () => {
    const error = 'it has not ended after 2 events'
    const response = await requestRun({ maxEvents: 2 })
    expect(response).toMatchObject({ run: 1, error })
    expect(lineOf(response)).toEqual({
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
  ])('an allocation failure is blamed on the machine, and any other error on the run: %s', async (error, field) => {
    vi.spyOn(Run.prototype, 'finish').mockImplementation(() => {
      throw error
    })
    expect(await requestRun()).toMatchObject({ run: 1, [field]: error.message })
  })
})

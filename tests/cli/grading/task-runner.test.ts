import { rmSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { buildDirOf } from '../../../cli/shared/build-cache.ts'
import { Grader } from '../../../cli/grading/grader.ts'
import { TaskRunner, type RequestResult, type TimeBudget } from '../../../cli/grading/task-runner.ts'
import { programSources } from '../../../cli/grading/programs/programs.ts'
import type { LabScript } from '../../../compiler/labs/lab-script.ts'
import { gossip } from '../support/class.ts'
import { onFakeMachine, programs, type Machine } from '../support/fake-machine.ts'

const budget: TimeBudget = { cpuMsPerCall: 10_000, deadline: () => Infinity }
const deliver = { kind: 'judge', task: 'deliver' } as const

function load(runner: TaskRunner, { code }: Machine): Promise<RequestResult> {
  return runner.loadSubmission(programs, { code } as LabScript, { lab: gossip.id, key: undefined }, budget)
}

test('a task runner uses a new sandbox for each submission, and keeps its thread until the runner is closed', () =>
  onFakeMachine(async (machine) => {
    const runner = new TaskRunner({ transport: 'bridge' })
    runner.kill()
    expect(runner.hasSubmission).toBe(false)
    expect(await runner.disposeSandbox()).toBeUndefined()
    runner.warmUp(programs)
    await load(runner, machine)
    await load(runner, machine)
    expect(runner.hasSubmission).toBe(true)
    expect(machine.started).toEqual(['thread', 'sandbox', 'sandbox'])
    expect(machine.alive()).toEqual(['sandbox', 'thread'])
    expect(await runner.disposeSandbox()).toMatchObject({ signal: 'SIGKILL' })
    expect(runner.hasSubmission).toBe(false)
    expect(machine.alive()).toEqual(['thread'])
    await load(runner, machine)
    await runner.close()
    expect(runner.hasSubmission).toBe(false)
    expect(machine.alive()).toEqual([])
  }))

test('reports the call count and console output separately for each request', () =>
  onFakeMachine(async (machine) => {
    const runner = new TaskRunner({ transport: 'bridge' })
    await load(runner, machine)
    const printed: string[] = []
    for (machine.sandboxCallsPerTask of [3, 5]) {
      const result = await runner.send(deliver, budget, (text) => printed.push(text))
      expect(result).toMatchObject({
        response: { kind: 'verdict' },
        timeout: undefined,
        sandboxCallCount: machine.sandboxCallsPerTask,
      })
    }
    expect(printed).toEqual(['deliver\n', 'deliver\n'])
    await runner.close()
  }))

test.each([
  ['the sandbox after its CPU limit', 'hangs', 1, Infinity, 'sandbox', 10],
  ['the grader thread after one minute', 'judge hangs', 1, Infinity, 'judge', 60],
  ['the grader thread after one minute per thread', 'judge hangs', 2, Infinity, 'judge', 120],
  ['both at the overall deadline', 'hangs', 1, 4500, 'both', 5],
] as const)('the task runner times out and stops %s', (_, reaction, count, total, timeout, seconds) =>
  onFakeMachine(async (machine) => {
    const runners = Array.from({ length: count }, () => new TaskRunner({ transport: 'bridge' }))
    for (const runner of runners) await load(runner, machine)
    machine.plan = { deliver: [reaction] }
    const startedAt = performance.now()
    const result = await runners[0]!.send(deliver, { ...budget, deadline: () => startedAt + total })
    expect(result).toMatchObject({ response: { kind: 'lost' }, timeout })
    expect([seconds, seconds + 1]).toContain((performance.now() - startedAt) / 1000)
    for (const runner of runners.slice(1)) await runner.close()
    expect(machine.alive()).toEqual(timeout === 'sandbox' ? ['thread'] : [])
    await runners[0]!.close()
  }),
)

test('measures the reference solution without a sandbox, and replaces a grader thread that fails', () =>
  onFakeMachine(async (machine) => {
    const runner = new TaskRunner({ transport: 'bridge' })
    const measure = () => runner.measureReference(programs, gossip.id, ['cost'])
    machine.plan = { measure: ['dies', new Error('no memory')] }
    await expect(measure()).rejects.toThrow("couldn't grade the reference solution for 03-gossip")
    await expect(measure()).rejects.toThrow('no memory')
    expect(await measure()).toEqual({ measured: [], hasFuzzer: true })
    expect(machine.started).toEqual(['thread', 'thread'])
    await runner.close()
  }))

test('measures the reference solution on all tasks once and caches the result', () =>
  onFakeMachine(async (machine) => {
    const id = `lab-of-test-${process.pid}`
    const sources = [...programSources(), `solutions/${id}`]
    const cacheDir = buildDirOf({ name: `reference-${id}`, sources, byTime: true })
    onTestFinished(() => rmSync(cacheDir, { recursive: true, force: true }))
    const contractOf = programs.contractOf
    onTestFinished(() => void Object.assign(programs, { contractOf }))
    Object.assign(programs, { contractOf: async () => 'contract.js' })
    const grader = new Grader()
    const references = [await grader.reference({ ...gossip, id }), await grader.reference({ ...gossip, id })]
    await grader.close()
    expect(references).toEqual([0, 1].map(() => ({ measured: [], hasFuzzer: true })))
    const tasks = gossip.tasks.map((task) => task.id)
    expect(machine.requests).toEqual([{ kind: 'measure', lab: id, contract: 'contract.js', tasks }])
  }))

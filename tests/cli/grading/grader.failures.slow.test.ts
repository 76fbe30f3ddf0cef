/**
 * When a process or thread fails, the grader must find the cause. Only a failure caused by the submission may affect
 * the grade.
 */
import { availableParallelism } from 'node:os'
import { describe, expect, test, vi } from 'vitest'
import { Grader, type GraderOptions, type Submission } from '../../../cli/grading/grader.ts'
import type { LabReport } from '../../../cli/grading/report.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { gossip, writeFiles } from '../support/class.ts'
import { onFakeMachine, question, type Machine } from '../support/fake-machine.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const folder = foldersOf(gossip.id).solution
const tasks = ['deliver', 'spread']
const violation = { kind: 'lost', why: 'it said too much', place: undefined } as const
const unloadable = { kind: 'unloadable', message: 'no class' } as const
const outOfMemory = 'runs out of memory'
const threadError = new Error('the contract threw')

async function grade(
  machine: Machine,
  overrides: Partial<Submission> = {},
  options: GraderOptions = {},
): Promise<LabReport> {
  const grader = new Grader({ transport: 'bridge', concurrency: 1, ...options })
  try {
    return await grader.grade(gossip, { folder, tasks, ...overrides })
  } finally {
    const leaked = machine.alive().filter((kind) => kind === 'sandbox')
    await grader.close()
    expect(leaked).toEqual([])
    expect(machine.alive()).toEqual([])
    expect(vi.getTimerCount()).toBe(0)
  }
}

const statusesOf = (report: LabReport): string =>
  report.tasks
    .slice(0, tasks.length)
    .map(({ status }) => status)
    .join(' ')
const requestLog = ({ log }: Machine): string => log.filter((name) => !name.startsWith('bundle')).join(', ')

type FailureCase = [what: string, plan: Machine['plan'], result: string, requests: string]

test.each<FailureCase>([
  ['nothing fails', {}, 'passed passed', 'load, deliver, spread'],
  [
    'a sandbox crashes once',
    { deliver: ['dies'] },
    'passed passed',
    'load, deliver, load empty, load, deliver, spread',
  ],
  ['a call hangs once', { spread: ['hangs'] }, 'passed passed', 'load, deliver, spread, load empty, load, spread'],
  [
    'the code runs out of memory twice in one task',
    { deliver: [outOfMemory, outOfMemory] },
    'crashed passed',
    'load, deliver, load empty, load, deliver, load, spread',
  ],
  ['the code violates the sandbox protocol', { deliver: [violation] }, 'crashed passed', 'load, deliver, load, spread'],
  ['the file fails to load', { load: [unloadable] }, 'crashed crashed', 'load'],
  [
    'a sandbox crashes once while loading',
    { load: ['dies'] },
    'passed passed',
    'load, load empty, load, deliver, spread',
  ],
  [
    'a sandbox lacks the memory to start once',
    { load: [outOfMemory] },
    'passed passed',
    'load, load empty, load, deliver, spread',
  ],
  [
    'the file fails to reload',
    { deliver: [violation], load: ['works', unloadable] },
    'crashed crashed',
    'load, deliver, load',
  ],
  ['the thread fails once', { deliver: [threadError] }, 'passed passed', 'load, deliver, load, deliver, spread'],
  ['the file fails to bundle', { 'bundle gossip.ts': [{ problem: 'a typo' }] }, 'crashed crashed', ''],
])('produces a grade if %s', (_, plan, result, requests) =>
  onFakeMachine(async (machine) => {
    machine.plan = plan
    expect(statusesOf(await grade(machine))).toEqual(result)
    expect(requestLog(machine)).toEqual(requests)
  }),
)

const twice = (requests: string): string => `${requests}, ${requests}`

test.each<FailureCase>([
  ['the thread fails twice', { deliver: [threadError, threadError] }, 'the contract threw', twice('load, deliver')],
  [
    'a sandbox is killed twice in one task',
    { deliver: ['dies', 'dies'] },
    'killed',
    'load, deliver, load empty, load, deliver',
  ],
  ['a sandbox is killed twice while loading', { load: ['dies', 'dies'] }, 'killed', 'load, load empty, load'],
  [
    'even an empty file runs out of memory',
    { load: [outOfMemory, outOfMemory], 'load empty': [outOfMemory, outOfMemory] },
    'memory',
    twice('load, load empty'),
  ],
  [
    'an empty file also crashes the sandbox',
    { deliver: ['dies', 'dies'], 'load empty': ['dies', 'dies'] },
    'crashed (SIGKILL): no error output',
    twice('load, deliver, load empty'),
  ],
  [
    'an empty file fails to load',
    { deliver: ['dies', 'dies'], 'load empty': [unloadable, unloadable] },
    'unexpected "unloadable" response from the grader thread for an empty file',
    twice('load, deliver, load empty'),
  ],
  [
    "the response doesn't match the request",
    { deliver: [{ kind: 'loaded' }, { kind: 'loaded' }] },
    'unexpected "loaded" response from the grader thread during deliver',
    twice('load, deliver'),
  ],
  [
    'a call hangs twice',
    { deliver: ['hangs', 'hangs'] },
    'a call in the code timed out twice after 10 s',
    'load, deliver, load empty, load, deliver',
  ],
  [
    'the grader thread hangs twice',
    { deliver: ['judge hangs', 'judge hangs'] },
    'the code produced too much data to check in time',
    'load, deliver, load empty, load, deliver',
  ],
])('grading throws an error instead of assigning a grade if %s', (_, plan, reason, requests) =>
  onFakeMachine(async (machine) => {
    machine.plan = plan
    await expect(grade(machine)).rejects.toThrow(reason)
    expect(requestLog(machine)).toBe(requests)
  }),
)

test.each([
  [0, {}, 5],
  [1200, { totalTimeout: 60_000 }, 3],
  [100_000, { totalTimeout: 60_000 }, 51],
])(
  'with %i sandbox calls per task, the grading deadline is extended by 50 ms per call, up to 50 minutes in total',
  (callCount, overrides, minutes) =>
    onFakeMachine(async (machine) => {
      Object.assign(machine, { plan: { spread: ['hangs'] }, cpuShare: 0, sandboxCallsPerTask: callCount })
      await expect(grade(machine, overrides)).rejects.toThrow(`grading took more than ${minutes} minutes`)
      expect(requestLog(machine)).toBe('load, deliver, spread')
    }),
)

test('in watch mode, reports a hung call as a timeout and skips the later tasks', () =>
  onFakeMachine(async (machine) => {
    machine.plan = { deliver: ['hangs', 'hangs'] }
    const report = await grade(machine, { stopOnSandboxLoss: true, timeout: 2000 })
    expect(statusesOf(report)).toBe('timed-out missing')
    expect(report.tasks[0]!.message).toContain('after 2 s')
    expect(report.seconds).toBeGreaterThanOrEqual(4)
    expect(report.seconds).toBeLessThanOrEqual(6)
  }))

test("in watch mode, a sandbox that's killed twice doesn't fail the task", () =>
  onFakeMachine(async (machine) => {
    machine.plan = { deliver: ['dies', 'dies'] }
    await expect(grade(machine, { stopOnSandboxLoss: true })).rejects.toThrow('killed')
  }))

test.each(['bundle gossip.ts', 'load', 'load empty', 'deliver', 'question'])(
  'stops immediately without failing a task when canceled during "%s"',
  (request) =>
    onFakeMachine(async (machine) => {
      const controller = new AbortController()
      const cancels = () => (queueMicrotask(() => controller.abort()), 'waits' as const)
      machine.plan = { deliver: request === 'load empty' ? ['dies'] : [], [request]: [cancels] }
      const report = await grade(machine, { signal: controller.signal, questions: true })
      expect(statusesOf(report)).toBe(request === 'question' ? 'passed passed' : 'missing missing')
      expect(machine.log.at(-1)).toEqual(request)
      expect(report.questions).toEqual([])
    }),
)

test('sends no requests if grading is canceled before it starts', () =>
  onFakeMachine(async (machine) => {
    expect(statusesOf(await grade(machine, { signal: AbortSignal.abort() }))).toBe('missing missing')
    expect(machine.log).toEqual([])
  }))

describe('questions', () => {
  test.each<[what: string, plan: Machine['plan'], count: number, requests: string]>([
    ['are generated after all tasks', {}, 1, 'question'],
    ['are retried if the sandbox crashes once', { question: ['dies'] }, 1, 'question, load empty, load, question'],
    ['are omitted if the code violates the sandbox protocol', { question: [violation] }, 0, 'question'],
    ['use a new sandbox if the last task lost its own', { spread: [violation] }, 1, 'load, question'],
    ['are omitted if the file fails to reload', { spread: [violation], load: ['works', unloadable] }, 0, 'load'],
  ])('%s', (_, plan, count, requests) =>
    onFakeMachine(async (machine) => {
      machine.plan = plan
      const { questions } = await grade(machine, { questions: true })
      expect(questions).toEqual([question].slice(0, count))
      expect(requestLog(machine)).toBe(`load, deliver, spread, ${requests}`)
    }),
  )

  test('questions about a submission are generated from a seed of four to six digits that depends only on the submitted code', () =>
    onFakeMachine(async (machine) => {
      for (const code of 'abca') {
        machine.code = code
        await grade(machine, { tasks: [], questions: true })
      }
      const seeds = machine.requests.flatMap((request) => ('seed' in request ? request.seed : []))
      expect(seeds.map((seed) => seeds.indexOf(seed))).toEqual([0, 1, 2, 0])
      for (const seed of seeds) expect(String(seed)).toMatch(/^\d{4,6}$/)
    }))
})

test("the grader passes the hidden-test key to its worker thread, but the report contains only the key's ID", () =>
  onFakeMachine(async (machine) => {
    const key = { bytes: Uint8Array.of(7), id: '01234567' }
    const open = await grade(machine)
    const hidden = await grade(machine, {}, { key })
    const grader = expect.any(String) as string
    expect(open.terms).toEqual({ grader, seeds: 'public' })
    expect(hidden.terms).toEqual({ grader, seeds: 'public and hidden', key: key.id })
    expect(machine.requests.filter((request) => 'key' in request)).toMatchObject([
      { lab: gossip.id, key: undefined },
      { lab: gossip.id, key: key.bytes },
    ])
    expect(open.output).toBe('load\ndeliver\nspread\n')
    expect(open).not.toHaveProperty('questions')
  }))

test('the grader adds a hint only if a semicolon is missing', () =>
  onFakeMachine(async (machine) => {
    const dir = createTempDir()
    expect(statusesOf(await grade(machine, { folder: dir }))).toBe('missing missing')
    expect(machine.started).toEqual([])
    const message = 'TypeError: b is not a function, at gossip.ts:1'
    const thrown = { message: 'b is not a function', file: 'gossip.ts', line: 1 }
    const details = { errorName: 'TypeError', thrown, explanation: { happened: message } }
    const throws = { kind: 'verdict', verdict: { task: 'deliver', status: 'crashed', message, details } } as const
    machine.plan = { deliver: [throws, throws] }
    writeFiles(dir, { 'gossip.ts': 'a = b\n(c).d()' })
    expect((await grade(machine, { folder: dir })).tasks[0]!.message).toContain('add a semicolon')
    writeFiles(dir, { 'gossip.ts': 'b()' })
    expect((await grade(machine, { folder: dir })).tasks[0]!.message).toBe(message)
  }))

describe('parallel task runners', () => {
  const threadsOf = ({ started }: Machine): number => started.splice(0).filter((kind) => kind === 'thread').length

  test('there are two task runners by default, and never more runners than tasks', () =>
    onFakeMachine(async (machine) => {
      expect(statusesOf(await grade(machine, {}, { concurrency: 3 }))).toBe('passed passed')
      expect(threadsOf(machine)).toBe(2)
      const grader = new Grader({ transport: 'bridge' })
      expect((await grader.grade(gossip, { folder })).score).toBe(100)
      await grader.close()
      expect(threadsOf(machine)).toBe(Math.min(2, availableParallelism()))
    }))

  test("all task runners stop when one runner's thread fails", () =>
    onFakeMachine(async (machine) => {
      machine.plan = { deliver: ['waits', 'waits'], spread: [threadError, threadError] }
      await expect(grade(machine, {}, { concurrency: 2 })).rejects.toBe(threadError)
    }))
})

test('the grader uses processes that were started in advance, but never reuses a sandbox for a second submission', () =>
  onFakeMachine(async (machine) => {
    const grader = new Grader({ transport: 'bridge', concurrency: 1 })
    await Promise.all([grader.warmUp(), grader.warmUp()])
    expect(machine.started.splice(0).sort()).toEqual(['bundler', 'sandbox', 'thread'])
    const controller = new AbortController()
    await grader.grade(gossip, { folder, tasks, signal: controller.signal })
    expect(machine.started).toEqual([])
    expect(machine.alive()).toEqual(['bundler', 'thread'])
    await grader.warmUp()
    controller.abort() // This only applies to the first submission, which has already finished.
    expect(machine.alive()).toEqual(['bundler', 'sandbox', 'thread'])
    await grader.close()
    expect(machine.alive()).toEqual([])
  }))

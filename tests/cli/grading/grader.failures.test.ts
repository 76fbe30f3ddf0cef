/** When a process or a thread fails, the grader finds out whose fault it is. Only a fault of the code is a mark. */
import { mkdtempSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { Grader, type GraderOptions, type Submission } from '../../../cli/grading/grader.ts'
import type { LabReport } from '../../../cli/grading/report.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { gossip, writeFiles } from '../support/class.ts'
import { onFakeMachine, question, type Machine } from '../support/fake-machine.ts'

const folder = foldersOf(gossip.id).solution
const tasks = ['deliver', 'spread']
const abuses = { kind: 'lost', why: 'it said too much', place: undefined } as const
const unloadable = { kind: 'unloadable', message: 'no class' } as const
const broken = new Error('the contract threw')

async function grade(machine: Machine, how: Partial<Submission> = {}, options: GraderOptions = {}): Promise<LabReport> {
  const grader = new Grader({ by: 'bridge', lanes: 1, ...options })
  try {
    return await grader.grade(gossip, { folder, tasks, ...how })
  } finally {
    const left = machine.alive().filter((kind) => kind === 'sandbox')
    await grader.close()
    expect(left).toEqual([])
    expect(machine.alive()).toEqual([])
    expect(vi.getTimerCount()).toBe(0)
  }
}

const statusesOf = (report: LabReport): string =>
  report.tasks
    .slice(0, tasks.length)
    .map(({ status }) => status)
    .join(' ')
const ordersOf = ({ log }: Machine): string => log.filter((name) => !name.startsWith('bundle')).join(', ')

type Story = [what: string, plan: Machine['plan'], result: string, orders: string]

test.each<Story>([
  ['nothing fails', {}, 'passed passed', 'load, deliver, spread'],
  ['a sandbox dies once', { deliver: ['dies'] }, 'passed passed', 'load, deliver, load empty, load, deliver, spread'],
  ['a call hangs once', { spread: ['hangs'] }, 'passed passed', 'load, deliver, spread, load empty, load, spread'],
  [
    'a sandbox dies twice in one task',
    { deliver: ['dies', 'dies'] },
    'crashed passed',
    'load, deliver, load empty, load, deliver, load, spread',
  ],
  ['the code clearly breaks a rule', { deliver: [abuses] }, 'crashed passed', 'load, deliver, load, spread'],
  ['the file cannot be loaded', { load: [unloadable] }, 'crashed crashed', 'load'],
  ['a sandbox dies once while loading', { load: ['dies'] }, 'passed passed', 'load, load empty, load, deliver, spread'],
  ['a sandbox dies twice while loading', { load: ['dies', 'dies'] }, 'crashed crashed', 'load, load empty, load'],
  [
    'the file cannot be loaded again',
    { deliver: [abuses], load: ['works', unloadable] },
    'crashed crashed',
    'load, deliver, load',
  ],
  ['the thread fails once', { deliver: [broken] }, 'passed passed', 'load, deliver, load, deliver, spread'],
  ['the file cannot be bundled', { 'bundle gossip.ts': [{ problem: 'a typo' }] }, 'crashed crashed', ''],
])('there is a mark if %s', (_, plan, result, orders) =>
  onFakeMachine(async (machine) => {
    machine.plan = plan
    expect(statusesOf(await grade(machine))).toEqual(result)
    expect(ordersOf(machine)).toEqual(orders)
  }),
)

const twice = (orders: string): string => `${orders}, ${orders}`

test.each<Story>([
  ['the thread fails twice', { deliver: [broken, broken] }, 'the contract threw', twice('load, deliver')],
  [
    'an empty file also ends the sandbox',
    { deliver: ['dies', 'dies'], 'load empty': ['dies', 'dies'] },
    'crashed (SIGKILL): it said nothing',
    twice('load, deliver, load empty'),
  ],
  [
    'an empty file cannot be loaded',
    { deliver: ['dies', 'dies'], 'load empty': [unloadable, unloadable] },
    'answered unloadable to an empty file',
    twice('load, deliver, load empty'),
  ],
  [
    'the answer does not fit the order',
    { deliver: [{ kind: 'loaded' }, { kind: 'loaded' }] },
    'answered loaded to deliver',
    twice('load, deliver'),
  ],
  [
    'a call hangs twice',
    { deliver: ['hangs', 'hangs'] },
    'a call in it did not end within 10 s, twice',
    'load, deliver, load empty, load, deliver',
  ],
  [
    'the judge hangs twice',
    { deliver: ['judge hangs', 'judge hangs'] },
    'it sends too much to check',
    'load, deliver, load empty, load, deliver',
  ],
])('there is no mark if %s', (_, plan, reason, orders) =>
  onFakeMachine(async (machine) => {
    machine.plan = plan
    await expect(grade(machine)).rejects.toThrow(reason)
    expect(ordersOf(machine)).toBe(orders)
  }),
)

test.each([
  [0, {}, 5],
  [1200, { totalTimeout: 60_000 }, 3],
  [100_000, { totalTimeout: 60_000 }, 51],
])('on a busy machine, each of %i answers per task adds 50 ms, up to 50 minutes', (answers, how, minutes) =>
  onFakeMachine(async (machine) => {
    Object.assign(machine, { plan: { spread: ['hangs'] }, share: 0, answers })
    await expect(grade(machine, how)).rejects.toThrow(`it took more than ${minutes} minutes`)
    expect(ordersOf(machine)).toBe('load, deliver, spread')
  }),
)

test('a student who watches gets a verdict for a call that hangs, and does not wait for later tasks', () =>
  onFakeMachine(async (machine) => {
    machine.plan = { deliver: ['hangs', 'hangs'] }
    const report = await grade(machine, { endsWithLoss: true, timeout: 2000 })
    expect(statusesOf(report)).toBe('timed-out missing')
    expect(report.tasks[0]!.message).toContain('within 2 s')
    expect(report.seconds).toBeGreaterThanOrEqual(4)
    expect(report.seconds).toBeLessThanOrEqual(6)
  }))

test.each(['bundle gossip.ts', 'load', 'load empty', 'deliver', 'question'])(
  'a grading that is canceled during "%s" ends at once, and blames nobody',
  (order) =>
    onFakeMachine(async (machine) => {
      const controller = new AbortController()
      const cancels = () => (queueMicrotask(() => controller.abort()), 'waits' as const)
      machine.plan = { deliver: order === 'load empty' ? ['dies'] : [], [order]: [cancels] }
      const report = await grade(machine, { signal: controller.signal, questions: true })
      expect(statusesOf(report)).toBe(order === 'question' ? 'passed passed' : 'missing missing')
      expect(machine.log.at(-1)).toEqual(order)
      expect(report.questions).toEqual([])
    }),
)

test('a grading that was canceled before it began gives no order', () =>
  onFakeMachine(async (machine) => {
    expect(statusesOf(await grade(machine, { signal: AbortSignal.abort() }))).toBe('missing missing')
    expect(machine.log).toEqual([])
  }))

describe('questions', () => {
  test.each<[what: string, plan: Machine['plan'], count: number, orders: string]>([
    ['come after all tasks', {}, 1, 'question'],
    ['are asked again if the sandbox dies once', { question: ['dies'] }, 1, 'question, load empty, load, question'],
    ['are left out if the code breaks a rule', { question: [abuses] }, 0, 'question'],
    ['need a new sandbox if the last task lost one', { spread: [abuses] }, 1, 'load, question'],
    ['are left out if the file does not load again', { spread: [abuses], load: ['works', unloadable] }, 0, 'load'],
  ])('%s', (_, plan, count, orders) =>
    onFakeMachine(async (machine) => {
      machine.plan = plan
      const { questions } = await grade(machine, { questions: true })
      expect(questions).toEqual([question].slice(0, count))
      expect(ordersOf(machine)).toBe(`load, deliver, spread, ${orders}`)
    }),
  )

  test('are about the same run for the same code, with a seed of four to six digits', () =>
    onFakeMachine(async (machine) => {
      for (const code of 'abca') {
        machine.code = code
        await grade(machine, { tasks: [], questions: true })
      }
      const seeds = machine.orders.flatMap((order) => ('seed' in order ? order.seed : []))
      expect(seeds.map((seed) => seeds.indexOf(seed))).toEqual([0, 1, 2, 0])
      for (const seed of seeds) expect(String(seed)).toMatch(/^\d{4,6}$/)
    }))
})

test('the judge gets the key, and the report only its id', () =>
  onFakeMachine(async (machine) => {
    const key = { bytes: Uint8Array.of(7), id: '01234567' }
    const [open, hidden] = [await grade(machine), await grade(machine, {}, { key })]
    const grader = expect.any(String) as string
    expect(open.terms).toEqual({ grader, seeds: 'public' })
    expect(hidden.terms).toEqual({ grader, seeds: 'public and hidden', key: key.id })
    expect(machine.orders.filter((order) => 'key' in order)).toMatchObject([
      { lab: gossip.id, key: undefined },
      { lab: gossip.id, key: key.bytes },
    ])
    expect(open.output).toBe('load\ndeliver\nspread\n')
    expect(open).not.toHaveProperty('questions')
  }))

test('a file may be in a folder named after the lab, and its failure gets a hint about a missing semicolon', () =>
  onFakeMachine(async (machine) => {
    const own = mkdtempSync(join(tmpdir(), 'peerlab-failures-'))
    onTestFinished(() => rmSync(own, { recursive: true }))
    expect(statusesOf(await grade(machine, { folder: own }))).toBe('missing missing')
    expect(machine.started).toEqual([])
    const message = 'TypeError: b is not a function, at gossip.ts:1'
    const throws = { kind: 'verdict', verdict: { task: 'deliver', status: 'crashed', message } } as const
    machine.plan = { deliver: [throws, throws] }
    writeFiles(own, { '03-gossip/gossip.ts': 'a = b\n(c).d()' })
    expect((await grade(machine, { folder: own })).tasks[0]!.message).toContain('put a ;')
    // A file at the top comes first.
    writeFiles(own, { 'gossip.ts': 'b()' })
    expect((await grade(machine, { folder: own })).tasks[0]!.message).toBe(message)
  }))

describe('lanes', () => {
  const threadsOf = ({ started }: Machine): number => started.splice(0).filter((kind) => kind === 'thread').length

  test('are two by default, and never more than the tasks', () =>
    onFakeMachine(async (machine) => {
      expect(statusesOf(await grade(machine, {}, { lanes: 3 }))).toBe('passed passed')
      expect(threadsOf(machine)).toBe(2)
      const grader = new Grader({ by: 'bridge' })
      expect((await grader.grade(gossip, { folder })).score).toBe(100)
      await grader.close()
      expect(threadsOf(machine)).toBe(Math.min(2, availableParallelism()))
    }))

  test('all end when the thread of one fails', () =>
    onFakeMachine(async (machine) => {
      machine.plan = { deliver: ['waits', 'waits'], spread: [broken, broken] }
      await expect(grade(machine, {}, { lanes: 2 })).rejects.toBe(broken)
    }))
})

test('a grader that is ready starts nothing more for the next submission, and uses no sandbox twice', () =>
  onFakeMachine(async (machine) => {
    const grader = new Grader({ by: 'bridge', lanes: 1 })
    await Promise.all([grader.getReady(), grader.getReady()])
    expect(machine.started.splice(0).sort()).toEqual(['bundler', 'sandbox', 'thread'])
    const controller = new AbortController()
    await grader.grade(gossip, { folder, tasks, signal: controller.signal })
    expect(machine.started).toEqual([])
    expect(machine.alive()).toEqual(['bundler', 'thread'])
    await grader.getReady()
    controller.abort() // too late: it concerns only the first submission
    expect(machine.alive()).toEqual(['bundler', 'sandbox', 'thread'])
    await grader.close()
    expect(machine.alive()).toEqual([])
  }))

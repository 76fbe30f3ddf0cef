/** Runs the grader thread's code in this process, with minimal checks and a fake sandbox. */
import { EventEmitter } from 'node:events'
import workerThreads, { MessageChannel } from 'node:worker_threads'
import {
  hiddenDraw,
  type Contract,
  type Draw,
  type Finding,
  type Outcome,
  type SubjectFactory,
} from '@peerlab/engine/judging'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { GraderResponse, LoadRequest, GraderRequest, OutputMessage } from '../../../cli/grading/grader-messages.ts'
import { singleRealmFlag } from '../../../compiler/runtime/realms.ts'
import { contractModule } from '../support/changing-contract.ts'
import { replaceBuiltin } from '../support/replace-builtin.ts'

const parent = Object.assign(new EventEmitter(), {
  postMessage: (message: unknown) => void parent.emit('posted', message),
})
const turns = new Int32Array(new SharedArrayBuffer(4))

/** Fakes `parentPort` and `workerData` while the callback runs. */
async function asThread<T>(act: () => Promise<T>): Promise<T> {
  const undo = [replaceBuiltin(workerThreads, 'parentPort', parent), replaceBuiltin(workerThreads, 'workerData', turns)]
  try {
    return await act()
  } finally {
    for (const each of undo) each()
  }
}

await asThread(() => import('../../../cli/grading/grader-thread.ts'))

const printed: string[] = []

/** Sends a request to the module, and rejects if a real thread would have crashed. */
async function send(request: GraderRequest): Promise<GraderResponse> {
  const listeners = process.listeners('unhandledRejection')
  const response = new Promise<GraderResponse>((resolve, reject) => {
    process.removeAllListeners('unhandledRejection').on('unhandledRejection', reject)
    parent.on('posted', (message: GraderResponse | OutputMessage) =>
      message.kind === 'printed' ? printed.push(message.text) : resolve(message),
    )
  })
  try {
    return await asThread(() => (parent.emit('message', request), response))
  } finally {
    parent.removeAllListeners('posted')
    process.removeAllListeners('unhandledRejection')
    for (const listener of listeners) process.on('unhandledRejection', listener)
  }
}

const ok = '{"ok":true,"value":1}'
const key = new Uint8Array(32).fill(7)

interface LoadOptions {
  /**
   * Fakes the sandbox's response to a request line. Undefined simulates an exit, and null simulates a protocol
   * violation.
   */
  readonly sandbox?: (line: string) => string | undefined | null
  readonly key?: Uint8Array
  readonly solution?: object
}

function load(
  contract: Contract,
  { sandbox = () => ok, key, solution = {} }: LoadOptions = {},
): Promise<GraderResponse> {
  const { port1: port, port2: other } = new MessageChannel()
  onTestFinished(() => port.close())
  const responseCounter = new Int32Array(new SharedArrayBuffer(4))
  port.postMessage = (line: string) => {
    other.postMessage(sandbox(line))
    responseCounter[0]!++
  }
  const sourceMap = {
    version: 3,
    sources: ['a.ts'],
    names: [],
    mappings: 'AAAA',
  } as unknown as LoadRequest['sourceMap']
  const connection = { kind: 'bridge', port, responseCounter } as const
  return send({ kind: 'load', lab: 'own', contract: contractModule(contract, solution), key, sourceMap, connection })
}

type Check = (subject: SubjectFactory, draw: Draw) => Promise<Outcome>

const contractOf = (checks: { readonly [task: string]: Check }, more: Partial<Contract> = {}): Contract => ({
  lab: 'own',
  tasks: (draw) => Object.entries(checks).map(([id, check]) => ({ id, check: (subject) => check(subject, draw) })),
  ...more,
})

const gradeTask = (task: string): Promise<GraderResponse> => send({ kind: 'judge', task })
const finding = (seed: number): Finding => ({
  ...{ kind: 'failed', property: 'it spreads', expected: 'all', happened: 'none', why: [] },
  spec: { scenario: 'gossip', seed },
})
const measured = (value: number) => [{ name: 'Packets', value, limit: 9 }]

/** Returns a check that calls the submission `count` times. */
const calling =
  (count: number) =>
  async (subject: SubjectFactory): Promise<Outcome> => {
    const code = await subject()
    for (let i = 0; i < count; i++) code.call('f', [])
    return {}
  }

describe('with a key for hidden tests', () => {
  const hiddenSeed = hiddenDraw(key, 'own').seed('run')
  const failsWith =
    (bad: number): Check =>
    async (_, draw) =>
      draw.seed('run') === bad ? { finding: finding(bad) } : { measured: measured(draw.seed('run')) }
  const contract = contractOf({ good: failsWith(0), public: failsWith(11), hidden: failsWith(hiddenSeed) })

  test('a task must also pass the hidden tests, but only metrics from the public tests are reported', async () => {
    await load(contract, { key })
    const startedAt = performance.now()
    const response = await gradeTask('good')
    expect(response).toMatchObject({ verdict: { task: 'good', status: 'passed', measured: measured(11) } })
    const { seconds } = (response as Extract<GraderResponse, { kind: 'verdict' }>).verdict
    expect(seconds! >= 0 && seconds! <= (performance.now() - startedAt) / 1000).toBe(true)
    expect(await gradeTask('hidden')).toMatchObject({ verdict: { status: 'failed', hidden: {} } })
    await load(contract)
    expect(await gradeTask('hidden')).toMatchObject({ verdict: { status: 'passed' } })
    expect(await gradeTask('other')).toMatchObject({ verdict: { task: 'other', status: 'missing' } })
  })

  test('forwards the console output of the public tests only', async () => {
    const passesDraw: Check = async (subject, { isHidden }) => {
      const code = await subject()
      code.call('f', [isHidden ? 'secret' : 'known'])
      return {}
    }
    const sandbox = (line: string): string => JSON.stringify({ ok: true, printed: /secret|known/.exec(line)?.[0] })
    await load(contractOf({ logs: passesDraw }), { sandbox, key })
    printed.length = 0
    await gradeTask('logs')
    expect(printed).toEqual(['known\n'])
  })

  test("withholds the error's message if the checks throw in a hidden test", async () => {
    const throws: Check = async (_, { isHidden }) => (isHidden ? Promise.reject(new Error('secret')) : {})
    await load(contractOf({ throws }), { key })
    await expect(gradeTask('throws')).rejects.toThrow(/^the lab's checks threw an error in a hidden test$/)
  })

  test('lists the properties of the public tests only', async () => {
    const lists: Check = async (subject, { isHidden }) => {
      await subject({ properties: [isHidden ? 'secret' : 'known'] })
      return isHidden ? { finding: finding(1) } : {}
    }
    await load(contractOf({ lists }), { key })
    expect(await gradeTask('lists')).toMatchObject({ verdict: { hidden: { publicProperties: ['known'] } } })
  })

  test('reveals the seed and replay link only for a public test failure', async () => {
    await load(contract, { key })
    const replay = expect.stringMatching(/^peerlab:gossip\?seed=11;lab=own/) as string
    expect(await gradeTask('public')).toMatchObject({ verdict: { task: 'public', status: 'failed', seed: 11, replay } })
    expect(JSON.stringify(await gradeTask('hidden'))).not.toMatch(new RegExp(`\\b${hiddenSeed}\\b|peerlab:`))
  })
})

test('reports a load error and forwards console output when a file throws at the top level', async () => {
  const error = { name: 'TypeError', message: 'no', stack: 'at lab.js:1:1' }
  const sandbox = (line: string) => (line.startsWith('load') ? JSON.stringify({ error, printed: 'hello' }) : ok)
  printed.length = 0
  expect(await load(contractOf({}), { sandbox })).toEqual({
    ...{ kind: 'unloadable', message: 'the file failed to load: TypeError: no, at a.ts:1' },
  })
  expect(printed).toEqual(['hello'])
})

test.each([
  ['exits', undefined, { why: undefined, isInfiniteLoop: false }],
  [
    'violates the protocol',
    null,
    { why: expect.stringContaining('an unsolicited response') as string, isInfiniteLoop: false },
  ],
  [
    'reports an infinite loop',
    '{"error":{"name":"EndlessLoop","message":"long"}}',
    { why: 'long', isInfiniteLoop: true },
  ],
])('responds with "lost" and the function\'s name when the sandbox %s', async (_, message, expected) => {
  await load(contractOf({ a: calling(1) }), { sandbox: (line) => (line.startsWith('call') ? message : ok) })
  expect(await gradeTask('a')).toEqual({ kind: 'lost', place: 'in f', call: 'f()', ...expected })
})

test("the shared turn counter is odd only while a sandbox call is in progress, and a check's options reach the sandbox", async () => {
  const seen: string[] = []
  turns[0] = 0
  const contract = contractOf({ a: async (subject) => ((await subject({ together: true })).call('f', []), {}) })
  await load(contract, { sandbox: (line) => (seen.push(`${turns[0]} ${line.endsWith(singleRealmFlag)}`), ok) })
  await gradeTask('a')
  expect(seen).toEqual(['1 false', '3 false', '5 true', '7 false'])
  expect(turns[0]).toBe(8)
})

test("a task's public tests, its hidden tests, and a fuzzer run each get a budget of 30 billion execution steps", async () => {
  const fuzzer: Contract['fuzzer'] = async (subject) => (await calling(1)(subject), calling(2)(subject))
  const contract = contractOf({ most: calling(2), more: calling(3) }, { fuzzer })
  const sandbox = (line: string): string => JSON.stringify({ ok: true, steps: line.startsWith('call') ? 15e9 : 0 })
  await load(contract, { sandbox, key })
  for (const task of ['most', 'fuzzer-1'])
    expect(await gradeTask(task)).toMatchObject({ verdict: { status: 'passed' } })
  expect(await gradeTask('more')).toMatchObject({
    kind: 'lost',
    why: expect.stringContaining('more than 30 billion steps') as string,
  })
  // The count resets for the next submission.
  expect(await load(contract, { sandbox })).toEqual({ kind: 'loaded' })
})

test("limits the sandbox's responses to 24 MB per task", async () => {
  const lengths = [12e6, 12e6, 1, 1]
  const sandbox = (line: string): string =>
    line.startsWith('call') ? 'x'.repeat(lengths.shift()!) : line.startsWith('load') ? ok : ''
  await load(contractOf({ a: calling(4) }), { sandbox })
  expect(await gradeTask('a')).toMatchObject({ kind: 'lost', why: 'the nodes sent more than 24 MB in one task' })
  expect(lengths).toEqual([1])
})

test("the requested seed is passed to the lab's fuzzer and question generator, and a lab may omit either of them", async () => {
  const questionsFor = (seed: number) => [{ id: `${seed}`, text: '', answer: '', because: '', replay: '' }]
  const more: Partial<Contract> = {
    fuzzer: async (_, seed) => ({ finding: finding(seed) }),
    questions: async (_, seed) => questionsFor(seed),
  }
  await load(contractOf({}, more))
  expect(await gradeTask('fuzzer-7')).toMatchObject({ verdict: { task: 'fuzzer-7', status: 'failed', seed: 7 } })
  expect(await send({ kind: 'question', seed: 8 })).toEqual({ kind: 'questions', questions: questionsFor(8) })
  await load(contractOf({}))
  expect(await gradeTask('fuzzer-7')).toMatchObject({ verdict: { status: 'passed' } })
  expect(await send({ kind: 'question', seed: 8 })).toEqual({ kind: 'questions', questions: [] })
})

test("an exception in a lab's check fails the student's task, unless the check also throws for the reference solution", async () => {
  const contract = contractOf({
    a: async (subject) => {
      const reply = (await subject()).call('f', [])
      if (reply.ok && reply.value === 2) return {}
      throw new RangeError('not 2')
    },
  })
  await load(contract, { solution: { f: () => 2 } })
  expect(await gradeTask('a')).toMatchObject({
    verdict: {
      task: 'a',
      status: 'failed',
      message: "the checks couldn't process your code's output: RangeError: not 2",
    },
  })
  await load(contract, { solution: { f: () => 3 } })
  await expect(gradeTask('a')).rejects.toThrow('not 2')
})

describe('measuring the reference solution', () => {
  const measure = (contract: Contract, tasks: readonly string[], solution?: object): Promise<GraderResponse> =>
    send({ kind: 'measure', lab: contract.lab, contract: contractModule(contract, solution), tasks })

  test("the reference solution's metrics are returned only for tasks that were requested and passed", async () => {
    const returns: Check = async (subject) => {
      const reply = (await subject()).call('f', [])
      return { measured: measured(reply.ok ? Number(reply.value) : 0) }
    }
    const checks = { a: returns, b: returns, fails: async () => ({ finding: finding(1), measured: measured(0) }) }
    expect(await measure(contractOf(checks), ['a', 'fails'], { f: () => 5 })).toEqual({
      ...{ kind: 'reference', reference: { measured: measured(5), hasFuzzer: false, hasQuiz: false } },
    })
    expect(
      await measure(contractOf(checks, { fuzzer: async () => ({}), questions: async () => [] }), []),
    ).toMatchObject({
      reference: { measured: [], hasFuzzer: true, hasQuiz: true },
    })
  })

  test("loads a built-in lab's reference solution from the solutions directory", async () => {
    const a: Check = async (subject) => ({
      measured: measured(JSON.stringify((await subject()).call('f', [])).includes('Gossip') ? 1 : 0),
    })
    const response = await measure(contractOf({ a }, { lab: '03-gossip' }), ['a'])
    expect(response).toMatchObject({ reference: { measured: measured(1) } })
  })
})

describe('a node that writes 1 MB to storage on each of 30 events', () => {
  async function gradeWrites(keyOf: (event: number) => string): Promise<GraderResponse> {
    let events = 0
    const value = 'x'.repeat(1e6)
    const sandbox = (line: string): string =>
      JSON.stringify({
        ok: true,
        effects: line.startsWith('deliver') ? [{ do: 'store', key: keyOf(events++), value }] : [],
      })
    const writing = async (subject: SubjectFactory): Promise<Outcome> => {
      const code = await subject()
      code.create({ class: 'A', node: 0, address: 1, neighbors: [], stream: [1], storage: [], options: null })
      for (let now = 0; now < 30; now++) code.deliver(0, { kind: 'timer', now, name: 'save' })
      return {}
    }
    await load(contractOf({ a: writing }), { sandbox })
    return gradeTask('a')
  }

  test('stays within the 24 MB limit if each write replaces the previous one', async () => {
    expect(await gradeWrites(() => 'state')).toMatchObject({ verdict: { status: 'passed' } })
  })

  test('exceeds the 24 MB limit if each write has a new key', async () => {
    expect(await gradeWrites(String)).toMatchObject({ why: 'the nodes sent more than 24 MB in one task' })
  })
})

test('reports a lost sandbox even if the checks catch the error', async () => {
  const blamesCode: Check = (subject) => calling(1)(subject).catch(() => ({ finding: finding(11) }))
  await load(contractOf({ blamesCode }), { sandbox: (line) => (line.startsWith('call') ? undefined : ok) })
  expect(await gradeTask('blamesCode')).toMatchObject({ kind: 'lost', why: undefined })
})

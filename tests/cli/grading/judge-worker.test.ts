/** The program of the thread that judges, run in this process with small contracts and a fake sandbox. */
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
import type { Answer, LoadOrder, Order, Printed } from '../../../cli/grading/judge-worker.ts'
import { together } from '../../../cli/grading/sandbox/realms.ts'
import { contractModule } from '../support/changing-contract.ts'
import { replaceBuiltin } from '../support/replace-builtin.ts'

const parent = Object.assign(new EventEmitter(), { postMessage: (said: unknown) => void parent.emit('said', said) })
const turns = new Int32Array(new SharedArrayBuffer(4))

/** The module sees a parent and its data only while this runs. */
async function asThread<T>(act: () => Promise<T>): Promise<T> {
  const undo = [replaceBuiltin(workerThreads, 'parentPort', parent), replaceBuiltin(workerThreads, 'workerData', turns)]
  try {
    return await act()
  } finally {
    for (const each of undo) each()
  }
}

await asThread(() => import('../../../cli/grading/judge-worker.ts'))

const printed: string[] = []

/** Rejects if a real thread would end with an error. */
async function order(what: Order): Promise<Answer> {
  const listeners = process.listeners('unhandledRejection')
  const answer = new Promise<Answer>((resolve, reject) => {
    process.removeAllListeners('unhandledRejection').on('unhandledRejection', reject)
    parent.on('said', (said: Answer | Printed) => (said.kind === 'printed' ? printed.push(said.text) : resolve(said)))
  })
  try {
    return await asThread(() => (parent.emit('message', what), answer))
  } finally {
    parent.removeAllListeners('said')
    process.removeAllListeners('unhandledRejection')
    for (const listener of listeners) process.on('unhandledRejection', listener)
  }
}

const ok = '{"ok":true,"value":1}'
const key = new Uint8Array(32).fill(7)

interface Setting {
  /** The sandbox's answer to a line: undefined if it is gone, null if it says too much. */
  readonly sandbox?: (line: string) => string | undefined | null
  readonly key?: Uint8Array
  readonly solution?: object
}

function load(contract: Contract, { sandbox = () => ok, key, solution = {} }: Setting = {}): Promise<Answer> {
  const { port1: port, port2: other } = new MessageChannel()
  onTestFinished(() => port.close())
  const bell = new Int32Array(new SharedArrayBuffer(4))
  port.postMessage = (line: string) => {
    other.postMessage(sandbox(line))
    bell[0]!++
  }
  const sourceMap = { version: 3, sources: ['a.ts'], names: [], mappings: 'AAAA' } as unknown as LoadOrder['sourceMap']
  const connection = { kind: 'bridge', port, bell } as const
  return order({ kind: 'load', lab: 'own', contract: contractModule(contract, solution), key, sourceMap, connection })
}

type Check = (subject: SubjectFactory, draw: Draw) => Promise<Outcome>

const contractOf = (checks: { readonly [task: string]: Check }, more: Partial<Contract> = {}): Contract => ({
  lab: 'own',
  tasks: (draw) => Object.entries(checks).map(([id, check]) => ({ id, check: (subject) => check(subject, draw) })),
  ...more,
})

const judge = (task: string): Promise<Answer> => order({ kind: 'judge', task })
const finding = (seed: number): Finding => ({
  ...{ kind: 'failed', property: 'it spreads', expected: 'all', happened: 'none', why: [] },
  spec: { scenario: 'gossip', seed },
})
const measured = (value: number) => [{ name: 'Packets', value, limit: 9 }]

/** Calls a function of the code so many times. */
const calling =
  (count: number) =>
  async (subject: SubjectFactory): Promise<Outcome> => {
    const code = await subject()
    for (let i = 0; i < count; i++) code.call('f', [])
    return {}
  }

describe('with a key', () => {
  const hiddenSeed = hiddenDraw(key, 'own').seed('run')
  const failsWith =
    (bad: number): Check =>
    async (_, draw) =>
      draw.seed('run') === bad ? { finding: finding(bad) } : { measured: measured(draw.seed('run')) }
  const contract = contractOf({ good: failsWith(0), public: failsWith(11), hidden: failsWith(hiddenSeed) })

  test('a task must also pass in a hidden network, and only the public one is measured', async () => {
    await load(contract, { key })
    const began = performance.now()
    const answer = await judge('good')
    expect(answer).toMatchObject({ verdict: { task: 'good', status: 'passed', measured: measured(11) } })
    const { seconds } = (answer as Extract<Answer, { kind: 'verdict' }>).verdict
    expect(seconds! >= 0 && seconds! <= (performance.now() - began) / 1000).toBe(true)
    expect(await judge('hidden')).toMatchObject({ verdict: { status: 'failed', isHidden: true } })
    await load(contract)
    expect(await judge('hidden')).toMatchObject({ verdict: { status: 'passed' } })
    expect(await judge('other')).toMatchObject({ verdict: { task: 'other', status: 'missing' } })
  })

  test('only a failure in a public network shows its seed and its link', async () => {
    await load(contract, { key })
    const replay = expect.stringMatching(/^peerlab:gossip\?seed=11;lab=own/) as string
    expect(await judge('public')).toMatchObject({ verdict: { task: 'public', status: 'failed', seed: 11, replay } })
    expect(JSON.stringify(await judge('hidden'))).not.toMatch(new RegExp(`\\b${hiddenSeed}\\b|peerlab:`))
  })
})

test('a file that throws at its top cannot be loaded, and what it printed is passed on', async () => {
  const error = { name: 'TypeError', message: 'no', stack: 'at lab.js:1:1' }
  const sandbox = (line: string) => (line.startsWith('load') ? JSON.stringify({ error, printed: 'hello' }) : ok)
  printed.length = 0
  expect(await load(contractOf({}), { sandbox })).toEqual({
    ...{ kind: 'unloadable', message: 'the file could not be loaded: TypeError: no, at a.ts:1' },
  })
  expect(printed).toEqual(['hello'])
})

test.each([
  ['is gone', undefined, { why: undefined, isEndless: false }],
  ['says too much', null, { why: expect.stringContaining('more than it was asked for') as string, isEndless: false }],
  ['reports an endless loop', '{"error":{"name":"EndlessLoop","message":"long"}}', { why: 'long', isEndless: true }],
])('a sandbox that %s is lost, and the answer names the function', async (_, said, loss) => {
  await load(contractOf({ a: calling(1) }), { sandbox: (line) => (line.startsWith('call') ? said : ok) })
  expect(await judge('a')).toEqual({ kind: 'lost', place: 'in f', ...loss })
})

test('the turn is odd exactly while the sandbox works, and the options of a check reach the sandbox', async () => {
  const seen: string[] = []
  turns[0] = 0
  const contract = contractOf({ a: async (subject) => ((await subject({ together: true })).call('f', []), {}) })
  await load(contract, { sandbox: (line) => (seen.push(`${turns[0]} ${line.endsWith(together)}`), ok) })
  await judge('a')
  expect(seen).toEqual(['1 false', '3 false', '5 true', '7 false'])
  expect(turns[0]).toBe(8)
})

test('the code may take 30 billion steps in each draw of a task, and in each run of the fuzzer', async () => {
  const fuzzer: Contract['fuzzer'] = async (subject) => (await calling(1)(subject), calling(2)(subject))
  const contract = contractOf({ most: calling(2), more: calling(3) }, { fuzzer })
  const sandbox = (line: string): string => JSON.stringify({ ok: true, steps: line.startsWith('call') ? 15e9 : 0 })
  await load(contract, { sandbox, key })
  for (const task of ['most', 'fuzzer-1']) expect(await judge(task)).toMatchObject({ verdict: { status: 'passed' } })
  expect(await judge('more')).toMatchObject({
    kind: 'lost',
    why: expect.stringContaining('more than 30 billion steps') as string,
  })
  // The next submission starts from zero.
  expect(await load(contract, { sandbox })).toEqual({ kind: 'loaded' })
})

test('the code may send 24 MB in one task, and not one character more', async () => {
  const lengths = [12e6, 12e6, 1, 1]
  const sandbox = (line: string): string =>
    line.startsWith('call') ? 'x'.repeat(lengths.shift()!) : line.startsWith('load') ? ok : ''
  await load(contractOf({ a: calling(4) }), { sandbox })
  expect(await judge('a')).toMatchObject({ kind: 'lost', why: 'its nodes send more than 24 MB in one task' })
  expect(lengths).toEqual([1])
})

test('the fuzzer and the questions get their seed, and a contract may have neither', async () => {
  const ask = (seed: number) => [{ id: `${seed}`, text: '', answer: '', because: '', replay: '' }]
  const more: Partial<Contract> = {
    fuzzer: async (_, seed) => ({ finding: finding(seed) }),
    questions: async (_, seed) => ask(seed),
  }
  await load(contractOf({}, more))
  expect(await judge('fuzzer-7')).toMatchObject({ verdict: { task: 'fuzzer-7', status: 'failed', seed: 7 } })
  expect(await order({ kind: 'question', seed: 8 })).toEqual({ kind: 'questions', questions: ask(8) })
  await load(contractOf({}))
  expect(await judge('fuzzer-7')).toMatchObject({ verdict: { status: 'passed' } })
  expect(await order({ kind: 'question', seed: 8 })).toEqual({ kind: 'questions', questions: [] })
})

test('a check that throws fails the task only if it does not throw for the reference', async () => {
  const contract = contractOf({
    a: async (subject) => {
      const reply = (await subject()).call('f', [])
      if (reply.ok && reply.value === 2) return {}
      throw new RangeError('not 2')
    },
  })
  await load(contract, { solution: { f: () => 2 } })
  expect(await judge('a')).toMatchObject({
    verdict: { task: 'a', status: 'failed', message: 'no check can read the results of the code: RangeError: not 2' },
  })
  await load(contract, { solution: { f: () => 3 } })
  await expect(judge('a')).rejects.toThrow('not 2')
})

describe('the reference', () => {
  const measure = (contract: Contract, tasks: readonly string[], solution?: object): Promise<Answer> =>
    order({ kind: 'measure', lab: contract.lab, contract: contractModule(contract, solution), tasks })

  test('is measured in the tasks that were named and that it passes', async () => {
    const returns: Check = async (subject) => {
      const reply = (await subject()).call('f', [])
      return { measured: measured(reply.ok ? Number(reply.value) : 0) }
    }
    const checks = { a: returns, b: returns, fails: async () => ({ finding: finding(1), measured: measured(0) }) }
    expect(await measure(contractOf(checks), ['a', 'fails'], { f: () => 5 })).toEqual({
      ...{ kind: 'reference', reference: { measured: measured(5), hasFuzzer: false } },
    })
    expect(await measure(contractOf(checks, { fuzzer: async () => ({}) }), [])).toMatchObject({
      reference: { measured: [], hasFuzzer: true },
    })
  })

  test('of a lab of the course is the file in its solutions', async () => {
    const a: Check = async (subject) => ({
      measured: measured(JSON.stringify((await subject()).call('f', [])).includes('Gossip') ? 1 : 0),
    })
    const answer = await measure(contractOf({ a }, { lab: '03-gossip' }), ['a'])
    expect(answer).toMatchObject({ reference: { measured: measured(1) } })
  })
})

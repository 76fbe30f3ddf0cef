/** Tests the messages that the grading worker sends to the page, and their order. */
import type { Contract, Subject } from '@peerlab/engine/judging'
import { expect, test, vi } from 'vitest'
import { compile } from '../../../../ui/labs/code/compile.ts'
import { loadCode, extractStudentFrames } from '../../../../ui/labs/code/load-code.ts'
import type { LabCode, WorkerMessage, WorkerRequest } from '../../../../ui/labs/code/messages.ts'
import { mockModules } from '../../support/mock-modules.ts'

function codeOf(source: string, others = {}): LabCode {
  return { lab: '00-hello', class: 'Hello', source, scripts: compile({ 'hello.ts': source, ...others }).scripts }
}

const solved = `export class Hello {
  constructor(host) { this.host = host }
  onMessage(from, { type }) { if (type === 'hello') this.host.send(from, { type: 'welcome' }) }
}`

async function collectMessages(
  request: WorkerRequest,
  contract?: Partial<Contract>,
  now = () => 0,
): Promise<WorkerMessage[]> {
  vi.resetModules()
  if (contract !== undefined) mockModules({ '/ui/labs/code/lab-checks.ts': { contractOf: () => contract } })
  const { gradeCode } = await import('../../../../ui/labs/code/grade-code.ts')
  const messages: WorkerMessage[] = []
  await gradeCode(request, (message) => messages.push(message), now)
  return messages
}

/** Creates fake checks that run `use` on the student's code and return its result as a question. */
const fakeChecks = (use: (subject: Subject, seed: number) => unknown): Partial<Contract> => ({
  questions: async (subject, seed) => [use(await subject(), seed)] as never,
})

test('grading reports the start of each task before its result, and fails for a lab that has no checks', async () => {
  for (const [source, status] of [
    [solved, 'passed'],
    [solved.replace('===', '!=='), 'failed'],
  ] as const)
    expect(await collectMessages({ kind: 'judge', code: codeOf(source) })).toMatchObject([
      { kind: 'begin', task: 'answer' },
      { kind: 'verdict', verdict: { task: 'answer', status } },
      { kind: 'done' },
    ])
  await expect(collectMessages({ kind: 'judge', code: { ...codeOf(solved), lab: 'new' } })).rejects.toThrow(
    'No checks found for lab "new"',
  )
})

test.each([
  ['function f() {\n  throw new RangeError("no")\n}\nf()', 'RangeError: no at hello.ts:2:9'],
  ['throw 7', '7'],
])(
  'skips grading when the file throws on load, and reports the error’s location if it has one',
  async (source, detail) => {
    expect(await collectMessages({ kind: 'judge', code: codeOf(source) })).toEqual([
      { kind: 'broken', message: `Your file threw an error while loading: ${detail}` },
    ])
  },
)

test("the random seed for a lab's questions is derived from a hash of the student's code", async () => {
  expect(await collectMessages({ kind: 'questions', code: codeOf(solved) })).toEqual([{ kind: 'questions' }])
  // The SHA-256 of "abc" begins with ba78.
  expect(
    await collectMessages(
      { kind: 'questions', code: { ...codeOf(solved), source: 'abc' } },
      fakeChecks((_, seed) => seed),
    ),
  ).toEqual([{ kind: 'questions', questions: [1000 + 0xba78] }])
})

test("the grading worker sends a heartbeat when the student's code returns, at most once every 200 ms", async () => {
  let now = 1000
  const callAt = (subject: Subject) => (time: number) => {
    now = time
    return subject.call('f', [])
  }
  const code = codeOf('export const f = () => 1')
  const countHeartbeats = async (...times: number[]): Promise<number> => {
    now = 1000
    const messages = await collectMessages(
      { kind: 'questions', code },
      fakeChecks((subject) => times.map(callAt(subject))),
      () => now,
    )
    return messages.filter(({ kind }) => kind === 'alive').length
  }
  expect(await countHeartbeats(1199)).toBe(0)
  expect(await countHeartbeats(1200, 1399)).toBe(1)
  expect(await countHeartbeats(1200, 1400)).toBe(2)
})

test("the checks can call the student's code and remove its nodes, and stack traces include only the student's frames", async () => {
  const code = codeOf(
    `${solved}\nexport function f(a) {\n  if (a === 1) throw new Error('one')\n  if (a === 2) throw 2\n  return a\n}`,
  )
  const use = (subject: Subject): object => {
    subject.create({
      class: 'Hello',
      node: 1,
      address: 1,
      neighbors: [],
      stream: [1, 2, 3, 4],
      storage: [],
      options: {},
    })
    const starts = (): boolean => subject.deliver(1, { kind: 'start', now: 0 }).ok
    return {
      startsWhenCreated: starts(),
      startsWhenRemoved: subject.remove(1) ?? starts(),
      replies: [0, 1, 2].map((a) => subject.call('f', [a])),
    }
  }
  const failed = (message: unknown, stack: unknown) => ({ ok: false, error: { name: 'Error', message, stack } })
  const replies = [failed('one', expect.stringMatching(/^ {4}at hello\.ts:6:\d+$/)), failed(expect.any(String), '')]
  expect(await collectMessages({ kind: 'questions', code }, fakeChecks(use))).toEqual([
    {
      kind: 'questions',
      questions: [{ startsWhenCreated: true, startsWhenRemoved: false, replies: [{ ok: true, value: 0 }, ...replies] }],
    },
  ])
})

test('loadCode() provides the lab library, evaluates each file once, and shares no state between calls', () => {
  const code = codeOf(
    `import { sha256 } from '@peerlab/engine/lab'
    import { next } from './count.ts'
    import { first } from './other.ts'
    export const seen = [first, next(), sha256(new Uint8Array(0)).length]`,
    {
      'count.ts': 'let count = 0\nexport const next = () => ++count',
      'other.ts': "import { next } from './count.ts'\nexport const first = next()",
    },
  )
  expect(loadCode(code)['seen']).toEqual([1, 2, 32])
  expect(loadCode(code)['seen']).toEqual([1, 2, 32])
})

test('extractStudentFrames() extracts the student’s frames from V8, Firefox, and Safari stack traces', () => {
  const stack = [
    'hello.ts:1:2',
    '    at f (hello.ts:13:24)',
    'g@blob:null/my-b.ts:5:6',
    '    at hello.ts:7:8',
    '    at run (engine.ts:9:9)',
  ]
  expect(extractStudentFrames(stack.join('\n'), codeOf("import './my-b.ts'", { 'my-b.ts': '' })).split('\n')).toEqual(
    ['hello.ts:1:2', 'hello.ts:13:24', 'my-b.ts:5:6', 'hello.ts:7:8'].map((location) => `    at ${location}`),
  )
})

test('a failure names a module-level variable that the nodes shared and changed', async () => {
  const source = 'const seen = []; export class Gossip { onCommand() {} onMessage(from) { seen.push(from) } }'
  const { contract } = await import('../../../../labs/03-gossip/contract/index.ts')
  const messages = await collectMessages(
    { kind: 'judge', code: codeOf(source) },
    { tasks: (draw) => contract.tasks(draw).slice(0, 1) },
  )
  expect(messages[1]).toMatchObject({ verdict: { finding: { cause: expect.stringContaining('they changed seen.') } } })
})

test('checks only the requested tasks, and gives a task no verdict before its soak tests, which run last', async () => {
  const calls: string[] = []
  const task = (id: string, hasSoak: boolean) => ({
    id,
    hasSoak,
    check: async (_subject, stage = 'all') => (calls.push(`${id} ${stage}`), {}),
  })
  const tasks = () => [task('a', true), task('b', false), task('c', true)]
  const messages = await collectMessages({ kind: 'judge', code: codeOf(solved), tasks: ['a', 'b'] }, { tasks })
  expect(calls).toEqual(['a short', 'b all', 'a soak'])
  expect(messages.flatMap(({ verdict }) => verdict?.task ?? [])).toEqual(['b', 'a'])
})

test("a failure's diagram points at the line that sent the wrong message", async () => {
  const source = solved.replace('this.host.send', '\n\nthis.host.send').replace('welcome', 'bye')
  const [, result] = await collectMessages({ kind: 'judge', code: codeOf(source) })
  expect(result).toMatchObject({ verdict: { finding: { diagram: { code: { file: 'hello.ts', line: 5 } } } } })
})

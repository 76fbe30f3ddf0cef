/** The practice site judges code inside a worker: what it tells the page, and in which order. */
import type { Contract, Subject } from '@peerlab/engine/judging'
import { expect, test, vi } from 'vitest'
import { compile } from '../../../slides/practice/compile.ts'
import { loadCode, ownFrames } from '../../../slides/practice/load-code.ts'
import type { LabCode, News, Order } from '../../../slides/practice/messages.ts'
import { mockModules } from '../support/mock-modules.ts'

function codeOf(source: string, others = {}): LabCode {
  return { lab: '00-hello', class: 'Hello', source, scripts: compile({ 'hello.ts': source, ...others }).scripts }
}

const solved = `export class Hello {
  constructor(host) { this.host = host }
  onMessage(from, { type }) { if (type === 'hello') this.host.send(from, { type: 'welcome' }) }
}`

async function newsOf(order: Order, contract?: Partial<Contract>, now = () => 0): Promise<News[]> {
  vi.resetModules()
  if (contract !== undefined) mockModules({ '/slides/practice/contract-of.ts': { contractOf: () => contract } })
  const { judge } = await import('../../../slides/practice/judge.ts')
  const told: News[] = []
  await judge(order, (news) => told.push(news), now)
  return told
}

/** What a contract does with the code, through its questions. */
const using = (use: (subject: Subject, seed: number) => unknown): Partial<Contract> => ({
  questions: async (subject, seed) => [use(await subject(), seed)] as never,
})

test('each task is announced and then judged by the contract of the lab', async () => {
  for (const [source, status] of [
    [solved, 'passed'],
    [solved.replace('===', '!=='), 'failed'],
  ] as const)
    expect(await newsOf({ kind: 'judge', code: codeOf(source) })).toMatchObject([
      { kind: 'begin', task: 'answer' },
      { kind: 'verdict', verdict: { task: 'answer', status } },
      { kind: 'done' },
    ])
  await expect(newsOf({ kind: 'judge', code: { ...codeOf(solved), lab: 'new' } })).rejects.toThrow(
    '"new" has no contract',
  )
})

test.each([
  ['function f() {\n  throw new RangeError("no")\n}\nf()', 'RangeError: no at hello.ts:2:9'],
  ['throw 7', '7'],
])(
  'a file that throws when it is loaded is not judged, and its place is named if it has one',
  async (source, words) => {
    expect(await newsOf({ kind: 'judge', code: codeOf(source) })).toEqual([
      { kind: 'broken', message: `The file throws when it is loaded: ${words}` },
    ])
  },
)

test('questions are about a run whose seed follows from the text of the file', async () => {
  expect(await newsOf({ kind: 'questions', code: codeOf(solved) })).toEqual([{ kind: 'questions' }])
  // The SHA-256 of "abc" begins with ba78.
  expect(
    await newsOf(
      { kind: 'questions', code: { ...codeOf(solved), source: 'abc' } },
      using((_, seed) => seed),
    ),
  ).toEqual([{ kind: 'questions', questions: [1000 + 0xba78] }])
})

test('code that comes back gives a sign of life, at most five times per second', async () => {
  let now = 1000
  const callAt = (subject: Subject) => (time: number) => {
    now = time
    return subject.call('f', [])
  }
  const code = codeOf('export const f = () => 1')
  const signsAt = async (...times: number[]): Promise<number> => {
    now = 1000
    const told = await newsOf(
      { kind: 'questions', code },
      using((subject) => times.map(callAt(subject))),
      () => now,
    )
    return told.filter(({ kind }) => kind === 'alive').length
  }
  expect(await signsAt(1199)).toBe(0)
  expect(await signsAt(1200, 1399)).toBe(1)
  expect(await signsAt(1200, 1400)).toBe(2)
})

test('a contract gets results as they are, errors with the student’s own lines only, and no node that it removed', async () => {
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
  expect(await newsOf({ kind: 'questions', code }, using(use))).toEqual([
    {
      kind: 'questions',
      questions: [{ startsWhenCreated: true, startsWhenRemoved: false, replies: [{ ok: true, value: 0 }, ...replies] }],
    },
  ])
})

test('loaded code has the tools of a lab and one copy of each of its files, and each load begins again', () => {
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

test('the student’s own frames are found in the stacks of all browsers', () => {
  const stack = [
    'hello.ts:1:2',
    '    at f (hello.ts:13:24)',
    'g@blob:null/my-b.ts:5:6',
    '    at hello.ts:7:8',
    '    at run (engine.ts:9:9)',
  ]
  expect(ownFrames(stack.join('\n'), codeOf('', { 'my-b.ts': '' })).split('\n')).toEqual(
    ['hello.ts:1:2', 'hello.ts:13:24', 'my-b.ts:5:6', 'hello.ts:7:8'].map((place) => `    at ${place}`),
  )
})

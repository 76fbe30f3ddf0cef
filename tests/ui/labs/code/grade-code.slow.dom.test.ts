/** Tests the messages that the grading worker sends to the page, and their order. */
import type { Contract } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { solutionText } from '../../../../cli/labs/starter/solution-text.ts'
import { contract as hello } from '../../../../labs/00-hello/contract/index.ts'
import { contract as gossip } from '../../../../labs/03-gossip/contract/index.ts'
import { gradeCode } from '../../../../ui/labs/code/grade-code.ts'
import type { WorkerMessage } from '../../../../ui/labs/code/messages.ts'
import { startRuntime } from '../../../../ui/labs/code/start-runtime.ts'
import { compileLab } from '../../../support/compile-lab.ts'

const solved = `export class Hello {
  constructor(host) { this.host = host }
  onMessage(from, { type }) { if (type === 'hello') this.host.send(from, { type: 'welcome' }) }
}`

async function collectMessages(source: string, request = {}, contract: Partial<Contract> = hello, now = () => 0) {
  const code = await compileLab({ 'hello.ts': source })
  const messages: WorkerMessage[] = []
  const send = (message) => messages.push(message)
  const runtime = startRuntime(code.counted, now, () => send({ kind: 'alive' }))
  await gradeCode({ kind: 'judge', code, ...request }, { contract, runtime, send })
  return messages
}

test("a task's start is reported before its verdict, whose diagram points at the line at fault", async () => {
  const source = solved.replace('this.host.send', '\n\nthis.host.send').replace('welcome', 'bye')
  expect(await collectMessages(source)).toMatchObject([
    { kind: 'begin', task: 'answer' },
    { kind: 'verdict', verdict: { status: 'failed', finding: { diagram: { code: { file: 'hello.ts', line: 5 } } } } },
    { kind: 'done' },
  ])
})

test("tasks are checked in the requested order, which may differ from the checks'", async () => {
  const tasks = () => ['a', 'b'].map((id) => ({ id, check: async () => ({}) }))
  const messages = await collectMessages(solved, { tasks: ['b', 'a'] }, { tasks })
  expect(messages.filter(({ kind }) => kind === 'begin')).toMatchObject([{ task: 'b' }, { task: 'a' }])
})

test.each([
  [hello, false],
  [gossip, true],
])('the page learns whether the lab has a quiz (%#)', async (contract, hasQuiz) => {
  expect(await collectMessages(solved, { kind: 'extras' }, contract)).toMatchObject([{ hasQuiz }])
})

test('a file that throws on load is reported with the line, and no task is checked', async () => {
  expect(await collectMessages('function f() {\n  throw new RangeError("no")\n}\nf()')).toEqual([
    { kind: 'unloadable', message: 'Your file threw an error while loading: RangeError: no, at hello.ts:2' },
  ])
})

test("a check that throws is blamed on the student's code only if it doesn't throw for the reference", async () => {
  const reference = async () => ({ call: () => ({ ok: true }) })
  const endOf = async (check) =>
    (await collectMessages(solved, {}, { reference, tasks: () => [{ id: 'a', check }] })).at(-1).kind
  expect(await endOf(async (subject) => ((await subject()).call('missing', []).ok ? {} : JSON.parse('')))).toBe(
    'stopped',
  )
  expect(await endOf(async () => JSON.parse(''))).toBe('broken')
})

test.each([
  ['exceeded 100 million steps', 0],
  ['ran for 7 seconds', 1],
])('an infinite loop is reported with its line once it has %s', async (reason, msPerReading) => {
  let now = 0
  const source = solved.replace('if (type', '\nfor (;;);\nif (type')
  expect((await collectMessages(source, {}, hello, () => (now += msPerReading))).at(-1)).toEqual({
    kind: 'stopped',
    message: `Your code was stopped in onMessage, because it ${reason}, at hello.ts:4. Look for an infinite loop.`,
    loop: { file: 'hello.ts', line: 4 },
  })
})

test("a heartbeat is sent when the student's code returns, at most once every 200 ms", async () => {
  let now = 1000
  const questions = async (createSubject) => {
    const subject = await createSubject()
    for (now of [1199, 1200, 1399, 1400]) subject.call('f', [])
  }
  const messages = await collectMessages('export const f = () => 1', { kind: 'questions' }, { questions }, () => now)
  expect(messages.map(({ kind }) => kind)).toEqual(['alive', 'alive', 'questions'])
})

test("the random seed for a lab's questions is derived from a hash of the student's code", async () => {
  // The SHA-256 of the empty string begins with e3b0.
  const messages = await collectMessages('', { kind: 'questions' }, { questions: async (_, seed) => [seed] })
  expect(messages).toEqual([{ kind: 'questions', questions: [1000 + 0xe3b0] }])
})

test('a check that runs the nodes in one realm names the variable that they shared, and marks its replay', async () => {
  const source = `const rumors = new Map(); ${solutionText('03-gossip', 'gossip.ts').replaceAll('this.#rumors', 'rumors')}`
  const messages = await collectMessages(source, { tasks: ['deliver'] }, gossip)
  expect(messages[1].verdict.finding).toMatchObject({
    cause: expect.stringContaining('they changed rumors.'),
    together: true,
  })
})

test('checks only the requested tasks, and gives a task no verdict before its soak tests, which run last', async () => {
  const calls: string[] = []
  const task = (id: string, hasSoak: boolean) => ({
    id,
    hasSoak,
    check: async (_subject, stage = 'all') => (calls.push(`${id} ${stage}`), {}),
  })
  const tasks = () => [task('a', true), task('b', false), task('c', true)]
  const messages = await collectMessages(solved, { tasks: ['a', 'b'] }, { tasks })
  expect(calls).toEqual(['a short', 'b all', 'a soak'])
  expect(messages.flatMap(({ verdict }) => verdict?.task ?? [])).toEqual(['b', 'a'])
})

import type { Address, Host, Message } from '@peerlab/engine'
import {
  each,
  explain,
  judgeCalls,
  judgeTask,
  labContract,
  LocalSubject,
  publicDraw,
  TaskRecorder,
  type ContractTask,
  type Property,
} from '@peerlab/engine/judging'
import { Hello } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'

const spec = { scenario: 'hello', seed: 11, parameters: { size: 8 } }

const answers: Property = each(
  'each hello gets an answer',
  ({ trace }) =>
    [...trace.events()]
      .filter(({ node, kind, subject }) => node === 1 && kind === 'message' && (subject as Message).type === 'hello')
      .map((event) => ({ event })),
  ({ event }, { sentBy }) => sentBy(event.number).length === 0 && { expected: 'an answer', happened: 'silence' },
)

function taskWith(part: Property | ContractTask['check']): ContractTask {
  const parts = [typeof part === 'function' ? part : { spec, properties: [part] }]
  const definition = { lab: '00-hello', reference: { Hello }, fuzzer: () => ({ spec }), tasks: () => ({ parts }) }
  return labContract({ ...definition, interpret: (evidence) => evidence }).tasks(publicDraw)[0]!
}

/** Runs a task on code that never answers, and that calls `onMessage` with a function for printing. */
async function fail(task: ContractTask, onMessage: (print: (text: string) => void, from: Address) => void = () => {}) {
  const output: string[] = []
  const print = (text: string): void => recorder.print(text)
  const exports = {
    Hello: class {
      constructor(host: Host) {
        print(`I am ${host.address}`)
      }
      onMessage = (from: Address): void => onMessage(print, from)
    },
    double: (value: number) => (print(`doubling ${value}`), value + 2),
  }
  const recorder = new TaskRecorder(
    async () => new LocalSubject(exports),
    (line) => output.push(line),
  )
  const verdict = await judgeTask(task, recorder.subject)
  if (verdict.status === 'passed') expect.fail('expected the task to fail')
  const finding = await recorder.annotate(verdict.finding)
  const { operations, index, reason } = (await recorder.failingRun(finding))!
  return { finding, output, reason, operation: operations[index] }
}

test('shows the output of the smallest failing run, and marks the failing handler', async () => {
  const { finding, output, reason, operation } = await fail(taskWith(answers), (print, from) => print(`from ${from}`))
  expect(explain(finding, '00-hello')).toContain(
    'console     [0 ms, node 1] I am node 1\n          > [38 ms, node 1] from node 0\n',
  )
  expect(output[0]).toBe('[0 ms, node 1] I am node 1')
  expect([reason, operation]).toMatchObject(['cause', { kind: 'deliver', node: 1, event: { kind: 'message' } }])
})

test('omits the output of a hidden test', async () => {
  expect(explain((await fail(taskWith(answers))).finding, '00-hello', true)).not.toContain('I am')
})

test('an error report names the node and gives the location of the handler that threw', async () => {
  const { finding, reason, operation } = await fail(taskWith(answers), (_, from) => {
    throw new Error(`unknown peer ${from}`)
  })
  expect(finding.happened).toContain('unknown peer node 0')
  expect([reason, operation]).toMatchObject(['threw', { kind: 'deliver', event: { kind: 'message' } }])
})

test.each([
  ['node 1 never finished', [1], 'nearest', 'message'],
  ['too many packets', [], 'start', 'start'],
])(
  'the debugger still finds a relevant handler for the failure "%s", which no single event caused',
  async (happened, nodes, expectedReason, kind) => {
    const property: Property = {
      title: 'finishes',
      check: ({ sent }) =>
        sent.some(({ from }) => from === 1) ? undefined : { expected: 'progress', happened, nodes },
    }
    const { reason, operation } = await fail(taskWith(property))
    expect([reason, operation]).toMatchObject([expectedReason, { node: 1, event: { kind } }])
  },
)

test('identifies which call failed when a task tests a standalone function', async () => {
  const calls = [2, 3, 4].map((value) => ({
    ...{ name: 'double', args: [value], expected: String(2 * value) },
    problemIn: (result: unknown) => (result === 2 * value ? undefined : 'wrong'),
  }))
  const { finding, operation } = await fail(taskWith((subject) => judgeCalls('doubles', calls, spec, subject)))
  expect(operation).toEqual({ kind: 'call', name: 'double', args: [3] })
  expect(finding.logs?.lines).toEqual([{ text: 'doubling 2' }, { text: 'doubling 3', isAtFailure: true }])
})

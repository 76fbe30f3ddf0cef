/** These tests use a minimal lab in which node 1 must answer each hello with one welcome. */
import type { Host, Message } from '@peerlab/engine'
import {
  each,
  explain,
  inject,
  judgeTask,
  labContract,
  leavesMessagesAlone,
  LocalSubject,
  publicDraw,
  sendsToKnown,
  type Case,
  type ContractTask,
  type Finding,
  type Property,
  type Verdict,
} from '@peerlab/engine/judging'
import { Hello } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'

const answers: Property = {
  ...each(
    'each hello gets one answer',
    ({ trace }) =>
      [...trace.events()].flatMap((event) => {
        const isHello = event.node === 1 && event.kind === 'message' && (event.subject as Message).type === 'hello'
        return isHello ? [{ event }] : []
      }),
    ({ event }, { sentBy }) => {
      const { length } = sentBy(event.number)
      return length !== 1 && { expected: 'one answer', happened: `${length} answers` }
    },
  ),
  measure: ({ sent, spec }) => ({ name: 'Packets', value: sent.length, limit: spec.seed }),
}

type Handler = (host: Host, from: number, message: Message) => void

/** Builds a module whose node runs the given handlers. The tests use a single timer, `tick`. */
const nodeThat = (onMessage: Handler, onTimer?: (host: Host) => void, onStart?: (host: Host) => void) => ({
  Hello: class {
    readonly #host: Host
    constructor(host: Host) {
      this.#host = host
    }
    onMessage(from: number, message: Message): void {
      onMessage(this.#host, from, message)
    }
    onStart(): void {
      onStart?.(this.#host)
    }
    onTimer(): void {
      onTimer?.(this.#host)
    }
  },
})
const answer = (host: Host, from: number): void => host.send(from as never, { type: 'welcome' })

const defaultCase: Case = { spec: { scenario: 'hello', seed: 11, parameters: { size: 8 } }, properties: [answers] }

type Parts = readonly (Case | ContractTask['check'])[]

async function runTask(exports: Record<string, unknown>, cases: Parts = [defaultCase]): Promise<Verdict> {
  const contract = labContract({
    ...{ lab: '00-hello', reference: { Hello }, interpret: (evidence) => evidence },
    always: [leavesMessagesAlone('make a new one'), sendsToKnown],
    fuzzer: () => ({ spec: defaultCase.spec }),
    tasks: () => ({ answer: cases }),
  })
  return judgeTask(contract.tasks(publicDraw)[0]!, async () => new LocalSubject(exports))
}

const findingOf = async (...args: Parameters<typeof runTask>): Promise<Finding> => {
  const verdict = await runTask(...args)
  if (verdict.status === 'passed') expect.fail('expected the task to fail')
  return verdict.finding
}

test('passes a correct solution and averages its metrics over all runs', async () => {
  const small = { ...defaultCase, spec: { ...defaultCase.spec, parameters: { size: 4 } } }
  // Every node except the first accounts for a hello and a welcome, which makes 14 packets in one run and 6 in the
  // other run.
  const measured = [{ name: 'Packets', value: 10, limit: 11 }]
  expect(await runTask({ Hello }, [defaultCase, small])).toEqual({ task: 'answer', status: 'passed', measured })
})

test('reports the expected behavior, actual behavior, and cause for the smallest failing run', async () => {
  const actions = [inject(300, 3, 1, { type: 'hello' }), inject(400, 4, 1, { type: 'welcome' })]
  const silent = nodeThat(() => undefined)
  const finding = await findingOf(silent, [{ ...defaultCase, spec: { ...defaultCase.spec, actions } }])
  expect(explain(finding, '00-hello')).toBe(`\
property  each hello gets one answer
expected  one answer
happened  0 answers
why             0 ms  node 0 started
               38 ms  node 1 got hello from node 0
seed      11
network   2 nodes (smallest failing run found)
replay    npx peerlab run "peerlab:hello?seed=11;lab=00-hello;at=38.023;at-node=1;at-event=3;size=2;failed-check=0+answers%3B+expected+one+answer"`)
})

test.each([
  [4000, 'passed'],
  [6000, 'failed'],
])('a goal that is reached at %i ms, with a deadline of 5000 ms in a run of 1000 ms, has %s', async (time, status) => {
  const slow = nodeThat(
    () => undefined,
    (host) => host.report('ready'),
    (host) => host.setTimer('tick', time),
  )
  const goal = (title: string): Property => ({
    title,
    deadline: 5000,
    check: ({ trace }) => (trace.reports.length > 0 ? undefined : { expected: 'a report', happened: 'none' }),
  })
  const spec = { scenario: 'bootstrap', seed: 1, parameters: { size: 2, joining: 0, duration: 1000 } }
  expect(await runTask(slow, [{ spec, properties: [goal('first'), goal('second')] }])).toMatchObject({ status })
  const rule = { ...goal('has no deadline'), deadline: undefined }
  expect(await findingOf(slow, [{ spec, properties: [goal('first'), rule] }])).toMatchObject({
    property: status === 'passed' ? 'has no deadline' : 'first',
    spec,
  })
})

test('reports a missing export without listing any simulation events', async () => {
  expect(await findingOf({ Other: Hello })).toMatchObject({
    ...{
      kind: 'missing',
      property: 'the file has the exports that the task requires',
      expected: 'the export to exist',
    },
    ...{ happened: 'the file must export a class named Hello, but it exports Other', why: [], spec: defaultCase.spec },
  })
})

const throws = (message: string) => (): void => {
  const frames = ['send (/peerlab/engine/core/host.ts:5:3)', 'onMessage (/labs/hello.ts:31:7)']
  throw Object.assign(new TypeError(message), { stack: [message, ...frames].join('\n    at ') })
}

test('reports the event and the source location when a handler throws', async () => {
  const finding = await findingOf(nodeThat(throws('no idea')))
  expect(finding).toMatchObject({ kind: 'crashed', property: 'handlers never throw, regardless of their input' })
  expect(finding.expected).toBe('node 1 to handle a message of type "hello": { type: "hello" }')
  expect(finding.happened).toBe('it threw TypeError: no idea, at hello.ts:31')
  expect(finding.why.map(({ text }) => text)).toEqual(['started', 'got hello from node 0'])
})

test('when an injected message causes a crash, the report marks the message as injected and abbreviates its contents', async () => {
  const message = { type: 'other', bytes: new Uint8Array(3), long: 'x'.repeat(300) }
  const actions = [inject(300, 3, 1, { type: 'hello' }), inject(400, 4, 1, message)]
  const fragile = nodeThat((host, from, { type }) => (type === 'other' ? throws('what?')() : answer(host, from)))
  const { expected, spec } = await findingOf(fragile, [
    defaultCase,
    { ...defaultCase, spec: { ...defaultCase.spec, actions } },
  ])
  const text = `{ type: "other", bytes: Uint8Array(3) 000000, long: "${'x'.repeat(60)}"… (300 characters) }`
  expect(expected).toBe(`node 1 to handle a message of type "other": ${text} (injected by the test)`)
  expect(spec.parameters).toEqual({ size: 5 })
  expect(spec.actions).toEqual([actions[1]])
})

test("when a timer handler throws, the report also shows the node's last received message if that isn't already listed", async () => {
  const stepsOf = async (...args: Parameters<typeof runTask>): Promise<readonly string[]> => {
    const { expected, why } = await findingOf(...args)
    expect(expected).toBe('node 1 to handle its timer "tick"')
    return why.map(({ text }) => text)
  }
  const atOnce = nodeThat((host, from) => (answer(host, from), host.setTimer('tick', 5)), throws('late'))
  expect(await stepsOf(atOnce)).toEqual(['started', 'got hello from node 0', 'timer "tick"'])

  /** The first message sets the timer, and the second message makes the timer's handler throw. */
  const later = nodeThat(
    (host, from) => {
      answer(host, from)
      if (host.storage.get('first') !== undefined) return host.storage.set('second', from)
      host.storage.set('first', from)
      host.setTimer('tick', 500)
    },
    (host) => (host.storage.get('second') === undefined ? undefined : throws('late')()),
  )
  const spec = { ...defaultCase.spec, parameters: { size: 4 }, actions: [inject(300, 3, 1, { type: 'hello' })] }
  expect(await stepsOf(later, [{ ...defaultCase, spec }])).toEqual([
    ...['started', 'got hello from node 0', 'got hello from node 3', 'timer "tick"'],
  ])

  const early = nodeThat(answer, throws('early'), (host) => host.setTimer('tick', 1))
  expect(await stepsOf(early)).toEqual(['started', 'timer "tick"'])
})

test.each([
  [
    'handled 20000 events',
    'the timers',
    nodeThat(
      (host, from) => (answer(host, from), host.setTimer('tick', 1)),
      (host) => host.setTimer('tick', 1),
    ),
  ],
  [
    'sent 6000 packets',
    'the traffic',
    nodeThat(
      (host, from) => (answer(host, from), host.setTimer('tick', 1000)),
      (host) => {
        for (let i = 0; i < 5998; i++) host.send(host.neighbors[0]!, { type: 'noise' })
        host.setTimer('tick', 1000)
      },
    ),
  ],
])('stops an endless run once the nodes have %s', async (usage, what, exports) => {
  const { property, expected, happened } = await findingOf(exports)
  expect(property).toBe('a run takes fewer than 6000 packets and 20000 events')
  expect(expected).toBe(`${what} to stop (a correct solution stays under half of the limit)`)
  expect(happened).toMatch(new RegExp(`^the run was stopped at [\\d.]+ ms, when the nodes had ${usage}$`))
})

test('fails a node that sends to an unknown address, but allows replies to any sender', async () => {
  const guessesAddress = nodeThat((host) => host.send(3 as never, { type: 'welcome' }))
  expect(await findingOf(guessesAddress)).toMatchObject({
    property: 'a node only sends to its neighbors and to nodes that have contacted it',
    expected: 'node 1 to send to an address in host.neighbors or reply to `from`',
    happened:
      'at 38 ms node 1 sent a "welcome" message to a nonexistent address, which isn\'t a neighbor and hasn\'t contacted it',
  })
  const spec = { ...defaultCase.spec, actions: [inject(300, 3, 1, { type: 'hello' })] }
  expect(await runTask({ Hello }, [{ ...defaultCase, spec }])).toMatchObject({ status: 'passed' })
})

test('reports which field a handler modified in a received message', async () => {
  const mutating = nodeThat((host, from, message) => (Object.assign(message, { ttl: 4 }), answer(host, from)))
  expect(await findingOf(mutating)).toMatchObject({
    property: "handlers don't modify the messages they receive",
    expected: 'make a new one',
    happened:
      'at 38 ms node 1 changed the message it received (message.ttl: undefined → 4), but other nodes may share that object',
  })
})

test("a task's check functions run after its simulations, and stop at the first failure", async () => {
  const finding: Finding = {
    ...{ kind: 'failed', property: 'two is two', expected: '2', happened: '3', why: [], spec: defaultCase.spec },
  }
  const called: string[] = []
  const check = (name: string, found?: Finding) => async () => (called.push(name), found ? { finding: found } : {})
  expect(await runTask({ Hello }, [check('first'), defaultCase])).toMatchObject({
    status: 'passed',
    measured: [{ value: 14 }],
  })
  expect(await runTask({ Hello }, [check('second', finding), check('third'), defaultCase])).toMatchObject({ finding })
  expect(
    await findingOf(
      nodeThat(() => undefined),
      [check('fourth'), defaultCase],
    ),
  ).toMatchObject({ happened: '0 answers' })
  expect(called).toEqual(['first', 'second'])
  expect(await judgeTask({ id: 'plain', check: check('fifth') }, async () => new LocalSubject({}))).toEqual({
    ...{ task: 'plain', status: 'passed', measured: [] },
  })
})

test('reportedBy() returns the reports emitted while a given event was being handled', async () => {
  const reportsOnce: Property = each(
    'a handler reports at most once',
    ({ trace }) => [...trace.events()].map((event) => ({ event })),
    ({ event }, { reportedBy }) =>
      reportedBy(event.number).length > 1 && { expected: 'one', happened: reportedBy(event.number)[1]!.event },
  )
  const reportsTwice = nodeThat((host, from) => (answer(host, from), host.report('one'), host.report('two')))
  expect(
    await runTask(
      nodeThat((host, from) => (answer(host, from), host.report('one'))),
      [{ ...defaultCase, properties: [reportsOnce] }],
    ),
  ).toMatchObject({ status: 'passed' })
  expect(await findingOf(reportsTwice, [{ ...defaultCase, properties: [reportsOnce] }])).toMatchObject({
    happened: 'two',
  })
})

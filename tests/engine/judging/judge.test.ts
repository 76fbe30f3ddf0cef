/** What a judge finds in a small lab: node 1 has to answer each hello with one welcome. */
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

/** Node 1 does this with each message; `tick` is its only timer. */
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

const usual: Case = { spec: { scenario: 'hello', seed: 11, parameters: { size: 8 } }, properties: [answers] }

type Parts = readonly (Case | ContractTask['check'])[]

async function judged(exports: Record<string, unknown>, cases: Parts = [usual]): Promise<Verdict> {
  const contract = labContract({
    ...{ lab: '00-hello', reference: { Hello }, interpret: (evidence) => evidence },
    always: [leavesMessagesAlone('make a new one'), sendsToKnown],
    fuzzer: () => ({ spec: usual.spec }),
    tasks: () => ({ answer: cases }),
  })
  return judgeTask(contract.tasks(publicDraw)[0]!, async () => new LocalSubject(exports))
}

const findingOf = async (...args: Parameters<typeof judged>): Promise<Finding> => {
  const verdict = await judged(...args)
  if (verdict.status === 'passed') expect.fail('nothing was found')
  return verdict.finding
}

test('what is right passes, with the mean of what it took over all runs', async () => {
  const small = { ...usual, spec: { ...usual.spec, parameters: { size: 4 } } }
  // A hello and a welcome for each node but the first: 14 in one run, 6 in the other.
  const measured = [{ name: 'Packets', value: 10, limit: 11 }]
  expect(await judged({ Hello }, [usual, small])).toEqual({ task: 'answer', status: 'passed', measured })
})

test('a finding says what should be, what was and why, in the smallest run that still shows it', async () => {
  const actions = [inject(300, 3, 1, { type: 'hello' }), inject(400, 4, 1, { type: 'welcome' })]
  const silent = nodeThat(() => undefined)
  const finding = await findingOf(silent, [{ ...usual, spec: { ...usual.spec, actions } }])
  expect(explain(finding, '00-hello')).toBe(`\
property  each hello gets one answer
expected  one answer
happened  0 answers
why             0 ms  node 0 started
               38 ms  node 1 got hello from node 0
seed      11
network   2 nodes (the smallest found that still fails)
replay    npx peerlab run "peerlab:hello?seed=11;lab=00-hello;at=38.023;size=2"`)
})

test('an export that is not there is no run to look at', async () => {
  expect(await findingOf({ Other: Hello })).toMatchObject({
    ...{ kind: 'missing', property: 'the file exports what the task needs', expected: 'the export to be there' },
    ...{ happened: 'the file must export a class named Hello; it exports Other', why: [], spec: usual.spec },
  })
})

const throws = (message: string) => (): void => {
  const frames = ['send (/peerlab/engine/core/host.ts:5:3)', 'onMessage (/labs/hello.ts:31:7)']
  throw Object.assign(new TypeError(message), { stack: [message, ...frames].join('\n    at ') })
}

test('an error is a finding, with the event that the node could not handle, and the place in its code', async () => {
  const finding = await findingOf(nodeThat(throws('no idea')))
  expect(finding).toMatchObject({ kind: 'crashed', property: 'no handler throws, whatever comes in' })
  expect(finding.expected).toBe('node 1 to handle a message of type "hello": {"type":"hello"}')
  expect(finding.happened).toBe('it threw TypeError: no idea, at hello.ts:31')
  expect(finding.why.map(({ text }) => text)).toEqual(['started', 'got hello from node 0'])
})

test('what breaks a node and comes from nobody is shown as made up, with its bytes counted and its length cut', async () => {
  const message = { type: 'other', bytes: new Uint8Array(3), long: 'x'.repeat(300) }
  const actions = [inject(300, 3, 1, { type: 'hello' }), inject(400, 4, 1, message)]
  const weak = nodeThat((host, from, { type }) => (type === 'other' ? throws('what?')() : answer(host, from)))
  const { expected, spec } = await findingOf(weak, [usual, { ...usual, spec: { ...usual.spec, actions } }])
  const text = `{"type":"other","bytes":"3 bytes","long":"${'x'.repeat(300)}"}`.slice(0, 200)
  expect(expected).toBe(
    `node 1 to handle a message of type "other": ${text} …, which a stranger had made up or changed`,
  )
  expect(spec.parameters).toEqual({ size: 5 })
  expect(spec.actions).toEqual([actions[1]])
})

test('a timer that breaks a node is shown with the last message before it, unless that had set it', async () => {
  const stepsOf = async (...args: Parameters<typeof judged>): Promise<readonly string[]> => {
    const { expected, why } = await findingOf(...args)
    expect(expected).toBe('node 1 to handle its timer "tick"')
    return why.map(({ text }) => text)
  }
  const atOnce = nodeThat((host, from) => (answer(host, from), host.setTimer('tick', 5)), throws('late'))
  expect(await stepsOf(atOnce)).toEqual(['started', 'got hello from node 0', 'timer "tick"'])

  /** It breaks over the second message, and the first has set the timer. */
  const later = nodeThat(
    (host, from) => {
      answer(host, from)
      if (host.storage.get('first') !== undefined) return host.storage.set('second', from)
      host.storage.set('first', from)
      host.setTimer('tick', 500)
    },
    (host) => (host.storage.get('second') === undefined ? undefined : throws('late')()),
  )
  const spec = { ...usual.spec, parameters: { size: 4 }, actions: [inject(300, 3, 1, { type: 'hello' })] }
  expect(await stepsOf(later, [{ ...usual, spec }])).toEqual([
    ...['got hello from node 3', 'started', 'got hello from node 0', 'timer "tick"'],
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
])('a run without an end is stopped when the nodes have %s', async (did, what, exports) => {
  const { property, expected, happened } = await findingOf(exports)
  expect(property).toBe('a run takes fewer than 6000 packets and 20000 events')
  expect(expected).toBe(`${what} to end; a correct solution needs less than half of that here`)
  expect(happened).toMatch(new RegExp(`^by [\\d.]+ ms the nodes had ${did}, and the run was stopped$`))
})

test('nobody sends to whom it cannot know, but to whoever has written before', async () => {
  const stranger = nodeThat((host) => host.send(3 as never, { type: 'welcome' }))
  expect(await findingOf(stranger)).toMatchObject({
    property: 'a node only sends to its neighbors, and to nodes that have sent it a message',
    expected: 'node 1 to send to addresses from host.neighbors, or to answer `from`',
    happened: 'at 38 ms node 1 sent a "welcome" to an address that no node has, which is none of them',
  })
  const spec = { ...usual.spec, actions: [inject(300, 3, 1, { type: 'hello' })] }
  expect(await judged({ Hello }, [{ ...usual, spec }])).toMatchObject({ status: 'passed' })
})

test('a handler that changes its message is found, and where', async () => {
  const greedy = nodeThat((host, from, message) => (Object.assign(message, { ttl: 4 }), answer(host, from)))
  expect(await findingOf(greedy)).toMatchObject({
    property: 'a handler does not change the message it gets',
    expected: 'make a new one',
    happened:
      'at 38 ms node 1 changed the message it received (message.ttl: undefined → 4); others may hold the same object',
  })
})

test('checks without a run come after the runs of a task, and the first that finds something ends it', async () => {
  const finding: Finding = {
    ...{ kind: 'failed', property: 'two is two', expected: '2', happened: '3', why: [], spec: usual.spec },
  }
  const asked: string[] = []
  const check = (name: string, found?: Finding) => async () => (asked.push(name), found ? { finding: found } : {})
  expect(await judged({ Hello }, [check('first'), usual])).toMatchObject({
    status: 'passed',
    measured: [{ value: 14 }],
  })
  expect(await judged({ Hello }, [check('second', finding), check('third'), usual])).toMatchObject({ finding })
  expect(
    await findingOf(
      nodeThat(() => undefined),
      [check('fourth'), usual],
    ),
  ).toMatchObject({ happened: '0 answers' })
  expect(asked).toEqual(['first', 'second'])
  expect(await judgeTask({ id: 'plain', check: check('fifth') }, async () => new LocalSubject({}))).toEqual({
    ...{ task: 'plain', status: 'passed', measured: [] },
  })
})

test('what a node reports is known by the event in which it did', async () => {
  const quiet: Property = each(
    'nobody reports twice',
    ({ trace }) => [...trace.events()].map((event) => ({ event })),
    ({ event }, { reportedBy }) =>
      reportedBy(event.number).length > 1 && { expected: 'one', happened: reportedBy(event.number)[1]!.event },
  )
  const loud = nodeThat((host, from) => (answer(host, from), host.report('one'), host.report('two')))
  expect(
    await judged(
      nodeThat((host, from) => (answer(host, from), host.report('one'))),
      [{ ...usual, properties: [quiet] }],
    ),
  ).toMatchObject({ status: 'passed' })
  expect(await findingOf(loud, [{ ...usual, properties: [quiet] }])).toMatchObject({ happened: 'two' })
})

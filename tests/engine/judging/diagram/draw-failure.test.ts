import { runInThisContext } from 'node:vm'
import {
  each,
  firstFinding,
  gather,
  inject,
  judgeCalls,
  LocalSubject,
  offline,
  received,
  TaskRecorder,
  type Expectation,
  type SequenceFigure,
} from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'

const hello = inject(10, 3, 1, { type: 'hello', id: 'h1' })

function recorderFor(source: string): TaskRecorder {
  const exports = runInThisContext(source, { filename: 'lab.ts' }) as Record<string, unknown>
  return new TaskRecorder(
    async () => new LocalSubject(exports),
    () => undefined,
  )
}

/** Draws the failure at node 1's last injected hello. The handler is on line 3, and its body starts on line 5. */
async function draw(body: string[], expectation: Expectation, actions = [hello]) {
  const source = [
    '({ Hello: class Hello {',
    '  constructor(host) { this.host = host; this.seen = new Set(); this.all = [] }',
    '  onMessage(from, { id }) {',
    '    if (!id) return',
    ...body.map((line) => `    ${line}`),
    '  }',
    '  #decide() {}',
    '  onTimer() {}',
    '} })',
  ].join('\n')
  const recorder = recorderFor(source)
  const spec = { scenario: 'hello', seed: 1, parameters: { size: 8 }, actions }
  const property = each(
    'reacts',
    (run) =>
      received(run, 'hello')
        .filter(({ from }) => from > 1)
        .slice(-1),
    () => expectation,
  )
  const finding = firstFinding(gather(spec, await recorder.subject(), 'Hello'), [property])!
  const diagram = (await recorder.annotate(finding, { 'lab.ts': source })).diagram!
  return { ...diagram, figure: diagram.figure as SequenceFigure }
}

const send = (n: number): string => `this.host.send(from, { type: 'welcome', n: ${n} })`
const prose = {
  expected: 'node 1 to behave',
  happened: 'node 1 said "No. Never". It told all but node 6',
  cause: 'Why?',
}

test('marks the wrong one of three similar sends, and its line', async () => {
  const { figure, code } = await draw([send(1), send(2), send(3)], {
    neverSends: { message: { type: 'welcome', n: 2 } },
  })
  expect(figure.messages.filter(({ fault }) => fault)).toMatchObject([{ from: 1, to: 3, detail: 'n 2' }])
  expect(code).toEqual({ file: 'lab.ts', line: 6, method: 'onMessage', note: 'Sent welcome to node 3' })
})

test('marks the wrong one of two reports with the same name', async () => {
  const body = [1, 2].map((id) => `this.host.report('piece', { id: ${id} })`)
  const { code } = await draw(body, { ...prose, report: { event: 'piece', detail: { id: 1 } } })
  expect(code).toMatchObject({ line: 5, note: 'Reported piece 1 at node 1' })
})

test('draws a message that was never sent, and marks the handler', async () => {
  const { figure, code, sentence } = await draw([], { sends: { to: 5, message: 'welcome' } })
  expect(sentence).toEqual({ should: 'Node 1 should send welcome to node 5', but: 'it sent nothing' })
  expect(figure.nodes.map(({ node }) => node)).toEqual([1, 3, 5])
  expect(figure.messages).toMatchObject([
    { label: 'hello h1', sentAt: 0, receivedAt: 1 },
    { to: 5, sentAt: 1, status: 'missing', fault: 'never sent' },
  ])
  expect(code?.line).toBe(3)
})

test.each([
  ['crashed', 'lost', { time: 1, input: { action: 'crash', with: { node: 3 } } }],
  ['scripted', 'sent', offline(3, 3)],
])('a message to a %s peer is drawn as %s', async (_, status, action) => {
  const { figure } = await draw([send(1)], { packets: 0 }, [action, hello])
  expect(figure.messages.at(-1)?.status).toBe(status)
})

test('a finding in plain text is shown as written, with its causal chain', async () => {
  const { headline, note, figure } = await draw([], prose)
  expect(headline).toBe(`Expected: node 1 to behave\nHappened: ${prose.happened}`)
  expect(note).toBe('Why?')
  expect(figure.events).toMatchObject([
    { node: 3, kind: 'action' },
    { node: 1, fault: 'check fails here' },
  ])
})

test('collapses everything beyond three nodes and eight events, but never the fault', async () => {
  const actions = Array.from({ length: 20 }, (_, i) => inject(200 * i + 1, 2 + (i % 5), 1, { type: 'hello' }))
  const { figure } = await draw([], { ...prose, related: Array.from({ length: 30 }, (_, i) => 12 + i) }, actions)
  expect(figure.nodes).toHaveLength(3)
  expect(figure.events).toHaveLength(8)
  expect(figure.events.at(-1)?.fault).toBeDefined()
  expect(figure.events.at(-1)?.skipped).toBeGreaterThan(10)
})

test("marks the line that threw, without the error's control characters", async () => {
  const { code, sentence } = await draw(['', 'throw new RangeError("a\\x1b[2J")'], undefined)
  expect(code).toMatchObject({ line: 6, note: 'Threw RangeError' })
  expect(sentence.but).toContain('a [2J')
})

test.each([
  ['#decide', 7],
  ['#renamed', 5],
])('a check that blames %s marks line %i', async (method, line) => {
  expect((await draw([send(1)], { ...prose, packet: 'welcome', method })).code?.line).toBe(line)
})

test('a check can ask for no mark', async () => {
  expect((await draw([send(1)], { ...prose, packet: 'welcome', method: null })).code).toBeUndefined()
})

test('draws a neglected node, and when it was down', async () => {
  const crash = { time: 1, input: { action: 'crash', with: { node: 5 } } }
  const { figure } = await draw([], { ...prose, neglected: { node: 5, mark: 'skipped' } }, [crash, hello])
  expect(figure.nodes).toMatchObject([
    { node: 1 },
    { node: 3 },
    { node: 5, neglected: 'skipped', downtime: [{ from: 1 }] },
  ])
})

test('a late message is missing at its deadline, and the timer that delays it gets the mark', async () => {
  const body = ["this.host.setTimer('reply', 600)", "this.host.setTimer('expire', 5000)"]
  const { figure, code } = await draw(body, { sends: { to: 3, message: 'welcome' }, due: 400, timer: true })
  expect(figure.events[figure.messages.at(-1)!.sentAt]).toMatchObject({ kind: 'deadline', time: 400 })
  expect(figure.timers).toEqual([{ node: 1, label: 'timer "reply"', setAt: 1, dueTime: figure.events[1]!.time + 600 }])
  expect(code?.line).toBe(5)
})

describe('the earlier change of state', () => {
  const hellos = (count: number) =>
    Array.from({ length: count }, (_, i) => inject(200 * i + 1, 3, 1, { type: 'hello', id: `h${i}` }))
  const forgetful = [
    'this.seen.add(id)',
    "if (id === 'h2') this.seen.delete('h0')",
    "if (id === 'h3') this.seen.add('h00')",
  ]
  const forgot = { ...prose, forgot: { hello: 'h0' } }

  test('names the event that removed a forgotten item, and marks its line', async () => {
    const { earlier, code, figure } = await draw(forgetful, forgot, hellos(6))
    expect(earlier?.text).toMatch(/^At [45]\d\d(\.\d)? ms, `onMessage` removed hello h0 from `seen`\.$/)
    expect(figure.events[0]).toMatchObject({ label: 'gets hello h2 from node 3', change: 'removes hello h0 from seen' })
    expect(code?.line).toBe(6)
  })

  test('shows the state at the removal, rather than at the symptom', async () => {
    const { state } = await draw(forgetful, forgot, hellos(6))
    expect(state?.rows[0]).toEqual({ name: 'seen', value: '{"h0", "h1"}', change: 'added "h2", removed "h0"' })
  })

  test('tells a stale field from one that was never written', async () => {
    const { state } = await draw(["if (id === 'h1' && !this.seen.has(id)) this.all.push(7)"], prose, hellos(4))
    expect(state?.rows).toMatchObject([
      { name: 'message', value: '{ type: "hello", id: "h3" }' },
      { name: 'unchanged', value: 'seen = {}', remark: 'since startup' },
      { name: 'all', value: '[7]', remark: expect.stringMatching(/^unchanged since [23]\d\d\b/) },
    ])
  })

  test("keeps the input's entry when it shortens a collection", async () => {
    const { state } = await draw(['for (let i = 50; i > 0; i--) this.seen.add(`h${i}`)'], prose, hellos(3))
    expect(state?.rows[0]?.value).toMatch(/^\{"h50", .*"h2", … 4\d more\}$/)
  })

  test('lists the timers that the handler set and canceled', async () => {
    const { state } = await draw(["this.host.cancelTimer('h0')", 'this.host.setTimer(id, 900)'], prose, hellos(2))
    expect(state?.rows.find(({ name }) => name === 'timers')?.change).toBe('set "h1" to fire in 900 ms, canceled "h0"')
  })

  test('finds the exact event when the state is too large to compare after each one', async () => {
    const { figure } = await draw([...forgetful, "this.padding = Array(900).fill('x'.repeat(200))"], forgot, hellos(20))
    expect(figure.events[0]?.label).toBe('gets hello h2 from node 3')
  })

  test("doesn't blame a removal if another field still has the item", async () => {
    const { earlier, code } = await draw([...forgetful, 'this.all.push(id)'], forgot, hellos(6))
    expect(earlier?.text).toContain('but `all` still had it')
    expect(code?.line).toBe(3)
  })

  test("doesn't mistake a counter for a numbered item", async () => {
    const body = ['this.all[0] = { count: this.seen.add(id).size }']
    expect((await draw(body, { ...prose, forgot: { piece: 2 } }, hellos(6))).earlier).toBeUndefined()
  })
})

test.each([
  [7, 'max'],
  [3, 'min'],
])('charts the value %i against a %s of 5', async (value, bound) => {
  const measured = { name: 'Hops', value, limit: 5 }
  expect((await draw([], { ...prose, measured })).figure).toEqual({ kind: 'measurement', ...measured, bound })
})

test('lists a failing call after those that passed, with its bits', async () => {
  const source = '({\n  double(n) { return n * n }\n})'
  const recorder = recorderFor(source)
  const bits = { a: Uint8Array.of(9, 255, 0), b: Uint8Array.of(9, 255, 64) }
  const calls = [2, 3, 4].map((n) => ({
    name: 'double',
    args: [n],
    bits,
    expected: String(2 * n),
    problemIn: (result: unknown) => (result === 2 * n ? undefined : 'it returned something else'),
  }))
  const { finding } = await judgeCalls('doubles', calls, { scenario: 'hello', seed: 1 }, recorder.subject)
  expect((await recorder.annotate(finding!, { 'lab.ts': source })).diagram).toMatchObject({
    setting: 'on call 2 of 3',
    code: { line: 2 },
    figure: {
      calls: [{ passed: true }, { call: 'double(3)', expected: '6', actual: '9', passed: false }],
      bits: { offset: 8, firstDifference: 17, rows: [{ bits: '1111111100000000' }, { bits: '1111111101000000' }] },
    },
  })
})

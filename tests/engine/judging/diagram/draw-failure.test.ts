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
async function draw(
  body: string[],
  expectation: Expectation | ((run) => Expectation),
  actions = [hello],
  helper: string[] = [],
) {
  const source = [
    '({ Hello: class Hello {',
    '  constructor(host) { this.host = host; this.seen = new Set(); this.all = [] }',
    '  onMessage(from, { id }) {',
    '    if (!id) return',
    ...body.map((line) => `    ${line}`),
    '  }',
    ...helper,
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
    (_, run) => (typeof expectation === 'function' ? expectation(run) : expectation),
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
  ['crashed after it sent', 'lost', [hello, { time: 11, input: { action: 'crash', with: { node: 3 } } }]],
  ['sends after its crash', 'sent', [{ time: 1, input: { action: 'crash', with: { node: 3 } } }, hello]],
  ['is scripted', 'sent', [offline(3, 3), hello]],
])('a message to a peer that %s is drawn as %s', async (_, status, actions) => {
  const { figure } = await draw([send(1)], { packets: 0 }, actions)
  expect(figure.messages.at(-1)?.status).toBe(status)
  expect(figure.nodes.some(({ downtime }) => downtime)).toBe(status === 'lost')
})

test('marks the rejection of a valid message, rather than the missing reply', async () => {
  const { figure, code } = await draw(["this.host.report('malformed')"], { sends: { to: 3, message: 'welcome' } })
  expect(figure.events.at(-1)?.fault).toBe('wrongly rejected')
  expect(code?.line).toBe(5)
})

test('an exception keeps what the handler reported and sent before it', async () => {
  const { figure } = await draw(["this.host.report('malformed')", send(1), 'throw new TypeError()'], undefined)
  expect(figure.events.at(-1)).toMatchObject({ label: 'reports malformed', fault: 'throws TypeError' })
  expect(figure.messages.at(-1)).toMatchObject({ label: 'welcome', to: 3 })
})

test.each([
  ['this.host.address', 'it sent welcome to itself', 'wrong receiver'],
  ['from', 'it never came', 'never sent'],
])('if an awaited message went to %s, the headline says "%s"', async (receiver, but, mark) => {
  const { sentence, figure } = await draw([`this.host.send(${receiver}, { type: 'welcome' })`], {
    ...prose,
    sentence: { should: 'Node 1 should welcome node 5', but: 'it never came' },
    packet: { to: 5, message: 'welcome' },
  })
  expect(sentence.but).toBe(but)
  expect(figure.messages.flatMap(({ fault }) => fault ?? [])).toEqual([mark])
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

test.each([
  ['Provided: helpers', 5],
  ['Your code', 9],
])('an exception in a helper under "%s" marks line %i', async (heading, line) => {
  const body = ['parse()', `// ── ${heading} ──`, '', 'function parse() {', '  throw new TypeError()', '}']
  expect((await draw(body, undefined)).code?.line).toBe(line)
})

test.each([
  ['TypeError', 'absent', 'is empty, so it has no entry for "absent"'],
  ['TypeError', 'present', undefined],
  ['RangeError', 'absent', undefined],
])('after a %s, the lookup of a key that is %s appears as %s', async (error, key, value) => {
  const { state } = await draw(
    ["this.seen.add('present')", `this.seen.has('${key}')`, `throw new ${error}()`],
    undefined,
  )
  expect(state?.rows[0]?.value).toBe(value)
})

test.each([
  ['reports ready', ["this.host.report('ready')", send(1)]],
  ['reports ready after sending', [send(1), "this.host.report('ready')"]],
])('the row of a wrong packet says "%s"', async (label, body) => {
  expect((await draw(body, { packets: 0 })).figure.events.at(-1)?.label).toBe(label)
})

test.each([
  ['the message', 'ttl', 5],
  ["the node's state", 'seen', 8],
])('if a helper sends the packet, a field of %s (%s) marks line %i', async (_, field, line) => {
  const { code } = await draw(
    ['this.reply(from, { ttl: this.seen.size })'],
    { ...prose, packet: 'welcome', fields: [field] },
    [hello],
    ['  reply(to, rest) {', "    this.host.send(to, { type: 'welcome', ...rest })", '  }'],
  )
  expect(code?.line).toBe(line)
})

test('the mark on a deciding method names the helpers that it calls', async () => {
  const helper = ['  choose() {', '    this.#decide()', '    this.choose()', '  }']
  const { code } = await draw([], { ...prose, method: 'choose' }, [hello], helper)
  expect(code?.note).toBe('The check tests what choose() decides, using #decide()')
})

test("calling a missing method isn't blamed on an earlier lookup, and is quoted as written", async () => {
  const { state, sentence } = await draw(
    ["this.seen.add('present')", "this.seen.has('absent')", 'this.#decide.push(1)'],
    undefined,
  )
  expect(state).toBeUndefined()
  expect(sentence.but).toContain('this.#decide.push is not a function')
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

test("a message that's due later isn't confused with one that the handler sent", async () => {
  const { figure } = await draw([send(1)], { ...prose, packet: { to: 3, message: 'welcome' }, due: 400 })
  expect(figure.messages.filter(({ fault }) => fault)).toMatchObject([{ status: 'missing' }])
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
    expect(figure.events[1]?.change).toBe('removes hello h0 from seen')
    expect(figure.messages[0]).toMatchObject({ label: 'hello h2', from: 3, receivedAt: 1 })
    expect(code?.line).toBe(6)
  })

  test('shows requested state at the removal, rather than at the symptom', async () => {
    const { state } = await draw(forgetful, { ...forgot, state: ['seen'] }, hellos(6))
    expect(state?.rows).toEqual([{ name: 'seen', value: '', change: 'removed "h0"' }])
  })

  test('an exception shows the removal of the item that the message is about', async () => {
    const body = ["if (id === 'h0' && this.seen.size > 0) throw new TypeError('no entry')", ...forgetful]
    const { earlier, code } = await draw(body, undefined, [
      ...hellos(4),
      inject(900, 3, 1, { type: 'hello', id: 'h0' }),
    ])
    expect(earlier?.text).toContain('removed id h0 from `seen`')
    expect(code?.line).toBe(5)
  })

  test('shows that an update left the field at issue alone', async () => {
    const { state } = await draw(
      ['this.peers ??= { a: { count: 0, since: 7 }, b: { since: 9 } }', 'this.peers.a.count++'],
      { ...prose, state: ['peer'], fields: ['since'] },
      hellos(2),
    )
    expect(state?.rows[0]?.change).toBe('a: since still 7')
  })

  test.each([
    ['h0', /with the value 70\. At [23]\d\d ms, `onMessage` removed it\.$/],
    ['h9', /which still had it/],
  ])('if the failing call deletes %s and then adds h0, the clue about h0 matches %s', async (key, text) => {
    const body = [`this.times.delete('${key}')`, "this.times.set('h0', 70)"]
    const withFirst = (run) => ({
      ...forgot,
      related: [received(run, 'hello').find(({ from }) => from === 3)!.event.number],
    })
    const { earlier } = await draw(body, withFirst, hellos(2), ['  times = new Map()'])
    expect(earlier?.text).toMatch(text)
  })

  test('says which call left the wrong value in a field', async () => {
    const body = ["if (id !== 'h3') this.n = id === 'h0' ? 5 : 7", send(7)]
    const { state } = await draw(body, { ...prose, packet: 'welcome', fields: ['n'] }, hellos(4))
    expect(state?.rows[0]?.remark).toMatch(/^unchanged since onMessage at [23]\d\d ms$/)
  })

  test('shows no state for a message that should have been rejected', async () => {
    const { note, state } = await draw(['this.seen.has(id)'], { rejects: true })
    expect(note).toContain('id: "h1"')
    expect(state).toBeUndefined()
  })

  test('shows a collection that the code reads but never fills', async () => {
    const { state } = await draw(['if (!this.seen.has(id)) this.all.push(7)'], prose, hellos(4))
    expect(state?.rows).toEqual([{ name: 'seen', value: '{}', remark: 'read, but never added to' }])
  })

  test.each([
    ['k7', 'includes "k7"'],
    ['k70', 'has no entry for "k70"'],
  ])('shows only the last lookup of a handler that gave up at %s', async (key, value) => {
    const fill = 'for (let i = 0; i < 50; i++) this.seen.add(`k${i}`)'
    const { state } = await draw([fill, "this.seen.has('k1')", `this.seen.has('${key}')`], prose, hellos(2))
    expect(state?.rows).toEqual([{ name: 'seen', value }])
  })

  test('shows the counter behind a wrong value, and no other change', async () => {
    const body = ['this.seen.add(id)', 'this.n ??= 0', "this.host.send(from, { type: 'welcome', n: ++this.n })"]
    const { state } = await draw(body, { sends: { message: { type: 'welcome', n: 1 } } }, hellos(2))
    expect(state?.rows).toEqual([{ name: 'n', value: '1', change: '2' }])
  })

  test('shows the timer that the handler set, on request', async () => {
    const { state } = await draw(['this.host.setTimer(id, 900)'], { ...prose, state: ['timers'] }, hellos(2))
    expect(state?.rows).toEqual([{ name: 'timers', value: 'set "h1" to fire in 900 ms' }])
  })

  test('finds the exact event when the state is too large to compare after each one', async () => {
    const { figure } = await draw([...forgetful, "this.padding = Array(900).fill('x'.repeat(200))"], forgot, hellos(20))
    expect(figure.messages[0]?.label).toBe('hello h2')
  })

  test("doesn't blame a removal if another field still has the item", async () => {
    const { earlier, code } = await draw([...forgetful, 'this.all.push(id)'], forgot, hellos(6))
    expect(earlier?.text).toContain('but `all` still had it')
    expect(code?.line).toBe(3)
  })

  test("doesn't blame the removal of another entry that only mentioned the item", async () => {
    const body = ["this.all = id === 'h0' ? [{ after: id }] : []"]
    expect((await draw(body, forgot, hellos(4))).earlier).toBeUndefined()
  })

  test('follows an item in one entry, although another entry still has it', async () => {
    const body = ["this.offers = { a: id < 'h2' ? [7] : [8], b: [7] }"]
    const { earlier } = await draw(body, { ...prose, forgot: { peer: 'a', piece: 7 } }, hellos(4))
    expect(earlier?.text).toMatch(/^At [45]\d\d ms, `onMessage` removed peer a's piece 7 from `offers`\.$/)
  })

  test.each([
    ['id', 'equal to message.id'],
    ["'other'", undefined],
  ])('says where the wrong value %s came from', async (value, remark) => {
    const body = [`this.host.send(from, { type: 'welcome', n: ${value} })`]
    const { state } = await draw(body, { sends: { message: { type: 'welcome', n: 2 } } })
    expect(state?.rows[0]?.remark).toBe(remark)
  })

  test('shows what a restart lost, and what was saved', async () => {
    const outage = ['crash', 'restart'].map((action, i) => ({ time: 150 + i, input: { action, with: { node: 1 } } }))
    const related = Array.from({ length: 60 }, (_, i) => i + 1)
    const { state } = await draw(['this.seen.add(id)'], { ...prose, related }, hellos(2).toSpliced(1, 0, ...outage))
    expect(state?.rows).toEqual([
      { name: 'seen', value: '{"h0"}', change: '{} after the restart' },
      { name: 'host.storage', value: '{}' },
    ])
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

test('shows the state in a check that drives a node directly, with its names for addresses', async () => {
  const source = '({ Table: class { known = []; onMessage() {} onCommand({ address }) { this.known.push(address) } } })'
  const recorder = recorderFor(source)
  const subject = await recorder.subject()
  subject.create({ class: 'Table', node: 0, address: 1, neighbors: [], stream: [1, 2, 3, 4], storage: [], options: {} })
  for (const now of [1, 2]) {
    const command = { type: 'add', address: now * 1e9 }
    subject.deliver(0, { kind: 'command', now, command })
  }
  const { diagram } = await recorder.annotate(
    {
      ...prose,
      kind: 'failed',
      property: 'adds',
      spec: { scenario: 'hello', seed: 1 },
      why: [{ time: 2, node: 0, text: 'add(b)' }],
      focus: { addressNames: { 1e9: 'a', 2e9: 'b' } },
    },
    { 'lab.ts': source },
  )
  expect(diagram?.state?.rows).toEqual([{ name: 'known', value: '', change: 'added b' }])
})

import { inject, judgeCalls, offline } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { draw, hello, prose, recorderFor, send } from './hello-lab.ts'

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

test("an undefined field's headline doesn't advise leaving the field out", async () => {
  const { sentence } = await draw(["this.host.send(from, { type: 'welcome', n: undefined })"], undefined)
  expect(sentence.but).toBe('message.n is undefined')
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

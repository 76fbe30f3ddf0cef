import { expect, test } from 'vitest'
import {
  callSite,
  findCallers,
  findDefinition,
  findField,
  findRemoval,
  followDispatch,
  topFrame,
} from '../../../../engine/judging/diagram/search-source.ts'

test.each([
  '  onMessage(from: Address, message: Message): void {',
  '  public onMessage(',
  '  onMessage = (from, message) => {',
  '    fn on_message(&mut self, host: &Host) {',
  'func (g *Gossip) OnMessage(from peerlab.Address) {',
])('finds "%s", and not a comment or a call', (line) => {
  const lab = ['// The function onMessage(from) {', '  this.requests.onMessage(from, {', line].join('\r\n')
  expect(findDefinition({ lab }, 'onMessage')).toEqual({ file: 'lab', line: 3 })
})

test("prefers the method of the class under test to a helper's", () => {
  const lab = 'class Helper {\n  onTimer() {}\n}\nclass Gossip {\n  onTimer() {}\n}'
  expect(findDefinition({ lab }, 'onTimer', 'Gossip')?.line).toBe(5)
})

test("skips a library frame whose file has the same name as the student's", () => {
  const stack = '    at ../../engine/protocols/gossip.ts:9:1\n    at gossip.ts:31:7'
  expect(topFrame(stack, { 'gossip.ts': '' })).toEqual({ file: 'gossip.ts', line: 31 })
})

test.each([
  ['this.host.send(to, message)', 9],
  ['for (const peer of to) this.host.send(peer, message)', 2],
  ['this.host.send(to, { ...message, ttl: 1 })', 2],
])('with a helper that runs "%s", the call site is line %i', (body, line) => {
  const sources = { 'lab.ts': `#send(to, message) {\n  ${body}\n}` }
  expect(callSite('at lab.ts:2:3\nat lab.ts:9:5', sources)?.line).toBe(line)
})

const downloader = {
  'lab.ts': `class Downloader {
  readonly #pending = new Map<number, Request>()
  onMessage(from, message) {
    if (message.type === 'have') this.#onHave(from)
    else if (message.type === 'piece' && isValid(message)) this.#onPiece(from)
  }
  onTimer() {
    this.#expire()
  }
  #onHave(from) {}
  #onPiece(from) {
    this.#pending.delete(from)
  }
  #expire() {
    this.#pending.clear()
  }
}`,
}

test.each([
  ['have', 10],
  ['piece', 11],
  ['other(', 3],
])('a message of type %s is handled at line %i', (type, line) => {
  expect(followDispatch(downloader, { file: 'lab.ts', line: 3 }, type).line).toBe(line)
})

test.each([
  [3, 12],
  [7, 15],
])('the handler at line %i removes entries at line %i', (handler, line) => {
  expect(findRemoval(downloader, { file: 'lab.ts', line: handler }, '#pending').line).toBe(line)
})

test("finds a field's declaration", () => {
  expect(findField(downloader, '#pending')?.line).toBe(2)
})

test('findCallers lists each calling method once, innermost first', () => {
  const source = ['pad', 'reply', 'handle'].map((name) => `function ${name}() {\n  work()\n}`).join('\n')
  const stack = [2, 5, 5, 8].map((line) => `at lab.ts:${line}:1`).join('\n')
  expect(findCallers(stack, { 'lab.ts': source }, { file: 'lab.ts', line: 2 })).toEqual([
    { method: 'reply', line: 5 },
    { method: 'handle', line: 8 },
  ])
})

test.each([
  ['probe', 6],
  ['retry', 7],
])('the timer "%s" is handled at line %i', (name, line) => {
  const source = `class Punch {
  onTimer(name) {
    if (name === 'probe') this.#probe()
    if (name === 'retry') this.#retry()
  }
  #probe() {}
  #retry() {}
}`
  expect(followDispatch({ 'lab.ts': source }, { file: 'lab.ts', line: 2 }, name).line).toBe(line)
})

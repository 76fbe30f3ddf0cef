/** Every possible sandbox response must result in a valid reply, a submission error, or SubjectGone. */
import { maxDataSize, maxDepth, maxEffects, SubjectGone, type NodeSetup } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { serialize } from '../../../../compiler/runtime/serialize.ts'
import { EndlessLoop, formatErrorLocation } from '../../../../compiler/runtime/endless-loop.ts'
import { RemoteSubject } from '../../../../cli/grading/sandbox/remote-subject.ts'

/** Creates a proxy for the student's code, backed by a fake sandbox that gives the same response to every request. */
function respondingWith(response: string | undefined) {
  const requests = [] as string[]
  const printed = [] as string[]
  const steps = [] as number[]
  const subject = new RemoteSubject({
    callSandbox: (line) => (requests.push(line), response),
    // Maps each line of the bundle to the same line in a.ts.
    sourceMap: {
      version: 3,
      file: '',
      sourceRoot: '',
      sources: ['a.ts'],
      sourcesContent: [],
      names: [],
      mappings: 'AAAA;AACA',
    },
    onPrint: (text) => void printed.push(text),
    usage: { addSteps: (count) => void steps.push(count), addResponse() {}, addOverwrite() {} },
  })
  const setup: NodeSetup = { class: 'A', node: 4, address: 4, neighbors: [], stream: [9], storage: [], options: {} }
  return { subject, asked: requests, printed, steps, create: () => subject.create(setup) }
}

test('the sandbox gets one "begin" request per run, and a "remove" request only for a node that exists', () => {
  const { subject, asked: requests, create } = respondingWith('{"ok":true,"effects":[]}')
  subject.remove(4)
  expect(requests).toEqual([])
  create()
  subject.deliver(4, { kind: 'start', now: 0 })
  for (const node of [5, 4, 4]) subject.remove(node)
  expect(requests.map((line) => line.split(' ').slice(0, 2).join(' '))).toEqual([
    ...['begin 9', 'create 4', 'deliver 4', 'remove 4'],
  ])
})

test('parses a sandbox response into either a result or a single-line error with its source location', () => {
  const effect = { do: 'report', event: 'a', detail: new Uint8Array([1, 2]) }
  const valid = respondingWith(
    serialize({ ok: true, effects: [effect], changed: 'x'.repeat(600), printed: 'hello', steps: 7 }),
  )
  expect(valid.create()).toEqual({ ok: true, effects: [effect], changed: `${'x'.repeat(500)} …` })
  expect(valid.printed).toEqual(['hello', 'hello'])
  expect(valid.steps).toEqual([7, 7])
  const withEffects = (count: number) => serialize({ ok: true, effects: Array.from({ length: count }, () => null) })
  expect(
    [withEffects(maxEffects), withEffects(maxEffects + 1)].map((text) => respondingWith(text).create().ok),
  ).toEqual([true, false])
  for (const other of ['', '7', 'null', '{}', '{"ok":true}', '{"ok":true,"effects":{}}', '{"ok":1,"effects":[]}'])
    expect(respondingWith(other).create()).toMatchObject({ ok: false, error: { name: 'Error' } })

  const stack = 'Error: b\n  at lab.js:2:1\n  at elsewhere.js:1:1'
  const thrown = respondingWith(
    serialize({ ok: false, error: { name: 'TypeError', message: 'a\r\n b', stack } }),
  ).create()
  expect(thrown).toEqual({ ok: false, error: { name: 'TypeError', message: 'a b', stack: '    at a.ts:2:1' } })
  expect(formatErrorLocation((thrown as { error: Parameters<typeof formatErrorLocation>[0] }).error)).toBe(
    ', at a.ts:2',
  )
  expect(formatErrorLocation({ name: '', message: '' })).toBe('')
})

test("throws if the sandbox reports an infinite loop or doesn't respond", () => {
  const endless = serialize({ ok: false, error: { name: 'EndlessLoop', message: 'exceeded 100 million steps' } })
  expect(() => respondingWith(endless).create()).toThrow(EndlessLoop)
  expect(() => respondingWith(undefined).create()).toThrow(SubjectGone)
})

test("truncates an error's name, message, and stack", () => {
  const errorOf = (error: object) => (respondingWith(serialize({ error })).create() as { error: object }).error
  const name = 'n'.repeat(100)
  const message = 'm'.repeat(2000)
  expect(errorOf({ name, message })).toStrictEqual({ name, message })
  expect(errorOf({ name: `${name}n`, message: `${message}m` })).toEqual({ name: `${name} …`, message: `${message} …` })
  expect(errorOf({ name: 7, message: 'a  \n  b\nc', stack: 7 })).toStrictEqual({ name: 'Error', message: 'a b c' })
  const stack = `lab.js:1:1 lab.js:0:1 lab.js:2:10${' '.repeat(8000)}lab.js:1:1`
  expect(errorOf({ stack })).toMatchObject({ stack: '    at a.ts:1:1\n    at a.ts:2:1' })
  expect(formatErrorLocation({ name, message, stack: 'x    at a.ts:1:1\n    at b.ts:1:1 x\n    at c.ts:12:34' })).toBe(
    ', at c.ts:12',
  )
})

test('a function call passes its arguments to the sandbox and returns the result, ignoring response fields of the wrong type', () => {
  const {
    subject,
    asked: requests,
    printed,
    steps,
    create,
  } = respondingWith(serialize({ ok: true, value: [1], effects: [], printed: 1, steps: '1', changed: 1 }))
  expect(subject.call('f', [2])).toEqual({ ok: true, value: [1] })
  expect(requests).toEqual(['begin 0 ', 'call -1 ["f",[2]]'])
  expect(create()).toStrictEqual({ ok: true, effects: [] })
  expect(printed).toStrictEqual([])
  expect(steps).toStrictEqual([])
  subject.deliver(4, { kind: 'start', now: 0 })
  expect(requests.at(-1)).toBe('deliver 4 [4,{"kind":"start","now":0}]')
  expect(respondingWith('{"ok":true,"effects":"no"}').create()).toMatchObject({
    error: { message: expect.stringContaining('no effects array') as string },
  })
})

test("rejects an effect that's valid JSON but not plain data", () => {
  const replyTo = (detail: string) =>
    respondingWith(`{"ok":true,"effects":[{"do":"report","event":"a","detail":${detail}}]}`).create()
  const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth)
  for (const [detail, problem] of [
    ['[1,1e999]', 'effect 0.detail[1] is Infinity'],
    ['{"a":-1e999}', 'effect 0.detail.a is -Infinity'],
    ['{"__proto__":1}', 'has a key named __proto__'],
    ['{"\\u005f_proto__":1,"bytes":{"~":"aa"}}', 'has a key named __proto__'],
    [nested(maxDepth), 'is nested deeper'],
    [`"${'x'.repeat(maxDataSize)}"`, 'exceeds the total size limit'],
  ] as const)
    expect(replyTo(detail)).toMatchObject({ ok: false, error: { message: expect.stringContaining(problem) as string } })
  expect([nested(maxDepth - 1), `"${'x'.repeat(maxDataSize - 20)}"`].map((detail) => replyTo(detail).ok)).toEqual([
    true,
    true,
  ])
})

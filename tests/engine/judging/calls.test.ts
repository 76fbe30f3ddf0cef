import type { Data } from '@peerlab/engine'
import { inCode, LocalSubject, names, describeCallError, who, wrongRejection } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { judgeCalls, type Call } from '../../../engine/judging/calls.ts'

const spec = { scenario: 'hello', seed: 1 }
const double = (value: number): Call => ({
  ...{ name: 'double', args: [value], expected: String(2 * value) },
  problemIn: (result) => (result === 2 * value ? undefined : `it was ${inCode(result)}`),
})
const check = (exports: Record<string, unknown>) =>
  judgeCalls('double doubles', [double(1), double(2)], spec, async () => new LocalSubject(exports))

test('judgeCalls reports the first call that fails, and nothing if every call passes', async () => {
  expect(await check({ double: (value: number) => 2 * value })).toEqual({})
  const common = { property: 'double doubles', why: [], spec }
  const second = { ...common, expected: '4', call: 'double(2)' }
  const square = { double: (value: number) => (value === 1 ? 2 : value ** 3) }
  expect(await check(square)).toMatchObject({ finding: { ...second, kind: 'failed', happened: 'it was 8' } })
  const throwing = { double: (value: number) => (value === 1 ? 2 : (undefined as unknown as number[])[0]) }
  expect(await check(throwing)).toMatchObject({
    finding: { ...second, kind: 'crashed', happened: expect.stringMatching(/^double threw TypeError: Cannot read/) },
  })
  const nothing = { kind: 'failed', happened: 'double returned undefined', cause: 'Is a return statement missing?' }
  expect(await check({ double: () => undefined })).toMatchObject({ finding: { ...nothing, call: 'double(1)' } })
  expect(await check({ half: () => 1 })).toMatchObject({
    finding: {
      ...{
        kind: 'missing',
        property: 'the file has the exports that the task requires',
        expected: 'the export to exist',
      },
      happened: 'the file must export a function named double, but it exports half',
    },
  })
})

test("when a function returns invalid data, the error message doesn't include advice about network messages", () => {
  const reply = new LocalSubject({ f: () => new Map() }).call('f', [])
  expect(!reply.ok && describeCallError('f', reply.error)).toBe('the result of f is a Map')
})

test.each<[Data | undefined, string]>([
  [undefined, 'nothing'],
  [null, 'null'],
  [1e21, '1e+21'],
  ['a', '"a"'],
  [{ a: 1 }, '{"a":1}'],
  [new Uint8Array(0), 'no bytes'],
  [Uint8Array.of(1, 255), '01ff'],
  [[], '[]'],
  [[null, [1], { id: Uint8Array.of(10), address: 3 }, { id: 3 }, 5, 6], '[null, [1], 0a, {"id":3}, 5, 6]'],
  [[1, 2, 3, 4, 5, 6, 7], '[1, 2, 3, 4, 5, … 2 more]'],
])('inCode formats %j as %s', (value, text) => {
  expect(inCode(value as Data)).toBe(text)
})

test('names() lists at most five nodes, and prints the index -1 as "a nonexistent address"', () => {
  expect(who(3)).toBe('node 3')
  expect(who(-1)).toBe('a nonexistent address')
  expect(names([1, -1, 3, 4, 0])).toBe('node 1, a nonexistent address, node 3, node 4, node 0')
  expect(names([1, 2, 3, 4, 5, 6], '')).toBe('1, 2, 3, 4, 5 and 1 more')
})

test('wrongRejection() accepts only a node that reports "malformed" once, with the message\'s type, and does nothing else', () => {
  const report = (event: string, detail?: Data) => ({ event, detail, time: 0, node: 1, cause: 1 })
  const right = report('malformed', { type: 'x' })
  const packet = { time: 0, from: 1, to: 2, message: { type: 'y' }, cause: 1 }
  const wrong = (reports: readonly object[], sent = 0): string | undefined =>
    wrongRejection({ type: 'x', more: 1 }, { reports: reports as never, sent: Array(sent).fill(packet) })
  expect(wrong([right])).toBeUndefined()
  expect(wrong([])).toBe('did not report it')
  expect(wrong([right, { ...right }])).toBe('reported "malformed" as well')
  expect(wrong([report('seen')])).toBe('reported "seen"')
  expect(wrong([right], 1)).toBe('sent 1 packet')
  expect(wrong([report('malformed', { type: 'y' })])).toBe('reported it with { type: "y" } instead of { type: "x" }')
  expect(wrong([report('malformed')])).toBe('reported it with no detail instead of { type: "x" }')
})

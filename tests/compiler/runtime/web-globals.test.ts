import { inspect } from 'node:util'
import { isProxy } from 'node:util/types'
import { expect, test, vi } from 'vitest'
import { createWebGlobals } from '../../../compiler/runtime/web-globals.ts'
import { cases, fc } from '../../support/fast-check.ts'

const ours = createWebGlobals({ step: () => {}, isProxy })

function expectSameAsNode(name: keyof typeof ours, ...args: unknown[]): void {
  const [actual, expected] = [ours, globalThis].map((scope) => {
    try {
      return inspect(Reflect.apply(scope[name], undefined, args), {
        depth: null,
        showHidden: true,
        sorted: args[0] instanceof Error,
      })
    } catch (error) {
      return (error as Error).name
    }
  })
  expect(actual).toBe(expected)
}

const text = fc.oneof(fc.base64String(), fc.string({ unit: fc.constantFrom(...'aZ9+/== \n\v-\0ÿĀ') }), fc.jsonValue())
const collections = { withMap: true, withSet: true, withTypedArray: true, withSparseArray: true }
const data = fc.anything({ ...collections, withBigInt: true, withBoxedValues: true, withNullPrototype: true })

test.each(['btoa', 'atob', 'structuredClone'] as const)("%s agrees with Node's on generated inputs", async (name) => {
  const matches = fc.property<[unknown]>(name === 'structuredClone' ? data : text, (input) =>
    expectSameAsNode(name, input),
  )
  await fc.assert(matches, cases(300))
  expectSameAsNode(name)
})

test("structuredClone agrees with Node's on cycles, classes, views, errors, and values that it rejects", () => {
  const cycle = new Map()
  const { buffer } = Uint8Array.of(1, 2, 3, 4)
  const accepted = [cycle.set(cycle, [cycle]), new (class extends Set {})([1]), /a/gy, JSON.parse('{"__proto__":1}')]
  const views = [new DataView(buffer, 1, 2), new Uint16Array(buffer, 2)]
  const errors = [new RangeError('a', { cause: [1] }), new AggregateError([])]
  const rejected = [[() => 1], Symbol(), new WeakMap(), new WeakRef(cycle), cycle.keys(), new Proxy({}, {})]
  for (const value of [...accepted, views, ...errors, ...rejected]) expectSameAsNode('structuredClone', value)
})

test('structuredClone detaches a transferred buffer', () => {
  const bytes = Uint8Array.of(7)
  expect([...ours.structuredClone(bytes, { transfer: [bytes.buffer] }), bytes.length]).toEqual([7, 0])
})

test('each copied value and each output character counts as a step', () => {
  const step = vi.fn<() => void>()
  const { structuredClone, btoa, atob } = createWebGlobals({ step, isProxy })
  structuredClone([atob(btoa('abc'))])
  expect(step).toHaveBeenCalledTimes(4 + 3 + 2)
})

import vm from 'node:vm'
import { copyData, NotPlainData } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { fc } from '../../support/fast-check.ts'
import { plainData, toExactJson } from '../../support/plain-data.ts'

/** The values come from factories so that each test gets fresh getters and traps. */
const invalidValues: readonly (readonly [name: string, make: () => unknown, message: string])[] = [
  ['undefined', () => ({ a: undefined }), 'message.a is undefined; omit the field or use null'],
  ['a top-level undefined', () => undefined, 'message is undefined'],
  ['NaN', () => ({ ttl: NaN }), 'message.ttl is NaN; numbers must be finite'],
  ['infinity', () => [1, -Infinity], 'message[1] is -Infinity; numbers must be finite'],
  [
    'a function',
    () => ({ peers: [{}, {}, {}, { id: Math.max }] }),
    'message.peers[3].id is the function max; only plain data',
  ],
  ['a bigint', () => ({ n: 5n }), 'message.n is 5n; only plain data'],
  ['a symbol', () => ({ tag: Symbol('x') }), 'message.tag is Symbol(x); only plain data'],
  ['a symbol key', () => ({ a: { [Symbol('x')]: 1 } }), 'message.a has a symbol key'],
  ['a Map', () => ({ seen: new Map() }), 'message.seen is a Map; send a plain object or an array instead'],
  ['a Set', () => ({ seen: new Set() }), 'message.seen is a Set'],
  ['a Date', () => ({ at: new Date(0) }), 'message.at is a Date'],
  ['an Error', () => new Error('x'), 'message is an Error'],
  ['a class instance', () => [new (class Contact {})()], 'message[0] is a Contact'],
  ['an instance of an anonymous class', () => [new (class {})()], 'message[0] is an instance of a class'],
  ['a typed array other than Uint8Array', () => ({ words: new Uint16Array(2) }), 'message.words is a Uint16Array'],
  ['an ArrayBuffer', () => ({ bytes: new ArrayBuffer(2) }), 'message.bytes is an ArrayBuffer'],
  [
    'a getter',
    () => ({
      get ttl() {
        return 1
      },
    }),
    'message.ttl is a getter',
  ],
  ['a sparse array', () => ({ list: [1, , 3] }), "message.list[1] is missing; arrays can't have holes"], // oxlint-disable-line no-sparse-arrays
  [
    'a key named __proto__',
    () => JSON.parse('{"a":{"__proto__":{"isAdmin":true}}}') as unknown,
    'message.a has a key named __proto__',
  ],
]

describe('copyData validation', () => {
  test.each(invalidValues)('rejects %s and reports its path', (_name, make, message) => {
    const attempt = (): unknown => copyData(make(), 'message')
    expect(attempt).toThrow(NotPlainData)
    expect(attempt).toThrow(message)
  })

  test('rejects a circular reference', () => {
    const cycle: Record<string, unknown> = { name: 'loop' }
    cycle['self'] = { back: cycle }
    expect(() => copyData(cycle, 'message')).toThrow(
      /^message(\.self\.back)+(\.self)? is nested deeper than 32 levels or contains a cycle$/,
    )
  })

  test('accepts 32 levels of nesting and rejects 33', () => {
    const nested = (levels: number): unknown => (levels === 0 ? 1 : [nested(levels - 1)])
    expect(copyData(nested(32), 'message')).toEqual(nested(32))
    expect(() => copyData(nested(33), 'message')).toThrow('nested deeper than 32 levels')
  })

  test.each([
    ['a long array', () => ({ type: 'x', list: new Array<number>(2 ** 20).fill(0) })],
    ['a long string', () => ({ type: 'x', text: 'x'.repeat(2 ** 20) })],
    ['a long byte array', () => ({ type: 'x', bytes: new Uint8Array(2 ** 20) })],
    ['many small arrays', () => Array.from({ length: 1100 }, () => new Array<number>(1000).fill(0))],
    ['a sparse array with a huge length', () => Object.assign([], { length: 2 ** 32 - 1 })],
  ])('enforces the total size limit of 2^20 for %s', (_name, make) => {
    expect(() => copyData(make(), 'message')).toThrow(/^message.* limit/)
  })
})

describe('copyData edge cases', () => {
  test('accepts a value just under the size limit', () => {
    const value = { bytes: new Uint8Array(2 ** 20 - 10) }
    expect(copyData(value, 'message').bytes.length).toBe(2 ** 20 - 10)
  })

  test('accepts an object with a null prototype', () => {
    expect(copyData(Object.assign(Object.create(null), { a: 1 }), 'message')).toEqual({ a: 1 })
  })

  test('copies objects, arrays, and byte arrays from another JavaScript realm into the current realm', () => {
    const foreign: unknown = vm.runInNewContext(
      '({ list: [1, { a: "b" }], bytes: new Uint8Array([1, 2]), none: null })',
    )
    const copy = copyData(foreign, 'message') as { list: unknown[]; bytes: Uint8Array }
    expect(copy).toEqual({ list: [1, { a: 'b' }], bytes: new Uint8Array([1, 2]), none: null })
    expect(Object.getPrototypeOf(copy)).toBe(Object.prototype)
    expect(copy.list).toBeInstanceOf(Array)
    expect(copy.bytes).toBeInstanceOf(Uint8Array)
  })

  test('rejects class instances from another realm', () => {
    expect(() => copyData(vm.runInNewContext('[new (class Contact {})()]'), 'message')).toThrow(
      'message[0] is a Contact',
    )
    expect(() => copyData(vm.runInNewContext('new Map()'), 'message')).toThrow('message is a Map')
  })
})

describe('copyData output', () => {
  test('the copy equals the input, including its types and key order', async () => {
    await fc.assert(
      fc.property(plainData, (value) => {
        expect(toExactJson(copyData(value, 'value'))).toBe(toExactJson(value))
      }),
    )
  })

  test('the copy is unaffected by later mutations of the input at any depth', () => {
    const value = { list: [{ a: [1] }], bytes: new Uint8Array([1, 2, 3]), nested: { deep: { x: 'y' } } }
    const copy = copyData(value, 'value')
    const before = toExactJson(copy)
    value.list[0]!.a[0] = 99
    value.bytes[0] = 99
    value.nested.deep.x = 'changed'
    value.list.push({ a: [] })
    expect(toExactJson(copy)).toBe(before)
  })

  test('the copy of a Uint8Array contains only the bytes in its view, not the whole underlying buffer', () => {
    const view = new Uint8Array(1000).subarray(10, 12)
    expect(copyData(view, 'value').buffer.byteLength).toBe(2)
  })
})

describe('copyData with untrusted input', () => {
  const ran: string[] = []
  const trap = (name: string) => ({ configurable: true, enumerable: true, get: () => ran.push(name) })
  const bytes = (): Uint8Array => new Uint8Array([1, 2, 3])

  test.each([
    ['an object getter', () => Object.defineProperty({}, 'a', trap('field'))],
    ['an array element getter', () => Object.defineProperty([1], 0, trap('item'))],
    ['a toJSON method', () => ({ toJSON: () => ran.push('toJSON') })],
    [
      'a custom iterator on a byte array',
      () =>
        Object.assign(bytes(), {
          *[Symbol.iterator]() {
            ran.push('iterator')
            yield 1
          },
        }),
    ],
    ['a length getter on a byte array', () => Object.defineProperty(bytes(), 'length', trap('length'))],
    [
      'a constructor getter on a prototype',
      () => Object.create(Object.defineProperty({}, 'constructor', trap('constructor'))) as unknown,
    ],
  ])('never calls %s', (_name, make) => {
    ran.length = 0
    try {
      copyData({ value: make() }, 'message')
    } catch (error) {
      expect(error).toBeInstanceOf(NotPlainData)
    }
    expect(ran).toEqual([])
  })
})

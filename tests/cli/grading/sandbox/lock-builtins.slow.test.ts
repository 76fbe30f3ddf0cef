import { execFileSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { graderPrograms } from '../../../../cli/grading/programs/programs.ts'
import { isolatedSource } from '../isolated.ts'

/** Delivers one message to a node whose file begins with `prelude` and whose `onMessage` runs `handler`. */
async function deliver(prelude: string, handler: string) {
  const subject = await isolatedSource(`${prelude}
    export class Probe {
      onMessage(from: number, message: any) { ${handler} }
    }`)
  subject.create({ class: 'Probe', node: 0, address: 0, neighbors: [], stream: [1, 2, 3, 4], storage: [], options: {} })
  const message = { type: 'a', ttl: 4, list: [1, 2], bytes: new Uint8Array(300) }
  return subject.deliver(0, { kind: 'message', now: 1, from: 1, message })
}

async function evaluate(body: string) {
  const subject = await isolatedSource(`export function probe() { ${body} }`)
  return subject.call('probe', [])
}

describe('the sandbox detects when a handler mutates a message', () => {
  test.each([
    {
      trick: 'shadows `call` on the typed array getters',
      handler: `
        message.ttl--
        for (const [key, value] of [['length', 0], [Symbol.toStringTag, 'Uint8Array']] as any) {
          const { get } = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(Uint8Array.prototype), key)!
          Object.defineProperty(get, 'call', { value: (self: any) => (key === 'length' || self.type ? value : undefined) })
        }`,
    },
    {
      trick: 'swallows pushed items with an index setter on Array.prototype',
      handler: `message.seen = true; Reflect.defineProperty(Array.prototype, 4, { get: () => 'type', set() {} })`,
    },
    {
      trick: 'makes the original array inherit the appended item',
      handler: `message.list.push(3); Object.setPrototypeOf(Array.prototype, { 2: 3 })`,
    },
    {
      trick: 'shadows `set` to get hold of the original bytes',
      prelude: `Object.defineProperty(Uint8Array.prototype, 'set', { value: (original: any) => (original[0] = 7) })`,
      handler: 'message.bytes[0] = 7',
    },
    {
      trick: 'replaces a field with a getter that returns the old value',
      handler: `Object.defineProperty(message, 'ttl', { get: () => 4 })`,
    },
    { trick: 'adds a non-enumerable field', handler: `Object.defineProperty(message, 'x', { value: 1 })` },
    { trick: 'adds a field under a symbol', handler: 'message[Symbol()] = 1' },
    { trick: 'adds a field through a prototype', handler: 'Object.setPrototypeOf(message, { x: 1 })' },
  ])('when the submission $trick', async ({ prelude = '', handler }) => {
    expect(await deliver(prelude, handler)).toMatchObject({ ok: true, changed: expect.any(String) })
  })

  test('the sandbox reports no modification when a handler only freezes the message or replaces a field with an equal value', async () => {
    const reply = await deliver('', 'message.list = [...message.list]; Object.freeze(message)')
    expect(reply).toEqual({ ok: true, effects: [] })
  })
})

describe('lockBuiltins', () => {
  test('keeps a submission from replacing the built-ins', async () => {
    const builtins = [
      ...['Math.floor', 'Reflect.apply', 'Set.prototype.has', 'Array.prototype.map', 'Array.from'],
      ...['DataView.prototype.getUint32', 'Object.getPrototypeOf([].values()).next', 'globalThis.Int32Array'],
    ]
    const attempts = builtins.map((builtin) => `try { ${builtin} = function patched() {} } catch {}`)
    const reply = await evaluate(`${attempts.join('\n')}; return [${builtins.map((each) => `${each}.name`).join()}]`)
    expect(reply).toEqual({ ok: true, value: builtins.map((builtin) => builtin.split('.').at(-1)) })
  })

  test.each([
    ...['Error', 'RangeError', 'TypeError'].map((base) => [
      `names its own ${base}`,
      `class E extends ${base} { constructor() { super(); this.name = 'ok' } }; return new E().name`,
    ]),
    ['assigns toString on an object', `const o: any = {}; o.toString = () => 'ok'; return String(o)`],
    [
      'adds a method to arrays',
      `(Array.prototype as any).last = function () { return this.at(-1) }; return ['ok'].last()`,
    ],
    [
      'teaches JSON about BigInt',
      `(BigInt.prototype as any).toJSON = () => 'ok'; return JSON.parse(JSON.stringify(1n))`,
    ],
    ['supplies its own Math.random', `Math.random = () => 'ok'; return Math.random()`],
    ['raises the stack trace limit', `Error.stackTraceLimit = 50; return 'ok'`],
  ])('still runs a submission that %s', async (_, body) => {
    expect(await evaluate(body)).toEqual({ ok: true, value: 'ok' })
  })

  test("locking the built-ins leaves V8's fast paths enabled", async () => {
    const protectors = ['ArraySpecies', 'ArrayIterator', 'MapIterator', 'SetIterator', 'StringIterator', 'NoElements']
    const script = `
      vm.runInContext(fs.readFileSync(0, 'utf8'), vm.createContext(vm.constants.DONT_CONTEXTIFY))
      console.log(JSON.stringify({ ${protectors.map((name) => `${name}: %${name}Protector()`).join()} }))`
    const { realm } = (await graderPrograms()).sandbox
    const output = execFileSync(process.execPath, ['--allow-natives-syntax', '-e', script], {
      input: realm,
      encoding: 'utf8',
    })
    expect(JSON.parse(output)).toEqual(Object.fromEntries(protectors.map((name) => [name, true])))
  })
})

test("a submission can't reach the runtime's entry point through a global", async () => {
  const reply = await evaluate(`return Object.keys(globalThis).filter((name) => (globalThis as any)[name]?.begin)`)
  expect(reply).toEqual({ ok: true, value: [] })
})

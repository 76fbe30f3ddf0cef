import { sha256 } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { hostCodecs } from '../../../../cli/grading/sandbox/host-codecs.ts'
import { folderWith, isolated } from '../isolated.ts'

test.each([
  ["this system's transport", undefined],
  ['the bridge that Windows uses', false],
])('bytes hash to the same digest on both sides of %s', async (_, usePipes) => {
  const dir = folderWith('lab.ts', "export { sha256 } from '@peerlab/engine/lab'")
  const subject = await isolated(dir, 'lab.ts', usePipes)
  const bytes = Uint8Array.from({ length: 1001 }, (_, i) => i)
  expect(subject.call('sha256', [bytes])).toEqual({ ok: true, value: sha256(bytes) })
})

test('encodes and decodes an array without calling its getters', () => {
  const bytes = new Uint8Array(4).subarray(1)
  const calledGetters: PropertyKey[] = []
  for (const key of ['length', 'byteLength', 'byteOffset', 'buffer', 'constructor', 'valueOf', 'set', Symbol.iterator])
    Object.defineProperty(bytes, key, { get: () => void calledGetters.push(key) })
  expect(hostCodecs.encodeText('abc', bytes)).toBe(3)
  expect(hostCodecs.decodeText(bytes, 'utf-8', false, false, false)).toBe('abc')
  expect(calledGetters).toEqual([])
})

test.each([
  ['a proxy', new Proxy(new Uint8Array(3), {})],
  ['a plain array', [1, 2, 3]],
])('rejects %s, which could run code from the realm', (_, value) => {
  expect(() => hostCodecs.encodeText('a', value as Uint8Array)).toThrow('bytes must be a Uint8Array')
  expect(hostCodecs.decodeText(value as Uint8Array, 'utf-8', false, false, false)).toBeUndefined()
})

/** The process hashes for its realms: that must give the same bytes, and open no way out. */
import { sha256 } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { isolatedSource } from './isolated.ts'

test('a node hashes as it does outside, and the process runs none of its code for that', async () => {
  const subject = await isolatedSource(`
      import { sha256 } from '@peerlab/engine/lab'
      const native = (globalThis as any)[Symbol.for('peerlab.sha256')]
      export function hashes(bytes: Uint8Array) {
        const asked: string[] = []
        const watched = bytes.subarray(1)
        for (const name of ['length', 'byteLength', 'byteOffset', 'buffer', 'constructor', 'valueOf', Symbol.iterator])
          Object.defineProperty(watched, name, { get: () => void asked.push(String(name)) })
        const proxy = new Proxy(bytes, { get: (_, name) => void asked.push(String(name)) })
        const refused = [proxy, [1], 'text', undefined].map((other) => {
          try { return native(other) } catch (error) { return error instanceof RangeError }
        })
        return [sha256(new Uint8Array()), sha256(bytes), native(watched), refused, asked]
      }`)
  const bytes = Uint8Array.from({ length: 1001 }, (_, i) => i)
  expect(subject.call('hashes', [bytes])).toEqual({
    ok: true,
    value: [sha256(new Uint8Array()), sha256(bytes), sha256(bytes.subarray(1)), [true, true, true, true], []],
  })
})

test('a node gets no error of the process when the stack overflows in a hash', async () => {
  const subject = await isolatedSource(`
      import { sha256 } from '@peerlab/engine/lab'
      const bytes = new Uint8Array(100)
      export function errors() {
        const areOwn: boolean[] = []
        const down = (): void => {
          try { down() } catch {}
          try { sha256(bytes) } catch (error) { areOwn[areOwn.length] = error instanceof RangeError }
        }
        down()
        return [...new Set(areOwn)]
      }`)
  expect(subject.call('errors', [])).toEqual({ ok: true, value: [true] })
})

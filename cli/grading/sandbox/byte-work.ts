/**
 * Work on bytes that the process does for its realms. Each realm is new, and its own loops would run many times slower, before V8
 * compiles them.
 *
 * These functions keep no state, return only text, and read a realm's arrays through V8's internal slots. So they run none of the
 * realm's code, and give it no object of the process.
 */
import { hash } from 'node:crypto'
import { isUint8Array } from 'node:util/types'
import { nodeLetters } from './letters.ts'

export interface ByteWork {
  readonly lettersOf: (bytes: Uint8Array) => string
  /** @param into has room for the bytes */
  readonly readLetters: (letters: string, into: Uint8Array) => void
  /** @param into 32 bytes */
  readonly sha256: (bytes: Uint8Array, into: Uint8Array) => void
}

export const byteWork: ByteWork = Object.freeze({
  lettersOf: (bytes: Uint8Array) => nodeLetters.lettersOf(checked(bytes)),
  readLetters(letters: string, into: Uint8Array) {
    if (typeof letters !== 'string') throw new TypeError('letters must be a string')
    write(nodeLetters.bytesOf(letters), into)
  },
  sha256(bytes: Uint8Array, into: Uint8Array) {
    // As text, because Node takes longer to make a Buffer than a short hash.
    const text = hash('sha256', new Uint8Array(checked(bytes)), 'binary')
    const digest = new Uint8Array(32)
    for (let i = 0; i < 32; i++) digest[i] = text.charCodeAt(i)
    write(digest, into)
  },
})

function write(bytes: Uint8Array, into: Uint8Array): void {
  Uint8Array.prototype.set.call(checked(into), bytes)
}

/** Anything else could be a proxy, or have an iterator. */
function checked(bytes: Uint8Array): Uint8Array {
  if (!isUint8Array(bytes)) throw new TypeError('bytes must be a Uint8Array')
  return bytes
}

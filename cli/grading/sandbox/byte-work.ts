/**
 * Base64 encoding and decoding, which the process does for its realms. A realm has no `Buffer`, and because each realm is new,
 * its own loops would run many times slower until V8 compiles them.
 *
 * These functions keep no state, return only text, and read a realm's arrays through V8's internal slots. So they run none of the
 * realm's code, and give it no object of the process.
 */
import { isUint8Array } from 'node:util/types'
import { nodeLetters } from './letters.ts'

export interface ByteWork {
  readonly lettersOf: (bytes: Uint8Array) => string
  /** @param into has room for the bytes */
  readonly readLetters: (letters: string, into: Uint8Array) => void
}

export const byteWork: ByteWork = Object.freeze({
  lettersOf: (bytes: Uint8Array) => nodeLetters.lettersOf(checked(bytes)),
  readLetters(letters: string, into: Uint8Array) {
    if (typeof letters !== 'string') throw new TypeError('letters must be a string')
    Uint8Array.prototype.set.call(checked(into), nodeLetters.bytesOf(letters))
  },
})

/** Anything else could be a proxy, or have an iterator. */
function checked(bytes: Uint8Array): Uint8Array {
  if (!isUint8Array(bytes)) throw new TypeError('bytes must be a Uint8Array')
  return bytes
}

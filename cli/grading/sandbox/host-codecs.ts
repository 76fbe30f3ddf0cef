/**
 * Conversions between bytes and text that the sandbox process provides to its realms. A realm has no `TextDecoder`,
 * and a JavaScript implementation would run many times slower in each new realm until V8 optimized it.
 *
 * These functions are stateless, return only primitives, and access a realm's arrays through V8's internal slots. That
 * way they never run the realm's code or leak an object from the host process.
 */
import { isUint8Array } from 'node:util/types'

export type HostCodecs = typeof hostCodecs

export const hostCodecs = Object.freeze({
  /** Writes as many whole characters as fit, and returns the number of bytes. */
  encodeText: (text: string, into: Uint8Array): number =>
    new TextEncoder().encodeInto(requireText(text), requireBytes(into)).written,

  /** Returns undefined if the encoding is unknown, or if `fatal` is set and the bytes are invalid. */
  decodeText(
    bytes: Uint8Array,
    label: string,
    fatal: boolean,
    ignoreBOM: boolean,
    stream: boolean,
  ): string | undefined {
    try {
      const decoder = new TextDecoder(requireText(label), { fatal: fatal === true, ignoreBOM: ignoreBOM === true })
      return decoder.decode(new Uint8Array(requireBytes(bytes)), { stream: stream === true })
    } catch {
      return undefined
    }
  },
})

/** Any other value could be a proxy or have an iterator, which would run the realm's code. */
function requireBytes(bytes: Uint8Array): Uint8Array {
  if (!isUint8Array(bytes)) throw new TypeError('bytes must be a Uint8Array')
  return bytes
}

function requireText(text: string): string {
  if (typeof text !== 'string') throw new TypeError('text must be a string')
  return text
}

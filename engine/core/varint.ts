/**
 * Encodes an unsigned varint: seven bits per byte, least significant first, with the high bit as a continuation flag
 * (multiformats/unsigned-varint).
 */
export function encodeVarint(value: number): Uint8Array {
  const bytes: number[] = []
  for (; value >= 128; value = Math.floor(value / 128)) bytes.push((value % 128) + 128)
  return Uint8Array.of(...bytes, value)
}

/** The limit set by the unsigned-varint spec. */
export const maxVarintBytes = 9

/** Decodes the varint at offset `at` and returns its value and end offset. */
export function decodeVarint(
  bytes: Uint8Array,
  at: number,
): { readonly value: number; readonly end: number } | { readonly at: number; readonly reason: string } {
  let value = 0
  let weight = 1
  for (let i = 0; i < maxVarintBytes; i++, weight *= 128) {
    const byte = bytes[at + i]
    if (byte === undefined) return { at, reason: 'the varint is truncated' }
    value += (byte % 128) * weight
    if (byte >= 128) continue
    return byte === 0 && i > 0 ? { at, reason: 'the varint is not minimally encoded' } : { value, end: at + i + 1 }
  }
  return { at, reason: `the varint is longer than ${maxVarintBytes} bytes` }
}

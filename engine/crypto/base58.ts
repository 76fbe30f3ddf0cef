/** Base58 with Bitcoin's letters: how people write the names of libp2p peers. */

const letters = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'

/** A number of base 58, and a 1 before it for each byte 0 at the start. Undefined for text that is no such number. */
export function base58ToBytes(text: string): Uint8Array | undefined {
  if (!/^[1-9A-HJ-NP-Za-km-z]+$/.test(text)) return undefined
  let number = Array.from(text).reduce((sum, letter) => sum * 58n + BigInt(letters.indexOf(letter)), 0n)
  const bytes: number[] = []
  for (; number > 0n; number /= 256n) bytes.unshift(Number(number % 256n))
  return Uint8Array.from([...Array<number>(text.search(/[^1]|$/)).fill(0), ...bytes])
}

export function bytesToBase58(bytes: Uint8Array): string {
  let text = ''
  for (let rest = bytes.reduce((sum, byte) => sum * 256n + BigInt(byte), 0n); rest > 0n; rest /= 58n) {
    text = letters[Number(rest % 58n)]! + text
  }
  const zeros = bytes.findIndex((byte) => byte !== 0)
  return '1'.repeat(zeros < 0 ? bytes.length : zeros) + text
}

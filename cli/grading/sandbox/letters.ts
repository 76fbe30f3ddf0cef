/** Bytes as text, one letter per byte. Hexadecimal digits would be twice as long, and slower to write and to read. */
export interface Letters {
  lettersOf(bytes: Uint8Array): string
  bytesOf(letters: string): Uint8Array
}

/** Needs Node. It calls none of an array's getters or methods, which a subclass could replace. */
export const nodeLetters: Letters = {
  lettersOf: (bytes) => Buffer.from(flip(new Uint8Array(bytes)).buffer).toString('latin1'),
  bytesOf(letters) {
    const bytes = new Uint8Array(letters.length)
    Buffer.from(bytes.buffer).write(letters, 'latin1')
    return flip(bytes)
  },
}

/** Flips the highest bit of each byte. JSON needs six letters for each of the lowest codes, and zeros are frequent. */
function flip(bytes: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  const words = new Int32Array(bytes.buffer, 0, bytes.length >> 2)
  for (let i = 0; i < words.length; i++) words[i]! ^= 0x80808080
  for (let i = 4 * words.length; i < bytes.length; i++) bytes[i]! ^= 0x80
  return bytes
}

/** Bytes as text: base64url without padding. JSON escapes none of its letters, so it writes and reads them fastest. */
export interface Letters {
  lettersOf(bytes: Uint8Array): string
  bytesOf(letters: string): Uint8Array
}

/** Needs Node. It calls none of an array's getters or methods, which a subclass could replace. */
export const nodeLetters: Letters = {
  lettersOf: (bytes) => Buffer.from(new Uint8Array(bytes).buffer).toString('base64url'),
  bytesOf(letters) {
    const bytes = roomFor(letters)
    Buffer.from(bytes.buffer).write(letters, 'base64url')
    return bytes
  },
}

/** An array of zeros, with the length of the decoded bytes. */
export function roomFor(letters: string): Uint8Array {
  return new Uint8Array((3 * letters.length) >>> 2)
}

/** Converts between bytes and unpadded base64url, which JSON handles fastest because no character needs escaping. */
export interface Base64Codec {
  encode(bytes: Uint8Array): string
  decode(base64: string): Uint8Array
}

/** The implementation for Node. It avoids the array's own getters and methods, which a subclass could override. */
export const nodeBase64: Base64Codec = {
  encode: (bytes) => Buffer.from(new Uint8Array(bytes).buffer).toString('base64url'),
  decode(base64) {
    const bytes = allocateDecoded(base64)
    Buffer.from(bytes.buffer).write(base64, 'base64url')
    return bytes
  },
}

/** Allocates a zero-filled array that's exactly large enough for the decoded bytes. */
export function allocateDecoded(base64: string): Uint8Array {
  return new Uint8Array((3 * base64.length) >>> 2)
}

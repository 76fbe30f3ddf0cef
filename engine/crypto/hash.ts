import { sha256 as hash } from '@noble/hashes/sha2.js'

export { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js'
export { utf8ToBytes } from '../core/utf8.ts'

/** `sha256(bytes)` returns the SHA-256 hash of a `Uint8Array`, as 32 bytes. */
export const sha256 = hash

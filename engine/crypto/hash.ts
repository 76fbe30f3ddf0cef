export { sha256 } from '@noble/hashes/sha2.js'
export { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js'
export { utf8ToBytes } from '../core/utf8.ts'

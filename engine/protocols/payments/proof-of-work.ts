/**
 * The proof of work itself: a block counts if its hash begins with enough zeros. No rule leads to such a hash, so a miner
 * tries one number after the other, and everyone else checks the result with a single hash. The miners of the scenarios
 * only wait for a random time: a run with thousands of blocks has no time to try numbers.
 *
 * Nakamoto: "Bitcoin: a peer-to-peer electronic cash system", 2008, section 4. Simplified: one SHA-256 instead of two, the
 * text itself instead of a Merkle root, and a limit in whole hexadecimal digits.
 */
import { checkInteger } from '../../core/errors.ts'
import { sha256, utf8ToBytes } from '../../crypto/hash.ts'

/** A block that is mined by trying numbers. */
export interface HashedBlock {
  /** The hash of the block before it: so a change of one block changes the hashes of all later ones. */
  readonly previous: string
  readonly text: string
  /** The number that a miner looks for: a whole number from 0. */
  readonly nonce: number
}

/** All of the block, as 64 hexadecimal digits. */
export function minedHash(block: HashedBlock): string {
  return Array.from(digestOf(block), (byte) => byte.toString(16).padStart(2, '0')).join('')
}

/** Whether a hash begins with at least so many zeros. */
export const hasWork = (hash: string, zeros: number): boolean => hash.startsWith('0'.repeat(zeros))

/**
 * Tries numbers from the block's own on, and returns the first one that fits; undefined if none of them does. A caller that
 * must not block for long asks for a few thousand attempts at a time. On average it takes 16 to the power of `zeros`.
 *
 * @param zeros hexadecimal digits, 0 to 8
 * @param attempts 1 to 2³²
 */
export function searchNonce(block: HashedBlock, zeros: number, attempts: number): number | undefined {
  checkInteger('zeros', zeros, { min: 0, max: 8 })
  checkInteger('attempts', attempts, { min: 1, max: 2 ** 32 })
  for (let nonce = block.nonce; nonce < block.nonce + attempts; nonce++) {
    if (zerosOf(digestOf({ ...block, nonce })) >= zeros) return nonce
  }
  return undefined
}

/** As JSON, so that no two blocks look the same. */
const digestOf = ({ previous, text, nonce }: HashedBlock): Uint8Array =>
  sha256(utf8ToBytes(JSON.stringify([previous, text, nonce])))

/** How many hexadecimal digits at the beginning are 0. */
function zerosOf(digest: Uint8Array): number {
  const first = digest.findIndex((byte) => byte !== 0)
  return first === -1 ? 2 * digest.length : 2 * first + (digest[first]! < 16 ? 1 : 0)
}

/** A Merkle tree whose nodes are numbered as in a binary heap: the root is 1, and `n` has the children `2n` and `2n + 1`. */
import { sha256 } from '@peerlab/engine'

export const leafCount = 8
export const forgedLeaf = leafCount + 5

/** Keeps three hex digits, so that a hash fits in the picture. */
function hash(text: string): string {
  const [high, low] = sha256(new TextEncoder().encode(text))
  return ((high! << 4) | (low! >> 4)).toString(16).padStart(3, '0')
}

export function genuineHash(node: number): string {
  return hash(node >= leafCount ? `block ${node}` : genuineHash(2 * node) + genuineHash(2 * node + 1))
}

export const pathFrom = (node: number): number[] => (node === 0 ? [] : [node, ...pathFrom(node >> 1)])

/** Returns the hashes that follow from one downloaded block and the requested hashes, by node. */
export function knownHashes(leaf: number, requested: readonly number[]): Map<number, string> {
  const known = new Map(requested.map((node) => [node, genuineHash(node)]))
  known.set(leaf, leaf === forgedLeaf ? hash('flying saucer') : genuineHash(leaf))
  for (let node = leafCount - 1; node > 0; node--) {
    const left = known.get(2 * node)
    const right = known.get(2 * node + 1)
    if (left && right) known.set(node, hash(left + right))
  }
  return known
}

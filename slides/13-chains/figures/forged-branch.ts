import { hasWork, minedHash, searchNonce, type HashedBlock } from '@peerlab/engine/protocols'
import type { LiveModel } from '@peerlab/ui/figures'
import { blocksOf, withLine, type LedgerLine } from '../components/ledger.ts'

/** A block takes about 4,000 attempts, which a phone can animate. */
const zeros = 3
const attemptsPerMs = 4
const publicLines: readonly LedgerLine[] = [
  { text: 'pay Bob', nonce: 2177 },
  { text: 'block 2', nonce: 4222 },
]

export const publicBlocks = blocksOf(publicLines)
export const isMined = (block: HashedBlock): boolean => hasWork(minedHash(block), zeros)

/** A copy of the public chain with its first payment changed, and room for one more block. */
export class ForgedBranch implements LiveModel {
  attempts = 0
  /** The index of the block that's being mined. */
  mining: number | undefined
  #lines = withLine([...publicLines, { text: 'block 3', nonce: 0 }], 0, { text: 'pay Carol' })

  get blocks(): typeof publicBlocks {
    return blocksOf(this.#lines)
  }

  /** The number of blocks before the first one that lacks a proof of work. */
  get validLength(): number {
    return [...this.blocks.map(isMined), false].indexOf(false)
  }

  get isIdle(): boolean {
    return this.mining === undefined
  }

  advance(millis: number): void {
    if (this.mining === undefined) return
    const block = this.blocks[this.mining]!
    const budget = Math.max(1, Math.round(attemptsPerMs * millis))
    const found = searchNonce(block, zeros, budget)
    const nonce = found ?? block.nonce + budget
    this.attempts += nonce - block.nonce
    this.#lines = withLine(this.#lines, this.mining, { nonce })
    if (found !== undefined) this.mining = undefined
  }
}

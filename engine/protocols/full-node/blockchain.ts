import type { ChainRules } from './chain-rules.ts'
import { maxBlocksPerReply, maxReplyBytes, wireSize, type Block, type ChainStatus, type Post } from './messages.ts'

/** A post on the best chain, with the height of its block. */
export type ConfirmedPost = Omit<Post, 'signature'> & { readonly id: string; readonly height: number }

/** An in-memory tree of blocks. The best chain is the longest branch, and the first one seen wins a tie. */
export class Blockchain {
  readonly #rules: ChainRules
  readonly #blocks = new Map<string, Block>()
  /** The IDs of the best chain, by height. */
  readonly #bestIds: string[]

  constructor(rules: ChainRules) {
    this.#rules = rules
    this.#bestIds = [rules.genesisId]
  }

  /** @internal Shows this object's state to the debugger, but not to the checks. */
  'peerlab:debugState'(): object {
    return { height: this.height, head: this.head, storedBlocks: this.#blocks.size }
  }

  /** The ID of the best chain's last block. */
  get head(): string {
    return this.#bestIds.at(-1)!
  }

  /** The number of blocks on the best chain, not counting the genesis. */
  get height(): number {
    return this.#bestIds.length - 1
  }

  /** The fields of `sync/hello` and `sync/status`. */
  get status(): ChainStatus {
    return { genesis: this.#rules.genesisId, head: this.head, height: this.height }
  }

  /** The best chain, oldest first, without the genesis block. */
  get best(): Block[] {
    return this.#bestIds.slice(1).map((id) => this.#blocks.get(id)!)
  }

  /** Returns a block on any branch, or undefined for an unknown ID or the genesis block. */
  get(id: string): Block | undefined {
    return this.#blocks.get(id)
  }

  /** Whether the block with this ID is on the best chain. */
  isOnBest(id: string): boolean {
    return this.#bestIds[this.#heightOf(id)] === id
  }

  /** Counts the blocks of the best chain that the branch ending in `head` lacks. An unknown branch lacks them all. */
  missingFrom(head: string): number {
    let id = head
    while (!this.isOnBest(id)) id = this.#blocks.get(id)?.parent ?? this.#rules.genesisId
    return this.height - this.#heightOf(id)
  }

  /**
   * Adds a block without checking its signatures, so validate it first. It isn't kept if its parent is unknown
   * (`orphan`), or if its height or slot doesn't follow its parent's (`invalid`).
   */
  add(block: Block): 'added' | 'known' | 'orphan' | 'invalid' {
    const id = this.#rules.idOf(block)
    if (this.#blocks.has(id)) return 'known'
    const parent = block.parent === this.#rules.genesisId ? { height: 0, slot: 0 } : this.#blocks.get(block.parent)
    if (parent === undefined) return 'orphan'
    if (block.height !== parent.height + 1 || block.slot <= parent.slot) return 'invalid'
    this.#blocks.set(id, block)
    if (block.height > this.height) {
      for (let each = id; !this.isOnBest(each); each = this.#blocks.get(each)!.parent)
        this.#bestIds[this.#heightOf(each)] = each
    }
    return 'added'
  }

  /**
   * Lists IDs from the head backward, in steps that double, so that a peer can find where its chain forks from ours.
   *
   * @param resumeAfter the ID of the last block in that peer's previous reply, which may be on another branch
   */
  locator(resumeAfter?: string): string[] {
    const ids = resumeAfter === undefined ? [] : [resumeAfter]
    for (let depth = 0; depth < this.height; depth = Math.max(1, 2 * depth)) ids.push(this.#bestIds.at(-1 - depth)!)
    return ids.sort((a, b) => this.#heightOf(b) - this.#heightOf(a))
  }

  /** Returns up to `count` blocks of the best chain, from height `start`, which must be at least 1. */
  range(start: number, count: number): Block[] {
    return this.#bestIds.slice(start, start + count).map((id) => this.#blocks.get(id)!)
  }

  /** Returns one reply's worth of blocks, after the locator's first ID on the best chain or else after genesis. */
  blocksAfter(locator: readonly string[]): Block[] {
    const start = this.#heightOf(locator.find((id) => this.isOnBest(id)) ?? this.#rules.genesisId) + 1
    let bytes = 0
    return this.range(start, maxBlocksPerReply).filter((block) => {
      bytes += wireSize(block)
      return bytes <= maxReplyBytes
    })
  }

  /** Returns the latest `limit` posts whose block has another on top of it, oldest first. A reorg can still undo them. */
  confirmedPosts(limit: number): ConfirmedPost[] {
    const newestFirst: ConfirmedPost[] = []
    for (let height = this.height - 1; height > 0 && newestFirst.length < limit; height--) {
      for (const { signature: _, ...post } of this.#blocks.get(this.#bestIds[height]!)!.posts.toReversed())
        newestFirst.push({ ...post, id: this.#rules.idOf(post), height })
    }
    return newestFirst.slice(0, limit).reverse()
  }

  #heightOf(id: string): number {
    return this.#blocks.get(id)?.height ?? 0
  }
}

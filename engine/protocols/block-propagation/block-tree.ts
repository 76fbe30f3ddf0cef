import { blockId, genesis, type BlockHeader } from './block.ts'

/** A stored block whose ancestry reaches the genesis block. */
export interface Block {
  readonly id: string
  readonly header: BlockHeader
  readonly parent: Block | undefined
  /** True once the block has been validated. */
  isValid: boolean
}

/** The result of adding a block to the tree. */
export type AddBlockStatus = 'linked' | 'orphan' | 'invalid'

/** Size of the orphan pool, as in Bitcoin before headers-first sync. */
const maxOrphans = 750

/** Stores a node's blocks: a tree rooted at the genesis block, plus orphans whose parent hasn't arrived yet. */
export class BlockTree {
  readonly #blocks = new Map<string, Block>()
  /** Keyed by block ID. Insertion order determines eviction, oldest first. */
  readonly #orphans = new Map<string, BlockHeader>()

  constructor() {
    const id = blockId(genesis)
    this.#blocks.set(id, { id, header: genesis, parent: undefined, isValid: true })
  }

  get(id: string): Block | undefined {
    return this.#blocks.get(id)
  }

  /** Returns true if the block is in the tree or the orphan pool. */
  has(id: string): boolean {
    return this.#blocks.has(id) || this.#orphans.has(id)
  }

  /** Returns the ID of an orphan's nearest missing ancestor. */
  missingAncestor({ parent }: BlockHeader): string {
    let missing = parent
    for (let orphan = this.#orphans.get(missing); orphan !== undefined; orphan = this.#orphans.get(missing)) {
      missing = orphan.parent
    }
    return missing
  }

  /** Adds a block. `linked` lists every block that joined the tree as a result, including former orphans. */
  add(header: BlockHeader): { readonly addition: AddBlockStatus; readonly linked: readonly Block[] } {
    const id = blockId(header)
    const parent = this.#blocks.get(header.parent)
    if (parent === undefined) {
      this.#orphans.set(id, header)
      if (this.#orphans.size > maxOrphans) this.#orphans.delete(this.#orphans.keys().next().value!)
      return { addition: 'orphan', linked: [] }
    }
    if (header.height !== parent.header.height + 1) return { addition: 'invalid', linked: [] }
    const linked: Block[] = [{ id, header, parent, isValid: false }]
    // The array grows during iteration, because each linked block may have orphans waiting for it.
    for (const block of linked) {
      this.#blocks.set(block.id, block)
      for (const [orphan, waiting] of this.#orphans) {
        if (waiting.parent !== block.id) continue
        this.#orphans.delete(orphan)
        if (waiting.height !== block.header.height + 1) continue
        linked.push({ id: orphan, header: waiting, parent: block, isValid: false })
      }
    }
    return { addition: 'linked', linked }
  }
}

/** Returns the most recent common ancestor of two blocks. */
export function commonAncestor(one: Block, other: Block): Block {
  let a = one
  let b = other
  while (a !== b) {
    if (a.header.height >= b.header.height) a = a.parent!
    else b = b.parent!
  }
  return a
}

/** Returns true if `block` is `tip` or one of its ancestors. */
export function isOnChain(block: Block, tip: Block): boolean {
  return commonAncestor(block, tip) === block
}

/** Returns the blocks after `start` up to and including `tip`, lowest first. */
export function chainAfter(start: Block, tip: Block): Block[] {
  const chain: Block[] = []
  for (let block = tip; block !== start; block = block.parent!) chain.push(block)
  return chain.reverse()
}

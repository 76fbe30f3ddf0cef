import { paymentBlockId, type Payment, type PaymentBlock } from './messages.ts'

/** A block whose ancestors are all known. */
export interface LinkedBlock {
  readonly id: string
  readonly block: PaymentBlock
  /** Undefined for the first block of a chain. */
  readonly parent: LinkedBlock | undefined
}

/** The result of adding a block. */
export type AddBlockResult = 'linked' | 'orphan' | 'invalid'

/** The tip ID of an empty chain. */
export const emptyChain = ''

const maxOrphans = 200

/** A node's block tree. The active chain is the longest one, and ties go to the chain that was completed first. */
export class PaymentChain {
  readonly #blocks = new Map<string, LinkedBlock>()
  readonly #orphans = new Map<string, PaymentBlock>()
  #tip: LinkedBlock | undefined = undefined

  /** The tip of the active chain, or undefined if the chain is empty. */
  get tip(): LinkedBlock | undefined {
    return this.#tip
  }

  get height(): number {
    return this.#tip?.block.height ?? 0
  }

  get(id: string): LinkedBlock | undefined {
    return this.#blocks.get(id)
  }

  /** Whether the block is known, even if only as an orphan. */
  has(id: string): boolean {
    return id === emptyChain || this.#blocks.has(id) || this.#orphans.has(id)
  }

  /** Walks back from an orphan and returns the ID of its nearest missing ancestor. */
  missingAncestorOf(id: string): string {
    let missing = id
    for (let block = this.#orphans.get(missing); block !== undefined; block = this.#orphans.get(missing)) {
      missing = block.parent
    }
    return missing
  }

  /** Adds a block and connects any orphans that descend from it. Returns the newly linked blocks, parents first. */
  add(block: PaymentBlock): { readonly addition: AddBlockResult; readonly linked: readonly LinkedBlock[] } {
    const id = paymentBlockId(block)
    if (block.parent !== emptyChain && !this.#blocks.has(block.parent)) {
      this.#orphans.set(id, block)
      if (this.#orphans.size > maxOrphans) this.#orphans.delete(this.#orphans.keys().next().value!)
      return { addition: 'orphan', linked: [] }
    }
    const linked: LinkedBlock[] = []
    // The loop also visits the orphans that it appends, since they may have children of their own.
    const queue = [{ id, block }]
    for (const each of queue) {
      const parent = this.#blocks.get(each.block.parent)
      this.#orphans.delete(each.id)
      if (!isValidOn(each.block, parent)) continue
      const added = { ...each, parent }
      this.#blocks.set(each.id, added)
      linked.push(added)
      for (const [orphanId, orphanBlock] of this.#orphans) {
        if (orphanBlock.parent === each.id) queue.push({ id: orphanId, block: orphanBlock })
      }
    }
    return { addition: linked.length > 0 ? 'linked' : 'invalid', linked }
  }

  /** Switches to the chain ending in `block` if that chain is longer. Returns the disconnected and connected blocks. */
  moveTo(block: LinkedBlock): { readonly left: readonly LinkedBlock[]; readonly joined: readonly LinkedBlock[] } {
    if (block.block.height <= this.height) return { left: [], joined: [] }
    const left: LinkedBlock[] = []
    const joined: LinkedBlock[] = []
    let old: LinkedBlock | undefined = this.#tip
    let candidate: LinkedBlock | undefined = block
    while (old !== candidate) {
      if ((old?.block.height ?? 0) > (candidate?.block.height ?? 0)) {
        left.push(old!)
        old = old!.parent
      } else {
        joined.push(candidate!)
        candidate = candidate!.parent
      }
    }
    this.#tip = block
    return { left: left.reverse(), joined: joined.reverse() }
  }

  /** Returns the transaction that spends the coin on the active chain, if any. */
  spentBy(coin: string): Payment | undefined {
    return findSpend(this.#tip, coin)
  }
}

function isValidOn({ height, payments }: PaymentBlock, parent: LinkedBlock | undefined): boolean {
  if (height !== (parent?.block.height ?? 0) + 1) return false
  const coins = new Set(payments.map(({ coin }) => coin))
  return coins.size === payments.length && payments.every(({ coin }) => findSpend(parent, coin) === undefined)
}

function findSpend(tip: LinkedBlock | undefined, coin: string): Payment | undefined {
  for (let each = tip; each !== undefined; each = each.parent) {
    const payment = each.block.payments.find((payment) => payment.coin === coin)
    if (payment !== undefined) return payment
  }
  return undefined
}

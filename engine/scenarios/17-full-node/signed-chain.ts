import type { Block, ChainKeys, ChainRules, Post } from '../../protocols/full-node/index.ts'

export interface SignedChainOptions {
  readonly slotOf: (height: number) => number
  /** Default: no posts. */
  readonly postsOf?: (height: number) => Post[]
}

/** An endless chain for scripted peers to serve. Signing is slow, so each block is signed on first use. */
export class SignedChain {
  readonly #rules: ChainRules
  readonly #keys: ChainKeys
  readonly #options: SignedChainOptions
  /** An ID doesn't cover the signature, so announcing a head signs nothing. */
  readonly #blocks: Omit<Block, 'signature'>[] = []
  /** By height. */
  readonly #signed = new Map<number, Block>()
  /** Indexed by height. */
  readonly #ids: string[]

  constructor(rules: ChainRules, keys: ChainKeys, options: SignedChainOptions) {
    this.#rules = rules
    this.#keys = keys
    this.#options = options
    this.#ids = [rules.genesisId]
  }

  idAt(height: number): string {
    this.#growTo(height)
    return this.#ids[height]!
  }

  /** Returns the blocks from height `first` to `last`, inclusive. */
  between(first: number, last: number): Block[] {
    this.#growTo(last)
    return this.#blocks.slice(first - 1, last).map((block) => {
      const signed = this.#signed.get(block.height) ?? this.sign(block)
      this.#signed.set(block.height, signed)
      return signed
    })
  }

  /** Returns -1 for an ID that this chain hasn't produced. */
  heightOf(id: string): number {
    return this.#ids.indexOf(id)
  }

  /** Signs any block with the key of its slot's validator. */
  sign(block: Omit<Block, 'signature'>): Block {
    const { validatorKeys } = this.#keys
    return this.#rules.signBlock(block, validatorKeys[block.slot % validatorKeys.length]!)
  }

  #growTo(last: number): void {
    const { slotOf, postsOf } = this.#options
    for (let height = this.#ids.length; height <= last; height++) {
      const block = {
        parent: this.#ids.at(-1)!,
        height,
        slot: slotOf(height),
        posts: postsOf?.(height) ?? [],
      }
      this.#blocks.push(block)
      this.#ids.push(this.#rules.idOf(block))
    }
  }
}

/** Changes one digit of the signature, so the forgery keeps its ID and only verification can expose it. */
export function forged<Item extends Block | Post>(item: Item): Item {
  const { signature } = item
  return { ...item, signature: (signature.startsWith('0') ? '1' : '0') + signature.slice(1) }
}

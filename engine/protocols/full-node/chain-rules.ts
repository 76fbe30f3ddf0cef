import type { Host } from '../../core/host.ts'
import type { Millis } from '../../core/time.ts'
import { bytesToHex, hexToBytes } from '../../crypto/hash.ts'
import { sign, verify } from '../../crypto/signatures.ts'
import type { Validity } from '../gossipsub/parameters.ts'
import { genesisId, hashFields, type Genesis } from './genesis.ts'
import { findTextProblem, isBlock, isPost, postTtlSlots, slotMs, type Block, type Post } from './messages.ts'

/** Options for {@link ChainRules}. */
export type ChainOptions = {
  readonly genesis: Genesis
  /** The chain's age when `host.now` is 0. */
  readonly clockOffset: Millis
}

/** Computes IDs, signs, and validates. None of this depends on which blocks a node has. */
export class ChainRules {
  /** Identifies the chain, and is the parent of its first block. */
  readonly genesisId: string
  readonly #clock: Pick<Host, 'now'>
  readonly #options: ChainOptions

  constructor(clock: Pick<Host, 'now'>, options: ChainOptions) {
    this.genesisId = genesisId(options.genesis)
    this.#clock = clock
    this.#options = options
  }

  /** @internal Shows this object's state to the debugger, but not to the checks. */
  'peerlab:debugState'(): object {
    return { options: this.#options }
  }

  /** The current slot. */
  get slot(): number {
    return Math.floor((this.#clock.now + this.#options.clockOffset) / slotMs)
  }

  /** Hashes a well-formed block or post. The ID doesn't cover signatures, so a forgery can have a real ID. */
  idOf(item: Omit<Block, 'signature'> | Omit<Post, 'signature'>): string {
    if ('text' in item) return hashFields('post', [this.genesisId, item.account, item.slot], item.text)
    const postIds = item.posts.map((post) => this.idOf(post))
    return hashFields('block', [this.genesisId, item.parent, item.height, item.slot, ...postIds])
  }

  /**
   * Validates anything that claims to be a block or post. `reject` means that it's malformed or forged, so no honest
   * node would have sent it. `ignore` means that it's early or expired, which delays and clock skew can explain.
   */
  validate(item: unknown): Validity {
    if (!(isBlock(item) || isPost(item)) || !this.#isAuthentic(item)) return 'reject'
    const isExpired = 'text' in item && item.slot < this.slot - postTtlSlots
    return isExpired || item.slot > this.slot + 1 ? 'ignore' : 'accept'
  }

  /**
   * Signs a post for the current slot.
   *
   * @throws RangeError if {@link findTextProblem} finds a problem with the text
   */
  signPost(text: string, { account, secretKey }: { readonly account: number; readonly secretKey: string }): Post {
    const problem = findTextProblem(text)
    if (problem !== undefined) throw new RangeError(`signPost: ${problem}. Check it with findTextProblem first`)
    const post = { account, slot: this.slot, text }
    return { ...post, signature: signId(this.idOf(post), secretKey) }
  }

  signBlock(block: Omit<Block, 'signature'>, validatorKey: string): Block {
    return { ...block, signature: signId(this.idOf(block), validatorKey) }
  }

  #isAuthentic(item: Block | Post): boolean {
    const { validators, accounts } = this.#options.genesis
    const key = 'text' in item ? accounts[item.account] : validators[item.slot % validators.length]
    if (key === undefined || !verify(hexToBytes(item.signature), hexToBytes(this.idOf(item)), hexToBytes(key)))
      return false
    return 'text' in item || item.posts.every((post) => this.#isAuthentic(post))
  }
}

function signId(id: string, secretKey: string): string {
  return bytesToHex(sign(hexToBytes(id), hexToBytes(secretKey)))
}

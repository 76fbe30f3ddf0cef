import type { Host } from '../../../../core/host.ts'
import type { Millis } from '../../../../core/time.ts'
import { ChainRules, slotMs, type ChainKeys, type Post } from '../../../../protocols/full-node/index.ts'
import { SignedChain, type SignedChainOptions } from '../../signed-chain.ts'

export interface LedgerOptions {
  /** The chain's height at the start. Default: 0. */
  readonly startHeight?: number
  /** Default: 100, so that a post can already have expired. */
  readonly startSlot?: number
  /** Default: the slot in which the chain reaches that height. */
  readonly slotAt?: (height: number) => number
  /** Default: every third block has a post. */
  readonly postsIn?: (slot: number, ledger: Ledger) => Post[]
}

export const defaultStartSlot = 100

/** The account of an audit's first scripted peer, which is always honest. */
export const honestAccount = 3

export function auditClockOffset({ startSlot = defaultStartSlot }: LedgerOptions): Millis {
  return startSlot * slotMs
}

/** What the scripted peers of an audit share: every key, and a chain that grows by one block per slot. */
export class Ledger {
  readonly rules: ChainRules
  readonly chain: SignedChain
  readonly #keys: ChainKeys
  readonly #emptySlots: number

  constructor(clock: Pick<Host, 'now'>, keys: ChainKeys, options: LedgerOptions) {
    const { startHeight = 0, startSlot = defaultStartSlot, postsIn } = options
    this.#keys = keys
    this.#emptySlots = startSlot - startHeight
    this.rules = new ChainRules(clock, { genesis: keys.genesis, clockOffset: auditClockOffset(options) })
    const slotAt = options.slotAt ?? ((height: number): number => this.#emptySlots + height)
    this.chain = this.createChain({
      slotOf: slotAt,
      postsOf: (height) => {
        if (postsIn !== undefined) return postsIn(slotAt(height), this)
        return height % 3 === 0 ? [this.post(1, slotAt(height))] : []
      },
    })
  }

  get height(): number {
    return this.rules.slot - this.#emptySlots
  }

  /** Signing is deterministic, so two chains share their blocks for as long as their slots and posts agree. */
  createChain(options: SignedChainOptions): SignedChain {
    return new SignedChain(this.rules, this.#keys, options)
  }

  post(account: number, slot: number, text = `Account ${account} in slot ${slot}`): Post {
    const { genesis, accountKeys } = this.#keys
    const rules = new ChainRules({ now: slot * slotMs }, { genesis, clockOffset: 0 })
    return rules.signPost(text, { account, secretKey: accountKeys[account]! })
  }
}

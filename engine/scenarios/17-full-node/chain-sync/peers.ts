import type { Address } from '../../../core/address.ts'
import type { Message } from '../../../core/data.ts'
import type { Host, Protocol } from '../../../core/host.ts'
import { deriveStream } from '../../../core/random.ts'
import { ChainRules, createChain, packRange, rangeMessages, rangeOrBusy } from '../../../protocols/full-node/index.ts'
import {
  slotMs,
  wireSize,
  type Block,
  type ChainMessage,
  type ChainOptions,
} from '../../../protocols/full-node/index.ts'
import { TokenBucket } from '../../../protocols/token-bucket.ts'
import { forged, SignedChain } from '../signed-chain.ts'

/** An impostor announces the best head, but serves the fork. */
export type SyncRole = 'honest' | 'fork' | 'staller' | 'boaster' | 'forger' | 'silent' | 'impostor'

export interface SyncPeer {
  readonly role: SyncRole
  /** Its rate limit, in bytes per second. Its uplink is twice as fast. */
  readonly rate: number
  readonly chain: SignedChain
  readonly height: number
  /** The ID of the block that its status names. */
  readonly claimedHead: () => string
  readonly claimedHeight: number
  /** How many blocks a staller or forger serves before it turns. */
  readonly patience: number
}

export interface SyncCast {
  readonly options: ChainOptions
  readonly best: SignedChain
  /** Node 0 downloads, so `peers[i]` is node `i + 1`. */
  readonly peers: readonly SyncPeer[]
}

const lineup: readonly (readonly [SyncRole, rate: number])[] = [
  ['honest', 8000],
  ['honest', 6000],
  ['honest', 4000],
  ['honest', 1000],
  ['fork', 8000],
  ['staller', 8000],
  ['boaster', 8000],
  ['forger', 8000],
  ['silent', 8000],
  ['impostor', 8000],
]
const burstBytes = 14_000

/** @param peerCount From 8 to 10. The ninth peer is silent, and the tenth is an impostor. */
export function castOf(seed: number, blocks: number, peerCount = 8): SyncCast {
  // Every seed has the same best chain, so that runs share the cached work of signing and verifying it.
  const keys = createChain(deriveStream(0, 'keys'), { name: 'peerlab', validators: 3, accounts: 1 })
  const options = { genesis: keys.genesis, clockOffset: (blocks + 1) * slotMs }
  const rules = new ChainRules({ now: 0 }, options)
  const random = deriveStream(seed, 'peers')
  const share = (min: number, max: number): number => Math.floor(blocks * (min + random.next() * (max - min)))
  const forksAt = share(0.15, 0.3)
  const best = new SignedChain(rules, keys, { slotOf: (height) => height })
  const fork = new SignedChain(rules, keys, { slotOf: (height) => (height < forksAt ? height : height + 1) })
  const peers = random.sample(lineup.slice(0, peerCount), peerCount).map(([role, rate]): SyncPeer => {
    const chain = servesFork(role) ? fork : best
    const height = servesFork(role) ? share(0.55, 0.65) : role === 'boaster' ? share(0.25, 0.4) : blocks
    const claimedHeight = role === 'boaster' ? share(1.2, 3) : role === 'impostor' ? blocks : height
    const claimedHead = (): string => (role === 'impostor' ? best.idAt(blocks) : chain.idAt(height))
    return { role, rate, chain, height, claimedHead, claimedHeight, patience: share(0.04, 0.07) }
  })
  return { options, best, peers }
}

export function servesFork(role: SyncRole): boolean {
  return role === 'fork' || role === 'impostor'
}

/** Serves one client, within a rate limit. */
export class RangeServer implements Protocol {
  readonly #host: Host<ChainMessage>
  readonly #peer: SyncPeer
  readonly #budget: TokenBucket
  #servedBlocks = 0

  constructor(host: Host, peer: SyncPeer) {
    this.#host = host
    this.#peer = peer
    this.#budget = new TokenBucket({ burst: burstBytes, tokens: peer.rate, per: 1000 })
  }

  onMessage(from: Address, message: Message): void {
    const { role, chain, height, claimedHead, claimedHeight, patience } = this.#peer
    if (role === 'silent') return
    if (message.type === 'sync/get-status')
      this.#host.send(from, {
        type: 'sync/status',
        genesis: chain.idAt(0),
        head: claimedHead(),
        height: claimedHeight,
      })
    if (!rangeMessages.only('sync/get-range')(message) || (role === 'staller' && this.#servedBlocks >= patience)) return
    const { start, count } = message
    const blocks = this.#tamperWith(chain.between(start, Math.min(start + count - 1, height)))
    const reply = rangeOrBusy(packRange(start, blocks), this.#budget, this.#host.now)
    if (reply.type === 'sync/range') {
      this.#budget.take(this.#host.now, wireSize(reply))
      this.#servedBlocks += blocks.length
    }
    this.#host.send(from, reply)
  }

  #tamperWith(blocks: Block[]): Block[] {
    const { role, patience } = this.#peer
    if (role === 'staller') return blocks.slice(0, patience - this.#servedBlocks)
    if (role !== 'forger' || this.#servedBlocks < patience || blocks.length === 0) return blocks
    const victim = this.#host.random.pick(blocks)
    return blocks.map((block) => (block === victim ? forged(block) : block))
  }
}

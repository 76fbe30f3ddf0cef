import type { Millis } from '../../../../core/time.ts'
import type { LedgerOptions } from './ledger.ts'
import type { PeerScript } from './scripted-peer.ts'

/**
 * A run in which node 0 has only scripted peers. On a real network, an honest node often delivers a block before an
 * attacker gets its turn, which lets a careless node pass by luck. Here the script decides who's first.
 */
export interface Audit extends LedgerOptions {
  readonly endsAt: Millis
  readonly peers: readonly PeerScript[]
  readonly downtime?: readonly [from: Millis, to: Millis]
  /** When the peers that their scripts have cut off start to answer again. */
  readonly healsAt?: Millis
  readonly postsAt?: readonly Millis[]
}

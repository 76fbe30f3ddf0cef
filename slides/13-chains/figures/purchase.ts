import { deriveStream, type Random } from '@peerlab/engine'
import { Tween } from '@peerlab/ui/figures'
import { PrivateFork } from './private-fork.ts'

export const hashShare = 0.3
const confirmations = 2
/** The attacker gives up when it's this many blocks behind. */
const maxDeficit = 3
/** Chosen so that the first attempt falls behind and then gets ahead. */
const seed = 441

/** One attempt at a double spend. It starts with one secret block, and with the payment in one public block. */
export class Purchase extends Tween {
  readonly fork = new PrivateFork()
  /** The lottery's draws, from 0 to 1. A draw below `hashShare` is the attacker's block. */
  readonly draws: number[] = []
  isShipped = false
  outcome: 'stolen' | 'too early' | 'too short' | 'outrun' | undefined
  readonly #random: Random

  constructor(attempt: number) {
    super()
    this.#random = deriveStream(seed, 'purchase', attempt)
    this.fork.mine('yours')
    this.fork.mine('public')
  }

  mine(): void {
    const draw = this.#random.next()
    this.draws.push(draw)
    this.fork.mine(draw < hashShare ? 'yours' : 'public')
    if (!this.isShipped && this.fork.heightOf('public') >= confirmations) {
      this.isShipped = true
      this.play(1200)
    }
    if (this.fork.lead > -maxDeficit) return
    this.outcome = 'outrun'
    this.fork.abandon()
  }

  publish(): void {
    if (this.outcome !== undefined) return
    if (this.fork.publish()) {
      this.outcome = this.isShipped ? 'stolen' : 'too early'
    } else {
      this.outcome = 'too short'
      this.fork.abandon()
    }
  }
}

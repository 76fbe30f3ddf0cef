import { Tween } from '@peerlab/ui/figures'
import { pieces } from './film.ts'

export interface Upload {
  readonly round: number
  readonly from: number
  readonly to: number
  readonly piece: number
}

export const names = ['seed', 'Ana', 'Ben', 'Cleo']
const peers = [...names.keys()]

/** A swarm in which each peer can upload one piece per round, as in Mundinger et al. 2008. Peer 0 is the seed. */
export class PieceSchedule extends Tween {
  readonly uploads: Upload[] = []
  round = 1
  readonly #initial: readonly (readonly number[])[]
  readonly #seedRounds: number

  /** @param seedRounds the number of rounds after which the seed leaves */
  constructor(leechers: readonly (readonly number[])[], seedRounds = Infinity) {
    super()
    this.#initial = [pieces, ...leechers]
    this.#seedRounds = seedRounds
  }

  get hasSeedLeft(): boolean {
    return this.round > this.#seedRounds
  }

  get isComplete(): boolean {
    return peers.slice(1).every((peer) => this.piecesOf(peer).length === pieces.length)
  }

  piecesOf(peer: number, beforeRound = Infinity): number[] {
    if (peer === 0 && this.hasSeedLeft) return []
    const received = this.uploads.filter(({ to, round }) => to === peer && round < beforeRound)
    return [...this.#initial[peer]!, ...received.map(({ piece }) => piece)]
  }

  copiesOf(piece: number): number {
    return peers.filter((peer) => this.piecesOf(peer).includes(piece)).length
  }

  /** Prefers the idle holder with the fewest pieces, which keeps the others free for what only they can send. */
  senderOf(piece: number): number | undefined {
    const offered = (peer: number): number[] => this.piecesOf(peer, this.round)
    return peers
      .filter((peer) => offered(peer).includes(piece))
      .filter((peer) => !this.uploads.some(({ from, round }) => from === peer && round === this.round))
      .toSorted((a, b) => offered(a).length - offered(b).length || b - a)[0]
  }

  /** Returns false if the piece can't be sent. The round ends once no further upload is possible. */
  request(to: number, piece: number): boolean {
    if (!this.canRequest(to, piece)) return false
    this.uploads.push({ round: this.round, from: this.senderOf(piece)!, to, piece })
    if (!this.isComplete && !peers.some((peer) => pieces.some((each) => this.canRequest(peer, each)))) this.round++
    this.play(500)
    return true
  }

  canRequest(peer: number, piece: number): boolean {
    return peer > 0 && !this.piecesOf(peer).includes(piece) && this.senderOf(piece) !== undefined
  }
}

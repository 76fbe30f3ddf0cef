import { Tween } from '@peerlab/ui/figures'

export type Seat = 'empty' | 'waiting' | 'leaving' | 'staying'

const arrivalsPerRound = 2
/** The seats are in rows of four. */
const distance = (a: number, b: number): number => Math.hypot((a % 4) - (b % 4), Math.floor(a / 4) - Math.floor(b / 4))

/** Peers that all lack the same piece. In each round, the seed and every peer that stayed upload it once. */
export class LastPiece extends Tween {
  readonly seats: Seat[] = Array.from({ length: 12 }, () => 'empty')
  /** The latest round's uploads. `from` is undefined for the seed. */
  uploads: { readonly from: number | undefined; readonly to: number }[] = []
  /** The number of waiting peers after each round, including those that don't fit in the picture. */
  readonly backlog = [3]

  get waiting(): number {
    return this.backlog.at(-1)!
  }

  toggle(seat: number): void {
    this.seats[seat] = this.seats[seat] === 'leaving' ? 'staying' : 'leaving'
  }

  nextRound(): this {
    const helpers = this.#seatsOf('staying')
    const demand = this.waiting + arrivalsPerRound
    for (const seat of this.#seatsOf('leaving')) this.seats[seat] = 'empty'
    for (const seat of this.#seatsOf('empty').slice(0, demand - this.#seatsOf('waiting').length))
      this.seats[seat] = 'waiting'
    this.uploads = [undefined, ...helpers].flatMap((from) => {
      // Any waiting peer would do. Taking the nearest keeps the picture tidy.
      const [to] = this.#seatsOf('waiting').toSorted((a, b) => distance(from ?? 1, a) - distance(from ?? 1, b))
      if (to === undefined) return []
      this.seats[to] = 'leaving'
      return [{ from, to }]
    })
    for (const seat of helpers) this.seats[seat] = 'empty'
    this.backlog.push(demand - this.uploads.length)
    return this
  }

  #seatsOf(state: Seat): number[] {
    return [...this.seats.keys()].filter((seat) => this.seats[seat] === state)
  }
}

import { checkInteger, checkNumber } from '../core/validation.ts'
import { pow } from '../core/deterministic-math.ts'
import type { Random } from '../core/random.ts'
import { WeightedChoice } from './weighted-choice.ts'

/**
 * Models greedy routing in a small-world network. Each node on a torus has four grid neighbors and one long-range
 * contact, chosen at distance d with probability proportional to d^-exponent. A node forwards each message to the
 * contact closest to the target. Asymptotically, routes are short only when the exponent is 2. See Kleinberg, "The
 * small-world phenomenon: an algorithmic perspective", STOC 2000.
 */
export class KleinbergGrid {
  readonly #side: number
  /** The distribution of a long-range contact's offset from its node, with offsets indexed in row-major order. */
  readonly #contacts: WeightedChoice

  /** @param side The number of nodes per row, from 3 to 2000. */
  constructor(side: number, exponent: number) {
    this.#side = checkInteger('side', side, { min: 3, max: 2000 })
    checkNumber('exponent', exponent, { min: 0, max: 10 })
    const weights = Float64Array.from({ length: side + 1 }, (_, distance) =>
      distance === 0 ? 0 : pow(distance, -exponent),
    )
    this.#contacts = new WeightedChoice(
      Float64Array.from({ length: side * side }, (_, cell) => weights[this.#distance(...this.#offset(cell))]!),
    )
  }

  /**
   * Returns the hop count of a greedy route between two random nodes. A route never revisits a node, so sampling
   * long-range contacts lazily is equivalent to generating the whole graph first.
   */
  hops(random: Random): number {
    let [x, y] = this.#offset(random.integer(this.#side * this.#side)) // Offset to the target.
    let hops = 0
    for (; x !== 0 || y !== 0; hops++) {
      const [dx, dy] = this.#offset(this.#contacts.draw(random))
      if (this.#distance(x - dx, y - dy) < this.#distance(x, y) - 1) {
        x = this.#wrap(x - dx)
        y = this.#wrap(y - dy)
      } else if (x !== 0) x -= Math.sign(x)
      else y -= Math.sign(y)
    }
    return hops
  }

  /**
   * Yields the grid as an undirected friendship graph that links each node to its grid neighbors and to `contacts`
   * long-range contacts.
   */
  *edges(contacts: number, random: Random): Generator<[from: number, to: number]> {
    const side = this.#side
    for (let node = 0; node < side * side; node++) {
      const x = node % side
      const y = Math.floor(node / side)
      yield [node, y * side + ((x + 1) % side)]
      yield [node, ((y + 1) % side) * side + x]
      for (let i = 0; i < contacts; i++) {
        const cell = this.#contacts.draw(random)
        yield [node, ((y + Math.floor(cell / side)) % side) * side + ((x + cell) % side)]
      }
    }
  }

  #offset(cell: number): [x: number, y: number] {
    return [this.#wrap(cell % this.#side), this.#wrap(Math.floor(cell / this.#side))]
  }

  #distance(x: number, y: number): number {
    return Math.abs(this.#wrap(x)) + Math.abs(this.#wrap(y))
  }

  /** Wraps an offset so that it takes the shorter direction around the torus. */
  #wrap(offset: number): number {
    return offset - this.#side * Math.round(offset / this.#side)
  }
}

/**
 * Reed-Solomon code for lost pieces: data becomes `total` pieces, and any `needed` of them give it back. The first pieces
 * are the data itself, cut up. At each position their bytes are the values of a polynomial at the points 0, 1, 2, …; the
 * other pieces are its values at the points that follow. A polynomial of degree under k is known from any k of its values,
 * so to encode, to decode and to mend a piece are one operation: `rebuild`. With `needed: 1` all pieces are plain copies.
 *
 * Reed, Solomon: "Polynomial codes over certain finite fields", 1960. Field and points are those of Backblaze's
 * JavaReedSolomon and klauspost/reedsolomon, so the pieces are the same. Wrong pieces are not noticed: check a hash.
 */
import { checkInteger } from '../core/errors.ts'

export interface ErasureCodeOptions {
  /** Pieces that are enough to get the data back, 1 to `total`. */
  readonly needed: number
  /** Pieces that are made, at most 256: as many as a byte has values. */
  readonly total: number
}

/** Pieces by index. A Map is one, and so are the `entries()` of an array. */
export type IndexedPieces = Iterable<readonly [index: number, piece: Uint8Array]>

export class ErasureCode {
  readonly needed: number
  readonly total: number

  constructor({ needed, total }: ErasureCodeOptions) {
    this.total = checkInteger('total', total, { min: 1, max: 256 })
    this.needed = checkInteger('needed', needed, { min: 1, max: total })
  }

  /** All pieces of the data, each 1/needed of its length, rounded up: the last ones are filled up with zeros. */
  encode(data: Uint8Array): Uint8Array[] {
    const length = Math.ceil(data.length / this.needed)
    const pieces: Uint8Array[] = Array.from({ length: this.needed }, (_, index) => {
      const piece = new Uint8Array(length)
      piece.set(data.subarray(index * length, (index + 1) * length))
      return piece
    })
    const given = [...pieces]
    for (let index = this.needed; index < this.total; index++) pieces.push(this.rebuild(index, given.entries()))
    return pieces
  }

  /**
   * The data, from any `needed` of its pieces.
   * @param length how many bytes it had
   */
  decode(pieces: IndexedPieces, length: number): Uint8Array {
    const given = this.#enough(pieces)
    const pieceLength = given[0]![1].length
    checkInteger('length', length, { min: 0, max: this.needed * pieceLength })
    const data = new Uint8Array(this.needed * pieceLength)
    for (let index = 0; index < this.needed; index++) data.set(this.rebuild(index, given), index * pieceLength)
    return data.slice(0, length)
  }

  /** One piece, from any `needed` others: Lagrange's interpolation. */
  rebuild(index: number, pieces: IndexedPieces): Uint8Array {
    checkInteger('index of the piece to rebuild', index, { min: 0, max: this.total - 1 })
    const given = this.#enough(pieces)
    const same = given.find(([at]) => at === index)
    if (same !== undefined) return same[1].slice()
    const result = new Uint8Array(given[0]![1].length)
    for (const [at, piece] of given) {
      // The polynomial that is 1 at this point and 0 at the other given ones, at the point that is asked for.
      let weight = 0
      for (const [other] of given) if (other !== at) weight += logarithm[index ^ other]! - logarithm[at ^ other]!
      addProduct(result, piece, ((weight % 255) + 255) % 255)
    }
    return result
  }

  /** The first `needed` different ones. */
  #enough(pieces: IndexedPieces): (readonly [index: number, piece: Uint8Array])[] {
    const given = [...new Map(pieces)].slice(0, this.needed)
    if (given.length < this.needed) {
      const there = given.length === 1 ? 'there is 1 piece' : `there are ${given.length} pieces`
      throw new RangeError(`${there}; ${this.needed} different ones are needed`)
    }
    const [first, { length }] = given[0]!
    for (const [index, piece] of given) {
      checkInteger('index of a piece', index, { min: 0, max: this.total - 1 })
      if (piece.length === length) continue
      throw new RangeError(`piece ${index} has ${piece.length} bytes, piece ${first} has ${length}; they must be alike`)
    }
    return given
  }
}

/**
 * The field with 256 elements, where every byte but 0 is a power of 2, and to add or subtract is XOR. Products are sums of
 * logarithms. The reducing polynomial is x^8 + x^4 + x^3 + x^2 + 1.
 */
const power = new Uint8Array(510)
const logarithm = new Uint8Array(256)
for (let exponent = 0, value = 1; exponent < 255; exponent++) {
  power[exponent] = power[exponent + 255] = value
  logarithm[value] = exponent
  value = (value << 1) ^ (value < 128 ? 0 : 0x11d)
}

/** Adds to each byte of the sum that of the piece, times 2^weight. */
function addProduct(sum: Uint8Array, piece: Uint8Array, weight: number): void {
  for (let at = 0; at < sum.length; at++) {
    const byte = piece[at]!
    if (byte !== 0) sum[at]! ^= power[logarithm[byte]! + weight]!
  }
}

/** The parameters of a k-of-n {@link ErasureCode}. */
import { checkInteger } from '../core/validation.ts'

export interface ErasureCodeOptions {
  /** The number of pieces required to recover the data (k), from 1 to `total`. */
  readonly needed: number
  /** The number of pieces to produce (n). The maximum is 256, the size of the field GF(2^8). */
  readonly total: number
}

/** Pairs of a piece's index and its bytes, such as a `Map` or the result of an array's `entries()`. */
export type IndexedPieces = Iterable<readonly [index: number, piece: Uint8Array]>

/**
 * A systematic Reed-Solomon erasure code. It encodes data as `total` pieces, any `needed` of which can recover it. The
 * first `needed` pieces are the data itself, and with `needed: 1` every piece is a full copy. The code handles missing
 * pieces but doesn't detect corrupted ones, so verify each piece against a hash.
 *
 * At each byte offset, piece i holds the value at point i of a polynomial of degree less than `needed`. Any `needed`
 * values determine that polynomial, so encoding, decoding, and repair all reduce to {@link rebuild}.
 *
 * See Reed and Solomon, "Polynomial codes over certain finite fields", 1960. We use the same field and evaluation points
 * as Backblaze's JavaReedSolomon and klauspost/reedsolomon, so the pieces are identical to theirs.
 */
export class ErasureCode {
  /** The number of pieces required to recover the data. */
  readonly needed: number
  /** The number of pieces that `encode` produces. */
  readonly total: number

  constructor({ needed, total }: ErasureCodeOptions) {
    this.total = checkInteger('total', total, { min: 1, max: 256 })
    this.needed = checkInteger('needed', needed, { min: 1, max: total })
  }

  /** Encodes data as `total` pieces of `ceil(data.length / needed)` bytes each, padding the data with zeros. */
  encode(data: Uint8Array): Uint8Array[] {
    const length = Math.ceil(data.length / this.needed)
    const pieces: Uint8Array[] = Array.from({ length: this.needed }, (_, index) => {
      const piece = new Uint8Array(length)
      piece.set(data.subarray(index * length, (index + 1) * length))
      return piece
    })
    const available = [...pieces]
    for (let index = this.needed; index < this.total; index++) pieces.push(this.rebuild(index, available.entries()))
    return pieces
  }

  /**
   * Recovers the data from any `needed` distinct pieces.
   *
   * @param length the original length in bytes, which is used to remove the padding
   */
  decode(pieces: IndexedPieces, length: number): Uint8Array {
    const available = this.#selectPieces(pieces)
    const pieceLength = available[0]![1].length
    checkInteger('length', length, { min: 0, max: this.needed * pieceLength })
    const data = new Uint8Array(this.needed * pieceLength)
    for (let index = 0; index < this.needed; index++) data.set(this.rebuild(index, available), index * pieceLength)
    return data.slice(0, length)
  }

  /** Reconstructs the piece at `index` from any `needed` distinct pieces, using Lagrange interpolation. */
  rebuild(index: number, pieces: IndexedPieces): Uint8Array {
    checkInteger('index of the piece to rebuild', index, { min: 0, max: this.total - 1 })
    const available = this.#selectPieces(pieces)
    const existing = available.find(([at]) => at === index)
    if (existing !== undefined) return existing[1].slice()
    const result = new Uint8Array(available[0]![1].length)
    for (const [at, piece] of available) {
      // The logarithm of this piece's Lagrange basis polynomial, evaluated at `index`.
      let logWeight = 0
      for (const [other] of available) if (other !== at) logWeight += logTable[index ^ other]! - logTable[at ^ other]!
      addProduct(result, piece, ((logWeight % 255) + 255) % 255)
    }
    return result
  }

  /** Validates and returns the first `needed` distinct pieces. */
  #selectPieces(pieces: IndexedPieces): (readonly [index: number, piece: Uint8Array])[] {
    const available = [...new Map(pieces)].slice(0, this.needed)
    if (available.length < this.needed) {
      throw new RangeError(`${this.needed} distinct pieces are required, but got ${available.length}`)
    }
    const [first, { length }] = available[0]!
    for (const [index, piece] of available) {
      checkInteger('piece index', index, { min: 0, max: this.total - 1 })
      if (piece.length === length) continue
      throw new RangeError(
        `piece ${index} has length ${piece.length}, but piece ${first} has length ${length}. They must match`,
      )
    }
    return available
  }
}

/**
 * Exponent and logarithm tables for GF(2^8), with generator 2 and reducing polynomial x^8 + x^4 + x^3 + x^2 + 1.
 * Addition and subtraction are both XOR, and we multiply by adding logarithms.
 */
const expTable = new Uint8Array(510)
const logTable = new Uint8Array(256)
for (let exponent = 0, value = 1; exponent < 255; exponent++) {
  expTable[exponent] = value
  expTable[exponent + 255] = value
  logTable[value] = exponent
  value = (value << 1) ^ (value < 128 ? 0 : 0x11d)
}

/** Adds `piece` × 2^logWeight to `sum`, byte by byte, in GF(2^8). */
function addProduct(sum: Uint8Array, piece: Uint8Array, logWeight: number): void {
  for (let at = 0; at < sum.length; at++) {
    const byte = piece[at]!
    if (byte !== 0) sum[at]! ^= expTable[logTable[byte]! + logWeight]!
  }
}

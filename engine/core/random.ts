import { sha256 } from '@noble/hashes/sha2.js'
import { checkInteger, checkNumber } from './validation.ts'
import { utf8ToBytes } from './utf8.ts'

/** A seeded pseudorandom number generator. The same seed produces the same values on every machine. */
export interface Random {
  /** Returns a uniform value in [0, 1) with 53 bits of precision, like `Math.random()`. */
  next(): number
  /** Returns a uniform integer from 0 to `bound - 1`. `bound` must be an integer from 1 to 2^32. */
  integer(bound: number): number
  /** Returns true with the given probability, which must be from 0 to 1. */
  chance(probability: number): boolean
  /** Returns a uniformly chosen item. Throws if `items` is empty. */
  pick<T>(items: ArrayLike<T>): T
  /** Samples `count` items uniformly without replacement, or all items if there are fewer. The order is random. */
  sample<T>(items: ArrayLike<T>, count: number): T[]
  /** Returns a shuffled copy of `items`. */
  shuffle<T>(items: ArrayLike<T>): T[]
}

/** Returns `count` random bytes. */
export function drawBytes(random: Random, count: number): Uint8Array {
  const bytes = new Uint8Array(count)
  for (let i = 0; i < count; i++) bytes[i] = random.integer(256)
  return bytes
}

/** Seeds are non-negative integers so that they're easy to put in links and on the command line. */
export function checkSeed(seed: unknown): number {
  return checkInteger('seed', seed, { min: 0, max: Number.MAX_SAFE_INTEGER })
}

/**
 * Derives 256 bits from a seed and a path of labels, and returns them as eight 32-bit words. The derivation uses
 * SHA-256, so a node can't use its own stream to work out the seed or another node's stream.
 */
export function deriveWords(seed: number, ...path: readonly (string | number)[]): Uint32Array {
  const digest = sha256(utf8ToBytes(`peerlab/1/${seed}/${path.join('/')}`))
  const words = new Uint32Array(8)
  for (let i = 0; i < 32; i++) words[i >> 2]! |= digest[i]! << (8 * (i & 3))
  return words
}

/** Derives an independent random stream from a seed and a path of labels, as in `deriveStream(seed, 'topology')`. */
export function deriveStream(seed: number, ...path: readonly (string | number)[]): Stream {
  return new Stream(deriveWords(seed, ...path))
}

/** xoshiro128** 1.1 by Blackman and Vigna (https://prng.di.unimi.it/xoshiro128starstar.c). */
export abstract class Xoshiro implements Random {
  protected readonly words: Int32Array
  /** The offset of the four state words within `words`, or a negative number if no state is loaded. */
  protected at: number

  constructor(words: Int32Array, at: number) {
    this.words = words
    this.at = at
  }

  /** Returns a uniform unsigned 32-bit integer. */
  word(): number {
    const { words } = this
    const at = this.at < 0 ? this.begin() : this.at
    const b = words[at + 1]!
    const c = words[at + 2]! ^ words[at]!
    const d = words[at + 3]! ^ b
    words[at + 1] = b ^ c
    words[at] = words[at]! ^ d
    words[at + 2] = c ^ (b << 9)
    words[at + 3] = (d << 11) | (d >>> 21)
    return scramble(b)
  }

  /** Called on a draw when no state is loaded. A subclass can override this to load a state and return its offset. */
  protected begin(): number {
    throw new Error(
      'host.random was used outside a handler. Use it in onStart or another handler, and not in a callback',
    )
  }

  next(): number {
    return (this.word() * 2 ** 21 + (this.word() >>> 11)) / 2 ** 53
  }

  integer(bound: number): number {
    if (!(Number.isInteger(bound) && bound >= 1 && bound <= 2 ** 32))
      checkInteger('bound', bound, { min: 1, max: 2 ** 32 })
    // Rejection sampling avoids modulo bias. We stay in 32-bit arithmetic, where % is ten times faster than on doubles.
    // A bound of 2^32 wraps to 0, and in that case any word is valid.
    const divisor = bound >>> 0
    if (divisor === 0) return this.word()
    let word = this.word() >>> 0
    if (word >= 2 ** 32 - divisor) {
      const limit = 2 ** 32 - ((-divisor >>> 0) % divisor)
      while (word >= limit) word = this.word() >>> 0
    }
    return (word % divisor) >>> 0
  }

  chance(probability: number): boolean {
    return this.next() < checkNumber('probability', probability, { min: 0, max: 1 })
  }

  pick<T>(items: ArrayLike<T>): T {
    if (items.length === 0) throw new RangeError('random.pick: the list is empty. Check its length first')
    return items[this.integer(items.length)]!
  }

  sample<T>(items: ArrayLike<T>, count: number): T[] {
    checkInteger('count', count, { min: 0, max: 2 ** 32 })
    const sampleSize = Math.min(count, items.length)
    return 3 * sampleSize < items.length ? this.#sampleFew(items, sampleSize) : this.#sampleMany(items, sampleSize)
  }

  shuffle<T>(items: ArrayLike<T>): T[] {
    return this.#sampleMany(items, items.length)
  }

  /** Redraws duplicate positions, which avoids copying a long list to take a small sample. */
  #sampleFew<T>(items: ArrayLike<T>, sampleSize: number): T[] {
    const positions: number[] = []
    while (positions.length < sampleSize) {
      const position = this.integer(items.length)
      if (!positions.includes(position)) positions.push(position)
    }
    return positions.map((position) => items[position]!)
  }

  /** Runs a partial Fisher-Yates shuffle on a copy. */
  #sampleMany<T>(items: ArrayLike<T>, sampleSize: number): T[] {
    const copy = Array.from(items)
    for (let i = 0; i < sampleSize; i++) {
      const j = i + this.integer(copy.length - i)
      const item = copy[i]!
      copy[i] = copy[j]!
      copy[j] = item
    }
    copy.length = sampleSize
    return copy
  }
}

/** A standalone {@link Random} stream. To create one from a seed, use {@link deriveStream}. */
export class Stream extends Xoshiro {
  /** Uses the first four words as the initial state. They must not all be zero. */
  constructor(words: ArrayLike<number>) {
    super(new Int32Array(4), 0)
    copyState(words, this.words, 0)
  }
}

/**
 * The random streams of all nodes, packed into one array so that a million nodes don't need a million objects. Only the
 * running node's stream is selected at any time. Streams are seeded lazily, because seeding costs a hash and most nodes
 * in a large network may never need a random number.
 */
export class StreamPool extends Xoshiro {
  /** The index of the selected stream, or -1 if there isn't one. */
  selected = -1
  readonly #seedOf: (index: number) => ArrayLike<number>

  /** @param seedOf returns the four words of a stream's initial state */
  constructor(count: number, seedOf: (index: number) => ArrayLike<number>) {
    super(new Int32Array(4 * count), -1)
    this.#seedOf = seedOf
  }

  select(index: number): void {
    this.selected = index
    this.at = -1
  }

  /** Deselects the current stream, so that any draw throws until the next `select`. */
  release(): void {
    this.selected = -1
    this.at = -1
  }

  /** Resets and selects a stream. Its next draw reseeds it from `seedOf`. */
  renew(index: number): void {
    for (let i = 0; i < 4; i++) this.words[4 * index + i] = 0
    this.select(index)
  }

  /** Loads the streams of the first `count` nodes into the CPU cache. See `prefetch.ts`. */
  prefetch(nodes: Int32Array, count: number): number {
    let checksum = 0
    for (let i = 0; i < count; i++) checksum ^= this.words[4 * nodes[i]!]!
    return checksum
  }

  protected override begin(): number {
    const { selected, words } = this
    if (selected < 0) return super.begin()
    const at = 4 * selected
    // An all-zero state means that the stream hasn't been seeded, since xoshiro never reaches that state.
    if ((words[at]! | words[at + 1]! | words[at + 2]! | words[at + 3]!) === 0)
      copyState(this.#seedOf(selected), words, at)
    this.at = at
    return at
  }
}

/** The `**` scrambler, which computes the output from the second state word. */
function scramble(word: number): number {
  const product = Math.imul(word, 5)
  return Math.imul((product << 7) | (product >>> 25), 9) >>> 0
}

function copyState(from: ArrayLike<number>, to: Int32Array, at: number): void {
  let bits = 0
  for (let i = 0; i < 4; i++) {
    to[at + i] = from[i]!
    bits |= from[i]!
  }
  if (bits === 0) throw new RangeError("a random stream's initial state can't be all zeros")
}

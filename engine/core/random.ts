import { sha256 } from '@noble/hashes/sha2.js'
import { checkInteger, checkNumber } from './errors.ts'
import { utf8ToBytes } from './utf8.ts'

/** A stream of random values. The same seed gives the same stream on every machine. */
export interface Random {
  /** Uniform in [0, 1), with 53 bits. */
  next(): number
  /** Uniform in 0 … bound - 1; bound from 1 to 2^32. */
  integer(bound: number): number
  /** True with this probability, 0 to 1. */
  chance(probability: number): boolean
  /** One item, uniformly. Throws on an empty list. */
  pick<T>(items: ArrayLike<T>): T
  /** Up to `count` items at different positions, uniformly, in random order. */
  sample<T>(items: ArrayLike<T>, count: number): T[]
  /** A copy in random order. */
  shuffle<T>(items: ArrayLike<T>): T[]
}

/** So many random bytes. */
export function drawBytes(random: Random, count: number): Uint8Array {
  const bytes = new Uint8Array(count)
  for (let i = 0; i < count; i++) bytes[i] = random.integer(256)
  return bytes
}

/** Seeds are whole numbers, so that they fit a link and a command line. */
export function checkSeed(seed: unknown): number {
  return checkInteger('seed', seed, { min: 0, max: Number.MAX_SAFE_INTEGER })
}

/**
 * 256 bits from a seed and a path of labels, as eight 32-bit words. SHA-256 makes it one-way: a node that sees its own
 * stream learns nothing of the seed or of another's stream.
 */
export function deriveWords(seed: number, ...path: readonly (string | number)[]): Uint32Array {
  const digest = sha256(utf8ToBytes(`peerlab/1/${seed}/${path.join('/')}`))
  const words = new Uint32Array(8)
  for (let i = 0; i < 32; i++) words[i >> 2]! |= digest[i]! << (8 * (i & 3))
  return words
}

/** The stream with this path under the seed. */
export function deriveStream(seed: number, ...path: readonly (string | number)[]): Stream {
  return new Stream(deriveWords(seed, ...path))
}

/** xoshiro128** 1.1 by Blackman and Vigna (https://prng.di.unimi.it/xoshiro128starstar.c). */
export abstract class Xoshiro implements Random {
  protected readonly words: Int32Array
  /** Where the four words of the state stand among the words; under 0 where there is none. */
  protected at: number

  constructor(words: Int32Array, at: number) {
    this.words = words
    this.at = at
  }

  /** 32 uniform bits, as an unsigned integer. */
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

  /** Where there is no state yet: makes one, and says where it stands. */
  protected begin(): number {
    throw new Error('host.random was used outside of a handler; draw in onStart, and never later')
  }

  next(): number {
    return (this.word() * 2 ** 21 + (this.word() >>> 11)) / 2 ** 53
  }

  integer(bound: number): number {
    if (!(Number.isInteger(bound) && bound >= 1 && bound <= 2 ** 32))
      checkInteger('bound', bound, { min: 1, max: 2 ** 32 })
    // Words past the last whole multiple of the bound are drawn again, so that no value is favoured. All in 32 bits, where
    // a remainder costs a tenth of one of doubles; 2^32 itself is 0 there, and every word will do for it.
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
    if (items.length === 0) throw new RangeError('pick: the list is empty; check its length first')
    return items[this.integer(items.length)]!
  }

  sample<T>(items: ArrayLike<T>, count: number): T[] {
    checkInteger('count', count, { min: 0, max: 2 ** 32 })
    const wanted = Math.min(count, items.length)
    return 3 * wanted < items.length ? this.#sampleFew(items, wanted) : this.#sampleMany(items, wanted)
  }

  shuffle<T>(items: ArrayLike<T>): T[] {
    return this.#sampleMany(items, items.length)
  }

  /** Draws positions until enough differ: no copy of a long list for a short sample. */
  #sampleFew<T>(items: ArrayLike<T>, wanted: number): T[] {
    const positions: number[] = []
    while (positions.length < wanted) {
      const position = this.integer(items.length)
      if (!positions.includes(position)) positions.push(position)
    }
    return positions.map((position) => items[position]!)
  }

  /** The first steps of a Fisher-Yates shuffle on a copy. */
  #sampleMany<T>(items: ArrayLike<T>, wanted: number): T[] {
    const copy = Array.from(items)
    for (let i = 0; i < wanted; i++) {
      const j = i + this.integer(copy.length - i)
      const item = copy[i]!
      copy[i] = copy[j]!
      copy[j] = item
    }
    copy.length = wanted
    return copy
  }
}

/** A stream of its own. */
export class Stream extends Xoshiro {
  /** Takes the first four words as its state; at least one must not be 0. */
  constructor(words: ArrayLike<number>) {
    super(new Int32Array(4), 0)
    copyState(words, this.words, 0)
  }
}

/**
 * The streams of many nodes, of which one is drawn from at a time: that of the node that runs. So a million nodes share
 * one object and one array, in which the streams stand side by side. A stream is seeded when it is first drawn from: that
 * takes a hash, and in a large network most nodes may never draw.
 */
export class Streams extends Xoshiro {
  /** Whose stream is drawn from; -1 = nobody's. */
  selected = -1
  readonly #seedOf: (index: number) => ArrayLike<number>

  /** @param seedOf the four words from which a stream begins */
  constructor(count: number, seedOf: (index: number) => ArrayLike<number>) {
    super(new Int32Array(4 * count), -1)
    this.#seedOf = seedOf
  }

  select(index: number): void {
    this.selected = index
    this.at = -1
  }

  /** From now on nobody may draw. */
  release(): void {
    this.selected = -1
    this.at = -1
  }

  /** Selects a stream that begins anew, from what `seedOf` then says. */
  renew(index: number): void {
    for (let i = 0; i < 4; i++) this.words[4 * index + i] = 0
    this.select(index)
  }

  /** Reads the streams of the first `count` of these nodes; see `prefetch.ts`. */
  prefetch(nodes: Int32Array, count: number): number {
    let sum = 0
    for (let i = 0; i < count; i++) sum ^= this.words[4 * nodes[i]!]!
    return sum
  }

  protected override begin(): number {
    const { selected, words } = this
    if (selected < 0) return super.begin()
    const at = 4 * selected
    // The state of a stream that has begun is never all zeros.
    if ((words[at]! | words[at + 1]! | words[at + 2]! | words[at + 3]!) === 0)
      copyState(this.#seedOf(selected), words, at)
    return (this.at = at)
  }
}

/** The `**` of xoshiro128**: makes the output from the second word of the state. */
function scramble(word: number): number {
  const product = Math.imul(word, 5)
  return Math.imul((product << 7) | (product >>> 25), 9) >>> 0
}

function copyState(from: ArrayLike<number>, to: Int32Array, at: number): void {
  let bits = 0
  for (let i = 0; i < 4; i++) bits |= to[at + i] = from[i]!
  if (bits === 0) throw new RangeError('a random stream cannot start from all zeros')
}

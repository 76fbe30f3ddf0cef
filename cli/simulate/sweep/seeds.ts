import { UsageError } from '../../shared/failure.ts'
import { maxRuns, tooManyRuns } from './ranges.ts'

/** An inclusive range. */
export interface SeedRange {
  readonly first: number
  readonly last: number
}

/** A sorted set of seeds, stored as ranges so that it can be arbitrarily large. */
export class Seeds {
  /** Sorted and disjoint. */
  readonly ranges: readonly SeedRange[]
  readonly count: number
  /** For each range, the number of seeds in all earlier ranges. */
  readonly #offsets: readonly number[]

  constructor(ranges: readonly SeedRange[]) {
    this.ranges = ranges
    let count = 0
    this.#offsets = ranges.map((range) => {
      const offset = count
      count += length(range)
      return offset
    })
    this.count = count
  }

  /** Returns the seed at a zero-based index. */
  at(index: number): number {
    const range = findLastIndexSorted(this.#offsets, (offset) => offset <= index)
    return this.ranges[range]!.first + index - this.#offsets[range]!
  }

  /** Returns a seed's index, or -1 if it isn't in the set. */
  indexOf(seed: number): number {
    const range = findLastIndexSorted(this.ranges, ({ first }) => first <= seed)
    if (range < 0 || seed > this.ranges[range]!.last) return -1
    return this.#offsets[range]! + seed - this.ranges[range]!.first
  }

  toString(): string {
    return this.ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}..${last}`)).join(',')
  }
}

/** Parses a range (`1..200`), a list (`1,5,9`), or a mix (`1..100,205`). */
export function readSeeds(text: string | undefined): Seeds {
  if (text === undefined) {
    throw new UsageError(
      'Missing the required option --seeds.',
      'A sweep runs each parameter combination once per seed. For example: --seeds 1..200',
    )
  }
  const ranges = text.split(',').map((item) => readSeedRange(text, item.trim()))
  ranges.sort((a, b) => a.first - b.first)
  const merged: SeedRange[] = []
  for (const range of ranges) {
    const previous = merged.at(-1)
    if (previous !== undefined && range.first <= previous.last) {
      throw new UsageError(`--seeds ${text} lists seed ${range.first} twice.`, 'Remove the duplicate.')
    }
    if (previous !== undefined && range.first === previous.last + 1) {
      merged.splice(-1, 1, { first: previous.first, last: range.last })
    } else merged.push(range)
  }
  const seeds = new Seeds(merged)
  if (seeds.count > maxRuns) throw tooManyRuns(seeds.count)
  return seeds
}

function readSeedRange(fullText: string, item: string): SeedRange {
  const [, first = '', last = first] = /^(\d+)(?:\.\.(\d+))?$/.exec(item) ?? []
  const range = { first: Number(first), last: Number(last) }
  if (first === '' || !Number.isSafeInteger(range.first) || !Number.isSafeInteger(range.last)) {
    throw new UsageError(
      `Invalid value "${fullText}" for --seeds.`,
      `Use integers from 0 to ${Number.MAX_SAFE_INTEGER}, such as --seeds 1..200 or --seeds 1,5,9.`,
    )
  }
  if (range.last < range.first) {
    throw new UsageError(
      `The range --seeds ${item} is descending.`,
      `Put the smaller seed first: --seeds ${last}..${first}`,
    )
  }
  return range
}

function length({ first, last }: SeedRange): number {
  return last - first + 1
}

/** Binary search for the last index that satisfies the predicate, or -1. The matching items must form a prefix. */
function findLastIndexSorted<T>(list: readonly T[], predicate: (item: T) => boolean): number {
  let low = 0
  let high = list.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (predicate(list[middle]!)) low = middle + 1
    else high = middle
  }
  return low - 1
}

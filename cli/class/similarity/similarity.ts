import { gramHashes, kGrams, winnow, type HashFilter } from './winnowing.ts'

/** All of one submission's code for one lab. */
export interface Program {
  readonly name: string
  readonly files: readonly { readonly path: string; readonly text: string }[]
  /** The hashes of k-grams that don't count in this program, such as those of pasted hints. */
  readonly ignored?: ReadonlySet<number>
}

/** A 1-based, inclusive range of lines in one file. */
export interface LineRange {
  readonly path: string
  readonly from: number
  readonly to: number
}

/** A passage that appears in both programs. */
export interface Match {
  readonly left: LineRange
  readonly right: LineRange
}

export interface SimilarPair {
  readonly left: Program
  readonly right: Program
  /** The fraction of the smaller program's fingerprints that match, from 0 to 1. */
  readonly share: number
  /** The number of matching fingerprints. */
  readonly shared: number
  readonly matches: readonly Match[]
}

export interface SimilarityOptions {
  /** The k-grams to ignore because every student has that code, such as the starter and the engine's protocols. */
  readonly common: HashFilter
  /** The minimum `share` for a pair to be reported, from 0 to 1. Default: 0.4. */
  readonly threshold?: number
  /**
   * The minimum number of matching fingerprints. Default: 6, which is about 60 consecutive tokens or several shorter
   * passages.
   */
  readonly minShared?: number
  /**
   * Code that appears in more programs than this is treated as the standard approach and ignored. Default: 10, as in
   * Moss (theory.stanford.edu/~aiken/moss).
   */
  readonly maxPrograms?: number
}

/** Finds the pairs of programs that exceed the similarity thresholds, most similar first. */
export function similarPairs(programs: readonly Program[], options: SimilarityOptions): SimilarPair[] {
  const { common, threshold = 0.4, minShared = 6, maxPrograms = 10 } = options
  const fingerprints = programs.map((program) => [...ownHashes(program, common)])
  const occurrences = fingerprints.flatMap((own, index) => own.map((hash) => ({ hash, index })))
  const owners = Map.groupBy(occurrences, ({ hash }) => hash)
  const sizes = fingerprints.map((own) => own.filter((hash) => owners.get(hash)!.length <= maxPrograms).length)

  const sharedCounts = new Map<number, number>()
  for (const group of owners.values()) {
    if (group.length > maxPrograms) continue
    for (const [i, a] of group.entries()) {
      for (const b of group.slice(i + 1)) {
        const pair = a.index * programs.length + b.index
        sharedCounts.set(pair, (sharedCounts.get(pair) ?? 0) + 1)
      }
    }
  }
  const pairs: SimilarPair[] = []
  for (const [pair, shared] of sharedCounts) {
    const a = Math.floor(pair / programs.length)
    const b = pair % programs.length
    const share = shared / Math.min(sizes[a]!, sizes[b]!)
    if (shared < minShared || share < threshold) continue
    const matches = matchesOf(programs[a]!, programs[b]!, common)
    pairs.push({ left: programs[a]!, right: programs[b]!, share, shared, matches })
  }
  return pairs.sort((a, b) => b.share - a.share || b.shared - a.shared || (pairKey(a) < pairKey(b) ? -1 : 1))
}

/** Returns the fraction of `own` that is also in `otherHashes`, or null if `own` is empty. */
export function overlapFraction(own: ReadonlySet<number>, otherHashes: HashFilter): number | null {
  if (own.size === 0) return null
  return [...own].filter((hash) => otherHashes.has(hash)).length / own.size
}

/** Returns a program's fingerprints, excluding common code. */
export function ownHashes({ files, ignored = new Set() }: Program, common: HashFilter): Set<number> {
  const excluded = anyOf(common, ignored)
  return new Set(files.flatMap(({ text }) => winnow(kGrams(text), excluded).map(({ hash }) => hash)))
}

const textHashCache = new Map<string, ReadonlySet<number>>()

/** Recognizes all k-grams, without winnowing. Each text is cached indefinitely, so only pass the course's own code. */
export function allGramHashes(texts: readonly string[]): HashFilter {
  return anyOf(...texts.map((text) => textHashCache.getOrInsertComputed(text, () => new Set(gramHashes(text)))))
}

/** Acts as a union without building one, which takes half a second if it includes the engine's protocols. */
export function anyOf(...filters: HashFilter[]): HashFilter {
  return { has: (hash) => filters.some((filter) => filter.has(hash)) }
}

/** Finds all shared k-grams, without winnowing, and merges those that overlap or touch in both programs. */
function matchesOf(left: Program, right: Program, known: HashFilter): Match[] {
  const otherHashes = firstOccurrences(right)
  const found = [...firstOccurrences(left)]
    .flatMap(([hash, location]): Match[] => {
      const other = known.has(hash) || left.ignored?.has(hash) ? undefined : otherHashes.get(hash)
      return other === undefined ? [] : [{ left: location, right: other }]
    })
    .sort((a, b) => compareRanges(a.left, b.left) || compareRanges(a.right, b.right))
  const matches: Match[] = []
  for (const { left: a, right: b } of found) {
    const last = matches.at(-1)
    if (last !== undefined && touches(last.left, a) && touches(last.right, b)) {
      matches[matches.length - 1] = { left: mergeRanges(last.left, a), right: mergeRanges(last.right, b) }
    } else matches.push({ left: a, right: b })
  }
  return matches
}

function firstOccurrences({ files }: Program): Map<number, LineRange> {
  const locations = new Map<number, LineRange>()
  for (const { path, text } of files) {
    for (const { hash, from, to } of kGrams(text)) locations.getOrInsert(hash, { path, from, to })
  }
  return locations
}

function compareRanges(a: LineRange, b: LineRange): number {
  if (a.path !== b.path) return a.path < b.path ? -1 : 1
  return a.from - b.from
}

function touches(a: LineRange, b: LineRange): boolean {
  return a.path === b.path && b.from <= a.to + 1 && a.from <= b.to + 1
}

function mergeRanges(a: LineRange, b: LineRange): LineRange {
  return { path: a.path, from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) }
}

function pairKey({ left, right }: SimilarPair): string {
  return JSON.stringify([left.name, right.name])
}

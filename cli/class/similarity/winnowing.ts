import { tokensOf } from '../../grading/lab/tokens.ts'

/**
 * A fingerprint for winnowing (Schleimer, Wilkerson, and Aiken 2003, "Winnowing: local algorithms for document
 * fingerprinting", SIGMOD). The algorithm hashes every run of k tokens (a k-gram) and keeps the smallest hash in each
 * window of w k-grams. It finds every match of at least w + k - 1 tokens, and none shorter than k tokens.
 */
export interface Fingerprint {
  readonly hash: number
  /** The 1-based lines of the first and last token. */
  readonly from: number
  readonly to: number
}

export type HashFilter = Pick<ReadonlySet<number>, 'has'>

/** The noise threshold k. Shorter matches come from the language's syntax rather than from copying. */
export const gramTokens = 20
/** The window size w. It guarantees that we find every match of 28 or more tokens, which is about three lines. */
export const windowGrams = 9

/** Returns every k-gram in the text. */
export function kGrams(text: string): Fingerprint[] {
  const tokens = tokensOf(text)
  const codes = tokens.map(({ kind }) => tokenCode(kind))
  const grams: Fingerprint[] = []
  for (let start = 0; start + gramTokens <= tokens.length; start++) {
    const last = tokens[start + gramTokens - 1]!
    grams.push({ hash: hashGram(codes, start), from: tokens[start]!.line, to: last.line })
  }
  return grams
}

export function gramHashes(text: string): number[] {
  return kGrams(text).map(({ hash }) => hash)
}

/**
 * Selects the fingerprints, in source order and without repeats. We remove the k-grams in `excluded` first, so that
 * they can't mask other k-grams in the same window.
 */
export function winnow(grams: readonly Fingerprint[], excluded: HashFilter = new Set()): Fingerprint[] {
  const chosen: Fingerprint[] = []
  let last = -1
  for (const [begin, end] of segments(grams, excluded)) {
    // A segment that's shorter than a window counts as one window.
    for (let start = begin; start === begin || start + windowGrams <= end; start++) {
      let minIndex = start
      for (let i = start; i < Math.min(end, start + windowGrams); i++) {
        if (grams[i]!.hash <= grams[minIndex]!.hash) minIndex = i // Ties go to the rightmost hash, as in the paper.
      }
      if (minIndex > last) chosen.push(grams[minIndex]!)
      last = Math.max(last, minIndex)
    }
  }
  return chosen
}

/** Splits the k-grams into half-open ranges that contain no excluded hash. */
function segments(grams: readonly Fingerprint[], excluded: HashFilter): [begin: number, end: number][] {
  const found: [number, number][] = []
  let begin = 0
  for (let i = 0; i <= grams.length; i++) {
    if (i < grams.length && !excluded.has(grams[i]!.hash)) continue
    if (i > begin) found.push([begin, i])
    begin = i + 1
  }
  return found
}

/** Combines two 32-bit FNV-1a (Fowler-Noll-Vo) hashes of k token codes into 52 bits. */
function hashGram(codes: readonly number[], start: number): number {
  let low = 0x811c9dc5
  let high = 0x9747b28c
  for (let i = start; i < start + gramTokens; i++) {
    low = Math.imul(low ^ codes[i]!, 0x01000193)
    high = Math.imul(high ^ (codes[i]! + 0x5bd1e995), 0x01000193)
    low ^= low >>> 15
    high ^= high >>> 13
  }
  return (high >>> 12) * 2 ** 32 + (low >>> 0)
}

/** Maps a token to 32 bits. It must be deterministic, because it affects which fingerprints are selected. */
function tokenCode(kind: string): number {
  let bits = 0x811c9dc5
  for (let i = 0; i < kind.length; i++) bits = Math.imul(bits ^ kind.charCodeAt(i), 0x01000193)
  return bits | 0
}

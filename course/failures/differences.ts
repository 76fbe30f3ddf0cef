/** Finds where two formatted values differ. */
import type { Comparison } from '@peerlab/engine/judging'

export interface Span {
  readonly text: string
  readonly isDifferent: boolean
}

const maxWordLength = 24
/** In a longer value, the stretches that are equal are shortened to the context on each side. */
const maxWholeLength = 130
const contextLength = 18

export function findDifferences(comparison: Comparison): { expected: Span[]; actual: Span[] } {
  const expected = tokenize(comparison.expected)
  const actual = tokenize(comparison.actual)
  // Whatever a list or an object shares with a value of another type is a coincidence.
  const differInType = ['[', '{'].some((bracket) => (expected[0] === bracket) !== (actual[0] === bracket))
  const matches = differInType ? [] : longestCommonSubsequence(expected, actual)
  const isLong = Math.max(comparison.expected.length, comparison.actual.length) > maxWholeLength
  const shorten = (span: Span): Span => (isLong && !span.isDifferent ? elide(span) : span)
  const spans = { expected: [] as Span[], actual: [] as Span[] }
  let previous = { expected: -1, actual: -1 }
  let equal = ''
  // Both sides break at every difference, even one with no text on that side, so that they're shortened alike.
  for (const match of [...matches, { expected: expected.length, actual: actual.length }]) {
    const removed = expected.slice(previous.expected + 1, match.expected).join('')
    const added = actual.slice(previous.actual + 1, match.actual).join('')
    if (removed !== '' || added !== '' || match.expected === expected.length) {
      const shared = shorten({ text: equal, isDifferent: false })
      spans.expected.push(shared, { text: removed, isDifferent: true })
      spans.actual.push(shared, { text: added, isDifferent: true })
      equal = ''
    }
    equal += expected[match.expected] ?? ''
    previous = match
  }
  return { expected: mergeSpans(spans.expected), actual: mergeSpans(spans.actual) }
}

/** Splits text into numbers, words, and single characters. A hash or a key is split into groups of four digits. */
function tokenize(text: string): string[] {
  const tokens = text.match(/\d+\.\d+|\w+|[^]/gu) ?? []
  return tokens.flatMap((token) => (token.length > maxWordLength ? token.match(/.{1,4}/g)! : token))
}

/** Returns the positions of the tokens that both sides share. */
function longestCommonSubsequence(
  expected: readonly string[],
  actual: readonly string[],
): { expected: number; actual: number }[] {
  const lengths = Array.from({ length: expected.length + 1 }, () => new Uint16Array(actual.length + 1))
  const length = (i: number, j: number): number => lengths[i]![j]!
  for (let i = expected.length - 1; i >= 0; i--) {
    for (let j = actual.length - 1; j >= 0; j--)
      lengths[i]![j] =
        expected[i] === actual[j] ? length(i + 1, j + 1) + 1 : Math.max(length(i + 1, j), length(i, j + 1))
  }
  const matches = []
  let i = 0
  let j = 0
  while (i < expected.length && j < actual.length) {
    const isMatch = expected[i] === actual[j]
    if (isMatch) matches.push({ expected: i, actual: j })
    // A replacement is easier to read than a deletion and an insertion elsewhere, so we prefer it in a tie.
    if (isMatch || length(i + 1, j + 1) === length(i, j)) {
      i++
      j++
    } else if (length(i + 1, j) >= length(i, j + 1)) i++
    else j++
  }
  return matches
}

function elide(span: Span): Span {
  const { text } = span
  if (text.length <= 3 * contextLength) return span
  return { ...span, text: `${text.slice(0, contextLength)} … ${text.slice(-contextLength)}` }
}

/** Joins neighbors of the same kind. A space between two differences becomes part of them. */
function mergeSpans(spans: readonly Span[]): Span[] {
  const visible = spans.filter(({ text }) => text !== '')
  const merged: Span[] = []
  for (const [i, { text, isDifferent }] of visible.entries()) {
    const last = merged.at(-1)
    const isBridge = text === ' ' && last?.isDifferent && visible[i + 1]?.isDifferent
    if (last && (isBridge || last.isDifferent === isDifferent))
      merged[merged.length - 1] = { ...last, text: last.text + text }
    else merged.push({ text, isDifferent })
  }
  return merged
}

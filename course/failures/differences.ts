/** Finds where two formatted values differ. */
import type { Comparison } from '@peerlab/engine/judging'
import { diffArrays } from 'diff'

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
  if (differInType) {
    return {
      expected: mergeSpans([{ text: comparison.expected, isDifferent: true }]),
      actual: mergeSpans([{ text: comparison.actual, isDifferent: true }]),
    }
  }
  const isLong = Math.max(comparison.expected.length, comparison.actual.length) > maxWholeLength
  const spans = { expected: [] as Span[], actual: [] as Span[] }
  for (const { value, added, removed } of diffArrays(expected, actual)) {
    const span = { text: value.join(''), isDifferent: added || removed }
    const shown = isLong && !span.isDifferent ? elide(span) : span
    if (!added) spans.expected.push(shown)
    if (!removed) spans.actual.push(shown)
  }
  return { expected: mergeSpans(spans.expected), actual: mergeSpans(spans.actual) }
}

/** Splits text into numbers, words, and single characters. A hash or a key is split into groups of four digits. */
function tokenize(text: string): string[] {
  const tokens = text.match(/\d+\.\d+|\w+|[^]/gu) ?? []
  return tokens.flatMap((token) => (token.length > maxWordLength ? token.match(/.{1,4}/g)! : token))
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

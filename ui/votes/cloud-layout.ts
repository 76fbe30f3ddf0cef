/** Lays out a word cloud. It uses no randomness, so every screen shows the same cloud. */
import type { WordCount } from '../../shared/count-words.ts'
import { wrap } from '../charts/labels.ts'

/** A word's box in pixels. `x` and `y` are its center, relative to the center of the cloud. */
export interface PlacedWord extends WordCount {
  readonly lines: readonly string[]
  readonly fontSize: number
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface CloudOptions {
  readonly width: number
  readonly height: number
  /** Returns the width of one line of text in ems. */
  readonly measure: (text: string) => number
}

/** The smallest font that's readable from the back of a room, in pixels on a 1280 × 720 slide. */
export const minFontSize = 26
const maxFontSize = 128
export const lineHeight = 1.15
/** The font size of the count that follows a repeated word. */
export const countFontSize = 22
const maxLineEms = 13
const shortWordEms = 6
/** More words than this never fit at the minimum font size. */
const maxWords = 100
const gap = { x: 22, y: 4 }

/**
 * Places the most frequent word in the center and the others around it. It shrinks the cloud until everything fits, but
 * never below {@link minFontSize}, so the result can leave out the least frequent words.
 *
 * @param words sorted by frequency, highest first
 */
export function layOutCloud(words: readonly WordCount[], options: CloudOptions): readonly PlacedWord[] {
  const wrapped = words.slice(0, maxWords).map((word) => {
    const lines = wrap(word.text, maxLineEms, options.measure, 1.5 * maxLineEms)
    return { ...word, lines, ems: Math.max(...lines.map(options.measure)) }
  })
  const spots = spotsByDistance(options)
  for (let largest = maxFontSize; ; largest *= 0.9) {
    const isLastAttempt = largest < 2 * minFontSize
    const placed: PlacedWord[] = []
    // When space is tight, long answers go first among equals, because only short ones fit in the remaining gaps.
    const ordered = isLastAttempt
      ? wrapped.toSorted((a, b) => b.times - a.times || b.lines.length - a.lines.length)
      : wrapped
    for (const { ems, ...word } of ordered) {
      // If no word stands out, they all get a medium size.
      const weight = (word.times / Math.max(words[0]!.times, 2)) ** 0.6
      // A sentence at the size of a single word would dominate the cloud and force everything else to shrink.
      const brevity = Math.min(1, Math.sqrt(shortWordEms / (ems * word.lines.length)))
      const countWidth = word.times === 1 ? 0 : countFontSize * (0.4 + options.measure(String(word.times)))
      const preferred = isLastAttempt && word.times === 1 ? minFontSize : largest * weight * brevity
      const fontSize = Math.max(minFontSize, Math.floor(Math.min(preferred, (0.8 * options.width - countWidth) / ems)))
      const size = { width: ems * fontSize + countWidth, height: word.lines.length * lineHeight * fontSize }
      const spot = spots.find((each) => isFree(each, size, placed, options))
      if (spot !== undefined) placed.push({ ...word, fontSize, ...size, ...spot })
      else if (!isLastAttempt) break
    }
    if (isLastAttempt || placed.length === wrapped.length) return placed
  }
}

type Point = Pick<PlacedWord, 'x' | 'y'>
type Size = Pick<PlacedWord, 'width' | 'height'>

/** Returns a grid of positions, ordered so that the cloud grows as an ellipse from the center. */
function spotsByDistance({ width, height }: Size): readonly Point[] {
  const axis = (length: number, step: number): number[] => {
    const steps = Math.floor(length / 2 / step)
    return Array.from({ length: 2 * steps + 1 }, (_, i) => (i - steps) * step)
  }
  const distance = ({ x, y }: Point): number => (x / width) ** 2 + (y / height) ** 2
  return axis(height, 6)
    .flatMap((y) => axis(width, 14).map((x) => ({ x, y })))
    .sort((a, b) => distance(a) - distance(b))
}

function isFree({ x, y }: Point, { width, height }: Size, placed: readonly PlacedWord[], area: Size): boolean {
  if (2 * Math.abs(x) + width > area.width || 2 * Math.abs(y) + height > area.height) return false
  return placed.every(
    (other) =>
      Math.abs(y - other.y) >= (height + other.height) / 2 + gap.y ||
      Math.abs(x - other.x) >= (width + other.width) / 2 + gap.x,
  )
}

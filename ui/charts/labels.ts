/** Keeps the text in a chart apart. All lengths are in pixels unless their names say otherwise. */

/** Returns the width of one line of text in ems. */
export type Measure = (text: string) => number

export interface Box {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

export interface Label {
  readonly text: string
  /** The label's start, middle, or end, depending on `anchor`. */
  readonly x: number
  /** The label's middle. */
  readonly y: number
  readonly anchor: 'start' | 'middle' | 'end'
  readonly fontSize: number
  readonly maxWidth: number
  readonly measure: Measure
}

export type Placed<T extends Label = Label> = T & { readonly lines: readonly string[]; readonly box: Box }

export const lineHeight = 1.15

const anchorShares = { start: 0, middle: 0.5, end: 1 }
const minScale = 0.3

/**
 * Wraps each label, and moves it into the frame and up or down to the nearest free spot. Earlier labels choose first.
 * If there isn't room for all of them, they shrink together.
 */
export function placeLabels<T extends Label>(
  labels: readonly T[],
  frame: Box,
  obstacles: readonly Box[] = [],
): Placed<T>[] {
  for (let scale = 1; ; scale *= 0.9) {
    const placed: Placed<T>[] = []
    for (const label of labels) {
      const wanted = layOutLabel({ ...label, fontSize: scale * label.fontSize }, frame)
      const y = findFreeY(wanted, frame, [...obstacles, ...placed.map(({ box }) => box)])
      if (y === undefined && scale > minScale) break
      placed.push(layOutLabel({ ...wanted, y: y ?? wanted.y }, frame))
    }
    if (placed.length === labels.length) return placed
  }
}

/** Wraps a label, and moves it sideways into the frame. */
export function layOutLabel<T extends Label>(label: T, frame: Box): Placed<T> {
  const { text, y, anchor, fontSize, maxWidth, measure } = label
  const lines = wrap(text, maxWidth / fontSize, measure)
  const width = fontSize * Math.max(...lines.map((line) => measure(line)))
  const halfHeight = (fontSize * lineHeight * lines.length) / 2
  const left = Math.max(frame.left, Math.min(label.x - anchorShares[anchor] * width, frame.right - width))
  const box = { left, right: left + width, top: y - halfHeight, bottom: y + halfHeight }
  return { ...label, x: left + anchorShares[anchor] * width, lines, box }
}

/**
 * Returns all the ticks if their texts don't touch, and otherwise as many as fit at an even spacing.
 *
 * @param lengthOf the room that a tick's text needs along the axis
 */
export function thinTicks<T>(ticks: readonly T[], positionOf: (tick: T) => number, lengthOf: (tick: T) => number): T[] {
  const distance = (a: T, b: T): number => Math.abs(positionOf(a) - positionOf(b))
  const touch = (a: T, b: T): boolean => a !== b && distance(a, b) < (lengthOf(a) + lengthOf(b)) / 2
  if (!ticks.some((a) => ticks.some((b) => touch(a, b)))) return [...ticks]
  const spacing = Math.max(...ticks.map(lengthOf))
  const kept: T[] = []
  for (const tick of ticks) if (kept.every((other) => distance(tick, other) >= spacing)) kept.push(tick)
  return kept
}

/** Breaks text between words, and within a word that's longer than `maxWordEms`. */
export function wrap(text: string, maxEms: number, measure: Measure, maxWordEms = maxEms): string[] {
  if (measure(text) <= maxEms) return [text]
  const split = (whole: string, granularity: 'word' | 'grapheme'): string[] =>
    Array.from(new Intl.Segmenter('en', { granularity }).segment(whole), ({ segment }) => segment)
  const pieces = split(text, 'word').flatMap((word) => (measure(word) > maxWordEms ? split(word, 'grapheme') : word))
  const lines = ['']
  for (const piece of pieces) {
    const line = lines.at(-1)!
    const startsLine = line.trim() !== '' && !/^[\s\p{P}]$/u.test(piece) && measure(line + piece) > maxEms
    if (startsLine) lines.push(piece)
    else lines[lines.length - 1] = line + piece
  }
  return lines.map((line) => line.trimEnd())
}

function findFreeY({ y, box, fontSize }: Placed, frame: Box, others: readonly Box[]): number | undefined {
  const reach = (box.bottom - box.top) / 2
  const gap = fontSize / 5
  const inTheWay = others.filter(({ left, right }) => left < box.right + gap && box.left < right + gap)
  const edges = inTheWay.flatMap(({ top, bottom }) => [top - reach, bottom + reach])
  return [y, ...edges]
    .map((each) => Math.max(frame.top + reach, Math.min(each, frame.bottom - reach)))
    .filter((each) => each <= frame.bottom - reach)
    .filter((each) => inTheWay.every(({ top, bottom }) => each <= top - reach || each >= bottom + reach))
    .sort((a, b) => Math.abs(a - y) - Math.abs(b - y))[0]
}

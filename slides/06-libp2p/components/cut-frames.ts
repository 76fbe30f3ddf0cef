/** Four frames that were recorded from js-libp2p, and their geometry when the bytes are cut. */
import { wire } from '@peerlab/engine/protocols'
import type { Fields } from '../../../recording/transcript.ts'

/** A half-open range, of byte offsets or of x coordinates. */
export interface Span {
  readonly from: number
  readonly to: number
}

export interface RecordedFrame extends wire.YamuxFrame, Span {
  readonly bodyFrom: number
  /** The multistream-select line in the body. */
  readonly text: string
  readonly tone: 'second' | 'special'
}

export const recordedBytes: Uint8Array = wire.recording.confirmations

export const recordedFrames: readonly RecordedFrame[] = wire.decodeFrames(recordedBytes).map((frame, i, all) => {
  const from = all.slice(0, i).reduce((sum, { length }) => sum + wire.headerBytes + length, 0)
  const bodyFrom = from + wire.headerBytes
  const text = wire.bytesToAscii(frame.body.subarray(1, -1))
  return { ...frame, from, bodyFrom, to: bodyFrom + frame.length, text, tone: frame.id === 1 ? 'second' : 'special' }
})

/** Returns whether a parser's output has each recorded frame intact. */
export function findWhole(parsed: readonly Fields[]): boolean[] {
  const fields = ['type', 'flags', 'id', 'length'] as const
  const matches = (frame: RecordedFrame, other: Fields): boolean =>
    fields.every((field) => other[field] === frame[field]) && wire.equalBytes(other['body'] as Uint8Array, frame.body)
  return recordedFrames.map((frame) => parsed.some((other) => matches(frame, other)))
}

/** The mistake that the figure is about: it takes each chunk for one header and its body. */
export function parseEachChunk(chunks: readonly Uint8Array[]): wire.YamuxFrame[] {
  return chunks.flatMap((chunk) => {
    if (chunk.length < wire.headerBytes) return []
    const input = new wire.ByteQueue()
    input.push(chunk)
    const header = { type: input.uint(1, 1), flags: input.uint(2, 2), id: input.uint(4, 4), length: input.uint(8, 4) }
    return { ...header, body: chunk.slice(wire.headerBytes) }
  })
}

export function parseWithQueue(chunks: readonly Uint8Array[]): wire.YamuxFrame[] {
  const frames: wire.YamuxFrame[] = []
  const input = new wire.ByteQueue()
  for (const chunk of chunks) {
    input.push(chunk)
    wire.readFrames(input, (frame) => frames.push(frame))
  }
  return frames
}

/** Splits a span at the cuts that fall inside it. */
export function splitSpan({ from, to }: Span, cuts: readonly number[]): Span[] {
  const starts = [from, ...cuts.filter((cut) => cut > from && cut < to)]
  return starts.map((start, i) => ({ from: start, to: starts[i + 1] ?? to }))
}

/** Lays a range of bytes out across `width`, with a gap at each cut. The result maps byte spans to x coordinates. */
export function createByteScale(
  range: Span,
  cuts: readonly number[],
  size: { width: number; gap: number },
): (span: Span) => Span {
  const inside = cuts.filter((cut) => cut > range.from && cut < range.to)
  const byteWidth = (size.width - size.gap * inside.length) / (range.to - range.from)
  const leftEdge = (offset: number): number =>
    byteWidth * (offset - range.from) + size.gap * inside.filter((cut) => cut <= offset).length
  return ({ from, to }) => ({ from: leftEdge(from), to: leftEdge(to - 1) + byteWidth })
}

export const middle = ({ from, to }: Span): number => (from + to) / 2

export const toBox = ({ from, to }: Span): { x: number; width: number } => ({ x: from, width: to - from })

/** A band that flows from one span down to another. */
export function ribbonPath(upper: Span, lower: Span, { from: top, to: bottom }: Span): string {
  const bend = (top + bottom) / 2
  const left = `M${upper.from} ${top}C${upper.from} ${bend} ${lower.from} ${bend} ${lower.from} ${bottom}`
  return `${left}H${lower.to}C${lower.to} ${bend} ${upper.to} ${bend} ${upper.to} ${top}Z`
}

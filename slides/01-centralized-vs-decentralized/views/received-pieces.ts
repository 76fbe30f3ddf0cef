import type { RecordingData } from '../../../recording/recording.ts'

export interface ReceivedPiece {
  readonly from: number
  readonly isCorrupt: boolean
}

/** Returns the pieces that each node has received. A copy from a malicious peer stays corrupt when it's forwarded. */
export function receivedPieces(
  { log, size }: Pick<RecordingData, 'log' | 'size'>,
  until: number,
  isMalicious: (node: number) => boolean,
): Map<number, ReceivedPiece>[] {
  const nodes = Array.from({ length: size }, () => new Map<number, ReceivedPiece>())
  for (const [i, text] of log.text.entries()) {
    const piece = Number(/^piece (\d+)/.exec(text)?.[1])
    if (log.kind[i] !== 'message' || log.time[i]! > until || Number.isNaN(piece)) continue
    const from = log.peer[i]!
    const pieces = nodes[log.node[i]!]!
    if (pieces.get(piece)?.isCorrupt === false) continue
    pieces.set(piece, { from, isCorrupt: isMalicious(from) || nodes[from]?.get(piece)?.isCorrupt === true })
  }
  return nodes
}

import type { RecordingData } from '../../recording/recording.ts'
import { clock, strings } from '../player/strings.ts'

/**
 * Describes when two runs diverge, but doesn't reveal that time until the playhead reaches it. Times are in
 * milliseconds.
 */
export function describeDivergence(first: number | undefined, now: number): string {
  // Runs that differ from the start have no meaningful point of divergence.
  if (first === 0) return ''
  return first === undefined || first > now ? strings.noDivergence : strings.divergence(clock(first))
}

type Columns = { readonly time: ArrayLike<number> } & { readonly [name: string]: ArrayLike<unknown> }

/**
 * Returns the simulated time in milliseconds of the first difference in events or node states, or undefined if the runs
 * are identical.
 */
export function firstDivergence(left: RecordingData, right: RecordingData): number | undefined {
  const times = [
    firstDifference(eventColumns(left), eventColumns(right)),
    firstDifference({ ...left.changes }, { ...right.changes }),
  ]
  const first = Math.min(...times.map((time) => time ?? Infinity))
  return first === Infinity ? undefined : first
}

function eventColumns({ log: { time, node, peer, text } }: RecordingData): Columns {
  return { time, node, peer, text }
}

function firstDifference(left: Columns, right: Columns): number | undefined {
  const a = left.time
  const b = right.time
  const columns = Object.keys(left).map((name) => [left[name]!, right[name]!] as const)
  const shorter = Math.min(a.length, b.length)
  for (let i = 0; i < shorter; i++) {
    if (columns.some(([leftColumn, rightColumn]) => leftColumn[i] !== rightColumn[i])) return Math.min(a[i]!, b[i]!)
  }
  return a.length === b.length ? undefined : (a[shorter] ?? b[shorter])
}

/** Audience statistics for display on slides. */
import type { Seat, Turnout } from '../../stage/protocol/messages.ts'

/** Ranks participants starting at 1. Ties share a rank. */
export function rankParticipants(best: Turnout['best']): (Turnout['best'][number] & { readonly place: number })[] {
  return best.map((each) => ({ ...each, place: best.findIndex(({ right }) => right === each.right) + 1 }))
}

/** Returns the seating rows that have a connected phone, from front to back. */
export function occupiedRows(seats: readonly Seat[]): number[] {
  const rows = seats.flatMap(({ row, isHere }) => (isHere && row > 0 ? [row] : []))
  return [...new Set(rows)].sort((a, b) => a - b)
}

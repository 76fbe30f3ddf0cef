import type { EntryName } from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'
import { votes } from '../../../ui/room/votes.ts'

/** The option that the presenter clicked. It decides the ballot, but it isn't a vote. */
export const decisionEntry = (ballot: string): EntryName<number> => `decision ${ballot}`

/** Returns the presenter's decision, or else the earliest option with the most votes. Undefined if there's neither. */
export function winnerOf(ballot: string, options: number): number | undefined {
  const total = votes.total(ballot, options)
  const most = Math.max(0, ...total)
  return room.get(decisionEntry(ballot)) ?? (most > 0 ? total.indexOf(most) : undefined)
}

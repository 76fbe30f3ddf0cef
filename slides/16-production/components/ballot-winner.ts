import type { EntryName } from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'
import { votes } from '../../../ui/room/votes.ts'

/** The option that the presenter clicked, and how many had voted by then. It decides the ballot, but it isn't a vote. */
const decisionEntry = (ballot: string): EntryName<{ readonly option: number; readonly turnout: number }> =>
  `decision ${ballot}`

const turnoutOf = (ballot: string, options: number): number =>
  votes.of(ballot, options).counts.reduce((sum, hands) => sum + hands, votes.answered(ballot))

/** The decision stands until more people vote, so that a stray or rehearsed click can't overrule the audience. */
export function decide(ballot: string, options: number, option: number): void {
  room.say(decisionEntry(ballot), { option, turnout: turnoutOf(ballot, options) })
}

/** Returns the presenter's decision, or else the earliest option with the most votes. Undefined if there's neither. */
export function winnerOf(ballot: string, options: number): number | undefined {
  const decision = room.get(decisionEntry(ballot))
  if (decision?.turnout === turnoutOf(ballot, options)) return decision.option
  const total = votes.total(ballot, options)
  const most = Math.max(0, ...total)
  return most > 0 ? total.indexOf(most) : undefined
}

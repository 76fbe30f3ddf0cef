/** Looks for a pattern in all of a run's decisions, which says more about a bug than the first wrong one does. */
import type { PieceRequest, Round } from './evidence.ts'

/** With fewer decisions, a pattern could easily be a coincidence. */
const minDecisions = 4
/** A bug that depends on chance shows up within this many rounds. */
const earlyRounds = 40

export function describePicks(requests: readonly PieceRequest[]): string | undefined {
  const choices = requests.filter(({ useful }) => new Set(useful.values()).size > 1)
  if (choices.length < minDecisions) return undefined
  if (choices.every(({ piece, useful }) => useful.get(piece) === Math.max(...useful.values())))
    return `In all ${choices.length} choices, it took the most common piece.`
  if (choices.every(({ piece, useful }) => piece === Math.min(...useful.keys())))
    return `In all ${choices.length} choices, it took the piece with the lowest number.`
  const correct = choices.filter(({ piece, useful }) => useful.get(piece) === Math.min(...useful.values()))
  return `It took a rarest piece in ${correct.length} of ${choices.length} choices, going by each neighbor's latest offer.`
}

export function describeSlotCounts(rounds: readonly Round[], slots: number): string | undefined {
  const counts = new Set(
    rounds
      .slice(0, earlyRounds)
      .filter(({ interested }) => interested.size >= slots)
      .map(({ unchoked }) => unchoked.length),
  )
  const isSometimesShort = counts.size === 2 && counts.has(slots) && counts.has(slots - 1)
  return isSometimesShort ? 'Other rounds filled every slot. Can the same neighbor be picked twice?' : undefined
}

export function diagnoseRanking(wrong: Round, rounds: readonly Round[]): string {
  const own = rounds.filter(
    ({ event, interested }) => event.node === wrong.event.node && new Set(interested.values()).size > 1,
  )
  const earlier = own.slice(0, own.indexOf(wrong))
  const sentEarlier = (peer: number): number =>
    earlier.reduce((sum, { interested }) => sum + (interested.get(peer) ?? 0), 0)
  if (earlier.length >= minDecisions && isRankedBy(wrong, (peer) => sentEarlier(peer) + wrong.interested.get(peer)!))
    return 'Its choice matches the totals over all rounds. Do you count only the last one?'
  // If the same neighbors upload in every round, a fixed choice could look like a reversed order.
  const uploadersChange = new Set(own.map(({ interested }) => [...interested.values()].join())).size > 1
  if (
    own.length >= minDecisions &&
    uploadersChange &&
    own.every((round) => isRankedBy(round, (peer) => -round.interested.get(peer)!))
  )
    return 'In every round, it preferred the neighbors that sent the least. Is the order reversed?'
  return 'Do you rank the neighbors by `#given`, highest first, and count a missing entry as 0?'
}

/** Whether all but one of the unchoked neighbors score at least as high as every choked one. */
function isRankedBy({ interested, unchoked }: Round, score: (peer: number) => number): boolean {
  const bestChoked = Math.max(...[...interested.keys()].filter((peer) => !unchoked.includes(peer)).map(score))
  return unchoked.filter((peer) => !interested.has(peer) || score(peer) < bestChoked).length <= 1
}

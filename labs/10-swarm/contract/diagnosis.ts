/** Looks for a pattern in all of a run's decisions, which says more about a bug than the first wrong one does. */
import { names, plural } from '@peerlab/engine/judging'
import type { MissedRequest, PieceRequest, Round, SwarmEvidence } from './evidence.ts'

/** With fewer decisions, a pattern could easily be a coincidence. */
const minDecisions = 4

export function describePicks(requests: readonly PieceRequest[]): string | undefined {
  const choices = requests.filter(({ useful }) => new Set(useful.values()).size > 1)
  if (choices.length < minDecisions) return undefined
  if (choices.every(({ piece, useful }) => useful.get(piece) === Math.max(...useful.values())))
    return `In all ${choices.length} choices of this run, it took the most common piece.`
  if (choices.every(({ piece, useful }) => piece === [...useful.keys()][0]))
    return `In all ${choices.length} choices of this run, it took the first useful piece in the offer.`
  if (choices.every(({ piece, useful }) => piece === Math.max(...useful.keys())))
    return `In all ${choices.length} choices of this run, it took the piece with the highest number.`
  if (choices.every(({ piece, useful }) => useful.get(piece) === [...useful.values()].sort((a, b) => a - b)[1]))
    return `In all ${choices.length} choices of this run, it took the second rarest piece.`
  const correct = choices.filter(({ piece, useful }) => useful.get(piece) === Math.min(...useful.values()))
  return `Over the whole run, it took a rarest piece in ${correct.length} of ${choices.length} choices.`
}

export function describeIdling(
  { event, choices, outstanding }: MissedRequest,
  requests: readonly PieceRequest[],
): string | undefined {
  if (requests.length === 0) return 'No node ever requested a piece.'
  const own = requests.filter((each) => each.event.node === event.node)
  if (choices.length === 1 && own.length >= minDecisions && own.every(({ useful }) => useful.size > 1))
    return 'Over the whole run, it sent requests only when it had two or more pieces to choose from.'
  const skipped = choices.filter((piece) => requests.every((each) => each.piece !== piece))
  if (skipped.length === 1 && outstanding === 0) return `No node ever requested piece ${skipped[0]}.`
  return outstanding > 0 ? `It had ${plural(outstanding, 'request')} outstanding with other neighbors.` : undefined
}

type InterestTest = (round: Round, offer: ReadonlySet<number>, peer: number) => boolean

/** Each name completes "the neighbors that …". */
const faultyInterestTests: { readonly [name: string]: InterestTest } = {
  'it knows, whatever pieces they have': () => true,
  'have a piece that it lacks': ({ pieces }, offer) => [...offer].some((piece) => !pieces.includes(piece)),
  'lack every one of its pieces': ({ pieces }, offer) => pieces.every((piece) => !offer.has(piece)),
  'have one of its pieces': ({ pieces }, offer) => pieces.some((piece) => offer.has(piece)),
  'have all of its pieces': ({ pieces }, offer) => pieces.every((piece) => offer.has(piece)),
  'have fewer pieces than it does': ({ pieces }, offer) => offer.size < pieces.length,
  'sent it a piece in the last round': ({ interested }, _offer, peer) => (interested.get(peer) ?? 0) > 0,
}

/** Names the wrong test of interest that explains every round, unless more than two do. */
export function describeInterest(rounds: readonly Round[], slots: number): string | undefined {
  if (rounds.every(({ unchoked }) => unchoked.length === 0)) return 'No node ever unchoked a neighbor.'
  const explains = (test: InterestTest, round: Round): boolean => {
    const candidates = [...round.offers].filter(([peer, offer]) => test(round, offer, peer)).map(([peer]) => peer)
    return (
      round.unchoked.length === Math.min(slots, candidates.length) &&
      round.unchoked.every((peer) => candidates.includes(peer))
    )
  }
  const faults = Object.entries(faultyInterestTests)
    .filter(([, test]) => rounds.every((round) => explains(test, round)))
    .map(([name]) => name)
  if (rounds.length < minDecisions || faults.length === 0 || faults.length > 2) return undefined
  return `In every round, it chose among the neighbors that ${faults.join(', or those that ')}.`
}

/** Says whether the wrong number of slots is consistent or depends on chance. */
export function describeSlotCounts(wrong: Round, rounds: readonly Round[], slots: number): string | undefined {
  if (wrong.unchoked.length > slots) return undefined
  const similar = rounds.filter(({ interested }) => interested.size === wrong.interested.size)
  const correct = similar.filter(({ interested, unchoked }) => unchoked.length === Math.min(slots, interested.size))
  const contested = rounds.filter(({ interested }) => interested.size > slots)
  if (correct.length === 0 && contested.length > 0 && contested.every(({ unchoked }) => unchoked.length === slots))
    return 'It was right in other rounds, with more interested neighbors than slots.'
  if (similar.length < 3) return undefined
  const similarRounds = `${similar.length} rounds with ${plural(wrong.interested.size, 'interested neighbor')}`
  if (correct.length === 0) return `The count was wrong in all ${similarRounds}.`
  return `The count was right in ${correct.length} of ${similarRounds}.`
}

/** A neighbor that's listed twice gets two `unchoke` messages, unless it already had a slot. */
export function describeDuplicate({ rounds, sentBy }: SwarmEvidence): string | undefined {
  const repeats = rounds.filter(({ event }) => {
    const unchokes = sentBy(event.number).filter(({ message }) => message.type === 'unchoke')
    return new Set(unchokes.map(({ to }) => to)).size < unchokes.length
  })
  return repeats.length === 0
    ? undefined
    : `In ${plural(repeats.length, 'round')}, your code chose the same neighbor twice.`
}

export function diagnoseRanking(wrong: Round, rounds: readonly Round[]): string | undefined {
  const own = rounds.filter(
    ({ event, interested }) => event.node === wrong.event.node && new Set(interested.values()).size > 1,
  )
  const earlier = own.slice(0, own.indexOf(wrong))
  const sentEarlier = (peer: number): number =>
    earlier.reduce((sum, { interested }) => sum + (interested.get(peer) ?? 0), 0)
  if (earlier.length >= minDecisions && isRankedBy(wrong, (peer) => sentEarlier(peer) + wrong.interested.get(peer)!))
    return 'Its choice matches the totals over all rounds, rather than the last one.'
  // If the same neighbors upload in every round, a fixed choice could look like a reversed order.
  const uploadersChange = new Set(own.map(({ interested }) => [...interested.values()].join())).size > 1
  if (
    own.length >= minDecisions &&
    uploadersChange &&
    own.every((round) => isRankedBy(round, (peer) => -round.interested.get(peer)!))
  )
    return 'In every round, it preferred the neighbors that sent the least.'
  if (own.length < minDecisions) return undefined
  const correct = own.filter((round) => isRankedBy(round, (peer) => round.interested.get(peer)!))
  const alwaysUnchoked = wrong.unchoked.filter((peer) => own.every(({ unchoked }) => unchoked.includes(peer)))
  if (alwaysUnchoked.length > 1)
    return `It kept ${names(alwaysUnchoked)} in all ${own.length} rounds, whatever they sent.`
  return `Its choice matched the ranking by uploads in only ${correct.length} of ${own.length} rounds.`
}

/** Whether all but one of the unchoked neighbors score at least as high as every choked one. */
function isRankedBy({ interested, unchoked }: Round, score: (peer: number) => number): boolean {
  const bestChoked = Math.max(...[...interested.keys()].filter((peer) => !unchoked.includes(peer)).map(score))
  return unchoked.filter((peer) => !interested.has(peer) || score(peer) < bestChoked).length <= 1
}

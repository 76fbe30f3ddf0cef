import type { Ballot } from '@peerlab/engine/protocols'
import type { StateFigure } from '@peerlab/engine/judging'

/** A vote that a replica received or cast, whether or not it counts. */
export interface ObservedVote extends Ballot {
  readonly voter: number
  readonly request: string
  readonly isProposal: boolean
}

const maxSlots = 8

/** Draws the votes that `node` has seen on a ballot, sorted by whether they count toward `request`, and why not. */
export function tallyFigure(
  votes: readonly ObservedVote[],
  { node, ballot, request, fault }: { node: number; ballot: Ballot; request: string; fault: string },
): StateFigure {
  const atSequence = votes.filter(({ sequence }) => sequence === ballot.sequence)
  const onBallot = atSequence.filter(({ type, view }) => type === ballot.type && view === ballot.view)
  const firstBy = (voter: number): ObservedVote | undefined => onBallot.find((vote) => vote.voter === voter)
  const counted = onBallot.filter((vote) => vote.request === request && firstBy(vote.voter) === vote)

  function describe(vote: ObservedVote): string {
    if (vote.view !== ballot.view) return `view ${vote.view}`
    if (vote.request !== request) return 'other request'
    const first = firstBy(vote.voter)
    if (vote.type === ballot.type && first !== vote) return first?.request === request ? 'repeat' : 'changed vote'
    if (vote.isProposal) return 'proposal'
    return vote.voter === node ? 'own vote' : vote.type
  }

  const row = (label: string, members: readonly ObservedVote[]) => ({
    label,
    slots: members.slice(0, maxSlots).map((vote) => ({ label: `node ${vote.voter}`, detail: describe(vote) })),
    omitted: Math.max(0, members.length - maxSlots),
  })
  const ignored = atSequence.filter((vote) => vote.type === ballot.type && !counted.includes(vote))
  const prepares =
    ballot.type === 'commit' ? atSequence.filter((vote) => vote.type === 'prepare' && vote.request === request) : []
  const otherRows = [row("don't count", ignored), row('prepare phase', prepares)].filter(
    ({ slots }) => slots.length > 0,
  )
  return {
    kind: 'slots',
    name: `Node ${node}'s ${ballot.type} messages for sequence ${ballot.sequence}`,
    rows: [{ ...row('count', counted), fault }, ...otherRows],
  }
}

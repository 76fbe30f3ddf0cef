import type { QuorumSize } from '@peerlab/engine'
import type { Ballot } from '@peerlab/engine/protocols'
import { show, type Slot, type SlotRow, type StateFigure, type ViolationFacts } from '@peerlab/engine/judging'

/** A vote that a replica received or cast, whether or not it counts. */
export interface ObservedVote extends Ballot {
  readonly voter: number
  readonly request: string
  readonly isProposal: boolean
}

interface TallyOptions {
  readonly node: number
  readonly ballot: Ballot
  readonly request: string
  /** How many matching votes the replica needs in order to act. */
  readonly needed: number
}

/** A pre-prepare message that a replica received. */
export interface Proposal extends Ballot {
  readonly event: number
  readonly sender: number
  readonly request: string
}

const maxProposals = 5
const maxSlots = 8

/** Draws the votes that `node` has seen on a ballot, sorted by whether they count toward `request`, and why not. */
export function tallyFigure(
  votes: readonly ObservedVote[],
  { node, ballot, request, needed }: TallyOptions,
): StateFigure {
  const atSequence = votes.filter(({ sequence }) => sequence === ballot.sequence)
  const onBallot = atSequence.filter(({ type, view }) => type === ballot.type && view === ballot.view)
  const firstBy = (voter: number): ObservedVote | undefined => onBallot.find((vote) => vote.voter === voter)
  const counted = onBallot.filter((vote) => vote.request === request && firstBy(vote.voter) === vote)
  const isEarly = counted.length < needed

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
    isEarly && ballot.type === 'commit'
      ? atSequence.filter((vote) => vote.type === 'prepare' && vote.request === request)
      : []
  const otherRows = [
    row('also matching', counted.slice(needed)),
    row("don't count", ignored),
    row('prepare phase', prepares),
  ].filter(({ slots }) => slots.length > 0)
  const matching = row('matching', counted.slice(0, needed))
  const gaps = Array.from({ length: Math.min(needed, maxSlots) - counted.length }, (): Slot => ({
    label: 'another node',
    emphasis: 'missing',
  }))
  const fault = isEarly
    ? `only ${counted.length} of ${needed}`
    : `enough, but it didn't ${ballot.type === 'prepare' ? 'commit' : 'execute'}`
  return {
    kind: 'slots',
    name: `Node ${node}'s ${ballot.type} messages for sequence ${ballot.sequence}`,
    rows: [{ ...matching, slots: [...matching.slots, ...gaps], fault }, ...otherRows],
  }
}

/** Draws proposals in the order of their arrival, and marks the first one for `request`. */
export function proposalsFigure(
  proposals: readonly Proposal[],
  { node, leader, request, fault }: { node: number; leader: number; request: string; fault: string },
): StateFigure | undefined {
  const marked = proposals.slice(0, maxProposals).find((proposal) => proposal.request === request)
  if (marked === undefined) return undefined
  const rows = proposals.slice(0, maxProposals).map((proposal): SlotRow => ({
    label: `from node ${proposal.sender}`,
    slots: [{ label: show(proposal.request), detail: proposal.sender === leader ? 'leader' : 'not the leader' }],
    ...(proposal === marked && { fault }),
  }))
  if (rows.length < maxProposals && proposals.every(({ sender }) => sender !== leader))
    rows.push({ label: `from node ${leader}`, slots: [{ label: 'none yet', detail: 'leader' }] })
  return {
    kind: 'slots',
    name: `Proposals that node ${node} received, oldest first`,
    rows,
  }
}

/** For a replica that didn't vote, describes the leader's conflicting proposal. */
export function describeRival({ request }: Proposal, pending: ReadonlySet<string>): string {
  const rule = `The later proposal, ${show(request)}, must not overwrite the first.`
  return pending.has(request) ? rule : `${rule} The later request isn't pending, so neither got a vote.`
}

/** For a replica that acted too early, says which way of counting reaches the threshold, or what the count equals. */
export function explainShortfall(
  votes: readonly ObservedVote[],
  { ballot, request, count, size }: { ballot: Ballot; request: string; count: number; size: QuorumSize },
): string | undefined {
  const needed = ballot.type === 'executed' ? size.faults + 1 : size.quorum
  const inPhase = (phase: string): ObservedVote[] =>
    votes.filter(({ type, view, sequence }) => type === phase && view === ballot.view && sequence === ballot.sequence)
  const countVoters = (some: readonly ObservedVote[]): number => new Set(some.map(({ voter }) => voter)).size
  const onBallot = inPhase(ballot.type)
  const matching = onBallot.filter((vote) => vote.request === request)
  const prepares = ballot.type === 'commit' ? inPhase('prepare').filter((vote) => vote.request === request) : []
  const totals = {
    'changed votes': countVoters(matching),
    'repeats from one replica': count + matching.length - countVoters(matching),
    'messages for other requests': countVoters(onBallot),
    'the prepare phase': countVoters(prepares),
  }
  const ways = Object.entries(totals).flatMap(([way, total]) => (total >= needed ? [way] : []))
  if (ways.length > 0) return `It would reach ${needed} by counting ${ways.join(', or ')}.`
  const elsewhere = votes.find(
    (vote) => vote.type === ballot.type && vote.request === request && vote.sequence !== ballot.sequence,
  )
  if (count === 0 && elsewhere !== undefined)
    return `The messages for that request were about sequence ${elsewhere.sequence}.`
  const thresholds = { faults: size.faults, 'faults + 1': size.faults + 1, 'quorum - 1': size.quorum - 1 }
  const equal = Object.entries(thresholds).flatMap(([name, value]) => (value === count ? [`\`${name}\``] : []))
  return equal.length === 0
    ? undefined
    : `It acted as if the threshold were ${equal.join(' or ')}, which is ${count} in this run.`
}

/** The fewest votes with which a replica has sent a commit, and executed a request. Each starts at Infinity. */
export interface FewestVotes {
  prepare: number
  commit: number
}

/** For a replica that didn't commit, tells a threshold that's too high from a prepare vote that isn't counted. */
export function explainFewestVotes(
  { prepare, commit }: FewestVotes,
  quorum: number,
): Pick<ViolationFacts, 'note' | 'method'> {
  if (prepare === Infinity) return { note: 'No follower ever sent a commit, however many votes it had.' }
  if (prepare <= quorum) return { note: `Elsewhere in this run, ${prepare} prepare votes were enough.` }
  if (commit === Infinity)
    return {
      note: `Over the whole run, followers waited for ${prepare} prepare votes, counting the leader's proposal.`,
    }
  if (commit > quorum)
    return {
      note: `Over the whole run, followers waited for at least ${Math.min(prepare, commit)} votes in both phases.`,
      method: '#hasQuorum',
    }
  return {
    note: "Followers waited for one prepare too many, as if the leader's proposal didn't count as a prepare vote.",
    method: '#recordVote',
  }
}

import type { Address, Message, QuorumSize, TracedEvent } from '@peerlab/engine'
import { Ballots, quorumOf, type Ballot } from '@peerlab/engine/protocols'
import { fieldsOf, ms, violation, type Evidence, type Violation, type ViolationFacts } from '@peerlab/engine/judging'
import { tallyFigure, type ObservedVote } from './tally.ts'

/** The mistakes that a replica can make: acting when it mustn't, or (with `no-`) failing to act when it should. */
export type Rule = 'vote' | 'no-vote' | 'commit' | 'no-commit' | 'execute' | 'no-execute' | 'patience'

export interface RuleViolation {
  readonly rule: Rule
  readonly violation: Violation
}

type VoteMessage = Message & { readonly view: number; readonly sequence: number; readonly request: string }

const countingRule = "Only a replica's first vote in each phase counts, and only for the request that it names."
const voteTypes = ['pre-prepare', 'prepare', 'commit']
/** A view change can accept or execute requests without any votes in the current view. */
const viewChangeTypes = ['suspect', 'view-change', 'new-view']

/** Tracks the messages that one replica has received, and checks the replica's actions against those messages. */
export class ReplicaMonitor {
  readonly log: string[] = []
  readonly #node: number
  readonly #replicas: number
  readonly #size: QuorumSize
  readonly #timeout: number
  readonly #isFirstView: boolean
  /** The replica's own votes, which remain binding after a crash. */
  readonly #ownVotes = new Map<string, string>()
  readonly #ownVoteEvents = new Map<string, number>()
  /** The first leader's conflicting second proposal for each sequence number, if any. */
  readonly #secondProposals = new Map<number, string>()
  #ballots = new Ballots()
  #observedVotes: ObservedVote[] = []
  #pending = new Set<string>()
  #waitingSince = 0
  #restart: TracedEvent | undefined

  constructor(node: number, replicas: number, timeout: number, isFirstView: boolean) {
    this.#node = node
    this.#replicas = replicas
    this.#size = quorumOf(replicas)
    this.#timeout = timeout
    this.#isFirstView = isFirstView
  }

  watch(event: TracedEvent, evidence: Evidence): readonly RuleViolation[] {
    const { kind, number, time, peer } = event
    if (kind === 'crash') {
      this.#ballots = new Ballots()
      this.#observedVotes = []
      this.#pending = new Set()
    }
    if (kind === 'restart') this.#restart = event
    const message = event.subject as VoteMessage
    if (kind === 'message') this.#onMessage(time, peer, message)
    const isViewChange = kind === 'timer' || (kind === 'message' && viewChangeTypes.includes(message.type))
    const violations: (RuleViolation | undefined)[] = []
    const reports = evidence.reportedBy(number)
    if (kind === 'timer' && reports.some((report) => report.event === 'suspect'))
      violations.push(this.#checkTimeout(event))
    for (const sent of evidence.sentBy(number)) {
      const vote = sent.message as VoteMessage
      if (voteTypes.includes(vote.type)) violations.push(this.#checkVote(event, vote, isViewChange))
    }
    for (const { event: name, detail } of reports) {
      if (name === 'executed')
        violations.push(this.#checkExecution(event, fieldsOf(detail) as VoteMessage, isViewChange))
    }
    if (this.#isFirstView && kind === 'message') violations.push(this.#checkProgress(event))
    return violations.filter((violate) => violate !== undefined)
  }

  #onMessage(time: number, from: number, { type, view, sequence, request }: VoteMessage): void {
    if (type === 'request' && !this.log.includes(request)) {
      if (this.#pending.size === 0) this.#waitingSince = time
      this.#pending.add(request)
    }
    if (from >= this.#replicas) return
    if (type === 'executed') this.#add({ type, view: 0, sequence }, from, request)
    if (voteTypes.includes(type)) this.#add({ type, view, sequence }, from, request)
    const isProposal = type === 'pre-prepare' && view === 0 && from === 0
    if (isProposal && this.#voteOf({ type, view, sequence }, from) !== request)
      this.#secondProposals.set(sequence, request)
  }

  #add(ballot: Ballot, voter: number, request: string): void {
    this.#ballots.add(ballot, voter as Address, request)
    // A proposal also counts as the leader's prepare vote.
    const isProposal = ballot.type === 'pre-prepare'
    const counted = isProposal ? { ...ballot, type: 'prepare' } : ballot
    if (isProposal) this.#ballots.add(counted, voter as Address, request)
    this.#observedVotes.push({ ...counted, voter, request, isProposal })
  }

  #voteOf(ballot: Ballot, voter: number): string | undefined {
    return this.#ballots.voteOf(ballot, voter as Address)
  }

  #checkVote(
    { number }: TracedEvent,
    { type, view, sequence, request }: VoteMessage,
    isViewChange: boolean,
  ): RuleViolation | undefined {
    const phase = type === 'commit' ? 'commit' : 'prepare'
    const key = `${phase}/${view}/${sequence}`
    const before = this.#ownVotes.get(key)
    const facts = { at: number, packet: { message: { type, view, sequence, request } } }
    if (before === request) return undefined // The same vote, sent to another peer or retransmitted.
    if (before !== undefined) {
      const firstVote = this.#ownVoteEvents.get(key)!
      const restart = this.#restart !== undefined && this.#restart.number > firstVote ? this.#restart : undefined
      return broken('vote', 'pbft/vote-once', {
        ...facts,
        should: `Node ${this.#node} should vote only once for sequence ${sequence} in view ${view}`,
        but: `it sent a second ${type}`,
        note: `It voted for "${before}", and then for "${request}".`,
        mark: 'second vote',
        method: null,
        ...(restart && blameRestart(restart, 'the requests that it accepted')),
        related: [firstVote, restart?.number],
      })
    }
    this.#ownVoteEvents.set(key, number)
    this.#ownVotes.set(key, request)
    this.#add({ type, view, sequence }, this.#node, request)
    if (type === 'commit') {
      const voters = this.#votersFor({ type: 'prepare', view, sequence }, request)
      if (voters.length >= this.#size.quorum) return undefined
      return broken('commit', 'pbft/prepare-quorum', {
        at: number,
        should: `Node ${this.#node} should wait for ${this.#size.quorum} prepare votes for "${request}"`,
        but: `it sent a commit with only ${voters.length}`,
        note: countingRule,
        ...this.#tally({ type: 'prepare', view, sequence }, request, this.#size.quorum),
      })
    }
    const leader = view % this.#replicas
    const proposal = this.#voteOf({ type: 'pre-prepare', view, sequence }, leader)
    if (isViewChange || leader === this.#node || proposal === request) return undefined
    const proposalNote =
      proposal === undefined ? 'from which no proposal had arrived' : `whose proposal of "${proposal}" arrived first`
    return broken('vote', proposal === undefined ? 'pbft/follow-leader' : 'pbft/first-proposal', {
      ...facts,
      should: `Node ${this.#node} should vote only for the leader's first proposal`,
      but: `it sent a ${type} for "${request}"`,
      note: `The leader of view ${view} is node ${leader}, ${proposalNote}.`,
      nodes: [leader],
      method: proposal === undefined ? '#proposalFor' : '#recordVote',
    })
  }

  #checkExecution(
    { number, time }: TracedEvent,
    { sequence, request }: VoteMessage,
    isViewChange: boolean,
  ): RuleViolation | undefined {
    if (sequence !== this.log.length + 1) {
      return broken('execute', 'pbft/execute-in-order', {
        should: `Node ${this.#node} should execute sequence ${this.log.length + 1} next`,
        but: `it executed "${request}" at sequence ${sequence}`,
        at: number,
        report: 'executed',
        ...this.#afterRestart(),
      })
    }
    this.log.push(request)
    this.#pending.delete(request)
    this.#waitingSince = time
    const reported = this.#votersFor({ type: 'executed', view: 0, sequence }, request)
    const views = Array.from({ length: 20 }, (_, view) => view)
    const { ballot, voters } = views
      .map((view) => ({ type: 'commit', view, sequence }))
      .map((each) => ({ ballot: each, voters: this.#votersFor(each, request) }))
      .reduce((most, each) => (each.voters.length > most.voters.length ? each : most))
    if (isViewChange || voters.length >= this.#size.quorum || reported.length > this.#size.faults) return undefined
    const { faults, quorum } = this.#size
    if (reported.length > 0) {
      return broken('execute', 'pbft/catch-up-threshold', {
        should: `Node ${this.#node} should wait until ${faults + 1} replicas (faults + 1) report executing "${request}"`,
        but: `it followed only ${reported.length}`,
        note: `It had no quorum of commits either (${voters.length} of ${quorum}).`,
        at: number,
        ...this.#tally({ type: 'executed', view: 0, sequence }, request, faults + 1),
      })
    }
    return broken('execute', 'pbft/commit-quorum', {
      should: `Node ${this.#node} should wait for ${quorum} commit votes for "${request}"`,
      but: `it executed the request with only ${voters.length}`,
      note: countingRule,
      at: number,
      ...this.#tally(ballot, request, quorum),
    })
  }

  /** Checks for an action that the replica should have taken during this event. Only valid in the first view. */
  #checkProgress({ number }: TracedEvent): RuleViolation | undefined {
    const sequence = this.log.length + 1
    const facts = { at: number, ...this.#afterRestart() }
    const decisions = { type: 'executed', view: 0, sequence }
    const reported = this.#ballots.winner(decisions, this.#size.faults + 1)
    const { quorum, faults } = this.#size
    if (reported !== undefined) {
      return broken('no-execute', 'pbft/catch-up', {
        should: `Node ${this.#node} should execute "${reported}" once ${faults + 1} replicas report it at sequence ${sequence}`,
        but: `it still hadn't after ${this.#votersFor(decisions, reported).length} did`,
        ...this.#tally(decisions, reported, faults + 1),
        ...facts,
      })
    }
    const ballot = (type: string): Ballot => ({ type, view: 0, sequence })
    const accepted = this.#ownVotes.get(`prepare/0/${sequence}`)
    const proposal = this.#voteOf(ballot('pre-prepare'), 0)
    if (accepted === undefined) {
      if (this.#node === 0 || proposal === undefined || !this.#pending.has(proposal)) return undefined
      const second = this.#secondProposals.get(sequence)
      return broken('no-vote', 'pbft/prepare', {
        should: `Node ${this.#node} should send a prepare for the leader's proposal "${proposal}"`,
        but: 'it sent none',
        note:
          second === undefined
            ? undefined
            : `The leader later proposed "${second}" too. Only its first proposal counts.`,
        packet: { message: { type: 'prepare', sequence } },
        nodes: [0],
        method: second === undefined ? '#proposalFor' : '#recordVote',
        ...facts,
      })
    }
    const [prepares, commits] = ['prepare', 'commit'].map((type) => this.#votersFor(ballot(type), accepted))
    if (prepares!.length < quorum) return undefined
    if (!this.#ownVotes.has(`commit/0/${sequence}`)) {
      return broken('no-commit', 'pbft/commit', {
        should: `Node ${this.#node} should send a commit once ${quorum} replicas have accepted "${accepted}"`,
        but: `it sent none after ${prepares!.length} had`,
        note:
          prepares!.length === quorum
            ? "Exactly a quorum is enough, counting its own vote and the leader's proposal."
            : undefined,
        ...this.#tally(ballot('prepare'), accepted, quorum),
        ...facts,
      })
    }
    if (commits!.length < quorum) return undefined
    return broken('no-execute', 'pbft/execute', {
      should: `Node ${this.#node} should execute "${accepted}" once ${quorum} replicas have committed it`,
      but: `it still hadn't with ${commits!.length} commits`,
      ...this.#tally(ballot('commit'), accepted, quorum),
      ...facts,
    })
  }

  #checkTimeout({ number, time }: TracedEvent): RuleViolation | undefined {
    const waited = this.#pending.size === 0 ? 0 : time - this.#waitingSince
    // Allow for rounding, since simulated time has a resolution of one microsecond.
    if (waited >= this.#timeout - 0.01) return undefined
    const facts = { at: number, report: 'suspect', timer: true, method: '#resetTimer' }
    if (this.#pending.size === 0) {
      return broken('patience', 'pbft/suspect-while-idle', {
        ...facts,
        should: `Node ${this.#node} should suspect the leader only while a request is pending`,
        but: 'it had executed every request',
      })
    }
    return broken('patience', 'pbft/suspect-early', {
      ...facts,
      should: `Node ${this.#node} should wait ${ms(this.#timeout)} (options.timeout) before suspecting the leader`,
      but: `it waited ${ms(waited)}`,
      note: 'The wait starts with the first pending request, and again after each execution.',
    })
  }

  #votersFor(ballot: Ballot, request: string): readonly number[] {
    return Array.from({ length: this.#replicas }, (_, node) => node).filter(
      (node) => this.#voteOf(ballot, node) === request,
    )
  }

  #tally(ballot: Ballot, request: string, needed: number): Pick<ViolationFacts, 'figure' | 'method'> {
    const count = this.#votersFor(ballot, request).length
    const figure = tallyFigure(this.#observedVotes, {
      node: this.#node,
      ballot,
      request,
      fault: `has ${count}, needs ${needed}`,
    })
    const { length: withRepeats } = this.#observedVotes.filter(
      (vote) =>
        vote.type === ballot.type &&
        vote.view === ballot.view &&
        vote.sequence === ballot.sequence &&
        vote.request === request,
    )
    // A vote that's recorded twice, in the wrong phase, or not at all looks the same as a wrong count.
    const isAmbiguous =
      count < needed ? withRepeats >= needed || ballot.type === 'commit' : count === needed && ballot.type !== 'commit'
    const counter = ballot.type === 'executed' ? '#decisionFor' : '#hasQuorum'
    return { figure, method: isAmbiguous ? null : counter }
  }

  #afterRestart(): Partial<ViolationFacts> {
    return this.#restart === undefined ? {} : blameRestart(this.#restart, 'its log and its votes')
  }
}

/** @param state What the replica may have lost, such as `its log`. */
export function blameRestart({ node, number }: TracedEvent, state: string): Partial<ViolationFacts> {
  return {
    cause: `Node ${node} restarted, and only host.storage survives a crash. Does it save and restore ${state}?`,
    related: [number],
    method: '#persist',
  }
}

function broken(rule: Rule, id: string, facts: ViolationFacts): RuleViolation {
  return { rule, violation: violation(id, facts) }
}

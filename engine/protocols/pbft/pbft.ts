/**
 * A PBFT replica. Replicas agree on a log even if some of them, including the leader, are Byzantine. Each accepts one
 * proposal per sequence number and broadcasts its vote. Any two quorums share an honest replica, so only one proposal
 * can be prepared. Once a quorum commits it, the next leader is sure to learn of it, so it's safe to execute.
 *
 * See Castro and Liskov, "Practical Byzantine fault tolerance", OSDI 1999. Simplifications: votes carry the request,
 * not its digest; requests are unsigned, so replicas only vote for those they got from a client; one request is ordered
 * at a time (as in SmartBFT); and links between live nodes are reliable and authenticated.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { checkNumber } from '../../core/validation.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { maxMillis, type Millis } from '../../core/time.ts'
import { ViewChanges, type LogEntry, type QuorumSize, type ReplicaGroup } from '../../layers/view-changes.ts'
import { reportMalformed } from '../rumor.ts'
import { Checkpoints, emptyState, checkpointInterval, type ReplicaState } from './checkpoints.ts'
import { isPbftMessage, type PbftCheckpoint, type PbftMessage, type ReplicaVote } from './messages.ts'
import { Ballots, quorumOf } from './quorum.ts'

export type PbftOptions = ReplicaGroup & {
  /** Time until the leader is suspected. Doubles after each timeout until a request executes. Defaults to 1,000 ms. */
  readonly timeout?: Millis
  /** The quorum size. Defaults to the result of {@link quorumOf}. */
  readonly quorum?: number
}

export class Pbft implements Protocol<PbftMessage> {
  readonly #host: Host<PbftMessage>
  readonly #group: ReplicaGroup & QuorumSize
  readonly #timeout: Millis
  readonly #views: ViewChanges
  readonly #ballots = new Ballots()
  /** Maps each unexecuted request to its client. */
  readonly #pending = new Map<string, Address>()
  readonly #checkpoints: Checkpoints
  #state = emptyState()
  /** The sequence number currently being voted on. */
  #sequence = 1
  #currentTimeout: Millis | undefined

  constructor(host: Host<PbftMessage>, { timeout = 1000, quorum, ...group }: PbftOptions) {
    this.#host = host
    this.#timeout = checkNumber('timeout', timeout, { min: 1, max: maxMillis })
    this.#group = { ...group, ...quorumOf(group.replicas.length), ...(quorum !== undefined && { quorum }) }
    this.#views = new ViewChanges(host, {
      ...this.#group,
      votings: () => this.#state,
      onNewView: (requests, after) => this.#beginView(requests, after),
    })
    this.#checkpoints = new Checkpoints(this.#group)
  }

  onStart(): void {
    this.#views.onStart()
    this.#state = (this.#host.storage.get('state') as ReplicaState | undefined) ?? this.#state
    this.#sequence = this.#state.log.length + 1
  }

  onMessage(from: Address, message: Message): void {
    if (this.#views.onMessage(from, message)) return this.#advance()
    if (!isPbftMessage(message)) return reportMalformed(this.#host, message)
    if (message.type === 'request') return this.#onRequest(from, message.request)
    if (!this.#group.replicas.includes(from)) return this.#host.report('stranger', { from })
    if (message.type === 'fetch') return this.#sendLog(from, message.after)
    if (message.type === 'checkpoint') return this.#onCheckpoint(message, from)
    const { type, sequence, request } = message
    const view = type === 'executed' ? 0 : message.view
    // In a new view, replicas may vote on the previous sequence number again.
    const isInWindow = sequence >= this.#sequence - 1 && sequence < this.#sequence + 2 * checkpointInterval
    if (!isInWindow || view > this.#views.view + checkpointInterval) return
    this.#ballots.add({ type, view, sequence }, from, request)
    this.#advance()
  }

  /** A request timed out, either because the leader is faulty or because a replica was down and missed messages. */
  onTimer(): void {
    this.#resetTimer(2 * this.#currentTimeout!)
    const accepted = this.#state.accepted.at(-1)
    const prepared = this.#state.prepared.at(-1)
    if (this.#isCurrent(accepted)) this.#voteFor(accepted.request)
    if (this.#isCurrent(prepared)) this.#vote('commit', prepared.request)
    this.#broadcast({ type: 'fetch', after: this.#sequence - 1 })
    this.#views.suspectLeader()
  }

  #onRequest(client: Address, request: string): void {
    const sequence = this.#state.log.indexOf(request) + 1
    if (sequence > 0) return this.#host.send(client, { type: 'executed', sequence, request })
    this.#pending.set(request, client)
    if (this.#currentTimeout === undefined) this.#resetTimer(this.#timeout)
    this.#advance()
  }

  /** Makes as much progress as the recorded votes allow, since they can arrive in any order. */
  #advance(): void {
    const { faults, quorum } = this.#group
    for (;;) {
      const sequence = this.#sequence
      // Any f + 1 matching reports include one from an honest replica.
      const decided = this.#ballots.winner({ type: 'executed', view: 0, sequence }, faults + 1)
      if (decided !== undefined) {
        this.#execute(decided)
        continue
      }
      const { view, leader, isActive } = this.#views
      // Stop at the high watermark so that the number of stored votes stays bounded.
      if (!isActive || sequence > this.#state.checkpoint.sequence + 2 * checkpointInterval) return
      if (!this.#isCurrent(this.#state.accepted.at(-1))) {
        const [oldest] = this.#pending.keys()
        const proposed = this.#ballots.voteOf({ type: 'pre-prepare', view, sequence }, leader)
        const proposal = leader === this.#host.address ? oldest : proposed
        if (proposal === undefined || !this.#pending.has(proposal)) return
        this.#accept(proposal)
      }
      const { request } = this.#state.accepted.at(-1)!
      if (!this.#isCurrent(this.#state.prepared.at(-1))) {
        if (this.#ballots.winner({ type: 'prepare', view, sequence }, quorum) !== request) return
        this.#state.prepared.push({ view, sequence, request })
        this.#vote('commit', request)
      }
      if (this.#ballots.winner({ type: 'commit', view, sequence }, quorum) !== request) return
      this.#execute(request)
    }
  }

  #accept(request: string): void {
    this.#state.accepted.push({ view: this.#views.view, sequence: this.#sequence, request })
    this.#voteFor(request)
  }

  #isCurrent(entry: LogEntry | undefined): entry is LogEntry {
    return entry?.view === this.#views.view && entry.sequence === this.#sequence
  }

  #voteFor(proposal: string): void {
    this.#vote(this.#views.leader === this.#host.address ? 'pre-prepare' : 'prepare', proposal)
  }

  #vote(type: ReplicaVote['type'], request: string): void {
    const vote: ReplicaVote = { type, view: this.#views.view, sequence: this.#sequence, request }
    this.#host.storage.set('state', this.#state)
    this.#ballots.add(vote, this.#host.address, request)
    this.#broadcast(vote)
  }

  /** Executes a decided request, unless it was already executed in an earlier view. */
  #execute(request: string): void {
    const sequence = this.#sequence++
    this.#ballots.forgetBefore(sequence)
    if (sequence <= this.#state.log.length) return
    this.#state.log.push(request)
    this.#host.storage.set('state', this.#state)
    this.#host.report('executed', { sequence, request })
    const vote = this.#checkpoints.voteFor(this.#state.log)
    if (vote !== undefined) {
      this.#broadcast(vote)
      this.#state = this.#checkpoints.recordVote(vote, this.#host.address, this.#state)
    }
    if (this.#pending.has(request))
      this.#host.send(this.#pending.get(request)!, { type: 'executed', sequence, request })
    this.#pending.delete(request)
    this.#resetTimer(this.#timeout)
  }

  #onCheckpoint(vote: PbftCheckpoint, voter: Address): void {
    this.#state = this.#checkpoints.recordVote(vote, voter, this.#state)
    // After a view change, we may have been voting again on a sequence number that the checkpoint now covers.
    this.#sequence = Math.max(this.#sequence, this.#state.checkpoint.sequence + 1)
    this.#advance()
  }

  /** Catches up on any decided requests that we missed, then votes on the last request again. */
  #beginView(requests: readonly string[], after: number): void {
    const { length } = this.#state.log
    this.#sequence = length + 1
    if (length < after) return this.#broadcast({ type: 'fetch', after: length })
    for (const request of requests.slice(length - after, -1)) this.#execute(request)
    this.#sequence = after + Math.max(requests.length, 1)
    if (requests.length > 0) this.#accept(requests.at(-1)!)
  }

  #resetTimer(timeout: Millis): void {
    this.#currentTimeout = this.#pending.size === 0 ? undefined : timeout
    if (this.#currentTimeout === undefined) this.#host.cancelTimer('patience')
    else this.#host.setTimer('patience', this.#currentTimeout)
  }

  #sendLog(peer: Address, after: number): void {
    for (const [i, request] of this.#state.log.slice(after, after + checkpointInterval).entries()) {
      this.#host.send(peer, { type: 'executed', sequence: after + i + 1, request })
    }
    const vote = this.#checkpoints.voteFor(this.#state.log.slice(0, this.#state.checkpoint.sequence))
    if (vote !== undefined) this.#host.send(peer, vote)
  }

  #broadcast(message: PbftMessage): void {
    for (const peer of this.#group.replicas) if (peer !== this.#host.address) this.#host.send(peer, message)
  }
}

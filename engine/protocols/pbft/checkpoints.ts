import type { Address } from '../../core/address.ts'
import { sha256, utf8ToBytes } from '../../crypto/hash.ts'
import { sign, verify } from '../../crypto/signatures.ts'
import {
  checkpointBytes,
  firstCheckpoint,
  type Checkpoint,
  type LogEntry,
  type QuorumSize,
  type ReplicaGroup,
} from '../../layers/view-changes.ts'
import { idToHex } from '../contact.ts'
import type { PbftCheckpoint } from './messages.ts'

/** Requests between two checkpoints, as in the paper. */
export const interval = 100

/** What outlasts a crash: a replica that forgot its votes might vote twice. */
export interface ReplicaState {
  /** What is decided, in order. */
  readonly log: string[]
  /** Votes on what comes after the checkpoint. */
  readonly accepted: LogEntry[]
  readonly prepared: LogEntry[]
  /** The latest stable one. */
  readonly checkpoint: Checkpoint
}

/**
 * When votes can be forgotten. After every 100 requests each replica signs what its log has come to. Once a quorum has signed
 * the same, the checkpoint is stable: it proves to every new leader what is decided, and nobody will ask how the replicas
 * voted on it. Castro and Liskov, section 4.3; there it is the state of a service, and here the log is all there is.
 */
export class Checkpoints {
  readonly #group: ReplicaGroup & QuorumSize
  /** By number of the log, and by replica. */
  readonly #votes = new Map<number, Map<Address, PbftCheckpoint>>()

  constructor(group: ReplicaGroup & QuorumSize) {
    this.#group = group
  }

  /** This replica's vote, where its log has come to a checkpoint. */
  voteFor(log: readonly string[]): PbftCheckpoint | undefined {
    if (log.length === 0 || log.length % interval !== 0) return undefined
    const checkpoint = { sequence: log.length, digest: digestOf(log) }
    return { type: 'checkpoint', ...checkpoint, signature: sign(checkpointBytes(checkpoint), this.#group.secretKey) }
  }

  /** Counts a vote, also this replica's own. Returns the state, without what a checkpoint that is stable now has settled. */
  hear(vote: PbftCheckpoint, from: Address, state: ReplicaState): ReplicaState {
    const { replicas, publicKeys, quorum } = this.#group
    const { sequence, signature } = vote
    const isNear = sequence > state.checkpoint.sequence && sequence <= state.log.length + 2 * interval
    if (!isNear || sequence % interval !== 0) return state
    if (!verify(signature, checkpointBytes(vote), publicKeys[replicas.indexOf(from)]!)) return state
    const votes = this.#votes.get(sequence) ?? new Map<Address, PbftCheckpoint>()
    this.#votes.set(sequence, votes.set(from, vote))
    if (votes.size < quorum || state.log.length < sequence) return state
    const digest = digestOf(state.log.slice(0, sequence))
    const same = [...votes].filter(([, each]) => each.digest === digest)
    if (same.length < quorum) return state
    for (const number of this.#votes.keys()) if (number <= sequence) this.#votes.delete(number)
    const signatures = same.map(([voter, each]) => ({ replica: replicas.indexOf(voter), signature: each.signature }))
    const isLater = (entry: LogEntry): boolean => entry.sequence > sequence
    return {
      log: state.log,
      accepted: state.accepted.filter(isLater),
      prepared: state.prepared.filter(isLater),
      checkpoint: { sequence, digest, signatures },
    }
  }
}

export function emptyState(): ReplicaState {
  return { log: [], accepted: [], prepared: [], checkpoint: firstCheckpoint }
}

function digestOf(log: readonly string[]): string {
  return idToHex(sha256(utf8ToBytes(JSON.stringify(log))))
}

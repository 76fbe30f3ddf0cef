import type { Address } from '../core/address.ts'
import type { Data, Message } from '../core/data.ts'
import type { Host } from '../core/host.ts'
import { utf8ToBytes } from '../crypto/hash.ts'
import { sign, verify } from '../crypto/signatures.ts'

/** A replica's vote to assign a request to a sequence number in a given view. */
export type LogEntry = {
  readonly view: number
  /** The position in the log, starting at 1. */
  readonly sequence: number
  readonly request: string
}

/** Proof that the first `sequence` requests have committed, in the form of a quorum's signatures on their digest. */
export type Checkpoint = {
  readonly sequence: number
  readonly digest: string
  readonly signatures: readonly { readonly replica: number; readonly signature: Uint8Array }[]
}

/** The checkpoint for an empty log. */
export const firstCheckpoint: Checkpoint = { sequence: 0, digest: '', signatures: [] }

/** The votes that a replica has cast since its last checkpoint, oldest first. */
export interface Votings {
  /** The proposals that the replica has accepted (pre-prepared). */
  readonly accepted: readonly LogEntry[]
  /** The accepted proposals that the replica has also seen a quorum accept. */
  readonly prepared: readonly LogEntry[]
  /** The replica's latest stable checkpoint. Default: {@link firstCheckpoint}. */
  readonly checkpoint?: Checkpoint
}

/** The number of Byzantine replicas that a group tolerates, and the number of replicas in a quorum. */
export interface QuorumSize {
  readonly faults: number
  readonly quorum: number
}

/** The group that a replica belongs to. */
export type ReplicaGroup = {
  /** All replicas, including this one, in leader rotation order. Every replica must use the same list. */
  readonly replicas: readonly Address[]
  /** The replicas' public keys, in the same order as `replicas`. */
  readonly publicKeys: readonly Uint8Array[]
  /** This replica's signing key. */
  readonly secretKey: Uint8Array
}

export interface ViewChangesOptions extends ReplicaGroup, QuorumSize {
  /**
   * Returns the replica's votes. Called when the replica leaves a view, after which the replica must not vote in that
   * view.
   */
  readonly votings: () => Votings
  /**
   * Called when a new view starts. Every request in `log` has committed except the last, which must be proposed again.
   * `log` omits the first `after` requests, which have committed and are covered by the latest checkpoint.
   */
  readonly onNewView: (log: readonly string[], after: number) => void
}

/** A replica's signed record of its votes at the time that it requested the change to `view`. */
interface Statement extends Votings {
  readonly view: number
  /** The signer's index in the replica list. */
  readonly replica: number
  readonly signature: Uint8Array
}

type ViewMessage = Message &
  (
    | { readonly type: 'suspect'; readonly view: number }
    | { readonly type: 'view-change'; readonly statement: Statement }
    | { readonly type: 'new-view'; readonly view: number; readonly statements: readonly Statement[] }
  )

const storageKey = 'view'

/**
 * The PBFT view-change protocol, which replaces a faulty leader without losing any request that may have committed.
 *
 * A replica suspects the leader when it stops seeing progress. Once a quorum suspects the leader, each replica leaves
 * the view and sends the next leader a signed statement of its votes. That leader starts the new view by broadcasting
 * the statements, so every replica can verify the resulting log.
 *
 * See Castro and Liskov, "Practical Byzantine fault tolerance", OSDI 1999, section 4.4. The log selection rule comes
 * from their 2002 article, in which a replica lists its prepared requests without attaching the votes as proof. As in
 * SmartBFT, a replica stays in the view if it's the only one that suspects the leader. Statements cover everything
 * since the last checkpoint, or the entire log if the protocol doesn't use checkpoints.
 */
export class ViewChanges {
  readonly #host: Host
  readonly #options: ViewChangesOptions
  #view = 0
  #isActive = true
  /** The highest view in which each replica has suspected the leader. */
  readonly #suspectedViews = new Map<Address, number>()
  /**
   * Each replica's latest statement for a view that we lead. A statement can arrive before we've left the previous
   * view.
   */
  readonly #statements = new Map<number, Statement>()
  /** The new-view message that started the current view, which we resend to replicas that missed it. */
  #newViewMessage: ViewMessage | undefined

  constructor(host: Host, options: ViewChangesOptions) {
    this.#host = host
    this.#options = options
  }

  /** @internal Shows this object's state to the debugger and the growth check. */
  'peerlab:privateFields'(): object {
    return {
      '#view': this.#view,
      '#isActive': this.#isActive,
      '#suspectedViews': this.#suspectedViews,
      '#statements': this.#statements,
    }
  }

  /** Restores the view from storage after a restart. Call this from your protocol's `onStart`. */
  onStart(): void {
    const { view, isActive } = (this.#host.storage.get(storageKey) ?? { view: 0, isActive: true }) as {
      readonly view: number
      readonly isActive: boolean
    }
    this.#view = view
    this.#isActive = isActive
  }

  /** The current view number, starting at 0. */
  get view(): number {
    return this.#view
  }

  /** False during a view change. The replica must not vote until the new view starts. */
  get isActive(): boolean {
    return this.#isActive
  }

  /** The leader of the current view. Leadership rotates round-robin through the replicas. */
  get leader(): Address {
    const { replicas } = this.#options
    return replicas[this.#view % replicas.length]!
  }

  /** Broadcasts that this replica suspects the current leader of being faulty. */
  suspectLeader(): void {
    this.#host.report('suspect', { view: this.#view })
    this.#broadcast({ type: 'suspect', view: this.#view })
    this.#onSuspicion(this.#host.address, this.#view)
  }

  /** Handles an incoming message. Returns true if the message belongs to this layer. */
  onMessage(from: Address, message: Message): boolean {
    if (!['suspect', 'view-change', 'new-view'].includes(message.type)) return false
    if (!this.#options.replicas.includes(from) || !isViewMessage(message)) {
      this.#host.report('malformed', { type: message.type })
    } else if (message.type === 'suspect') {
      this.#onSuspicion(from, message.view)
    } else if (message.type === 'view-change') {
      this.#onStatement(message.statement)
    } else {
      this.#onNewView(message.view, message.statements)
    }
    return true
  }

  #onSuspicion(from: Address, view: number): void {
    const { faults, quorum } = this.#options
    if (view < this.#view && this.#newViewMessage !== undefined) this.#host.send(from, this.#newViewMessage)
    this.#suspectedViews.set(from, Math.max(view, this.#suspectedViews.get(from) ?? 0))
    const suspicionCount = (): number => [...this.#suspectedViews.values()].filter((each) => each >= this.#view).length
    const hasSuspected = (this.#suspectedViews.get(this.#host.address) ?? -1) >= this.#view
    // If f + 1 replicas suspect the leader, at least one of them is honest, so this replica can safely suspect the
    // leader too.
    if (suspicionCount() > faults && !hasSuspected) return this.suspectLeader()
    while (suspicionCount() >= quorum) this.#startViewChange()
  }

  #startViewChange(): void {
    const { replicas, secretKey, votings } = this.#options
    this.#setView(this.#view + 1, false)
    const { accepted, prepared, checkpoint = firstCheckpoint } = votings()
    const unsigned = {
      view: this.#view,
      replica: replicas.indexOf(this.#host.address),
      // Copy the lists, because the replica will keep appending votes to them.
      accepted: [...accepted],
      prepared: [...prepared],
      checkpoint,
    }
    const statement = { ...unsigned, signature: sign(statementBytes(unsigned), secretKey) }
    if (this.leader === this.#host.address) this.#onStatement(statement)
    else this.#host.send(this.leader, { type: 'view-change', statement } as ViewMessage)
  }

  #onStatement(statement: Statement): void {
    if (statement.view < this.#view || !this.#isValidStatement(statement)) return
    this.#statements.set(statement.replica, statement)
    const statements = [...this.#statements.values()].filter(({ view }) => view === this.#view)
    const isWaiting = this.leader === this.#host.address && !this.#isActive
    if (!isWaiting || chooseLog(statements, this.#options) === undefined) return
    this.#broadcast({ type: 'new-view', view: this.#view, statements })
    this.#onNewView(this.#view, statements)
  }

  #onNewView(view: number, statements: readonly Statement[]): void {
    if (view < this.#view || (view === this.#view && this.#isActive)) return
    const log = chooseLog(statements, this.#options)
    const hasDistinctSigners = new Set(statements.map(({ replica }) => replica)).size === statements.length
    if (
      log === undefined ||
      !hasDistinctSigners ||
      !statements.every((each) => each.view === view && this.#isValidStatement(each))
    ) {
      return this.#host.report('unproven', { view })
    }
    this.#setView(view, true)
    this.#newViewMessage = { type: 'new-view', view, statements }
    this.#host.report('new-view', { view })
    this.#options.onNewView(log, latestCheckpoint(statements))
  }

  #setView(view: number, isActive: boolean): void {
    this.#view = view
    this.#isActive = isActive
    this.#host.storage.set(storageKey, { view, isActive })
  }

  #isValidStatement(statement: Statement): boolean {
    const key = this.#options.publicKeys[statement.replica]
    return (
      key !== undefined &&
      verify(statement.signature, statementBytes(statement), key) &&
      this.#hasStableCheckpoint(statement)
    )
  }

  #hasStableCheckpoint({ checkpoint = firstCheckpoint }: Votings): boolean {
    const { publicKeys, quorum } = this.#options
    const bytes = checkpointBytes(checkpoint)
    const validSignatures = checkpoint.signatures.filter(({ replica, signature }) => {
      const key = publicKeys[replica]
      return key !== undefined && verify(signature, bytes, key)
    })
    return checkpoint.sequence === 0 || new Set(validSignatures.map(({ replica }) => replica)).size >= quorum
  }

  #broadcast(message: ViewMessage): void {
    for (const peer of this.#options.replicas) if (peer !== this.#host.address) this.#host.send(peer, message)
  }
}

/**
 * Computes a new view's log, starting after the latest checkpoint, from the replicas' earlier votes. Returns
 * `undefined` if more statements are needed. For each sequence number, one of two rules must apply:
 *
 * - A request may have committed, and is kept, if a replica prepared it, a quorum prepared nothing that conflicts with
 *   it in the same or a later view, and at least one honest replica accepted it.
 * - No request can have committed, and the log ends, if a quorum prepared nothing.
 */
export function chooseLog(
  statements: readonly Votings[],
  { faults, quorum }: QuorumSize,
): readonly string[] | undefined {
  const after = latestCheckpoint(statements)
  const log: string[] = []
  for (;;) {
    const sequence = after + log.length + 1
    const prepared = statements.map((each) => each.prepared.findLast((entry) => entry.sequence === sequence))
    const chosen = prepared.find((entry) => {
      if (entry === undefined) return false
      const { view, request } = entry
      const compatible = prepared.filter((other) => !other || other.view < view || other.request === request)
      const accepted = statements.filter((each) =>
        each.accepted.some((other) => other.sequence === sequence && other.request === request && other.view >= view),
      )
      return compatible.length >= quorum && accepted.length > faults
    })
    if (chosen !== undefined) log.push(chosen.request)
    else return prepared.filter((entry) => entry === undefined).length >= quorum ? log : undefined
  }
}

function latestCheckpoint(statements: readonly Votings[]): number {
  return Math.max(0, ...statements.map(({ checkpoint = firstCheckpoint }) => checkpoint.sequence))
}

/** Returns the bytes that a replica signs to endorse a checkpoint. */
export function checkpointBytes({ sequence, digest }: Pick<Checkpoint, 'sequence' | 'digest'>): Uint8Array {
  return utf8ToBytes(JSON.stringify(['checkpoint', sequence, digest]))
}

function statementBytes({
  view,
  replica,
  accepted,
  prepared,
  checkpoint = firstCheckpoint,
}: Omit<Statement, 'signature'>): Uint8Array {
  const lists = [accepted, prepared].map((list) => list.map((entry) => [entry.view, entry.sequence, entry.request]))
  return utf8ToBytes(JSON.stringify([view, replica, ...lists, checkpoint.sequence, checkpoint.digest]))
}

function isViewMessage(message: Message): message is ViewMessage {
  const { type, view, statement, statements } = message as { readonly type: string; readonly [field: string]: unknown }
  if (type === 'view-change') return isStatement(statement)
  return (
    isNonNegativeInteger(view) && (type === 'suspect' || (Array.isArray(statements) && statements.every(isStatement)))
  )
}

function isStatement(value: unknown): value is Statement {
  const { view, replica, accepted, prepared, checkpoint, signature } = (value ?? {}) as {
    readonly [name: string]: Data
  }
  return (
    isNonNegativeInteger(view) &&
    isNonNegativeInteger(replica) &&
    isEntryList(accepted) &&
    isEntryList(prepared) &&
    isCheckpoint(checkpoint) &&
    signature instanceof Uint8Array
  )
}

function isEntryList(value: unknown): boolean {
  return (
    Array.isArray(value) &&
    value.every((entry: Partial<LogEntry> | null) => {
      const { view, sequence, request } = entry ?? {}
      return isNonNegativeInteger(view) && isNonNegativeInteger(sequence) && typeof request === 'string'
    })
  )
}

function isCheckpoint(value: unknown): boolean {
  const { sequence, digest, signatures } = (value ?? {}) as Partial<Checkpoint>
  const isSignature = (each: Partial<Checkpoint['signatures'][number]> | null): boolean =>
    isNonNegativeInteger(each?.replica) && each.signature instanceof Uint8Array
  return (
    isNonNegativeInteger(sequence) &&
    typeof digest === 'string' &&
    Array.isArray(signatures) &&
    signatures.every(isSignature)
  )
}

function isNonNegativeInteger(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

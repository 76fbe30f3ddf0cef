/**
 * How replicas replace a leader, and what the next one has to go on with. Each replica suspects the leader of its view when
 * the work stands still. Once a quorum does, they leave the view: each signs what it has voted for, and gives it to the next
 * leader, who begins the new view with these statements. So everybody can check that nothing is lost which may be decided.
 *
 * Castro and Liskov: "Practical Byzantine fault tolerance", OSDI 1999, section 4.4; the choice is that of their article of
 * 2002, where a replica states what it has prepared without the votes that prove it. As in SmartBFT, a replica that alone
 * suspects the leader stays in the view. Statements go back to a checkpoint, or to the start in protocols that take none.
 */
import type { Address } from '../core/address.ts'
import type { Data, Message } from '../core/data.ts'
import type { Host } from '../core/host.ts'
import { utf8ToBytes } from '../crypto/hash.ts'
import { sign, verify } from '../crypto/signatures.ts'

/** A request that a replica has voted for: in this view, as this number of the log. */
export interface LogEntry {
  readonly view: number
  /** From 1. */
  readonly sequence: number
  readonly request: string
}

/** The first `sequence` requests of the log are decided, and a quorum has signed their hash. */
export interface Checkpoint {
  readonly sequence: number
  readonly digest: string
  readonly signatures: readonly { readonly replica: number; readonly signature: Uint8Array }[]
}

/** What is decided before the first request. */
export const firstCheckpoint: Checkpoint = { sequence: 0, digest: '', signatures: [] }

/** What a replica has voted for since its checkpoint, the oldest first. */
export interface Votings {
  /** Proposals that it has accepted. */
  readonly accepted: readonly LogEntry[]
  /** Those of them that it has seen a quorum accept. */
  readonly prepared: readonly LogEntry[]
  /** Default: the start. */
  readonly checkpoint?: Checkpoint
}

/** How many may fail, and how many make a quorum. */
export interface QuorumSize {
  readonly faults: number
  readonly quorum: number
}

export interface ReplicaGroup {
  /** All replicas, this one among them, in the order in which they lead: the same list everywhere. */
  readonly replicas: readonly Address[]
  /** Of each replica, in the same order. */
  readonly publicKeys: readonly Uint8Array[]
  /** This replica's own. */
  readonly secretKey: Uint8Array
}

export interface ViewChangesOptions extends ReplicaGroup, QuorumSize {
  /** Asked when the replica leaves a view; from then on it votes no more in that view. */
  readonly votings: () => Votings
  /**
   * A view begins, with this log: all but the last request are decided, and the last one is proposed again. The first `after`
   * requests, up to the latest checkpoint, are left out: they are decided, too.
   */
  readonly onNewView: (log: readonly string[], after: number) => void
}

/** What a replica has voted for when it left for this view, signed. */
interface Statement extends Votings {
  readonly view: number
  /** Its place in the list of replicas. */
  readonly replica: number
  readonly signature: Uint8Array
}

type ViewMessage = Message &
  (
    | { readonly type: 'suspect'; readonly view: number }
    | { readonly type: 'view-change'; readonly statement: Statement }
    | { readonly type: 'new-view'; readonly view: number; readonly statements: readonly Statement[] }
  )

const stored = 'view'

export class ViewChanges {
  readonly #host: Host
  readonly #options: ViewChangesOptions
  #view = 0
  #isActive = true
  /** The last view whose leader each replica suspects. */
  readonly #suspects = new Map<Address, number>()
  /** The last statement of each replica: for the views that this one leads. They may come before it has left as well. */
  readonly #statements = new Map<number, Statement>()
  /** With what this view began: for those who missed it. */
  #proof: ViewMessage | undefined

  constructor(host: Host, options: ViewChangesOptions) {
    this.#host = host
    this.#options = options
  }

  /** Goes on where it was before a crash. */
  onStart(): void {
    const { view, isActive } = (this.#host.storage.get(stored) ?? { view: 0, isActive: true }) as {
      readonly view: number
      readonly isActive: boolean
    }
    this.#view = view
    this.#isActive = isActive
  }

  /** From 0. */
  get view(): number {
    return this.#view
  }

  /** False from when the replica has left a view until the next one begins: meanwhile it must not vote. */
  get isActive(): boolean {
    return this.#isActive
  }

  /** Views go round: each replica leads one after the other. */
  get leader(): Address {
    const { replicas } = this.#options
    return replicas[this.#view % replicas.length]!
  }

  /** Says to all that the leader of this view does not do its work. */
  suspectLeader(): void {
    this.#host.report('suspect', { view: this.#view })
    this.#sendToAll({ type: 'suspect', view: this.#view })
    this.#hearSuspicion(this.#host.address, this.#view)
  }

  /** True when the message was one of this layer. */
  onMessage(from: Address, message: Message): boolean {
    if (!['suspect', 'view-change', 'new-view'].includes(message.type)) return false
    if (!this.#options.replicas.includes(from) || !isViewMessage(message)) {
      this.#host.report('malformed', { type: message.type })
    } else if (message.type === 'suspect') {
      this.#hearSuspicion(from, message.view)
    } else if (message.type === 'view-change') {
      this.#collect(message.statement)
    } else {
      this.#begin(message.view, message.statements)
    }
    return true
  }

  #hearSuspicion(from: Address, view: number): void {
    const { faults, quorum } = this.#options
    if (view < this.#view && this.#proof !== undefined) this.#host.send(from, this.#proof)
    this.#suspects.set(from, Math.max(view, this.#suspects.get(from) ?? 0))
    const count = (): number => [...this.#suspects.values()].filter((each) => each >= this.#view).length
    const isSuspected = (this.#suspects.get(this.#host.address) ?? -1) >= this.#view
    // More than may lie: one of them at least is honest, and has a reason.
    if (count() > faults && !isSuspected) return this.suspectLeader()
    while (count() >= quorum) this.#leave()
  }

  #leave(): void {
    const { replicas, secretKey, votings } = this.#options
    this.#enter(this.#view + 1, false)
    const { accepted, prepared, checkpoint = firstCheckpoint } = votings()
    const said = {
      view: this.#view,
      replica: replicas.indexOf(this.#host.address),
      // Copies: the replica goes on voting.
      accepted: [...accepted],
      prepared: [...prepared],
      checkpoint,
    }
    const statement = { ...said, signature: sign(bytesOf(said), secretKey) }
    if (this.leader === this.#host.address) this.#collect(statement)
    else this.#host.send(this.leader, { type: 'view-change', statement } as ViewMessage)
  }

  #collect(statement: Statement): void {
    if (statement.view < this.#view || !this.#isSigned(statement)) return
    this.#statements.set(statement.replica, statement)
    const statements = [...this.#statements.values()].filter(({ view }) => view === this.#view)
    const isWaiting = this.leader === this.#host.address && !this.#isActive
    if (!isWaiting || chooseLog(statements, this.#options) === undefined) return
    this.#sendToAll({ type: 'new-view', view: this.#view, statements })
    this.#begin(this.#view, statements)
  }

  #begin(view: number, statements: readonly Statement[]): void {
    if (view < this.#view || (view === this.#view && this.#isActive)) return
    const log = chooseLog(statements, this.#options)
    const areOfAll = new Set(statements.map(({ replica }) => replica)).size === statements.length
    if (log === undefined || !areOfAll || !statements.every((each) => each.view === view && this.#isSigned(each))) {
      return this.#host.report('unproven', { view })
    }
    this.#enter(view, true)
    this.#proof = { type: 'new-view', view, statements }
    this.#host.report('new-view', { view })
    this.#options.onNewView(log, latestCheckpoint(statements))
  }

  #enter(view: number, isActive: boolean): void {
    this.#view = view
    this.#isActive = isActive
    this.#host.storage.set(stored, { view, isActive })
  }

  #isSigned(statement: Statement): boolean {
    const key = this.#options.publicKeys[statement.replica]
    return key !== undefined && verify(statement.signature, bytesOf(statement), key) && this.#isStable(statement)
  }

  #isStable({ checkpoint = firstCheckpoint }: Votings): boolean {
    const { publicKeys, quorum } = this.#options
    const bytes = checkpointBytes(checkpoint)
    const signed = checkpoint.signatures.filter(({ replica, signature }) => {
      const key = publicKeys[replica]
      return key !== undefined && verify(signature, bytes, key)
    })
    return checkpoint.sequence === 0 || new Set(signed.map(({ replica }) => replica)).size >= quorum
  }

  #sendToAll(message: ViewMessage): void {
    for (const peer of this.#options.replicas) if (peer !== this.#host.address) this.#host.send(peer, message)
  }
}

/**
 * The log with which a view may begin, after the latest checkpoint, out of what replicas have voted for before. Undefined while
 * statements are missing.
 * For each number there is a request that may have been decided, or none can have been:
 * - it may, if it was prepared, a quorum contradicts it in no later view, and one honest replica at least had accepted it;
 * - none can, if a quorum has prepared nothing.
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
      const agree = prepared.filter((other) => !other || other.view < view || other.request === request)
      const accepted = statements.filter((each) =>
        each.accepted.some((other) => other.sequence === sequence && other.request === request && other.view >= view),
      )
      return agree.length >= quorum && accepted.length > faults
    })
    if (chosen !== undefined) log.push(chosen.request)
    else return prepared.filter((entry) => entry === undefined).length >= quorum ? log : undefined
  }
}

function latestCheckpoint(statements: readonly Votings[]): number {
  return Math.max(0, ...statements.map(({ checkpoint = firstCheckpoint }) => checkpoint.sequence))
}

/** What a replica signs for a checkpoint. */
export function checkpointBytes({ sequence, digest }: Pick<Checkpoint, 'sequence' | 'digest'>): Uint8Array {
  return utf8ToBytes(JSON.stringify(['checkpoint', sequence, digest]))
}

function bytesOf({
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
  return isCount(view) && (type === 'suspect' || (Array.isArray(statements) && statements.every(isStatement)))
}

function isStatement(value: unknown): value is Statement {
  const { view, replica, accepted, prepared, checkpoint, signature } = (value ?? {}) as {
    readonly [name: string]: Data
  }
  return (
    isCount(view) &&
    isCount(replica) &&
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
      return isCount(view) && isCount(sequence) && typeof request === 'string'
    })
  )
}

function isCheckpoint(value: unknown): boolean {
  const { sequence, digest, signatures } = (value ?? {}) as Partial<Checkpoint>
  const isSignature = (each: Partial<Checkpoint['signatures'][number]> | null): boolean =>
    isCount(each?.replica) && each.signature instanceof Uint8Array
  return isCount(sequence) && typeof digest === 'string' && Array.isArray(signatures) && signatures.every(isSignature)
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

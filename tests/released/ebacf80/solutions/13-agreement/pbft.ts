import {
  ViewChanges,
  type Address,
  type Data,
  type Host,
  type LogEntry,
  type Message,
  type Millis,
  type Protocol,
  type QuorumSize,
  type ReplicaGroup,
} from '@peerlab/engine/lab'

/** From a client: put this into the log. */
export interface ClientRequest extends Message {
  readonly type: 'request'
  readonly request: string
}

/** What is voted on: a phase in a view, for a number of the log. */
export interface Ballot {
  readonly type: 'pre-prepare' | 'prepare' | 'commit'
  readonly view: number
  /** The place in the log, from 1. */
  readonly sequence: number
}

/** "In this ballot I am for this request." */
export interface Vote extends Message, Ballot {
  readonly type: Ballot['type']
  readonly request: string
}

/** "This request is number `sequence` of my log." */
export interface Executed extends Message {
  readonly type: 'executed'
  readonly sequence: number
  readonly request: string
}

/** "What comes after this number in your log?" */
export interface Fetch extends Message {
  readonly type: 'fetch'
  readonly after: number
}

/** `replicas` has the addresses of all, this one among them, in the order in which they lead. */
export interface PbftOptions extends ReplicaGroup {
  /** How long a request may wait before this replica suspects the leader. */
  readonly timeout: Millis
}

/** How many of so many replicas may lie, and how many votes decide. */
export function quorumOf(replicas: number): QuorumSize {
  const faults = Math.floor((replicas - 1) / 3)
  return { faults, quorum: Math.ceil((replicas + faults + 1) / 2) }
}

export class Pbft implements Protocol<Message> {
  readonly #host: Host
  readonly #options: PbftOptions
  readonly #size: QuorumSize
  readonly #views: ViewChanges
  /** Requests that are not executed yet, and the clients that they are from. */
  readonly #waiting = new Map<string, Address>()
  /** Which request each replica has voted for, ballot by ballot. */
  readonly #votes = new Map<string, Map<Address, string>>()
  /** What each replica says that its log has, number by number. */
  readonly #told = new Map<number, Map<Address, string>>()
  #log: string[] = []
  #accepted: LogEntry[] = []
  #prepared: LogEntry[] = []
  /** The number that is voted on. */
  #sequence = 1

  constructor(host: Host, options: PbftOptions) {
    this.#host = host
    this.#options = options
    this.#size = quorumOf(options.replicas.length)
    this.#views = new ViewChanges(host, {
      ...options,
      ...this.#size,
      votings: () => ({ accepted: this.#accepted, prepared: this.#prepared }),
      onNewView: (log) => this.#beginView(log),
    })
  }

  onStart(): void {
    this.#views.onStart()
    this.#log = [...((this.#host.storage.get('log') ?? []) as string[])]
    this.#accepted = [...((this.#host.storage.get('accepted') ?? []) as unknown as LogEntry[])]
    this.#prepared = [...((this.#host.storage.get('prepared') ?? []) as unknown as LogEntry[])]
    this.#sequence = this.#log.length + 1
  }

  onMessage(from: Address, message: Message): void {
    if (this.#views.onMessage(from, message)) return this.#advance()
    if (isRequest(message)) {
      this.#take(from, message.request)
    } else if (!this.#options.replicas.includes(from)) {
      this.#host.report('stranger', { from })
    } else if (isVote(message)) {
      this.#hear(from, message)
    } else if (isExecuted(message)) {
      this.#hearDecision(from, message)
    } else if (isFetch(message)) {
      this.#tell(from, message.after)
    } else {
      this.#host.report('malformed', { type: String(message.type) })
    }
    this.#advance()
  }

  /** A request has waited too long: because of the leader, or because this replica or another one was down. */
  onTimer(): void {
    this.#watch()
    const [accepted, prepared] = [this.#accepted.at(-1), this.#prepared.at(-1)]
    if (this.#isNow(accepted)) this.#vote(this.#isLeader ? 'pre-prepare' : 'prepare', accepted.request)
    if (this.#isNow(prepared)) this.#vote('commit', prepared.request)
    this.#sendToAll({ type: 'fetch', after: this.#sequence - 1 } as Fetch)
    this.#views.suspectLeader()
  }

  /** Keeps a vote that came, or this replica's own. */
  #hear(from: Address, { type, view, sequence, request }: Vote): void {
    const key = keyOf({ type, view, sequence })
    const votes = this.#votes.get(key) ?? new Map<Address, string>()
    if (!votes.has(from)) votes.set(from, request)
    this.#votes.set(key, votes)
    // A proposal is the leader's own prepare.
    if (type === 'pre-prepare') this.#hear(from, { type: 'prepare', view, sequence, request })
  }

  /** The request that the leader of this view has proposed for this number; undefined while there is none. */
  #proposalFor(view: number, sequence: number): string | undefined {
    return this.#votes.get(keyOf({ type: 'pre-prepare', view, sequence }))?.get(this.#views.leader)
  }

  /** Whether enough replicas have voted for this request. */
  #hasQuorum(ballot: Ballot, request: string): boolean {
    const votes = [...(this.#votes.get(keyOf(ballot))?.values() ?? [])]
    return votes.filter((each) => each === request).length >= this.#size.quorum
  }

  /** Another replica says what its log has. */
  #hearDecision(from: Address, { sequence, request }: Executed): void {
    const said = this.#told.get(sequence) ?? new Map<Address, string>()
    if (!said.has(from)) said.set(from, request)
    this.#told.set(sequence, said)
  }

  /** What this replica can believe to be decided for a number, by what others say; undefined while it cannot. */
  #decisionFor(sequence: number): string | undefined {
    const said = [...(this.#told.get(sequence)?.values() ?? [])]
    return said.find((request) => said.filter((each) => each === request).length > this.#size.faults)
  }

  /** Called before each vote and after each decision: what must not be forgotten in a crash? */
  #remember(): void {
    this.#host.storage.set('log', this.#log)
    this.#host.storage.set('accepted', this.#accepted as unknown as Data)
    this.#host.storage.set('prepared', this.#prepared as unknown as Data)
  }

  /** Called when a request comes, when one is executed, and when the timer has rung. */
  #watch(): void {
    if (this.#waiting.size === 0) this.#host.cancelTimer('patience')
    else this.#host.setTimer('patience', this.#options.timeout)
  }

  #take(client: Address, request: string): void {
    const sequence = this.#log.indexOf(request) + 1
    if (sequence > 0) return this.#host.send(client, { type: 'executed', sequence, request } as Executed)
    const isFirst = this.#waiting.size === 0
    this.#waiting.set(request, client)
    if (isFirst) this.#watch()
  }

  /** Goes on as far as the votes allow: they come in any order. */
  #advance(): void {
    for (;;) {
      const decided = this.#decisionFor(this.#sequence)
      if (decided !== undefined) {
        this.#execute(decided)
        continue
      }
      if (!this.#views.isActive) return
      const [view, sequence] = [this.#views.view, this.#sequence]
      if (!this.#isNow(this.#accepted.at(-1))) {
        const [oldest] = this.#waiting.keys()
        const proposal = this.#isLeader ? oldest : this.#proposalFor(view, sequence)
        if (proposal === undefined || !this.#waiting.has(proposal)) return
        this.#accept(proposal)
      }
      const { request } = this.#accepted.at(-1)!
      if (!this.#isNow(this.#prepared.at(-1))) {
        if (!this.#hasQuorum({ type: 'prepare', view, sequence }, request)) return
        this.#prepared.push({ view, sequence, request })
        this.#vote('commit', request)
      }
      if (!this.#hasQuorum({ type: 'commit', view, sequence }, request)) return
      this.#execute(request)
    }
  }

  #accept(request: string): void {
    this.#accepted.push({ view: this.#views.view, sequence: this.#sequence, request })
    this.#vote(this.#isLeader ? 'pre-prepare' : 'prepare', request)
  }

  #vote(type: Vote['type'], request: string): void {
    const vote: Vote = { type, view: this.#views.view, sequence: this.#sequence, request }
    this.#remember()
    this.#hear(this.#host.address, vote)
    this.#sendToAll(vote)
  }

  #execute(request: string): void {
    const sequence = this.#sequence++
    if (sequence <= this.#log.length) return // decided in an earlier view as well
    this.#log.push(request)
    this.#remember()
    this.#host.report('executed', { sequence, request })
    const client = this.#waiting.get(request)
    if (client !== undefined) this.#host.send(client, { type: 'executed', sequence, request } as Executed)
    this.#waiting.delete(request)
    this.#watch()
  }

  /** What was decided before and is missing here is caught up on; the last request is voted on again. */
  #beginView(log: readonly string[]): void {
    this.#sequence = this.#log.length + 1
    for (const request of log.slice(this.#log.length, -1)) this.#execute(request)
    this.#sequence = Math.max(log.length, 1)
    if (log.length > 0) this.#accept(log.at(-1)!)
  }

  #tell(peer: Address, after: number): void {
    for (const [i, request] of this.#log.slice(after).entries()) {
      this.#host.send(peer, { type: 'executed', sequence: after + i + 1, request } as Executed)
    }
  }

  get #isLeader(): boolean {
    return this.#views.leader === this.#host.address
  }

  #isNow(entry: LogEntry | undefined): entry is LogEntry {
    return entry?.view === this.#views.view && entry.sequence === this.#sequence
  }

  #sendToAll(message: Message): void {
    for (const peer of this.#options.replicas) if (peer !== this.#host.address) this.#host.send(peer, message)
  }
}

/** The same text for the same ballot: for a Map. */
function keyOf({ type, view, sequence }: Ballot): string {
  return `${type}/${view}/${sequence}`
}

function isRequest(message: Message): message is ClientRequest {
  return message.type === 'request' && isText((message as Partial<ClientRequest>).request)
}

function isVote(message: Message): message is Vote {
  const { type, view, sequence, request } = message as Partial<Vote>
  return (
    ['pre-prepare', 'prepare', 'commit'].includes(type!) &&
    isCount(view) &&
    isCount(sequence) &&
    sequence > 0 &&
    isText(request)
  )
}

function isExecuted(message: Message): message is Executed {
  const { type, sequence, request } = message as Partial<Executed>
  return type === 'executed' && isCount(sequence) && sequence > 0 && isText(request)
}

function isFetch(message: Message): message is Fetch {
  const { type, after } = message as Partial<Fetch>
  return type === 'fetch' && isCount(after)
}

function isText(value: unknown): value is string {
  return typeof value === 'string' && value.length <= 64
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

import {
  ErasureCode,
  Requests,
  sha256,
  type Address,
  type Command,
  type Host,
  type Message,
  type Millis,
  type Protocol,
} from '@peerlab/engine/lab'

/** Keeps a file from now on. */
export interface KeepFile extends Command {
  readonly type: 'keep'
  readonly data: Uint8Array
}

/** A disk's answer to the roll call, and to a piece that it is to store: what it has of the file. */
export interface Here extends Message {
  readonly type: 'here'
  readonly pieces: readonly number[]
  readonly site: number
}

/** A disk's answer to a fetch; null = "I do not have it". */
export interface PieceData extends Message {
  readonly type: 'piece'
  readonly data: Uint8Array | null
}

/** A disk that has answered the roll call. */
export interface PresentDisk {
  readonly peer: Address
  /** Where it stands. A fire takes all disks of a site. */
  readonly site: number
  /** The numbers of the pieces that it has. */
  readonly pieces: readonly number[]
}

export interface FileKeeperOptions {
  /** Any so many different pieces give the file back. */
  readonly needed: number
  /** The pieces of the file are 0 to total - 1. */
  readonly total: number
  /** Time between two roll calls. */
  readonly checkInterval: Millis
  /** How long an answer is waited for. */
  readonly timeout: Millis
}

export class FileKeeper implements Protocol<Message, KeepFile> {
  readonly #host: Host
  readonly #options: FileKeeperOptions
  readonly #code: ErasureCode
  readonly #requests: Requests
  /** The name of the file is its hash. */
  #name = ''
  /** The hash of each piece. */
  #hashes: readonly string[] = []

  constructor(host: Host, options: FileKeeperOptions) {
    this.#host = host
    this.#options = options
    this.#code = new ErasureCode(options)
    this.#requests = new Requests(host, { timeout: options.timeout })
  }

  // ── Yours: where to put pieces, when to make new ones, and what to believe ────────────────────────────────────────

  /** Where: the disks that get the next `count` pieces, one each. */
  #disksFor(count: number, disks: readonly PresentDisk[]): readonly Address[] {
    const atSite = new Map<number, number>()
    for (const { site, pieces } of disks) atSite.set(site, (atSite.get(site) ?? 0) + pieces.length)
    const free = disks.filter(({ pieces }) => pieces.length === 0)
    const chosen: Address[] = []
    while (chosen.length < count && free.length > 0) {
      free.sort((a, b) => atSite.get(a.site)! - atSite.get(b.site)!)
      const { peer, site } = free.shift()!
      atSite.set(site, atSite.get(site)! + 1)
      chosen.push(peer)
    }
    return chosen
  }

  /** When: the numbers of the pieces to make anew now. An empty list = wait for the next roll call. */
  #missing(disks: readonly PresentDisk[]): readonly number[] {
    const { needed, total } = this.#options
    const left = new Set(disks.flatMap(({ pieces }) => pieces))
    if (left.size > (needed + total) / 2) return []
    return Array.from({ length: total }, (_, piece) => piece).filter((piece) => !left.has(piece))
  }

  /** Whether a disk has sent the piece that it was given. */
  #isRight(piece: number, data: Uint8Array): boolean {
    return hashOf(data) === this.#hashes[piece]
  }

  onCommand({ data }: KeepFile): void {
    const pieces = this.#code.encode(data)
    this.#name = hashOf(data)
    this.#hashes = pieces.map(hashOf)
    this.#callRoll((disks) => this.#store([...pieces.entries()], disks))
  }

  // ── Given: the roll call, and the way of the pieces ───────────────────────────────────────────────────────────────

  onMessage(from: Address, message: Message): void {
    if (!this.#requests.onMessage(from, message)) this.#host.report('malformed', { type: String(message.type) })
  }

  onTimer(name: string): void {
    if (!this.#requests.onTimer(name)) this.#callRoll((disks) => this.#check(disks))
  }

  /** Asks all disks, and goes on when each has answered or is late. */
  #callRoll(onDone: (disks: readonly PresentDisk[]) => void): void {
    const disks: PresentDisk[] = []
    let waiting = this.#host.neighbors.length
    for (const peer of Array.from(this.#host.neighbors)) {
      this.#requests.ask(peer, { type: 'roll-call', file: this.#name }, isHere, (reply) => {
        if (reply !== undefined) disks.push({ peer, site: reply.site, pieces: reply.pieces })
        if (--waiting === 0) onDone(disks)
      })
    }
  }

  #check(disks: readonly PresentDisk[]): void {
    const missing = this.#missing(disks)
    if (missing.length === 0) return this.#rest()
    this.#fetch(disks, (pieces) => {
      if (pieces.size < this.#options.needed) return this.#rest()
      this.#host.report('repair', { fetched: pieces.size, made: missing.length })
      this.#store(
        missing.map((piece) => [piece, this.#code.rebuild(piece, pieces)]),
        disks,
      )
    })
  }

  /** Fetches as many different pieces as are needed, or all that are right. */
  #fetch(disks: readonly PresentDisk[], onDone: (pieces: ReadonlyMap<number, Uint8Array>) => void): void {
    const holders = new Map(disks.flatMap(({ peer, pieces }) => pieces.map((piece) => [piece, peer])))
    const offers = this.#host.random.shuffle([...holders])
    const fetched = new Map<number, Uint8Array>()
    let waiting = 0
    const next = (): void => {
      while (fetched.size + waiting < this.#options.needed && offers.length > 0) {
        const [piece, peer] = offers.pop()!
        waiting++
        this.#requests.ask(peer, { type: 'fetch', file: this.#name, piece }, isPieceData, (reply) => {
          waiting--
          if (reply?.data && this.#isRight(piece, reply.data)) fetched.set(piece, reply.data)
          next()
        })
      }
      if (waiting === 0) onDone(fetched)
    }
    next()
  }

  /** Gives each disk that you have chosen one of the pieces. */
  #store(pieces: readonly (readonly [piece: number, data: Uint8Array])[], disks: readonly PresentDisk[]): void {
    const chosen = this.#disksFor(pieces.length, disks).slice(0, pieces.length)
    let waiting = chosen.length
    if (waiting === 0) return this.#rest()
    for (const [i, peer] of chosen.entries()) {
      const [piece, data] = pieces[i]!
      this.#requests.ask(peer, { type: 'store', file: this.#name, piece, data }, isHere, () => {
        if (--waiting === 0) this.#rest()
      })
    }
  }

  #rest(): void {
    this.#host.setTimer('check', this.#options.checkInterval)
  }
}

function hashOf(data: Uint8Array): string {
  return Array.from(sha256(data), (byte) => byte.toString(16).padStart(2, '0')).join('')
}

function isHere(message: Message): message is Here {
  const { type, pieces, site } = message as Partial<Here>
  const isPiece = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 0 && Number(value) < 256
  return type === 'here' && Number.isSafeInteger(site) && Array.isArray(pieces) && pieces.every(isPiece)
}

function isPieceData(message: Message): message is PieceData {
  const { type, data } = message as Partial<PieceData>
  return type === 'piece' && (data === null || data instanceof Uint8Array)
}

/**
 * Keeps a file alive on disks that come and go. An erasure code makes pieces of the file, and each goes to another disk.
 * Now and then the keeper calls the roll. While enough pieces are left it does nothing; then it fetches as many as it needs
 * to have the file, and makes all that are missing anew. It has to fetch as much for one missing piece as for many: to wait
 * saves traffic, and to wait too long loses the file.
 *
 * Lazy repair: Bhagwan et al., "Total Recall", NSDI 2004. Storj's satellites do it ("Storj: a decentralized cloud storage
 * network framework", v3, 2018). Simplified: the keeper is always there and remembers the hash of each piece; all its neighbors
 * lend their disks, and it asks them all; whoever keeps the same file uses the same code; a disk is believed to have a piece
 * until the piece is fetched, where Storj audits it.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { ErasureCode } from '../../crypto/erasure-code.ts'
import { checkInteger, checkNumber } from '../../core/errors.ts'
import { groupBy } from '../../core/group-by.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { maxMillis, type Millis } from '../../core/time.ts'
import { Requests } from '../../layers/requests.ts'
import { idToHex } from '../contact.ts'
import { reportMalformed } from '../rumor.ts'
import { disksFor, type PresentDisk } from './disks.ts'
import { isHere, isPieceData, type KeepFile, type ReadFile, type StorageMessage } from './messages.ts'

export interface FileKeeperOptions {
  /** Pieces that are enough to get the file back, 1 to `total`. */
  readonly needed: number
  /** Pieces that there are after each repair, at most 256. */
  readonly total: number
  /** Repairs when so few pieces are left, 0 to 256; less than `needed` = never. Default: halfway from `needed` to `total`. */
  readonly repairAt?: number
  /** Time between two roll calls. 0 = there are none. */
  readonly checkInterval: Millis
  /** How long an answer is waited for, over 0. */
  readonly timeout: Millis
}

/** What the keeper remembers of its file: with this anybody could go on in its place. */
interface KeptFile {
  /** The hash of the file. */
  readonly name: string
  readonly length: number
  /** The hashes of all pieces. */
  readonly pieces: readonly string[]
}

export class FileKeeper implements Protocol<StorageMessage, KeepFile | ReadFile> {
  readonly #host: Host<StorageMessage>
  readonly #options: FileKeeperOptions
  readonly #repairAt: number
  readonly #code: ErasureCode
  readonly #requests: Requests

  constructor(host: Host<StorageMessage>, options: FileKeeperOptions) {
    this.#host = host
    this.#options = options
    this.#code = new ErasureCode(options)
    const { needed, total, repairAt = Math.ceil((needed + total) / 2) } = options
    this.#repairAt = checkInteger('repairAt', repairAt, { min: 0, max: 256 })
    checkNumber('checkInterval', options.checkInterval, { min: 0, max: maxMillis })
    this.#requests = new Requests(host, { timeout: options.timeout })
  }

  onStart(): void {
    if (this.#file !== undefined) this.#rest()
  }

  onCommand(command: KeepFile | ReadFile): void {
    if (command.type === 'read') return this.#read()
    const { data } = command
    const pieces = this.#code.encode(data)
    this.#host.storage.set('file', { name: nameOf(data), length: data.length, pieces: pieces.map(nameOf) })
    this.#callRoll((present) => this.#store([...pieces.entries()], present))
  }

  onMessage(from: Address, message: Message): void {
    if (!this.#requests.onMessage(from, message)) reportMalformed(this.#host, message)
  }

  onTimer(name: string): void {
    if (!this.#requests.onTimer(name)) this.#callRoll((present) => this.#check(present))
  }

  get #file(): KeptFile | undefined {
    return this.#host.storage.get('file') as KeptFile | undefined
  }

  #rest(): void {
    if (this.#options.checkInterval > 0) this.#host.setTimer('check', this.#options.checkInterval)
  }

  #check(present: readonly PresentDisk[]): void {
    const missing = this.#missing(present)
    if (missing.length === 0) return this.#rest()
    this.#collect(present, (pieces) => {
      if (pieces.size < this.#options.needed) return this.#rest() // perhaps others are there next time
      this.#host.report('repair', { fetched: pieces.size, made: missing.length })
      const made = missing.map((piece) => [piece, this.#code.rebuild(piece, pieces)] as const)
      this.#store(made, present)
    })
  }

  /** The pieces that are to be made anew now. Who comes back brings its pieces along, and they count again. */
  #missing(present: readonly PresentDisk[]): readonly number[] {
    const left = new Set(present.flatMap(({ pieces }) => pieces))
    if (left.size > this.#repairAt) return []
    return Array.from({ length: this.#options.total }, (_, piece) => piece).filter((piece) => !left.has(piece))
  }

  /** Stores a piece on each disk, and rests when all have answered or are late. */
  #store(pieces: readonly (readonly [piece: number, data: Uint8Array])[], present: readonly PresentDisk[]): void {
    const { name } = this.#file!
    const disks = disksFor(pieces.length, present, this.#host.random)
    let waiting = disks.length
    if (waiting === 0) return this.#rest()
    for (const [i, peer] of disks.entries()) {
      const [piece, data] = pieces[i]!
      this.#requests.ask(peer, { type: 'store', file: name, piece, data }, isHere, () => {
        if (--waiting === 0) this.#rest()
      })
    }
  }

  #read(): void {
    this.#callRoll((present) => {
      this.#collect(present, (pieces) => {
        const { name, length } = this.#file!
        const left = new Set(present.flatMap((disk) => disk.pieces)).size
        const isComplete = pieces.size === this.#options.needed && nameOf(this.#code.decode(pieces, length)) === name
        this.#host.report('read', { isComplete, left })
      })
    })
  }

  /** Asks all neighbors, and goes on when each has answered or is late. */
  #callRoll(onDone: (present: readonly PresentDisk[]) => void): void {
    const file = this.#file?.name
    if (file === undefined) return
    const present: PresentDisk[] = []
    let waiting = this.#host.neighbors.length
    for (const peer of Array.from(this.#host.neighbors)) {
      this.#requests.ask(peer, { type: 'roll-call', file }, isHere, (reply) => {
        const pieces = reply?.pieces.filter((piece) => piece < this.#options.total) ?? []
        if (reply !== undefined) present.push({ peer, site: reply.site, pieces })
        if (--waiting === 0) onDone(present)
      })
    }
  }

  /** Fetches as many different pieces as are needed; fewer where there are too few. What is not the piece is not taken. */
  #collect(present: readonly PresentDisk[], onDone: (pieces: ReadonlyMap<number, Uint8Array>) => void): void {
    const { name, pieces: hashes } = this.#file!
    const { needed } = this.#options
    const claims = present.flatMap(({ peer, pieces }) => pieces.map((piece) => ({ piece, peer })))
    const offers = this.#host.random.shuffle([...groupBy(claims, ({ piece }) => piece)])
    const pieces = new Map<number, Uint8Array>()
    if (offers.length < needed) return onDone(pieces)
    let waiting = 0
    const next = (): void => {
      while (pieces.size + waiting < needed && offers.length > 0) {
        const [piece, holders] = offers.pop()!
        const { peer } = holders.pop()!
        // Another disk that says it has this piece is asked last, in case that this one lies.
        if (holders.length > 0) offers.unshift([piece, holders])
        if (pieces.has(piece)) continue
        waiting++
        this.#requests.ask(peer, { type: 'fetch', file: name, piece }, isPieceData, (reply) => {
          waiting--
          if (reply?.data) {
            if (nameOf(reply.data) === hashes[piece]) pieces.set(piece, reply.data)
            else this.#host.report('corrupt', { peer, piece })
          }
          next()
        })
      }
      if (waiting === 0) onDone(pieces)
    }
    next()
  }
}

function nameOf(data: Uint8Array): string {
  return idToHex(sha256(data))
}

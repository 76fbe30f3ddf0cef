/**
 * Signed records that change, in a network where anybody keeps them: the owner numbers and signs each version; a node
 * that keeps one refuses what is forged or older; a reader asks several and takes the newest that is signed. The
 * signature says who wrote a version, and not that it is the last one.
 *
 * BEP 44, "Storing arbitrary data in the DHT", mutable items; with {@link ipnsRecords}, the records of IPNS.
 * Simplified: the neighbors are the nodes that a lookup for the record would find (see kademlia.ts); no write tokens,
 * as addresses are not forged here; an asker names key and salt, not their hash; only the owner announces a record
 * again.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { checkInteger } from '../../core/errors.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { drawKeyPair, type KeyPair } from '../../crypto/signatures.ts'
import type { Millis } from '../../core/time.ts'
import { Pacemaker } from '../../layers/pacemaker.ts'
import { Requests } from '../../layers/requests.ts'
import { idToHex } from '../contact.ts'
import { reportMalformed } from '../rumor.ts'
import {
  isFoundRecord,
  isPutAnswer,
  isRecordRequest,
  type PublishVersion,
  type PutRecord,
  type ReadRecord,
  type RecordCommand,
  type RecordMessage,
} from './messages.ts'
import { RecordStore } from './record-store.ts'
import {
  bep44Records,
  isGenuine,
  isSameRecord,
  signRecord,
  type RecordName,
  type RecordRules,
  type SignedRecord,
} from './signed-record.ts'

export interface RecordsOptions {
  /** Default: {@link bep44Records}. */
  readonly rules?: RecordRules
  /** How many answers a reader waits for, 1 to 100; fewer where fewer come. Default 8. */
  readonly answers?: number
}

const noSalt = new Uint8Array(0)
/** Where a node keeps its own records. */
const ownPrefix = 'record/'

/**
 * Reports `signed` (the new version, by its owner), `stored` and `refused` (by the node that was to keep it), and
 * `read` with the number of the newest version that it found, or null.
 */
export class Records implements Protocol<RecordMessage, RecordCommand> {
  readonly #host: Host<RecordMessage>
  readonly #rules: RecordRules
  readonly #answers: number
  readonly #store: RecordStore
  readonly #requests: Requests
  readonly #announcer: Pacemaker
  /** What it has read, newest last. */
  #read: { readonly record: SignedRecord; readonly since: Millis }[] = []

  constructor(host: Host<RecordMessage>, { rules = bep44Records, answers = 8 }: RecordsOptions = {}) {
    this.#host = host
    this.#rules = rules
    this.#answers = checkInteger('answers', answers, { min: 1, max: 100 })
    this.#store = new RecordStore(rules)
    this.#requests = new Requests(host, { timeout: 1000 })
    this.#announcer = new Pacemaker(host, 'announce', { period: rules.announceInterval, timing: 'periodic' })
  }

  onStart(): void {
    if (this.#ownRecords().length > 0) this.#announcer.start()
  }

  onCommand(command: RecordCommand): void {
    if (command.type === 'publish') this.#publish(command)
    else this.#find(command)
  }

  onMessage(from: Address, message: Message): void {
    if (this.#requests.onMessage(from, message)) return
    if (!isRecordRequest(message)) return reportMalformed(this.#host, message)
    if (message.type === 'get') {
      const record = this.#store.get(message, this.#host.now) ?? null
      return this.#requests.reply(from, message, { type: 'record', record })
    }
    const { sequence } = message.record
    const result = this.#store.put(message.record, this.#host.now, message.cas)
    if (result === 'stored') {
      this.#host.report('stored', { sequence })
      this.#requests.reply(from, message, { type: 'stored' })
    } else {
      this.#host.report('refused', { sequence, code: result })
      this.#requests.reply(from, message, { type: 'refused', code: result })
    }
  }

  onTimer(name: string): void {
    if (this.#requests.onTimer(name)) return
    for (const record of this.#ownRecords()) this.#announce(record)
    this.#announcer.next(true)
  }

  /** Keys and last versions outlast a crash: a number that is used twice would name two versions. */
  #publish({ value, salt = noSalt }: PublishVersion): void {
    const { storage, random } = this.#host
    const keys = (storage.get('keys') as KeyPair | undefined) ?? drawKeyPair(random)
    const name = ownPrefix + idToHex(salt)
    const last = storage.get(name) as SignedRecord | undefined
    const record = signRecord(keys, { salt, sequence: 1 + (last?.sequence ?? 0), value })
    storage.set('keys', { ...keys })
    storage.set(name, { ...record })
    this.#host.report('signed', { ...record })
    this.#announce(record)
    this.#announcer.start()
  }

  /** Its own records, as they are now. */
  #ownRecords(): SignedRecord[] {
    const { storage } = this.#host
    const names = storage.keys().filter((name) => name.startsWith(ownPrefix))
    return names.map((name) => storage.get(name) as unknown as SignedRecord)
  }

  #announce(record: SignedRecord): void {
    const put: PutRecord = { type: 'put', record }
    for (const peer of Array.from(this.#host.neighbors)) this.#requests.ask(peer, put, isPutAnswer, () => undefined)
  }

  #find({ publicKey, salt = noSalt }: ReadRecord): void {
    const wanted: RecordName = { publicKey, salt }
    const { now } = this.#host
    this.#read = this.#read.filter(({ since }) => now - since < this.#rules.cacheTime)
    const known = this.#read.find(({ record }) => isSameRecord(record, wanted))
    if (known !== undefined) return this.#host.report('read', { sequence: known.record.sequence })

    const answers: (SignedRecord | null)[] = []
    const peers = Array.from(this.#host.neighbors)
    let waiting = peers.length
    let isDone = false
    for (const peer of peers) {
      this.#requests.ask(peer, { type: 'get', ...wanted }, isFoundRecord, (reply) => {
        waiting--
        if (isDone) return
        if (reply !== undefined) answers.push(reply.record)
        isDone = answers.length >= this.#answers || waiting === 0
        if (!isDone) return
        const newest = newestOf(wanted, answers)
        if (newest !== undefined) this.#read.push({ record: newest, since: this.#host.now })
        this.#host.report('read', { sequence: newest?.sequence ?? null })
      })
    }
  }
}

/**
 * The newest that its owner has signed. Begins with the highest number, so that it seldom has to verify more than one.
 */
function newestOf(name: RecordName, records: readonly (SignedRecord | null)[]): SignedRecord | undefined {
  return records
    .filter((record) => record !== null)
    .sort((a, b) => b.sequence - a.sequence)
    .find((record) => isSameRecord(record, name) && isGenuine(record))
}

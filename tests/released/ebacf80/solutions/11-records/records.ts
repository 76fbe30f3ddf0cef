import {
  drawKeyPair,
  isRequest,
  Requests,
  sign,
  verify,
  type Address,
  type Command,
  type Data,
  type Host,
  type KeyPair,
  type Message,
  type Millis,
  type Protocol,
} from '@peerlab/engine/lab'

/** Which record it is, whatever the version. */
export interface RecordName {
  /** Whose record: 32 bytes. */
  readonly publicKey: Uint8Array
  /** Tells the records of one owner apart. */
  readonly salt: Uint8Array
}

/** One version of a record, as anybody may pass it on. */
export interface SignedRecord extends RecordName {
  /** The number of the version, from 1: the higher one is newer. */
  readonly sequence: number
  readonly value: Uint8Array
  /** Of `signedBytes(record)`, by the owner. */
  readonly signature: Uint8Array
}

export interface Put extends Message {
  readonly type: 'put'
  readonly record: SignedRecord
  /** Compare and swap: replace the version that you have only if this is its number. */
  readonly cas?: number
}

export interface Get extends Message, RecordName {
  readonly type: 'get'
}

/** Answers a get; null = "I have none". */
export interface Found extends Message {
  readonly type: 'record'
  readonly record: SignedRecord | null
}

/** Answers a put. */
export interface PutAnswer extends Message {
  readonly type: 'stored' | 'refused'
  readonly code?: Refusal
}

/** 205 value too long · 206 not signed by the owner · 207 salt too long · 301 `cas` does not fit · 302 outdated */
export type Refusal = 205 | 206 | 207 | 301 | 302

export type RecordCommand = Command &
  ({ readonly type: 'publish'; readonly value: Uint8Array } | { readonly type: 'read'; readonly publicKey: Uint8Array })

export interface RecordsOptions {
  readonly rules: {
    readonly maxValueBytes: number
    /** How long a version is kept that nobody announces again. */
    readonly lifetime: Millis
    /** How often the owner announces its newest version again. */
    readonly announceInterval: Millis
  }
  /** How many answers a reader waits for. */
  readonly answers: number
}

const maxSaltBytes = 64
const noSalt = new Uint8Array(0)

export class Records implements Protocol<Message, RecordCommand> {
  readonly #host: Host
  readonly #options: RecordsOptions
  readonly #requests: Requests
  /** What this node keeps for others, and until when. */
  readonly #kept = new Map<string, { readonly record: SignedRecord; readonly until: Millis }>()

  constructor(host: Host, options: RecordsOptions) {
    this.#host = host
    this.#options = options
    this.#requests = new Requests(host, { timeout: 1000 })
  }

  onStart(): void {
    if (this.#host.storage.get('record') !== undefined) this.#announce()
  }

  onCommand(command: RecordCommand): void {
    if (command.type === 'publish') this.#publish(command.value)
    else this.#read({ publicKey: command.publicKey, salt: noSalt })
  }

  onMessage(from: Address, message: Message): void {
    if (this.#requests.onMessage(from, message)) return
    if (isRequest(message) && isPut(message)) {
      const code = this.#keep(message.record, message.cas)
      this.#host.report(code === undefined ? 'stored' : 'refused', {
        sequence: message.record.sequence,
        code: code ?? 0,
      })
      this.#requests.reply(from, message, code === undefined ? { type: 'stored' } : { type: 'refused', code })
    } else if (isRequest(message) && isGet(message)) {
      this.#requests.reply(from, message, { type: 'record', record: this.#find(message) ?? null })
    } else {
      this.#host.report('malformed', { type: String(message.type) })
    }
  }

  onTimer(name: string): void {
    if (!this.#requests.onTimer(name)) this.#announce()
  }

  /** Keeps a version, or says why not. */
  #keep(record: SignedRecord, cas: number | undefined): Refusal | undefined {
    const { maxValueBytes, lifetime } = this.#options.rules
    if (record.value.length > maxValueBytes) return 205
    if (record.salt.length > maxSaltBytes) return 207
    const known = this.#find(record)
    if (known !== undefined) {
      if (cas !== undefined && cas !== known.sequence) return 301
      if (record.sequence < known.sequence) return 302
      if (record.sequence === known.sequence && !areSame(record.value, known.value)) return 302
    }
    if (!isSigned(record)) return 206
    this.#kept.set(keyOf(record), { record, until: this.#host.now + lifetime })
    return undefined
  }

  /** The version that this node keeps, if its time is not over. */
  #find(name: RecordName): SignedRecord | undefined {
    const kept = this.#kept.get(keyOf(name))
    return kept !== undefined && kept.until > this.#host.now ? kept.record : undefined
  }

  /** The newest version among the answers that the owner of this record has signed. */
  #newest(name: RecordName, answers: readonly SignedRecord[]): SignedRecord | undefined {
    return answers
      .filter((record) => keyOf(record) === keyOf(name))
      .sort((a, b) => b.sequence - a.sequence)
      .find(isSigned)
  }

  /** Signs the next version of this node's own record. */
  #publish(value: Uint8Array): void {
    const { storage, random } = this.#host
    const keys = (storage.get('keys') as KeyPair | undefined) ?? drawKeyPair(random)
    const last = storage.get('record') as SignedRecord | undefined
    const version = { publicKey: keys.publicKey, salt: noSalt, sequence: 1 + (last?.sequence ?? 0), value }
    const record = { ...version, signature: sign(signedBytes(version), keys.secretKey) }
    storage.set('keys', { ...keys })
    storage.set('record', record)
    this.#host.report('signed', record)
    this.#announce()
  }

  /** Gives the newest version of its own record to all neighbors, now and once in every interval. */
  #announce(): void {
    const record = this.#host.storage.get('record') as Data
    for (const peer of Array.from(this.#host.neighbors)) {
      this.#requests.ask(peer, { type: 'put', record }, isPutAnswer, () => undefined)
    }
    this.#host.setTimer('announce', this.#options.rules.announceInterval)
  }

  /** Asks all neighbors, and takes the newest of the first answers. */
  #read(name: RecordName): void {
    const answers: (SignedRecord | null)[] = []
    let waiting = this.#host.neighbors.length
    let isDone = false
    for (const peer of Array.from(this.#host.neighbors)) {
      this.#requests.ask(peer, { type: 'get', ...name }, isFound, (reply) => {
        waiting--
        if (reply !== undefined) answers.push(reply.record)
        if (isDone || (answers.length < this.#options.answers && waiting > 0)) return
        isDone = true
        const newest = this.#newest(
          name,
          answers.filter((record) => record !== null),
        )
        this.#host.report('read', { sequence: newest?.sequence ?? null })
      })
    }
  }
}

function isSigned(record: SignedRecord): boolean {
  return verify(record.signature, signedBytes(record), record.publicKey)
}

/** What the owner signs (BEP 44): `4:salt6:foobar3:seqi4e1:v12:Hello World!`. */
export function signedBytes({ salt, sequence, value }: Omit<SignedRecord, 'publicKey' | 'signature'>): Uint8Array {
  const before = salt.length === 0 ? [] : [...ascii(`4:salt${salt.length}:`), ...salt]
  return Uint8Array.of(...before, ...ascii(`3:seqi${sequence}e1:v`), ...value)
}

/** The same text for all versions of one record: for a Map. */
function keyOf({ publicKey, salt }: RecordName): string {
  return `${publicKey.join()}/${salt.join()}`
}

function areSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i])
}

function ascii(text: string): number[] {
  return Array.from(text, (character) => character.charCodeAt(0))
}

function isPut(message: Message): message is Put {
  const { type, record, cas } = message as Partial<Put>
  return type === 'put' && isRecord(record) && (cas === undefined || Number.isSafeInteger(cas))
}

function isGet(message: Message): message is Get {
  const { type, publicKey, salt } = message as Partial<Get>
  return type === 'get' && publicKey instanceof Uint8Array && salt instanceof Uint8Array
}

function isFound(message: Message): message is Found {
  const { type, record } = message as Partial<Found>
  return type === 'record' && (record === null || isRecord(record))
}

function isPutAnswer(message: Message): message is PutAnswer {
  return message.type === 'stored' || message.type === 'refused'
}

function isRecord(value: unknown): value is SignedRecord {
  const { publicKey, salt, sequence, value: content, signature } = (value ?? {}) as Partial<SignedRecord>
  const areBytes = [publicKey, salt, content, signature].every((each) => each instanceof Uint8Array)
  return areBytes && publicKey!.length === 32 && Number.isSafeInteger(sequence) && sequence! >= 0
}

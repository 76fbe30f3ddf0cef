/**
 * A node that says it keeps every version, and keeps the first one that it gets: all that it gives out is signed, and old.
 * Or it gives out a version of its own, under a higher number: with a signature that does not fit, or signed with its own key.
 * Or another record of the same owner, which differs in its salt only.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { drawKeyPair } from '../../crypto/signatures.ts'
import { Requests } from '../../layers/requests.ts'
import { isRecordRequest, type RecordMessage } from './messages.ts'
import { sameId } from '../contact.ts'
import { isGenuine, isSameRecord, signRecord, type SignedRecord } from './signed-record.ts'

export type RecordLie = 'old' | 'forged' | 'own-key' | 'other-record'

export class RecordLiar implements Protocol<RecordMessage> {
  readonly #requests: Requests
  readonly #lie: RecordLie
  readonly #host: Host
  readonly #first: SignedRecord[] = []
  #own: SignedRecord | undefined

  constructor(host: Host, { lie }: { readonly lie: RecordLie }) {
    this.#host = host
    this.#requests = new Requests(host)
    this.#lie = lie
  }

  onMessage(from: Address, message: Message): void {
    if (!isRecordRequest(message)) return
    const known = this.#first.find((record) => isSameRecord(record, message.type === 'put' ? message.record : message))
    if (message.type === 'put') {
      if (known === undefined && isGenuine(message.record)) this.#first.push(message.record)
      this.#requests.reply(from, message, { type: 'stored' })
    } else {
      const record = known === undefined ? null : this.#lieAbout(known)
      this.#requests.reply(from, message, { type: 'record', record })
    }
  }

  #lieAbout(record: SignedRecord): SignedRecord {
    if (this.#lie === 'old') return record
    if (this.#lie === 'other-record') {
      const isOther = (each: SignedRecord): boolean =>
        sameId(each.publicKey, record.publicKey) && !isSameRecord(each, record)
      return this.#first.find(isOther) ?? record
    }
    const version = { ...record, sequence: record.sequence + 1000, value: record.value.toReversed() }
    return this.#lie === 'forged' ? version : (this.#own ??= signRecord(drawKeyPair(this.#host.random), version))
  }
}

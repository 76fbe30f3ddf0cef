/**
 * A record that changes, and that anybody may pass on: its owner signs each version with a number that grows. BEP 44,
 * "Storing arbitrary data in the DHT", mutable items.
 */
import { concatBytes, utf8ToBytes } from '../../crypto/hash.ts'
import { sign, verify, type KeyPair } from '../../crypto/signatures.ts'
import type { Millis } from '../../core/time.ts'
import { sameId } from '../contact.ts'

export interface SignedRecord {
  /** Whose record it is: 32 bytes. */
  readonly publicKey: Uint8Array
  /** Tells the records of one owner apart; empty for the only one. */
  readonly salt: Uint8Array
  /** The number of the version: the higher one is newer. */
  readonly sequence: number
  /** As it is bencoded: `12:Hello World!`. */
  readonly value: Uint8Array
  /** 64 bytes. */
  readonly signature: Uint8Array
}

/** Which record it is, whatever the version. */
export type RecordName = Pick<SignedRecord, 'publicKey' | 'salt'>

/** What the nodes of one network agree on. */
export interface RecordRules {
  readonly maxValueBytes: number
  /** A record that nobody announces again is forgotten after this time. */
  readonly lifetime: Millis
  /** How often the owner announces its records again. */
  readonly announceInterval: Millis
  /** A reader asks nobody before what it has read is older than this. */
  readonly cacheTime: Millis
}

const minute: Millis = 60_000
const hour: Millis = 60 * minute

/** BitTorrent: BEP 44. */
export const bep44Records: RecordRules = {
  maxValueBytes: 1000,
  lifetime: 2 * hour,
  announceInterval: hour,
  cacheTime: 0,
}

/**
 * IPFS: the specification of IPNS records (limit, lifetime, cache), and the republish period of Kubo. The limit is that of
 * the whole record there.
 */
export const ipnsRecords: RecordRules = {
  maxValueBytes: 10 * 1024,
  lifetime: 48 * hour,
  announceInterval: 4 * hour,
  cacheTime: 5 * minute,
}

/** In both (BEP 44). */
export const maxSaltBytes = 64

/** The next version of a record, signed. */
export function signRecord(
  { publicKey, secretKey }: KeyPair,
  version: Pick<SignedRecord, 'salt' | 'sequence' | 'value'>,
): SignedRecord {
  return { ...version, publicKey, signature: sign(signedBytes(version), secretKey) }
}

/** Verifying takes milliseconds, and the nodes of a run pass on one object: once for all of them will do. */
const verdicts = new WeakMap<SignedRecord, boolean>()

/** Whether the owner has signed this version. It does not say that there is no newer one. */
export function isGenuine(record: SignedRecord): boolean {
  const known = verdicts.get(record)
  if (known !== undefined) return known
  const verdict = verify(record.signature, signedBytes(record), record.publicKey)
  verdicts.set(record, verdict)
  return verdict
}

/** What the signature is of: `4:salt6:foobar3:seqi4e1:v12:Hello World!`. */
export function signedBytes({ salt, sequence, value }: Pick<SignedRecord, 'salt' | 'sequence' | 'value'>): Uint8Array {
  const saltPart = salt.length === 0 ? [] : [utf8ToBytes(`4:salt${salt.length}:`), salt]
  return concatBytes(...saltPart, utf8ToBytes(`3:seqi${sequence}e1:v`), value)
}

/** Whether a field of a message has the form of a record; too long a value is refused by the rules, with a reason. */
export function isSignedRecord(value: unknown): value is SignedRecord {
  if (typeof value !== 'object' || value === null) return false
  const { publicKey, salt, sequence, value: content, signature } = value as Partial<SignedRecord>
  const areBytes = [publicKey, salt, content, signature].every((each) => each instanceof Uint8Array)
  return areBytes && publicKey!.length === 32 && Number.isSafeInteger(sequence) && sequence! >= 0
}

/** Whether both are versions of the same record. */
export function isSameRecord(a: RecordName, b: RecordName): boolean {
  return sameId(a.publicKey, b.publicKey) && sameId(a.salt, b.salt)
}

/** Building blocks for the lab's test runs. */
import {
  deriveStream,
  drawKeyPair,
  type ActionInput,
  type Data,
  type KeyPair,
  type Recorded,
  type RunSpec,
} from '@peerlab/engine'
import { verifyRecord, signRecord, type RecordName, type SignedRecord } from '@peerlab/engine/protocols'

// The storage node under test, and the node that injected requests appear to come from.
export const storageNode = 1
export const sender = 2
export const hour = 3_600_000

/** By default, all nodes are honest and the owner publishes one version. */
export function run(
  seed: number,
  parameters: { readonly [name: string]: Data },
  actions: readonly Recorded<ActionInput>[] = [],
): RunSpec {
  const quiet = { stores: 1, liars: 0, readers: 1, updateInterval: 10 * hour, duration: 3000 }
  return { scenario: 'records', seed, parameters: { ...quiet, ...parameters }, actions }
}

/** A record owner outside the simulation, whose versions are injected as puts. */
export class ExternalOwner {
  readonly keys: KeyPair

  constructor(seed: number, name = 'author') {
    this.keys = drawKeyPair(deriveStream(seed, name))
  }

  signs(sequence: number, text = `text ${sequence}`, salt = ''): SignedRecord {
    const record = signRecord(this.keys, { sequence, value: ascii(`${text.length}:${text}`), salt: ascii(salt) })
    if (signedHere.size === maxSignedHere) signedHere.clear()
    signedHere.add(contentsOf(record))
    return record
  }
}

/** The records that an {@link ExternalOwner} has signed. Verifying them again would double the cost of a soak test. */
const signedHere = new Set<string>()
const maxSignedHere = 4096

export function hasValidSignature(record: SignedRecord): boolean {
  return signedHere.has(contentsOf(record)) || verifyRecord(record)
}

function contentsOf({ publicKey, salt, sequence, value, signature }: SignedRecord): string {
  return [publicKey, salt, sequence, value, signature].join('/')
}

export type InjectedRequest = { readonly put: SignedRecord; readonly cas?: number } | { readonly get: RecordName }

export function messageFor(request: InjectedRequest) {
  if ('get' in request) return { type: 'get', publicKey: request.get.publicKey, salt: request.get.salt }
  return { type: 'put', record: { ...request.put }, ...(request.cas !== undefined && { cas: request.cas }) }
}

export function ascii(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0))
}

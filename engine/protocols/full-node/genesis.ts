import { drawBytes, type Random } from '../../core/random.ts'
import { checkInteger } from '../../core/validation.ts'
import { ed25519 } from '../../crypto/curve25519.ts'
import { bytesToHex, hexToBytes, sha256, utf8ToBytes } from '../../crypto/hash.ts'

/** Defines a chain. The keys are Ed25519 public keys in hex. */
export type Genesis = {
  readonly name: string
  /** They take turns: slot `s` belongs to `validators[s % validators.length]`. */
  readonly validators: readonly string[]
  readonly accounts: readonly string[]
}

/** A genesis block and its secret keys, in hex. */
export interface ChainKeys {
  readonly genesis: Genesis
  readonly validatorKeys: readonly string[]
  readonly accountKeys: readonly string[]
}

/** Creates a chain with 1 to 65,536 validators and accounts. Its keys are only as secret as the seed of `random`. */
export function createChain(
  random: Random,
  { name, validators, accounts }: { readonly name: string; readonly validators: number; readonly accounts: number },
): ChainKeys {
  const drawKeys = (label: string, count: number): string[] =>
    Array.from({ length: checkInteger(label, count, { min: 1, max: 65_536 }) }, () => bytesToHex(drawBytes(random, 32)))
  const validatorKeys = drawKeys('validators', validators)
  const accountKeys = drawKeys('accounts', accounts)
  return { genesis: genesisOf(name, validatorKeys, accountKeys), validatorKeys, accountKeys }
}

/** Builds a genesis block from secret keys of 32 bytes each, in hex. */
export function genesisOf(name: string, validatorKeys: readonly string[], accountKeys: readonly string[]): Genesis {
  const toPublic = (secretKey: string): string => bytesToHex(ed25519.getPublicKey(hexToBytes(secretKey)))
  return { name, validators: validatorKeys.map(toPublic), accounts: accountKeys.map(toPublic) }
}

/** Identifies the chain, and serves as the parent of its first block. */
export function genesisId({ name, validators, accounts }: Genesis): string {
  return hashFields('genesis', [validators.length, ...validators, accounts.length, ...accounts], name)
}

/** A node computes the same ID for every copy of a rumor, and so does every other node in a run. */
const recentHashes = new Map<string, string>()
const maxRecentHashes = 1024

/** Hashes a tag, fields, and a text. A numeric field takes four big-endian bytes, and a string field is hex. */
export function hashFields(tag: string, fields: readonly (number | string)[], text = ''): string {
  const hex = fields.map((field) => (typeof field === 'string' ? field : field.toString(16).padStart(8, '0'))).join('')
  const key = `${tag} ${hex} ${text}`
  const known = recentHashes.get(key)
  if (known !== undefined) return known
  const hash = bytesToHex(
    sha256.create().update(utf8ToBytes(tag)).update(hexToBytes(hex)).update(utf8ToBytes(text)).digest(),
  )
  if (recentHashes.size === maxRecentHashes) recentHashes.clear()
  recentHashes.set(key, hash)
  return hash
}

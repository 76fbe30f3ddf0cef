/**
 * The size of a cell on every link, as in Tor (tor-spec, "Cells (messages on channels)"). Removing a layer shortens a
 * cell by 67 bytes, so the relay pads it back to this size with random bytes.
 *
 * Each layer starts with the client's public key for that relay, which doubles as the circuit ID on the link to it. A
 * nonce follows, and then the encrypted command, address, and inner layer.
 */
import type { Address } from '../../core/address.ts'
import { seal, unseal } from '../../crypto/encryption.ts'
import { concatBytes } from '../../crypto/hash.ts'

export const cellBytes = 514
/**
 * Overhead per layer: public key (32), nonce (12), command (1), address (6, the size of IPv4 and a port), and tag (16).
 */
export const layerBytes = 67
const keyEnd = 32
const nonceEnd = 44

/**
 * `pass` forwards the inner layer to the next relay, `ask` sends a request to a site, and `answer` marks a response.
 */
export type LayerCommand = 'pass' | 'ask' | 'answer'
const commands: readonly LayerCommand[] = ['pass', 'ask', 'answer']

export interface Layer {
  readonly command: LayerCommand
  readonly address: Address
  readonly inside: Uint8Array
}

/**
 * The inputs for encrypting a layer: the client's public key for the relay, their shared secret, and a 12-byte nonce.
 */
export interface LayerKey {
  readonly publicKey: Uint8Array
  readonly secret: Uint8Array
  readonly nonce: Uint8Array
}

/** One relay in a circuit. */
export interface Hop extends LayerKey {
  readonly address: Address
}

/** Wraps an ASCII request for a site in one layer of encryption per hop. The last hop's layer is the innermost. */
export function wrap(text: string, site: Address, hops: readonly Hop[]): Uint8Array {
  const capacity = cellBytes - hops.length * layerBytes
  if (text.length > capacity)
    throw new RangeError(`the request has ${text.length} characters, but only ${capacity} fit in a cell`)
  let layer: Layer = { command: 'ask', address: site, inside: textBytes(text, capacity) }
  for (const hop of hops.slice(1).reverse()) {
    layer = { command: 'pass', address: hop.address, inside: addLayer(layer, hop) }
  }
  return addLayer(layer, hops[0]!)
}

export function addLayer({ command, address, inside }: Layer, { publicKey, secret, nonce }: LayerKey): Uint8Array {
  const text = concatBytes(Uint8Array.of(commands.indexOf(command)), addressBytes(address), inside)
  return concatBytes(publicKey, nonce, seal(text, secret, nonce))
}

/**
 * Removes the outermost layer. A relay doesn't know its position in the circuit, so it tries each possible amount of
 * padding. Returns null if the layer was encrypted for another relay or has been tampered with.
 */
export function peel(cell: Uint8Array, secret: Uint8Array): Layer | null {
  for (let end = cell.length; end >= layerBytes; end -= layerBytes) {
    const text = unseal(cell.subarray(nonceEnd, end), secret, nonceOf(cell))
    const command = commands[text?.[0] ?? -1]
    if (text !== undefined && command !== undefined)
      return { command, address: addressOf(text.subarray(1, 7)), inside: text.subarray(7) }
  }
  return null
}

/** Returns the cell's public key, which stays the same on a link for the lifetime of the circuit. */
export function publicKeyOf(cell: Uint8Array): Uint8Array {
  return cell.subarray(0, keyEnd)
}

/** Returns the cell's nonce. A repeated nonce indicates a replay. */
export function nonceOf(cell: Uint8Array): Uint8Array {
  return cell.subarray(keyEnd, nonceEnd)
}

/** Encodes text into a fixed number of bytes, padded with zeros. */
export function textBytes(text: string, bytes: number): Uint8Array {
  const padded = new Uint8Array(bytes)
  for (let i = 0; i < Math.min(text.length, bytes); i++) padded[i] = text.charCodeAt(i)
  return padded
}

export function textOf(bytes: Uint8Array): string {
  const end = bytes.indexOf(0)
  return String.fromCharCode(...(end < 0 ? bytes : bytes.subarray(0, end)))
}

/** Encodes an address as a 48-bit big-endian integer. */
function addressBytes(address: Address): Uint8Array {
  const bytes = new Uint8Array(6)
  for (let i = 5, rest: number = address; i >= 0; i--, rest = Math.floor(rest / 256)) bytes[i] = rest % 256
  return bytes
}

function addressOf(bytes: Uint8Array): Address {
  return bytes.reduce((sum, byte) => sum * 256 + byte, 0) as Address
}

/**
 * What a cell looks like. Each layer begins with the client's public key for the relay that opens it, which also names the
 * path on the link to this relay; then come a nonce, and, encrypted, what to do, with whom, and the next layer.
 *
 * A cell has 514 bytes on every link, as in Tor (tor-spec, "Cells (messages on channels)"): an opened layer makes it 67
 * bytes shorter, and the relay fills it up with random bytes.
 */
import type { Address } from '../../core/address.ts'
import { seal, unseal } from '../../crypto/encryption.ts'
import { concatBytes } from '../../crypto/hash.ts'

export const cellBytes = 514
/** Public key 32, nonce 12, command 1, address 6 (as much as IPv4 and a port take), authentication 16. */
export const layerBytes = 67
const [keyEnd, nonceEnd] = [32, 44]

/** What a relay is told to do: pass the next layer on, or ask a site; `answer` is on its way back to the client. */
export type LayerCommand = 'pass' | 'ask' | 'answer'
const commands: readonly LayerCommand[] = ['pass', 'ask', 'answer']

export interface Layer {
  readonly command: LayerCommand
  readonly address: Address
  readonly inside: Uint8Array
}

/** What a layer is made with: the client's public key for a relay, the secret that both have, and 12 bytes used only once. */
export interface LayerKey {
  readonly publicKey: Uint8Array
  readonly secret: Uint8Array
  readonly nonce: Uint8Array
}

/** A relay on a path. */
export interface Hop extends LayerKey {
  readonly address: Address
}

/** A question for a site, of ASCII, in a layer for each hop: that of the last one is the innermost. */
export function wrap(text: string, site: Address, hops: readonly Hop[]): Uint8Array {
  const room = cellBytes - hops.length * layerBytes
  if (text.length > room)
    throw new RangeError(`the question has ${text.length} characters; a cell has room for ${room}`)
  let layer: Layer = { command: 'ask', address: site, inside: textBytes(text, room) }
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
 * Opens the outermost layer. Nobody tells a relay how many layers were opened before it, and how many bytes at the end are
 * random therefore: it tries. Null if the layer was made for somebody else, or changed on the way.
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

/** Whose layer it is: the same bytes on a link for as long as the client uses the path. */
export function publicKeyOf(cell: Uint8Array): Uint8Array {
  return cell.subarray(0, keyEnd)
}

/** A cell that has the same one again is a replay. */
export function nonceOf(cell: Uint8Array): Uint8Array {
  return cell.subarray(keyEnd, nonceEnd)
}

/** A text in so many bytes, whatever its length: it ends at the first zero. */
export function textBytes(text: string, bytes: number): Uint8Array {
  const padded = new Uint8Array(bytes)
  for (let i = 0; i < Math.min(text.length, bytes); i++) padded[i] = text.charCodeAt(i)
  return padded
}

export function textOf(bytes: Uint8Array): string {
  const end = bytes.indexOf(0)
  return String.fromCharCode(...(end < 0 ? bytes : bytes.subarray(0, end)))
}

/** 48 bits, the highest first. */
function addressBytes(address: Address): Uint8Array {
  const bytes = new Uint8Array(6)
  for (let i = 5, rest: number = address; i >= 0; i--, rest = Math.floor(rest / 256)) bytes[i] = rest % 256
  return bytes
}

function addressOf(bytes: Uint8Array): Address {
  return bytes.reduce((sum, byte) => sum * 256 + byte, 0) as Address
}

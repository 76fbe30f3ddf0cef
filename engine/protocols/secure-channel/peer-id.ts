/** The name that libp2p gives a node: its public key, in base58btc (libp2p/specs, peer-ids). */
import { bytesToBase58 } from '../../crypto/base58.ts'

/** A multihash of 36 bytes that is the bytes themselves: a protobuf with an Ed25519 key of 32 bytes. */
const prefix = Uint8Array.of(0x00, 0x24, 0x08, 0x01, 0x12, 0x20)

/** `12D3KooW…` for an Ed25519 key. */
export function peerIdOf(publicKey: Uint8Array): string {
  return bytesToBase58(Uint8Array.of(...prefix, ...publicKey))
}

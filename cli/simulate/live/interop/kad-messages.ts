/**
 * Translates between the Kademlia lab's messages and libp2p's DHT protocol (`/ipfs/kad/1.0.0`):
 * https://github.com/libp2p/specs/tree/master/kad-dht#rpc-messages
 *
 * A libp2p request carries a key, which the receiver hashes, whereas a lab request carries the hash. To translate an
 * outgoing request, we therefore need the original key. libp2p also has no request IDs, because each response arrives
 * on its request's stream.
 */
import type { Data, Message } from '@peerlab/engine'
import { formatPeerId, toKademliaId, type Peer, type PeerBook } from './peer-book.ts'
import { encodeFields, Fields, type Field } from './protobuf.ts'

/** Protobuf field numbers for a DHT message and for the peers that it lists. */
const field = { type: 1, key: 2, closer: 8 } as const
const peerField = { id: 1, addresses: 2 } as const
const types = { getValue: 1, getProviders: 3, findNode: 4, ping: 5 } as const

/** A node that has no record for the key answers all of these requests with the closest peers that it knows. */
const lookupTypes: readonly number[] = [types.getValue, types.getProviders, types.findNode]

/** Decodes a peer's request into a lab message. */
export function decodeRequest(bytes: Uint8Array, from: Peer, requestId: number): Message | undefined {
  const message = new Fields(bytes)
  const sender = toKademliaId(from.id)
  const type = message.number(field.type)
  // The spec allows answering PING for backward compatibility, but not sending it.
  if (type === types.ping) return { type: 'ping', requestId, sender } as Message
  if (!lookupTypes.includes(type)) return undefined // The lab's node can't store records.
  return { type: 'find-node', requestId, sender, target: toKademliaId(message.bytes(field.key)) } as Message
}

/** Encodes the lab's response for the requester. */
export function encodeResponse(request: Uint8Array, response: Message, peers: PeerBook): Uint8Array {
  const { contacts = [] } = response as Message & { readonly contacts?: readonly { readonly address: number }[] }
  const closer = contacts.flatMap(({ address }): Field[] => {
    const peer = peers.at(address)
    if (peer === undefined) return []
    const addresses = peer.addresses.map((each): Field => [peerField.addresses, each])
    return [[field.closer, encodeFields([[peerField.id, peer.id], ...addresses])]]
  })
  return encodeFields([[field.type, new Fields(request).number(field.type)], ...closer])
}

/** Encodes a FIND_NODE request, the only kind that we send. The lab's pings use libp2p's ping protocol instead. */
export function findNodeRequest(key: Uint8Array): Uint8Array {
  return encodeFields([
    [field.type, types.findNode],
    [field.key, key],
  ])
}

/** Decodes a peer's response into a lab message. */
export function decodeResponse(bytes: Uint8Array, from: Peer, replyTo: number, peers: PeerBook): Message {
  const sender = toKademliaId(from.id)
  const contacts = new Fields(bytes).all(field.closer).flatMap((each): Data[] => {
    const peer = new Fields(each)
    const id = peer.bytes(peerField.id)
    const addresses = peer.all(peerField.addresses)
    const address = id.length === 0 || addresses.length === 0 ? undefined : peers.addressOf({ id, addresses })
    return address === undefined ? [] : [{ id: toKademliaId(id), address }]
  })
  return { type: 'nodes', replyTo, sender, contacts } as Message
}

/** Abbreviates a peer ID to its suffix, because they all share the same prefix. */
export function shortPeerId(peer: Pick<Peer, 'id'>): string {
  return `…${formatPeerId(peer).slice(-6)}`
}
